package vector

import (
	"slices"
	"strings"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A hash table may have builtPerProbe rows for each that looks into it, and builtMin more. Beyond
// that SQLite's look-ups in the indexes are faster.
const builtPerProbe, builtMin = 16, 4096

// accountsPerLookup is how many accounts are read in order in the time of one look-up.
const accountsPerLookup = 2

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
			check(h.Select(&Part{Query: q}, func(row []types.Value) error {
				own.Params = append(own.Params, kept(row[0]))
				return b.Keep(len(row[0].Text))
			}))
		}
		if f.joins != nil {
			b.buildTables()
		}
	})
	own.BytesMax -= b.taken
	if b.ended.Load() {
		b.release()
		return nil, b.outcome()
	}
	return b, nil
}

// Part is a query that the executor runs for a fragment.
type Part struct {
	Query *tree.Query
	// Filter, if not nil, is for the only table of the query.
	Filter *KeyFilter
	// Keys, if not nil, are distinct values that the query looks up. It reads them after Bind.
	Keys *Result

	keys *tree.Source
}

// Bind makes the query read its Keys from table(number), whose column is c1.
func (p *Part) Bind(table string, number int) { bind(p.keys, table, number) }

// buildTables surveys the scanned table, and reads of each other one what its rows can match.
func (b *built) buildTables() {
	s := b.newSurvey()
	defer s.w.release()
	parts := make([]func() *Part, len(b.joins))
	for i, j := range b.joins {
		parts[i] = b.narrowed(j, s)
	}
	s.run(1)
	for i, j := range b.joins {
		b.tables = append(b.tables, b.newHashTable(j, parts[i](), s))
	}
}

// narrowed has a survey note the keys of a join. After it, the result returns the join's query for
// those keys.
func (b *built) narrowed(j *join, s *survey) func() *Part {
	q, from := j.query.Select, j.query.Select.From
	// SQLite would also compute a condition for rows that match nothing.
	if q.Where != nil && !cannotFail(q.Where) || !all(q.Results, cannotFail) {
		return func() *Part { return &Part{Query: j.query} }
	}
	var filter KeyFilter
	var groups *keyGroups
	account := slices.IndexFunc(j.probes, func(e *tree.Expr) bool {
		return is(e, columns.Account) || is(e, columns.SourceName) || is(e, columns.TargetName)
	})
	switch {
	case b.conditions == nil || from.Table == nil:
	case from.AsOf != nil && hasQuery(from.AsOf), slices.ContainsFunc(from.Args, hasQuery):
		// The filter would also sift the tables of that query.
	case isColumnar(from):
		for i, probe := range j.probes {
			filter.equate(probe, q.Results[i])
		}
		if filter.sifted != nil {
			filter.fillBy(s, b)
		}
	case account >= 0 && q.Results[account].Op == tree.OpColumn:
		c, _ := columnOf(j.probes[account])
		groups = s.groupBy(c, b)
	}
	return func() *Part {
		p, where := &Part{}, []*tree.Expr(nil)
		if q.Where != nil {
			where = append(where, q.Where)
		}
		if filter.sifted != nil {
			p.Filter = &filter
		}
		if is(j.probes[0], columns.LogIndex) {
			where = append(where, within(q.Results[0], s.first, s.last)...)
		}
		if groups != nil && len(groups.codes)*accountsPerLookup < groups.dictionary.Len() {
			p.Keys, p.keys = groups.result(), &tree.Source{Alias: "columns"}
			where = append(where, among(q.Results[account], p.keys))
		}
		p.Query = selection(from, where, q.Results)
		p.Query.With = j.query.With
		return p
	}
}

// within returns the conditions that a log index is in a range.
func within(index *tree.Expr, first, last int64) []*tree.Expr {
	low := equation(index, integer(types.Int8, int(first)))
	high := equation(index, integer(types.Int8, int(last)))
	low.Name, high.Name = ">=", "<="
	return []*tree.Expr{low, high}
}

func (b *built) newHashTable(j *join, part *Part, probes *survey) *HashTable {
	kinds := make([]types.Type, len(j.probes))
	for i, e := range j.probes {
		kinds[i] = e.Type
	}
	t := NewHashTable(kinds, len(j.columns))
	for i, c := range j.columns {
		b.values[c] = &t.columns[i]
	}
	if is(j.probes[0], columns.LogIndex) {
		t.OnlyEntries(probes.first, probes.last+1, b.host.BytesMax)
	}
	left, held := builtMin+builtPerProbe*probes.rows, int64(0)
	check(b.host.Select(part, func(row []types.Value) error {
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
