package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A run of one part keeps the sections and the samples of the others.
func TestPageKeepsOtherParts(t *testing.T) {
	path := filepath.Join(t.TempDir(), "page.md")
	for _, run := range []struct{ name, text, raw string }{
		{"payments", "| slow | 1 | **no** |\n| fast | 2 | yes |\n", "[1]"},
		{"node", "| old | 1 | **no** |\n", "[2]"},
		{"node", "### Restart\n\n| restart | 1 | **no** | why |\n", "[3]"},
	} {
		page, err := readPage(path)
		if err != nil {
			t.Fatal(err)
		}
		page[run.name] = section{run.text, []byte(run.raw)}
		if err := page.write(path); err != nil {
			t.Fatal(err)
		}
	}
	text, _ := os.ReadFile(path)
	for _, want := range []string{
		"## Payments\n\n| slow | 1 | **no** |\n| fast | 2 | yes |\n\n## Missed goals\n\n" +
			"- [Payments](#payments): slow\n- [One node](#one-node): restart\n\n## ",
		"## One node\n\n### Restart\n", "## Clusters\n\nNot measured.\n\n## ",
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	raw, _ := os.ReadFile(rawPath(path))
	if got, want := string(raw), "{\n\"payments\": [1],\n\"node\": [3]\n}\n"; got != want {
		t.Errorf("samples %q, want %q", got, want)
	}
}
