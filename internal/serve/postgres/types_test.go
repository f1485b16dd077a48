package postgres

import (
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"juno/internal/sql/types"
)

// TestTypesInBothFormats: a value is the same whichever format it comes and goes in, and a driver
// reads its binary form as it reads its text.
func TestTypesInBothFormats(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{})).PgConn()
	driver := pgtype.NewMap()
	for _, c := range [][2]string{
		{"bool", "t"},
		{"int2", "-2"},
		{"int4", "70000"},
		{"int8", "-1"},
		{"oid", "4000000000"},
		{"float4", "0.1"},
		{"float8", "1e+100"},
		{"numeric", "-12.50"},
		{"numeric", "0.00001"},
		{"numeric", "100000000"},
		{"bytea", `\x00ff`},
		{"text", "ä"},
		{"varchar", ""},
		{"name", "n"},
		{"uuid", "01020000-0000-0000-0000-0000000000ff"},
		{"json", `{"a":1}`},
		{"jsonb", `{"a": 1}`},
		{"date", "1999-12-31"},
		{"date", "infinity"},
		{"time", "09:05:06.5"},
		{"timestamp", "1969-02-28 00:00:00.000001"},
		{"timestamp", "-infinity"},
		{"timestamptz", "2026-03-31 23:59:59.123456+00"},
		{"timestamptz", "2026-03-31 23:59:50+00"},
		{"interval", "1 year -2 days +03:00:00"},
		{"_int4", "{1,NULL}"},
		{"_text", `{"a b",""}`},
		{"_numeric", "{}"},
		{"_date", "{2026-01-31}"},
	} {
		oid := uint32(types.Named(c[0]))
		echo := func(data []byte, in, out int16) []byte {
			r := conn.ExecParams(t.Context(), "SELECT $1", [][]byte{data}, []uint32{oid},
				[]int16{in}, []int16{out}).Read()
			if r.Err != nil || r.FieldDescriptions[0].DataTypeOID != oid {
				t.Fatalf("%s: %+v", c, r)
			}
			return r.Rows[0][0]
		}
		data := echo([]byte(c[1]), pgx.TextFormatCode, pgx.BinaryFormatCode)
		if got := echo(data, pgx.BinaryFormatCode, pgx.TextFormatCode); string(got) != c[1] {
			t.Errorf("%s came back as %s", c, got)
		}
		known, _ := driver.TypeForOID(oid)
		again := func(format int16, data []byte) string {
			v, err := known.Codec.DecodeValue(driver, oid, format, data)
			if infinity, is := v.(pgtype.InfinityModifier); is {
				return infinity.String()
			}
			if err == nil {
				data, err = driver.Encode(oid, pgx.BinaryFormatCode, v, nil)
			}
			if err != nil {
				t.Errorf("%s: %v", c, err)
			}
			return string(data)
		}
		a, b := again(pgx.BinaryFormatCode, data), again(pgx.TextFormatCode, []byte(c[1]))
		if a != b {
			t.Errorf("%s: a driver reads %x, want %x", c, a, b)
		}
	}
}

func FuzzBinaryArgument(f *testing.F) {
	f.Add(uint16(types.Numeric), []byte{0, 1, 0x80, 0, 0, 0, 0, 2, 0, 1})
	f.Add(uint16(types.Int4.Array()), []byte{0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 23, 127, 0, 0, 0})
	f.Fuzz(func(t *testing.T, oid uint16, data []byte) {
		if text, _ := textOfBinary(types.Type(oid), data); len(text) > 1<<20+2*len(data) {
			t.Errorf("%d bytes became %d", len(data), len(text))
		}
	})
}

func TestTimeZone(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{})+"?timezone=asia/tokyo")
	wantZone := func(want string) {
		t.Helper()
		if got := conn.PgConn().ParameterStatus("TimeZone"); got != want {
			t.Errorf("the client knows of the zone %s, want %s", got, want)
		}
	}
	wantZone("Asia/Tokyo")
	for _, c := range [][2]string{
		{"PREPARE p(timestamptz) AS SELECT concat($1::date, ' ', $1)", "PREPARE\n"},
		{"EXECUTE p('2026-03-31 22:30Z')", "…2026-04-01 2026-04-01 07:30:00+09\n…"},
		{"SET TIME ZONE INTERVAL '-03:30' HOUR TO MINUTE", "SET\n"},
		{"EXECUTE p('2026-03-31 22:30Z')", "…2026-03-31 2026-03-31 19:00:00-03:30\n…"},
		{"SET TIME ZONE 'Mars/Olympus'", "22023 …"},
		{"SELECT set_config('TimeZone', 'Europe/Berlin', false)", "…Europe/Berlin\n…"},
		{"SET LOCAL TIME ZONE 'UTC'", "SET\n"},
		{"SET LOCAL TIME ZONE 1; SELECT timestamptz '2026-07-01 00:00Z'", "… 01:00:00+01\n…"},
		{"SELECT timestamptz '2026-07-01 00:00Z'", "…2026-07-01 02:00:00+02\n…"},
	} {
		wantAnswer(t, conn, c[0], c[1])
	}
	wantZone("Europe/Berlin")
}

func TestQuotients(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const query = "SELECT amount, 2.0 / 3 FROM transfers " +
		"WHERE currency = 'GOLD' AND source = 'alice'"
	wantAnswer(t, conn, query, "…0.33333333333333333333…0.66666666666666666667\n…")
	wantAnswer(t, conn, "SET juno.exact = text; "+query, "…1%3…2%3\n…")
}

func TestAsOfInTimeZone(t *testing.T) {
	address := listen(t, open(t), Options{})
	conn := connect(t, address)
	wantAnswer(t, conn, "SET TIME ZONE 'Asia/Tokyo'", "SET\n")
	var index, local string
	err := conn.QueryRow(t.Context(), `SELECT index_at(committed_at)::text,
		to_char(committed_at, 'YYYY-MM-DD"T"HH24:MI:SS.MS') FROM log
		WHERE committed_at < (SELECT max(committed_at) FROM log)
		ORDER BY log_index DESC LIMIT 1`).Scan(&index, &local)
	if err != nil {
		t.Fatal(err)
	}
	const query = "SELECT concat('at ', last_index())"
	wantAnswer(t, conn, "SET juno.as_of = '"+local+"'; "+query, "…at "+index+"\n…")
	zone, asOf := "-c%20timezone%3DAsia/Tokyo%20", "-c%20juno.as_of%3D"+local+"%20"
	for _, options := range []string{zone + asOf, asOf + zone} {
		conn := connect(t, address+"?options="+options)
		wantAnswer(t, conn, query, "…at "+index+"\n…")
		wantAnswer(t, conn, "SET TIME ZONE 'UTC'; RESET juno.as_of; "+query, "…at "+index+"\n…")
	}
}
