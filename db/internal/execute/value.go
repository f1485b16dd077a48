package execute

import (
	"math"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"juno/internal/command/journal"
	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// value is a SQL value in two words. It is NULL if p is nil. If p points into the array tags, its
// offset there is the value's tag, which says whether n is a decimal, an integer, a date or a
// float, or else that the value is the empty text. Otherwise p is the beginning of an immutable
// text, and n its length and flags. A boolean is the integer 0 or 1.
type value struct {
	p *byte
	n int64
}

// These are the tags. The tags from 0 to 18, below tagInteger, are the scales of decimals: 1.50 has
// the tag 2, and n is 150.
const (
	tagInteger = 19 + iota
	tagDate    // n is a journal.Date
	tagFloat
	tagText // the empty text; all other texts have greater tags
)

// These are the flags of a text. They are in n, above the 32 bits of the length.
const (
	flagShift = 32
	blobFlag  = 1 << flagShift
	jsonFlag  = 2 << flagShift // see types.JSONText
	errorFlag = 4 << flagShift // see errorValue
)

const valueBytes = int(unsafe.Sizeof(value{}))

// tags provides the addresses that stand for the tags, and that no text in memory can have.
var tags [tagText + 1]byte

// tag returns the offset of p in tags. For NULL and for a text that is not empty, the result is
// greater than tagText.
func (v value) tag() uintptr {
	return uintptr(unsafe.Pointer(v.p)) - uintptr(unsafe.Pointer(&tags))
}

func (v value) isNull() bool    { return v.p == nil }
func (v value) isDecimal() bool { return v.tag() < tagInteger }
func (v value) isInteger() bool { return v.p == &tags[tagInteger] }
func (v value) isText() bool    { return v.p != nil && v.tag() >= tagText }
func (v value) isBlob() bool    { return v.isText() && v.n&blobFlag != 0 }
func (v value) isError() bool   { return v.n&errorFlag != 0 && v.isText() }
func (v value) isTrue() bool    { return v.n != 0 }
func (v value) text() string    { return unsafe.String(v.p, uint32(v.n)) }
func (v value) float() float64  { return math.Float64frombits(uint64(v.n)) }

// size returns the bytes of a text, and 0 for other values.
func (v value) size() int {
	if v.tag() < tagText {
		return 0
	}
	return int(uint32(v.n))
}

// isZero reports whether a number is zero or NULL.
func (v value) isZero() bool {
	if v.tag() < tagFloat {
		return v.n == 0
	}
	exported := v.export()
	return types.IsZero(&exported)
}

func integer(n int64) value { return value{&tags[tagInteger], n} }
func float(x float64) value { return value{&tags[tagFloat], int64(math.Float64bits(x))} }

func boolean(b bool) value {
	if b {
		return integer(1)
	}
	return integer(0)
}

func text(s string) value {
	if s == "" {
		return value{&tags[tagText], 0}
	}
	return value{unsafe.StringData(s), int64(len(s))}
}

func blob(s string) value { return value{text(s).p, int64(len(s)) | blobFlag} }

// stringOf returns bytes as a string without a copy.
func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// cloned returns a value that shares no memory with another.
func (v value) cloned() value {
	if v.size() > 0 {
		v.p = unsafe.StringData(strings.Clone(v.text()))
	}
	return v
}

// identical reports whether two values are equal and also look the same. For example, 1.0 and 1.00
// are not identical.
func identical(a, b value) bool {
	return a.n == b.n && (a.p == b.p || a.isText() && b.isText() && a.text() == b.text())
}

// valueOf converts a types.Value of the SQL type t. Numerics and dates arrive as texts, and become
// numbers where possible.
func valueOf(v types.Value, t types.Type) value {
	switch {
	case v.Class == types.Null:
		return value{}
	case v.Class == types.Integer && t == types.Numeric:
		return parseDecimal(strconv.FormatInt(v.Int, 10))
	case v.Class == types.Integer:
		return integer(v.Int)
	case v.Class == types.Float:
		return float(v.Float)
	case v.Class == types.Blob:
		return blob(v.Text)
	case t == types.Numeric:
		return parseDecimal(v.Text)
	case t == types.Date:
		return parseDate(v.Text)
	case v.Int == types.JSONText:
		return value{text(v.Text).p, int64(len(v.Text)) | jsonFlag}
	}
	return text(v.Text)
}

// parseDate converts the text of a date. Anything but YYYY-MM-DD, such as infinity, stays a text.
func parseDate(s string) value {
	if len(s) != len(time.DateOnly) || s[4] != '-' || s[7] != '-' {
		return text(s)
	}
	n := int64(0)
	for _, i := range [...]int{0, 1, 2, 3, 5, 6, 8, 9} {
		n = 10*n + int64(s[i]-'0')
	}
	return value{&tags[tagDate], n}
}

// export is the inverse of valueOf, except that it drops the mark types.JSONText.
func (v value) export() types.Value {
	switch tag := v.tag(); {
	case v.p == nil:
		return types.Value{}
	case tag < tagInteger:
		return types.Str(numbers.NewDecimal(v.n, int(tag)).String())
	case tag == tagInteger:
		return types.Int(v.n)
	case tag == tagDate:
		return types.Str(journal.Date(v.n).String())
	case tag == tagFloat:
		return types.Real(v.float())
	case v.n&blobFlag != 0:
		return types.Bytes(v.text())
	}
	return types.Str(v.text())
}

// export is like value.export, but puts the texts of numbers and dates into the arena, to save
// allocations.
func (a *arena) export(v value) types.Value {
	tag := v.tag()
	if tag >= tagInteger && tag != tagDate {
		return v.export()
	}
	// The digits are written from right to left, at least least of them. If bit i of places is set,
	// a separator stands to the left of the last i digits.
	least, separator, places := int(tag)+1, byte('.'), 1<<tag&^1
	if tag == tagDate {
		least, separator, places = 8, '-', 1<<2|1<<4
	}
	var b [24]byte
	at := len(b)
	for n, i := uint64(max(v.n, -v.n)), 0; n > 0 || i < least; n, i = n/10, i+1 {
		if places>>i&1 != 0 {
			at--
			b[at] = separator
		}
		at--
		b[at] = '0' + byte(n%10)
	}
	if v.n < 0 {
		at--
		b[at] = '-'
	}
	return types.Str(a.copy(stringOf(b[at:])))
}
