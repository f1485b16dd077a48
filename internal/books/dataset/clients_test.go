package dataset

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

var clients = flag.Bool("clients", false, "read datasets with DuckDB and hyparquet")

// answer is what a reader prints for a question.
type answer struct {
	Columns []string
	Rows    [][]*string
}

func (a answer) String() string {
	text := strings.Join(a.Columns, "|")
	for _, row := range a.Rows {
		text += "\n"
		for i, v := range row {
			if i > 0 {
				text += "|"
			}
			if v != nil {
				text += *v
			}
		}
	}
	return text
}

// ask runs one of the programs here.
func ask(t *testing.T, program, directory string, words ...string) (all []answer) {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("..", "..", "..", "clients", "dataset", program))
	if err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), "node", append([]string{path}, words...)...)
	c.Dir, c.Stderr = directory, os.Stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%s %q: %v", program, words, err)
	}
	for line := range bytes.Lines(out) {
		var a answer
		if err := json.Unmarshal(line, &a); err != nil {
			t.Fatal(err)
		}
		all = append(all, a)
	}
	return all
}

// TestClients compares what DuckDB and hyparquet read with what the ledger says, and runs the
// questions of the page on datasets.
func TestClients(t *testing.T) {
	if !*clients {
		t.Skip("-clients")
	}
	directory, b := t.TempDir(), openBooks(t)
	texts := []string{"CreateAccount zoë"}
	for i := range 40 {
		texts = append(texts, fmt.Sprintf("transfer(alice->zoë, %d%%%d)", 7*i+1, i%5+1))
	}
	b.submit(texts...)
	to, err := objects.Open(filepath.Join(directory, "data"), vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	o := b.options(to)
	o.EntriesPerFile, o.AsOf = 16, []juno.Index{4}
	if _, err := Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	for _, table := range []string{"transfers", "commands", "accounts_history", "accounts"} {
		rows, err := b.Query(t.Context(), juno.Query{Text: "SELECT * FROM " + table})
		if err != nil {
			t.Fatal(err)
		}
		want := answerOf(t, rows)
		files := "data/" + table + "/*.parquet"
		if table == "accounts" {
			files = "data/accounts.parquet"
		}
		quoted := `"` + strings.Join(want.Columns, `", "`) + `"`
		duck := ask(t, "duckdb.js", directory, "SELECT "+quoted+" FROM '"+files+"'")[0]
		if duck.String() != want.String() {
			t.Errorf("DuckDB reads\n%s\nwant\n%s", duck, want)
		}
		paths, err := filepath.Glob(filepath.Join(directory, files))
		if err != nil {
			t.Fatal(err)
		}
		other := answer{Columns: want.Columns}
		for _, a := range ask(t, "hyparquet.js", directory, paths...) {
			for _, row := range a.Rows {
				var some []*string
				for _, name := range want.Columns {
					some = append(some, row[slices.Index(a.Columns, name)])
				}
				other.Rows = append(other.Rows, some)
			}
		}
		if other.String() != want.String() {
			t.Errorf("hyparquet reads\n%s\nwant\n%s", other, want)
		}
	}
	exactSum(t, directory)
	page(t, directory)
}

// exactSum wants the sum of numbers without a rest, and thirds to be missing from it visibly.
func exactSum(t *testing.T, directory string) {
	t.Helper()
	got := ask(t, "duckdb.js", directory, `SELECT count(*),
		count(*) FILTER (amount LIKE '%\%%' ESCAPE '\'),
		count(*) FILTER (amount_decimal IS NULL),
		sum(amount_decimal - TRY_CAST(amount AS DECIMAL(38, 9))) FILTER (amount_decimal IS NOT NULL)
		FROM 'data/transfers/*.parquet'`)[0]
	if want := "\n41|5|5|0.000000000"; !strings.HasSuffix(got.String(), want) {
		t.Errorf("got %s, want %s: five of the amounts are thirds", got, want)
	}
}

// page runs what docs/books/DATASETS.md shows for DuckDB.
func page(t *testing.T, directory string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "books", "DATASETS.md"))
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile("(?ms)^```sql duckdb\n(.*?)^```$").FindAllStringSubmatch(
		string(text), -1)
	if len(found) == 0 {
		t.Fatal("the page shows no question")
	}
	var questions []string
	for _, m := range found {
		questions = append(questions, m[1])
	}
	for i, a := range ask(t, "duckdb.js", directory, questions...) {
		t.Logf("%s%s", questions[i], a)
	}
}

// answerOf returns rows as the programs here print them.
func answerOf(t *testing.T, rows juno.Rows) (a answer) {
	t.Helper()
	defer rows.Close()
	for _, c := range rows.Columns() {
		a.Columns = append(a.Columns, c.Name)
	}
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		var texts []*string
		for _, v := range row {
			text := v.Plain()
			if v.Kind == juno.Null {
				texts = append(texts, nil)
				continue
			}
			texts = append(texts, &text)
		}
		a.Rows = append(a.Rows, texts)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return a
}
