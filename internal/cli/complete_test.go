package cli

import (
	"bytes"
	"context"
	"os/exec"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestComplete: after every beginning of a call come exactly the words that may stand there.
func TestComplete(t *testing.T) {
	p := testProgram()
	p.Verbs = append(p.Verbs, p.CompletionVerb())
	for _, row := range []struct{ line, want string }{
		{"prog on", "one"},
		{"prog comp", "completion"},
		{"prog one ", ""},
		{"prog one -", "--n --open"},
		{"prog one --o", "--open"},
		{"prog one --n ", ""},
		{"prog one --n 5 --o", "--open"},
		{"prog one --n=5 d --o", "--open"},
		{"prog help on", "one"},
		{"prog nothing --o", ""},
		{"", "*"},
	} {
		var got []string
		for _, c := range p.Complete(row.line) {
			got = append(got, c.Word)
		}
		if row.want == "*" && len(got) == len(p.Verbs) {
			continue
		}
		if got := strings.Join(got, " "); got != row.want {
			t.Errorf("%q: %q, want %q", row.line, got, row.want)
		}
	}
}

func manualPage(t *testing.T) *bytes.Buffer {
	t.Helper()
	var page bytes.Buffer
	p := testProgram()
	p.Verbs = append(p.Verbs, p.ManualVerb())
	if code := p.Run(context.Background(), Console{Out: &page}, []string{"manual"}); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	return &page
}

func TestManual(t *testing.T) {
	page := manualPage(t)
	for _, want := range []string{
		".SS \"prog one [flags] DIR [FILE]\"", ".BR \\-\\-n \" number\"\n", ".SH EXIT STATUS",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q:\n%s", want, page.String())
		}
	}
}

// TestManualWithGroff has groff read the page, without a warning.
func TestManualWithGroff(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "groff")
	cmd := exec.Command("groff", "-man", "-ww", "-z")
	cmd.Stdin = manualPage(t)
	if out, err := cmd.CombinedOutput(); err != nil || len(out) > 0 {
		t.Errorf("groff: %v\n%s", err, out)
	}
}
