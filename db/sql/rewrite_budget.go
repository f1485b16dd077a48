package sql

// A short statement can stand for a huge one: a star repeats every column of its tables, a common
// table expression is copied for every reference, and nested WITH clauses are walked several times
// each. So the rewriter pays for each piece of work before doing it, and refuses a statement that
// exceeds its budget. That budget depends on the statement alone: all nodes refuse the same ones.
// Besides, the work counts against the memory of all statements and can be cancelled (meter.go).

const (
	// partsMax bounds the parts (expressions, tables and their columns) that the rewriter visits,
	// and those that a statement has once every reference to a WITH table is replaced by its query.
	partsMax = 1 << 20
	// resolveStepsMax bounds the work that allocates little: one read compares a short name, or
	// scans bytesPerRead bytes of text.
	resolveStepsMax = 1 << 26
	bytesPerRead    = 4
	// shortNameBytes is how much of a name one read compares.
	shortNameBytes = 16
	// rewrittenBytesMax bounds the text that SQLite gets: rewriting makes a statement longer.
	rewrittenBytesMax = 4 * statementBytesMax
)

// rewriteBudget is what the rewriter has spent on a statement.
type rewriteBudget struct {
	visited  int // parts, in all walks
	expanded int // parts that SQLite will compile
	reads    int
	added    int // bytes of all edits
	edited   int // their number
	meter    *meter
}

const simplerHint = "name the columns instead of *, or split the statement"

// step pays for one part.
func (b *rewriteBudget) step(offset int) { b.visit(offset, 1) }

// visit pays for n parts.
func (b *rewriteBudget) visit(offset, n int) {
	b.visited += n
	b.expand(offset, n)
	b.meter.spend(n * partBytes)
}

// expand pays for n parts that SQLite copies.
func (b *rewriteBudget) expand(offset, n int) {
	if b.expanded += n; max(b.visited, b.expanded) > partsMax {
		fail(offset, simplerHint, "statement too complex: more than %d parts", partsMax)
	}
}

func (b *rewriteBudget) read(offset, n int) {
	if b.reads += n; b.reads > resolveStepsMax {
		fail(offset, simplerHint, "statement too complex: more than %d steps to resolve its names",
			resolveStepsMax)
	}
	b.meter.work(n)
}

// search pays for comparing a name with n others.
func (b *rewriteBudget) search(offset int, name string, n int) {
	b.read(offset, n*(1+len(name)/shortNameBytes))
}

// scan pays for reading n bytes of text.
func (b *rewriteBudget) scan(offset, n int) { b.read(offset, n/bytesPerRead) }

// lengthen pays for n bytes that an edit adds.
func (b *rewriteBudget) lengthen(offset, n int) {
	if b.added += n; b.added > rewrittenBytesMax {
		fail(offset, "shorter aliases help", "statement too complex: more than %d bytes once "+
			"it is rewritten", rewrittenBytesMax)
	}
	b.edited++
	b.meter.spend(partBytes + 2*n)
}

// checkWidth refuses a result of n columns if they are too many.
func checkWidth(offset, n int) {
	if n > columnsMax {
		fail(offset, "", "too many columns in a result: more than %d", columnsMax)
	}
}

// width returns how many tables and columns a search through items passes.
func width(items []scopeItem) int {
	n := len(items)
	for i := range items {
		n += len(items[i].columns)
	}
	return n
}
