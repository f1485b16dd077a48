package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/cli"
)

func exact(s string) juno.Value { return juno.Value{Kind: juno.Exact, Text: s} }

// exported returns rows with everything in them that a reader of an export could take for something
// else.
func exported() *juno.FixedRows {
	rows := &juno.FixedRows{Shape: []juno.Column{
		{Name: "memo", Kind: juno.Text},
		{Name: "amount", Kind: juno.Exact},
		{Name: "log_index", Kind: juno.LogIndex},
		{Name: "floor", Kind: juno.Exact},
	}}
	for i, text := range []string{
		"", "NULL", "null", "a,b;c", `"`, `""`, "it's", "'); DROP TABLE x; --", "two\nlines", "\n",
		" blanks ", "\ttab", "\\", `\n`, "=1+1", "-7", "+7", "@x", "1e5", "007", "José 🚀", "山田",
		"e\u0301", "\x1b[31m", "--", "/*",
	} {
		floor := juno.Value{}
		if i%2 == 0 {
			floor = exact("-0.50")
		}
		rows.Cells = append(rows.Cells, []juno.Value{
			juno.TextValue(text), exact("12345678901234567890.000000000000000001"),
			juno.IntegerValue(1<<62 + int64(i)), floor,
		})
	}
	return rows
}

// plain returns rows as texts, NULL as one that no value has.
func plain(rows [][]juno.Value) (all [][]string) {
	for _, row := range rows {
		var texts []string
		for _, v := range row {
			if v.Kind == juno.Null {
				texts = append(texts, null)
				continue
			}
			texts = append(texts, v.Plain())
		}
		all = append(all, texts)
	}
	return all
}

const null = "\x00null"

// TestExportsReadBack: what a program reads from an export is what was written.
func TestExportsReadBack(t *testing.T) {
	want := plain(exported().Cells)
	t.Chdir(t.TempDir())
	for _, format := range []struct {
		name  string
		write exportWriter
		read  func(*testing.T, []byte) [][]string
	}{
		{"csv", (&exportCall{raw: true}).writeCSV, readCSV},
		{"json", writeJSON, readJSON},
		{"sql", writeSQL, readSQL},
	} {
		var file bytes.Buffer
		if err := format.write(&file, "x", exported()); err != nil {
			t.Fatal(err)
		}
		got := format.read(t, file.Bytes())
		if len(got) != len(want) {
			t.Errorf("%s: %d rows, want %d", format.name, len(got), len(want))
			continue
		}
		for i := range want {
			if !slices.Equal(got[i], want[i]) {
				t.Errorf("%s: %q, want %q", format.name, got[i], want[i])
			}
		}
	}
}

// readCSV reads a file by the rules that the help tells: an empty field without quotes is NULL.
func readCSV(t *testing.T, file []byte) (rows [][]string) {
	t.Helper()
	r := csv.NewReader(bytes.NewReader(file))
	for {
		row, err := r.Read()
		if err != nil {
			return rows[1:]
		}
		for i := range row {
			line, column := r.FieldPos(i)
			at := strings.Split(string(file), "\n")[line-1][column-1:]
			if row[i] == "" && !strings.HasPrefix(at, `"`) {
				row[i] = null
			}
		}
		rows = append(rows, row)
	}
}

func readJSON(t *testing.T, file []byte) (rows [][]string) {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(file))
	d.UseNumber()
	var objects []map[string]any
	if err := d.Decode(&objects); err != nil {
		t.Fatal(err)
	}
	for _, o := range objects {
		var row []string
		for _, c := range exported().Shape {
			switch v := o[c.Name].(type) {
			case nil:
				row = append(row, null)
			case json.Number:
				row = append(row, v.String())
			case string:
				row = append(row, v)
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// readSQL has a ledger read the values of the INSERT, and print them as JSON.
func readSQL(t *testing.T, file []byte) [][]string {
	t.Helper()
	_, values, _ := strings.Cut(string(file), "INSERT INTO x ")
	var out bytes.Buffer
	c := cli.Console{In: strings.NewReader(""), Out: &out, Err: &out}
	text := "WITH x(memo, amount, log_index, floor) AS (" +
		strings.TrimSuffix(strings.TrimSpace(values), ";") + ") SELECT * FROM x"
	for _, args := range [][]string{
		{"init", "books"}, {"shell", "books", "--format", "json", "-c", text},
	} {
		out.Reset()
		if code := program().Run(context.Background(), c, args); code != 0 {
			t.Fatalf("juno %s: exit code %d\n%s", args[0], code, out.String())
		}
	}
	return readJSON(t, out.Bytes())
}
