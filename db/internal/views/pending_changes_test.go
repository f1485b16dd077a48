package views

import (
	"testing"

	"juno"
	"juno/db/effects"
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
		command := juno.Command{Request: 1, Language: juno.LanguageJournal, Text: text}
		e := decoded{}
		e.Type, e.Payload = juno.EntryCommand, command.Payload()
		(&decoder{depth: depthPending}).decode(&e, nil, nil)
		if got := e.isCommand; got != want {
			t.Errorf("%s: parsed is %v, want %v", text, got, want)
		}
	}
}
