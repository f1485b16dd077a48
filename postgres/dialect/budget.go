package dialect

// A short statement can stand for a huge one: a star repeats every column of its tables, and every
// name is looked for among all of them. So the resolver pays for its work before doing it.

const (
	// resolvedColumnsMax bounds the columns of all tables, joins and results of a statement.
	resolvedColumnsMax = 1 << 18
	// resolveStepsMax bounds the comparisons of names.
	resolveStepsMax = 1 << 26
)

// resolveBudget is what the resolver has spent on a statement.
type resolveBudget struct{ columns, steps int }

const simplerHint = "name the columns instead of *, or split the statement"

// copyColumns pays for n columns.
func (b *resolveBudget) copyColumns(at, n int) {
	if b.columns += n; b.columns > resolvedColumnsMax {
		fail(StateLimit, at, simplerHint,
			"statement too complex: more than %d columns in all its tables", resolvedColumnsMax)
	}
}

// search pays for n comparisons.
func (b *resolveBudget) search(at, n int) {
	if b.steps += n; b.steps > resolveStepsMax {
		fail(StateLimit, at, simplerHint,
			"statement too complex: more than %d steps to resolve its names", resolveStepsMax)
	}
}

// width returns how many tables and columns a search through a scope passes.
func (sc *scope) width() int {
	n := len(sc.results)
	for s := sc; s != nil; s = s.outer {
		n += itemsWidth(s.items)
	}
	return n
}

func itemsWidth(items []*item) int {
	n := len(items)
	for _, t := range items {
		n += len(t.columns)
	}
	return n
}

// count returns how many queries WITH has named.
func (n *names) count() (count int) {
	for ; n != nil; n = n.outer {
		count++
	}
	return count
}

// selects returns how many SELECTs a body combines.
func (b *body) selects() int {
	switch {
	case b.setOp != "":
		return b.first.selects() + b.second.selects()
	case b.query != nil:
		return b.query.body.selects()
	}
	return 1
}
