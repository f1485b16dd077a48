package juno

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"

	"juno/internal/sys/sha"
)

// EntryType says what the payload of an entry is.
type EntryType uint8

// The types of entries (docs/internals/SPECIFICATION.md §3.2). The numbers are part of the format.
const (
	EntryTermStart EntryType = 1 // a leader opened its term; payload: hash of its election proof
	EntryCommand   EntryType = 2 // a client's command: Command
	EntryBatchHead EntryType = 3 // signature over the commands right after it: BatchHead
	EntryConfig    EntryType = 4 // a new membership; the last entry of its epoch
	EntryKeyOp     EntryType = 5 // a client key is registered, rotated or revoked: KeyOp
	EntryMode      EntryType = 6 // a halt, a resume, an upgrade or a setting: ModeChange
	// EntryNoop has no payload. It moves the commit index and the log's time, so that deadlines
	// which have passed take effect.
	EntryNoop EntryType = 7
)

var entryTypeNames = [...]string{
	EntryTermStart: "term-start", EntryCommand: "command",
	EntryBatchHead: "batch", EntryConfig: "config", EntryKeyOp: "key", EntryMode: "mode",
	EntryNoop: "noop",
}

// Valid reports whether this program knows the type.
func (t EntryType) Valid() bool { return t >= EntryTermStart && t <= EntryNoop }

// String returns the name that the log table shows.
func (t EntryType) String() string {
	if t.Valid() {
		return entryTypeNames[t]
	}
	return fmt.Sprintf("type(%d)", uint8(t))
}

// ParseEntryType reads what EntryType.String prints.
func ParseEntryType(s string) (EntryType, error) {
	for t, name := range entryTypeNames {
		if name == s && s != "" {
			return EntryType(t), nil
		}
	}
	return 0, fmt.Errorf("type %.40q of an entry is not known", s)
}

// EntryPayloadBytesMax limits the payload of one entry. It leaves ample space for the largest
// command and for a change to the largest membership.
const EntryPayloadBytesMax = 512 << 10

// Entry is one step of the log. It never changes once it is committed.
type Entry struct {
	Index   Index
	Term    Term
	Time    Millis // the leader's clock; never decreases along the log
	Type    EntryType
	Payload []byte // shared, never changed
}

// Chained is an entry together with the chain hash at it.
type Chained struct {
	Entry
	Hash Hash
}

// Pos returns the position of the entry.
func (c *Chained) Pos() Pos { return Pos{Index: c.Index, Hash: c.Hash} }

// EntryHeader is an entry with the hash of its payload in place of the payload. Its 49 bytes and
// the index are enough to compute the entry's chain hash from the previous one.
type EntryHeader struct {
	Term        Term
	Time        Millis
	Type        EntryType
	PayloadHash Hash
}

// chainTag separates chain hashes from every other hash.
const chainTag = "juno1/entry"

const chainInputBytes = len(chainTag) + HashBytes + 8 + 8 + 8 + 1 + HashBytes

// Header returns the entry without its payload.
func (e *Entry) Header() EntryHeader {
	return EntryHeader{
		Term: e.Term, Time: e.Time, Type: e.Type, PayloadHash: sha.Sum(nil, e.Payload),
	}
}

// ChainHash returns h_i = SHA-256("juno1/entry" | h_{i-1} | index | term | time | type |
// SHA-256(payload)), numbers as eight bytes big-endian, the type as one
// (docs/internals/SPECIFICATION.md §3.2). h_0 is the ClusterID.
func (e *Entry) ChainHash(prev Hash) Hash { return e.Header().Chain(prev, e.Index) }

// Chain returns the chain hash at index, given the one before it.
func (l EntryHeader) Chain(prev Hash, index Index) Hash {
	var b [chainInputBytes]byte // on the stack: this runs once per entry everywhere
	n := copy(b[:], chainTag)
	n += copy(b[n:], prev[:])
	binary.BigEndian.PutUint64(b[n:], uint64(index))
	binary.BigEndian.PutUint64(b[n+8:], uint64(l.Term))
	binary.BigEndian.PutUint64(b[n+16:], uint64(l.Time))
	b[n+24] = byte(l.Type)
	copy(b[n+25:], l.PayloadHash[:])
	return sha.Sum(nil, b[:])
}

// entryHeaderBytes is what an encoded entry takes without its payload and the payload's length.
const entryHeaderBytes = 8 + 8 + 8 + 1

// EntryBytesMin is the length of the canonical bytes of an entry with an empty payload.
const EntryBytesMin = entryHeaderBytes + 1

// AppendEntry appends the canonical bytes of e: index, term, time (eight bytes each, big-endian),
// type (one), payload (length-prefixed).
func AppendEntry(b []byte, e *Entry) []byte {
	b = AppendU64(b, uint64(e.Index))
	b = AppendU64(b, uint64(e.Term))
	b = AppendU64(b, uint64(e.Time))
	b = append(b, byte(e.Type))
	return AppendBytes(b, e.Payload)
}

// EntryBytes returns the length of the canonical bytes of e, or up to four bytes more.
func EntryBytes(e *Entry) int { return entryHeaderBytes + binary.MaxVarintLen32 + len(e.Payload) }

// Entry reads what AppendEntry wrote. The payload aliases the input.
func (d *Decoder) Entry() (e Entry) {
	e.Index, e.Term, e.Time = Index(d.U64()), Term(d.U64()), Millis(d.U64())
	e.Type = EntryType(d.U8())
	if d.err == nil && (!e.Type.Valid() || e.Index == 0 || e.Time < 0) {
		d.failUnknown(uint8(e.Type), uint8(EntryNoop), "entry %d with type %d and time %d",
			e.Index, e.Type, e.Time)
	}
	e.Payload = d.Bytes(EntryPayloadBytesMax)
	return e
}

// AppendEntryHeader appends the canonical bytes of l, 49 bytes.
func AppendEntryHeader(b []byte, l EntryHeader) []byte {
	b = AppendU64(b, uint64(l.Term))
	b = AppendU64(b, uint64(l.Time))
	b = append(b, byte(l.Type))
	return append(b, l.PayloadHash[:]...)
}

// EntryHeader reads what AppendEntryHeader wrote.
func (d *Decoder) EntryHeader() EntryHeader {
	l := EntryHeader{Term: Term(d.U64()), Time: Millis(d.U64()), Type: EntryType(d.U8())}
	l.PayloadHash = d.Hash()
	if d.err == nil && (!l.Type.Valid() || l.Time < 0) {
		d.failUnknown(uint8(l.Type), uint8(EntryNoop), "link with type %d and time %d",
			l.Type, l.Time)
	}
	return l
}

// Index is the number of an entry in the log. The first entry has index 1; 0 means "none".
type Index uint64

// Term identifies a period with one leader. The upper 32 bits are the epoch (the generation of the
// membership), and the lower 32 bits the round within it. Round 0 of an epoch needs no election.
type Term uint64

// TermOf returns the term of a round in an epoch.
func TermOf(epoch, round uint32) Term { return Term(epoch)<<32 | Term(round) }

// Epoch returns the generation of the membership that the term belongs to.
func (t Term) Epoch() uint32 { return uint32(t >> 32) }

// Round returns the number of the term within its epoch.
func (t Term) Round() uint32 { return uint32(t) }

// String prints epoch and round, "0.3".
func (t Term) String() string {
	b := strconv.AppendUint(nil, uint64(t.Epoch()), 10)
	return string(strconv.AppendUint(append(b, '.'), uint64(t.Round()), 10))
}

// ParseTerm reads what Term.String prints.
func ParseTerm(s string) (Term, error) {
	before, after, _ := strings.Cut(s, ".")
	epoch, err1 := strconv.ParseUint(before, 10, 32)
	round, err2 := strconv.ParseUint(after, 10, 32)
	t := TermOf(uint32(epoch), uint32(round))
	if err1 != nil || err2 != nil || t.String() != s {
		return 0, fmt.Errorf("term %.40q: want epoch and round, as in 0.3", s)
	}
	return t, nil
}

// NodeID identifies a member of a cluster. It stays the same when the member gets another key or
// address. 0 means "none".
type NodeID uint32

// String returns "node3", the name of the node's directory and of its log lines.
func (n NodeID) String() string { return "node" + strconv.FormatUint(uint64(n), 10) }

// NodeNames returns the names of nodes as a list for people: "node1, node3".
func NodeNames(ids []NodeID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return strings.Join(names, ", ")
}

// ParseNodeID reads what NodeID.String prints.
func ParseNodeID(s string) (NodeID, error) {
	digits, ok := strings.CutPrefix(s, "node")
	n, err := strconv.ParseUint(digits, 10, 32)
	if !ok || err != nil || n == 0 || NodeID(n).String() != s {
		return 0, fmt.Errorf("node id %.40q: want node1, node2, …", s)
	}
	return NodeID(n), nil
}

// RequestID is a client's own number for a command, from 1. A client never uses one twice for
// two different commands; that is what makes a retry safe.
type RequestID uint64

// Millis is a point in time as the log knows it: milliseconds since 1970-01-01 UTC.
type Millis int64

// Time returns the same instant for the standard library.
func (m Millis) Time() time.Time { return time.UnixMilli(int64(m)).UTC() }

// millisLayout is RFC 3339 in UTC with exactly three decimals.
const millisLayout = "2006-01-02T15:04:05.000Z"

// String prints RFC 3339 with milliseconds, "2026-03-31T23:59:59.000Z".
func (m Millis) String() string { return m.Time().Format(millisLayout) }

// ParseMillis reads what Millis.String prints, for the years 0 to 9999.
func ParseMillis(s string) (Millis, error) {
	t, err := time.Parse(millisLayout, s)
	if m := Millis(t.UnixMilli()); err == nil && m.String() == s {
		return m, nil
	}
	return 0, fmt.Errorf("time %.40q: want milliseconds in UTC, as in 2026-03-31T23:59:59.000Z", s)
}

// HashBytes is the length of a Hash.
const HashBytes = 32

// Hash is a SHA-256 value. The zero Hash means "none".
type Hash [HashBytes]byte

// String returns all 64 hexadecimal digits.
func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Short returns the first eight digits, for people.
func (h Hash) Short() string { return hex.EncodeToString(h[:4]) }

// ParseHash reads what Hash.String prints.
func ParseHash(s string) (Hash, error) {
	var h Hash
	if err := parseHex(h[:], s); err != nil {
		return Hash{}, fmt.Errorf("hash %.80q: %w", s, err)
	}
	return h, nil
}

// parseHex fills b from exactly 2*len(b) lower-case hexadecimal digits.
func parseHex(b []byte, s string) error {
	if len(s) == 2*len(b) && strings.IndexFunc(s, upperCase) < 0 {
		if _, err := hex.Decode(b, []byte(s)); err == nil {
			return nil
		}
	}
	return fmt.Errorf("want %d lower-case hexadecimal digits", 2*len(b))
}

func upperCase(r rune) bool { return 'A' <= r && r <= 'F' }

// ClusterID is the hash of the genesis configuration. It is h_0 of the chain and part of the
// signatures of commands and votes, so one cluster's signatures are not valid in another. A
// recovery gives a ledger a new ClusterID, but leaves h_0 as it is; see [Genesis.ID] and
// [Genesis.Origin].
type ClusterID = Hash

// Pos is a position in one history: the index of an entry and the chain hash at it. If two
// positions are equal, so are all entries up to them.
type Pos struct {
	Index Index
	Hash  Hash
}

// String prints index and a short hash, "4711/3fa0c1d2".
func (p Pos) String() string { return fmt.Sprintf("%d/%s", p.Index, p.Hash.Short()) }
