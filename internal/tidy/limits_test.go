package tidy

import (
	"go/ast"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var linkText = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)

// limitRows returns the items of the Limits section without their links, and its number of tables.
func limitRows(reference string) (items []string, tables int) {
	_, section, _ := strings.Cut(reference, "\n## Limits\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for line := range strings.Lines(section) {
		row, ok := strings.CutPrefix(line, "|")
		item, _, _ := strings.Cut(row, "|")
		switch item = strings.TrimSpace(item); {
		case !ok || item == "Item" || strings.HasPrefix(item, "**"):
		case strings.HasPrefix(item, "---"):
			tables++
		default:
			items = append(items, linkText.ReplaceAllString(item, "$1"))
		}
	}
	return items, tables
}

// limitFaults compares the Limits section with the list of its tests. An existing test is named by
// its package, a space and its name.
func limitFaults(reference, list string, exists map[string]bool) (faults []string) {
	tests, item := map[string]int{}, ""
	for line := range strings.Lines(list) {
		switch text := strings.TrimSpace(line); {
		case text == "" || text[0] == '#':
		case line[0] != '\t':
			item, tests[text] = text, 0
		case exists[text]:
			tests[item]++
		default:
			faults = append(faults, "no such test: "+text)
		}
	}
	items, tables := limitRows(reference)
	if tables != 1 {
		faults = append(faults, "the limits are not in one table")
	}
	for i, item := range items {
		if slices.Contains(items[:i], item) {
			faults = append(faults, "two rows: "+item)
		} else if tests[item] == 0 {
			faults = append(faults, "a row without a test: "+item)
		}
		delete(tests, item)
	}
	for _, item := range slices.Sorted(maps.Keys(tests)) {
		faults = append(faults, "tests without a row: "+item)
	}
	return faults
}

func TestEveryLimitHasATest(t *testing.T) {
	list, err := os.ReadFile("testdata/limits.txt")
	if err != nil {
		t.Fatal(err)
	}
	exists := map[string]bool{}
	for _, s := range readHouse(t).sources {
		for _, decl := range s.AST.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if ok && s.Test && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") {
				exists[s.Room+" "+f.Name.Name] = true
			}
		}
	}
	for _, fault := range limitFaults(page(t, "REFERENCE.md"), string(list), exists) {
		t.Errorf("%s; edit docs/REFERENCE.md or internal/tidy/testdata/limits.txt", fault)
	}
}

func TestLimitFaults(t *testing.T) {
	const (
		table = "\n## Limits\n| Item | Limit |\n|---|---|\n| **Group** | |\n| [A](a.md) b | 1 |\n"
		list  = "# Group\nA b\n\tp TestA\n"
	)
	for _, c := range []struct{ reference, list, want string }{
		{table + "\n## Next\n| C | 2 |\n", list, ""},
		{table + "| C | 2 |\n", list, "a row without a test: C"},
		{table + "| C | 2 |\n", list + "C\n", "a row without a test: C"},
		{table + "| A b | 2 |\n", list, "two rows: A b"},
		{table + "\n| Item | Limit |\n|---|---|\n", list, "the limits are not in one table"},
		{table, list + "C\n\tp TestA\n", "tests without a row: C"},
		{table, list + "\tq TestA\n", "no such test: q TestA"},
	} {
		faults := limitFaults(c.reference, c.list, map[string]bool{"p TestA": true})
		if got := strings.Join(faults, "; "); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
