package resolve

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/builtin"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// use says which row of the ledger an expression takes an amount from. Its expressions are valid
// wherever that expression is. For example, t.amount * 0.97 has one use, whose key identifies the
// row of t, whose whole is t.amount, and whose part is t.amount * 0.97.
type use struct {
	key   *tree.Expr // a text; see keyOf
	whole *tree.Expr // the amount of the row
	part  *tree.Expr // what the expression takes of it
	// currency is the row's currency. It is NULL if unknown, and mixed for a total of several.
	currency *tree.Expr
	// rows counts the rows of the ledger in whole, each of which may have been rounded.
	rows *tree.Expr
	// digest tells apart the totals that have one key, because their first row stands for them.
	digest *tree.Expr
	// mayRepeat is false if no two rows can have the same key, as in a query without a join.
	mayRepeat bool
	// flat says that the expression pays for the row, and takes nothing of its amount. Its whole
	// is zero, and counted has the aggregates that it has passed. See payout_flat.go.
	flat    bool
	counted []*counting
}

// useOfRow returns the use of the whole amount of one row. The row's currency may be nil.
func useOfRow(key, amount, currency *tree.Expr) use {
	return use{
		key: key, whole: amount, part: amount,
		currency: cmp.Or(currency, null(types.Text, -1).Expr),
		rows:     constant(types.Numeric, types.Str("1"), -1).Expr,
		digest:   null(types.Numeric, -1).Expr,
	}
}

// merge gives a use the properties of another one that can take its place, as in a CASE.
func (u *use) merge(other use) {
	u.mayRepeat, u.flat = u.mayRepeat || other.mayRepeat, u.flat && other.flat
	for _, c := range other.counted {
		if !slices.Contains(u.counted, c) {
			u.counted = append(slices.Clip(u.counted), c)
		}
	}
}

func (u *use) fields() [len(fieldTypes)]**tree.Expr {
	return [...]**tree.Expr{&u.key, &u.whole, &u.part, &u.currency, &u.rows, &u.digest}
}

// fieldTypes are the types of use.fields.
var fieldTypes = [...]types.Type{
	types.Text, types.Numeric, types.Numeric, types.Text, types.Numeric, types.Numeric,
}

// exported is a use that a query passes on in hidden columns, one for each of use.fields.
type exported struct {
	at  int // the first of those columns
	use     // without its expressions
}

// tracer finds the uses of expressions. It adds hidden columns to the subqueries on its way, which
// the executor computes only if a check reads them.
type tracer struct {
	*resolver
	byID    map[tree.SelectID]*tree.Query
	traced  map[*tree.Expr][]use
	exports map[*tree.Query]map[int][]exported // by column
}

func newTracer(r *resolver, queries []*tree.Query) *tracer {
	t := &tracer{
		resolver: r, byID: map[tree.SelectID]*tree.Query{}, traced: map[*tree.Expr][]use{},
		exports: map[*tree.Query]map[int][]exported{},
	}
	for _, q := range queries {
		if q.Select != nil {
			// It is a copy, because branchesOf can replace the query in place.
			t.byID[q.Select.ID] = new(*q)
		}
	}
	return t
}

// usesOf returns the uses of an expression of the SELECT in. The caller must not change them.
func (t *tracer) usesOf(e *tree.Expr, in *tree.Select) []use {
	uses, known := t.traced[e]
	if known || e.Op == tree.OpConst || e.Type == types.Bool {
		return uses
	}
	switch {
	case e.Op == tree.OpColumn:
		uses = t.ofColumn(e)
		// The column belongs to a join, or to an enclosing query.
		for i := 0; i < len(uses) && e.Source != in.From; i++ {
			uses[i].mayRepeat = true
		}
	case e.Op == tree.OpSubquery:
		uses = t.ofSubquery(e, in)
	case e.Aggregate != nil:
		uses = t.ofAggregate(e)
	case e.Window != nil: // a function such as lag only looks at another row
	case e.Op == tree.OpCase, e.Op == tree.OpSwitch, e.Op == tree.OpCoalesce:
		uses = t.ofChoice(e, in)
	case isCallOf(e, "balance"):
		key := t.keyOf("the balance with (amount, arguments)", e, e.Args...)
		uses = []use{useOfRow(key, e, t.callCurrency(e, plains(e.Args)).get())}
		uses[0].mayRepeat = in.From != nil
	default:
		uses = t.ofOperation(e, in)
	}
	// Each of several uses is a term of a sum, and keeps that term as its part.
	if len(uses) == 1 && e.Type == types.Numeric {
		uses[0].part = e
	}
	t.visit(e.Offset, len(fieldTypes)*len(uses))
	t.traced[e] = uses
	return uses
}

// ofOperation returns the uses of a call. Each term of a sum is counted by itself, so that a sale
// less each of its two refunds is a repetition. Any other call combines the rows of its operands
// into one, so that a balance that scales or limits many sales is none. A count that scales an
// amount of the ledger, or that divides any amount, is a number of payees and not a fee.
func (t *tracer) ofOperation(e *tree.Expr, in *tree.Select) (uses []use) {
	for i, operand := range e.Args {
		// A later operand that is no number is a format, or the currency of a check.
		if i > 0 && operand.Type.Category() != 'N' && operand.Type != types.Dynamic {
			continue
		}
		others := t.usesOf(operand, in)
		switch {
		case i == 0 || isAddition(e):
		case isCallOf(e, "/") && len(withoutFlat(others)) == 0, len(withoutFlat(uses)) > 0:
			others = withoutFlat(others)
		case len(withoutFlat(others)) > 0:
			uses = nil
		}
		earlier := len(uses)
		for _, other := range others {
			// A factor or a divisor of a sum applies to each term.
			if len(others) > 1 && e.Type == types.Numeric && operand.Type == types.Numeric &&
				(isCallOf(e, "*") || isCallOf(e, "/") && i == 0) {
				scaled := clone(e)
				scaled.Args[i], other.part = other.part, scaled
			}
			same := func(u use) bool { return u.flat == other.flat && t.equal(u.key, other.key) }
			switch n := slices.IndexFunc(uses[:earlier], same); {
			case n >= 0:
				uses[n].merge(other)
			case earlier == 0 || isAddition(e):
				uses = append(uses, other)
			default:
				for n := range uses {
					t.combine(&uses[n], other, e)
				}
			}
		}
	}
	return uses
}

// combine makes a use stand for its row together with the row of another operand of a call. The
// larger amount is the whole, because a sale may only be the weight by which a balance is shared
// out. The least of several amounts is within each of them, so the first can stay the whole.
func (t *tracer) combine(u *use, other use, call *tree.Expr) {
	takesOther := isNull(plain(u.whole))
	if !isCallOf(call, "least") && !isCallOf(call, "min") {
		size := func(of use) value { return t.invoke("abs", -1, plain(of.whole)) }
		takesOther = junction(tree.OpOr, -1, takesOther, comparison(">", -1, size(other), size(*u)))
	}
	choose := func(own, others *tree.Expr) *tree.Expr {
		return node(tree.OpCase, own.Type, -1, takesOther, plain(others), plain(own)).Expr
	}
	u.key = t.bothKeys(u.key, other.key)
	u.whole, u.currency = choose(u.whole, other.whole), choose(u.currency, other.currency)
	u.merge(other)
}

// ofChoice returns the uses of the alternative that a CASE or coalesce chooses.
func (t *tracer) ofChoice(e *tree.Expr, in *tree.Select) (uses []use) {
	last := len(e.Args) - 1
	if e.Op == tree.OpCoalesce {
		var args []value
		for _, a := range e.Args[:last] {
			args = append(args, not(isNull(plain(a))), plain(a))
		}
		e, last = node(tree.OpCase, e.Type, -1, append(args, plain(e.Args[last]))...).Expr, 2*last
	}
	// The alternatives are the last operand, and every second one that follows a condition.
	alternatives := []int{last}
	for i := last - 1; i > 0; i -= 2 {
		alternatives = append(alternatives, i)
	}
	for _, i := range alternatives {
		for n, chosen := range t.usesOf(e.Args[i], in) {
			if n == len(uses) {
				uses = append(uses, noUse(e, alternatives))
			}
			for f, field := range uses[n].fields() {
				(*field).Args[i] = *chosen.fields()[f]
			}
			uses[n].merge(chosen)
		}
	}
	return uses
}

// noUse returns a use whose fields are copies of a CASE, with NULL for each alternative.
func noUse(choice *tree.Expr, alternatives []int) use {
	u := use{flat: true}
	for f, field := range u.fields() {
		*field = clone(choice)
		(*field).Type = fieldTypes[f]
		for _, i := range alternatives {
			(*field).Args[i] = null(fieldTypes[f], -1).Expr
		}
	}
	return u
}

// ofAggregate returns the uses of a total, which a later join can repeat like a row of the ledger.
// A statistic such as avg has none, and neither has a running total, since many rows share it.
func (t *tracer) ofAggregate(e *tree.Expr) (uses []use) {
	adds := slices.Contains([]string{"count", "sum", "total"}, e.Func.Name)
	if !adds && e.Func.Name != "min" && e.Func.Name != "max" ||
		e.Aggregate.Compares || e.Window != nil && e.Window.Order != nil {
		return nil
	}
	owner := t.byID[e.Owner]
	s := owner.Select
	var rows []use
	if e.Func.Name == "count" || adds && t.isFlat(e.Args[0]) {
		rows = t.ofCounted(e, s)
	} else {
		rows = t.usesOf(e.Args[0], s)
	}
	for n, u := range rows {
		total := u
		total.whole, total.part = t.sumOver(e, u.whole), t.sumOver(e, u.part)
		total.rows, total.digest = t.sumOver(e, u.rows), null(types.Numeric, -1).Expr
		total.currency = t.both(t.extremeOver("min", e, plain(u.currency)),
			t.extremeOver("max", e, plain(u.currency))).Expr
		if u.flat && adds && !e.Aggregate.Distinct {
			total.counted = append(slices.Clip(u.counted), &counting{e, u})
		}
		total.mayRepeat = e.Window != nil || u.mayRepeat && s.GroupBy != nil
		// If no row is in two groups, the keys of the group identify the total, and column blocks
		// can still compute it. Otherwise the first of its rows stands for it.
		if !total.mayRepeat && s.Sets == nil && t.isUncorrelated(&tree.Expr{Query: owner}) {
			label := fmt.Sprintf("the %s at character %d with (%samount, group)", e.Func.Name,
				e.Offset+1, strings.Repeat("next ", n))
			total.key = t.keyOf(label, total.whole, s.GroupBy...)
		} else {
			total.key = t.extremeOver("min", e, plain(u.key)).Expr
			total.digest = t.sumOver(e, t.force(t.hashOf(u.key), types.Numeric).Expr)
		}
		uses = append(uses, total)
	}
	return uses
}

// sumOver returns the sum of an amount over the rows of an aggregate, in whatever currencies.
func (r *resolver) sumOver(call, amount *tree.Expr) *tree.Expr {
	sum := apply(r.exactSum(), types.Numeric, call.Offset, plain(amount))
	sum.Window, sum.Owner = call.Window, call.Owner
	sum.Aggregate = &tree.Aggregate{Filter: call.Aggregate.Filter}
	return sum.Expr
}

// exactSum returns the aggregate sum(numeric).
func (r *resolver) exactSum() *types.Signature {
	sums := builtin.Overloads(r.Profile, "sum", 1)
	isExact := func(s *types.Signature) bool { return s.Args[0] == types.Numeric }
	return sums[slices.IndexFunc(sums, isExact)]
}
