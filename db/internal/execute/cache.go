package execute

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// once computes a value, or its error, when it is first needed.
func (c *compiler) once(compute eval) eval {
	var v value
	var err error
	known := false
	c.onReuse(func() { known = false })
	return func() value {
		if !known {
			v, err = attempt(compute)
			known = true
		}
		return must(v, err)
	}
}

// repeatsValues reports whether a column is likely to have few distinct values. It assumes so for
// dates and times (category D), for texts, and for numeric columns of subqueries. Such a numeric
// column is often the result for a group, such as an account's average beside each of its postings.
func repeatsValues(column *tree.Expr) bool {
	return column.Type.Category() == 'D' || column.Type == types.Text ||
		column.Type == types.Numeric && queryOf(column.Source) != nil
}

// cachedByColumn caches recent results of compute, which depends only on the given column. The
// cache is allocated after some calls. Each hit earns a credit and each miss costs one, and the
// cache is dropped for good when the credit runs out.
func (c *compiler) cachedByColumn(column, compute eval) eval {
	const warmUp, entries, textBytesMax = 256, 1 << 12, 128
	type entry struct{ key, result value }
	var recent []entry
	held, calls, credit := &memory{m: c.machine}, 0, entries
	c.onReuse(func() { recent, calls, credit = nil, 0, entries })
	return func() value {
		calls++
		if calls == warmUp && c.Memory.Spare() {
			held.charge(2 * valueBytes * entries)
			recent = make([]entry, entries)
		}
		key := column()
		if recent == nil || key.isNull() || key.size() > textBytesMax {
			return compute()
		}
		// Each hash has one entry, which a miss overwrites.
		known := &recent[bytewise.hash(0, key)>>32%entries]
		if identical(known.key, key) {
			credit++
			return known.result
		}
		v := compute()
		credit--
		if credit < 0 {
			recent = nil
			held.release()
		} else if v.size() <= textBytesMax {
			held.replace(&known.key, key)
			held.replace(&known.result, v)
		}
		return v
	}
}

// cached caches the results of a subquery with the facts f. The key consists of the columns of
// enclosing queries that it reads, and of any operands. An uncorrelated subquery is computed once.
// A correlated one is not cached if it is not pure, or if the statement has effects.
func (c *compiler) cached(f *facts, compute eval, operands ...*value) eval {
	switch {
	case !f.isCorrelated():
		return c.once(compute)
	case !f.isPure(), c.plan.effects:
		return compute
	}
	columns, key := compileAll(f.columns, c.deferred), make([]value, len(f.columns)+len(operands))
	keys := newKeySet(&memory{m: c.machine}, make([]*collation, len(key)))
	results, hits := matrix[value]{width: 1}, 0
	return func() value {
		fill(key, columns)
		save(key[len(columns):], operands)
		if n, _ := keys.find(key, false); n >= 0 {
			hits++
			return results.row(n)[0]
		}
		v := compute()
		// Keys that never repeat, such as log indexes, are not worth much memory.
		if keys.memory.full() || hits == 0 && int64(keys.memory.used) > c.WorkBytes/leastShare {
			keys.reset()
			results.reset()
		}
		keys.find(key, true)
		keys.memory.store(&results, []value{v})
		return v
	}
}

// countingRuns compiles a query or a join with the facts f. If it is volatile, its runs are counted
// in compiler.runs, from which watch learns that a new run has begun.
func (c *compiler) countingRuns(f *facts, compile func() step) step {
	if !f.has(isVolatile) {
		return compile()
	}
	defer func(runs *int) { c.runs = runs }(c.runs)
	runs := new(int)
	c.runs = runs
	run := compile()
	return func() bool {
		*runs++
		return run()
	}
}

// watch returns a function that reports whether the rows of a source with the facts f may have
// changed since its previous call. The first call returns true. Rows that are both correlated and
// volatile count as changed once for each run of the query around them.
//
// This method has nothing to do with the watches that the resolver adds to expressions.
func (c *compiler) watch(f *facts) (changed func() bool) {
	columns, last := compileAll(f.columns, c.deferred), make([]value, len(f.columns))
	first, always := true, f.has(changesUnseen)
	var runs *int
	if f.has(isVolatile) && f.isCorrelated() {
		runs, always = c.runs, c.runs == nil
	}
	lastRun := 0
	c.onReuse(func() { first = true })
	return func() (changed bool) {
		changed, first = first || always, false
		if runs != nil && *runs != lastRun {
			changed, lastRun = true, *runs
		}
		for i, column := range columns {
			if v := column(); !identical(v, last[i]) {
				changed, last[i] = true, v
			}
		}
		return changed
	}
}

// refresher returns a function that runs store if the rows may have changed. If store fails, every
// call raises that error until the next change, so that nobody reads incomplete rows.
func (c *compiler) refresher(f *facts, store step) (refresh func()) {
	changed := c.watch(f)
	var err error
	return func() {
		if changed() {
			_, err = attempt(store)
		}
		check(err)
	}
}
