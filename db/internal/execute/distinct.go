package execute

import (
	"slices"

	"juno/internal/sql/tree"
)

func (c *compiler) collationsOf(list []*tree.Expr) []*collation {
	all := make([]*collation, len(list))
	for i, e := range list {
		all[i] = c.collationOf(e)
	}
	return all
}

// firstOfEach wraps a consumer of sorted rows, so that it gets only the first of the rows with
// equal keys.
func firstOfEach(keys []sortKey, each func(row []value) bool) func(row []value) bool {
	var last []value
	return func(row []value) bool {
		if last != nil && compareRows(keys, row, last) == 0 {
			return true
		}
		last = append(last[:0], row...)
		return each(row)
	}
}

// distinct passes on the first of the rows with equal keys, in the order of their arrival. The keys
// are in the first slots. Once the set of seen keys is full, rows with other keys are numbered and
// put aside. At the end they are sorted by key to remove the duplicates, and then by number.
func (c *compiler) distinct(keys []*tree.Expr, slots []*value, input producer) producer {
	return c.noted("DISTINCT", func(next step) step {
		seen, width := newKeySet(&memory{m: c.machine}, c.collationsOf(keys)), len(slots)
		byKeys := c.newSorter(width+1, ascending(seen.collations))
		byArrival := c.newSorter(width+1, []sortKey{{collation: bytewise, column: width}})
		row, overflow := make([]value, width+1), int64(0)
		run := input(func() bool {
			save(row, slots)
			// Once one row has been put aside, no key is added, because its row would overtake that
			// row.
			n, added := seen.find(row, overflow == 0 && !seen.memory.full())
			if n < 0 {
				overflow++
				row[width] = integer(overflow)
				byKeys.add(row)
			}
			return !added || next()
		})
		return func() bool {
			overflow = 0
			seen.reset()
			byKeys.reset()
			byArrival.reset()
			more := run()
			seen.reset()
			byKeys.drain(firstOfEach(byKeys.keys, func(row []value) bool {
				byArrival.add(row)
				return true
			}))
			return more && byArrival.drain(func(row []value) bool {
				load(slots, row)
				return next()
			})
		}
	})
}

// distinctOn passes on the first row, in an order, of those with equal keys.
func (c *compiler) distinctOn(slots []*value, on, order []sortKey, input producer) producer {
	return c.noted("DISTINCT ON", func(next step) step {
		slots, keys := compacted(slots, slices.Concat(on, order))
		rows, row := c.newSorter(len(slots), keys), make([]value, len(slots))
		run := input(func() bool {
			save(row, slots)
			rows.add(row)
			return true
		})
		return func() bool {
			rows.reset()
			run()
			return rows.drain(firstOfEach(keys[:len(on)], func(row []value) bool {
				load(slots, row)
				return next()
			}))
		}
	})
}
