package failover

import "strings"

// writer identifies one takeover. The ledger's first primary is writer 0.
type writer uint8

// writerSet has one bit for each writer.
type writerSet uint8

func (s writerSet) has(w writer) bool       { return s&(1<<w) != 0 }
func (s writerSet) with(w writer) writerSet { return s | 1<<w }

// entryKind says what an entry does.
type entryKind uint8

const (
	payment      entryKind = iota
	strayPayment           // by a standby that was neither promoted nor resumed
	resumeEntry            // the first entry after juno resume
	keyChange              // replaces the node's key
)

// entry is one entry of a log. Its bits hold the writer (0 to 2), the kind (3 and 4), and whether a
// clone wrote it (5). The last bit makes a clone's payment differ from its original's.
type entry byte

func newEntry(w writer, kind entryKind, byClone bool) entry {
	e := entry(w) | entry(kind)<<3
	if byClone {
		e |= 1 << 5
	}
	return e
}

func (e entry) writer() writer  { return writer(e & 7) }
func (e entry) kind() entryKind { return entryKind(e >> 3 & 3) }

// history is the entries of a ledger from entry 1 on, one byte each. It also stands for the chain
// hash of its last entry, because two hashes are equal exactly if the histories are.
type history string

func (h history) with(e entry) history { return h + history(rune(e)) }

// at returns the entry with an index, counted from 1.
func (h history) at(index int) entry { return entry(h[index-1]) }

// extends reports whether the history begins with all entries of another.
func (h history) extends(other history) bool { return strings.HasPrefix(string(h), string(other)) }

// after returns the entries from the first one on that another history lacks.
func (h history) after(other history) []entry {
	common := 0
	for common < min(len(h), len(other)) && h[common] == other[common] {
		common++
	}
	return []entry(h[common:])
}

func (h history) hasKeyChange() bool {
	for i := range len(h) {
		if entry(h[i]).kind() == keyChange {
			return true
		}
	}
	return false
}

func (h history) writers() (all writerSet) {
	for i := range len(h) {
		all = all.with(entry(h[i]).writer())
	}
	return all
}
