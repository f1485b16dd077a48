package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A statement may fail only if its result is certain to be wrong. In most places that is not
// certain: a comparison may be computed for a row that another condition drops, and the ten largest
// amounts of all currencies may be what the user wants. In those places the resolver wraps the
// amounts in a function that returns them unchanged, and warns if two currencies do meet. It does
// so last, when the tree is complete.

// meeting describes an expression in which amounts meet: they are compared, added, sorted or
// grouped together.
type meeting struct {
	amounts []value
	scope   *scope // the scope of a key or an aggregate
	sets    *scope // the scope whose grouping sets the expression refers to, or nil
}

// watches is what the resolver notes for watchAmounts.
type watches struct {
	meetings map[*tree.Expr]meeting // comparisons and additions
	// sortKeys has the terms of ORDER BY that are amounts.
	sortKeys map[*tree.Expr]meeting
	// equalKeys has the amounts by which rows are grouped or partitioned.
	equalKeys  map[*tree.Expr]meeting
	aggregates map[*tree.Expr]meeting // the ones that watchAggregate is to check
	relations  map[*tree.Query]*relation
	// named has the text columns that the statement compares with something. If a currency column
	// is among them, the statement may handle the currencies itself.
	//
	// pinned has the columns that a WHERE equates with a constant or a parameter on their right.
	// consulted has the columns on which an exchange rate may depend. currencies has the currency
	// columns of the ledger's tables.
	named, pinned, consulted, currencies columnSet

	merges     []merge
	dropped    []dropped
	arrays     []sortedArray
	places     int64 // the number of the latest place; see types.Env.First
	watchParts int   // an estimate of the parts that watching adds
}

type columnKey struct {
	source *tree.Source
	index  int
}

type columnSet map[columnKey]bool

func (s columnSet) add(c *tree.Expr) { s[columnKey{c.Source, c.Index}] = true }

func (s columnSet) has(e *tree.Expr) bool {
	return e.Op == tree.OpColumn && s[columnKey{e.Source, e.Index}]
}

// dropped is a column of amounts whose currency is needed, but cannot be passed on as a hidden
// column.
type dropped struct {
	rel    *relation
	column int
	pick   pick
}

// sortedArray is a call of array_agg. Its ORDER BY is watched, because taking the first element is
// a way to choose a row.
type sortedArray struct {
	call  *tree.Aggregate
	scope *scope
}

// watchPartsMax bounds what watching adds to a tree. It repeats operands, so that nested ones would
// grow exponentially.
const watchPartsMax = 1 << 14

const uncheckedWarning = "the statement is too large to check the currencies of all its amounts"

func newWatches() watches {
	return watches{
		meetings: map[*tree.Expr]meeting{}, sortKeys: map[*tree.Expr]meeting{},
		equalKeys: map[*tree.Expr]meeting{}, aggregates: map[*tree.Expr]meeting{},
		relations: map[*tree.Query]*relation{}, named: columnSet{},
		pinned: columnSet{}, consulted: columnSet{}, currencies: columnSet{},
	}
}

// noteAmounts notes an expression if it compares or adds several values that have a currency.
func (r *resolver) noteAmounts(v value, operands []value) value {
	var m meeting
	for _, operand := range operands {
		if a := operand.in(ofNumber); hasCurrency(a) {
			m.amounts = append(m.amounts, a)
		}
	}
	if len(m.amounts) > 1 {
		r.meetings[v.Expr] = m
	}
	return v
}

// noteNamed notes the columns among the operands of a comparison, as in lower(currency) = 'usd'.
func (r *resolver) noteNamed(operands ...value) {
	for _, v := range operands {
		for _, e := range append([]*tree.Expr{v.Expr}, v.Args[:min(len(v.Args), 1)]...) {
			if e.Op == tree.OpColumn && e.Type == types.Text {
				r.named.add(e)
			}
		}
	}
	r.noteJoined(operands)
}

// noteKeyed copies the notes of an expression to the copy that keyed (group.go) has made of it for
// the grouping sets of sc.
func (r *resolver) noteKeyed(original, copied *tree.Expr, sc *scope) {
	for _, notes := range []map[*tree.Expr]meeting{
		r.meetings, r.sortKeys, r.equalKeys, r.aggregates,
	} {
		if m, ok := notes[original]; ok {
			m.sets = sc
			notes[copied] = m
		}
	}
}

// watchAmounts makes a statement warn wherever different currencies meet without an error.
func (r *resolver) watchAmounts(all *parts) {
	for _, q := range all.queries {
		r.notePinned(q.Select)
	}
	for _, e := range all.exprs {
		r.passOn(e)
	}
	for _, e := range all.exprs {
		switch m, ok := r.meetings[e]; {
		case e.Window != nil:
			r.watchOrder(e.Window.Order, e.Window.Partition)
			r.watchEqual(e.Window.Partition)
		case e.Op == tree.OpAny, e.Op == tree.OpAll:
			r.watchQuantified(e, m)
		case ok:
			r.watchMeeting(e, m)
		}
		if m, ok := r.aggregates[e]; ok {
			r.watchAggregate(e, m)
		}
	}
	for _, q := range all.queries {
		if r.watchChoice(q); q.Select != nil {
			r.watchEqual(q.Select.DistinctOn)
			r.watchGroups(q.Select)
		}
	}
	r.watchMerges()
	for _, a := range r.arrays {
		r.watchOrder(a.call.Order, a.scope.keys)
	}
	for i := 0; i < len(r.dropped); i++ { // which may grow meanwhile
		r.watchDropped(r.dropped[i])
	}
}

// notePinned notes the columns that the WHERE of a SELECT equates with a constant or a parameter on
// their right.
func (r *resolver) notePinned(s *tree.Select) {
	if s == nil {
		return
	}
	isGiven := func(e *tree.Expr) bool { return e.Op == tree.OpConst || e.Op == tree.OpParam }
	for _, c := range conjuncts(nil, s.Where) {
		if c.Op == tree.OpCompare && c.Name == "=" && c.Args[0].Op == tree.OpColumn &&
			isGiven(c.Args[1]) {
			r.pinned.add(c.Args[0])
		}
	}
}

// passOn removes the checks of the additions that are terms of e, if e is itself a checked addition
// or sum. The outer check covers them, because a mixed currency is passed on to it.
func (r *resolver) passOn(e *tree.Expr) {
	if _, noted := r.meetings[e]; noted && isAddition(e) ||
		e.Aggregate != nil && e.Aggregate.Currency != nil {
		for _, term := range e.Args {
			if isAddition(term) {
				delete(r.meetings, term)
			}
		}
	}
}

// affords reports whether the budget for watching allows repeating some values. If not, the
// statement gets a warning that it is not fully checked.
func (r *resolver) affords(values ...value) bool {
	const copies = 4 // a currency may hold its amount several times
	for _, v := range values {
		r.walk(v.Expr, func(*tree.Expr) bool {
			r.watchParts += copies
			return r.watchParts <= watchPartsMax
		})
	}
	if r.watchParts > watchPartsMax {
		r.warn(uncheckedWarning)
	}
	return r.watchParts <= watchPartsMax
}

// isFrom reports whether all columns that a currency can come from are in a set. If a call of
// balance names no currency, its currency comes from the ledger, and so from no set.
func (r *resolver) isFrom(of *tree.Expr, set func(column *tree.Expr) bool) bool {
	switch r.step(-1, 1); {
	case of.Op == tree.OpColumn:
		return set(of)
	case of.Op == tree.OpSubquery:
		return r.isFrom(of.Query.Select.Results[0], set)
	case of.Func == balanceCurrency:
		return false
	}
	return !slices.ContainsFunc(of.Args, func(a *tree.Expr) bool {
		return a.Type == types.Text && !r.isFrom(a, set)
	})
}

// inSets returns a currency in terms of the grouping sets that a meeting refers to, or nil if it is
// not grouped. Without grouping sets it is returned unchanged.
func (r *resolver) inSets(m meeting, of *tree.Expr) *tree.Expr {
	switch {
	case m.sets == nil || of == nil:
		return of
	case !r.isGrouped(m.sets, of):
		return nil
	}
	return r.keyed(m.sets, of)
}

// watchMeeting watches a comparison or an addition of amounts whose currencies may differ.
//
// If the statement also compares their currency columns with something, as in a.currency =
// b.currency, it is assumed to handle the currencies itself. The exception is that all those
// columns are pinned, because they may be pinned to different currencies.
func (r *resolver) watchMeeting(e *tree.Expr, m meeting) {
	if !r.affords(m.amounts...) {
		return
	}
	of := r.additionCurrency(m.amounts)
	if !isCallOf(of, bothName) || r.isFrom(of, r.named.has) && !r.isFrom(of, r.pinned.has) {
		return
	}
	if of = r.inSets(m, of); of == nil {
		return
	}
	v, done := plain(new(*e)), "compared"
	if isAddition(e) {
		done = "added up"
	}
	// call wraps e in a function that warns if the currencies differ and matters holds for its
	// value.
	call := func(name string, matters func(*types.Value) bool) value {
		warn := func(c *types.Call, args []types.Value) (types.Value, error) {
			if types.IsMixedCurrency(args[1].Text) && matters(&args[0]) {
				warnOfCurrencies(c, args[1].Text, done)
			}
			return args[0], nil
		}
		return r.scalar(name+done, warn, types.TakesNull, e.Type, e.Offset, v, plain(of))
	}
	// Amounts in different currencies are not equal, so only the result "equal" needs a warning.
	switch equation := e.Op == tree.OpCompare && testsEquality(e.Name); {
	case e.Op == tree.OpIn, equation && (e.Name == "=" || e.Name == "IS"):
		// The equation stays a condition of its own, which a join can build an index for.
		holds := func(v *types.Value) bool { return v.Int != 0 }
		*e = *junction(tree.OpAnd, e.Offset, v, call("if true ", holds)).Expr
	case equation:
		*e = *call("if false ", types.IsZero).Expr
	default:
		*e = *r.warningOfMixed(v, of, done).Expr
	}
}

func warnOfCurrencies(c *types.Call, mixed, done string) {
	c.Warnings.Warn(types.MixedCurrencyWarning(mixed, done))
}

// watcher wraps an amount v, whose currency is the expression of, for one place in a statement. The
// wrapper warns if two currencies occur in that place under equal keys.
type watcher func(v, of *tree.Expr, keys ...*tree.Expr) *tree.Expr

// rowWatcher returns what replaces the amount in a row of results.
type rowWatcher func(row []*tree.Expr, of *tree.Expr) *tree.Expr

// at returns the rowWatcher that wraps column i of a row, under the given keys.
func (w watcher) at(i int, keys []*tree.Expr) rowWatcher {
	return func(row []*tree.Expr, of *tree.Expr) *tree.Expr { return w(row[i], of, keys...) }
}

// watcher returns the watcher of a new place. done is the word for the warning, such as "ranked".
func (r *resolver) watcher(done string) watcher {
	r.places++
	place := constant(types.Int8, types.Int(r.places), -1)
	// The arguments are the amount, the place, the currency and the keys. A zero has no currency.
	watch := func(c *types.Call, args []types.Value) (types.Value, error) {
		of, keys := args[2], slices.Clone(args[3:])
		if of.IsNull() || types.IsZero(&args[0]) {
			return args[0], nil
		}
		// Keys are remembered by their text, so 1.50 must become 1.5.
		for i, k := range keys {
			if c.Args[3+i] == types.Numeric && strings.Contains(k.Text, ".") {
				keys[i].Text = strings.TrimSuffix(strings.TrimRight(k.Text, "0"), ".")
			}
		}
		first, ok := c.First(args[1].Int, of, keys...)
		if !ok {
			// There is no memory for more keys, so all the keys that are not remembered count as
			// one key.
			first, _ = c.First(args[1].Int, of)
		}
		if first.Text != of.Text || types.IsMixedCurrency(of.Text) {
			warnOfCurrencies(c, types.MixedCurrency(of.Text, first.Text), done)
		}
		return args[0], nil
	}
	name := types.WatchedAmount
	if done != ranked {
		name += " " + done
	}
	return func(v, of *tree.Expr, keys ...*tree.Expr) *tree.Expr {
		args := []value{plain(v), place, plain(of)}
		for _, key := range keys[:min(len(keys), watchKeysMax)] {
			args = append(args, plain(key))
		}
		return r.scalar(name, watch, types.TakesNull, v.Type, v.Offset, args...).Expr
	}
}

// ranked is the word of the warning for an order. watchKeysMax bounds the keys of one watcher.
const (
	ranked       = "ranked"
	watchKeysMax = 16
)

// watchOrder watches the term that orders the rows of each partition, if it is an amount. That is
// the first term that is not itself a key of the partition.
func (r *resolver) watchOrder(order []tree.Order, partition []*tree.Expr) {
	i := slices.IndexFunc(order, func(o tree.Order) bool {
		return r.position(partition, o.Expr) < 0
	})
	if i < 0 {
		return
	}
	m, ok := r.sortKeys[order[i].Expr]
	if !ok || !r.affords(m.amounts...) {
		return
	}
	of := r.inSets(m, m.amounts[0].currency())
	if of != nil && !r.isFrom(of, r.pinned.has) && r.position(partition, of) < 0 {
		order[i].Expr = r.watcher(ranked)(order[i].Expr, of, partition...)
	}
}

// watchChoice watches an ORDER BY that decides which rows a query returns, by LIMIT, OFFSET or
// DISTINCT ON. Otherwise the query's ORDER BY only lists the rows, and is not watched.
func (r *resolver) watchChoice(q *tree.Query) {
	rel := r.relations[q]
	if rel == nil || len(q.Order) == 0 {
		return
	}
	var partition []*tree.Expr
	if rel.choosesFirst {
		partition = slices.Clone(q.Select.DistinctOn)
	} else if q.Limit == nil && q.Offset == nil {
		return
	}
	first := q.Order[0].Expr
	if !slices.ContainsFunc(q.Order, func(o tree.Order) bool {
		return r.sortKeys[o.Expr].amounts != nil
	}) {
		return
	}
	// A correlated subquery chooses its rows separately for each row of the outer query.
	partition = append(partition, r.outerColumns(rel)...)
	if first.Op == tree.OpOutput {
		r.watchColumn(rel, first.Index, ofNumber, r.watcher(ranked).at(first.Index, partition))
	} else {
		r.watchOrder(q.Order, partition)
	}
}

// outerColumns returns the columns of enclosing queries that a query reads: it runs once for each
// of their values.
func (r *resolver) outerColumns(rel *relation) (columns []*tree.Expr) {
	if rel.outer == nil || !r.affords(plain(&tree.Expr{Query: rel.query})) {
		return nil
	}
	around := map[*scope]bool{}
	for sc := rel.outer; sc != nil; sc = sc.outer {
		around[sc] = true
	}
	r.walkQuery(rel.query, func(e *tree.Expr) bool {
		if e.Op == tree.OpColumn && around[r.owners[e.Source]] && len(columns) < watchKeysMax &&
			r.position(columns, e) < 0 {
			columns = append(columns, e)
		}
		return e.Aggregate == nil || !r.outerAggregates[e]
	})
	return columns
}

// watchQuantified watches IN, ANY or ALL with a subquery. The meeting has the left operands. One
// watcher wraps an operand and the matching column of the subquery, so that it sees the currencies
// of both.
func (r *resolver) watchQuantified(e *tree.Expr, m meeting) {
	rel := r.relations[e.Query]
	for i, v := range m.amounts {
		if !hasCurrency(v) || ofNumber(rel.outputs[i].value) == nil || !r.affords(v) {
			continue
		}
		of := r.inSets(m, v.currency())
		if of == nil || r.isFrom(of, r.named.has) && !r.isFrom(of, r.pinned.has) {
			continue
		}
		watch, keys := r.watcher("compared"), r.outerColumns(rel)
		// With = ANY only equal amounts meet, so the amount is a key of the watcher too.
		if e.Name == "=" && e.Op == tree.OpAny {
			wrap := watch
			watch = func(v, of *tree.Expr, keys ...*tree.Expr) *tree.Expr {
				return wrap(v, of, append([]*tree.Expr{v}, keys...)...)
			}
		}
		e.Args[i] = watch(e.Args[i], of, keys...)
		r.watchColumn(rel, i, ofNumber, watch.at(i, keys))
	}
}

// watchDropped watches the amounts in a column of a query that cannot pass on their currency.
func (r *resolver) watchDropped(d dropped) {
	// A stand-in for a recursive WITH query has no rows of its own, so watch that query instead.
	if d.rel.assumes != nil {
		if d.rel = d.rel.assumes.relation; r.shownCurrency(d.rel.left, d.column, d.pick) >= 0 {
			return // the recursion has the currency, and can keep them apart itself
		}
	}
	r.watchColumn(d.rel, d.column, d.pick, r.watcher("in one column").at(d.column, nil))
}

// watchColumn wraps a result of each SELECT and VALUES that a relation consists of.
func (r *resolver) watchColumn(rel *relation, i int, p pick, watch rowWatcher) {
	switch q := rel.query; {
	case rel.left != nil:
		// A set operation passes the watch on to its operands.
		r.watchColumn(rel.left, i, p, watch)
		r.watchColumn(rel.right, i, p, watch)
	case q.Select == nil:
		for n, v := range rel.columns[i] {
			if of := p(v); of != nil && r.affords(v) && of() != nil {
				q.Values[n][i] = watch(q.Values[n], of())
			}
		}
	case p(rel.outputs[i].value) != nil && r.affords(rel.outputs[i].value):
		if of := r.resultCurrency(rel, i, p); of != nil {
			q.Select.Results[i] = watch(q.Select.Results, of)
		}
	}
}
