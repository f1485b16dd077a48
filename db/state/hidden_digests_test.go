package state

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/statekey"
)

// movesOfBob returns the digest of the payments in bob's trial of a text.
func (l *ledger) movesOfBob(text string) string {
	l.t.Helper()
	signer, err := l.machine.signer(l.view, keyBob.Public().ID())
	if err != nil {
		l.t.Fatal(err)
	}
	c := &juno.Command{Language: juno.CommandLanguage(text), Text: text}
	e := &juno.Entry{Index: l.last + 1, Time: l.genesis.Created + juno.Millis(l.last+1)}
	trial, err := NewMachine().Try(l.view, e, []*juno.KeyRecord{signer}, c)
	if err != nil || trial.Moves == "" {
		l.t.Fatalf("%s: %+v, %v", text, trial, err)
	}
	h, err := NewMachine().Rehearse(l.view, signer, 1)
	if err == nil {
		_, err = h.Execute(e, c)
	}
	if err != nil || h.Moves() != trial.Moves {
		l.t.Fatalf("%s: the rehearsal does not move what the trial moves: %v", text, err)
	}
	return trial.Moves
}

// digestsOfBob sends a statement as bob, pinned to its trial, and returns the digests that he gets.
func (l *ledger) digestsOfBob(statement string) map[string]string {
	l.t.Helper()
	moves := l.movesOfBob(statement)
	r := l.applied("bob", fmt.Sprintf("Group expect moves %q { %s }", moves, statement))
	all := map[string]string{"moves": moves, "result": r.Hash().String()}
	keys := []string{string(statekey.Reference.Key("r"))}
	err := NewMachine().States(l.view, "bob", keys, func(_ string, s AccountState) error {
		all["reference"] = s.Digest
		return nil
	})
	if err != nil {
		l.t.Fatal(err)
	}
	return all
}

func TestDigestsRevealNoHiddenPosting(t *testing.T) {
	const (
		sale   = `debit "ann" 100 USD, credit "shop:in" 90 USD, credit "fees" 10 USD`
		dearer = `debit "ann" 101 USD, credit "shop:in" 90 USD, credit "fees" 11 USD`
		split  = `debit "ann" 70 USD, debit "ben" 30 USD, credit "shop:in" 100 USD`
		even   = `debit "ann" 50 USD, debit "ben" 50 USD, credit "shop:in" 100 USD`
		byAnn  = `debit "ann" 100 USD, credit "shop:in" 100 USD`
		byBen  = `debit "ben" 100 USD, credit "shop:in" 100 USD`
	)
	for _, c := range []struct {
		statement string
		twins     [2]string
	}{
		{`Capture "h" of "ops" ref "r"`, [2]string{sale, dearer}},
		{`Capture "h" of "ops" ref "r"`, [2]string{byAnn, byBen}},
		{`Capture "h" of "ops" ref "r" amount 10 USD prorata`, [2]string{split, even}},
		{`Adjust "h" of "ops" ref "r" amount 10 USD prorata`, [2]string{split, even}},
		{`Reverse "s" of "ops" ref "r"`, [2]string{split, even}},
		{`Reverse "s" of "ops" ref "r" amount 10 USD prorata`, [2]string{split, even}},
	} {
		var seen [2]map[string]string
		for i, postings := range c.twins {
			seen[i] = twinBooks(t, juno.RulesShares, "ops+bob", postings).digestsOfBob(c.statement)
		}
		for what, digest := range seen[0] {
			if digest != seen[1][what] {
				t.Errorf("%s: the digest of the %s tells %q apart", c.statement, what, c.twins)
			}
		}
	}

	// The ledger finds the client of the entry, whose name is hidden too.
	var seen [2]string
	for i, signers := range []string{"ops", "alice+ops"} {
		l := twinBooks(t, juno.RulesShares, signers, byAnn)
		seen[i] = fmt.Sprint(l.digestsOfBob(fmt.Sprintf(`Reverse "s" index %d ref "r"`, l.last)))
	}
	if seen[0] != seen[1] {
		t.Errorf("the digests tell who has paid:\n%s\n%s", seen[0], seen[1])
	}

	// The digests of earlier rules are frozen.
	before := func(postings string) map[string]string {
		l := twinBooks(t, juno.RulesParties, "ops+bob", postings)
		return l.digestsOfBob(`Capture "h" of "ops" ref "r"`)
	}
	other := before(dearer)
	for what, digest := range before(sale) {
		if digest == other[what] {
			t.Errorf("under rules 6, the digest of the %s leaves out hidden postings", what)
		}
	}
}

func TestLimitedSenderPinsWhatItSees(t *testing.T) {
	const sale = `debit "ann" 100 USD, credit "shop:in" 90 USD, credit "fees" 10 USD`
	// The program chooses its hidden payee by a balance that the sender sees.
	const program = `(transfer! "shop:out" (if (> (balance "shop:in" "USD") 90%1) "fees" "tax") ` +
		`"USD" 1%1)`
	const deposit = `Post debit "ann" 1 USD, credit "shop:in" 1 USD`
	for _, c := range []struct{ statements, meanwhile string }{
		{`Capture "h" of "ops"`, `Adjust "h" amount 50 USD prorata`},
		{fmt.Sprintf(`Do %q`, program), deposit},
		{fmt.Sprintf(`Do %q; Capture "h" of "ops"`, program), deposit},
	} {
		l := twinBooks(t, juno.RulesShares, "ops+bob", sale)
		group := "Group { " + c.statements + " }"
		pinned := func() string {
			return strings.Replace(group, "{", fmt.Sprintf("expect moves %q {",
				l.movesOfBob(group)), 1)
		}
		stale := pinned()
		l.applied("ops+bob", c.meanwhile)
		if r := l.send("bob", stale); r.Code != juno.CodeConflict {
			t.Errorf("%s after %s: %s %s", stale, c.meanwhile, r.Code, r.Message)
		}
		l.applied("bob", pinned())
	}
}
