package testenv

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var rewrite = flag.Bool("rewrite", false, "let Table change pages")

// complaints records the errors of a test instead of failing it.
type complaints struct {
	testing.TB
	text string
}

func (c *complaints) Errorf(format string, args ...any) { c.text += fmt.Sprintf(format, args...) }

func TestTable(t *testing.T) {
	const before = "## A\n\n| x |\n|---|\n\n## B\n\nText.\n\n" +
		"| x | y |\n|---|---|\n| 1 | 2 |\n\nEnd.\n"
	page, rows := filepath.Join(t.TempDir(), "page"), [][]string{{"x", "y"}, {"3", ""}}
	if err := os.WriteFile(page, []byte(before), 0o600); err != nil {
		t.Fatal(err)
	}
	defer func(was bool) { *rewrite = was }(*rewrite)
	after := strings.Replace(before, "| 1 | 2 |", "| 3 | |", 1)
	for _, step := range []struct {
		rewrite         bool
		complaint, page string
	}{
		{false, "Only on the page:\n| 1 | 2 |\nOnly in the code:\n| 3 | |\n", before},
		{true, "", after},
		{false, "", after},
	} {
		*rewrite = step.rewrite
		c := &complaints{TB: t}
		Table(c, page, "B", rows)
		if _, got, _ := strings.Cut(c.text, "\n"); got != step.complaint {
			t.Errorf("got the complaint %q, want %q", got, step.complaint)
		}
		if got, err := os.ReadFile(page); err != nil || string(got) != step.page {
			t.Errorf("got the page %q (%v), want %q", got, err, step.page)
		}
	}
}
