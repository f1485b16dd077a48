package vector

import (
	"cmp"
	"encoding/binary"
	"math"
	"strings"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/command/journal"
	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// valueOf returns the value that an integer stands for in a counted column. scale applies to
// amounts only.
func valueOf(c columns.Column, n int64, scale int) types.Value {
	switch c {
	case columns.Amount:
		return types.Str(numbers.NewDecimal(n, scale).Trim().String())
	case columns.CommittedAt:
		return types.Str(juno.Millis(n).String())
	case columns.Date:
		return types.Str(journal.Date(n).String())
	}
	return types.Int(n)
}

// textOf returns a text as the tables show it: the empty text is NULL.
func textOf(s string) types.Value {
	if s == "" {
		return types.Value{}
	}
	return types.Str(s)
}

// text returns a text of the chunk, which is valid until the next block is read.
func (w *worker) text(c columns.Column, r row) string {
	return stringOf(w.texts[c].At(int(r)))
}

// column compiles the reading of a column.
func (w *worker) column(c columns.Column) scalar {
	switch {
	case c >= firstCell:
		return func(r row) types.Value {
			cells := w.cellsOf(c)
			return cells.Values[cells.Codes[r]]
		}
	case coded.Has(c):
		d := w.scan.Dictionary(c)
		return func(r row) types.Value { return textOf(d.Text(w.codes[c][r])) }
	case c == columns.TagValue: // which is never NULL
		return func(r row) types.Value { return types.Str(w.text(c, r)) }
	case textual.Has(c):
		return func(r row) types.Value { return textOf(w.text(c, r)) }
	// A link is the log index of another entry, or 0 for NULL.
	case columns.Links.Has(c):
		return func(r row) (v types.Value) {
			if n := w.ints[c][r]; n != 0 {
				v = types.Int(n)
			}
			return v
		}
	}
	// The column is counted. Formatting a value is costly, so the previous one is reused if it
	// repeats. Backdated entries make dates alternate, so more of those are kept.
	type formatted struct {
		value types.Value
		n     int64
		scale int
	}
	const recentDates = 128 // a power of two
	recent := grown[formatted](w, nil, max(1, recentDates*oneIf(c == columns.Date)))
	return func(r row) types.Value {
		if c == columns.Amount && w.isExact(r) {
			return types.Str(w.exact[r].String())
		}
		n := w.ints[c][r]
		last := &recent[int(n)&(len(recent)-1)]
		if n != last.n || w.scale != last.scale || last.value.IsNull() {
			*last = formatted{valueOf(c, n, w.scale), n, w.scale}
		}
		return last.value
	}
}

// compare orders two values of a type that are not NULL. It gives up if their classes differ.
func (w *worker) compare(t types.Type, a, b types.Value) int {
	if a.Class != b.Class {
		check(errClass)
	}
	return w.env.Compare(t, a, b)
}

// kept returns a copy of a value that stays valid after its block.
func kept(v types.Value) types.Value {
	v.Text = strings.Clone(v.Text)
	return v
}

// datum is a value, or the integer that stands for it in a counted column, which is faster to
// compare. The zero datum is NULL.
type datum struct {
	value   types.Value
	n       int64
	scale   uint8
	counted bool
}

func (d *datum) isNull() bool { return !d.counted && d.value.IsNull() }

// ranking computes and compares the values of an expression.
type ranking struct {
	w       *worker
	t       types.Type
	column  columns.Column
	counted bool // whether the expression is that column, and it is counted
	value   scalar
}

func (w *worker) newRanking(e *tree.Expr) ranking {
	c, bare := columnOf(e)
	if c >= firstCell { // the chunk's arrays have no place for it
		c, bare = 0, false
	}
	return ranking{w: w, t: e.Type, column: c, counted: bare && counted.Has(c), value: w.scalar(e)}
}

// scale returns the scale of the column's integers in the chunk.
func (k *ranking) scale() uint8 {
	if k.column == columns.Amount {
		return uint8(k.w.scale)
	}
	return 0
}

// isCounted reports whether all rows of the chunk have an integer that stands for their value.
func (k *ranking) isCounted() bool {
	return k.counted && (k.column != columns.Amount || len(k.w.exact) == 0)
}

// read sets d to the value of a row, as an integer if the row has one.
func (k *ranking) read(r row, d *datum) {
	if k.counted && (k.column != columns.Amount || !k.w.isExact(r)) {
		*d = datum{n: k.w.ints[k.column][r], scale: k.scale(), counted: true}
	} else {
		*d = datum{value: k.value(r)}
	}
}

func (k *ranking) valueOf(d *datum) types.Value {
	if d.counted {
		return valueOf(k.column, d.n, int(d.scale))
	}
	return d.value
}

// compare orders two data that are not NULL.
func (k *ranking) compare(a, b *datum) int {
	switch {
	case !a.counted || !b.counted:
		return k.w.compare(k.t, k.valueOf(a), k.valueOf(b))
	case a.scale == b.scale:
		return cmp.Compare(a.n, b.n)
	}
	return numbers.NewDecimal(a.n, int(a.scale)).Cmp(numbers.NewDecimal(b.n, int(b.scale)))
}

// limits returns the bounds that a summary gives for a counted column.
func limits(c columns.Column, s *columns.Summary) (low, high datum) {
	if c == columns.Amount {
		return datum{value: types.Str(s.AmountMin.String())},
			datum{value: types.Str(s.AmountMax.String())}
	}
	first, last := span(c)
	return datum{n: max(first, s.Min[c]), counted: true},
		datum{n: min(last, s.Max[c]), counted: true}
}

// appendValue appends the class of a value, and then a varint or its text.
func appendValue(b []byte, v types.Value) []byte {
	b = append(b, byte(v.Class))
	switch v.Class {
	case types.Integer:
		return binary.AppendVarint(b, v.Int)
	case types.Float:
		return binary.AppendVarint(b, int64(math.Float64bits(v.Float)))
	}
	return append(b, v.Text...)
}

// parseValue is the inverse of appendValue. A text shares the memory of the argument.
func parseValue(s string) types.Value {
	class := types.Class(s[0])
	if class != types.Integer && class != types.Float {
		return types.Value{Class: class, Text: s[1:]}
	}
	n, _ := binary.Varint([]byte(s[1:]))
	if class == types.Float {
		return types.Real(math.Float64frombits(uint64(n)))
	}
	return types.Int(n)
}

// stringOf returns a string that shares the memory of b.
func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }
