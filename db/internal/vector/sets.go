package vector

import (
	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// setsMax bounds the grouping sets of a fragment, since each has its own groups.
const setsMax = 16

// groupingSets is the sink of ROLLUP, CUBE and GROUPING SETS. A row of its result holds the number
// of its grouping set, then all keys, and then the aggregates. The keys that are not in the set are
// NULL.
type groupingSets struct {
	w    *worker
	sets []*groups
}

func (w *worker) newGroupingSets() *groupingSets {
	s := &groupingSets{w: w}
	for _, set := range w.sets {
		var keys []*tree.Expr
		for _, i := range set {
			keys = append(keys, w.keys[i])
		}
		s.sets = append(s.sets, w.newGroups(keys))
	}
	return s
}

func (s *groupingSets) needs(*columns.Summary) (set columns.Set, skip bool) {
	for _, g := range s.sets {
		set |= g.columns
	}
	return set, false
}

func (s *groupingSets) add(rows []row) {
	for _, g := range s.sets {
		g.add(rows)
	}
}

func (s *groupingSets) merge(other sink) {
	for i, g := range s.sets {
		g.merge(other.(*groupingSets).sets[i])
	}
}

func (s *groupingSets) result() (all Result) {
	var results []Result
	for _, g := range s.sets {
		results = append(results, g.result())
		all.Rows += g.count
	}
	// own takes a row of one set, which has only that set's keys before the aggregates.
	own := make([]types.Value, len(s.w.keys)+len(s.w.aggregates))
	all.Read = func(row int, into []types.Value) error {
		// Find the set n that has the row, and the row's number within it.
		n := 0
		for ; row >= results[n].Rows; n++ {
			row -= results[n].Rows
		}
		err, set := results[n].Read(row, own), s.w.sets[n]
		clear(into)
		into[0] = types.Int(int64(n))
		for i, key := range set {
			into[1+key] = own[i]
		}
		copy(into[1+len(s.w.keys):], own[len(set):])
		return err
	}
	return all
}
