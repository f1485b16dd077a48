package audit

import (
	"bytes"
	"slices"
)

// keyOrder keeps the references to a Memory's records sorted by key, as a log-structured merge tree
// does, so that scans between insertions copy each reference only a logarithmic number of times.
// For example, 13 keys may be in runs of 9, 3 and 1. Each reference is to the record that was first
// written for its key. The value may have moved to a newer record since, so only the key may be
// read through it.
type keyOrder struct {
	runs  [][]uint64 // each is sorted, immutable, and more than twice as long as the next
	fresh []uint64   // added since the last scan
}

// ordersOf returns the orders that can have keys with a prefix.
func (m *Memory) ordersOf(prefix []byte) []keyOrder {
	if len(prefix) == 0 {
		return m.orders[:]
	}
	return m.orders[prefix[0]:][:1]
}

func (m *Memory) compareKey(ref uint64, key []byte) int {
	return bytes.Compare(keyOf(m.record(ref)), key)
}

func (m *Memory) compareRefs(a, b uint64) int { return m.compareKey(a, keyOf(m.record(b))) }

// sort makes a run of the fresh keys, and merges it with the shortest runs until each run is again
// more than twice as long as the next.
func (m *Memory) sort(o *keyOrder) {
	run, n := o.fresh, len(o.runs)
	if len(run) == 0 {
		return
	}
	slices.SortFunc(run, m.compareRefs)
	for ; n > 0 && len(o.runs[n-1]) <= 2*len(run); n-- {
		run = m.merge(o.runs[n-1], run)
	}
	o.runs, o.fresh = slices.Replace(o.runs, n, len(o.runs), run), nil
}

func (m *Memory) merge(a, b []uint64) []uint64 {
	all := make([]uint64, 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		if m.compareRefs(a[0], b[0]) > 0 {
			a, b = b, a
		}
		all, a = append(all, a[0]), a[1:]
	}
	return append(append(all, a...), b...)
}

// keys returns a function that gives the keys with a prefix in ascending order, from a key on, and
// then nil.
func (m *Memory) keys(prefix, from []byte) func() []byte {
	var runs [][]uint64
	orders, start := m.ordersOf(prefix), slices.MaxFunc([][]byte{prefix, from}, bytes.Compare)
	for i := range orders {
		m.sort(&orders[i])
		for _, run := range orders[i].runs {
			at, _ := slices.BinarySearchFunc(run, start, m.compareKey)
			runs = append(runs, run[at:])
		}
	}
	return func() (least []byte) {
		at := -1
		for i, run := range runs {
			if len(run) > 0 && (at < 0 || m.compareKey(run[0], least) < 0) {
				at, least = i, keyOf(m.record(run[0]))
			}
		}
		if at < 0 || !bytes.HasPrefix(least, prefix) {
			return nil
		}
		runs[at] = runs[at][1:]
		return least
	}
}

// Scan implements state.View. It merges the elements of m with the elements of the state
// underneath. If both have a key, the value in m wins.
func (m *Memory) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	next := m.keys(prefix, from)
	own, stopped, failed := next(), false, error(nil)
	// giveOwn yields the next element of m itself.
	giveOwn := func() {
		var value []byte
		value, failed = m.Get(own)
		stopped = failed != nil || !yield(own, value)
		own = next()
	}
	// give yields m's own elements before a key, or all that are left if below is nil, and reports
	// whether to go on.
	give := func(below []byte) bool {
		for own != nil && !stopped && (below == nil || bytes.Compare(own, below) < 0) {
			giveOwn()
		}
		return !stopped
	}
	if m.below != nil {
		err := m.below.Scan(prefix, from, func(key, value []byte) bool {
			if !give(key) {
				return false
			}
			if own != nil && bytes.Equal(own, key) {
				giveOwn()
			} else {
				stopped = !yield(key, value)
			}
			return !stopped
		})
		if err != nil {
			return err
		}
	}
	give(nil)
	return failed
}
