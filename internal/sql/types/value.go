package types

import (
	"fmt"

	"juno"
)

// Class is a storage class of the executor.
type Class uint8

// The storage classes.
const (
	Null Class = iota
	Integer
	Float
	String
	Blob
)

// Value is a value in the representation of its type. The zero Value is NULL.
type Value struct {
	Class Class
	Int   int64
	Float float64
	Text  string // for a String or a Blob
}

// JSONText in the Int of a String marks a text that SQLite's JSON functions embed without quotes.
const JSONText = 1

// IsNull reports whether v is NULL.
func (v Value) IsNull() bool { return v.Class == Null }

// Int returns a value of class Integer.
func Int(n int64) Value { return Value{Class: Integer, Int: n} }

// Real returns a value of class Float.
func Real(x float64) Value { return Value{Class: Float, Float: x} }

// Str returns a value of class String.
func Str(s string) Value { return Value{Class: String, Text: s} }

// Bytes returns a value of class Blob.
func Bytes(s string) Value { return Value{Class: Blob, Text: s} }

// Boolean returns a value of type Bool.
func Boolean(b bool) Value {
	if b {
		return Int(1)
	}
	return Int(0)
}

// TextBytesMax bounds one value.
const TextBytesMax = 8 << 20

// FeatureNotSupported is the SQLSTATE with which Juno refuses a feature that it lacks.
const FeatureNotSupported = "0A000"

// Errorf returns an error with a SQLSTATE. The caller may set its hint and offset.
func Errorf(code, format string, args ...any) *juno.QueryError {
	return &juno.QueryError{Message: fmt.Sprintf(format, args...), Offset: -1, Code: code}
}

// Unsupported returns the error "… is not supported".
func Unsupported(format string, args ...any) *juno.QueryError {
	return Errorf(FeatureNotSupported, format+" is not supported", args...)
}
