package vector

import (
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"unsafe"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A hash table may have builtPerProbe rows for each that looks into it, and builtMin more. Beyond
// that SQLite's look-ups in the indexes are faster.
const builtPerProbe, builtMin = 16, 4096

// built is what the workers of a fragment with joins share. They only read it.
type built struct {
	*worker // that has its memory
	// host has the values of the scalars among its parameters.
	host   *Host
	tables []*hashTable
	values [columnsMax]*columns.Names // of the joined columns, by encodeValue; NULL is the first
	buffer []byte
}

// hashTable has the rows of a join. They are numbered from 1, and row 0 has NULL in all columns.
type hashTable struct {
	parts []keyPart
	first []uint32 // row of each number of a key
	next  []uint32 // row with the same key
	codes [][]uint32
}

// keyPart numbers the values of a key.
type keyPart struct {
	t     types.Type
	class types.Class
	names columns.Names
	// indexes, if not 0, says that the values are log indexes below it, which number themselves.
	indexes int64
	// both numbers the pairs of the number of the keys before, and that of a value.
	both pairs
}

// build runs the subqueries and the queries of the joins.
func (f *Fragment) build(h *Host, scan columns.Scan) (*built, error) {
	own := *h
	own.Params = slices.Clip(own.Params)
	b := &built{worker: f.newExecution(&own, scan).newWorker(), host: &own}
	b.guard(func() {
		if len(own.Params) != f.params {
			check(errClass)
		}
		for _, q := range f.scalars {
			check(h.Select(q, func(row []types.Value) error {
				own.Params = append(own.Params, kept(row[0]))
				return b.Keep(len(row[0].Text))
			}))
		}
		if f.joins == nil {
			return
		}
		probes := b.survey()
		for _, j := range f.joins {
			b.tables = append(b.tables, b.newHashTable(j, probes))
		}
	})
	if own.BytesMax -= b.taken; b.ended.Load() {
		b.release()
		return nil, b.outcome()
	}
	return b, nil
}

// survey is the number and the range of the rows that meet the conditions. It is a sink.
type survey struct {
	w           *worker
	rows        int
	first, last int64 // log indexes
}

func (b *built) survey() *survey {
	w := b.newWorker()
	defer w.release()
	s := &survey{w: w, first: math.MaxInt64}
	w.sink = s
	conditions, reader := w.compileConditions(), w.scan.NewReader()
	defer reader.Close()
	for block := range w.scan.Blocks() {
		if summary := w.scan.Summary(block); len(conditions) == 0 {
			s.note(summary.Rows, summary.Min[columns.LogIndex], summary.Max[columns.LogIndex])
		} else {
			w.scanBlock(reader, block, conditions)
		}
	}
	return s
}

func (s *survey) needs(*columns.Summary) (columns.Set, bool) { return 1 << columns.LogIndex, false }

func (s *survey) add(rows []row) {
	indexes := s.w.ints[columns.LogIndex]
	s.note(len(rows), indexes[rows[0]], indexes[rows[len(rows)-1]])
}

func (s *survey) note(rows int, first, last int64) {
	s.rows, s.first, s.last = s.rows+rows, min(s.first, first), max(s.last, last)
}

// within returns the query of a join whose first key is a log index, for the range of the survey.
func (s *survey) within(q *tree.Query) *tree.Query {
	own, selection := *q, *q.Select
	where := []*tree.Expr{selection.Where}
	if selection.Where == nil {
		where = nil
	} else if !cannotFail(selection.Where) { // SQLite would also compute it outside the range
		return q
	}
	for i, n := range []int64{s.first, s.last} {
		bound := equation(selection.Results[0], integer(types.Int8, int(n)))
		bound.Name = []string{">=", "<="}[i]
		where = append(where, bound)
	}
	own.Select, selection.Where = &selection, conjunctionOf(where)
	return &own
}

func (b *built) newHashTable(j *join, probes *survey) *hashTable {
	t := &hashTable{parts: make([]keyPart, len(j.probes)), next: []uint32{0}}
	for i, e := range j.probes {
		t.parts[i].t = e.Type
	}
	for _, c := range j.columns {
		b.values[c], t.codes = &columns.Names{}, append(t.codes, []uint32{0})
		b.values[c].Add(b.encodeValue(types.Value{}))
	}
	q := j.query
	if is(j.probes[0], columns.LogIndex) {
		q = probes.within(q)
		if probes.last*int64(unsafe.Sizeof(partner{})) < b.host.BytesMax/3 {
			t.parts[0].indexes = probes.last + 1
		}
	}
	left := builtMin + builtPerProbe*probes.rows
	check(b.host.Select(q, func(row []types.Value) error {
		if left--; left < 0 {
			return errTooMany
		}
		b.insert(t, j, row)
		return nil
	}))
	return t
}

// insert adds a row of the query of a join, unless it can match nothing.
func (b *built) insert(t *hashTable, j *join, row []types.Value) {
	var key uint32
	for i := range t.parts {
		part, v := &t.parts[i], row[i]
		if part.class == types.Null {
			part.class = v.Class
		}
		n := uint32(v.Int)
		switch {
		case v.IsNull(), part.indexes > 0 && v.Class == types.Integer &&
			(v.Int < 0 || v.Int >= part.indexes):
			return
		case v.Class != part.class:
			check(errClass)
		case part.indexes == 0:
			n = b.intern(&part.names, keyText(&b.buffer, part.t, v))
		}
		if i == 0 {
			key = n
		} else {
			key = part.both.number(b.worker, key, n)
		}
	}
	if t.first = grown(b.worker, t.first, int(key)+1); j.kind >= semiJoin {
		t.first[key] = 1
		return
	}
	n := len(t.next)
	t.next = grown(b.worker, t.next, n+1)
	t.next[n], t.first[key] = t.first[key], uint32(n)
	for i, c := range j.columns {
		t.codes[i] = grown(b.worker, t.codes[i], n+1)
		t.codes[i][n] = b.intern(b.values[c], b.encodeValue(row[len(t.parts)+i]))
	}
}

func (b *built) intern(names *columns.Names, text string) uint32 {
	before := names.Bytes()
	code := names.Add(text)
	b.take(names.Bytes() - before)
	return code
}

// keyText returns a text that is the same for equal values of one class. It may be in buffer.
func keyText(buffer *[]byte, t types.Type, v types.Value) string {
	switch {
	case v.Class == types.Integer:
		*buffer = binary.AppendVarint((*buffer)[:0], v.Int)
		return unsafe.String(unsafe.SliceData(*buffer), len(*buffer))
	case v.Class != types.String, t == types.Numeric && strings.Contains(v.Text, "%"):
		check(errClass) // a fraction may equal a decimal
	case t == types.Numeric && strings.Contains(v.Text, "."):
		return strings.TrimSuffix(strings.TrimRight(v.Text, "0"), ".")
	}
	return v.Text
}

// encodeValue returns a value as a text, which is valid until the next use of the buffer.
func (b *built) encodeValue(v types.Value) string {
	b.buffer = append(b.buffer[:0], byte(v.Class))
	switch v.Class {
	case types.Integer:
		b.buffer = binary.LittleEndian.AppendUint64(b.buffer, uint64(v.Int))
	case types.Float:
		b.buffer = binary.LittleEndian.AppendUint64(b.buffer, math.Float64bits(v.Float))
	default:
		b.buffer = append(b.buffer, v.Text...)
	}
	return unsafe.String(unsafe.SliceData(b.buffer), len(b.buffer))
}

func decodeValue(text string) types.Value {
	switch class := types.Class(text[0]); class {
	case types.Integer:
		return types.Int(int64(binary.LittleEndian.Uint64([]byte(text[1:]))))
	case types.Float:
		return types.Real(math.Float64frombits(binary.LittleEndian.Uint64([]byte(text[1:]))))
	default:
		return types.Value{Class: class, Text: text[1:]}
	}
}
