package execute

import (
	"hash/maphash"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// joinFilter is a Bloom filter, with one hash function, of the keys of a side or a subquery. It is
// used when a table is grouped before a join (group_partial.go). Package vector then need not group
// the rows that the join or an IN will drop anyway, such as the postings of other accounts.
type joinFilter struct {
	// keys returns the complete hash table and the slot of its key, or nil if there is no such
	// table.
	keys func() (*hashTable, *value)
	// bits is nil while the filter keeps all rows.
	bits []byte
}

const joinFilterBytes = 128 << 10

// joinFilterOf returns a filter of the keys of the second side of a FROM, and a condition that
// applies it to the first side. It requires an inner join, on a text column, with a table that is
// not in log order and has a condition of its own. Otherwise it returns nil.
func (c *compiler) joinFilterOf(f *from) (*joinFilter, []*tree.Expr) {
	if len(f.sides) < 2 || c.plan.collates {
		return nil, nil
	}
	t := f.sides[1]
	own, joining := partition(t.on, func(e *tree.Expr) bool { return c.isOwn(t, e) })
	setsParameter := func(e *tree.Expr) bool { return c.setsParameter(t, e) }
	if own == nil || t.optional || t.table == nil || t.table.Position >= 0 ||
		!c.sourceFacts(t.source).isFixed() || slices.ContainsFunc(t.on, setsParameter) ||
		c.isSplitBy(t, t.on, true) {
		return nil, nil
	}
	for _, e := range joining {
		if k, ok := c.keyOf(t, e); ok && !k.takesNull && t.keyStrength(k) > 0 && t.owns(k.own) &&
			f.sides[0].owns(k.probe) && k.probe.Type == types.Text && k.own.Type == types.Text {
			key := c.slotOf(k.own)
			return newJoinFilter(k.probe,
				func() (*hashTable, *value) { return t.join.completed(), key })
		}
	}
	return nil, nil
}

// memberFilterOf is like joinFilterOf, for a condition such as account IN (SELECT name FROM …).
func (c *compiler) memberFilterOf(t *side, e *tree.Expr) (*joinFilter, []*tree.Expr) {
	if e.Op != tree.OpAny || e.Name != "=" || e.Query == nil || len(e.Args) != 1 ||
		!t.owns(e.Args[0]) || e.Args[0].Type != types.Text ||
		e.Query.Columns[0].Type != types.Text || c.plan.collates {
		return nil, nil
	}
	return newJoinFilter(e.Args[0], func() (*hashTable, *value) {
		s := c.uncorrelated[e.Query]
		if s == nil || s.members == nil {
			return nil, nil
		}
		if _, ok := speculate(s.hash); !ok { // the condition raises the error later
			return nil, nil
		}
		return s.members, s.members.slots[0]
	})
}

// newJoinFilter returns an empty filter, and the condition that tests the text probe against it.
func newJoinFilter(probe *tree.Expr, keys func() (*hashTable, *value)) (*joinFilter, []*tree.Expr) {
	f := &joinFilter{keys: keys}
	return f, []*tree.Expr{callOf(&types.Signature{Result: types.Bool, Scalar: f.mayHave}, probe)}
}

func bitOf(key string) (at uint64, mask byte) {
	hash := maphash.String(hashSeed, key)
	return hash / 8 % joinFilterBytes, 1 << (hash % 8)
}

// mayHave is the SQL function that tests a text against the filter.
func (f *joinFilter) mayHave(_ *types.Call, key []types.Value) (types.Value, error) {
	at, mask := bitOf(key[0].Text)
	return types.Boolean(f.bits == nil || f.bits[at]&mask != 0), nil
}

// fill adds the keys to the filter, once. If memory is short or the keys are not available, the
// filter goes on keeping all rows. f may be nil.
func (f *joinFilter) fill(m *machine) {
	if f == nil || f.bits != nil || !m.Memory.Spare() {
		return
	}
	table, key := f.keys()
	if table == nil {
		return
	}
	m.general.charge(joinFilterBytes)
	f.bits = make([]byte, joinFilterBytes)
	table.each(func() bool {
		at, mask := bitOf(key.text())
		f.bits[at] |= mask
		return true
	})
}

// completed finishes the hash table of a join and returns it, or nil if that is not possible. j may
// be nil.
func (j *join) completed() *hashTable {
	if j == nil || j.hashThreshold == never {
		return nil
	}
	j.refresh()
	// build pauses when it has cost several times as much as the lookups so far. Pretend that they
	// were very costly, so that it runs to its end.
	j.spent = prohibitive
	// After an error the join starts again, and meets the error again if the query needs that row.
	if built, ok := speculate(func() bool { return j.hashed.sealed() || j.build() }); !built {
		j.interrupted = !ok
		return nil
	}
	return j.hashed
}
