package postgres

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/numbers"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// column is a result column, with the type and format in which the client gets it.
type column struct {
	name   string
	oid    uint32 // of its type
	binary bool
	// zone is the time zone in which a timestamptz is shown. It is nil for UTC.
	zone *types.Env
	iso  bool // it has intervals, which are shown in ISO 8601
}

// columnsOf gives the ledger's columns PostgreSQL's types. A column gets its type from oids, such
// as int4 for a cast, if that fits its kind. Otherwise it gets the default type of its kind. exact
// is the setting juno.exact; if it is "text", amounts are sent as text.
func columnsOf(columns []juno.Column, oids []uint32, exact string) []column {
	all := make([]column, len(columns))
	for i, c := range columns {
		all[i] = column{name: c.Name, oid: catalog.TypeOf(c.Kind)}
		if len(oids) == len(columns) && describes(oids[i], c.Kind) {
			all[i].oid = oids[i]
		}
		if c.Kind == juno.Exact && exact == exactText {
			all[i].oid = catalog.Text
		}
	}
	return all
}

// describes reports whether cells of the given kind can be sent as the type oid.
func describes(oid uint32, kind juno.ValueKind) bool {
	if kind == juno.LogIndex {
		kind = juno.Integer
	}
	return oid != 0 && schema.KindOf(types.Type(oid)) == kind
}

// sizes has the length in bytes of the common fixed-length types. Any other type, such as xid, is
// described to the client as having a variable length.
var sizes = map[uint32]int16{
	catalog.Bool: 1, catalog.Char: 1, catalog.Int2: 2, catalog.Int4: 4, catalog.Int8: 8,
	catalog.Oid: 4, catalog.Float4: 4, catalog.Float8: 8, catalog.Timestamptz: 8,
	catalog.Timestamp: 8, catalog.Date: 4, catalog.Name: 64, catalog.Regproc: 4,
	catalog.Regclass: 4, catalog.Regtype: 4, catalog.UUID: 16, catalog.Time: 8,
	catalog.Interval: 16, uint32(types.Regnamespace): 4, uint32(types.Regrole): 4,
	uint32(types.Regprocedure): 4, uint32(types.Regoperator): 4,
}

// describe returns the RowDescription message for the columns.
func describe(columns []column) *pgproto3.RowDescription {
	m := &pgproto3.RowDescription{Fields: make([]pgproto3.FieldDescription, len(columns))}
	for i, c := range columns {
		size, fixed := sizes[c.oid]
		if !fixed {
			size = -1
		}
		m.Fields[i] = pgproto3.FieldDescription{
			Name: []byte(strings.ReplaceAll(c.name, "\x00", "")), DataTypeOID: c.oid,
			DataTypeSize: size, TypeModifier: -1, Format: c.format(),
		}
	}
	return m
}

// plain reports whether the column has one of five common types whose text form never needs
// escaping in a tab-separated COPY.
func (c *column) plain() bool {
	switch c.oid {
	case catalog.Bool, catalog.Int8, catalog.Numeric, catalog.Float8, catalog.Timestamptz:
		return true
	}
	return false
}

func (c *column) format() int16 {
	if c.binary {
		return pgproto3.BinaryFormat
	}
	return pgproto3.TextFormat
}

// appendRow appends the DataRow message of a row. After an error, out is returned as it was.
func appendRow(out []byte, columns []column, row []juno.Value) ([]byte, error) {
	start := len(out)
	out = append(out, 'D', 0, 0, 0, 0)
	out = binary.BigEndian.AppendUint16(out, uint16(len(row)))
	out, err := appendCells(out, columns, row)
	if err != nil {
		return out[:start], err
	}
	binary.BigEndian.PutUint32(out[start+1:], uint32(len(out)-start-1))
	return out, nil
}

// appendCells appends every cell with its length before it, -1 for NULL.
func appendCells(out []byte, columns []column, row []juno.Value) ([]byte, error) {
	for i := range row {
		at := len(out)
		if row[i].Kind == juno.Null {
			out = append(out, 0xff, 0xff, 0xff, 0xff)
			continue
		}
		out = append(out, 0, 0, 0, 0)
		var err error
		if columns[i].binary {
			out, err = appendBinary(out, &columns[i], &row[i])
		} else {
			out, err = appendText(out, &columns[i], &row[i])
		}
		if err != nil {
			return out, err
		}
		binary.BigEndian.PutUint32(out[at:], uint32(len(out)-at-4))
	}
	return out, nil
}

// appendText appends a cell as text.
func appendText(out []byte, c *column, v *juno.Value) ([]byte, error) {
	switch v.Kind {
	case juno.Integer:
		if c.oid == catalog.Bool {
			return append(out, "ft"[min(v.Integer&1, 1)]), nil
		}
		return strconv.AppendInt(out, v.Integer, 10), nil
	case juno.Exact:
		if c.oid == catalog.Numeric {
			text, err := decimalText(v.Text)
			return append(out, text...), err
		}
	case juno.Float:
		bits := 64
		if c.oid == catalog.Float4 {
			bits = 32
		}
		return append(out, numbers.FormatFloat(v.Float, bits)...), nil
	case juno.Blob:
		return hex.AppendEncode(append(out, `\x`...), v.Blob), nil
	case juno.Text:
		if c.iso {
			return appendISO(out, types.Type(c.oid), v.Text)
		}
		if c.oid == catalog.Timestamptz && isInstant(v.Text) {
			return appendInstant(out, c.zone, v.Text)
		}
		if c.oid == catalog.Timestamp && isInstant(v.Text) {
			out, err := appendInstant(out, nil, v.Text)
			return bytes.TrimSuffix(out, []byte("+00")), err
		}
		if c.oid == catalog.Date && strings.HasPrefix(v.Text, yearZero) {
			text, err := utc.Output(types.Date, types.Str(v.Text))
			return append(out, text...), err
		}
	}
	return append(out, v.Text...), nil
}

// instantBytes is the length of a time of the ledger in whole milliseconds.
const instantBytes = len("2026-03-31T23:59:59.000Z")

// yearZero begins a date or time of the year 1 BC.
const yearZero = "0000-"

// instantOf converts a time of the ledger, which has 3 or 6 decimals, to a timestamptz.
func instantOf(text string) types.Value {
	const millis = instantBytes - len("Z")
	// A types.Value has the three further digits after the Z, so that byte order is time order.
	if len(text) > instantBytes {
		text = text[:millis] + "Z" + text[millis:len(text)-len("Z")]
	}
	return types.Str(text)
}

// isInstant reports whether a text is a time of the ledger, such as 2026-03-31T23:59:59.000Z. It is
// false for "infinity", and for a time from the catalog, which already has PostgreSQL's text form.
func isInstant(text string) bool {
	return len(text) >= instantBytes && text[10] == 'T'
}

// appendInstant writes a time of the ledger as PostgreSQL does, 2026-03-31 23:59:59+00. A nil zone
// means UTC, in which most times need only their characters rearranged.
func appendInstant(out []byte, zone *types.Env, text string) ([]byte, error) {
	if zone == nil && len(text) == instantBytes && !strings.HasPrefix(text, yearZero) {
		out = append(append(append(out, text[:10]...), ' '), text[11:19]...)
		return append(append(out, strings.TrimRight(text[19:23], ".0")...), "+00"...), nil
	}
	text, err := cmp.Or(zone, utc).Output(types.Timestamptz, instantOf(text))
	return append(out, text...), err
}
