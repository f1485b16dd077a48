package tidy

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestLayers(t *testing.T) {
	report(t, ReadLayers(page(t, "internals/ARCHITECTURE.md")).Check(readModule(t).sources))
}

// The README's source map has the same layers and folders, in the same order.
func TestSourceMap(t *testing.T) {
	readme, err := os.ReadFile(filepath.Join(root, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(readme), "## Source map\n")
	var got, want []string
	for line := range strings.Lines(section) {
		if cells := strings.Split(line, " | "); len(cells) == 3 && cells[1] != "Folders" {
			for folder := range strings.SplitSeq(cells[1], ", ") {
				folder = strings.Replace(strings.Trim(folder, "`/"), "The root", ".", 1)
				got = append(got, cells[0][len("| "):]+": "+folder)
			}
		}
	}
	for _, f := range ReadLayers(page(t, "internals/ARCHITECTURE.md")).Folders {
		want = append(want, f.Layer+": "+f.Path)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the README has\n%q\nand the architecture\n%q", got, want)
	}
}

func TestLayersRule(t *testing.T) {
	layers := ReadLayers("## Layers\n| Layer | Folder | Purpose |\n| Low | root | Words. |\n" +
		"| | `db` | Tables. |\n| High | `db/files` | Files. |\n| | `attic` | Nothing. |\n" +
		"| root | `db/text` | A reason. |\n| `db` | `db/sql` | A stale one. |\n" +
		"## Other\n| | `dbx` | Not a layer. |\n")
	importing := func(name string, packages ...string) *Source {
		return parse(t, name, "package p\nimport \""+strings.Join(packages, "\"\nimport \"")+"\"\n")
	}
	var got []string
	for _, f := range layers.Check([]*Source{
		importing("a.go", "juno/db/text", "juno/db"),
		importing("a_test.go", "juno/db"),
		importing("db/a.go", "juno", "juno/db/sql", "os", "juno/db/files/tar"),
		importing("db/files/a.go", "juno/db"),
		importing("dbx/a.go", "juno"),
	}) {
		got = append(got, fmt.Sprint(f.Line, " ", f.What))
	}
	want := []string{
		"3 . imports db, which is above it", "5 db imports db/files/tar, which is above it",
		"0 package dbx is in no layer", "6 the row of attic covers no package",
		"8 db has no upward import of db/sql",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
