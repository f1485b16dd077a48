package state

import (
	"testing"

	"juno"
)

// TestReleasedRulesReplay: before an upgrade, the texts to which rules version 3 gives another
// meaning have the results and writes that they had in ddd072e, in whichever language they are
// signed. That release computed the hashes.
func TestReleasedRulesReplay(t *testing.T) {
	texts := []string{
		"CreateCurrency USD 2", "CreateAccount a", "CreateAccount b", "CreateAccount a:x",
		"AdjustAccount a 1000 USD", "AdjustAccount a 1000%1", "", " ",
		`Open "c"`, `Post debit "a" 1 USD, credit "b" 1 USD`, `Group { Open "c" }`,
		"CloseBooks 2020-01-01",
		`Post office##CODEtransfer(a->b, 1 USD)`, `Post "x##CODEtransfer(a->b, 1 USD)`,
		`Post memo "##CODE" debit "a" 0 USD`, `Post run (#transfer "a" "b" (% 1 1) "")`,
		`(transfer! "a" "b" "USD" 1) ; ##CODEtransfer(a->b, 5 USD)`, `(do "##CODE")`,
		`(x); y##CODE(let ((x "a")) (#transfer x "b" (% 1 3) ""))`,
		`order 7##CODE(transfer! "a" "b" "USD" 1)`, `wire##CODEAdjustAccount a 5 USD`,
		`wire##CODEAdjustAccount a`, `wire##CODEAdjustAccount a 1%0`, `wire##CODECreateAccount z`,
		"CreateAccount \u0430", `(create-account! "a\u{200b}" (guard-ref "none"))`,
		`(define-currency! "GBP" 2 always)`, `(module escrow always)`, `(payable? "a")`,
		`(define-guard! "none" always)`, `(create-account! "a:y:z" always)`,
		`(transfer! "b" "a" "USD" 5000)`, `transfer(b->a, 5000 USD)`,
	}
	for rules, want := range []string{
		"3abb9cb2378696355870284473a93858d37d0c611630b31e85c2cc1f143dbc30",
		"8eefff26b6e8ee14aa75ceac007d32af292b2e45954c68c14284349f3335cb61",
		"6b2cd44c46193e4689504d90cb9f7692f2c96d68fc6e6a8e361be87ce331f41d",
	} {
		g := testGenesis(false)
		g.Contracts = uint8(rules)
		l := newLedgerOf(t, g)
		for _, text := range texts {
			for language := range juno.Language(5) {
				for _, key := range []juno.PrivateKey{keyOperator, keyAlice} {
					c := l.command(key, text)
					c.Key, c.Language, c.Batched = key.Public().ID(), language, true
					l.apply(juno.EntryCommand, c.Payload())
				}
			}
		}
		if got := setHashOf(l.view).Hash().String(); got != want {
			t.Errorf("rules version %d: state hash %s, want %s", rules, got, want)
		}
	}
}
