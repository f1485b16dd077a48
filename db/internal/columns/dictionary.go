package columns

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"hash/maphash"
	"sync/atomic"
	"unsafe"
)

// dictionary numbers texts in the order in which they were added. One goroutine adds. A copy of the
// struct is a snapshot, which any goroutine may read meanwhile.
type dictionary struct {
	bytes []byte   // all texts, concatenated; only appended to
	ends  []uint32 // where each text ends in bytes, by code
	// slots is a hash table with linear probing, at most half full. A slot holds a code plus 1, or
	// 0 if it is free.
	slots []atomic.Uint32
}

var hashSeed = maphash.MakeSeed()

func newDictionary(texts ...string) *dictionary {
	d := &dictionary{}
	for _, text := range texts {
		d.add(text)
	}
	return d
}

// Names is a Dictionary that grows. Any number of goroutines may read it while none adds.
type Names struct{ dictionary }

// Add returns the code of a text, which it copies if it is new.
func (n *Names) Add(text string) uint32 {
	if code, ok := n.Code(text); ok {
		return code
	}
	return n.add(text)
}

// Bytes returns the memory of the dictionary.
func (n *Names) Bytes() int { return cap(n.bytes) + 4*(cap(n.ends)+cap(n.slots)) }

// These dictionaries are the same for all ledgers: kinds for the column Kind of a transfer, and
// sides for the column Side of a posting. The code of a kind is its state.OpKind.
var kinds, sides = newDictionary("transfer", "issue", "redeem"), newDictionary("D", "C")

// Len implements Dictionary.
func (d *dictionary) Len() int { return len(d.ends) }

// Text implements Dictionary. It does not allocate.
func (d *dictionary) Text(code uint32) string {
	start := uint32(0)
	if code > 0 {
		start = d.ends[code-1]
	}
	return stringOf(d.bytes[start:d.ends[code]])
}

// stringOf returns b as a string without copying it. The bytes must not change while the string is
// in use.
func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// Code implements Dictionary.
func (d *dictionary) Code(text string) (uint32, bool) {
	if len(d.slots) == 0 {
		return 0, false
	}
	mask := uint64(len(d.slots) - 1)
	for i := maphash.String(hashSeed, text); ; i++ {
		slot := d.slots[i&mask].Load()
		if slot == 0 {
			return 0, false
		}
		// A code beyond d.ends was added after this snapshot was taken.
		if int(slot) <= len(d.ends) && d.Text(slot-1) == text {
			return slot - 1, true
		}
	}
}

const (
	// prefetchTexts is how many texts are looked up together.
	prefetchTexts = 128
	// prefetchLenMin is the length from which a dictionary is not in the processor's cache.
	prefetchLenMin = 4096
)

// prefetch loads into the processor's cache the memory that looking up the given texts will read.
// One lookup waits for memory three times in a row; here the loads of each step are independent, so
// they overlap. The result only keeps the compiler from dropping the loads.
//
//go:noinline
func (d *dictionary) prefetch(texts *dictionary) (sum byte) {
	if d.Len() < prefetchLenMin {
		return 0
	}
	var memory [prefetchTexts]uint32
	at, mask := memory[:texts.Len()], uint64(len(d.slots)-1)
	for i := range at {
		at[i] = uint32(maphash.String(hashSeed, texts.Text(uint32(i))) & mask)
	}
	for i, slot := range at {
		at[i] = d.slots[slot].Load()
	}
	// A free slot holds 0, so code-1 wraps around, and min keeps the load inside d.ends.
	for i, code := range at {
		at[i] = d.ends[min(code-1, uint32(len(d.ends)-1))]
	}
	for _, end := range at {
		sum += d.bytes[max(end, 1)-1]
	}
	return sum
}

// add adds a text that is not there yet.
func (d *dictionary) add(text string) uint32 {
	code := d.push(text)
	if 2*len(d.ends) > len(d.slots) {
		d.index()
	} else {
		d.slots[freeSlot(d, d.slots, code, (*atomic.Uint32).Load)].Store(code + 1)
	}
	return code
}

// push adds a text without entering it into the hash table.
func (d *dictionary) push(text string) uint32 {
	d.bytes = append(d.bytes, text...)
	d.ends = append(d.ends, uint32(len(d.bytes)))
	return uint32(len(d.ends) - 1)
}

// freeSlot returns the free slot in which the text of a code belongs, or -1 if the table has that
// text already.
func freeSlot[T any](d *dictionary, slots []T, code uint32, load func(*T) uint32) int {
	text, mask := d.Text(code), uint64(len(slots)-1)
	for i := maphash.String(hashSeed, text); ; i++ {
		slot := load(&slots[i&mask])
		if slot == 0 {
			return int(i & mask)
		}
		if d.Text(slot-1) == text {
			return -1
		}
	}
}

// index rebuilds the hash table. It reports false if two texts are equal.
func (d *dictionary) index() bool {
	size := 16
	for size < 2*len(d.ends) {
		size *= 2
	}
	slots := make([]uint32, size) // nobody sees it yet, and atomic stores are slow
	for code := range uint32(len(d.ends)) {
		at := freeSlot(d, slots, code, func(slot *uint32) uint32 { return *slot })
		if at < 0 {
			return false
		}
		slots[at] = code + 1
	}
	d.slots = unsafe.Slice((*atomic.Uint32)(unsafe.Pointer(&slots[0])), size)
	return true
}

// The dictionaries of a ledger.
const (
	accountNames = iota
	currencyNames
	actorNames
	dictionaries
)

// namesBytesMax is where the file of the dictionaries stops growing, so that offsets fit 32 bits.
const namesBytesMax = 1 << 31

var (
	errNamesFull   = errors.New("columns: the dictionaries are full")
	errUnknownName = errors.New("columns: the log has a name that the dictionary lacks")
)

// namesMark identifies a prefix of the dictionary file by its length and its checksum.
type namesMark struct{ bytes, sum uint32 }

// after returns the mark of the file with the given records appended.
func (m namesMark) after(records []byte) namesMark {
	return namesMark{m.bytes + uint32(len(records)), crc32.Update(m.sum, castagnoli, records)}
}

// names holds the dictionaries of a ledger. The dictionary file has a record for each text: four
// times its length plus the number of its dictionary (uvarint), and then the text.
type names struct {
	of      [dictionaries]dictionary
	written namesMark // the part of the dictionary file that is written
	// pending holds the records that are not written yet. Each dictionary has its own list, so that
	// the order in the file does not depend on when the batches of account names were looked up.
	pending [dictionaries][]byte
	frozen  bool // set in a snapshot, to which no text can be added
	// added, if not nil, takes the new texts of uncommitted entries (uncommitted.go). Their codes
	// follow the codes in the dictionaries above.
	added *[dictionaries]Names
}

// snapshot returns the dictionaries as they are now.
func (n *names) snapshot() *names { return &names{of: n.of, frozen: true} }

// code returns the code of a text in the dictionary which, such as accountNames. It adds a new
// text, or returns an error if the dictionaries are frozen or full.
func (n *names) code(which int, text string) (uint32, error) {
	if code, ok := n.of[which].Code(text); ok {
		return code, nil
	}
	if n.added != nil {
		return uint32(n.of[which].Len()) + n.added[which].Add(text), nil
	}
	if n.frozen {
		return 0, errUnknownName
	}
	if n.written.bytes > namesBytesMax {
		return 0, errNamesFull
	}
	records := binary.AppendUvarint(n.pending[which], uint64(4*len(text)+which))
	n.pending[which] = append(records, text...)
	return n.of[which].add(text), nil
}

// push adds the texts of some records of the file. The caller must then call index to build the
// hash tables.
func (n *names) push(records []byte) error {
	for len(records) > 0 {
		head, size := binary.Uvarint(records)
		if size <= 0 || head%4 >= dictionaries || head/4 > uint64(len(records)-size) {
			return errMalformed
		}
		end := size + int(head/4)
		n.of[head%4].push(stringOf(records[size:end]))
		records = records[end:]
	}
	return nil
}

// index rebuilds all hash tables. It reports false if a dictionary has a text twice.
func (n *names) index() bool {
	return n.of[accountNames].index() && n.of[currencyNames].index() && n.of[actorNames].index()
}

// dictionary returns the dictionary of a column, nil if it has none.
func (n *names) dictionary(c Column) Dictionary {
	switch c {
	case SourceName, TargetName, Account:
		return n.withAdded(accountNames)
	case Currency:
		return n.withAdded(currencyNames)
	case Actor:
		return n.withAdded(actorNames)
	case Kind:
		return kinds
	case Side:
		return sides
	}
	return nil
}

// withAdded returns a dictionary, followed by the texts that uncommitted entries have added to it.
func (n *names) withAdded(which int) Dictionary {
	if n.added == nil || n.added[which].Len() == 0 {
		return &n.of[which]
	}
	return extended{&n.of[which], &n.added[which]}
}
