package postgres

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"math"
	"math/big"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgtype"

	"juno"
	"juno/internal/syntax"
	"juno/postgres/catalog"
)

// parameter is one of a statement.
type parameter struct {
	oid  uint32 // of its type, as the client is told
	kind juno.ValueKind
	// moment says that a time is a moment of the ledger, AS OF $1, and is not compared.
	moment bool
	array  bool // the value is a list, and the statement has a parameter for each element
}

// take gives a parameter the kind that the ledger wants, if the client has left it open.
func (p *parameter) take(kind juno.ValueKind) {
	if p.kind != juno.Null || kind == juno.Null {
		return
	}
	if p.kind, p.oid = kind, catalog.TypeOf(kind); p.array {
		p.oid = arrays[p.oid]
	}
}

// kinds are those of arguments whose type the client names. Any other type is a text.
var kinds = map[uint32]juno.ValueKind{
	0: juno.Null, catalog.Unknown: juno.Null, // the ledger says what it takes
	catalog.Bool: juno.Boolean, catalog.Bytea: juno.Blob, catalog.Numeric: juno.Exact,
	catalog.Int2: juno.Integer, catalog.Int4: juno.Integer, catalog.Int8: juno.Integer,
	catalog.Oid: juno.Integer, catalog.Float4: juno.Float, catalog.Float8: juno.Float,
	catalog.Timestamptz: juno.Instant, catalog.Timestamp: juno.Instant, catalog.Date: juno.Instant,
}

func kindOf(oid uint32) juno.ValueKind {
	if kind, known := kinds[oid]; known {
		return kind
	}
	return juno.Text
}

// read reads the value of an argument, nil for NULL.
func (p *parameter) read(data []byte, format int16) (juno.Value, error) {
	if data == nil {
		return juno.Value{}, nil
	}
	if format == pgproto3.TextFormat {
		return p.readText(string(data))
	}
	if format != pgproto3.BinaryFormat {
		return juno.Value{}, fail("08P01", "format %d: want 0 or 1", format)
	}
	return p.readBinary(data)
}

func (p *parameter) readText(text string) (v juno.Value, err error) {
	switch p.kind {
	case juno.Boolean:
		b, err := readBoolean(strings.TrimSpace(text))
		return juno.BooleanValue(b), err
	case juno.Integer, juno.LogIndex:
		n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
		if err != nil {
			return v, p.malformed(text)
		}
		return juno.IntegerValue(n), nil
	case juno.Exact:
		return p.readExact(text)
	case juno.Float:
		x, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
		if err != nil {
			return v, p.malformed(text)
		}
		return juno.FloatValue(x), nil
	case juno.Blob:
		b, err := readBytes(text)
		if err != nil {
			return v, p.malformed(text)
		}
		return juno.BytesValue(b), nil
	case juno.Instant:
		if p.moment {
			return p.readOther([]byte(text), pgproto3.TextFormat)
		}
		if p.oid == catalog.Date {
			return readDate(text)
		}
	}
	return juno.TextValue(text), nil // a time, too: the ledger reads it where it compares it
}

// readExact reads a number in the forms of PostgreSQL's numeric, or a ratio such as 1%3.
func (p *parameter) readExact(text string) (juno.Value, error) {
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
		return juno.Value{}, p.malformed(text)
	}
	return juno.AmountValue(a), nil
}

// readDate reads an argument of the type date. A time or a zone after the day does not count.
func readDate(text string) (juno.Value, error) {
	day := strings.TrimSpace(text)
	if i := strings.IndexAny(day, " T"); i >= 0 {
		day = day[:i]
	}
	t, err := time.Parse("2006-1-2", day)
	if err != nil {
		return juno.Value{}, fail("22007", "invalid input syntax for type date: %.60q", text)
	}
	return juno.TextValue(t.Format(time.DateOnly)), nil
}

func (p *parameter) malformed(text string) error {
	if kind := p.kind; kind != juno.Null {
		return fail("22P02", "invalid argument of type %s: %.60q", kind, text)
	}
	return fail("22P02", "invalid argument: %.60q", text)
}

// readBytes reads bytes as PostgreSQL writes them: \x and hexadecimal digits, or as a text with
// octal escapes.
func readBytes(text string) ([]byte, error) {
	if digits, found := strings.CutPrefix(text, `\x`); found {
		return hex.DecodeString(digits)
	}
	var out []byte
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] != '\\':
			out = append(out, text[i])
		case strings.HasPrefix(text[i+1:], `\`):
			out = append(out, '\\')
			i++
		case len(text) < i+4:
			return nil, strconv.ErrSyntax
		default:
			b, err := strconv.ParseUint(text[i+1:i+4], 8, 8)
			if err != nil {
				return nil, err
			}
			out = append(out, byte(b))
			i += 3
		}
	}
	return out, nil
}

func (p *parameter) readBinary(data []byte) (v juno.Value, err error) {
	if p.oid == catalog.Numeric && len(data) > numericBytesMax {
		return v, fail("22003", "the argument is no amount of at most 512 bits")
	}
	size, fixed := sizes[p.oid]
	if fixed && p.oid != catalog.Name && len(data) != int(size) {
		return v, fail("22P03", "argument of %d bytes: its type has %d", len(data), size)
	}
	switch p.oid {
	case catalog.Bool:
		return juno.BooleanValue(data[0] != 0), nil
	case catalog.Int2:
		return juno.IntegerValue(int64(int16(binary.BigEndian.Uint16(data)))), nil
	case catalog.Int4:
		return juno.IntegerValue(int64(int32(binary.BigEndian.Uint32(data)))), nil
	case catalog.Oid:
		return juno.IntegerValue(int64(binary.BigEndian.Uint32(data))), nil
	case catalog.Int8:
		return juno.IntegerValue(int64(binary.BigEndian.Uint64(data))), nil
	case catalog.Float4:
		x := math.Float32frombits(binary.BigEndian.Uint32(data))
		return juno.FloatValue(float64(x)), nil
	case catalog.Float8:
		return juno.FloatValue(math.Float64frombits(binary.BigEndian.Uint64(data))), nil
	case catalog.Bytea:
		return juno.BytesValue(append([]byte{}, data...)), nil
	case catalog.Text, catalog.Varchar, catalog.Bpchar, catalog.Name, catalog.JSON, catalog.Char,
		catalog.Unknown:
		return juno.TextValue(string(data)), nil
	}
	return p.readOther(data, pgproto3.BinaryFormat)
}

// readOther reads what is not worth code of its own.
func (p *parameter) readOther(data []byte, format int16) (v juno.Value, err error) {
	value, err := decode(p.oid, data, format)
	if err != nil {
		return v, err
	}
	return p.valueOf(value)
}

// instant returns a time. What is finer than the ledger's milliseconds is kept where it is
// compared, so that < and <= differ there as they should.
func (p *parameter) instant(t time.Time) juno.Value {
	if p.moment || t.Nanosecond()%int(time.Millisecond) == 0 {
		return juno.TimeValue(juno.Millis(t.UnixMilli()))
	}
	return juno.TextValue(t.UTC().Format(time.RFC3339Nano))
}

// numericBytesMax is more than any amount takes, so that no number is read that is far longer.
const numericBytesMax = 256

// placesMax is more than any amount has.
const placesMax = 200

func exactOf(n *pgtype.Numeric) (v juno.Value, err error) {
	if n.NaN || n.InfinityModifier != pgtype.Finite || n.Exp > placesMax || n.Exp < -placesMax ||
		n.Int.BitLen() > 4*placesMax {
		return v, fail("22003", "the argument is no amount of at most 512 bits")
	}
	power := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(max(n.Exp, -n.Exp))), nil)
	r := new(big.Rat).SetInt(n.Int)
	if n.Exp < 0 {
		r.Quo(r, new(big.Rat).SetInt(power))
	} else {
		r.Mul(r, new(big.Rat).SetInt(power))
	}
	a, err := juno.AmountFromRat(r)
	if err != nil {
		return v, fail("22003", "the argument is no amount: %v", err)
	}
	return juno.AmountValue(a), nil
}
