package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/cli"
)

// TestReferenceSubcommands checks that docs/reference/REFERENCE.md lists the subcommands under the
// same headings, and in the same order, as juno help.
func TestReferenceSubcommands(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "reference", "REFERENCE.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "\n## Subcommands\n")
	table, _, _ = strings.Cut(table, "\n## ")
	var help strings.Builder
	if err := program().Call(t.Context(), cli.Console{Out: &help}, "help"); err != nil {
		t.Fatal(err)
	}
	list := func(pattern, text string) (all []string) {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			all = append(all, m[1]+m[2])
		}
		return all
	}
	got := list("(?m)^\\| (?:`([a-z-]+)|\\*\\*(.+)\\*\\*)", table)
	want := list(`(?m)^(?:  juno (\S+)|(.+):$)`, help.String())
	if len(want) <= len(program().Verbs) {
		t.Errorf("juno help lacks headings or subcommands:\n%s", help.String())
	}
	if !slices.Equal(got, want) {
		t.Errorf("docs/reference/REFERENCE.md lists the subcommands\n%v, want\n%v", got, want)
	}
}
