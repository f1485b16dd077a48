package sql

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/reference"
)

// TestRecorded holds the default dialect to the results of earlier releases. In testdata/recorded
// each statement is followed by an indented line with its column names, kinds and rows. Edit a
// line only if its result is wrong.
func TestRecorded(t *testing.T) {
	l := newLedger()
	fill(l, "bank alice 100 USD\nalice bob 12.50 USD\nbank Bob 7.25 EUR\nbob carol 0.1 USD\n"+
		"alice carol 30 USD;carol bob 2.75 USD\nBob alice 1%3 EUR\n")
	e := l.engine(t, Options{})
	text, err := os.ReadFile("testdata/recorded")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	for i := 0; i+1 < len(lines); i += 2 {
		if got, want := record(t, e, lines[i]), lines[i+1][1:]; got != want {
			t.Errorf("%s\n got %s\nwant %s", lines[i], got, want)
		}
	}
}

// record returns a result in one line. A text is in quotes, and an amount ends with m.
func record(t *testing.T, e *Engine, text string) string {
	reference.Check(t.Context(), t, e, juno.Query{Text: text}, reference.Small)
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		return "error: " + err.Error()
	}
	defer rows.Close()
	var b strings.Builder
	for _, c := range rows.Columns() {
		fmt.Fprintf(&b, "%s:%s ", c.Name, c.Kind)
	}
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		b.WriteString("|")
		for _, v := range row {
			format := map[juno.ValueKind]string{
				juno.Null: " NULL%s", juno.Text: " %q", juno.Exact: " %sm", juno.Blob: " x%s",
			}[v.Kind]
			if format == "" {
				format = " %s"
			}
			fmt.Fprintf(&b, format, v.Plain())
		}
	}
	if rows.Err() != nil {
		return "error: " + rows.Err().Error()
	}
	return strings.TrimSpace(b.String())
}
