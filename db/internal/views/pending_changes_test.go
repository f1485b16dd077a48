package views

import (
	"testing"

	"juno"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
)

func TestPendingChangesParseOnlyTheirCommands(t *testing.T) {
	const postings = ` debit "a" 1 USD, credit "b" 1 USD`
	for _, text := range []string{
		`Post` + postings, `Post ref "h" pending` + postings, `Capture "h"`, `Void "h"`,
		`Adjust "h" for 2 days`, `Group { Open "c"; Void "h" }`, `Tag "h" "k" "v"`, `Reverse "h"`,
	} {
		c, err := journal.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		_, want := pendingOf(&effects.Applied{Statement: c.Statements[len(c.Statements)-1]}, "bank")
		// The text is cut off, so an attempt to parse it fails.
		e := decoded{
			isCommand: true, result: juno.Result{Status: juno.StatusOK},
			command: juno.Command{Language: juno.LanguageJournal, Text: text + ` "`},
		}
		if got := (&decoder{depth: depthPending}).book(&e) != nil; got != want {
			t.Errorf("%s: parsed is %v, want %v", text, got, want)
		}
	}
}
