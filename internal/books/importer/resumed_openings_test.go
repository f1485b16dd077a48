package importer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/test/oldrules"
	"juno/internal/test/testenv"
)

// stopAfter makes the ledger take one command per batch, and fail after n batches. It returns a
// function that ends this, and reports whether a batch has failed.
func (b *bench) stopAfter(n int) func() bool {
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		o := juno.Outcome{Result: juno.Result{Status: juno.StatusRefused, Code: juno.CodeBatch}}
		if len(texts) <= 2 {
			if n--; n >= 0 {
				return submit(texts)
			}
			o = juno.Outcome{Err: juno.ErrNoQuorum}
		}
		return slices.Repeat([]juno.Outcome{o}, len(texts))
	}
	return func() bool {
		b.send = nil
		return n < 0
	}
}

func TestAResumedImportKeepsAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	const bank = bankJan + "2025-01-25,Repayment,-7,793\n2025-02-20,Repayment,-220,573\n"
	const journal = "date,debit account,credit account,amount\n" +
		"2025-01-05,liabilities:card,sales,30\n2025-01-06,liabilities:card,sales,4\n"
	for _, c := range [][2]string{
		{bank, paysCard}, {bank, paysCard + "; recategorize"}, {journal, "create"},
	} {
		for n, stopped := 1, true; stopped; n++ {
			t.Run(fmt.Sprint(c[1], n), func(t *testing.T) {
				b := newShop(t)
				b.want(cardMar, ofCard, "3 added")
				if strings.HasSuffix(c[1], "recategorize") {
					b.want(bank, ofBank, "4 added")
				}
				end := b.stopAfter(n)
				b.run(c[0], c[1])
				stopped, b.resumes = end(), true
				b.want(c[0], c[1], " added, ")
				b.resumes = false
				b.want(c[0], c[1], "0 added")
				b.wantCardConfirmed()
			})
		}
	}
}

func TestAnUndoAfterAReversalByHandKeepsAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	for _, steps := range []string{"reverse january", "january reverse", "reverse"} {
		b := newShop(t)
		b.want(cardMar, ofCard, "3 added")
		b.want(bankFeb, paysCard, "from -380.00 USD to -600.00 USD")
		february := b.last
		reference := b.cells("SELECT reference FROM journal WHERE date = '2025-02-20' AND " +
			"memo = 'Repayment'")
		for step := range strings.FieldsSeq(steps) {
			if step == "reverse" {
				b.do(fmt.Sprintf("Reverse %q date 2025-02-20", reference))
			} else {
				b.want("date,debit account,credit account,amount\n"+
					"2025-01-05,liabilities:card,sales,30\n", "", "1 added")
			}
		}
		b.undo(february, "<nil>")
		b.wantCardConfirmed()
	}
}

// Release 0.4.0 recorded imports without statements, and under rules version 3 nothing is recorded.
func TestAnOpeningEntryWithoutAStatementKeepsItsBalance(t *testing.T) {
	testenv.Slow(t)
	const post = `Post ref "liabilities:card/%s" date 2025-03-%s credit "liabilities:card" ` +
		`%d USD, debit "suspense" %[3]d USD`
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesAtomic} {
		b := newBenchWithRules(t, rules)
		b.do("CreateCurrency USD 2", `Open "liabilities:card" kind liability floor none`,
			`Open "suspense" floor none`)
		texts := []string{
			fmt.Sprintf(post, "opening USD", "03", 380), fmt.Sprintf(post, "1", "03", 20),
			fmt.Sprintf(post, "2", "28", 50),
		}
		if rules == juno.RulesJournal {
			b.do(texts...)
		} else {
			r := imports.Record{ID: "old", Part: "1", Account: "liabilities:card", Commands: 3}
			head := r.Command()
			b.submit("bank", slices.Insert(texts, 0, head.String()), juno.Atomic)
		}
		if err := oldrules.Upgrade(t.Context(), b); err != nil {
			t.Fatal(err)
		}
		b.wantCard("-450")
		b.do(`Open "assets:bank" kind asset floor none`)
		end := b.stopAfter(2)
		b.want(bankFeb, paysCard, "stopped after 2 of 2 entries")
		end()
		b.resumes = true
		b.want(bankFeb, paysCard, "from -380.00 USD to -600.00 USD")
		b.wantCard("-450")
		b.want(bankJan, paysCard, "from -600.00 USD to -800.00 USD")
		b.wantCard("-450")
		b.undo(b.last, "<nil>")
		b.wantCard("-450")
	}
}

func TestAnInterruptedUndoKeepsAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	bank := [2]string{bankJan + "2025-01-25,Repayment,-7,793\n", paysCard}
	card := [2]string{cardMar, ofCard}
	for i, steps := range [][][2]string{
		{bank, card},
		{card, bank},
		{card, bank, {"date,debit account,credit account,amount\n" +
			"2025-01-05,liabilities:card,sales,30\n", ""}},
	} {
		for n, stopped := 0, true; stopped; n++ {
			t.Run(fmt.Sprint(i, n), func(t *testing.T) {
				b, id := newShop(t), ""
				for _, step := range steps {
					if b.want(step[0], step[1], " added, "); step == bank {
						id = b.last
					}
				}
				end := b.stopAfter(n)
				b.undo(id, "")
				stopped = end()
				b.undo(id, "<nil>")
				b.wantCardConfirmed()
			})
		}
	}
}

// A statement without a record or an opening entry leaves no trace of its balance, until its import
// is repeated with that balance.
func TestARepeatedImportRecordsAnOldBalance(t *testing.T) {
	testenv.Slow(t)
	b := newBenchWithRent(t, juno.RulesJournal, rentWithID)
	b.want(rentWithID, ofBank+"; balance -450; on 2025-03-02", "0 added…books agree")
	b.want("date,debit account,credit account,amount\n2025-01-05,assets:bank,suspense,30\n", "",
		"is posted with -30.00 USD")
}

func TestAnImportThatIsResumedAfterACloseNamesTheDifference(t *testing.T) {
	testenv.Slow(t)
	named := 0
	for n, stopped := 1, true; stopped; n++ {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			b := newShop(t)
			b.want(cardMar, ofCard, "3 added")
			end := b.stopAfter(n)
			b.run(bankFeb, paysCard)
			stopped, b.resumes = end(), true
			b.do("CloseBooks 2025-03-31")
			switch got := b.run(bankFeb, paysCard); {
			case strings.Contains(got, "from the opening balance of liabilities:card"):
				named++
			case strings.Contains(got, " added, "):
				b.wantCard("-450")
			}
		})
	}
	if named == 0 {
		t.Error("no interruption has left a difference")
	}
}
