package ties

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

const (
	postgres = "SET STATEMENT dialect = 'postgres' FOR "
	table    = "WITH t(name, n) AS (VALUES ('a', 1), ('b', 2), ('c', 2), ('d', 2), ('e', 3)) "
)

func newRunner(t *testing.T) Runner {
	path := filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		t.Fatal(err)
	}
	l, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return func(q juno.Query) (juno.Rows, error) { return l.Query(t.Context(), q) }
}

func outcome(v Verdict, err error) string {
	switch {
	case errors.Is(err, ErrUndecided) && v == Different:
		return "undecided"
	case err != nil:
		return err.Error()
	case v == Different:
		return "wrong"
	}
	return "valid"
}

// A result is written as a word, with one letter for each row.
var results = []struct{ text, valid, wrong, undecided string }{
	{"name FROM t", "abcde edcba", "abcd abcdee abcdd abcdx", ""},
	{"name FROM t ORDER BY name", "abcde", "acbde", ""},
	{"name FROM t ORDER BY (1) DESC", "edcba", "ecdba", ""},
	{"name AS n FROM t ORDER BY n", "abcde", "acbde", ""},
	{"name AS n FROM t ORDER BY t.n", "acbde", "bacde", ""},
	{"name AS n FROM t ORDER BY -n", "edcba", "decba", ""},
	{"name FROM t ORDER BY n, 1", "abcde", "acbde", ""},
	{"name FROM t ORDER BY nullif(n, 2) NULLS FIRST", "dcbae", "dcbea", ""},
	{"name FROM t GROUP BY name ORDER BY sum(n)", "adcbe", "abced", ""},
	{"name FROM t ORDER BY round(n, ascii(name) - 97)", "adcbe", "abced", ""},
	{"name FROM t ORDER BY n * 10", "adcbe", "abced", ""},
	{"name FROM t ORDER BY now() + n * interval '1 microsecond'", "adcbe", "abced", ""},
	{"name FROM t LIMIT 2", "ab ea", "a abc aa ax", ""},
	{"name FROM t FETCH FIRST ROW ONLY", "a e", "x ab", ""},
	{"name FROM t ORDER BY n LIMIT 3", "abc adb", "bcd abe abb ab abcd", ""},
	{"name FROM t ORDER BY n LIMIT 1 OFFSET 2", "b c d", "a e", ""},
	{"name FROM t ORDER BY n OFFSET 3", "be de", "ae bc eb", ""},
	{"name FROM t ORDER BY n LIMIT $1 OFFSET $2", "cd db", "de ab", ""},
	{"name FROM t ORDER BY n FETCH FIRST 2 ROWS WITH TIES", "adcb", "ab abce", ""},
	{"name FROM t UNION ALL SELECT 'a' LIMIT 3", "aae", "aaa bbe", ""},
	{"name FROM t UNION SELECT 'a' ORDER BY name LIMIT 2", "ab", "aa ba", ""},
	{"DISTINCT t.name FROM t ORDER BY t.name LIMIT 2", "ab", "ac", ""},
	{"* FROM (SELECT name FROM t ORDER BY 1 LIMIT 2) x", "ab ba", "ac", ""},
	{"string_agg(name, '' ORDER BY name) FROM t WHERE n = 1", "a", "b", ""},
	{"string_agg(name, '') FROM t WHERE n = 1", "a", "", "b"},
	{"name FROM t ORDER BY n OFFSET 1 + 3", "e", "", "a"},
	{"* FROM (SELECT name FROM t ORDER BY n LIMIT 2) x", "ab ba", "", "ac ax a"},
	{"* FROM (SELECT name FROM t ORDER BY 1) x LIMIT 1", "a", "", "e"},
	{"DISTINCT ON (n) name FROM t ORDER BY n", "abe", "", "ace"},
	{"name FROM (SELECT *, row_number() OVER () AS r FROM t) x WHERE r = 1", "a", "", "b"},
}

var junoResults = []struct{ text, valid, wrong, undecided string }{
	{"name FROM t ORDER BY n * (?) LIMIT ?", "ab ad", "ae", ""},
	{"name FROM t ORDER BY n LIMIT 2, 1", "b d", "a e", ""},
	{"name FROM t ORDER BY +1", "abcde", "acbde", ""},
	{"name AS N FROM t ORDER BY n", "abcde", "acbde", ""},
	{"name AS x FROM t ORDER BY x > 'b', X > 'd'", "badce", "acbde abced", ""},
	{"name FROM t ORDER BY 1 COLLATE NOCASE", "abcde", "", "acbde"},
	{"name AS forced FROM t LEFT JOIN journal ON 0 ORDER BY forced || ''", "bacde", "abcdx", ""},
}

func TestCompare(t *testing.T) {
	run, two := newRunner(t), juno.Value{Kind: juno.Integer, Integer: 2}
	for i, c := range slices.Concat(results, results, junoResults) {
		q := juno.Query{Text: table + "SELECT " + c.text}
		if i < len(results) {
			q.Text = postgres + q.Text
		}
		if strings.ContainsAny(c.text, "$?") {
			q.Args = juno.Args(two, two)
		}
		for want, words := range map[string]string{
			"valid": c.valid, "wrong": c.wrong, "undecided": c.undecided,
		} {
			for word := range strings.FieldsSeq(words) {
				var rows [][]juno.Value
				for _, letter := range word {
					rows = append(rows, []juno.Value{juno.TextValue(string(letter))})
				}
				if got := outcome(Compare(run, q, rows)); got != want {
					t.Errorf("%s: %s is %s, want %s", q.Text, word, got, want)
				}
			}
		}
	}
}

func TestNumbers(t *testing.T) {
	run := newRunner(t)
	// In another order, these amounts add up to another tiny number.
	const balanced = " FROM (VALUES (0.1), (0.2), (-0.3)) t(n)"
	otherSum := juno.Value{Kind: juno.Float, Float: 2.7755575615628914e-17}
	for _, c := range []struct {
		text  string
		value juno.Value
		want  string
	}{
		{"SELECT 10", juno.Value{Kind: juno.Exact, Text: "10.0"}, "undecided"},
		{"SELECT 10", juno.Value{Kind: juno.Exact, Text: "1"}, "wrong"},
		{"SELECT 10", juno.TextValue("10"), "wrong"},
		{"SELECT 0.1::float8 + 0.2", juno.Value{Kind: juno.Float, Float: 0.3}, "undecided"},
		{"SELECT 0.1::float8 + 0.2", juno.Value{Kind: juno.Float, Float: 0.31}, "wrong"},
		{"SELECT sum(n::float8)" + balanced, otherSum, "undecided"},
		{"SELECT avg(approx(n))::text" + balanced, juno.TextValue("0"), "undecided"},
		{"SELECT covar_pop(n, n * n * n * n) > 0" + balanced, juno.Value{}, "undecided"},
		{"SELECT sum(n)" + balanced, juno.Value{Kind: juno.Exact, Text: "0.1"}, "wrong"},
		{"SELECT max(n::float8)" + balanced, otherSum, "wrong"},
	} {
		q := juno.Query{Text: postgres + c.text}
		if got := outcome(Compare(run, q, [][]juno.Value{{c.value}})); got != c.want {
			t.Errorf("%s: %v is %s, want %s", c.text, c.value, got, c.want)
		}
	}
}

func TestNote(t *testing.T) {
	for text, want := range map[string]string{
		"(SELECT a FROM t ORDER BY b) LIMIT 1":                    "",
		"SELECT a, max(b), rank() OVER () FROM t GROUP BY a":      "",
		"SELECT EXISTS (SELECT 1 FROM t LIMIT 1)":                 "",
		"SELECT rate, max(date) FROM prices":                      "",
		"SELECT sum(a) OVER (ORDER BY b ROWS 1 PRECEDING) FROM t": "ROWS",
		"SELECT 1 UNION SELECT DISTINCT ON (a) b FROM t":          "DISTINCT ON",
		"SELECT GROUP_CONCAT(a ORDER BY b) FROM t":                "group_concat",
	} {
		got := Note(&juno.QueryReceipt{SQL: text})
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestRowOfExtreme(t *testing.T) {
	run := newRunner(t)
	const from = " FROM (VALUES ('a', 1, 0), ('b', 1, 0), ('c', 2, 0)) t(name, n, k)"
	for list, want := range map[string]string{
		"name AS v, min(n)" + from + " GROUP BY k": "several rows have the min or max",
		"name AS v, max(n)" + from:                 "wrong",
	} {
		q := juno.Query{Text: "SELECT v FROM (SELECT " + list + ")"}
		got := outcome(Compare(run, q, [][]juno.Value{{juno.TextValue("b")}}))
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: b is %s, want %s", q.Text, got, want)
		}
	}
}
