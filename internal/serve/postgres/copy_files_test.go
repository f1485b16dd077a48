package postgres

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

// TestCopyFiles: a file is loaded with the right values, or refused before anything is paid.
func TestCopyFiles(t *testing.T) {
	conn := connectAsAlice(t)
	const head, row = "source,target,amount,currency,memo\n", "alice,bob,1,USD,"
	seen := 0
	for _, c := range []struct{ options, data, want string }{
		{"csv header match", "\ufeff" + head + row + "x\r\n\r\n", "1|x"},
		{"(format csv, header 'MATCH')", "Source" + head[6:] + row, `field 1: got "Source"`},
		{"csv header match", "source\n" + row, "got 1, expected 5"},
		{"csv header match", "", "got 0, expected 5"},
		{"csv header", "target,source" + head[13:] + row, `"source" is field 2 of the header`},
		{"csv header", " TARGET ,b,c,d,e\n" + row, `"target" is field 1 of the header`},
		{"csv header", "from,to,amount,ccy,reference\n" + row + "x", "1|x"},
		{"csv header", "0,1,2,3,4\n" + row + "x", "1|x"},
		{"csv header", row + "\n" + row + "\n", "would skip that payment"},
		{"csv header", "\xff\xfes", "the data is UTF-16"}, // all that psql sends of such a file
		{"csv header", "s", "UTF-16"},
		{"csv header", "s\x00\n\x00", "UTF-16"},
		{"csv", row + "\"a\r\nb\"\r", "1|a\r\nb"},
		{"csv", row + "a\n" + row + "b\r" + row + "c\n", "row 2: unquoted carriage return"},
		{"csv", row + "a\r" + row + "b\n", "mixes CR"},
		{"csv", row + "\n\n" + row + "\n", "row 2: the line is empty"},
		{"csv", row + "\n\\.\n" + row + "\n", "follows the end-of-data marker"},
		{"csv", row + "\r\n" + row + "Caf\xe9", `line 2: invalid byte sequence for encoding "UTF8`},
		{"csv encoding 'windows-1252'", row + "Caf\xe9 \x80", "1|Café €"},
		{"csv encoding 'WIN1252'", row + "\x81", "invalid byte sequence"},
		{"csv encoding 'WIN1252'", "\ufeff" + row + "é", "1|é"},
		{"delimiter ',' encoding 'SJIS'", row + "\x95\\\n", "1|表"},
		{"csv encoding 'EUC_KR'", row + "\xb0\xa1\xff", "invalid byte sequence"},
		{"csv encoding 'GB18030'", row + "\x81\x30\x89\x38", "1|ß"},
		{"csv encoding 'WIN1252'", row + "a\r" + row + "\x81", "line 2: invalid byte sequence"},
		{"csv encoding 'UTF16'", row, `encoding "UTF16" is not supported`},
		{"csv", "alice,bob, .50 ,USD,x", "0.5|x"},
		{"csv", "alice,bob,+1.5E-1,USD,x", "0.15|x"},
		{"csv", "alice,bob,1e999999999,USD,x", "out of range"},
		{"csv null '-' force not null memo", row + "-", "1|-"},
		{"(format csv, null '-', force_null (memo))", row + `"-"`, "1|"},
		{"(format csv, force_null (nothing))", row, "is not referenced by COPY"},
		{"(format csv, force_quote *)", row, "needs COPY TO"},
		{"(quote '|')", row, "needs the CSV format"},
		{"(format binary, header)", row, "needs the text or CSV format"},
		{"(format binary, encoding 'latin1')", row, "needs the text or CSV format"},
		{"(format csv, format text)", row, "conflicting or redundant"},
		{"(format csv, freeze)", row, "FREEZE is not supported"},
		{"(delimiter 'n')", row, "delimiter cannot be"},
		{`csv delimiter '"'`, row, "must be different"},
		{"csv null 'a,b'", row, "must not appear"},
	} {
		_, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(c.data),
			"COPY transfers (source, target, amount, currency, memo) FROM STDIN "+c.options)
		paid := simple(t, conn, fmt.Sprintf("SELECT amount, memo FROM transfers "+
			"WHERE log_index > 9 ORDER BY log_index LIMIT 9 OFFSET %d", seen))
		switch {
		case err == nil && paid == c.want+"\nSELECT 1\n":
			seen++
		case err != nil && strings.Contains(err.Error(), c.want) && paid == "SELECT 0\n":
		default:
			t.Errorf("%s %q: paid %q, %v; want %q", c.options, c.data, paid, err, c.want)
		}
	}
}

func TestCopyToEncodesOrRefuses(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	for _, c := range []struct{ value, options, want string }{
		{`'€' AS "é"`, "csv header encoding 'WIN1252'", "\xe9\n\x80\n"},
		{`'表\'`, "encoding 'SJIS'", "\x95\\\\\\\n"},
		{"'aЖ'", "encoding 'LATIN1'", `U+0416 has no equivalent in encoding "LATIN1"`},
		{`1 AS "Ж"`, "header encoding 'LATIN1'", "U+0416 has no equivalent"},
		{"1", "(header match)", "needs COPY FROM"},
		{"1", "(format csv, force_quote (b))", `"b" is not referenced`},
	} {
		var b bytes.Buffer
		_, err := conn.PgConn().CopyTo(t.Context(), &b,
			"COPY (SELECT "+c.value+") TO STDOUT "+c.options)
		if b.String() != c.want && (err == nil || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s %s: got %q, %v; want %q", c.value, c.options, &b, err, c.want)
		}
	}
}

// TestNumberForms: a number has the same exact value wherever a client writes it.
func TestNumberForms(t *testing.T) {
	conn := connectAsAlice(t)
	with := func(statement, argument string) *pgconn.Result {
		return conn.PgConn().ExecParams(t.Context(), statement, [][]byte{[]byte(argument)},
			nil, nil, nil).Read()
	}
	const insert = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ('alice', 'bob', %s, 'USD') RETURNING amount"
	for form, want := range map[string]string{
		".50": "0.5", "2.": "2", "+1": "1", "0.0015E+3": "1.5", " 25e-2 ": "0.25", "1.e0": "1",
	} {
		for _, value := range []string{form, "'" + form + "'", "'" + form + "'::numeric"} {
			for statement, want := range map[string]string{
				fmt.Sprintf(insert, value):                want + "\nINSERT 0 1\n",
				"SELECT " + want + "::numeric = " + value: "t\nSELECT 1\n",
			} {
				if got := simple(t, conn, statement); got != want {
					t.Errorf("%s: got %q, want %q", statement, got, want)
				}
			}
		}
		call := "CALL transfer!('alice', 'bob', 'USD', " + form + ")"
		if got := simple(t, conn, call); got != "CALL\n" {
			t.Errorf("%s: %s", call, got)
		}
		for statement, argument := range map[string]string{
			fmt.Sprintf(insert, "$1"):                                   form,
			"SELECT trim_scale($1::numeric)":                            form,
			"SELECT " + want + " WHERE " + want + "::numeric = ANY($1)": "{" + form + "}",
		} {
			r := with(statement, argument)
			if r.Err != nil || len(r.Rows) != 1 || string(r.Rows[0][0]) != want {
				t.Errorf("%s with %q: got %q, %v", statement, argument, r.Rows, r.Err)
			}
		}
	}
	for form, want := range map[string]string{
		"0e201": "", "0e-201": "", "1e200": "", "1e2000000000": "22003",
		".": "22P02", "1e": "22P02", "+-1": "22P02", "1,5": "22P02", "NaN": "0A000",
	} {
		r := with("SELECT $1::numeric", form)
		if (r.Err == nil) != (want == "") || r.Err != nil && stateOf(r.Err) != want {
			t.Errorf("%q: got %v, want %q", form, r.Err, want)
		}
	}
	const integers = "SELECT 1 = ' +1 ', 9223372036854775807 = '9223372036854775807'"
	if got := simple(t, conn, integers); got != "t|t\nSELECT 1\n" {
		t.Errorf("%s: %s", integers, got)
	}
}
