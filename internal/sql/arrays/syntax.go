package arrays

import (
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

// Construct returns the signature of ARRAY[…], which takes zero or more elements. The signature has
// Refused set if there is no array type for the element type.
func Construct(element types.Type) *types.Signature {
	s := &types.Signature{
		Name: "array", Args: of(element), Variadic: true, Result: element.Array(),
		Flags: types.TakesNull,
	}
	switch {
	// The type 0 means none: the element is itself an array, and there is no array of it.
	case element.Element() != 0 && s.Result == 0:
		s.Refused = oneDimension
	case s.Result == 0:
		s.Refused = "Cast the elements to a type such as text."
	default:
		s.Scalar = func(c *types.Call, args []types.Value) (types.Value, error) {
			items := make([]types.Item, len(args))
			for i, v := range args {
				items[i] = types.Item{Type: element, Value: v}
			}
			return encode(c.Env, 1, items)
		}
	}
	return s
}

// depthMax bounds the nesting of records, which a recursive query could increase without end.
const depthMax = 32

// Row returns the signature of ROW(…), whose fields have the types in Call.Args. A field without a
// name is called f1, f2 and so on, by its position.
func Row(names []string) *types.Signature {
	return &types.Signature{
		Name: "row", Args: of(types.Any), Variadic: true, Result: types.Record,
		Flags: types.TakesNull,
		Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
			items := make([]types.Item, len(args))
			for i, v := range args {
				items[i] = types.Item{Type: c.Args[i], Value: v}
				if i < len(names) && names[i] != "" {
					items[i].Name = names[i]
				} else {
					items[i].Name = "f" + strconv.Itoa(i+1)
				}
			}
			if err := checkDepth(c.Env, items, 1); err != nil {
				return types.Value{}, err
			}
			return encode(c.Env, 1, items)
		},
	}
}

// checkDepth returns an error if records are nested more than depthMax deep. items are the fields
// or elements of a value that is itself at the given depth.
func checkDepth(e *types.Env, items []types.Item, depth int) error {
	if depth > depthMax {
		return types.Errorf("54001", "records are nested more than %d deep", depthMax)
	}
	for _, item := range items {
		if item.Type != types.Record && item.Type.Element() != types.Record {
			continue
		}
		l, err := e.List(item.Value)
		if err == nil {
			err = checkDepth(e, l.Items, depth+1)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Field returns the signature that selects a field of type t from a record. position counts from 0.
func Field(position int, t types.Type) *types.Signature {
	return &types.Signature{
		Name: "field", Args: of(types.Record), Result: t,
		Scalar: decoded(func(_ *types.Call, l types.List, _ []types.Value) (types.Value, error) {
			if position >= len(l.Items) || l.Items[position].Type != t {
				return types.Value{}, types.Errorf("42804",
					"the record has no field %d of type %s", position+1, t)
			}
			return l.Items[position].Value, nil
		}),
	}
}

// Subscript returns the signature of array[integer].
func Subscript(array types.Type) *types.Signature {
	return &types.Signature{
		Name: "subscript", Args: of(array, types.Int4), Result: array.Element(),
		Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
			m, err := remember(c, args[0])
			if err != nil {
				return types.Value{}, err
			}
			if i := args[1].Int; int64(m.list.Lower) <= i && i <= int64(upper(m.list)) {
				return m.list.Items[int(i)-m.list.Lower].Value, nil
			}
			return types.Value{}, nil
		},
	}
}

// Slice returns the signature of array[low:high]. Its arguments are the array and whichever of the
// two bounds are present.
func Slice(array types.Type, hasLow, hasHigh bool) *types.Signature {
	s := &types.Signature{Name: "slice", Args: of(array), Result: array.Element().Array()}
	for _, has := range []bool{hasLow, hasHigh} {
		if has {
			s.Args = append(s.Args, types.Int4)
		}
	}
	s.Scalar = decoded(func(c *types.Call, l types.List, args []types.Value) (types.Value, error) {
		low, high := int64(l.Lower), int64(upper(l))
		if hasLow {
			low = max(low, args[1].Int)
		}
		if hasHigh {
			high = min(high, args[len(args)-1].Int)
		}
		if low > high {
			return encode(c.Env, 1, nil)
		}
		return encode(c.Env, 1, l.Items[int(low)-l.Lower:int(high)-l.Lower+1])
	})
	return s
}

// Cast returns the signature of a cast between array types. element casts one element, and is not
// called with NULL. It is nil if both element types have the same representation.
func Cast(from, to types.Type, element types.Scalar) *types.Signature {
	return &types.Signature{
		Name: to.Element().Name(), Args: of(from), Result: to,
		Scalar: decoded(func(c *types.Call, l types.List, _ []types.Value) (types.Value, error) {
			inner := &types.Call{Env: c.Env, Args: of(from.Element()), Result: to.Element()}
			return mapped(c.Env, l, to.Element(), func(v types.Value) (types.Value, error) {
				if element == nil {
					return v, nil
				}
				return element(inner, []types.Value{v})
			})
		}),
	}
}

// Comparison returns the signature of one of the operators = <> < <= > >= on the ordered type t,
// for example as the test of [Quantified].
func Comparison(operator string, t types.Type) *types.Signature {
	less, equal := strings.Contains(operator, "<"), strings.Contains(operator, "=")
	greater := strings.Contains(operator, ">")
	return &types.Signature{
		Name: operator, Args: of(t, t), Result: types.Bool,
		Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
			order := c.Compare(t, args[0], args[1])
			holds := order < 0 && less || order == 0 && equal || order > 0 && greater
			return types.Boolean(holds), nil
		},
	}
}

// Quantified returns the signature of `x test ANY (array)`, or of ALL if all is set. Its arguments
// are x and the array. test is the operator, a scalar function of x and one element that returns a
// boolean.
func Quantified(all bool, test *types.Signature) *types.Signature {
	s := &types.Signature{
		Name: test.Name + " ANY", Args: of(test.Args[0], test.Args[1].Array()), Result: types.Bool,
		Flags: types.TakesNull,
	}
	if all {
		s.Name = test.Name + " ALL"
	}
	if test.Scalar == nil {
		s.Refused = "Use EXISTS with unnest."
		return s
	}
	s.Scalar = func(c *types.Call, args []types.Value) (types.Value, error) {
		m, err := remember(c, args[1])
		if err != nil || args[1].IsNull() {
			return types.Value{}, err
		}
		if m.inner.Args == nil {
			m.inner = types.Call{Args: of(c.Args[0], c.Args[1].Element()), Result: types.Bool}
		}
		m.inner.Env = c.Env
		result, pair := types.Boolean(all), []types.Value{args[0], {}}
		for _, item := range m.list.Items {
			var v types.Value
			pair[1], err = item.Value, c.Work(1+len(args[0].Text)/16)
			known := !pair[0].IsNull() && !pair[1].IsNull()
			if err == nil && (known || test.Flags&types.TakesNull != 0) {
				v, err = test.Scalar(&m.inner, pair)
			}
			// One true result decides ANY, and one false result decides ALL. Without such a result,
			// a NULL among the results makes the whole NULL.
			if err != nil || !v.IsNull() && (v.Int != 0) != all {
				return v, err
			}
			if v.IsNull() {
				result = v
			}
		}
		return result, nil
	}
	return s
}

// memo caches the decoded form of the array that a call saw last, which is often the same for all
// rows. inner is the call through which Quantified runs its test.
type memo struct {
	text  string
	list  types.List
	inner types.Call
}

// memoBytesMax is the size of the largest array that is cached. The cache is not counted against
// the memory budget.
const memoBytesMax = 32 << 10

// remember returns the decoded array, from the cache of the call if that has the same array.
func remember(c *types.Call, array types.Value) (m *memo, err error) {
	m, _ = c.Cache.(*memo)
	if m != nil && m.text == array.Text {
		return m, nil
	}
	m = &memo{}
	if len(array.Text) <= memoBytesMax {
		array.Text = strings.Clone(array.Text)
		m.text, c.Cache = array.Text, m
	}
	if m.list, err = c.List(array); err != nil {
		c.Cache = nil
	}
	return m, err
}
