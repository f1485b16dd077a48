// Package jsons implements the types json and jsonb.
//
// A json value is stored as its text, as it was written. A jsonb value is stored as its canonical
// text, in which keys are sorted and unique, and strings and numbers have one spelling. So one
// parser (parse.go, the file to read first) serves both types, and a function that builds a jsonb
// value is the json function followed by canonical. Numbers never pass through floating point.
//
// The selection operators, such as ->, also accept text, because the ledger's tables keep JSON in
// text columns.
package jsons

import (
	"slices"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// Family returns the codecs, casts, operators and functions of this package.
func Family() types.Family {
	f := types.Family{Casts: casts(), Signatures: slices.Concat(searches(), edits(), onText())}
	for _, t := range of(types.JSON, types.JSONB) {
		f.Codecs = append(f.Codecs, codec(t))
		f.Signatures = slices.Concat(f.Signatures, selections(t), builders(t), inspections(t))
	}
	return f
}

const (
	invalidParameter = "22023"
	nullNotAllowed   = "22004"
)

var textArray = types.Text.Array()

func of(args ...types.Type) []types.Type { return args }

func scalar(name string, args []types.Type, result types.Type, f types.Scalar) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Scalar: f}
}

func described(s *types.Signature, args, doc string) *types.Signature {
	s.Usage, s.Doc = s.Name+"("+args+")", doc
	return s
}

func str(text string, err error) (types.Value, error) {
	if err != nil {
		return types.Value{}, err
	}
	return types.Str(text), nil
}

func codec(t types.Type) *types.Codec {
	c := &types.Codec{
		Type: t, Unordered: t == types.JSON,
		Output: func(_ *types.Env, v types.Value) (string, error) { return v.Text, nil },
		Input: func(e *types.Env, text string, _ types.Modifier) (types.Value, error) {
			if t == types.JSONB {
				return str(canonical(e, text))
			}
			_, err := parse(e, text, 0, checkSyntax)
			return str(text, err)
		},
	}
	if t == types.JSONB {
		c.Compare = func(_ *types.Env, a, b string) int { return compare(a, b) }
	}
	return c
}

func casts() []*types.Cast {
	all := []*types.Cast{{From: types.JSONB, To: types.JSON, Context: types.Explicit}, {
		From: types.JSON, To: types.JSONB, Context: types.Explicit,
		Convert: func(c *types.Call, args []types.Value) (types.Value, error) {
			return str(canonical(c.Env, args[0].Text))
		},
	}}
	for _, t := range of(types.Bool, types.Int2, types.Int4, types.Int8, types.Numeric,
		types.Float4, types.Float8) {
		all = append(all, &types.Cast{
			From: types.JSONB, To: t, Context: types.Explicit, Convert: toScalar(t),
		})
	}
	return all
}

// toScalar returns the cast of a jsonb boolean or number.
func toScalar(t types.Type) types.Scalar {
	wanted := kindNumber
	if t == types.Bool {
		wanted = kindBoolean
	}
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		text := args[0].Text
		if k := kindOf(text); k != wanted {
			return types.Value{}, types.Errorf(invalidParameter,
				"cannot cast jsonb %s to type %s", k, t)
		}
		if t == types.Int2 || t == types.Int4 || t == types.Int8 {
			d, err := numbers.Of(c.Env, args[0])
			if err != nil {
				return types.Value{}, err
			}
			text = d.Round(0).String()
		}
		return c.Input(t, text)
	}
}
