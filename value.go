package juno

import (
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// ValueKind is the type of a cell or a column of a query result, or of an argument.
type ValueKind uint8

// The kinds of values. Amounts are a kind of their own, so that a program can align them as numbers
// without converting them to floating point. A cell has one of the kinds up to Blob. A column or an
// argument may also have one of the more specific kinds after it; see ValueKind.Cells. The numbers
// are part of the protocol.
const (
	Null ValueKind = iota // of a column: any kind, or not known
	Integer
	Text
	Exact // an exact amount, in its canonical text: "12.5" or "1%3"
	Float // inexact, such as the result of the SQL function approx
	Blob
	Boolean  // 0 or 1; cells are Integer
	LogIndex // an index of the log; cells are Integer
	Instant  // a time; cells are Text, as Millis.String prints it
)

var valueKindNames = [...]string{
	"any", "integer", "text", "amount", "real", "bytes", "boolean", "index", "time",
}

// Valid reports whether this program knows the kind.
func (k ValueKind) Valid() bool { return int(k) < len(valueKindNames) }

// String returns "integer", "text", "amount", "real", "bytes", "boolean", "index", "time", or "any"
// for Null.
func (k ValueKind) String() string {
	if k.Valid() {
		return valueKindNames[k]
	}
	return fmt.Sprintf("kind(%d)", uint8(k))
}

// ParseValueKind reads what ValueKind.String prints.
func ParseValueKind(s string) (ValueKind, error) {
	for k, name := range valueKindNames {
		if s == name {
			return ValueKind(k), nil
		}
	}
	return Null, fmt.Errorf("kind %.40q: want one of %q", s, valueKindNames)
}

// Cells returns the kind that the cells of a column of kind k have, where they are not NULL. It is
// Null for a column of any kind.
func (k ValueKind) Cells() ValueKind {
	switch k {
	case Boolean, LogIndex:
		return Integer
	case Instant:
		return Text
	}
	return k
}

// Value is one cell of a query result, or the value of an argument. The zero Value is SQL NULL.
type Value struct {
	Kind    ValueKind
	Integer int64 // Integer, Boolean (0 or 1), LogIndex and Instant (milliseconds since 1970)
	Float   float64
	Text    string // Text and Exact
	Blob    []byte
}

// IntegerValue returns an integer.
func IntegerValue(n int64) Value { return Value{Kind: Integer, Integer: n} }

// TextValue returns a text.
func TextValue(s string) Value { return Value{Kind: Text, Text: s} }

// AmountValue returns an exact amount.
func AmountValue(a Amount) Value { return Value{Kind: Exact, Text: a.String()} }

// FloatValue returns a floating-point number, which is inexact, unlike an amount.
func FloatValue(x float64) Value { return Value{Kind: Float, Float: x} }

// BytesValue returns bytes, which it does not copy.
func BytesValue(b []byte) Value { return Value{Kind: Blob, Blob: b} }

// BooleanValue returns true or false, as an argument.
func BooleanValue(b bool) Value {
	v := Value{Kind: Boolean}
	if b {
		v.Integer = 1
	}
	return v
}

// IndexValue returns an index of the log, as an argument.
func IndexValue(i Index) Value { return Value{Kind: LogIndex, Integer: int64(i)} }

// TimeValue returns a time, as an argument.
func TimeValue(m Millis) Value { return Value{Kind: Instant, Integer: int64(m)} }

// Plain returns a cell as text for programs, without escaping or rounding. Bytes are hexadecimal,
// and NULL is empty.
func (v Value) Plain() string {
	switch v.Kind {
	case Integer:
		return strconv.FormatInt(v.Integer, 10)
	case Float:
		return floatText(v.Float)
	case Blob:
		return hex.EncodeToString(v.Blob)
	case Text, Exact:
		return v.Text
	}
	return ""
}

// Between these bounds a float is shown without an exponent.
const (
	floatPlainMin = 1e-5
	floatPlainMax = 1e15
)

// floatText prints the shortest text that reads back as the same number, and gives a finite number
// a point or an exponent, so that it is not taken for one of the exact numbers.
func floatText(f float64) string {
	if a := math.Abs(f); a != 0 && (a < floatPlainMin || a >= floatPlainMax) {
		return strconv.FormatFloat(f, 'g', -1, 64)
	}
	s := strconv.FormatFloat(f, 'f', -1, 64)
	if strings.ContainsAny(s, ".NI") { // NaN, +Inf
		return s
	}
	return s + ".0"
}

// checkArg returns an error unless the value can be bound to a parameter.
func (v *Value) checkArg() error {
	switch v.Kind {
	case Null, Integer, Blob:
		return nil
	case Text:
		if !utf8.ValidString(v.Text) {
			return errors.New("the text is not UTF-8: give bytes")
		}
		if strings.IndexByte(v.Text, 0) >= 0 {
			return errors.New("the text has a zero byte: give bytes")
		}
		return nil
	case Exact:
		a, err := ParseAmount(v.Text)
		if err == nil && a.String() != v.Text {
			err = fmt.Errorf("amount %.80q: want its canonical text, %s", v.Text, a)
		}
		return err
	case Float: // SQLite would turn a NaN into NULL
		if math.IsNaN(v.Float) || math.IsInf(v.Float, 0) {
			return fmt.Errorf("%v is not a finite number", v.Float)
		}
		return nil
	case Boolean:
		if v.Integer != 0 && v.Integer != 1 {
			return fmt.Errorf("a boolean is 0 or 1, not %d", v.Integer)
		}
		return nil
	case LogIndex:
		if v.Integer < 0 {
			return fmt.Errorf("index %d is not in [0, 2^63)", uint64(v.Integer))
		}
		return nil
	case Instant:
		if m, err := ParseMillis(Millis(v.Integer).String()); err != nil || int64(m) != v.Integer {
			return fmt.Errorf("time %d is not in the years 0 to 9999", v.Integer)
		}
		return nil
	}
	return fmt.Errorf("unknown %s", v.Kind)
}

// ParseValue reads the text of a value: a number, an amount, hexadecimal digits of bytes, true or
// false, the number of an entry, a time. NULL has no text.
func ParseValue(kind ValueKind, text string) (v Value, err error) {
	switch kind {
	case Null:
		if text != "" {
			err = fmt.Errorf("null has no value, %.60q", text)
		}
	case Integer:
		if v.Integer, err = strconv.ParseInt(text, 10, 64); err != nil {
			err = fmt.Errorf("%.60q: want a whole number of at most 64 bits", text)
		}
	case Exact:
		var a Amount
		a, err = ParseAmount(text)
		v.Text = a.String()
	case Float:
		if v.Float, err = strconv.ParseFloat(text, 64); err != nil {
			err = fmt.Errorf("%.60q: want a number", text)
		}
	case Blob:
		if v.Blob, err = hex.DecodeString(text); err != nil {
			err = fmt.Errorf("%.60q: want hexadecimal digits", text)
		}
	case Boolean:
		if text != "true" && text != "false" {
			err = fmt.Errorf("%.60q: want true or false", text)
		}
		v = BooleanValue(text == "true")
	case LogIndex:
		var n uint64
		n, err = strconv.ParseUint(strings.ReplaceAll(text, ",", ""), 10, 63)
		if v.Integer = int64(n); err != nil || n == 0 {
			err = fmt.Errorf("%.60q: want a whole number from 1", text)
		}
	case Instant:
		var m Millis
		m, err = ParseMillis(text)
		v.Integer = int64(m)
	default:
		v.Text = text
	}
	v.Kind = kind
	if err == nil {
		err = CheckArgs(Args(v))
	}
	return v, err
}
