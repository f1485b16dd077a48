// Package jsons implements the types json and jsonb.
//
// A json value is stored as its text, as it was written. A jsonb value is stored as its canonical
// text, in which keys are sorted and unique, and strings and numbers are respelled in a standard
// form. So one parser (parse.go, the file to read first) serves both types, and a function that
// builds a jsonb value is the json function followed by canonical. Numbers never pass through
// floating point.
//
// The parser returns a tree of nodes, each with its text. The items of a node are the elements of
// an array or the members of an object, and both kinds are called containers. The call parse(env,
// text, levels, mode) checks the whole text, but builds nodes only for the outermost levels; the
// mode says whether it also checks escapes and respells numbers. A path is a list of keys and array
// indexes, called steps, that leads to a nested value.
//
// The selection operators, such as ->, also accept text, because the ledger's tables keep JSON in
// text columns.
//
// The zero types.Value is NULL. Calls of Work, Keep, Borrow and Reserve charge the statement's
// budget of time or memory. Reserve also fails for a size above types.TextBytesMax, so the code
// calls it with such a size to get the error for a value that is too long.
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

// The SQLSTATEs that several functions return.
const (
	invalidParameter = "22023"
	nullNotAllowed   = "22004"
)

var textArray = types.Text.Array()

func of(args ...types.Type) []types.Type { return args }

func scalar(name string, args []types.Type, result types.Type, f types.Scalar) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Scalar: f}
}

// described sets the help of a signature: its arguments, and one line on its result.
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
		// A cast to an integer rounds, whereas the input function of the type would refuse 1.5.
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
