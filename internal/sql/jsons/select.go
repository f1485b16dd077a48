package jsons

import (
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

// selectors returns the operators ->, ->>, #> and #>> on type t. part is the result type of -> and
// #>.
func selectors(t, part types.Type) []*types.Signature {
	return []*types.Signature{
		scalar("->", of(t, types.Text), part, field),
		scalar("->>", of(t, types.Text), types.Text, field),
		scalar("->", of(t, types.Int4), part, element),
		scalar("->>", of(t, types.Int4), types.Text, element),
		scalar("#>", of(t, textArray), part, atPath),
		scalar("#>>", of(t, textArray), types.Text, atPath),
	}
}

// onText returns the selection operators on text, which they parse as json.
func onText() []*types.Signature { return selectors(types.Text, types.JSON) }

// selections returns the selection operators on t, which is json or jsonb, and the functions that
// are equivalent to #> and #>>.
func selections(t types.Type) []*types.Signature {
	part := scalar(t.Name()+"_extract_path", of(t, types.Text), t, atSteps)
	text := scalar(t.Name()+"_extract_path_text", of(t, types.Text), types.Text, atSteps)
	part.Variadic, text.Variadic = true, true
	return append(selectors(t, t),
		described(part, "x, key, ...", "the value at a path, as #>"),
		described(text, "x, key, ...", "the value at a path as text, as #>>"))
}

// Subscript returns the signature of jsonb[index], where the index is an integer or a text.
func Subscript(index types.Type) *types.Signature {
	return scalar("subscript", of(types.JSONB, index), types.JSONB,
		func(c *types.Call, args []types.Value) (types.Value, error) {
			step := args[1]
			if step.Class == types.Integer {
				step = types.Str(strconv.FormatInt(step.Int, 10))
			}
			return atSteps(c, []types.Value{args[0], step})
		})
}

// isPath reports whether a key after -> or ->> begins like a full SQLite path.
func isPath(key string) bool {
	return key == "$" || strings.HasPrefix(key, "$.") || strings.HasPrefix(key, "$[")
}

// field implements -> and ->> with a key. On a text, SQLite would read a key such as '$.a' as a
// path, so it is refused instead of silently finding nothing.
func field(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Args[0] == types.Text && isPath(args[1].Text) {
		err := types.Unsupported("a JSON path after -> or ->>")
		err.Hint = "Write x #> '{a,b}' for a path, or x::json -> '$.a' for a key with that name."
		return types.Value{}, err
	}
	n, err := parse(c.Env, args[0].Text, 1, checkEscapes)
	if err != nil || n.kind() != kindObject {
		return types.Value{}, err
	}
	return selected(c, n, args[1:]), nil
}

// element implements -> and ->> with an index. A jsonb scalar counts as an array of one element.
func element(c *types.Call, args []types.Value) (types.Value, error) {
	n, err := parse(c.Env, args[0].Text, 1, checkEscapes)
	if err != nil || n.kind() == kindObject {
		return types.Value{}, err
	}
	if c.Args[0] == types.JSONB {
		n = asArray(n)
	}
	if i, found := offset(n, args[1].Int); found {
		return n.items[i].as(c.Result), nil
	}
	return types.Value{}, nil
}

// asArray returns n if it is an array, and otherwise an array with n as its only element.
func asArray(n node) node {
	if n.kind() == kindArray {
		return n
	}
	return node{raw: "[]", items: []node{n}}
}

// offset returns the position of an index in array.items; a negative index counts from the end. If
// the index is out of range, it returns the nearer end of the array and false.
func offset(array node, index int64) (i int, found bool) {
	size := int64(len(array.items))
	if index < 0 {
		index += size
	}
	return int(min(max(index, 0), size)), 0 <= index && index < size
}

// parseIndex reads a step of a path as the index of an array.
func parseIndex(step string) (int64, bool) {
	n, err := strconv.ParseInt(strings.TrimLeft(step, spaces+"\v\f"), 10, 32)
	return n, err == nil
}

// elements returns the elements of an array of SQL.
func elements(c *types.Call, array types.Value) ([]types.Value, error) {
	l, err := c.List(array)
	values := make([]types.Value, len(l.Items))
	for i, item := range l.Items {
		values[i] = item.Value
	}
	return values, err
}

// atPath implements #> and #>>, whose second argument is the path as an array of texts.
func atPath(c *types.Call, args []types.Value) (types.Value, error) {
	path, err := elements(c, args[1])
	if err != nil {
		return types.Value{}, err
	}
	return atSteps(c, append([]types.Value{args[0]}, path...))
}

// atSteps returns the value at a path, whose steps are the arguments after the first.
func atSteps(c *types.Call, args []types.Value) (types.Value, error) {
	for _, step := range args[1:] {
		if step.IsNull() {
			return types.Value{}, nil
		}
	}
	n, err := parse(c.Env, args[0].Text, len(args)-1, checkEscapes)
	if err != nil {
		return types.Value{}, err
	}
	v := selected(c, n, args[1:])
	// An empty path selects the whole value.
	if len(args) == 1 && n.isScalar() && v.Text == n.raw {
		// PostgreSQL keeps the white space before a scalar.
		v.Text = strings.TrimRight(args[0].Text, spaces)
	}
	return v, nil
}

// selected returns the value at a path in n as the result of a call, or NULL if there is none.
func selected(c *types.Call, n node, path []types.Value) types.Value {
	steps := make([]step, len(path))
	for i, v := range path {
		steps[i].key = v.Text
		// A single step into an object is a key, so it need not be parsed as an index.
		if len(path) > 1 || n.kind() == kindArray {
			steps[i].index, steps[i].isIndex = parseIndex(v.Text)
		}
	}
	if n, found := find(n, steps); found {
		return n.as(c.Result)
	}
	return types.Value{}
}

// step is one element of a path. An object uses key, and an array uses index if isIndex is set.
type step struct {
	key     string
	index   int64
	isIndex bool
}

// find returns the value at a path. Where keys repeat, the last match counts.
func find(n node, path []step) (node, bool) {
	if len(path) == 0 {
		return n, true
	}
	if n.kind() == kindArray {
		if i, found := offset(n, path[0].index); found && path[0].isIndex {
			return find(n.items[i], path[1:])
		}
		return node{}, false
	}
	for i := len(n.items) - 1; i >= 0; i-- {
		if n.items[i].key == path[0].key {
			if match, found := find(n.items[i], path[1:]); found {
				return match, true
			}
		}
	}
	return node{}, false
}
