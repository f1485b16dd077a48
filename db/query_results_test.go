package db

import (
	"fmt"
	"math/rand"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// An income statement from the postings of its period has the rows of one from two balances. Those
// include a result of zero in a currency that only earlier periods have.
func TestResultsFromTurnovers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for rules := juno.RulesJournal; rules <= int(juno.RulesVersion()); rules++ {
		w, rng := newBookWriter(), rand.New(rand.NewSource(int64(rules)))
		w.genesis.Contracts = uint8(rules)
		w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
		w.text("CreateCurrency USD 2")
		w.text("CreateCurrency EUR 2")
		accounts := []string{"assets:bank:0", "assets:bank:1", "expenses:e01", "income", "plain"}
		for i, kind := range []string{"asset", "asset", "expense", "income", "equity"} {
			w.text("Open %q kind %s floor none", accounts[i], kind)
		}
		day := func() string { return fmt.Sprintf("2019-%02d-0%d", 1+rng.Intn(12), 1+rng.Intn(2)) }
		for n := range 90 {
			w.text(`Post ref "p%d" date %s %s debit %q %s, credit %q %[5]s`, n, day(),
				[]string{"", `tag "closing" "2019"`}[rng.Intn(9)/8], accounts[rng.Intn(5)],
				[]string{"1 USD", "2.5 USD", "1 USD", "3 EUR", "1 XXX"}[rng.Intn(5)],
				accounts[rng.Intn(5)])
		}
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 20))
		mustApply(t, l, w.log.entries...)
		e := newComparedEngines(t, l, eagerLimits)
		for n := range 60 {
			if n%10 == 9 { // which the directory of accounts must follow
				mustApply(t, l, w.text(`Open "income:%d" kind income floor none`, n),
					w.text(`Post date %s debit "plain" 7 USD, credit "income:%d" 7 USD`, day(), n),
					w.text(`SetAccount "plain" kind %s`, []string{"expense", "equity"}[n/10%2]))
			}
			from, to := day(), day()
			if n%2 == 0 {
				to = from
			}
			report := []string{"income_statement", "trial_balance_for"}[n%5/4]
			text := fmt.Sprintf("SELECT * FROM %s('%s', '%s')",
				report, min(from, to), max(from, to))
			ctx, writes := someReader(t.Context(), rng)
			if writes != "" {
				writes = `Post date ` + to + ` debit "assets:bank:0" 4 EUR, credit "income" 4 EUR`
			} else if n%3 == 0 {
				text += fmt.Sprint(" AS OF ", 20+rng.Intn(int(l.Applied())-20))
			}
			if err := e.check(ctx, t, text, writes); err != nil && writes == "" {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
}
