package juno

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// NameBytesMax bounds every name that a person chose: accounts, clients, keys.
const NameBytesMax = 256

// CheckName reports whether s can be a name: 1 to NameBytesMax bytes of UTF-8 without control
// characters, so that a name fits one line of every table and sends nothing to a terminal.
// Names are compared byte by byte; nothing is folded or normalized.
//
// Every node agrees on this rule for ever. What a new name has to be besides is said by
// [CheckNewName].
func CheckName(s string) error {
	if s == "" || len(s) > NameBytesMax {
		return fmt.Errorf("name %.80q: %d bytes, want 1 to %d", s, len(s), NameBytesMax)
	}
	return checkLine(s)
}

// CurrencyBytesMax bounds the code of a currency.
const CurrencyBytesMax = 32

// ValidCurrency reports whether b can be the code of a currency: a capital letter, then capital
// letters and digits. A code can thus never be taken for an amount or the other way round.
func ValidCurrency[T string | []byte](b T) bool {
	if len(b) == 0 || len(b) > CurrencyBytesMax {
		return false
	}
	for i := range len(b) {
		upper, digit := b[i] >= 'A' && b[i] <= 'Z', b[i] >= '0' && b[i] <= '9'
		if !upper && (i == 0 || !digit) {
			return false
		}
	}
	return true
}

// checkLine refuses text that is not UTF-8 or has control characters: C0, DEL and C1. They are
// listed here and not looked up, because Unicode tables change from one Go release to the next.
func checkLine(s string) error {
	if isPlain(s) {
		return nil // nearly all
	}
	if !utf8.ValidString(s) {
		return fmt.Errorf("name %.80q: not UTF-8", s)
	}
	for _, r := range s {
		if r < 0x20 || (0x7f <= r && r < 0xa0) {
			return fmt.Errorf("name %.80q: has control character %U", s, r)
		}
	}
	return nil
}

// isPlain reports whether s is of printable ASCII characters.
func isPlain(s string) bool {
	for i := range len(s) {
		if s[i] < 0x20 || s[i] >= 0x7f {
			return false
		}
	}
	return true
}

// CheckNewName reports whether a person may give that name to something new: a name that CheckName
// accepts, that reads on a screen as its bytes are, and that nobody else can write in other bytes.
// So it has only characters that are seen, and the blank: none that Unicode calls format (among
// them those that turn the direction of writing), default-ignorable, private or unassigned, and no
// other space. It is in normalization form C, and not in the quotation marks of a word processor,
// which somebody meant for the quotes of a command.
//
// Programs ask before they sign. Nodes do not: what is unassigned changes with Unicode, and names
// that are in a log stay valid.
func CheckNewName(s string) error {
	if err := CheckName(s); err != nil {
		return err
	}
	for _, r := range s {
		if !unicode.IsPrint(r) ||
			unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector) {
			return fmt.Errorf("name %q: has %U, which is not seen or looks like a blank: leave it "+
				"out, or write a blank", s, r)
		}
	}
	if composed := norm.NFC.String(s); composed != s {
		return fmt.Errorf("name %+q: there is another way to write what looks the same: write %s, "+
			"which is %+q (Unicode normalization form C)", s, composed, composed)
	}
	first, _ := utf8.DecodeRuneInString(s)
	last, _ := utf8.DecodeLastRuneInString(s)
	if strings.ContainsRune("“”„‟‘’‚‛", first) && strings.ContainsRune("“”‘’", last) {
		return fmt.Errorf("name %s: these quotes would be part of the name: write \" or none", s)
	}
	return nil
}

// Clean returns a text from outside as one line that is safe to show on a terminal or to write to a
// log: control characters, line ends, bytes that are not UTF-8, and the invisible characters that
// change how text around them looks (bidirectional controls, zero-width and tag characters) are
// written as escapes, as Go writes them in a string literal. Other text stays as it is.
//
// Whatever a file, a node or a client sent goes through here before a person sees it.
func Clean(s string) string {
	if !strings.ContainsFunc(s, hidden) && utf8.ValidString(s) {
		return s
	}
	var b strings.Builder
	for len(s) > 0 {
		r, n := utf8.DecodeRuneInString(s)
		switch {
		case r == utf8.RuneError && n <= 1:
			fmt.Fprintf(&b, `\x%02x`, s[0])
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\t':
			b.WriteString(`\t`)
		case hidden(r) && r < 0x100:
			fmt.Fprintf(&b, `\x%02x`, r)
		case hidden(r) && r < 0x10000:
			fmt.Fprintf(&b, `\u%04x`, r)
		case hidden(r):
			fmt.Fprintf(&b, `\U%08x`, r)
		default:
			b.WriteString(s[:n])
		}
		s = s[n:]
	}
	return b.String()
}

// hidden reports whether a character is a control, or one that shows nothing itself and changes how
// others look. They are listed here and not looked up, because Unicode tables change from one Go
// release to the next.
func hidden(r rune) bool {
	switch {
	case r < 0x20, 0x7f <= r && r < 0xa0, r == 0xad, r == 0x61c, r == 0x180e:
		return true
	case 0x200b <= r && r <= 0x200f, 0x2028 <= r && r <= 0x202e, 0x2060 <= r && r <= 0x206f:
		return true
	case r == 0xfeff, 0xfff9 <= r && r <= 0xfffb, 0xe0000 <= r && r <= 0xe0fff:
		return true
	}
	return false
}

// An address says where a node listens for the other members and for clients: "10.0.0.5:7101",
// "[2001:db8::5]:7101", "node5.example.com:7101". A membership keeps it as it was written. What was
// accepted once stays readable, so the rules below are those for new members and for moves, and
// parsing a membership does not apply them.

// ErrAddress: no other machine can reach a node at that address.
var ErrAddress = errors.New("unusable address")

// CheckAddress returns an error that wraps ErrAddress unless other machines could connect to the
// address: the host is one IP address or a DNS name (RFC 1123), and the port is 1 to 65535. It
// looks no name up.
func CheckAddress(address string) error {
	_, err := normalizeAddress(address)
	return err
}

// normalizeAddress returns the address in a form in which equal places are equal.
func normalizeAddress(address string) (string, error) {
	host, port, ok := cutPort(address)
	bad := func(why string) (string, error) {
		return "", fmt.Errorf("%w %.80q: %s", ErrAddress, address, why)
	}
	if !ok {
		return bad("want host:port, such as 10.0.0.5:7101 or [2001:db8::5]:7101")
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil || number == 0 || strconv.FormatUint(number, 10) != port {
		return bad("want a port of 1 to 65535")
	}
	ip, err := netip.ParseAddr(host)
	if err != nil {
		if why := checkHostName(host); why != "" {
			return bad(why)
		}
		name := strings.TrimSuffix(strings.ToLower(host), ".")
		if name != "localhost" {
			return name + ":" + port, nil
		}
		ip = netip.AddrFrom4([4]byte{127, 0, 0, 1})
	}
	switch ip = ip.Unmap(); {
	case ip.IsUnspecified():
		return bad("it stands for every address of a machine; want the one that other machines " +
			"connect to (juno server --listen takes this one)")
	case ip.IsMulticast(), ip == netip.AddrFrom4([4]byte{255, 255, 255, 255}):
		return bad("it is of many machines, want the address of one")
	case ip.Zone() != "":
		return bad("a zone has a meaning on one machine only")
	}
	return netip.AddrPortFrom(ip, uint16(number)).String(), nil
}

// cutPort splits host:port. An IPv6 address is in brackets, and nothing else is.
func cutPort(address string) (host, port string, ok bool) {
	at := strings.LastIndexByte(address, ':')
	if at <= 0 {
		return "", "", false
	}
	host, port = address[:at], address[at+1:]
	inner, bracket := strings.CutPrefix(host, "[")
	inner, closed := strings.CutSuffix(inner, "]")
	colons := strings.Contains(inner, ":")
	return inner, port, bracket == closed && bracket == colons && inner != ""
}

// Limits of DNS names (RFC 1035 §2.3.4).
const (
	hostBytesMax  = 253
	labelBytesMax = 63
)

// checkHostName returns what is wrong with the name of a host; empty if nothing is.
func checkHostName(host string) string {
	name := strings.TrimSuffix(host, ".")
	if len(name) > hostBytesMax {
		return "the name of the host is too long"
	}
	labels := strings.Split(name, ".")
	for _, label := range labels {
		other := strings.IndexFunc(label, func(r rune) bool {
			return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') &&
				r != '-' && r != '_' // an underscore is not in the RFC, but in many networks
		})
		if label == "" || len(label) > labelBytesMax || other >= 0 ||
			strings.HasPrefix(label, "-") || strings.HasSuffix(label, "-") {
			return "the host is neither an IP address nor a DNS name"
		}
	}
	if last := labels[len(labels)-1]; strings.Trim(last, "0123456789") == "" {
		return "the host is no IP address, and a DNS name does not end in a number"
	}
	return ""
}

// checkAddresses wants the addresses that are not in the membership before to be usable, and each
// to be of one member only. A membership of one node may have none, and so may nodes that are
// connected by something else than a network.
func (c *EpochConfig) checkAddresses(before *EpochConfig) error {
	all := slices.Concat(c.Voters, c.Observers)
	owner := make(map[string]NodeID, len(all))
	var fresh []Member
	for _, m := range all {
		if before != nil {
			if old, _, ok := before.Member(m.ID); ok && old.Address == m.Address {
				if normalized, err := normalizeAddress(m.Address); err == nil {
					owner[normalized] = m.ID
				}
				continue
			}
		}
		fresh = append(fresh, m)
	}
	for _, m := range fresh {
		if m.Address == "" {
			continue
		}
		normalized, err := normalizeAddress(m.Address)
		if err != nil {
			return fmt.Errorf("%s: %w", m.ID, err)
		}
		if other := owner[normalized]; other != 0 {
			return fmt.Errorf("%s: %w %s: it is that of %s", m.ID, ErrAddress, m.Address, other)
		}
		owner[normalized] = m.ID
	}
	return nil
}

// CheckAddresses reports the first address of a new ledger's members at which no other machine can
// reach the node, or that two of them have. The error wraps ErrAddress. Draft does the same for
// later members.
func (c *EpochConfig) CheckAddresses() error { return c.checkAddresses(nil) }

// Transport is how the nodes and clients of a cluster reach each other. All of a cluster use the
// same one. It changes nothing that the ledger holds.
type Transport string

// The transports. A new cluster uses ZeroMQ unless it is told otherwise.
const (
	TransportZeroMQ Transport = "zmq"
	TransportTLS    Transport = "tls"
)

// ParseTransport reads the name of a transport.
func ParseTransport(s string) (Transport, error) {
	if t := Transport(s); t == TransportZeroMQ || t == TransportTLS {
		return t, nil
	}
	return "", fmt.Errorf("transport %.40q: want %s or %s", s, TransportZeroMQ, TransportTLS)
}
