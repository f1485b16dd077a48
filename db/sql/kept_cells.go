package sql

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"unsafe"

	"juno/db/internal/columns"
	"juno/internal/sql/types"
)

// The kept cells of a column follow each other. Each begins with a uvarint. An odd one repeats a
// value, and its other bits are the number of that value within the block. An even one begins a new
// value, and is one of these constants, or cellText plus twice the length of the text that follows.
const (
	cellNull    = 2 * iota
	cellInteger // a varint follows
	cellText
)

// recentCells is how many values an encoder remembers.
const recentCells = 256

var cellSeed = maphash.MakeSeed()

// cellEncoder encodes the cells of a column.
type cellEncoder struct {
	bytes []byte
	// last is the previous cell, and code the number of its value. values counts the values.
	last         types.Value
	code, values uint32
	// recent has the place in bytes and the number of some values, by their hash.
	recent *[recentCells]struct{ start, end, code uint32 }
}

// reset begins another block.
func (e *cellEncoder) reset() {
	*e = cellEncoder{bytes: e.bytes[:0], recent: e.recent}
	if e.recent != nil {
		clear(e.recent[:])
	}
}

// add appends a cell. It reports false for a value that it cannot encode.
func (e *cellEncoder) add(v *types.Value) bool {
	start := len(e.bytes)
	switch {
	case *v == e.last && start > 0:
		e.bytes = binary.AppendUvarint(e.bytes, 2*uint64(e.code)+1)
		return true
	case *v == types.Value{}:
		e.bytes = append(e.bytes, cellNull)
	case *v == types.Int(v.Int):
		e.bytes = binary.AppendVarint(append(e.bytes, cellInteger), v.Int)
	case *v == types.Str(v.Text):
		e.bytes = append(binary.AppendUvarint(e.bytes, cellText+2*uint64(len(v.Text))), v.Text...)
	default:
		return false
	}
	e.last = *v
	if e.recent == nil {
		e.recent = new([recentCells]struct{ start, end, code uint32 })
	}
	cell := e.bytes[start:]
	known := &e.recent[maphash.Bytes(cellSeed, cell)%recentCells]
	if bytes.Equal(cell, e.bytes[known.start:known.end]) {
		e.bytes = binary.AppendUvarint(e.bytes[:start], 2*uint64(known.code)+1)
	} else {
		known.start, known.end, known.code = uint32(start), uint32(len(e.bytes)), e.values
		e.values++
	}
	e.code = known.code
	return true
}

// decodedCellBytes is the most memory that decodeCells needs for a cell.
const decodedCellBytes = 4 + int(unsafe.Sizeof(types.Value{}))

// decodeCells decodes a column with so many rows. The texts share the memory of encoded.
func decodeCells(encoded []byte, rows int, into *columns.Cells) {
	if cap(into.Codes) < rows {
		into.Codes = make([]uint32, rows)
	}
	codes, values := into.Codes[:rows], into.Values[:0]
	for row := range codes {
		tag, n := uint64(encoded[0]), 1
		if tag >= 0x80 {
			tag, n = binary.Uvarint(encoded)
		}
		encoded, codes[row] = encoded[n:], uint32(len(values))
		switch {
		case tag%2 == 1:
			codes[row] = uint32(tag / 2)
		case tag == cellNull:
			values = append(values, types.Value{})
		case tag == cellInteger:
			number, n := binary.Varint(encoded)
			values, encoded = append(values, types.Int(number)), encoded[n:]
		default:
			text := encoded[:(tag-cellText)/2]
			values = append(values, types.Str(unsafe.String(unsafe.SliceData(text), len(text))))
			encoded = encoded[len(text):]
		}
	}
	into.Codes, into.Values = codes, values
}
