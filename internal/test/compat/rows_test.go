package compat

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var correct = flag.String("correct", "",
	"let TestCorrect record every changed row as a correction with this `reason`")

// row is a row of a result, as juno shell --format json prints it.
type row map[string]any

// query is a statement that names its columns, with the rows that a release returned.
type query struct {
	SQL  string            `json:"sql"`
	Rows []json.RawMessage `json:"rows"`
}

// correction replaces rows that a release got wrong.
type correction struct {
	Reason  string            `json:"reason"`
	File    string            `json:"file"`
	SQL     string            `json:"sql"`
	Removed []json.RawMessage `json:"removed"`
	Added   []json.RawMessage `json:"added"`
}

const correctionsFile = "corrections.json"

// rowFiles lists the files of queries, with the fixture and the directory in it that they are of.
var rowFiles = []struct{ name, fixture, inside string }{
	{"expected.json", "single", "."},
	{"tables.json", "single", "."},
	{"cluster-expected.json", "cluster", "node1"},
	{"cluster-tables.json", "cluster", "node1"},
	{"books-expected.json", "books", "."},
	{"recovered-expected.json", "recovered", "ann"},
	{"payments-expected.json", "payments", "."},
	{"tiered-expected.json", "tiered", "ledger"},
	{"quarters-expected.json", "quarters", "."},
	{"backup-expected.json", "copies", "backup"},
	{"held-expected.json", "copies", "held"},
	{"rewound-expected.json", "copies", "rewound"},
	{"continued-expected.json", "copies", "continued"},
	{"parties-expected.json", "parties", "."},
	{"second-expected.json", "sites", "second"},
	{"standby-expected.json", "sites", "standby"},
	{"auditor-expected.json", "sites", "auditor"},
	{"sandbox-expected.json", "sites", "sandbox"},
	{"halts-expected.json", "halts", "backup"},
	{"joins-expected.json", "joins", "."},
	{"indexes-expected.json", "indexes", "."},
	{"unfinished-expected.json", "unfinished", "backup"},
	{"units-expected.json", "units", "."},
	{"failover-expected.json", "failover", "north"},
	{"conditions-expected.json", "conditions", "."},
	{"shares-expected.json", "shares", "."},
	{"openings-expected.json", "openings", "."},
	{"tails-expected.json", "tails", "west"},
	{"managed-expected.json", "managed", "root/north"},
	{"attached-expected.json", "attached", "quick"},
}

// corrections returns the release's corrections, oldest first.
func (r release) corrections(t *testing.T) (all []correction) {
	t.Helper()
	if r.has(correctionsFile) {
		r.load(t, correctionsFile, &all)
	}
	return all
}

// expected returns the queries of a file, if the release has it, with its corrections applied.
func (r release) expected(t *testing.T, file string) (queries []query) {
	t.Helper()
	if r.has(file) {
		r.load(t, file, &queries)
	}
	for _, c := range r.corrections(t) {
		if c.File != file {
			continue
		}
		i := slices.IndexFunc(queries, func(q query) bool { return q.SQL == c.SQL })
		if i < 0 || c.Reason == "" || len(without(t, c.Removed, queries[i].Rows)) > 0 {
			t.Fatalf("%s: the correction %q needs a reason, a query of %s, and rows of that query",
				r.file(correctionsFile), c.Reason, file)
		}
		queries[i].Rows = append(without(t, queries[i].Rows, c.Removed), c.Added...)
	}
	return queries
}

// without returns the multiset difference of rows.
func without(t *testing.T, rows, others []json.RawMessage) (rest []json.RawMessage) {
	t.Helper()
	canonical := func(text json.RawMessage) string {
		return string(encode(t, decodeAll[row](t, string(text))[0]))
	}
	count := make(map[string]int)
	for _, text := range others {
		count[canonical(text)]++
	}
	for _, text := range rows {
		key := canonical(text)
		if count[key]--; count[key] < 0 {
			rest = append(rest, json.RawMessage(key))
		}
	}
	return rest
}

// encode returns a value as JSON on one line.
func encode(t *testing.T, value any) json.RawMessage {
	t.Helper()
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	check(t, e.Encode(value))
	return json.RawMessage(strings.TrimSpace(b.String()))
}

// alone returns the arguments that read a directory, also one of a stopped node.
func alone(dir string) []string { return []string{dir, "--read", "local"} }

// ask returns the queries with the rows that a program gives for them.
func (p program) ask(t *testing.T, at []string, queries []query) []query {
	t.Helper()
	if len(queries) == 0 {
		return nil
	}
	var texts []string
	for _, q := range queries {
		texts = append(texts, q.SQL)
	}
	got := make([]query, len(queries))
	for i, rows := range p.shell(t, at, texts...) {
		got[i].SQL = texts[i]
		for _, row := range rows {
			got[i].Rows = append(got[i].Rows, encode(t, row))
		}
	}
	return got
}

// changes returns how the current program's rows differ from the expected ones.
func changes(t *testing.T, at []string, expected []query) (all []correction) {
	t.Helper()
	for i, got := range current(t).ask(t, at, expected) {
		want := expected[i].Rows
		c := correction{
			SQL: got.SQL, Removed: without(t, want, got.Rows), Added: without(t, got.Rows, want),
		}
		if len(c.Removed)+len(c.Added) > 0 {
			all = append(all, c)
		}
	}
	return all
}

// sameRows requires the expected rows of the current program.
func sameRows(t *testing.T, at []string, expected []query) {
	t.Helper()
	for _, c := range changes(t, at, expected) {
		t.Errorf("%s\nmissing rows: %.3000s\nunexpected rows: %.3000s\n"+
			"if the release was wrong: go test ./internal/test/compat -run TestCorrect -correct "+
			"REASON",
			c.SQL, rowLines(c.Removed), rowLines(c.Added))
	}
}

// rowLines returns a JSON array with one row on each line.
func rowLines(rows []json.RawMessage) string {
	var lines []string
	for _, text := range rows {
		lines = append(lines, "\n  "+string(text))
	}
	return "[" + strings.Join(lines, ",") + "]"
}

// writeList writes a JSON array, each element on a new line.
func writeList(t *testing.T, path string, elements []string) {
	t.Helper()
	check(t, os.WriteFile(path, []byte("[\n"+strings.Join(elements, ",\n")+"\n]\n"), 0o644))
}

// TestCorrect records what a replay of the fixtures now returns differently, with -correct.
func TestCorrect(t *testing.T) {
	if *correct == "" {
		t.Skip("needs -correct REASON")
	}
	eachRelease(t, func(t *testing.T, r release) {
		all := r.corrections(t)
		before := len(all)
		for _, f := range rowFiles {
			if !r.has(f.name) {
				continue
			}
			dir := filepath.Join(r.unpack(t, f.fixture), f.inside)
			check(t, os.RemoveAll(filepath.Join(dir, "state")))
			for _, c := range changes(t, alone(dir), r.expected(t, f.name)) {
				c.Reason, c.File = *correct, f.name
				all = append(all, c)
			}
		}
		if len(all) == before {
			return
		}
		var elements []string
		for _, c := range all {
			elements = append(elements, `{"reason": `+string(encode(t, c.Reason))+
				`, "file": `+string(encode(t, c.File))+",\n \"sql\": "+string(encode(t, c.SQL))+
				",\n \"removed\": "+rowLines(without(t, c.Removed, nil))+
				",\n \"added\": "+rowLines(without(t, c.Added, nil))+"}")
		}
		writeList(t, r.file(correctionsFile), elements)
	})
}

func TestWithoutCountsDuplicates(t *testing.T) {
	rows := []json.RawMessage{[]byte(`{"a":1,"b":2}`), []byte(`{"a":1,"b":2}`), []byte(`{"a":"1"}`)}
	rest := without(t, rows, []json.RawMessage{[]byte(`{"b": 2, "a": 1}`), []byte(`{"a":1}`)})
	if got, want := string(encode(t, rest)), `[{"a":1,"b":2},{"a":"1"}]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
