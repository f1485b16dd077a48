package bookfile

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// describe prints the entries of a file, or why it is refused.
func describe(t testing.TB, data []byte, options string) string {
	entries, f, err := entriesOf(data, optionsOf(t, options))
	if err != nil {
		return "refused: " + err.Error() + "\n"
	}
	var b strings.Builder
	for _, e := range entries {
		fmt.Fprintf(&b, "%s %q", e.Date, e.Memo)
		if !e.Derived {
			fmt.Fprintf(&b, " ref=%s", e.Reference)
		}
		for _, tag := range e.Tags {
			fmt.Fprintf(&b, " %s=%q", tag.Name, tag.Value)
		}
		for _, p := range e.Postings {
			fmt.Fprintf(&b, "; %s %s %s", p.Account, p.Amount, p.Currency)
		}
		b.WriteString("\n")
	}
	for _, note := range f.Notes {
		b.WriteString("note: " + note + "\n")
	}
	for _, c := range f.chains {
		if c.known && c.unproven == "" && c.opening.Sign() != 0 {
			b.WriteString("opening: " + Money(c.opening, c.currency) + "\n")
		}
	}
	return b.String()
}

// TestLayouts reads the files of testdata/*.txt. The first line of each has the options, or "-".
func TestLayouts(t *testing.T) {
	for _, name := range []string{"layouts", "refusals", "ignored", "rules"} {
		path := "testdata/" + name + ".txt"
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			options, text, _ := strings.Cut(d.Input+"\n", "\n")
			got := describe(t, []byte(text), strings.TrimPrefix(options, "-"))
			if refused := strings.HasPrefix(got, "refused"); refused != (d.Cmd == "refuse") {
				t.Errorf("%s: %s", d.Pos, got)
			}
			if name == "ignored" && !strings.HasPrefix(got, "refused") {
				_, f, _ := entriesOf([]byte(text), optionsOf(t, strings.TrimPrefix(options, "-")))
				got += "ignored: " + cmp.Or(f.Ignored(), "none") + "\n"
			}
			return got
		})
	}
}
