package testenv

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Table checks that the first table under a heading of a Markdown page has exactly these rows,
// the first of which is the header. If the test's package has the flag -rewrite and it is set,
// Table replaces the page's table instead.
func Table(t testing.TB, page, heading string, rows [][]string) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	table := regexp.MustCompile(
		`(?m)^#+ ` + regexp.QuoteMeta(heading) + `\n(?:(?:[^|#\n].*)?\n)*((?:\|.*\n)+)`)
	at := table.FindSubmatchIndex(text)
	if at == nil {
		t.Fatalf("%s has no table under the heading %s", page, heading)
	}
	got, want := string(text[at[2]:at[3]]), markdownTable(rows)
	if got == want {
		return
	}
	rewrite := flag.Lookup("rewrite")
	if rewrite == nil || rewrite.Value.String() != "true" {
		t.Errorf("%s: the table %s is generated; run this test with -rewrite.\n"+
			"Only on the page:\n%sOnly in the code:\n%s",
			page, heading, linesNotIn(got, want), linesNotIn(want, got))
		return
	}
	err = os.WriteFile(page, slices.Concat(text[:at[2]], []byte(want), text[at[3]:]), 0o644)
	if err != nil {
		t.Fatal(err)
	}
}

func markdownTable(rows [][]string) string {
	var b strings.Builder
	for i, row := range rows {
		for _, cell := range row {
			b.WriteString(strings.TrimRight("| "+cell, " ") + " ")
		}
		b.WriteString("|\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	return b.String()
}

func linesNotIn(text, other string) string {
	others := slices.Collect(strings.Lines(other))
	return strings.Join(slices.DeleteFunc(slices.Collect(strings.Lines(text)),
		func(line string) bool { return slices.Contains(others, line) }), "")
}
