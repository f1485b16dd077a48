package state

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// spellings returns the ways to write one payment. The amount is a ratio.
func spellings(from, to, amount, currency string, n int) []string {
	verb := fmt.Sprintf(`transfer("%s"->"%s", %s %s)`, from, to, amount, currency)
	program := fmt.Sprintf(`(transfer! "%s" "%s" "%s" %s)`, from, to, currency, amount)
	postings := fmt.Sprintf(`debit "%s" %s %s, credit "%s" %[2]s %[3]s`, from, amount, currency, to)
	all := []string{verb, "rent##CODE" + verb, program, "rent##CODE" + program}
	if currency == DefaultCurrency {
		ratio := "(% " + strings.Replace(amount, "%", " ", 1) + ")"
		all = append(all, fmt.Sprintf(`(#transfer "%s" "%s" %s "")`, from, to, ratio),
			fmt.Sprintf(`(let ((x %s)) (#transfer "%s" "%s" x ""))`, ratio, from, to))
	}
	for _, text := range all {
		all = append(all, "Group { Do "+journal.Quote(text)+" }")
	}
	return append(all, "Post "+postings, fmt.Sprintf(`Post ref "r%d" memo "m" %s`, n, postings),
		"Post run "+program, fmt.Sprintf(`Group { Post id "p%d" %s }`, n, postings))
}

// paymentLedger returns a ledger with every kind of account, and their names.
func paymentLedger(t *testing.T, open bool) (*ledger, []string) {
	g := testGenesis(open)
	g.Contracts = juno.RulesAtomic
	l := newLedgerOf(t, g)
	key := keyAlice.Public()
	principal := fmt.Sprintf("k:%x", key[:])
	names := []string{
		"a", "a:full", "a:reserve", "a:line", "a:over", "a:frozen", "a:closed", "a:plain", "b",
		"b:frozen", "bank", "shared", principal,
	}
	for _, text := range []string{
		"CreateCurrency USD 2", `Open "bank" floor none`, `Open "b" owner "bob"`,
		`Open "b:frozen" owner "bob"`, `Open "a" owner "alice"`,
		`Open "a:full" owner "alice" ceiling 2 USD ceiling 2 XXX`,
		`Open "a:reserve" owner "alice" floor 4 USD floor 4 XXX`,
		`Open "a:line" owner "alice" floor -5 USD floor -5 XXX`,
		`Open "a:over" owner "alice" floor none`, `transfer(a:over->b, 30 USD)`,
		`SetAccount "a:over" floor 0`, `Open "a:frozen" owner "alice"`,
		`Open "a:closed" owner "alice"`, `SetAccount "a:closed" status closed`,
		`(create-account! "a:plain" (client-guard "alice"))`,
		`(create-account! "shared" (all-of (client-guard "alice") (client-guard "bob")))`,
		fmt.Sprintf(`(create-account! "%s" (keys-any (list %[1]s)))`, principal),
		`transfer(bank->a:frozen, 5 USD)`, `SetAccount "a:frozen" status frozen`,
		`SetAccount "b:frozen" status frozen`,
	} {
		if r := l.send("ops+alice", text); r.Status != juno.StatusOK {
			t.Fatalf("%s: %+v", text, r)
		}
	}
	return l, append(names, "sys:issuance", "v:hold/x", "v:x", "k:00", "missing")
}

// money returns the accounts and balances of a ledger.
func (l *ledger) money() map[string]string {
	all := map[string]string{}
	for key, value := range l.view { // order: builds a map
		switch KindOf([]byte(key)) {
		case KindAccount:
			a, _ := ParseAccount(value)
			all[key] = fmt.Sprint(a.Owner, a.Floor, a.Public, a.Guard)
		case KindBalance:
			all[key] = string(value)
		}
	}
	return all
}

// TestEverySpellingHasOneOutcome sends each random payment in every spelling to the same state.
func TestEverySpellingHasOneOutcome(t *testing.T) {
	testenv.Slow(t)
	codes := map[juno.Code]int{}
	for seed := range uint64(3) {
		rng := rand.New(rand.NewPCG(seed, 4))
		pick := func(all ...string) string { return all[rng.IntN(len(all))] }
		l, names := paymentLedger(t, seed%3 == 1)
		if seed%3 == 2 {
			l.send("ops", `SetScope "alice" "a" "shared"`)
		}
		for n := range 200 {
			name := func() string { return pick(pick(names...), pick(names[:5]...)) }
			from := pick(name(), name(), "bank")
			to := pick(name(), name(), name(), "a:full", fmt.Sprint("n", n))
			amount := pick("0%1", "1%1", "3%1", "5%2", "7%1", "1000000%1", "1%3", "1%101")
			signers := pick("alice", "alice", "alice", "alice+ops", "ops", "ops", "bob+alice")
			all := spellings(from, to, amount, pick("USD", "USD", "XXX", "XXX", "GOLD"), n)
			codes[l.sendAll(signers, all)]++
		}
	}
	for _, code := range []juno.Code{
		"", juno.CodeFunds, juno.CodeCeiling, juno.CodeStatus, juno.CodeAuth, juno.CodeAccount,
		juno.CodeReserved, juno.CodeCurrency, juno.CodeScale,
	} {
		if codes[code] < 3 {
			t.Errorf("code %q came %d times", code, codes[code])
		}
	}
}

// sendAll checks that texts have the same outcome on the state, and leaves that of the last.
func (l *ledger) sendAll(signers string, texts []string) juno.Code {
	view, last, requests := l.view, l.last, l.requests
	var want juno.Result
	var wantMoney map[string]string
	for i, text := range texts {
		l.view, l.last, l.requests = maps.Clone(view), last, maps.Clone(requests)
		tried := l.tryAll(signers, text)
		got := l.send(signers, text)
		for _, trial := range tried {
			trial.check(l, text, got)
		}
		if i == 0 {
			want, wantMoney = got, l.money()
		}
		if got.Code != want.Code || got.Message != want.Message ||
			!maps.Equal(l.money(), wantMoney) {
			l.t.Fatalf("%s> %s: %s %s\nbut %s: %s %s", signers, text, got.Code, got.Message,
				texts[0], want.Code, want.Message)
		}
	}
	return want.Code
}

// prediction is what a trial says of a command.
type prediction struct {
	by     string
	result juno.Result
	writes map[string]string // without session elements
}

func lastingWrites(all []Write) map[string]string {
	writes := map[string]string{}
	for _, w := range all {
		if !KindOf(w.Key).Session() {
			writes[string(w.Key)] = string(w.After)
		}
	}
	return writes
}

// tryAll returns what Try and, without cosigners, a Rehearsal say of the next command.
func (l *ledger) tryAll(signers, text string) []prediction {
	must := func(err error) {
		if err != nil {
			l.t.Fatalf("%s: %v", text, err)
		}
	}
	var records []*juno.KeyRecord
	m := l.machine
	for name := range strings.SplitSeq(signers, "+") {
		record, err := m.signer(l.view, signersByName[name].Public().ID())
		must(err)
		records = append(records, record)
	}
	c := &juno.Command{Language: juno.CommandLanguage(text), Text: text}
	e := &juno.Entry{Index: l.last + 1, Time: l.genesis.Created + juno.Millis(l.last+1)}
	trial, err := m.Try(l.view, e, records, c)
	must(err)
	all := []prediction{{"Try", trial.Result, lastingWrites(trial.Writes)}}
	if len(records) > 1 {
		return all
	}
	h, err := m.Rehearse(l.view, records[0], 1)
	must(err)
	result, err := h.Execute(e, c)
	must(err)
	return append(all, prediction{"Rehearsal", result, lastingWrites(h.Writes())})
}

// check compares the prediction with the command that the ledger has just executed.
func (p *prediction) check(l *ledger, text string, got juno.Result) {
	if writes := lastingWrites(l.fx.Writes); p.result != got || !maps.Equal(p.writes, writes) {
		l.t.Fatalf("%s: %s gives %+v and %q, the ledger %+v and %q", text, p.by, p.result,
			p.writes, got, writes)
	}
}

// A transaction sends the net changes of its earlier payments instead of their texts.
func TestAddedChangesCreateTheAccountsOfAPayment(t *testing.T) {
	for _, text := range spellings("x", "y", "5%2", DefaultCurrency, 0) {
		l, _ := paymentLedger(t, true)
		m := l.machine
		alice, _ := m.signer(l.view, keyAlice.Public().ID())
		h, err := m.Rehearse(l.view, alice, 2)
		e := &juno.Entry{Index: l.last + 1, Time: l.genesis.Created + juno.Millis(l.last+1)}
		amount, _ := juno.ParseAmount("2.5")
		added := map[string]string{}
		for _, c := range []Change{{"x", "XXX", amount.Neg()}, {"y", "XXX", amount}} {
			if err == nil {
				_, err = h.Add(e, c)
				maps.Copy(added, lastingWrites(h.Writes()))
			}
		}
		l.send("alice", text)
		for key, value := range added { // order: only reports
			if string(l.view[key]) != value {
				t.Errorf("%s: %q is %q, and %q after Add", text, key, l.view[key], value)
			}
		}
		if err != nil || len(added) < 4 {
			t.Fatalf("%s: Add wrote %q, %v", text, added, err)
		}
	}
}
