package dataset

import "encoding/binary"

// The library that parses Parquet metadata decodes lists of any length, and an item of a few bytes
// can take several hundred in memory. So this file first walks through the bytes to count the
// items.

// The types of values in Thrift's compact protocol.
const (
	thriftTrue   = 1
	thriftFalse  = 2
	thriftByte   = 3
	thriftI16    = 4
	thriftI32    = 5
	thriftI64    = 6
	thriftDouble = 7
	thriftBytes  = 8
	thriftList   = 9
	thriftSet    = 10
	thriftStruct = 12
)

// thriftDepthMax limits the nesting of structs and lists. Parquet's metadata needs about half of
// it.
const thriftDepthMax = 16

// thriftWalk skips over Thrift values. A truncated value, or a type that Parquet does not use, sets
// bad and empties rest.
type thriftWalk struct {
	rest  []byte
	items int // how many more list items are allowed
	bad   bool
}

// thriftBytesOf returns the length of the struct at the start of b. It reports false if there is no
// valid struct, or if its lists have more than items items in total.
func thriftBytesOf(b []byte, items int) (int, bool) {
	w := &thriftWalk{rest: b, items: items}
	w.structure(thriftDepthMax)
	return len(b) - len(w.rest), !w.bad
}

func (w *thriftWalk) fail() {
	w.rest, w.bad = nil, true
}

func (w *thriftWalk) skip(n uint64) {
	if n > uint64(len(w.rest)) {
		w.fail()
		return
	}
	w.rest = w.rest[n:]
}

func (w *thriftWalk) byte() byte {
	if len(w.rest) == 0 {
		w.fail()
		return 0
	}
	b := w.rest[0]
	w.rest = w.rest[1:]
	return b
}

func (w *thriftWalk) uvarint() uint64 {
	v, n := binary.Uvarint(w.rest)
	if n <= 0 {
		w.fail()
		return 0
	}
	w.rest = w.rest[n:]
	return v
}

// structure skips a struct, which is a sequence of fields that ends with a zero byte. The first
// byte of a field has its type in the lower four bits. The upper four bits have the difference from
// the previous field's number, or 0 if the number follows as a varint.
func (w *thriftWalk) structure(depth int) {
	for !w.bad {
		head := w.byte()
		if head == 0 {
			return
		}
		if head>>4 == 0 {
			w.uvarint() // the number of the field
		}
		// A field that is true or false has no more bytes.
		if kind := head & 15; kind != thriftTrue && kind != thriftFalse {
			w.value(kind, depth)
		}
	}
}

func (w *thriftWalk) value(kind byte, depth int) {
	switch kind {
	case thriftTrue, thriftFalse, thriftByte:
		w.byte()
	case thriftI16, thriftI32, thriftI64:
		w.uvarint()
	case thriftDouble:
		w.skip(8)
	case thriftBytes:
		w.skip(w.uvarint())
	case thriftList, thriftSet:
		w.list(depth)
	case thriftStruct:
		if depth == 0 {
			w.fail()
			return
		}
		w.structure(depth - 1)
	default:
		w.fail()
	}
}

// list skips a list or a set. Its first byte has the type of the items in the lower four bits. The
// upper four bits have their number, or 15 if the number follows as a varint.
func (w *thriftWalk) list(depth int) {
	head := w.byte()
	n := uint64(head >> 4)
	if n == 15 {
		n = w.uvarint()
	}
	if n > uint64(w.items) || depth == 0 {
		w.fail()
		return
	}
	w.items -= int(n)
	for range n {
		if w.bad {
			return
		}
		w.value(head&15, depth-1)
	}
}
