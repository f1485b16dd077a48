package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"juno/internal/cli"
)

// TestFullOutput: a subcommand whose standard output cannot be written says so, and fails.
func TestFullOutput(t *testing.T) {
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	if err != nil {
		t.Skip(err)
	}
	defer full.Close()
	t.Chdir(t.TempDir())
	calls := [][]string{{"init", "books"}, {"shell", "books", "-c", "CreateAccount a"}}
	for line := range strings.Lines(`status books
		shell books -c \d
		verify books
		verify books --format json
		log books
		receipt books 2
		export books --table accounts -
		export books --table accounts accounts.csv
		snapshot export books books.juno --whole
		verify books.juno --unpinned
		key show books
		backup books copy
		completion bash
		version
		help`) {
		calls = append(calls, strings.Fields(line))
	}
	for _, v := range program().Verbs {
		calls = append(calls, []string{v.Name, "--help"})
	}
	for _, args := range calls {
		var says strings.Builder
		c := cli.Console{In: strings.NewReader(""), Out: full, Err: &says}
		code := program().Run(t.Context(), c, args)
		said := strings.Contains(says.String(), "cannot write standard output")
		want := cli.ExitFailed
		if slices.Contains(args, "CreateAccount a") {
			want = cli.ExitUnknown // The account exists, and the caller cannot know that.
		}
		if code != want || !said {
			t.Errorf("juno %q: exit code %d, want %d and a message:\n%s", args, code, want, &says)
		}
	}
}
