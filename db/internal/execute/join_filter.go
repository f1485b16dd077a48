package execute

import (
	"hash/maphash"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// joinFilter is a Bloom filter of the keys of a side. With it, package vector does not group the
// postings of the accounts that a join will drop.
type joinFilter struct {
	side *side
	key  *value
	// bits is nil while the filter keeps all rows.
	bits []byte
}

const joinFilterBytes = 128 << 10

// joinFilterOf returns a filter, and its condition for the first side of a FROM, if the second is a
// table of the state with a condition of its own. Otherwise it returns nil.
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
			filter := &joinFilter{side: t, key: c.slotOf(k.own)}
			mayHave := &types.Signature{Result: types.Bool, Scalar: filter.mayHave}
			return filter, []*tree.Expr{callOf(mayHave, k.probe)}
		}
	}
	return nil, nil
}

func bitOf(key string) (at uint64, mask byte) {
	hash := maphash.String(hashSeed, key)
	return hash / 8 % joinFilterBytes, 1 << (hash % 8)
}

func (f *joinFilter) mayHave(_ *types.Call, key []types.Value) (types.Value, error) {
	at, mask := bitOf(key[0].Text)
	return types.Boolean(f.bits == nil || f.bits[at]&mask != 0), nil
}

// fill completes the hash table of the join, and adds its keys. f may be nil.
func (f *joinFilter) fill() {
	if f == nil || f.bits != nil || f.side.join == nil {
		return
	}
	j := f.side.join
	j.refresh()
	if j.patience == never || !j.Memory.Spare() {
		return
	}
	j.spent = prohibitive
	// After an error the join starts again, and meets that error if it matters.
	if built, ok := speculate(func() bool { return j.hashed.sealed() || j.build() }); !built {
		j.interrupted = !ok
		return
	}
	j.general.charge(joinFilterBytes)
	f.bits = make([]byte, joinFilterBytes)
	j.hashed.each(func() bool {
		at, mask := bitOf(f.key.text())
		f.bits[at] |= mask
		return true
	})
}
