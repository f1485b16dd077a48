package state

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
)

// tryAsOperator tries a text as the entry after at.
func (l *ledger) tryAsOperator(at juno.Index, text string) *Trial {
	l.t.Helper()
	signer, err := l.machine.signer(l.view, keyOperator.Public().ID())
	if err != nil {
		l.t.Fatal(err)
	}
	c := juno.Command{Language: juno.CommandLanguage(text), Text: text}
	t, err := NewMachine().Try(l.view, &juno.Entry{Index: at + 1}, []*juno.KeyRecord{signer}, &c)
	if err != nil {
		l.t.Fatal(err)
	}
	return t
}

func TestExpectMovesPinsAProgramToItsTrial(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "bank" floor none; Open "a"; Open "b" }`)
	l.send("ops", "transfer(bank->a, 100 USD)")
	const sweep = `(transfer! "a" "b" "USD" (balance "a" "USD"))`
	pinned := func() string {
		c := journal.Command{Group: true, Moves: l.tryAsOperator(l.last, sweep).Moves}
		c.Statements = []journal.Statement{{Verb: journal.Do, Text: sweep}}
		return c.String()
	}
	stale := pinned()
	for _, same := range []string{
		"transfer(a->b, 100.00 USD)", `Post memo "m" debit "a" 100 USD, credit "b" 100 USD`, stale,
	} {
		if moves := l.tryAsOperator(l.last, same).Moves; moves == "" ||
			!strings.Contains(stale, moves) {
			t.Errorf("%s moves %q, want that of %s", same, moves, stale)
		}
	}
	l.send("ops", "transfer(bank->a, 900 USD)")
	if r := l.send("ops", stale); r.Code != juno.CodeConflict {
		t.Errorf("after a deposit: %+v", r)
	}
	if r := l.send("ops", pinned()); r.Status != juno.StatusOK || l.balance("b", "USD") != "1000" {
		t.Errorf("tried again: %+v, b holds %s", r, l.balance("b", "USD"))
	}
}

func TestTrialHonoursExpectUnchanged(t *testing.T) {
	l := books(t, juno.RulesJournal)
	changed := l.last
	l.send("ops", "ObserveAccounts")
	for _, c := range []struct {
		at, since juno.Index
		want      string
	}{
		{l.last, changed, ""},
		{l.last, changed - 1, "changed the ledger"},
		{changed - 1, changed - 1, ""},
		{changed - 1, changed - 2, "cannot tell"},
	} {
		group := journal.Command{Group: true, Expect: []journal.Expectation{{Since: c.since}}}
		group.Statements = []journal.Statement{{Verb: journal.Do, Text: "CreateAccount a"}}
		got := l.tryAsOperator(c.at, group.String()).Result.Message
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("at %d, since %d: %q, want %q", c.at, c.since, got, c.want)
		}
	}
}
