package execute

import (
	"iter"
	"runtime/debug"
	"slices"

	"juno/internal/sql/tree"
)

// window computes the window functions that share a PARTITION BY and an ORDER BY. It reads its
// sorted input only as far ahead as they need, so that a running total under a LIMIT stops early.
type window struct {
	*machine
	// A row of the window has the values of slots, which pass through, then the values of inputs,
	// which computes produce, and then the inputs of the aggregates. Its last column is the number
	// of its peer group: the rows of a partition that tie in ORDER BY.
	slots                []*value
	inputs               []*tree.Expr
	computes             []eval
	aggregates           []*aggregate
	partitionBy, orderBy []sortKey
	functions            []windowFunction
	results              []*value
	// prepares compute the offsets of the frames.
	prepares []func()

	// batchRowsMax bounds how far overOrdered reads ahead.
	batchRowsMax int

	// pull returns the next row of the sorted input, or nil at its end.
	pull func() []value
	rows partitionRows
	// ahead is the row that was pulled last. ended is true if the current partition is complete,
	// and ahead is then the first row of the next one, or nil.
	ahead []value
	ended bool
}

// windowFunction returns the result for a row of the partition. It is called for each in turn.
type windowFunction func(current int) value

func windowOrder(w *tree.Window) []tree.Order {
	return append(inAscendingOrder(w.Partition), w.Order...)
}

// withWindows computes the window functions of the current SELECT. The rows come in the order of
// the window that is written first.
func (c *compiler) withWindows(input producer) producer {
	return func(next step) (measured step) {
		l := c.level
		if l.windows.calls == nil {
			return input(next)
		}
		a := c.newActual()
		next = a.counting(next)
		defer a.wrap(&measured)
		c.note(a, "WINDOW")
		// The first window is the one whose call has the least offset in the statement's text.
		first := slices.MinFunc(l.windows.calls,
			func(a, b *tree.Expr) int { return a.Offset - b.Offset }).Window
		order := windowOrder(first)
		// This operator takes the calls with the same partition and order as the first. The others
		// are computed by further operators in its input.
		calls := l.windows.take(func(e *tree.Expr) bool {
			return len(e.Window.Partition) == len(first.Partition) &&
				slices.EqualFunc(windowOrder(e.Window), order, c.equalOrder)
		})
		w := c.newWindow(calls, order, len(first.Partition))
		followsFrom := l.windows.calls == nil && l.groups == nil // no operator lies in between
		if order == nil || (followsFrom && c.provideOrder(l.from, order, false) == len(order)) {
			return w.overOrdered(c.withWindows(input), next)
		}
		return w.overSorted(c.withWindows(input), next)
	}
}

func (c *compiler) newWindow(calls computed, order []tree.Order, partitions int) *window {
	w := &window{machine: c.machine, slots: c.visibleSlots(), results: calls.slots}
	w.batchRowsMax = chunkRows
	if c.plan.effects { // a row that is read ahead may never be returned
		w.batchRowsMax = 1
	}
	var keys []sortKey
	for _, o := range order {
		keys = append(keys,
			sortKey{c.collationOf(o.Expr), c.inputOf(w, o.Expr), o.Descending, o.NullsFirst})
	}
	w.partitionBy, w.orderBy = keys[:partitions], keys[partitions:]
	for _, e := range calls.calls {
		w.functions = append(w.functions, c.windowFunction(w, e))
	}
	width := len(w.slots) + len(w.inputs)
	for _, a := range w.aggregates {
		a.at, width = width, width+a.width
	}
	// The extra column is the number of the peer group. Each function may read several pages at
	// once: at the current row, and at the ends of its frame.
	w.rows = partitionRows{
		memory: memory{m: c.machine}, width: width + 1, spilled: c.newSpool(),
		loadedMax: 4 * (1 + len(w.functions)),
	}
	return w
}

// inputOf returns the column of the window's rows that has the value of an expression, and adds one
// if necessary.
func (c *compiler) inputOf(w *window, e *tree.Expr) int {
	if i := slices.Index(w.slots, c.inSlot(e)); i >= 0 && !mayHoldError(e) {
		return i
	}
	i := c.indexOf(w.inputs, e)
	if i < 0 {
		i, w.inputs, w.computes = len(w.inputs), append(w.inputs, e), append(w.computes, c.expr(e))
	}
	return len(w.slots) + i
}

func (w *window) read(row []value) {
	save(row, w.slots)
	fill(row[len(w.slots):], w.computes)
	for _, a := range w.aggregates {
		a.read(row)
	}
}

// overSorted returns the step that sorts the whole input and then computes the window functions.
func (w *window) overSorted(input producer, next step) step {
	row := make([]value, w.rows.width-1)
	rows := w.newSorter(len(row), slices.Concat(w.partitionBy, w.orderBy))
	run := input(func() bool {
		w.read(row)
		rows.add(row)
		return true
	})
	w.pull = rows.next
	return func() bool {
		defer rows.reset()
		run()
		rows.sort()
		return w.run(next)
	}
}

// overOrdered is like overSorted, for an input that is in order already. It runs the input as a
// coroutine, and pulls its rows in growing batches.
func (w *window) overOrdered(input producer, next step) step {
	row, held := make([]value, w.rows.width-1), &memory{m: w.machine}
	batch, read, size := matrix[value]{width: len(row)}, 0, 0
	var yield func(struct{}) bool
	run := input(func() bool {
		w.read(row)
		held.store(&batch, row)
		if batch.rows < size && held.used < pageBytes {
			return true
		}
		defer load(w.slots, row) // restore the slots that the input still uses
		return yield(struct{}{})
	})
	return func() bool {
		resume, stop := iter.Pull(func(pause func(struct{}) bool) {
			defer debug.SetPanicOnFault(debug.SetPanicOnFault(true)) // blocks may be mapped files
			yield = pause
			run()
		})
		defer stop()
		// Mark the rows of any earlier run as read. The batches then grow by one row each, up to
		// batchRowsMax.
		read, size = batch.rows, 0
		w.pull = func() []value {
			if read == batch.rows {
				batch.reset()
				held.used, read, size = 0, 0, min(size+1, w.batchRowsMax)
				resume()
			}
			if batch.rows == 0 {
				return nil
			}
			read++
			return batch.row(read - 1)
		}
		return w.run(next)
	}
}

// run computes the functions for each row of each partition, and passes the rows on.
func (w *window) run(next step) bool {
	defer w.rows.reset()
	for _, prepare := range w.prepares {
		prepare()
	}
	for w.ahead = w.pull(); w.ahead != nil; w.rows.reset() {
		w.rows.add(w.ahead, 0)
		w.ended = false
		for current := 0; w.has(current); current++ {
			w.tick()
			for i, f := range w.functions {
				*w.results[i] = f(current)
			}
			load(w.slots, w.rows.row(current))
			if !next() {
				return false
			}
		}
	}
	return true
}

// has reports whether the partition has a row number i, and reads the input up to there.
func (w *window) has(i int) bool {
	for i >= w.rows.count && !w.ended {
		last := w.rows.row(w.rows.count - 1)
		w.ahead = w.pull()
		w.ended = w.ahead == nil || compareRows(w.partitionBy, last, w.ahead) != 0
		if !w.ended {
			// The number of the peer group rises whenever the keys of ORDER BY change.
			differs := boolean(compareRows(w.orderBy, last, w.ahead) != 0)
			w.rows.add(w.ahead, last[len(last)-1].n+differs.n)
		}
	}
	return 0 <= i && i < w.rows.count
}

// upTo returns n, limited to the range from 0 to the number of rows in the partition.
func (w *window) upTo(n int) int {
	w.has(n - 1)
	return max(0, min(n, w.rows.count))
}

// peers returns the number of the peer group of a row.
func (w *window) peers(i int) int64 { return w.rows.row(i)[w.rows.width-1].n }
