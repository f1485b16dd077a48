package sql

import "juno"

// The kind of every column is known before the first row, from its type. It is Null, "any", for
// a value out of JSON, for a mixture, and for NULL by itself.

// class is how the values of a column are stored and compared.
type class uint8

const (
	classAny     class = iota // anything: JSON, or a mixture
	classInteger              // INTEGER or NULL
	classText                 // TEXT or NULL
	classBlob                 // BLOB or NULL
	classExact                // an amount: canonical TEXT or NULL, never anything else
	classInstant              // a time: canonical TEXT or NULL
)

func (c class) String() string {
	return [...]string{"a value", "an integer", "a text", "a blob", "an amount", "a time"}[c]
}

// kind is the type of a column, or of an argument of a table-valued function.
type kind struct {
	class class
	date  bool // a text is an accounting date
	// as says what an integer stands for: juno.Boolean or juno.LogIndex, or juno.Null for a plain
	// number.
	as juno.ValueKind
}

var (
	kindInteger = kind{class: classInteger}
	kindBoolean = kind{class: classInteger, as: juno.Boolean}
	kindIndex   = kind{class: classInteger, as: juno.LogIndex}
	kindText    = kind{class: classText}
	kindExact   = kind{class: classExact}
	kindInstant = kind{class: classInstant}
	// kindMoment is the kind of an argument that names a moment: a log index or a time.
	kindMoment = kind{class: classAny}
)

// valueKind translates a class for the columns of an answer.
func (k kind) valueKind() juno.ValueKind {
	switch k.class {
	case classInteger:
		if k.as != juno.Null {
			return k.as
		}
		return juno.Integer
	case classText:
		return juno.Text
	case classInstant:
		return juno.Instant
	case classBlob:
		return juno.Blob
	case classExact:
		return juno.Exact
	}
	return juno.Null
}
