package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestReferenceSubcommands checks that docs/REFERENCE.md has one row for each subcommand.
func TestReferenceSubcommands(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "REFERENCE.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "\n## Subcommands\n")
	table, _, _ = strings.Cut(table, "\n## ")
	var got, want []string
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z-]+)").FindAllStringSubmatch(table, -1) {
		got = append(got, row[1])
	}
	for _, verb := range program().Verbs {
		want = append(want, verb.Name)
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("docs/REFERENCE.md lists the subcommands\n%v, want\n%v", got, want)
	}
}
