package state

import (
	"errors"
	"strings"
	"testing"

	"juno"
	"juno/internal/scope"
)

func TestCheckScope(t *testing.T) {
	s, _ := scope.New([]string{"bob"})
	for _, text := range []string{
		`transfer(bob->ann, 1 USD)`, `rent##CODEtransfer(bob->bob:x->ann, 1 USD)`,
		`(#transfer "bob" "ann" (% 1 1) "x")`, `CreateAccount bob:y`, `ObserveAccount bob`,
		`Group expect "bob" USD version 1 expect unchanged since 3 { Open "bob:y"; ` +
			`Do "ObserveAccount bob"; Post debit "bob" 1 USD, credit "ann" 1 USD }`,
	} {
		if err := CheckScope(s, text); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
	for _, text := range []string{
		`transfer(ann->bob, 1 USD)`, `transfer(bob->ann->bob, 1 USD)`, `ObserveAccounts`,
		`(#transfer "ann" "bob" (% 1 1) "x")`, `CreateAccount bob2`, `ObserveAccount ann`,
		`AdjustAccount bob 1 USD`, `SetScope "bob" none`, `Reverse "x"`, `SetAccount "ann" floor 0`,
		`(balance "ann" "USD")`, `Post run (balance "ann" "USD")`, `m##CODE(balance "ann" "USD")`,
		`(balance "ann" "USD") ;##CODEtransfer(bob->ann, 1 USD)`,
		`Group { Open "bob:y"; Do "ObserveAccounts" }`, `Post debit "ann" 1 USD, credit "bob" 1 USD`,
		`Group expect "ann" USD version 1 { Open "bob:y" }`,
	} {
		if err := CheckScope(s, text); !errors.Is(err, scope.ErrForbidden) {
			t.Errorf("%s: %v", text, err)
		}
		if err := CheckScope(scope.Scope{}, text); err != nil {
			t.Errorf("%s, without a limit: %v", text, err)
		}
	}
	if _, ok := errors.AsType[*juno.RefusalError](CheckScope(s, "Post debit")); !ok {
		t.Error("a syntax error is no refusal")
	}
}

func TestConceal(t *testing.T) {
	s, _ := scope.New([]string{"bob"})
	l := books(t, juno.RulesJournal)
	l.send("ops", `Group { Open "bob" floor none; Open "full" ceiling 777 USD; Open "cold"; `+
		`SetAccount "cold" status frozen }`)
	for text, secret := range map[string]string{
		"transfer(bob->full, 800 USD)": "777", "transfer(bob->cold, 1 USD)": "frozen",
	} {
		r := l.send("ops", text)
		told := strings.Contains(r.Message, secret)
		if Conceal(s, &r); !told || strings.Contains(r.Message, secret) {
			t.Errorf("%s: %+v", text, r)
		}
	}
}

func TestNobodyIsLimitedInAnOpenLedger(t *testing.T) {
	g := testGenesis(true)
	g.Contracts = juno.RulesJournal
	r := newLedgerOf(t, g).send("ops", `SetScope "bob" "bob"`)
	if r.Code != juno.CodeAuth || !strings.Contains(r.Message, "open ledger") {
		t.Errorf("%+v", r)
	}
}
