package arrays

import (
	"cmp"
	"slices"

	"juno/internal/sql/types"
)

// Short names for PostgreSQL's polymorphic types. The arguments of the types array and element in
// one call are converted to a common element type.
const (
	anyArray = types.AnyArray
	array    = types.AnyCompatibleArray
	element  = types.AnyCompatible
)

// scalar returns the signature of a scalar function or an operator. usage lists the arguments for
// the help, and is empty for an operator or an overload that has no entry there.
func scalar(
	name string, args []types.Type, result types.Type, f types.Scalar, usage, doc string,
) *types.Signature {
	s := &types.Signature{Name: name, Args: args, Result: result, Scalar: f, Doc: doc}
	if usage != "" {
		s.Usage = name + "(" + usage + ")"
	}
	return s
}

// takesNull marks functions that are called with NULL arguments too, instead of returning NULL.
func takesNull(all ...*types.Signature) []*types.Signature {
	for _, s := range all {
		s.Flags |= types.TakesNull
	}
	return all
}

func functions() []*types.Signature {
	const integer, text = types.Int4, types.Text
	dimension := of(anyArray, integer)
	return slices.Concat(takesNull(
		scalar("||", of(array, element), array, appendElement, "", ""),
		scalar("||", of(element, array), array, prependElement, "", ""),
		scalar("||", of(array, array), array, concatenate, "", ""),
		scalar("array_append", of(array, element), array, appendElement,
			"array, x", "the array with x at its end"),
		scalar("array_prepend", of(element, array), array, prependElement,
			"x, array", "the array with x at its start"),
		scalar("array_cat", of(array, array), array, concatenate,
			"a, b", "the elements of two arrays"),
		scalar("array_to_string", of(anyArray, text, text), text, decoded(toString), "", ""),
	), []*types.Signature{
		scalar("array_to_string", of(anyArray, text), text, decoded(toString),
			"array, separator [, null_text]", "the elements as one text"),
		scalar("array_length", dimension, integer, measure(length),
			"array, 1", "the number of elements, or NULL for an empty array"),
		scalar("array_lower", dimension, integer, measure(lower),
			"array, 1", "the first subscript"),
		scalar("array_upper", dimension, integer, measure(upper), "array, 1", "the last subscript"),
		scalar("array_ndims", of(anyArray), integer, measure(func(types.List) int { return 1 }),
			"array", "the number of dimensions: 1, or NULL for an empty array"),
		scalar("array_dims", of(anyArray), text, decoded(bounds),
			"array", "the bounds, such as [1:3]"),
		scalar("cardinality", of(anyArray), integer, decoded(cardinality),
			"array", "the number of elements"),
		scalar("trim_array", dimension, anyArray, decoded(trim),
			"array, n", "the array without its last n elements"),
		{
			Name: "unnest", Args: of(anyArray), Result: types.AnyElement, Rows: unnest,
			Usage: "unnest(array)", Doc: "a row for each element",
		},
		{Name: "generate_subscripts", Args: dimension, Result: integer, Rows: subscripts},
		{
			Name: "generate_subscripts", Args: of(anyArray, integer, types.Bool), Result: integer,
			Rows: subscripts, Usage: "generate_subscripts(array, 1 [, reverse])",
			Doc: "a row for each subscript",
		},
		{
			Name: "array_agg", Args: of(types.AnyNonArray), Result: anyArray,
			Flags:     types.TakesNull,
			Aggregate: func() types.Aggregator { return &collector{} },
			Usage:     "array_agg(x)", Doc: "all values, also NULL, as an array",
		},
		{Name: "array_agg", Args: of(anyArray), Result: anyArray, Refused: oneDimension},
	})
}

func lower(l types.List) int { return l.Lower }

func length(l types.List) int { return len(l.Items) }

// hasDimension reports whether l has a dimension. An empty array has none, but an empty int2vector
// or oidvector, whose subscripts begin at 0, has one.
func hasDimension(l types.List) bool { return len(l.Items) > 0 || l.Lower == 0 }

// measure returns a SQL function of an array and an optional dimension number, whose result is f of
// the array. The result is NULL if the array lacks that dimension.
func measure(f func(types.List) int) types.Scalar {
	return decoded(func(_ *types.Call, l types.List, args []types.Value) (types.Value, error) {
		if !hasDimension(l) || len(args) > 1 && args[1].Int != 1 {
			return types.Value{}, nil
		}
		return types.Int(int64(f(l))), nil
	})
}

func bounds(_ *types.Call, l types.List, _ []types.Value) (types.Value, error) {
	if !hasDimension(l) {
		return types.Value{}, nil
	}
	return types.Str(dimensions(l)), nil
}

func cardinality(_ *types.Call, l types.List, _ []types.Value) (types.Value, error) {
	return types.Int(int64(len(l.Items))), nil
}

// insert returns the array with v inserted at the offset that the function at returns. A NULL array
// counts as an empty one.
func insert(c *types.Call, array, v types.Value, at func(types.List) int) (types.Value, error) {
	l, err := c.List(array)
	if err != nil {
		return types.Value{}, err
	}
	item := types.Item{Type: c.Result.Element(), Value: v}
	return encode(c.Env, l.Lower, slices.Insert(l.Items, at(l), item))
}

func appendElement(c *types.Call, args []types.Value) (types.Value, error) {
	return insert(c, args[0], args[1], length)
}

func prependElement(c *types.Call, args []types.Value) (types.Value, error) {
	return insert(c, args[1], args[0], func(types.List) int { return 0 })
}

// concatenate implements array_cat and || of two arrays. A NULL array counts as an empty one, but
// two of them give NULL.
func concatenate(c *types.Call, args []types.Value) (types.Value, error) {
	a, errA := c.List(args[0])
	b, errB := c.List(args[1])
	if err := cmp.Or(errA, errB); err != nil || args[1].IsNull() {
		return args[0], err
	}
	if !hasDimension(a) {
		return args[1], nil
	}
	return encode(c.Env, a.Lower, append(a.Items, b.Items...))
}

func trim(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
	n := args[1].Int
	if n < 0 || n > int64(len(l.Items)) {
		return types.Value{}, types.Errorf("2202E",
			"number of elements to trim must be between 0 and %d", len(l.Items))
	}
	return encode(c.Env, 1, l.Items[:len(l.Items)-int(n)])
}

// toString implements array_to_string(array, separator [, null_text]). It leaves out NULL elements
// unless null_text is given and is not NULL.
func toString(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
	if args[1].IsNull() {
		return types.Value{}, nil
	}
	var null *string
	if len(args) > 2 && !args[2].IsNull() {
		null = &args[2].Text
	}
	text, err := join(c.Env, l, args[1].Text, null, verbatim)
	return types.Str(text), err
}
