package resolve

import (
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
)

// A short statement can stand for a huge one: a star repeats every column of its tables, a WITH
// query is copied for every reference, and BETWEEN repeats its operand. So the resolver pays for
// each piece of work before doing it, and refuses a statement that exceeds its budget. The budget
// depends on the statement alone: all nodes refuse the same ones.

const (
	// PartsMax bounds the parts (expressions, tables and their columns) that the resolver makes,
	// and those that a statement has once every reference to a WITH query is replaced by the query.
	PartsMax  = 1 << 20
	partBytes = 160
	// StepsMax bounds the work that allocates little: one step compares a short name, visits a
	// node, or scans bytesPerStep bytes of text.
	StepsMax       = 1 << 26
	bytesPerStep   = 4
	shortNameBytes = 16

	// ColumnsMax bounds the columns of a result.
	ColumnsMax = 500
)

// budget is what the resolver has spent. It is also the types.Budget of the functions that the
// resolver evaluates for constants. Its methods panic when a limit is exceeded, except Keep, which
// returns the meter's error.
type budget struct {
	// visited counts the parts that the resolver has created, including those that it has
	// discarded.
	visited int
	// expanded counts the parts that the executor will compile.
	expanded int
	steps    int
	meter    Meter
}

const simplerHint = "name the columns instead of *, or split the statement"

// visit pays for n new parts.
func (b *budget) visit(at, n int) {
	b.visited += n
	b.expand(at, n)
	check(b.Keep(n * partBytes))
}

// expand pays for n parts that the executor copies.
func (b *budget) expand(at, n int) {
	if b.expanded += n; max(b.visited, b.expanded) > PartsMax {
		b.fail(stateTooComplex, at, simplerHint, "statement too complex: more than %d parts",
			PartsMax)
	}
}

// step pays for n steps.
func (b *budget) step(at, n int) {
	if b.steps += n; b.steps > StepsMax {
		b.fail(stateTooComplex, at, simplerHint,
			"statement too complex: more than %d steps to resolve its names", StepsMax)
	}
	if b.meter != nil {
		check(b.meter.Work(n))
	}
}

// search pays for comparing a name with n others.
func (b *budget) search(at int, name string, n int) { b.step(at, n*(1+len(name)/shortNameBytes)) }

// scan pays for reading a text.
func (b *budget) scan(at int, text string) { b.step(at, len(text)/bytesPerStep) }

// Work implements types.Budget.
func (b *budget) Work(steps int) error {
	b.step(-1, steps)
	return nil
}

// Borrow implements types.Budget. The memory that a constant borrows stays in the tree, and so
// counts as kept.
func (b *budget) Borrow(bytes int) error {
	b.step(-1, bytes/bytesPerStep)
	check(b.Keep(bytes))
	return nil
}

// Keep implements types.Budget.
func (b *budget) Keep(bytes int) error {
	if b.meter == nil || bytes <= 0 {
		return nil
	}
	return b.meter.Spend(bytes)
}

// check ends the resolution with err, unless that is nil.
func check(err error) {
	if err != nil {
		parse.Abort(err)
	}
}

// checkWidth refuses a result of n columns if they are too many.
func (b *budget) checkWidth(at, n int) {
	if n > ColumnsMax {
		b.fail(stateTooManyColumns, at, "", "too many columns in a result: more than %d",
			ColumnsMax)
	}
}

// repeat charges the budget for another use of an expression, and returns the expression.
func (r *resolver) repeat(e *tree.Expr) *tree.Expr {
	r.walk(e, func(part *tree.Expr) bool {
		r.expand(e.Offset, 1)
		r.scan(e.Offset, part.Value.Text)
		return true
	})
	return e
}

// again is like repeat, for a value.
func (r *resolver) again(v value) value {
	r.repeat(v.Expr)
	return v
}
