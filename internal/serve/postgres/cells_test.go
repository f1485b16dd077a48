package postgres

import (
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
	"pgregory.net/rapid"

	"juno"
	"juno/internal/serve/postgres/catalog"
)

// TestBinary: what this package writes in binary form, pgtype reads as what was meant, and the same
// as from the text.
func TestBinary(t *testing.T) {
	types := pgtype.NewMap()
	read := func(t *rapid.T, oid uint32, format int16, v juno.Value) any {
		c := &column{name: "x", oid: oid}
		write := appendText
		if format == pgtype.BinaryFormatCode {
			write = appendBinary
		}
		b, err := write(nil, c, &v)
		if err != nil {
			t.Fatal(err)
		}
		known, _ := types.TypeForOID(oid)
		value, err := known.Codec.DecodeValue(types, oid, format, b)
		if err != nil {
			t.Fatalf("%d of %v: %x: %v", oid, v, b, err)
		}
		return value
	}
	rapid.Check(t, func(t *rapid.T) {
		m := juno.Millis(rapid.Int64Range(0, 253402300799999).Draw(t, "time"))
		v := juno.TextValue(m.String())
		for _, format := range []int16{pgtype.TextFormatCode, pgtype.BinaryFormatCode} {
			if got := read(t, catalog.Timestamptz, format, v).(time.Time); !got.Equal(m.Time()) {
				t.Fatalf("%s: got %s in format %d", m, got, format)
			}
		}
		const amounts = `-?(0|[1-9][0-9]{0,40})(\.[0-9]{0,20}[1-9])?`
		text := rapid.StringMatching(amounts).Draw(t, "amount")
		a, err := juno.ParseAmount(text)
		if err != nil {
			return
		}
		n := read(t, catalog.Numeric, pgtype.BinaryFormatCode, juno.AmountValue(a)).(pgtype.Numeric)
		data, _ := types.Encode(catalog.Numeric, pgtype.BinaryFormatCode, n, nil)
		if v, err := readNumeric(data); err != nil || v != a.String() {
			t.Fatalf("%s: got %v, %v", a, v, err)
		}
	})
}

// TestBinaryYearZero: the year 1 BC has a binary form, although its text is no valid input.
func TestBinaryYearZero(t *testing.T) {
	want := time.Date(0, 12, 31, 0, 0, 0, 0, time.UTC)
	conn := connect(t, listen(t, open(t), Options{}))
	var day, instant time.Time
	err := conn.QueryRow(t.Context(), "SELECT d, d::timestamptz + interval '1 microsecond' "+
		"FROM (SELECT date '0001-01-01' - 1) t(d)").Scan(&day, &instant)
	if err != nil || !day.Equal(want) || !instant.Equal(want.Add(time.Microsecond)) {
		t.Errorf("got %v, %v, %v", day, instant, err)
	}
}

// TestVector: the columns of an index, as a driver reads them that knows binary forms alone.
func TestVector(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	var columns []int16
	err := conn.QueryRow(t.Context(), "SELECT indkey::int2[] FROM pg_index LIMIT 1").Scan(&columns)
	if err != nil || len(columns) == 0 {
		t.Errorf("got %v, %v", columns, err)
	}
	b, err := appendBinary(nil, &column{oid: catalog.Int2vector}, &juno.Value{
		Kind: juno.Text, Text: "1 258",
	})
	want := "\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x15\x00\x00\x00\x02\x00\x00\x00\x00" +
		"\x00\x00\x00\x02\x00\x01\x00\x00\x00\x02\x01\x02"
	if err != nil || string(b) != want {
		t.Errorf("got %q, %v, want %q", b, err, want)
	}
}

// TestArguments: an argument is read the same from its text and from its binary form.
func TestArguments(t *testing.T) {
	types := pgtype.NewMap()
	for _, c := range []struct {
		oid   uint32
		value any
		want  juno.Value
	}{
		{catalog.Int2, int16(-2), juno.IntegerValue(-2)},
		{catalog.Int4, int32(-70000), juno.IntegerValue(-70000)},
		{catalog.Int8, int64(1 << 40), juno.IntegerValue(1 << 40)},
		{catalog.Bool, true, juno.BooleanValue(true)},
		{catalog.Float8, 0.5, juno.FloatValue(0.5)},
		{catalog.Text, "ä", juno.TextValue("ä")},
		{catalog.Varchar, "", juno.TextValue("")},
		{catalog.Bytea, []byte{0, 255, '\\'}, juno.BytesValue([]byte{0, 255, '\\'})},
		{catalog.UUID, [16]byte{1, 2}, juno.TextValue("01020000-0000-0000-0000-000000000000")},
		{
			catalog.Numeric,
			pgtype.Numeric{Int: big.NewInt(-1250), Exp: -2, Valid: true},
			juno.Value{Kind: juno.Exact, Text: "-12.5"},
		},
	} {
		for _, format := range []int16{pgtype.TextFormatCode, pgtype.BinaryFormatCode} {
			data, err := types.Encode(c.oid, format, c.value, []byte{})
			if err != nil {
				t.Fatal(err)
			}
			p := parameter{oid: c.oid, written: true}
			got, err := p.read(data, format, utc)
			if err != nil || got.Kind != c.want.Kind || got.Text != c.want.Text ||
				got.Integer != c.want.Integer || string(got.Blob) != string(c.want.Blob) {
				t.Errorf("%v of type %d in format %d: got %v, %v", c.value, c.oid, format, got, err)
			}
		}
	}
	for _, oid := range []uint32{catalog.Int8, catalog.Bool, catalog.Numeric, catalog.Timestamptz} {
		p := parameter{oid: oid, written: true}
		for _, data := range []string{"", "xy", strings.Repeat("\xff", 300)} {
			for _, format := range []int16{0, 1, 2} {
				if v, err := p.read([]byte(data), format, utc); err == nil && v.Kind != juno.Text {
					t.Errorf("type %d takes %q in format %d as %v", oid, data, format, v)
				}
			}
		}
	}
}
