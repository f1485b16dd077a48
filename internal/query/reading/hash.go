// Package reading computes the hashes that a node signs for a query result (a juno.Reading), and
// builds query receipts. Read hash.go first.
//
// A reading has the hash of a question (text, row limit, index, arguments) and the hash of its
// answer (columns, rows). The protocol, the embedded ledger and the verifier all compute them here,
// so they cannot disagree. docs/internals/VERIFIERS.md specifies the bytes; in the comments, a
// number in parentheses is a size in bytes. The package checks no signature: package verify does.
package reading

import (
	"crypto/sha256"
	"encoding/binary"
	"hash"
	"math"

	"juno"
)

const (
	questionTag = "juno1/typed-query"
	rowsTag     = "juno1/rows"
)

// AppendQuestion appends the text (text), the row limit (uvarint) and the index (8) of a query.
func AppendQuestion(b []byte, text string, rowsMax int, at juno.Index) []byte {
	return juno.AppendU64(juno.AppendUvarint(juno.AppendText(b, text), uint64(rowsMax)), uint64(at))
}

// Asked returns the hash of a question.
func Asked(text string, rowsMax int, at juno.Index, args []juno.Arg) juno.Hash {
	return sha256.Sum256(AppendArgs(AppendQuestion([]byte(questionTag), text, rowsMax, at), args))
}

// Marker returns the command that represents a question in the log, given the hash from Asked. The
// ledger has no command for a query, so it observes an account that is named after the hash.
// Normally no such account exists, and all nodes refuse the command alike. Refused or not, it gets
// an index and changes no account.
func Marker(asked juno.Hash) string { return "ObserveAccount query-" + asked.String() }

// AppendArgs appends the arguments of a query: their number (uvarint), then for each its name
// (text, empty for a positional one), its kind (1) and its value. The value has one byte for a
// boolean, eight for an index or a time (milliseconds since 1970), and is otherwise encoded as in a
// cell.
func AppendArgs(b []byte, args []juno.Arg) []byte {
	b = juno.AppendUvarint(b, uint64(len(args)))
	for i := range args {
		b = juno.AppendText(b, args[i].Name)
		switch v := &args[i].Value; v.Kind {
		case juno.Boolean:
			b = append(b, byte(v.Kind), byte(v.Integer))
		case juno.LogIndex, juno.Instant:
			b = juno.AppendU64(append(b, byte(v.Kind)), uint64(v.Integer))
		default:
			b = AppendCell(b, v)
		}
	}
	return b
}

// AppendColumns appends the number of columns (uvarint), then for each its name (text) and kind
// (1).
func AppendColumns(b []byte, all []juno.Column) []byte {
	b = juno.AppendUvarint(b, uint64(len(all)))
	for _, c := range all {
		b = append(juno.AppendText(b, c.Name), byte(c.Kind))
	}
	return b
}

// AppendCell appends the kind of a value (1), which is at most juno.Blob, and then the value. An
// integer is eight bytes in two's complement, a float is eight bytes in IEEE 754, NULL has no
// bytes, and the other kinds have their length and bytes.
func AppendCell(b []byte, v *juno.Value) []byte {
	b = append(b, byte(v.Kind))
	switch v.Kind {
	case juno.Integer:
		return juno.AppendU64(b, uint64(v.Integer))
	case juno.Float:
		return juno.AppendU64(b, math.Float64bits(v.Float))
	case juno.Text, juno.Exact:
		return juno.AppendText(b, v.Text)
	case juno.Blob:
		return juno.AppendBytes(b, v.Blob)
	}
	return b
}

// Signed returns a copy of a value with only the fields that its kind uses. No hash covers the
// other fields.
func Signed(v juno.Value) juno.Value {
	s := juno.Value{Kind: v.Kind}
	switch v.Kind {
	case juno.Integer, juno.LogIndex, juno.Instant:
		s.Integer = v.Integer
	case juno.Boolean:
		s.Integer = int64(byte(v.Integer))
	case juno.Float:
		s.Float = v.Float
	case juno.Text, juno.Exact:
		s.Text = v.Text
	case juno.Blob:
		s.Blob = append([]byte{}, v.Blob...)
	}
	return s
}

// RowsHash computes the hash of a result row by row. It hashes "juno1/rows", the columns, then for
// each row the byte 1 and the cells, and finally the byte 0 and the number of rows (8).
type RowsHash struct {
	sum   hash.Hash
	count uint64
	b     []byte
}

// NewRowsHash begins the hash of a result with these columns.
func NewRowsHash(columns []juno.Column) RowsHash {
	h := RowsHash{sum: sha256.New()}
	_, _ = h.sum.Write(AppendColumns([]byte(rowsTag), columns)) // a hash never fails to write
	return h
}

// Add adds a row.
func (h *RowsHash) Add(row []juno.Value) {
	h.b = append(h.b[:0], 1)
	for i := range row {
		h.b = AppendCell(h.b, &row[i])
	}
	_, _ = h.sum.Write(h.b)
	h.count++
}

// Count returns the number of rows.
func (h *RowsHash) Count() uint64 { return h.count }

// Sum returns the hash. It may be called only once, and nothing may be added afterwards.
func (h *RowsHash) Sum() (s juno.Hash) {
	_, _ = h.sum.Write(binary.BigEndian.AppendUint64([]byte{0}, h.count))
	h.sum.Sum(s[:0])
	return s
}
