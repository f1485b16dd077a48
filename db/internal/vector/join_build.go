package vector

import (
	"math"
	"slices"
	"strings"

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
	tables []*HashTable
	values [columnsMax]*hashColumn // of the joined columns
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
	own.BytesMax -= b.taken
	if b.ended.Load() {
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

func (b *built) newHashTable(j *join, probes *survey) *HashTable {
	kinds := make([]types.Type, len(j.probes))
	for i, e := range j.probes {
		kinds[i] = e.Type
	}
	t, q := NewHashTable(kinds, len(j.columns)), j.query
	for i, c := range j.columns {
		b.values[c] = &t.columns[i]
	}
	if is(j.probes[0], columns.LogIndex) {
		q = probes.within(q)
		t.OnlyEntries(probes.first, probes.last+1, b.host.BytesMax)
	}
	left, held := builtMin+builtPerProbe*probes.rows, int64(0)
	check(b.host.Select(q, func(row []types.Value) error {
		keys, values := row[:len(kinds)], row[len(kinds):]
		left--
		switch {
		case left < 0:
			return errTooMany
		case !t.Add(keys, values):
			return errClass
		}
		for i := range keys {
			t.parts[i].refuseFraction(keys[i])
		}
		grew := t.Bytes() - held
		held += grew
		return b.Keep(int(grew))
	}))
	t.Seal()
	return t
}

// refuseFraction gives up for a key that is one, since it may equal the decimal that it rounds to.
func (p *keyPart) refuseFraction(v types.Value) {
	if p.numeric && strings.Contains(v.Text, "%") {
		check(errClass)
	}
}
