package sql

import (
	"hash/maphash"
	"math"
	"math/big"
	"strconv"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A stored side is hashed by digests of its keys: integers that are equal wherever the keys can be,
// under any collation or conversion. SQLite still compares the keys of the rows that it gets.

// digestOf returns the function for both operands of an equality, or nil if their type has none.
func digestOf(env *types.Env, equality *tree.Expr) *types.Signature {
	t, digest := equality.Args[0].Type, digestText
	switch codec := env.Codec(t); {
	case t == types.Numeric, t == types.Dynamic:
		digest = digestNumber
	case t == types.JSONB:
		digest = digestJSON
	case codec != nil && codec.Compare != nil && t.Category() != 'S':
		return nil
	}
	f := &types.Signature{Name: "digest", Result: types.Int8}
	f.Scalar = func(_ *types.Call, args []types.Value) (types.Value, error) {
		switch v := &args[0]; v.Class {
		case types.Integer:
			return digestFloat(float64(v.Int)), nil
		case types.Float:
			return digestFloat(v.Float), nil
		default:
			return digest(strings.TrimSpace(v.Text)), nil
		}
	}
	if equality.Name == "IS" {
		f.Flags = types.TakesNull
	}
	return f
}

// alwaysTrue is there to have its arguments computed.
var alwaysTrue = &types.Signature{
	Name: "digest", Result: types.Bool, Flags: types.TakesNull,
	Scalar: func(*types.Call, []types.Value) (types.Value, error) {
		return types.Boolean(true), nil
	},
}

var digestSeed = maphash.MakeSeed()

func digestText(text string) types.Value {
	return types.Int(int64(maphash.String(digestSeed, strings.ToLower(text))))
}

// digestJSON takes a canonical text, in which equal numbers can differ in their zeros.
func digestJSON(text string) types.Value {
	if !strings.HasPrefix(text, `"`) {
		text = strings.ReplaceAll(strings.ReplaceAll(text, "0", ""), ".", "")
	}
	return digestText(text)
}

// digestNumber rounds a decimal or a fraction to the nearest float.
func digestNumber(text string) types.Value {
	if x, err := strconv.ParseFloat(text, 64); err == nil || math.IsInf(x, 0) {
		return digestFloat(x)
	}
	if len(text) < smallBytes && strings.Contains(text, "%") {
		if fraction, ok := new(big.Rat).SetString(strings.Replace(text, "%", "/", 1)); ok {
			x, _ := fraction.Float64()
			return digestFloat(x)
		}
	}
	return digestText(text)
}

func digestFloat(x float64) types.Value {
	if x == 0 { // which has two signs
		return types.Int(0)
	}
	return types.Int(int64(math.Float64bits(x)))
}
