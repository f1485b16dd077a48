package state

import (
	"testing"

	"juno"
)

// BenchmarkApply measures a plain transfer from the payload of its entry to its effects: as a verb,
// and as a program.
func BenchmarkApply(b *testing.B) {
	b.Run("verb", func(b *testing.B) { applied(b, "transfer(alice->bob, 1%1)") })
	b.Run("program", func(b *testing.B) { applied(b, `(transfer! "alice" "bob" "XXX" 1)`) })
}

// BenchmarkPayment is BenchmarkApply between owned accounts, under the rules of a new ledger.
func BenchmarkPayment(b *testing.B) {
	for _, c := range [][2]string{
		{"transfer", "transfer(alice->bob, 1.25 USD)"},
		{"memo", "invoice 4711##CODEtransfer(alice->bob, 1.25 USD)"},
		{"post", `Post ref "inv-4711" debit "alice" 1.25 USD, credit "bob" 1.25 USD`},
		{"program", `(transfer! "alice" "bob" "USD" 1.25)`},
	} {
		b.Run(c[0], func(b *testing.B) {
			g := testGenesis(false)
			g.Contracts = juno.RulesVersion()
			l := newLedgerOf(b, g)
			l.send("ops", "CreateCurrency USD 2")
			l.send("alice", `Open "alice"`)
			l.send("bob", `Open "bob"`)
			l.send("ops", "AdjustAccount alice 100 USD")
			l.send("ops", "AdjustAccount bob 100 USD")
			applyOften(b, l, c[1])
		})
	}
}

func applied(b *testing.B, text string) {
	l := newLedger(b, true)
	l.must(keyAlice, "EnableContracts")
	l.must(keyAlice, "transfer(alice->bob, 100%1)")
	applyOften(b, l, text)
}

func applyOften(b *testing.B, l *ledger, text string) {
	c := juno.Command{
		Key: keyAlice.Public().ID(), Language: juno.CommandLanguage(text), Text: text,
		Batched: true,
	}
	id := l.requests[c.Key]
	e := juno.Entry{Type: juno.EntryCommand, Index: l.last, Time: l.genesis.Created}
	progress := string(keyProgress)
	window := string(AppendWindowKey(nil, "alice"))
	b.ReportAllocs()
	for b.Loop() {
		id++
		e.Index++
		c.Request = id
		e.Payload = c.Payload()
		result, err := l.machine.Apply(l.view, &e, &l.fx)
		if err != nil || result.Status != juno.StatusOK {
			b.Fatal(result, err)
		}
		// Only the session elements move on: each entry sees the same balances.
		for _, w := range l.fx.Writes {
			if KindOf(w.Key).Session() {
				key := progress
				if KindOf(w.Key) == KindWindow {
					key = window
				}
				l.view[key] = append(l.view[key][:0], w.After...)
			}
		}
	}
}

func BenchmarkParse(b *testing.B) {
	route := make([]string, 0, 4)
	b.ReportAllocs()
	for b.Loop() {
		if _, r := ParseInto(juno.LanguageHoplite, "transfer(alice->bob, 1%1)", route); r != nil {
			b.Fatal(r)
		}
	}
}
