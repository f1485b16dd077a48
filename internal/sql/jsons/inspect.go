package jsons

import (
	"strings"

	"juno/internal/sql/types"
)

// inspections returns the functions that describe a value of type t, which is json or jsonb, or
// return its items as rows.
func inspections(t types.Type) []*types.Signature {
	prefix, stripped := t.Name(), style{comma: ",", colon: ":"}
	if t == types.JSONB {
		stripped = binary
	}
	stripped.noNulls = true
	key := types.Column{Name: "key", Type: types.Text}
	keys := set(prefix+"_object_keys", t, kindObject, checkEscapes, key)
	keys.Columns = nil // the column is named after the function
	value := types.Column{Name: "value", Type: t}
	text := types.Column{Name: "value", Type: types.Text}
	return []*types.Signature{
		described(scalar(prefix+"_typeof", of(t), types.Text, typeOf),
			"x", "object, array, string, number, boolean or null"),
		described(scalar(prefix+"_array_length", of(t), types.Int4, arrayLength),
			"x", "the number of elements"),
		described(scalar(prefix+"_strip_nulls", of(t), t, restyle(stripped)),
			"x", "x without the fields that are null, at any depth"),
		described(keys, "x", "a row for each key of an object"),
		described(set(prefix+"_each", t, kindObject, checkEscapes, key, value),
			"x", "a row for each key and value of an object"),
		described(set(prefix+"_each_text", t, kindObject, checkEscapes, key, text),
			"x", "a row for each key of an object, with its value as text"),
		described(set(prefix+"_array_elements", t, kindArray, checkSyntax, value),
			"x", "a row for each element of an array"),
		described(set(prefix+"_array_elements_text", t, kindArray, checkEscapes, text),
			"x", "a row for each element of an array, as text"),
	}
}

func typeOf(_ *types.Call, args []types.Value) (types.Value, error) {
	return types.Str(kindOf(args[0].Text).String()), nil
}

// itemsOf returns the items of a value of the kind wanted, which is kindArray or kindObject. A
// value of another kind is an error.
func itemsOf(e *types.Env, text string, wanted kind, m mode) ([]node, error) {
	k := kindOf(text)
	// A string is parsed too, so that an invalid escape in it is reported before its wrong kind.
	if k == wanted || k == kindString {
		if n, err := parse(e, text, 1, m); err != nil || k == wanted {
			return n.items, err
		}
	}
	err := types.Errorf(invalidParameter, "expected a JSON %s, found a JSON %s", wanted, k)
	if k == kindArray {
		err.Hint = "json_array_elements_text(x) returns the items of an array"
	}
	return nil, err
}

func arrayLength(c *types.Call, args []types.Value) (types.Value, error) {
	items, err := itemsOf(c.Env, args[0].Text, kindArray, checkSyntax)
	return types.Int(int64(len(items))), err
}

// set returns a set-returning function with one row for each item of a JSON value of kind k. Each
// of the columns must be named "key" or "value".
func set(name string, t types.Type, k kind, m mode, columns ...types.Column) *types.Signature {
	s := &types.Signature{Name: name, Args: of(t), Result: types.Record, Columns: columns}
	if len(columns) == 1 {
		s.Result = columns[0].Type
	}
	s.Rows = func(c *types.Call, args []types.Value) (types.Iterator, error) {
		items, err := itemsOf(c.Env, strings.Clone(args[0].Text), k, m)
		if err != nil {
			return nil, err
		}
		row := make([]types.Value, len(columns))
		return func() ([]types.Value, error) {
			if len(items) == 0 {
				return nil, nil
			}
			for i, column := range columns {
				if row[i] = types.Str(items[0].key); column.Name == "value" {
					row[i] = items[0].as(column.Type)
				}
			}
			items = items[1:]
			return row, nil
		}, c.Keep(len(args[0].Text) + len(items)*nodeBytes)
	}
	return s
}
