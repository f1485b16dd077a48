package sql

import (
	"encoding/binary"

	"juno/internal/sql/types"
)

// The kept cells of a column follow each other. Each begins with a uvarint, which is one of these
// constants, or cellText plus the length of the text that follows. The first cell follows a NULL.
const (
	cellSame = iota // it equals the previous cell
	cellNull
	cellInteger // the difference from the previous cell's integer follows, as a varint
	cellText
)

// cellEncoder encodes the cells of a column.
type cellEncoder struct {
	bytes []byte
	last  types.Value
}

// add appends a cell. It reports false for a value that it cannot encode.
func (e *cellEncoder) add(v *types.Value) bool {
	switch *v {
	case e.last:
		e.bytes = append(e.bytes, cellSame)
		return true
	case types.Value{}:
		e.bytes = append(e.bytes, cellNull)
	case types.Int(v.Int):
		e.bytes = binary.AppendVarint(append(e.bytes, cellInteger), v.Int-e.last.Int)
	case types.Str(v.Text):
		e.bytes = append(binary.AppendUvarint(e.bytes, cellText+uint64(len(v.Text))), v.Text...)
	default:
		return false
	}
	e.last = *v
	return true
}

// cellDecoder decodes the cells of a column.
type cellDecoder struct {
	rest []byte
	// The current cell is value, unless text is not nil. A text is copied only when it is shown, so
	// that the statement keeps no reference to the bytes of a whole block.
	value types.Value
	text  []byte
}

// next moves to the next cell, which must exist.
func (d *cellDecoder) next() {
	tag, n := uint64(d.rest[0]), 1
	if tag >= 0x80 {
		tag, n = binary.Uvarint(d.rest)
	}
	switch tag {
	case cellSame:
	case cellNull:
		d.value, d.text = types.Value{}, nil
	case cellInteger:
		step, more := binary.Varint(d.rest[n:])
		d.value, d.text, n = types.Int(d.value.Int+step), nil, n+more
	default:
		d.value, d.text = types.Value{}, d.rest[n:][:tag-cellText]
		n += len(d.text)
	}
	d.rest = d.rest[n:]
}

// show gives the current cell.
func (d *cellDecoder) show(out *result) {
	if d.text != nil {
		out.bytes(d.text)
		d.value, d.text = out.Value, nil
	}
	out.Value = d.value
}
