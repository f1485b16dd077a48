package tidy

import (
	"flag"
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

var rewrite = flag.Bool("rewrite", false,
	"write the Limits table of docs/reference/REFERENCE.md anew, and remove needless exemptions")

// placeholder is a constant in a limit's text: its package, its name, and optionally its unit.
var placeholder = regexp.MustCompile(`\{(\S+) (\w+)(?: (bytes|time))?\}`)

// limitRows turns the list in testdata/limits.txt into the rows of the table, with the values that
// the constants have in the sources. It also reports what is wrong with the list.
func limitRows(list string, sources []*Source) (rows [][]string, faults []string) {
	exists, constants := testNames(sources), readConstants(sources)
	expand := func(text string) string {
		m := placeholder.FindStringSubmatch(text)
		n, err := constants.value(m[1], m[2])
		if err != nil {
			faults = append(faults, err.Error())
		}
		return quantity(n, m[3])
	}
	rows = [][]string{{"Item", "Limit"}}
	var items []string
	tested := map[string]bool{}
	for line := range strings.Lines(list) {
		text, row := strings.TrimSpace(line), rows[len(rows)-1]
		switch {
		case strings.HasPrefix(text, "## "):
			rows = append(rows, []string{"**" + text[3:] + "**", ""})
		case text == "" || text[0] == '#':
		case line[0] != '\t':
			item, limit, _ := strings.Cut(placeholder.ReplaceAllStringFunc(text, expand), " | ")
			if slices.Contains(items, item) {
				faults = append(faults, "two rows: "+item)
			}
			if limit == "" {
				faults = append(faults, "a row without a limit: "+item)
			}
			items, rows = append(items, item), append(rows, []string{item, limit})
		case exists[text]:
			tested[row[0]] = true
		default:
			faults = append(faults, "no such test: "+text)
		}
	}
	for _, item := range items {
		if !tested[item] {
			faults = append(faults, "a row without a test: "+item)
		}
	}
	return rows, faults
}

// testNames returns the tests of the sources, each as its package, a space and its name.
func testNames(sources []*Source) map[string]bool {
	names := map[string]bool{}
	for _, s := range sources {
		for _, decl := range s.AST.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if ok && s.Test && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") {
				names[s.Package+" "+f.Name.Name] = true
			}
		}
	}
	return names
}

// units are the multiples in which a quantity may be written, the largest first.
var units = map[string][]struct {
	size      int64
	one, many string
}{
	"": {{1, "", ""}},
	"bytes": {
		{1 << 30, " GiB", " GiB"},
		{1 << 20, " MiB", " MiB"},
		{1 << 10, " KiB", " KiB"},
		{1, " byte", " bytes"},
	},
	"time": {
		{durations["Hour"], " hour", " hours"},
		{durations["Minute"], " minute", " minutes"},
		{durations["Second"], " second", " seconds"},
		{durations["Millisecond"], " ms", " ms"},
		{1, " ns", " ns"},
	},
}

// quantity writes a number in the largest unit that divides it, with thousands separators.
func quantity(n int64, kind string) string {
	candidates := units[kind]
	for n%candidates[0].size != 0 {
		candidates = candidates[1:]
	}
	unit := candidates[0]
	digits := fmt.Sprint(n / unit.size)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	if n == unit.size {
		return digits + unit.one
	}
	return digits + unit.many
}

// TestLimits checks that the manual has the values of the code, and that every limit has a test.
func TestLimits(t *testing.T) {
	list, err := os.ReadFile("testdata/limits.txt")
	if err != nil {
		t.Fatal(err)
	}
	rows, faults := limitRows(string(list), readModule(t).sources)
	if len(faults) > 0 {
		t.Fatalf("internal/test/tidy/testdata/limits.txt:\n%s", strings.Join(faults, "\n"))
	}
	testenv.Table(t, filepath.Join(root, "docs", "reference", "REFERENCE.md"), "Limits", rows)
}

func TestLimitRows(t *testing.T) {
	sources := parseAll(t, map[string]string{
		"a.go": "package juno\nconst Size, Wait = 3 << 20, 90 * time.Second",
		"p/a.go": "package p\nimport \"juno\"\n" +
			"const (\nhalf = (juno.Size + 2048) / 2\nodd = half - 1\nname = \"x\"\n)",
		"p/a_test.go": "package p\nfunc TestA() {}",
	})
	const test = "\n\tp TestA\n"
	for list, want := range map[string]string{
		"# Note\n## Group\nA | {p odd}" + test:      "[[**Group** ] [A 1,573,887]] []",
		"A | {p half bytes}, {. Size bytes}" + test: "[[A 1,537 KiB, 3 MiB]] []",
		"A | {. Wait time}" + test:                  "[[A 90 seconds]] []",
		"A | {p gone}" + test:                       "[[A 0]] [p has no constant gone]",
		"A | {p name}" + test:                       "[[A 0]] [p: \"x\" is no whole number]",
		"A" + test:                                  "[[A ]] [a row without a limit: A]",
		"A | 1\n":                                   "[[A 1]] [a row without a test: A]",
		"A | 1" + test + "A | 2\n":                  "[[A 1] [A 2]] [two rows: A]",
		"A | 1" + test + "\tq TestA\n":              "[[A 1]] [no such test: q TestA]",
	} {
		rows, faults := limitRows(list, sources)
		if got := fmt.Sprint(rows[1:], faults); got != want {
			t.Errorf("%q: got %s, want %s", list, got, want)
		}
	}
}
