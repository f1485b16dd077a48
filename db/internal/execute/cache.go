package execute

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// once computes a value, or its error, when it is first needed.
func once(compute eval) eval {
	var v value
	var err error
	known := false
	return func() value {
		if !known {
			v, err = attempt(compute)
			known = true
		}
		return must(v, err)
	}
}

// repeatsValues reports whether a column is likely to have few distinct values. A number of a
// subquery is often that of a group, such as an account's average beside each of its postings.
func repeatsValues(column *tree.Expr) bool {
	return column.Type.Category() == 'D' || column.Type == types.Text ||
		column.Type == types.Numeric && queryOf(column.Source) != nil
}

// cachedByColumn remembers recent results of a function of one column, as long as that pays.
func (c *compiler) cachedByColumn(column, compute eval) eval {
	const warmUp, entries, textBytesMax = 256, 1 << 12, 128
	type entry struct{ key, result value }
	var recent []entry
	held, calls, credit := &memory{m: c.machine}, 0, entries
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

// cached remembers the results of a subquery by the columns of enclosing queries that it reads,
// and by any operands.
func (c *compiler) cached(f *facts, compute eval, operands ...*value) eval {
	switch {
	case !f.isCorrelated():
		return once(compute)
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

// countingRuns compiles a query or a join. If that is volatile, its runs are counted for watch.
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

// watch returns a function that reports whether some rows may have changed since its last call.
// Correlated rows that are volatile are computed once for each run of the query around them.
func (c *compiler) watch(f *facts) (changed func() bool) {
	columns, last := compileAll(f.columns, c.deferred), make([]value, len(f.columns))
	first, always := true, f.has(changesUnseen)
	var runs *int
	if f.has(isVolatile) && f.isCorrelated() {
		runs, always = c.runs, c.runs == nil
	}
	lastRun := 0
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

// refresher returns a function that stores some rows again if they may have changed. Until then it
// repeats the error of the last attempt, so that nobody reads a part of the rows.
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
