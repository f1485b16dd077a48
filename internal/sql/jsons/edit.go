package jsons

import (
	"cmp"
	"slices"

	"juno/internal/sql/types"
)

// edits returns the operators and functions that change or reformat a jsonb value.
func edits() []*types.Signature {
	const jsonb = types.JSONB
	change, flagged := of(jsonb, textArray, jsonb), of(jsonb, textArray, jsonb, types.Bool)
	return []*types.Signature{
		scalar("||", of(jsonb, jsonb), jsonb, concatenate),
		scalar("-", of(jsonb, types.Text), jsonb, deleteKeys),
		scalar("-", of(jsonb, textArray), jsonb, deleteKeys),
		scalar("-", of(jsonb, types.Int4), jsonb, deleteElement),
		scalar("#-", of(jsonb, textArray), jsonb, editor(remove, remove, false)),
		scalar("jsonb_set", change, jsonb, editor(replace, create, true)),
		described(scalar("jsonb_set", flagged, jsonb, editor(replace, create, true)),
			"x, path, value [, create_if_missing]", "x with the value at the path"),
		scalar("jsonb_insert", change, jsonb, editor(insertBefore, insertAfter, false)),
		described(scalar("jsonb_insert", flagged, jsonb, editor(insertBefore, insertAfter, false)),
			"x, path, value [, insert_after]", "x with a new element or key"),
		described(scalar("jsonb_pretty", of(jsonb), types.Text,
			restyle(style{comma: ",", colon: ": ", indent: "    "})), "x", "x as indented text"),
	}
}

// restyle returns a SQL function that formats its JSON argument in the style s.
func restyle(s style) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		return str(rewrite(c.Env, args[0].Text, checkEscapes, s))
	}
}

// with returns the array or object n with its items replaced. Its text is outdated by that, so only
// the two brackets are kept, from which the node's kind is read.
func (n node) with(items []node) node {
	n.raw, n.items = n.raw[:1]+n.raw[len(n.raw)-1:], items
	return n
}

// edited formats a modified tree as jsonb. It parses a long result again, to refuse one that has
// become nested too deeply. Each level takes two brackets, so a shorter text cannot be too deep.
func edited(e *types.Env, n node) (types.Value, error) {
	text, err := format(e, n, binary)
	if err == nil && len(text) > 2*depthMax {
		_, err = parse(e, text, 0, checkSyntax)
	}
	return str(text, err)
}

// concatenate implements ||. It merges two objects, where the second one's keys win. Otherwise it
// joins two arrays, and an operand that is not an array counts as an array of one element.
func concatenate(c *types.Call, args []types.Value) (types.Value, error) {
	a, errA := parse(c.Env, args[0].Text, 1, checkEscapes)
	b, errB := parse(c.Env, args[1].Text, 1, checkEscapes)
	if err := cmp.Or(errA, errB); err != nil {
		return types.Value{}, err
	}
	if a.kind() != kindObject || b.kind() != kindObject {
		a, b = asArray(a), asArray(b)
	}
	return edited(c.Env, a.with(append(a.items, b.items...)))
}

// target parses the array or object that is to be changed, to the given number of levels. A scalar
// is an error.
func target(c *types.Call, v types.Value, levels int) (node, error) {
	n, err := parse(c.Env, v.Text, levels, checkEscapes)
	if err == nil && n.isScalar() {
		err = types.Errorf(invalidParameter, "cannot change or delete a part of a scalar")
	}
	return n, err
}

func deleteKeys(c *types.Call, args []types.Value) (types.Value, error) {
	n, errValue := target(c, args[0], 1)
	keys, errKeys := keySet(c, args)
	if err := cmp.Or(errValue, errKeys); err != nil {
		return types.Value{}, err
	}
	return edited(c.Env, n.with(slices.DeleteFunc(n.items, func(item node) bool {
		name, ok := item.nameIn(n.kind())
		return ok && keys[name]
	})))
}

func deleteElement(c *types.Call, args []types.Value) (types.Value, error) {
	n, err := target(c, args[0], 1)
	if err == nil && n.kind() == kindObject {
		err = types.Errorf(invalidParameter, "cannot delete from object using integer index")
	}
	i, found := offset(n, args[1].Int)
	if err != nil || !found {
		return args[0], err
	}
	return edited(c.Env, n.with(slices.Delete(n.items, i, i+1)))
}

// action is the change to make at the end of a path. The order matters: create and the actions
// after it add the item if it is missing.
type action int

const (
	remove action = iota
	replace
	create
	insertBefore
	insertAfter
)

// edit is one change of a jsonb value. value is the JSON text of the new item, if there is one.
type edit struct {
	action action
	path   []types.Value
	value  string
}

// editor returns a SQL function of a jsonb value, a path, and optionally a new value and a flag,
// such as create_if_missing of jsonb_set. The function performs the action ifTrue if the flag is
// true, and otherwise ifFalse. byDefault is the value of a flag that the call omits.
func editor(ifFalse, ifTrue action, byDefault bool) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		path, errPath := elements(c, args[1])
		n, errValue := target(c, args[0], len(path))
		e := edit{action: ifFalse, path: path}
		if len(args) > 2 {
			e.value = args[2].Text
		}
		if len(args) > 3 && args[3].Int != 0 || len(args) <= 3 && byDefault {
			e.action = ifTrue
		}
		// An empty container has nothing to remove or replace, so the steps of the path are not
		// checked.
		if err := cmp.Or(errPath, errValue); err != nil || len(n.items) == 0 && e.action < create {
			return args[0], err
		}
		n, err := e.apply(n, 0)
		if err != nil {
			return types.Value{}, err
		}
		return edited(c.Env, n)
	}
}

// locate returns the position in n.items that e.path[level] names, or where such an item would be
// inserted.
func (e edit) locate(n node, level int) (i int, found bool, err error) {
	switch step := e.path[level]; {
	case step.IsNull():
		err = types.Errorf(nullNotAllowed, "path element at position %d is null", level+1)
	case n.kind() == kindObject:
		i, found = slices.BinarySearchFunc(n.items, step.Text,
			func(n node, key string) int { return compareKeys(n.key, key) })
	case n.kind() == kindArray:
		index, ok := parseIndex(step.Text)
		if i, found = offset(n, index); !ok {
			err = types.Errorf("22P02", "path element at position %d is not an integer: %.200q",
				level+1, step.Text)
		}
	}
	return i, found, err
}

// apply returns n with the change made at e.path[level:]. It returns n unchanged if the path does
// not exist, except that create and the insertions add a missing last step.
func (e edit) apply(n node, level int) (node, error) {
	if level == len(e.path) {
		return n, nil
	}
	i, found, err := e.locate(n, level)
	last := level == len(e.path)-1
	if err != nil || n.isScalar() || !found && (!last || e.action < create) {
		return n, err
	}
	items, item := n.items, node{key: e.path[level].Text, raw: e.value}
	switch {
	case !last:
		items[i], err = e.apply(items[i], level+1)
	case !found:
		items = slices.Insert(items, i, item)
	case e.action == remove:
		items = slices.Delete(items, i, i+1)
	case e.action <= create:
		items[i] = item
	case n.kind() == kindObject:
		err = types.Errorf(invalidParameter, "cannot replace existing key")
	case e.action == insertBefore:
		items = slices.Insert(items, i, item)
	default:
		items = slices.Insert(items, i+1, item)
	}
	return n.with(items), err
}
