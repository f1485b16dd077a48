//go:build linux

package postgres

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var writeFlag = flag.Bool("write", false, "write the tables of docs/internals/TESTING.md anew")

// page has the tables of results.
var page = filepath.Join("..", "..", "docs", "internals", "TESTING.md")

// A table of the page is between two marks. The first has the name of the table.
const (
	begin = "<!-- %s, written by: make test-clients WRITE=1 -->\n"
	end   = "<!-- end -->\n"
)

// table returns the table of clients and checks. An empty text in results is an equal answer.
func table(results map[string]map[string]string) string {
	var text, notes strings.Builder
	text.WriteString("| client | " + strings.Join(checks, " | ") + " |\n|---" +
		strings.Repeat("|:-:", len(checks)) + "|\n")
	numbers := make(map[string]int)
	for _, c := range clients {
		text.WriteString("| " + c.name)
		for _, name := range checks {
			cell := "✓"
			if reason := c.lacks[name]; reason != "" {
				if numbers[reason] == 0 {
					numbers[reason] = len(numbers) + 1
					fmt.Fprintf(&notes, "- %d: %s.\n", numbers[reason], reason)
				}
				cell = fmt.Sprintf("– %d", numbers[reason])
			} else if marks := results[c.name][name]; marks != "" {
				cell += " " + marks
			}
			text.WriteString(" | " + cell)
		}
		text.WriteString(" |\n")
	}
	text.WriteString("\n")
	for i, d := range differences {
		fmt.Fprintf(&text, "- %s: %s.\n", letter(i), d.reason)
	}
	return text.String() + notes.String()
}

// comparePage compares a table with that of the page, or writes it.
func comparePage(t *testing.T, name, now string) {
	t.Helper()
	begin := fmt.Sprintf(begin, name)
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, found := strings.Cut(string(text), begin)
	old, after, closed := strings.Cut(rest, end)
	if !found || !closed {
		t.Fatalf("%s has no place for the table", page)
	}
	if now == old {
		return
	}
	if !*writeFlag {
		t.Fatalf("%s says\n%s\nand now it is\n%s\nfix: make test-clients WRITE=1", page, old, now)
	}
	if err := os.WriteFile(page, []byte(before+begin+now+end+after), 0o644); err != nil {
		t.Fatal(err)
	}
}

// The models in the manual are those of the tested programs.
func TestPageModels(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "docs", "reference", "POSTGRES.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "\n## ORMs\n")
	section, _, _ = strings.Cut(section, "\n## ")
	pieces := strings.Split(section, "```")
	programs := []string{
		"with_django.py", "with_sqlalchemy_orm.py", "with_drizzle.js", "../check_activerecord.rb",
	}
	if len(pieces) != 2*len(programs)+1 {
		t.Fatalf("%d code blocks, want %d", len(pieces)/2, len(programs))
	}
	for i, name := range programs {
		source, err := os.ReadFile(filepath.Join("programs", name))
		if err != nil {
			t.Fatal(err)
		}
		_, model, _ := strings.Cut(pieces[2*i+1], "\n")
		if !strings.Contains(string(source), model) {
			t.Errorf("%s does not have\n%s", name, model)
		}
	}
}
