package resolve

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/tree"
)

// A join repeats a row of one table for each matching row of another. A payment of 30 with two
// tags adds up to 60 in a join of transfers with journal_tags. This file warns of an aggregate over
// such a join, unless the conditions and the groups leave one row of each other table.

var (
	// measures are the aggregates that must read each amount once.
	measures = strings.Fields("sum total avg median mode percentile percentile_cont " +
		"percentile_disc stddev stddev_pop stddev_samp variance var_pop var_samp corr covar_pop " +
		"covar_samp regr_avgx regr_avgy regr_intercept regr_r2 regr_slope regr_sxx " +
		"regr_sxy regr_syy")
	// tallies are the other aggregates that a repeated row changes.
	tallies = strings.Fields("count regr_count bit_xor array_agg string_agg group_concat " +
		"json_agg jsonb_agg json_group_array jsonb_group_array")
	// rowNumbers are the columns that number rows. A condition on one is no remedy, because it
	// would choose an arbitrary row.
	rowNumbers = []string{"op", "step", "link", "payment_id", "transfer_id"}
)

const uncheckedJoinsWarning = "the statement is too large to check whether its joins repeat rows"

// repetition says that the table by can have several rows for one row of the table of. For example,
// of is transfers, by is journal_tags, and missing is its column key.
type repetition struct {
	of, by *occurrence
	// missing has the columns of a key of by that can have several values. It is nil if no
	// condition on a key can serve as a remedy.
	missing []string
}

// watchRepeatedRows warns of each aggregate that can read a row several times. mixed has the tables
// that watchEntryJoins has warned of.
func (r *resolver) watchRepeatedRows(all *parts, mixed map[*tree.Source]bool) {
	if !r.out.Ledger {
		return
	}
	calls := map[tree.SelectID][]*tree.Expr{}
	for _, e := range all.exprs {
		if a := e.Aggregate; a != nil && !a.Distinct && !a.Compares &&
			(slices.Contains(measures, e.Func.Name) || slices.Contains(tallies, e.Func.Name)) {
			calls[e.Owner] = append(calls[e.Owner], e)
		}
	}
	if len(calls) == 0 || !slices.ContainsFunc(all.queries, hasJoin) {
		return
	}
	work := 0
	for _, q := range all.queries {
		s := q.Select
		if s == nil || s.From == nil || s.From.Table != nil || calls[s.ID] == nil {
			continue
		}
		d := &dependencies{
			r: r, work: &work, current: map[*tree.Source]*occurrence{}, equated: map[fact]bool{},
		}
		from := d.selection(s)
		for _, call := range calls[s.ID] {
			// In a grouped query, a window function reads the groups and not the joined rows.
			if (call.Window == nil || !s.Grouped) && d.spend(1) {
				d.watchCall(call, s, from, mixed)
			}
		}
		if !d.spend(0) {
			r.warn(uncheckedJoinsWarning)
			return
		}
	}
}

func hasJoin(q *tree.Query) bool {
	return q.Select != nil && q.Select.From != nil && q.Select.From.Join != nil
}

// flatten replaces each subquery that passes rows on by the occurrences that it reads. With
// keepUnions, a UNION ALL stays whole.
func flatten(list []*occurrence, keepUnions bool) (all []*occurrence) {
	for _, o := range list {
		if o.parts == nil || o.isUnion && keepUnions {
			all = append(all, o)
		} else {
			all = append(all, flatten(o.parts, keepUnions)...)
		}
	}
	return all
}

// watchCall warns if an aggregate of the SELECT s can read a row several times.
func (d *dependencies) watchCall(
	call *tree.Expr, s *tree.Select, from []*occurrence, mixed map[*tree.Source]bool,
) {
	// The conditions within one aggregate do not hold for the others.
	defer func(n int) { d.rules = d.rules[:n] }(len(d.rules))
	d.assumeFilters(call)
	given := d.groupOf(call, s)
	var owners []*occurrence
	if slices.Contains(measures, call.Func.Name) {
		owners = d.amountsIn(call.Args...)
	}
	found := d.findRepetition(owners, from, given)
	if found == nil || !d.spend(0) {
		return
	}
	// A repetition that only currencies cause cannot happen in a ledger with one currency.
	always := d.findRepetition(owners, from, slices.Concat(given, d.currencies))
	switch {
	case always == nil:
		d.r.out.CurrencyWarning = cmp.Or(d.r.out.CurrencyWarning, found.warning(call))
	case mixed[found.by.source] && len(found.missing) == 1 &&
		slices.Contains(entryKeys, found.missing[0]):
		// The warning of watchEntryJoins has the same remedy.
	default:
		d.r.warn(found.warning(call))
	}
}

// assumeFilters adds the conditions under which a row counts for an aggregate: its FILTER, and
// the conditions of a CASE that otherwise gives no amount.
func (d *dependencies) assumeFilters(call *tree.Expr) {
	d.condition(call.Aggregate.Filter, nil)
	w := tree.Walker{Once: true, OnQuery: func(*tree.Query) bool { return false }}
	w.OnExpr = func(e *tree.Expr) bool {
		last := len(e.Args) - 1
		switch {
		case e.Op != tree.OpCase && e.Op != tree.OpSwitch, d.amountsIn(e.Args[last]) != nil:
		case e.Op == tree.OpCase:
			for i := 0; i < last; i += 2 {
				d.condition(e.Args[i], nil)
			}
		default:
			if o, i := d.plainColumn(e.Args[0]); o != nil {
				d.add(nil, o.column(i))
			}
		}
		return d.spend(1)
	}
	w.Exprs(call.Args...)
}

// groupOf returns the columns that have one value in all the rows that an aggregate reads together.
func (d *dependencies) groupOf(call *tree.Expr, s *tree.Select) (given []fact) {
	keys := s.GroupBy
	if call.Window != nil {
		keys = call.Window.Partition
	}
	for i, key := range keys {
		lacksKey := func(set []int) bool { return !slices.Contains(set, i) }
		if o, column := d.plainColumn(key); o != nil && !slices.ContainsFunc(s.Sets, lacksKey) {
			given = append(given, o.column(column))
		}
	}
	return given
}

// findRepetition returns a table that repeats the rows of the owners, whose amounts an aggregate
// reads, or nil.
//
// An aggregate without owners, such as count(*), may mean the rows of any table. It gets a warning
// only if the join repeats the rows of each table, by a key that is compared in part. A join
// that compares no key evidently asks for pairs.
func (d *dependencies) findRepetition(owners, from []*occurrence, given []fact) *repetition {
	tables := flatten(from, false)
	if owners != nil {
		for _, o := range owners {
			given = append(slices.Clip(given), o.row)
		}
		return repeaterOf(owners[0], tables, d.closure(given), false)
	}
	var first *repetition
	for _, o := range flatten(from, true) {
		found := repeaterOf(o, tables, d.closure(append(slices.Clip(given), o.row)), true)
		if found == nil || !d.spend(len(tables)) {
			return nil
		}
		first = cmp.Or(first, found)
	}
	return first
}

// repeaterOf returns the repetition of the table of by one of the tables that can have several
// rows, or nil. It prefers a table of whose key some columns are known, and with inPart it takes no
// other.
func repeaterOf(of *occurrence, tables []*occurrence, known []bool, inPart bool) *repetition {
	var unrelated *repetition
	for _, o := range tables {
		if !o.checked || known[o.row] {
			continue
		}
		found, related := &repetition{of: of, by: o}, false
		for _, key := range o.keys {
			open := slices.DeleteFunc(slices.Clone(key), func(f fact) bool { return known[f] })
			related = related || len(open) < len(key)
			// Of several keys, only one that the query has begun to compare is a likely remedy.
			names := o.namesOf(open)
			if names != nil && (len(open) < len(key) || len(o.keys) == 1) &&
				(found.missing == nil || len(names) < len(found.missing)) {
				found.missing = names
			}
		}
		if related {
			return found
		}
		unrelated = cmp.Or(unrelated, found)
	}
	if inPart {
		return nil
	}
	return unrelated
}

// namesOf returns the names of some columns, or nil if a condition on one of them is no remedy.
func (o *occurrence) namesOf(columns []fact) (names []string) {
	for _, f := range columns {
		i := int(f - o.column(0))
		if i >= len(o.source.Columns) || slices.Contains(rowNumbers, o.source.Columns[i].Name) {
			return nil
		}
		names = append(names, o.source.Columns[i].Name)
	}
	return names
}

// warning returns the warning for an aggregate that reads the repeated rows.
func (p *repetition) warning(call *tree.Expr) string {
	remedy := "replace the join with EXISTS"
	if p.missing != nil {
		var columns []string
		for _, name := range p.missing {
			qualified := clip(p.by.source.Alias) + "." + clip(name)
			columns = append(columns, strings.TrimPrefix(qualified, "."))
		}
		remedy = "add a condition that leaves one value of " + strings.Join(columns, " and ") +
			", or " + remedy
	}
	return call.Func.Name + " can count a row of " + describeSource(p.of.source) +
		" several times, because " + describeSource(p.by.source) +
		" can have several rows for it: " + remedy
}

// describeSource names an item of FROM for a message, as in "transfers t".
func describeSource(s *tree.Source) string {
	if s.Table != nil && s.Table.Name != s.Alias {
		return s.Table.Name + " " + clip(s.Alias)
	}
	return cmp.Or(clip(s.Alias), "a subquery")
}
