package vector

import (
	"encoding/binary"
	"hash/maphash"
	"strings"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/sql/types"
)

// HashTable has the rows of one side of a join by their keys. Fragments probe it by column, and the
// executor by row. Rows are numbered from 1, and row 0 has NULL in all columns. Its owner charges
// what Bytes returns. Once it is sealed, only Find needs to be called by one goroutine at a time.
type HashTable struct {
	parts   []keyPart
	columns []hashColumn
	// keys has the number of each row's key, until Seal.
	keys []uint32
	// starts has where the rows of each key begin, and where the last end.
	starts []uint32
	bytes  int
	buffer []byte
}

// keyPart numbers the values of a key.
type keyPart struct {
	numeric bool
	class   types.Class
	names   columns.Names
	// If to is not 0, only the log indexes [from, to) matter, and they number themselves.
	from, to int64
	// both numbers the pairs of the number of the keys before, and that of a value.
	both pairs
}

// hashColumn has a code for the value of each row. Code 0 is NULL. Equal values share a code if
// they are near each other, which saves most of what a dictionary would, and costs far less.
type hashColumn struct {
	codes  []uint32
	values []byte   // as AppendValue writes them
	ends   []uint32 // of each in values
	recent *[recentValues]uint32
}

const recentValues = 4096

// tableBytesMax keeps the offsets of a table within 32 bits.
const tableBytesMax = 1 << 31

// NewHashTable returns an empty table with keys of some types, and some columns.
func NewHashTable(keys []types.Type, width int) *HashTable {
	t := &HashTable{parts: make([]keyPart, len(keys)), columns: make([]hashColumn, width)}
	for i, key := range keys {
		t.parts[i].numeric = key == types.Numeric
	}
	for i := range t.columns {
		t.columns[i] = hashColumn{
			codes: []uint32{0}, values: []byte{byte(types.Null)}, ends: []uint32{1},
			recent: new([recentValues]uint32),
		}
		t.take(4 * recentValues)
	}
	return t
}

// OnlyEntries says that the first key is a log index, and that none outside [from, to) is sought.
// The table makes use of it if an array over those is a small part of some memory.
func (t *HashTable) OnlyEntries(from, to, bytesMax int64) {
	if from < to && to-from < min(bytesMax, tableBytesMax)/3/int64(unsafe.Sizeof(partner{})) {
		t.parts[0].from, t.parts[0].to = from, to
	}
}

func (t *HashTable) take(bytes int) { t.bytes += bytes }

// Bytes returns the memory of the table, with what Seal needs.
func (t *HashTable) Bytes() int64 { return int64(t.bytes + 4*cap(t.keys)) }

// Add adds a row, unless it can match nothing. It reports false if the table cannot have it.
func (t *HashTable) Add(keys, values []types.Value) bool {
	var key uint32
	for i := range t.parts {
		part, v := &t.parts[i], keys[i]
		if part.class == types.Null {
			part.class = v.Class
		}
		n, known, ok := part.number(&t.buffer, v, t)
		if !known {
			return ok
		}
		if i == 0 {
			key = n
		} else {
			key = part.both.number(t, key, n)
		}
	}
	t.starts = grown(t, t.starts, int(key)+2)
	t.starts[key+1]++
	t.keys = appended(t, t.keys, key)
	for i := range t.columns {
		c := &t.columns[i]
		c.codes = appended(t, c.codes, c.code(t, values[i]))
	}
	return t.bytes < tableBytesMax
}

// number returns the number of a value, if it has one; with a payer a new value gets one. ok is
// false if the table cannot tell which keys equal the value, as SQLite would convert one of them.
func (p *keyPart) number(buffer *[]byte, v types.Value, adding payer) (n uint32, known, ok bool) {
	text := v.Text
	switch {
	case v.IsNull(), p.class == types.Null:
		return 0, false, true
	case v.Class != p.class:
		return 0, false, false
	case v.Class == types.Integer && p.to != 0:
		return uint32(v.Int - p.from), p.from <= v.Int && v.Int < p.to, true
	case v.Class == types.Integer:
		*buffer = binary.AppendVarint((*buffer)[:0], v.Int)
		text = stringOf(*buffer)
	case v.Class != types.String, p.to != 0:
		return 0, false, false
	case p.numeric:
		if text, ok = CanonicalNumber(text); !ok {
			return 0, false, false
		}
	}
	if n, known = p.names.Code(text); known || adding == nil {
		return n, known, true
	}
	before := p.names.Bytes()
	n = p.names.Add(text)
	adding.take(p.names.Bytes() - before)
	return n, true, true
}

func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// CanonicalNumber returns a number as an amount is written, if one can equal it.
func CanonicalNumber(text string) (string, bool) {
	const shortDigits = 18
	digits := strings.TrimPrefix(text, "-")
	if len(digits) <= shortDigits && digits >= "1" &&
		!strings.ContainsFunc(digits, func(r rune) bool { return r < '.' || r > '9' }) {
		return withoutZeros(text), true
	}
	a, err := juno.ParseAmount(text)
	return a.String(), err == nil
}

// withoutZeros returns a decimal number without the zeros that end its fraction.
func withoutZeros(text string) string {
	if !strings.Contains(text, ".") {
		return text
	}
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// Seal brings the rows of each key together, in the order in which they were added.
func (t *HashTable) Seal() {
	t.starts = grown(t, t.starts, 1)
	t.starts[0] = 1
	next := uint32(1)
	for i, count := range t.starts[1:] { // each becomes the end of its key as the rows are placed
		t.starts[i+1], next = next, next+count
	}
	places, moved := t.keys, false
	for i, key := range t.keys {
		places[i] = t.starts[key+1]
		t.starts[key+1]++
		moved = moved || int(places[i]) != i+1
	}
	for i := 0; moved && i < len(t.columns); i++ {
		old := t.columns[i].codes
		codes := make([]uint32, len(old))
		for row, place := range places {
			codes[place] = old[row+1]
		}
		t.columns[i].codes = codes
	}
	t.take(-4 * cap(t.keys))
	t.keys = nil
}

// rowsOf returns the rows [from, to) of the number of a key. Both are 0 if it has none.
func (t *HashTable) rowsOf(key uint32) (from, to uint32) {
	if key >= uint32(len(t.starts)-1) || t.starts[key] == t.starts[key+1] {
		return 0, 0
	}
	return t.starts[key], t.starts[key+1]
}

// Find returns the rows [from, to) that have some keys. ok is false if it cannot tell.
func (t *HashTable) Find(keys []types.Value) (from, to uint32, ok bool) {
	var key uint32
	for i := range t.parts {
		n, known, ok := t.parts[i].number(&t.buffer, keys[i], nil)
		if !known {
			return 0, 0, ok
		}
		if i == 0 {
			key = n
		} else {
			key = t.parts[i].both.known(key, n) - 1
		}
	}
	from, to = t.rowsOf(key)
	return from, to, true
}

// Value returns a column of a row.
func (t *HashTable) Value(row uint32, column int) types.Value {
	c := &t.columns[column]
	return c.value(c.codes[row])
}

var recentSeed = maphash.MakeSeed()

func (c *hashColumn) code(t *HashTable, v types.Value) uint32 {
	if v.IsNull() {
		return 0
	}
	b := AppendValue(t.buffer[:0], v)
	t.buffer = b
	code := &c.recent[maphash.Bytes(recentSeed, b)%recentValues]
	if string(c.encoded(*code)) != string(b) {
		start := len(c.values)
		c.values = grown(t, c.values, start+len(b))
		copy(c.values[start:], b)
		*code, c.ends = uint32(len(c.ends)), appended(t, c.ends, uint32(len(c.values)))
	}
	return *code
}

func (c *hashColumn) encoded(code uint32) []byte {
	if code == 0 {
		return c.values[:1]
	}
	return c.values[c.ends[code-1]:c.ends[code]]
}

func (c *hashColumn) value(code uint32) types.Value { return ParseValue(stringOf(c.encoded(code))) }
