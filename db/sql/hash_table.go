package sql

import (
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math/bits"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unsafe"

	"juno"

	lite "modernc.org/sqlite/lib"
)

// hashTable has the rows of a scan, by the hash of some of their columns. SQLite compares those
// again, so equal values must have one hash, and nothing else matters.
type hashTable struct {
	columns []int // that rows have
	place   [64]uint8
	keys    []hashKey
	indexAt int // the place of log_index among the columns, or -1
	// from and to are the entries that it has, and whole says that no scan wants others.
	from, to juno.Index
	whole    bool
	bytes    int64 // that were taken for it

	// cells has a uvarint for each: 0 for NULL, 1 before a varint, or 2 more than the length of the
	// text that follows.
	cells []byte
	rows  []hashRow // in the order of the scan, and after index in that within each bucket
	// starts has where the rows of each bucket begin, and where the last end.
	starts []uint32
	texts  []byte
}

type hashRow struct{ start, hash uint32 }

// hashKey is a column that the value of a condition must equal.
type hashKey struct {
	condition, column int
	class             class
}

// newHashTable returns an empty table for the scans of a plan, of which some conditions vary.
func newHashTable(of *boundTable, plan *scanPlan, varied uint64) *hashTable {
	t, used := &hashTable{indexAt: -1}, plan.used
	for i, c := range plan.conditions {
		if varied>>i&1 != 0 && c.isKey() {
			t.keys, used = append(t.keys, hashKey{i, c.column, c.takes}), used|columnBit(c.column)
		}
	}
	index := -1
	if of.ofLog() {
		index = max(of.column(indexColumn), of.column(storedPrefix+indexColumn))
		used |= columnBit(index)
		t.columns, t.indexAt = []int{index}, 0
	}
	for i := range of.columns {
		if used&columnBit(i) != 0 && i != index {
			t.place[i], t.columns = uint8(len(t.columns)), append(t.columns, i)
		}
	}
	return t
}

// size returns the memory of the table, and of its buckets while index makes them.
func (t *hashTable) size() int64 { return int64(cap(t.cells) + 20*cap(t.rows)) }

// add adds the row of a reader, and reports whether it can be kept.
func (t *hashTable) add(rows reader, out *result) bool {
	var v juno.Value
	out.into, out.texts = &v, &t.texts
	defer func() { out.into, out.texts, out.unheld = nil, nil, false }()
	row := hashRow{start: uint32(len(t.cells))}
	if n := len(t.cells); cap(t.cells)-n < smallBytes/256 { // append would copy more often
		t.cells = slices.Grow(t.cells, n/2+smallBytes/16)
	}
	for _, column := range t.columns {
		t.texts = t.texts[:0]
		switch rows.column(column, out); {
		case out.unheld, len(t.cells) > 1<<31:
			return false
		case v.Kind == juno.Null:
			t.cells = append(t.cells, 0)
		case v.Kind == juno.Integer:
			t.cells = binary.AppendVarint(append(t.cells, 1), v.Integer)
		case v.Kind == juno.Text:
			t.cells = append(binary.AppendUvarint(t.cells, uint64(len(t.texts)+2)), t.texts...)
		default:
			return false
		}
		for _, k := range t.keys {
			if k.column != column {
				continue
			}
			hash, ok := k.hash(v.Kind, v.Integer, stringOf(t.texts))
			if v.Kind == juno.Null { // which equals nothing
				t.cells = t.cells[:row.start]
				return true
			} else if !ok {
				return false
			}
			row.hash += hash
		}
	}
	t.rows = append(t.rows, row)
	return true
}

func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

var hashSeed = maphash.MakeSeed()

// hash returns what a value adds to the hash of a row. ok is false if SQLite would convert it.
func (k hashKey) hash(kind juno.ValueKind, n int64, text string) (_ uint32, ok bool) {
	var h uint64
	switch {
	case kind == juno.Integer && k.class == classInteger:
		h, ok = maphash.Comparable(hashSeed, n), true
	case kind == juno.Integer && k.class == classExact:
		h, ok = maphash.String(hashSeed, strconv.FormatInt(n, 10)), true
	case kind == juno.Text && k.class == classExact:
		text, ok = canonicalAmount(text)
		h = maphash.String(hashSeed, text)
	case kind == juno.Text && k.class != classInteger:
		h, ok = maphash.String(hashSeed, text), true
	}
	return uint32(bits.RotateLeft64(h, 7*k.condition)), ok
}

// canonicalAmount returns a number as appendAmount writes it, if an amount can equal it.
func canonicalAmount(text string) (string, bool) {
	digits := strings.TrimPrefix(text, "-")
	if len(digits) <= decimalDigitsMax && digits >= "1" &&
		!strings.ContainsFunc(digits, func(r rune) bool { return r < '.' || r > '9' }) {
		if strings.Contains(text, ".") {
			text = strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
		}
		return text, true
	}
	a, err := juno.ParseAmount(text)
	return string(appendAmount(nil, a)), err == nil
}

func (t *hashTable) bucket(hash uint32) uint64 {
	return uint64(hash) * uint64(len(t.starts)-1) >> 32
}

// index sorts the rows into buckets.
func (t *hashTable) index() {
	t.starts = make([]uint32, len(t.rows)+2)
	for _, row := range t.rows {
		t.starts[t.bucket(row.hash)]++
	}
	for i := 1; i < len(t.starts); i++ {
		t.starts[i] += t.starts[i-1]
	}
	sorted := make([]hashRow, len(t.rows), cap(t.rows))
	for _, row := range slices.Backward(t.rows) {
		at := &t.starts[t.bucket(row.hash)]
		*at--
		sorted[*at] = row
	}
	t.rows = sorted
}

// has reports whether the table has the entries of a scan.
func (t *hashTable) has(s *scan) bool { return t.whole || t.from <= s.From && s.To <= t.to }

// find makes m the rows that can meet the conditions of a scan, and reports whether it could.
func (t *hashTable) find(s *scan, args *arguments, m *matches) bool {
	if !t.has(s) {
		return false
	}
	m.table, m.hash = t, 0
	for _, k := range t.keys {
		var hash uint32
		ok := false
		switch args.storage(k.condition) {
		case lite.SQLITE_INTEGER:
			hash, ok = k.hash(juno.Integer, args.integer(k.condition), "")
		case lite.SQLITE_TEXT:
			hash, ok = k.hash(juno.Text, 0, args.text(k.condition))
		}
		if m.hash += hash; !ok {
			return false
		}
	}
	b := t.bucket(m.hash)
	if m.rows = t.rows[t.starts[b]:t.starts[b+1]]; t.indexAt >= 0 {
		first, end := t.firstAt(m.rows, s.From, s.Descending), t.firstAt(m.rows, s.To, s.Descending)
		m.rows = m.rows[min(first, end):max(first, end)]
	}
	return true
}

// firstAt returns where some rows cross from the entries before an index to the others.
func (t *hashTable) firstAt(rows []hashRow, index juno.Index, descending bool) int {
	return sort.Search(len(rows), func(i int) bool {
		n, _ := binary.Varint(t.cells[rows[i].start+1:])
		return (juno.Index(n) >= index) != descending
	})
}

// matches reads the rows of a hash table that have one hash.
type matches struct {
	table *hashTable
	hash  uint32
	rows  []hashRow
	cells []uint32 // where those of the current row begin, as far as they were needed
}

func (m *matches) next() (bool, error) {
	for len(m.rows) > 0 {
		row := m.rows[0]
		if m.rows = m.rows[1:]; row.hash == m.hash {
			m.cells = append(m.cells[:0], row.start)
			return true, nil
		}
	}
	return false, nil
}

func (m *matches) column(i int, out *result) {
	t := m.table
	place := int(t.place[i])
	if t.columns[place] != i {
		panic(fmt.Sprintf("sql: column %d is read, and not among %v", i, t.columns))
	}
	for len(m.cells) <= place {
		start := m.cells[len(m.cells)-1]
		mark, n := binary.Uvarint(t.cells[start:])
		if mark == 1 {
			_, size := binary.Varint(t.cells[start+1:])
			n += size
		} else if mark > 1 {
			n += int(mark - 2)
		}
		m.cells = append(m.cells, start+uint32(n))
	}
	cell := t.cells[m.cells[place]:]
	switch mark, n := binary.Uvarint(cell); mark {
	case 0:
		out.null()
	case 1:
		value, _ := binary.Varint(cell[n:])
		out.integer(value)
	default:
		out.string(stringOf(cell[n:][:mark-2]))
	}
}

func (m *matches) close() { m.table, m.rows = nil, nil }
