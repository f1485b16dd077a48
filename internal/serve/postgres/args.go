package postgres

import (
	"bytes"
	"errors"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/command/syntax"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// parameter describes a parameter of a statement, such as $1.
type parameter struct {
	// oid is the type that is reported to the client, or 0 until it is known.
	oid uint32
	// written is true for a parameter of an INSERT or a CALL, and for a column of COPY FROM. Its
	// value goes into a command, and so must have the right kind. A query gets most arguments as
	// text, together with their declared types.
	written bool
	called  bool // it is an argument of a CALL
	limit   bool // it is a limit of an account, and so can be the text "none"; see isLimit
}

// isLimit reports whether parameter i of a write gives a limit, such as a max. These are the only
// amounts in the table accounts.
func isLimit(w *juno.Write, i int) bool {
	return w.Into == "accounts" && w.Parameters[i] == juno.Exact
}

// take gives a parameter the PostgreSQL type for a kind of value, unless it has a type already or
// the kind is unknown (juno.Null).
func (p *parameter) take(kind juno.ValueKind) {
	if p.oid == 0 && kind != juno.Null {
		p.oid = catalog.TypeOf(kind)
	}
}

// typeNames returns the names of the types, separated by commas, for query.Settings.Parameters. An
// unknown type gets an empty name. A type that Juno lacks, a pseudo-type (category P), and
// types.Dynamic, whose values may have any type, become text.
func typeNames(oids []uint32) string {
	names := make([]string, len(oids))
	for i, oid := range oids {
		if t := types.Type(oid); t != 0 && t != types.Unknown {
			if names[i] = t.Name(); names[i] == "" || t.Category() == 'P' || t == types.Dynamic {
				names[i] = types.Text.Name()
			}
		}
	}
	return strings.TrimRight(strings.Join(names, ","), ",")
}

// read decodes an argument. Nil data is NULL. The dates of a write are read in env.
func (p *parameter) read(data []byte, format int16, env *types.Env) (v juno.Value, err error) {
	t, text := types.Type(p.oid), ""
	switch {
	case data == nil:
		return v, nil
	case format == pgproto3.TextFormat:
		text = string(data)
	case format != pgproto3.BinaryFormat:
		return v, fail("08P01", "format %d: want 0 or 1", format)
	case t == types.Bytea:
		return juno.BytesValue(bytes.Clone(data)), nil
	default:
		if text, err = textOfBinary(t, data); err != nil {
			return v, err
		}
	}
	// Most arguments are passed on as text, which the SQL engine converts to the declared type. The
	// exceptions are a bytea, a ratio such as 1%3, which is no valid numeric, and the numbers,
	// booleans and dates of a write. A binary date in a CALL becomes midnight in UTC.
	switch {
	case !p.written && (!utf8.ValidString(text) || strings.IndexByte(text, 0) >= 0):
		return v, fail("22021", `invalid byte sequence for encoding "UTF8" in an argument`)
	case p.limit && text == "none":
	case t == types.Numeric && (p.written || strings.Contains(text, "%")):
		return readAmount(text)
	case t == types.Date && p.called && format == pgproto3.BinaryFormat:
		if day, err := time.Parse(time.DateOnly, text); err == nil { // it is no infinity
			return juno.TimeValue(juno.Millis(day.UnixMilli())), nil
		}
	case t == types.Bytea, p.written && (t == types.Date || t.Category() == 'N' || t == types.Bool):
		return readValue(t, text, env)
	}
	return juno.TextValue(text), nil
}

// inputEnv returns the environment in which the session reads arguments. An ambiguous date adds a
// warning to ambiguous, unless that is nil.
func (s settings) inputEnv(ambiguous *types.Warnings) *types.Env {
	env := *utc
	env.DateOrder, env.Warnings = s.dateOrder, ambiguous
	return &env
}

// readMemory estimates the memory that read takes for a moment, besides some copies of the data.
// Only an array in binary format needs any. Each of its elements has at least four bytes of data.
func (p *parameter) readMemory(data []byte, format int16) int {
	if format != pgproto3.BinaryFormat || types.Type(p.oid).Element() == 0 {
		return 0
	}
	return itemBytes * min(len(data)/4, arrayBytesMax)
}

// readValue parses the text form of a type, and returns the ledger's value for it. The name of a
// catalog object, as in a regclass, stays text.
func readValue(t types.Type, text string, env *types.Env) (juno.Value, error) {
	if catalog.IsObject(uint32(t)) {
		return juno.TextValue(text), nil
	}
	v, err := env.Input(t, text)
	if t == types.Bytea {
		return juno.BytesValue([]byte(v.Text)), err
	}
	return juno.Value{Kind: schema.KindOf(t), Integer: v.Int, Float: v.Float, Text: v.Text}, err
}

// readAmount reads a number in the forms of PostgreSQL's numeric, or a ratio such as 1%3.
func readAmount(text string) (juno.Value, error) {
	plain, err := syntax.PlainNumber(text)
	if errors.Is(err, syntax.ErrNumber) {
		plain, err = strings.TrimSpace(text), nil
	}
	var a juno.Amount
	if err == nil {
		a, err = juno.ParseAmount(plain)
	}
	switch {
	case errors.Is(err, syntax.ErrExponent), errors.Is(err, juno.ErrAmountRange):
		return juno.Value{}, fail("22003", "%.60q is out of range for an amount", text)
	case err != nil:
		return juno.Value{}, fail("22P02", "invalid argument of type amount: %.60q", text)
	}
	return juno.AmountValue(a), nil
}
