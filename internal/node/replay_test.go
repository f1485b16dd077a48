package node

import (
	"testing"

	"juno"
)

func TestRepeatedReferenceReturnsFirstOutcome(t *testing.T) {
	l := open(t, newLedger(t, true, "operator"))
	const post = `Post ref "r" debit "a" 1 XXX, credit "b" 1 XXX`
	first := must(t, l, "operator", `Open "a"`, `Open "b"`, post)[2]
	c, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	check := func(how string, o juno.Outcome, err error) {
		t.Helper()
		if err != nil || o.Err != nil || !o.Replayed || o.Index != first.Index ||
			o.Time != first.Time || o.Result.Value != "" || o.Request <= first.Request {
			t.Errorf("%s: %+v, %v; want a replay of %+v", how, o, err, first)
		}
	}
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		outcomes, err := c.SubmitEach(t.Context(), []string{post, post}, mode, nil)
		for _, o := range outcomes {
			check("Submit", o, err)
		}
	}
	key, err := l.Directory().ClientKey("operator")
	if err != nil {
		t.Fatal(err)
	}
	_, next := l.ClientOf(c.KeyID())
	signed := juno.Command{Language: juno.LanguageJournal, Text: post, Request: next}
	signed.Sign(key, l.Directory().Genesis.ID())
	o, err := c.SubmitSigned(t.Context(), juno.EntryCommand, signed.Payload())
	check("SubmitSigned", o, err)
	if got := query(t, l, "SELECT balance FROM accounts WHERE name = 'b'"); got != "1\n" {
		t.Errorf("balance: got %q, want 1", got)
	}
}
