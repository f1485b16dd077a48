package postgres

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"pgregory.net/rapid"

	"juno"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/dialect"
)

// TestCopyIn: rows that come by themselves are commands, in every form of COPY.
func TestCopyIn(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const table = "COPY transfers (source, target, amount, currency, memo) FROM STDIN"
	for _, c := range []struct{ text, data, want string }{
		{table, "alice\tbob\t0.01\tUSD\tTab\\tulator\nalice\tbob\t0.02\tUSD\t\\N\n", "COPY 2"},
		{table, "alice\tbob\t1\tUSD\tx\nalice\tnobody\t1\tUSD\tx\n\\.\n", "row 2 was refused"},
		{
			table + " WITH (FORMAT csv, HEADER)",
			"a,b,c,d,e\r\nalice,bob,0.01,USD,\"He said \"\"no\"\",\nand went\"\r\n", "COPY 1",
		},
		{"COPY accounts (name) FROM STDIN", "carol\ndave", "COPY 2"},
		{table, "", "COPY 0"},
		{table, "alice\tbob\t1\tUSD\tx\nalice\tbob\t1,5\tUSD\tx\n", "row 2: amount: invalid"},
		{table, "alice\tbob\t1\tUSD\tx\nalice\tbob\t1\tUSD\n", "row 2: 4 values for 5 columns"},
		{table, "alice\tbob\t1\tUSD\t" + strings.Repeat("x", 65_530) + "\n", "row 1: memo "},
		{"COPY transfers FROM STDIN", "", "the columns have to be named"},
		{"COPY log (log_index) FROM STDIN", "", "cannot be written"},
	} {
		tag, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(c.data), c.text)
		if got := fmt.Sprint(tag, err); !strings.Contains(got, c.want) {
			t.Errorf("%s:\n%s\ngot %s, want %s", c.text, c.data, got, c.want)
		}
	}
	rows := [][]any{{"alice", "bob", "0.03", "USD", "binary"}, {"alice", "bob", 2, "USD", nil}}
	n, err := conn.CopyFrom(t.Context(), pgx.Identifier{"transfers"},
		[]string{"source", "target", "amount", "currency", "memo"}, pgx.CopyFromRows(rows))
	if n != 2 || err != nil {
		t.Errorf("binary: %d rows, %v", n, err)
	}
	got := simple(t, conn, "SELECT amount, memo FROM transfers WHERE log_index > 9 ORDER BY 1, 2")
	want := "0.01|He said \"no\",\nand went\n0.01|Tab\tulator\n0.02|\n0.03|binary\n2|\n" +
		"SELECT 5\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestCopyFormsAgree: what COPY TO writes, COPY FROM reads back.
func TestCopyFormsAgree(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o := &dialect.CopyOptions{Format: "text", Delimiter: '\t', Null: `\N`}
		if rapid.Bool().Draw(t, "csv") {
			o = &dialect.CopyOptions{Format: "csv", Delimiter: ',', Quote: '"', Escape: '"'}
		}
		piece := rapid.SampledFrom([]string{
			"a", `\`, `\N`, `\.`, "\t", ",", "\n", "\r", `"`, "é", "x41", "101", " ", "NULL",
		})
		value := rapid.Custom(func(t *rapid.T) juno.Value {
			if rapid.IntRange(0, 5).Draw(t, "null") == 0 {
				return juno.Value{}
			}
			return juno.TextValue(strings.Join(rapid.SliceOfN(piece, 0, 5).Draw(t, "pieces"), ""))
		})
		width := rapid.IntRange(1, 3).Draw(t, "width")
		rows := rapid.SliceOfN(rapid.SliceOfN(value, width, width), 1, 4).Draw(t, "rows")
		columns, data := make([]column, width), []byte(nil)
		for i := range columns {
			columns[i].oid = catalog.Text
		}
		for _, row := range rows {
			line, err := newCopyFormat(o).appendLine(nil, columns, row)
			if err != nil {
				t.Fatal(err)
			}
			data = append(data, line[headerBytes:]...)
		}
		fields := rowsOf(o, data)
		for i, row := range rows {
			got, err := fields.next()
			if err != nil || len(got) != width {
				t.Fatalf("%q: row %d is %q, %v", data, i, got, err)
			}
			for n, v := range row {
				if (got[n] == nil) != (v.Kind == juno.Null) || string(got[n]) != v.Text {
					t.Fatalf("%q: row %d has %q, want %+v", data, i, got[n], v)
				}
			}
		}
		if more, err := fields.next(); more != nil || err != nil {
			t.Fatalf("%q: more rows: %q, %v", data, more, err)
		}
	})
}

// FuzzCopyIn: no bytes of a client make a reader of rows panic or go on for ever.
func FuzzCopyIn(f *testing.F) {
	tuple := binary.BigEndian.AppendUint32([]byte(copySignature+"\x00\x01"), 1)
	f.Add([]byte("a\tb\\x41\\101\\"), byte(0))
	f.Add([]byte("a,\"b\"\"c\"\n\""), byte(1))
	f.Add(append(tuple, "x\xff\xff"...), byte(2))
	f.Fuzz(func(t *testing.T, data []byte, form byte) {
		o := []dialect.CopyOptions{
			{Format: "text", Delimiter: '\t', Null: `\N`},
			{Format: "csv", Delimiter: ',', Quote: '"', Escape: '\\'},
			{Format: "binary"},
		}[form%3]
		fields := rowsOf(&o, bytes.Clone(data))
		for range len(data) + 2 {
			if row, err := fields.next(); row == nil || err != nil {
				return
			}
		}
		t.Errorf("more rows than bytes")
	})
}

// The limits of an account can be none, in COPY and as parameters. Other amounts cannot.
func TestLimitNone(t *testing.T) {
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	if _, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader("x\tnone\tnone\n"),
		"COPY accounts (name, floor, ceiling) FROM STDIN"); err != nil {
		t.Error(err)
	}
	const account = "INSERT INTO accounts (name, floor) VALUES ('y', $1)"
	if _, err := conn.Exec(t.Context(), account, "none"); err != nil {
		t.Error(err)
	}
	const pay = "INSERT INTO transfers (source, target, amount, currency) VALUES "
	wantAnswer(t, conn, pay+"('x', 'bob', 1, 'USD'), ('y', 'bob', 1, 'USD')", "INSERT 0 2\n")
	_, err = conn.Exec(t.Context(), pay+"('x', 'bob', $1, 'USD')", "none")
	if stateOf(err) != "22P02" {
		t.Errorf("got %v, want SQLSTATE 22P02", err)
	}
}
