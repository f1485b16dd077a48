package sql

import (
	"fmt"
	"slices"
	"sort"
	"strconv"
	"unsafe"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/types"
)

// hashedRows are the rows of a scan in a hash table, by the columns whose conditions vary.
type hashedRows struct {
	*vector.HashTable
	spilled *spilledRows // if not nil, it has the rows instead
	columns []int        // of the scanned table, for each of the hash table
	place   [64]uint8
	keys    []hashKey
	// ranged says that the first column is log_index, and no key.
	ranged bool
	// from and to are the entries that it has, and whole says that no scan wants others.
	from, to juno.Index
	whole    bool
	held     int64 // the memory that was taken for it

	added    int64
	key, row []types.Value
	texts    []byte
}

// rowNumber is the last column of a table without a key, by which SQLite tells its rows apart.
const rowNumber = -1

// hashKey is a column that the value of a condition must equal.
type hashKey struct {
	condition, column int
	class             class
}

// newHashedRows returns an empty table for the scans of a plan, of which some conditions vary. The
// scan s is that of all its rows.
func newHashedRows(of *boundTable, plan *scanPlan, varied uint64, s *scan) *hashedRows {
	t, used, index := &hashedRows{from: s.From, to: s.To}, plan.used, -1
	if of.ofLog() {
		index = of.column(indexColumn)
		t.columns = []int{index}
	}
	for i, c := range plan.conditions {
		if varied>>i&1 == 0 || !c.isKey() {
			continue
		}
		at := len(t.keys)
		if c.column == index { // which needs no hashing in the first place
			at = 0
		}
		t.keys = slices.Insert(t.keys, at, hashKey{i, c.column, c.takes})
		used |= columnBit(c.column)
	}
	for i := range of.columns {
		if used&columnBit(i) != 0 && i != index {
			t.place[i], t.columns = uint8(len(t.columns)), append(t.columns, i)
		}
	}
	if of.key == "" {
		t.columns = append(t.columns, rowNumber)
	}
	kinds := make([]types.Type, len(t.keys))
	for i, k := range t.keys {
		if k.class == classExact {
			kinds[i] = types.Numeric
		}
	}
	t.HashTable = vector.NewHashTable(kinds, len(t.columns))
	t.key, t.row = make([]types.Value, len(t.keys)), make([]types.Value, len(t.columns)+1)
	t.row = t.row[:len(t.columns)] // with room for a bucket
	if len(t.keys) > 0 && t.keys[0].column == index {
		t.OnlyEntries(int64(s.From), int64(s.To), s.run.hashBytesMax())
	} else {
		t.ranged = index >= 0
	}
	return t
}

// add adds the row of a reader, and reports whether it can be kept.
func (t *hashedRows) add(rows reader, out *result) bool {
	var v juno.Value
	t.texts = t.texts[:0]
	out.into, out.texts = &v, &t.texts
	defer func() { out.into, out.texts, out.unheld = nil, nil, false }()
	t.added++
	for i, column := range t.columns {
		if column == rowNumber {
			t.row[i] = types.Int(t.added)
			continue
		}
		start := len(t.texts)
		rows.column(column, out)
		switch text := t.texts[start:]; {
		case out.unheld:
			return false
		case v.Kind == juno.Null:
			t.row[i] = types.Value{}
		case v.Kind == juno.Integer:
			t.row[i] = types.Int(v.Integer)
		case v.Kind == juno.Float:
			t.row[i] = types.Real(v.Float)
		case v.Kind == juno.Text:
			t.row[i] = types.Str(unsafe.String(unsafe.SliceData(text), len(text)))
		default:
			t.row[i] = types.Bytes(string(v.Blob))
		}
	}
	for i, k := range t.keys {
		t.key[i] = t.row[t.place[k.column]]
		if !k.takes(&t.key[i]) {
			return false
		}
	}
	if t.spilled == nil {
		return t.Add(t.key, t.row)
	}
	bucket, ok := t.spilled.bucketOf(t.keys, t.key)
	return ok && (bucket < 0 || t.spilled.add(bucket, t.row) == nil)
}

// bytes returns the memory of the table.
func (t *hashedRows) bytes() int64 {
	if t.spilled != nil {
		return 8 * int64(len(t.spilled.starts))
	}
	return t.Bytes()
}

// seal follows the last row, and reports whether the table can be used.
func (t *hashedRows) seal() bool {
	t.Seal()
	return t.spilled == nil || t.spilled.seal() == nil
}

// takes gives a value the form of the key's column. It reports false if SQLite would convert it.
func (k hashKey) takes(v *types.Value) bool {
	if v.Class == types.Integer && k.class == classExact {
		*v = types.Str(strconv.FormatInt(v.Int, 10))
	}
	return v.IsNull() || (v.Class == types.Integer) == (k.class == classInteger)
}

// has reports whether the table has the entries of a scan.
func (t *hashedRows) has(s *scan) bool { return t.whole || t.from <= s.From && s.To <= t.to }

// find makes m the rows that can meet the conditions of a scan, and reports whether it could.
func (t *hashedRows) find(s *scan, args *arguments, m *matches) (ok bool) {
	if !t.has(s) {
		return false
	}
	for i, k := range t.keys {
		if !readValue(args.tls, args.word(k.condition), &t.key[i]) || !k.takes(&t.key[i]) {
			return false
		}
	}
	m.table = t
	if file := t.spilled; file != nil {
		bucket, ok := file.bucketOf(t.keys, t.key)
		m.bucket.seek(file.rows, file.starts[max(bucket, 0)], file.starts[bucket+1])
		return ok
	}
	m.from, m.to, ok = t.Find(t.key)
	if t.ranged {
		first, end := m.firstAt(s.From, s.Descending), m.firstAt(s.To, s.Descending)
		m.from, m.to = min(first, end), max(first, end)
	}
	return ok
}

// matches reads the rows [from, to) of a hash table. The current one is that before from.
type matches struct {
	table    *hashedRows
	from, to uint32
	bucket   fileRows // of a table that has spilled
}

// firstAt returns where the rows cross from the entries before an index to the others.
func (m *matches) firstAt(index juno.Index, descending bool) uint32 {
	return m.from + uint32(sort.Search(int(m.to-m.from), func(i int) bool {
		return (juno.Index(m.table.Value(m.from+uint32(i), 0).Int) >= index) != descending
	}))
}

func (m *matches) next() (bool, error) {
	if m.table.spilled != nil {
		return m.bucket.next()
	}
	m.from++
	return m.from <= m.to, nil
}

func (m *matches) column(i int, out *result) {
	t := m.table
	place := int(t.place[i])
	if t.columns[place] != i {
		panic(fmt.Sprintf("sql: column %d is read, and not among %v", i, t.columns))
	}
	if v := m.value(place); out.typed(&v) != nil {
		out.null()
	}
}

func (m *matches) value(place int) types.Value {
	if m.table.spilled != nil {
		return m.bucket.row[place]
	}
	return m.table.Value(m.from-1, place)
}

func (m *matches) close() { *m = matches{} }
