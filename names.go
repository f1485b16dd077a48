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

// CheckName returns an error unless s can be a name: 1 to NameBytesMax bytes of UTF-8 without
// control characters, so that a name fits one line of every table and sends no command to a
// terminal. Names are compared byte by byte; nothing is folded or normalized.
//
// This rule is part of consensus, and never changes. [CheckNewName] has the additional rules for
// new names.
func CheckName(s string) error {
	if s == "" || len(s) > NameBytesMax {
		return fmt.Errorf("name %.80q: %d bytes, want 1 to %d", s, len(s), NameBytesMax)
	}
	return checkLine(s)
}

// CurrencyBytesMax bounds the code of a currency.
const CurrencyBytesMax = 32

// ValidCurrency reports whether b can be the code of a currency: a capital letter, then capital
// letters and digits, at most CurrencyBytesMax in all. So a code and an amount can never be
// mistaken for each other.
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
		return nil // fast path for nearly all names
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

// isPlain reports whether s consists of printable ASCII characters.
func isPlain(s string) bool {
	for i := range len(s) {
		if s[i] < 0x20 || s[i] >= 0x7f {
			return false
		}
	}
	return true
}

// CheckNewName returns an error unless s is suitable as the name of something new. Its rules ensure
// that a name shows all its characters on a screen, and has only one encoding:
//   - The name must pass CheckName.
//   - It may contain only visible characters and the ASCII space. This excludes other spaces, and
//     the characters that Unicode calls format (such as those that change the direction of
//     writing), default-ignorable, private or unassigned.
//   - It must be in normalization form C.
//   - It must not be enclosed in curly quotation marks, which were probably meant as the quotes of
//     a command.
//
// Clients call it before they sign. Nodes do not, because the unassigned characters change with
// each version of Unicode, and names that are in a log must stay valid.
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
// written as escapes, such as \n, \x1b and \u202e. Other text stays as it is.
//
// Pass any text from a file, a node or a client through Clean before showing it to a person.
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
	// These are the C0 and C1 controls, DEL, the soft hyphen, the Arabic letter mark and the
	// Mongolian vowel separator.
	case r < 0x20, 0x7f <= r && r < 0xa0, r == 0xad, r == 0x61c, r == 0x180e:
		return true
	// These ranges have zero-width characters, line and paragraph separators, bidirectional
	// controls and invisible operators.
	case 0x200b <= r && r <= 0x200f, 0x2028 <= r && r <= 0x202e, 0x2060 <= r && r <= 0x206f:
		return true
	// These are the byte order mark, the interlinear annotation marks, and the block of tags and
	// supplementary variation selectors.
	case r == 0xfeff, 0xfff9 <= r && r <= 0xfffb, 0xe0000 <= r && r <= 0xe0fff:
		return true
	}
	return false
}

// An address says where a node listens for the other members and for clients: "10.0.0.5:7101",
// "[2001:db8::5]:7101", "node5.example.com:7101". A membership keeps it as it was written. A
// membership that was once accepted must stay readable, so the rules below apply only to new
// members and to moves, not to parsing.

// ErrAddress means that no other machine can reach a node at the given address, or that another
// member has that address.
var ErrAddress = errors.New("unusable address")

// CheckAddress returns an error that wraps ErrAddress unless other machines could connect to the
// address: the host is one IP address or a DNS name (RFC 1123), and the port is 1 to 65535. It
// looks no name up.
func CheckAddress(address string) error {
	_, err := normalizeAddress(address)
	return err
}

// normalizeAddress checks an address as CheckAddress describes, and returns it in a form in which
// different spellings compare equal: "LOCALHOST:7101" becomes "127.0.0.1:7101".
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

// cutPort splits host:port. It requires brackets around a host that contains a colon, as an IPv6
// address does, and refuses them around any other host.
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

// checkAddresses requires each address that is new or changed since the membership before to be
// usable, and to belong to only one member. If before is nil, all addresses are new. An empty
// address is allowed: a single node needs none, nor do nodes that are not connected by a network.
func (c *EpochConfig) checkAddresses(before *EpochConfig) error {
	all := slices.Concat(c.Voters, c.Observers)
	// owner maps each normalized address to its member. It first gets the unchanged addresses,
	// which need not be valid. fresh collects the members whose addresses must be checked.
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

// CheckAddresses checks the addresses of a new ledger's members. It reports the first address that
// fails CheckAddress, or that two members share. An empty address is allowed. The error wraps
// ErrAddress. Draft does the same for later members.
func (c *EpochConfig) CheckAddresses() error { return c.checkAddresses(nil) }

// Transport is how the nodes and clients of a cluster reach each other. They must all use the same
// transport. It has no effect on the ledger's contents.
type Transport string

// The transports. A new cluster uses ZeroMQ by default.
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
