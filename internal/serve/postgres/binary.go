package postgres

import (
	"encoding/binary"
	"encoding/hex"
	"math"
	"strings"
	"time"

	"juno"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/builtin"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// This file writes cells in PostgreSQL's binary format.

// utc is the environment, with the time zone UTC, in which values are parsed and formatted if the
// session's settings do not matter.
var utc = builtin.NewEnv(types.Postgres)

// epoch is where PostgreSQL counts days and microseconds from.
var epoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

const (
	microsPerDay = 24 * 60 * 60 * 1_000_000
	jsonbVersion = 1
)

// These are types of columns of the catalog.
const (
	xidOID      = 28
	cidOID      = 29
	nodeTreeOID = 194
)

// appendBinary appends a cell in binary format.
func appendBinary(out []byte, c *column, v *juno.Value) ([]byte, error) {
	t := types.Type(c.oid)
	if c.oid == xidOID || c.oid == cidOID {
		t = types.Oid
	}
	var value types.Value
	// Strings are converted directly. So are integers, floats, decimals, blobs, dates and instants
	// that already have the representation of their column's type. Any other cell takes the slow
	// way in the default case: it is formatted as text, and parsed again.
	switch {
	case t.Category() == 'S' || t == types.JSON || t == types.Void || c.oid == nodeTreeOID:
		return appendText(out, c, v)
	case catalog.IsObject(c.oid) || t == types.Record || t.Element() == types.Record ||
		t.Name() == "":
		return out, fail("0A000", "column %s: its type has no binary format here", c.name).
			advise("Select " + c.name + "::text, or ask for the text format.")
	case v.Kind == juno.Integer && t != types.Numeric && t != types.Float4 && t != types.Float8:
		value = types.Int(v.Integer)
	case v.Kind == juno.Float && (t == types.Float4 || t == types.Float8):
		value = types.Real(v.Float)
	case v.Kind == juno.Blob:
		return append(out, v.Blob...), nil
	case v.Kind == juno.Exact && t == types.Numeric, v.Kind == juno.Text && t == types.Date:
		value = types.Str(v.Text)
	case t == types.Timestamptz && isInstant(v.Text):
		value = instantOf(v.Text)
	default:
		text, err := appendText(nil, c, v)
		if err == nil {
			value, err = utc.Input(t, string(text))
		}
		if err != nil {
			return out, err
		}
	}
	return appendValue(out, t, value)
}

// appendValue appends a value that is not NULL.
func appendValue(out []byte, t types.Type, v types.Value) ([]byte, error) {
	big := binary.BigEndian
	switch t {
	case types.Bool:
		return append(out, byte(v.Int&1)), nil
	case types.Int2:
		return big.AppendUint16(out, uint16(v.Int)), nil
	case types.Int4, types.Oid:
		return big.AppendUint32(out, uint32(v.Int)), nil
	case types.Int8, types.Time:
		return big.AppendUint64(out, uint64(v.Int)), nil
	case types.Float4:
		return big.AppendUint32(out, math.Float32bits(float32(v.Float))), nil
	case types.Float8:
		return big.AppendUint64(out, math.Float64bits(v.Float)), nil
	case types.Numeric:
		text, err := decimalText(v.Text)
		return appendNumeric(out, text), err
	case types.Date, types.Timestamp, types.Timestamptz:
		return appendTime(out, t, v)
	case types.Interval:
		i, err := times.IntervalOf(v)
		out = big.AppendUint32(big.AppendUint64(out, uint64(i.Micros)), uint32(i.Days))
		return big.AppendUint32(out, uint32(i.Months)), err
	case types.UUID:
		return hex.AppendDecode(out, []byte(strings.ReplaceAll(v.Text, "-", "")))
	case types.JSONB:
		out = append(out, jsonbVersion)
	// The type "char" is one byte, which is zero for the empty text.
	case types.Char:
		return append(out, (v.Text + "\x00")[0]), nil
	}
	if t.Element() != 0 {
		return appendArray(out, t, v)
	}
	return append(out, v.Text...), nil
}

// appendTime appends a date or a timestamp in the form that readTime reads.
func appendTime(out []byte, t types.Type, v types.Value) ([]byte, error) {
	at, infinite, err := times.ToTime(v)
	n, most := at.UnixMicro()-epoch.UnixMicro(), int64(math.MaxInt64)
	if t == types.Date {
		n, most = n/microsPerDay, math.MaxInt32
	}
	if infinite > 0 {
		n = most
	} else if infinite < 0 {
		n = -most - 1
	}
	if t == types.Date {
		return binary.BigEndian.AppendUint32(out, uint32(n)), err
	}
	return binary.BigEndian.AppendUint64(out, uint64(n)), err
}

// appendArray appends the number of dimensions, whether there is a NULL, the type of the elements,
// the length and lower bound of the dimension, and the elements with their lengths.
func appendArray(out []byte, t types.Type, v types.Value) ([]byte, error) {
	list, err := types.ParseList(v.Text)
	header := []int{1, 0, int(t.Element()), len(list.Items), list.Lower}
	// An empty array has no dimensions. The types int2vector and oidvector, for which the second
	// test fails, have one even then.
	if len(list.Items) == 0 && t.Element().Array() == t {
		header = []int{0, 0, int(t.Element())}
	}
	start := len(out)
	for _, n := range header {
		out = binary.BigEndian.AppendUint32(out, uint32(n))
	}
	for i := 0; i < len(list.Items) && err == nil; i++ {
		at := len(out)
		// Append the length -1, which means NULL. It is overwritten if the element has a value.
		if out = append(out, 0xff, 0xff, 0xff, 0xff); list.Items[i].Value.IsNull() {
			// This sets the second word of the header, which says that there is a NULL.
			out[start+7] = 1
			continue
		}
		out, err = appendValue(out, t.Element(), list.Items[i].Value)
		binary.BigEndian.PutUint32(out[at:], uint32(len(out)-at-4))
	}
	return out, err
}
