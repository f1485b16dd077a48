package tidy

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestLayers(t *testing.T) {
	report(t, ReadLayers(page(t, "internals/ARCHITECTURE.md")).Check(readModule(t).sources))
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
