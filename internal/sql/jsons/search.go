package jsons

import (
	"cmp"
	"slices"

	"juno/internal/sql/types"
)

// searches returns the operators that test whether a jsonb value contains another one, or has
// certain keys.
func searches() []*types.Signature {
	pair, key := of(types.JSONB, types.JSONB), of(types.JSONB, types.Text)
	keys := of(types.JSONB, textArray)
	return []*types.Signature{
		scalar("@>", pair, types.Bool, containment(0)),
		scalar("<@", pair, types.Bool, containment(1)),
		scalar("?", key, types.Bool, existence(true)),
		scalar("?|", keys, types.Bool, existence(false)),
		scalar("?&", keys, types.Bool, existence(true)),
		// These names exist for drivers that would take the operator ? for a parameter.
		described(scalar("jsonb_exists", key, types.Bool, existence(true)),
			"x, key", "whether x has the key or string element, as ?"),
		described(scalar("jsonb_exists_any", keys, types.Bool, existence(false)),
			"x, keys", "whether x has one of the keys, as ?|"),
		described(scalar("jsonb_exists_all", keys, types.Bool, existence(true)),
			"x, keys", "whether x has all the keys, as ?&"),
	}
}

// keySet returns the second argument, a text or an array of texts, as a set without NULL.
func keySet(c *types.Call, args []types.Value) (set map[string]bool, err error) {
	keys := args[1:2]
	if c.Args[1] == textArray {
		keys, err = elements(c, args[1])
	}
	set = make(map[string]bool, len(keys))
	for _, key := range keys {
		if !key.IsNull() {
			set[key.Text] = true
		}
	}
	return set, err
}

// nameIn returns the name by which the operators ? and - find the item n of a container of the
// given kind. That is its key in an object, and its content if it is a string in an array. For
// other elements of an array, ok is false.
func (n node) nameIn(container kind) (name string, ok bool) {
	if container == kindObject {
		return n.key, true
	}
	return n.content(), n.kind() == kindString
}

// existence returns the function of ?, ?| or ?&. If all is set, it tests whether a value has all of
// the keys in the second argument. Otherwise it tests whether the value has at least one.
func existence(all bool) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		n, errValue := parse(c.Env, args[0].Text, 1, checkEscapes)
		missing, errKeys := keySet(c, args)
		if err := cmp.Or(errValue, errKeys); err != nil {
			return types.Value{}, err
		}
		if n.isScalar() {
			n = asArray(n)
		}
		wanted := len(missing)
		for _, item := range n.items {
			if name, ok := item.nameIn(n.kind()); ok {
				delete(missing, name)
			}
		}
		return types.Boolean(all && len(missing) == 0 || !all && len(missing) < wanted), nil
	}
}

// containment returns the function of @> or <@, which tests whether args[outer] contains the other
// argument.
func containment(outer int) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		whole, errWhole := parse(c.Env, args[outer].Text, depthMax, checkEscapes)
		part, errPart := parse(c.Env, args[1-outer].Text, depthMax, checkEscapes)
		if err := cmp.Or(errWhole, errPart); err != nil {
			return types.Value{}, err
		}
		// As in PostgreSQL, an array contains a bare scalar that is one of its elements. This holds
		// at the top level only.
		if whole.kind() == kindArray && part.isScalar() {
			part = asArray(part)
		}
		m := matcher{env: c.Env}
		found := m.contains(whole, part)
		return types.Boolean(found), m.err
	}
}

// matcher tests containment, and keeps the first error of charging the work to the budget.
type matcher struct {
	env *types.Env
	err error
}

// contains reports whether two values are equal scalars, or containers of one kind in which each
// item of part is contained in an item of whole. In objects, that item must have the same key.
func (m *matcher) contains(whole, part node) bool {
	steps := 4 + len(part.key)/16
	if whole.isScalar() && part.isScalar() {
		steps += (len(whole.raw) + len(part.raw)) / 8
	}
	if m.err == nil {
		m.err = m.env.Work(steps)
	}
	if m.err != nil || compareScalars(whole, part) != 0 {
		return false
	}
	for _, wanted := range part.items {
		candidates := whole.items
		if whole.kind() == kindObject {
			i, found := slices.BinarySearchFunc(candidates, wanted.key,
				func(n node, key string) int { return compareKeys(n.key, key) })
			if !found {
				return false
			}
			candidates = candidates[i : i+1]
		}
		if !slices.ContainsFunc(candidates, func(n node) bool { return m.contains(n, wanted) }) {
			return false
		}
	}
	return true
}
