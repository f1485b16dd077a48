package arrays

import (
	"cmp"
	"math/bits"
	"slices"

	"juno/internal/sql/types"
)

// searches returns the functions and operators that compare the elements of an array with a value
// or with the elements of another array.
func searches() []*types.Signature {
	const integer = types.Int4
	pair := of(anyArray, anyArray)
	return append(takesNull(
		scalar("array_position", of(array, element), integer, decoded(position),
			"array, x [, start]", "the first subscript of x, or NULL"),
		scalar("array_position", of(array, element, integer), integer, decoded(position), "", ""),
		scalar("array_positions", of(array, element), integer.Array(), decoded(positions),
			"array, x", "all subscripts of x"),
		scalar("array_remove", of(array, element), array, decoded(replace),
			"array, x", "the array without the elements that equal x"),
		scalar("array_replace", of(array, element, element), array, decoded(replace),
			"array, x, y", "the array with y in place of each x"),
	),
		scalar("@>", pair, types.Bool, containment(0, true), "", ""),
		scalar("<@", pair, types.Bool, containment(1, true), "", ""),
		scalar("&&", pair, types.Bool, containment(0, false), "", ""),
	)
}

func needEquality(c *types.Call, t types.Type) error {
	if codec := c.Codec(t); codec != nil && codec.Unordered {
		return types.Errorf("42883", "could not identify an equality operator for type %s", t)
	}
	return nil
}

// matches returns the offsets of the elements that equal v, where NULL equals NULL. Each comparison
// counts as one unit of work, and one more for each 16 bytes of v.
func matches(c *types.Call, l types.List, v types.Value) (found []int, err error) {
	for i, item := range l.Items {
		if err := cmp.Or(needEquality(c, item.Type), c.Work(1+len(v.Text)/16)); err != nil {
			return nil, err
		}
		if c.Compare(item.Type, item.Value, v) == 0 {
			found = append(found, i)
		}
	}
	return found, nil
}

func position(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
	found, err := matches(c, l, args[1])
	// As in PostgreSQL, these cases give NULL before a NULL start is refused.
	if err != nil || len(l.Items) == 0 || args[1].IsNull() && found == nil {
		return types.Value{}, err
	}
	if len(args) > 2 && args[2].IsNull() {
		return types.Value{}, types.Errorf("22004", "initial position must not be null")
	}
	for _, i := range found {
		if at := int64(l.Lower + i); len(args) == 2 || at >= args[2].Int {
			return types.Int(at), nil
		}
	}
	return types.Value{}, nil
}

func positions(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
	found, err := matches(c, l, args[1])
	values := make([]types.Value, len(found))
	for n, i := range found {
		values[n] = types.Int(int64(l.Lower + i))
	}
	return types.ArrayOf(types.Int4, values...), err
}

// replace replaces the elements that equal the second argument by the third, or removes them.
func replace(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
	found, err := matches(c, l, args[1])
	if err != nil {
		return types.Value{}, err
	}
	items := l.Items[:0]
	for i, item := range l.Items {
		if len(found) > 0 && found[0] == i {
			if found = found[1:]; len(args) == 2 {
				continue
			}
			item.Value = args[2]
		}
		items = append(items, item)
	}
	return encode(c.Env, l.Lower, items)
}

// containment returns the function of the operators @>, <@ and &&. If all is set, it tests whether
// the array args[outer] contains all elements of the other argument. Otherwise it tests whether it
// contains any of them. NULL equals nothing.
func containment(outer int, all bool) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		t := c.Args[0].Element()
		has, errHas := c.List(args[outer])
		wanted, errWanted := c.List(args[1-outer])
		err := cmp.Or(errHas, errWanted, needEquality(c, t))
		order := func(a, b types.Item) int {
			if err == nil {
				err = c.Work(1 + (len(a.Value.Text)+len(b.Value.Text))/16)
			}
			if err != nil {
				return 0
			}
			return c.Compare(t, a.Value, b.Value)
		}
		// Sorting pays off if there are more searches than one binary search has steps.
		sorted := len(wanted.Items) > bits.Len(uint(len(has.Items)))
		if sorted {
			slices.SortFunc(has.Items, order)
		}
		for _, item := range wanted.Items {
			var found bool
			if sorted {
				_, found = slices.BinarySearchFunc(has.Items, item, order)
			} else {
				equal := func(x types.Item) bool { return order(x, item) == 0 }
				found = slices.ContainsFunc(has.Items, equal)
			}
			// One missing element decides "all", and one found element decides "any".
			if (found && !item.Value.IsNull()) != all {
				return types.Boolean(!all), err
			}
		}
		return types.Boolean(all), err
	}
}
