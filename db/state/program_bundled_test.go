package state

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/contracts"
	"juno/db/hopper"
)

// withJournalRules upgrades a ledger to juno.RulesJournal.
func withJournalRules(t *testing.T, l *ledger) *ledger {
	t.Helper()
	change := juno.ModeChange{Rules: juno.RulesJournal, Nonce: 1}
	if r := l.apply(juno.EntryMode, change.Payload()); r.Status != juno.StatusOK {
		t.Fatalf("upgrade: %+v", r)
	}
	return l
}

func TestBundledNamesNeedAnOperator(t *testing.T) {
	l := withJournalRules(t, programs(t))
	for _, name := range contracts.Names() {
		if r := l.do(keyAlice, "(module "+name+" always)"); r.Code != juno.CodeAuth {
			t.Errorf("a client deploys %s: %q, want %s", name, r.Code, juno.CodeAuth)
		}
		l.must(keyAlice, "(module my-"+name+" always)")
		text, _ := contracts.Text(name)
		l.must(keyOperator, text)
	}
}

// Before the upgrade the payment functions are names like any other, and a module that declared
// them keeps its own afterwards.
func TestPaymentFunctionsNeedTheJournalRules(t *testing.T) {
	l := programs(t)
	for _, name := range []string{"as-payer", "can-receive?"} {
		other := strings.Repeat("q", len(name))
		for _, form := range []string{
			`(%s "alice-1" "USD" 1)`, `%s`, `(%s)`, `(%sx 1)`, `(fold %s 0 (list 1))`,
			`(let ((%[1]s 1)) %[1]s)`, `(module a always (defconst %s 1) (defpub f () Int true))`,
			`(module a always (defun %[1]s ((n Int)) Int n) (defpub f () Int (%[1]s)))`,
		} {
			got, want := l.do(keyAlice, fmt.Sprintf(form, name)), l.do(keyAlice,
				fmt.Sprintf(form, other))
			want.Message = strings.ReplaceAll(want.Message, other, name)
			if got != want {
				t.Errorf("%s: %+v, want %+v", fmt.Sprintf(form, name), got, want)
			}
		}
	}
	l.must(keyAlice, `(module own always (defconst as-payer 2)
		(defun can-receive? ((n Int)) Int (* n as-payer)) (defpub f () Int (can-receive? 21)))`)
	before := l.do(keyAlice, "(own.f)")
	withJournalRules(t, l).machine = NewMachine() // which types the module again
	if after := l.do(keyAlice, "(own.f)"); after != before || after.Value != "42" {
		t.Errorf("%+v after the upgrade, %+v before", after, before)
	}
}

func TestAsPayer(t *testing.T) {
	l := withJournalRules(t, programs(t))
	l.must(keyBob, `(module m always
		(defpub fill! ({c Text} (money (Asset c))) Unit (deposit! (vault "v") money))
		(defpub out! () (Asset "USD") (withdraw! (vault "v") "USD" 1))
		(defpub forge! () Unit (deposit! "bob-1" (as-payer "alice-1" (out!)))))`)
	l.must(keyAlice, `(m.fill! (withdraw! "alice-1" "USD" 5))`)
	const own = `(withdraw! "alice-1" "USD" 1)`
	for _, c := range []struct {
		account, money string
		code           juno.Code
	}{
		{"alice-1", own, ""},
		{"alice-2", own, ""},
		{"bob-1", own, juno.CodeAuth},
		{"nobody", own, juno.CodeAccount},
		{"v:m/v", own, juno.CodeAuth},
		{"v:m/v", "(m.out!)", ""},
		{"alice-1", "(m.out!)", juno.CodeAuth},
		{"alice-1", "(merge (m.out!) " + own + ")", ""},
		{"bob-1", "(merge (m.out!) " + own + ")", juno.CodeAuth},
		{"alice-1", `(let (((a b) (split (m.out!) 0))) (deposit! "bob-1" a) b)`, juno.CodeAuth},
	} {
		text := fmt.Sprintf(`(deposit! "alice-1" (as-payer %q %s))`, c.account, c.money)
		if r := l.do(keyAlice, text); r.Code != c.code {
			t.Errorf("%s: %q %s, want %q", text, r.Code, r.Message, c.code)
		}
	}
	if r := l.do(keyAlice, "(m.forge!)"); r.Code != juno.CodeAuth {
		t.Errorf("a module pays in the name of its caller: %q", r.Code)
	}
}

// The payer of a hold cannot prevent its capture by the terms of her account.
func TestCaptureDespiteAccountTerms(t *testing.T) {
	for terms, code := range map[string]juno.Code{
		"status frozen": juno.CodeStatus, "ceiling 6 USD": juno.CodeCeiling,
		"ceiling 7 USD": hopper.CodeRequire, // it was paid at once
	} {
		l := withJournalRules(t, programs(t))
		set := func(terms string) {
			id := keyOperator.Public().ID()
			l.requests[id]++
			c := juno.Command{
				Key: id, Request: l.requests[id], Language: juno.LanguageJournal, Batched: true,
				Text: `SetAccount "alice-1" ` + terms,
			}
			if r := l.apply(juno.EntryCommand, c.Payload()); r.Status != juno.StatusOK {
				t.Fatalf("%s: %+v", terms, r)
			}
		}
		text, _ := contracts.Text("hold")
		l.must(keyOperator, text)
		l.must(keyAlice,
			`(hold.place! "h" "alice-1" "bob-1" @2099-01-01 (withdraw! "alice-1" "USD" 8))`)
		set(terms)
		l.must(keyBob, `(hold.capture! "h" 3 (as-owner "bob-1"))`)
		const claim = `(hold.claim! "alice-1" "USD" 5)`
		if r := l.do(keyBob, claim); r.Code != code {
			t.Errorf("%s: claim: %q, want %s", terms, r.Code, code)
		}
		set("status open ceiling none")
		l.do(keyBob, claim)
		if a, b := l.balance("alice-1", "USD"), l.balance("bob-1", "USD"); a != "7" || b != "3" {
			t.Errorf("%s: alice has %s, bob %s; want 7 and 3", terms, a, b)
		}
	}
}
