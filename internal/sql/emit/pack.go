package emit

import (
	"math"

	"juno/internal/sql/types"
)

// A packed value is its class, and unless it is NULL eight bytes of a number or a length, which the
// bytes of a text follow. Packed values never leave the statement that made them.

const wordBytes = 8

func pack(b []byte, v types.Value) []byte {
	b = append(b, byte(v.Class))
	word := uint64(len(v.Text))
	switch v.Class {
	case types.Null:
		return b
	case types.Integer:
		word, v.Text = uint64(v.Int), ""
	case types.Float:
		word, v.Text = math.Float64bits(v.Float), ""
	}
	for i := range wordBytes {
		b = append(b, byte(word>>(8*i)))
	}
	return append(b, v.Text...)
}

// unpack fills a row, and returns the rest.
func unpack(packed string, row []types.Value) string {
	for i := range row {
		v := types.Value{Class: types.Class(packed[0])}
		packed = packed[1:]
		if !v.IsNull() {
			var word uint64
			for j := range wordBytes {
				word |= uint64(packed[j]) << (8 * j)
			}
			switch packed = packed[wordBytes:]; v.Class {
			case types.Integer:
				v.Int = int64(word)
			case types.Float:
				v.Float = math.Float64frombits(word)
			default:
				v.Text, packed = packed[:word], packed[word:]
			}
		}
		row[i] = v
	}
	return packed
}

var packValues = &types.Signature{
	Name: "FROM", Result: types.Bytea, Flags: types.TakesNull,
	Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
		size := 0
		for _, v := range args {
			size += 1 + wordBytes + len(v.Text)
		}
		if err := c.Reserve(size); err != nil {
			return types.Value{}, err
		}
		b := make([]byte, 0, size)
		for _, v := range args {
			b = pack(b, v)
		}
		return types.Bytes(string(b)), nil
	},
}

var packRows = &types.Signature{
	Name: "LATERAL", Result: types.Bytea, Flags: types.TakesNull,
	Aggregate: func() types.Aggregator { return new(packedRows) },
}

type packedRows struct{ bytes []byte }

// Step implements types.Aggregator.
func (p *packedRows) Step(c *types.Call, args []types.Value) error {
	before := cap(p.bytes)
	for _, v := range args {
		if len(p.bytes)+len(v.Text) > types.TextBytesMax {
			return types.Errorf("54000", "a LATERAL subquery returns more than %d MiB for one row",
				types.TextBytesMax>>20)
		}
		p.bytes = pack(p.bytes, v)
	}
	return c.Keep(cap(p.bytes) - before)
}

// Result implements types.Aggregator.
func (p *packedRows) Result(*types.Call) (types.Value, error) {
	return types.Bytes(string(p.bytes)), nil
}

var floatFromBits = &types.Signature{
	Name: "float8", Result: types.Float8,
	Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		return types.Real(math.Float64frombits(uint64(args[0].Int))), nil
	},
}

var show = &types.Signature{
	Name: "text", Result: types.Text,
	Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
		return c.Show(c.Args[0], args[0])
	},
}
