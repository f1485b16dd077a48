package state

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// Whatever the spelling of the payments and whenever the daily sums begin, an Assert is applied
// only if it is true, and is never undecided about an asset of a ledger that began with them.
func TestAssertAgreesWithThePostings(t *testing.T) {
	testenv.Slow(t)
	accounts := []string{"bank", "card", "plain", "changing"}
	for seed := range uint64(12) {
		random, upgraded := rand.New(rand.NewPCG(seed, 0)), seed%3 == 0
		l := books(t, juno.RulesAtomic)
		if upgraded {
			l = books(t, juno.RulesJournal)
		}
		l.send("ops", `Group { Open "bank" kind asset floor none; Open "plain" floor none;
			Open "card" kind liability floor none; Open "changing" floor none }`)
		sums, applied := map[journal.BalanceDay]int{}, 0
		kinds := map[string]string{"bank": "asset"}
		day := func(offset int) journal.Date {
			now := (l.genesis.Created + l.waited).Time()
			return journal.DateOfTime(now.AddDate(0, 0, offset))
		}
		for step := range 150 {
			a, b := accounts[random.IntN(4)], accounts[random.IntN(4)]
			switch n := random.IntN(10); {
			case upgraded && step == 30:
				l.upgradeTo(juno.RulesAtomic)
			case n == 0:
				l.scriptLine("wait 86400")
			case n == 1:
				kinds["changing"] = []string{"asset", "income"}[random.IntN(2)]
				l.send("ops", `SetAccount "changing" kind `+kinds["changing"])
			case n < 6:
				text, date := randomPayment(random, a, b, step, day)
				if r := l.send("ops", text); r.Status == juno.StatusOK {
					sums[journal.BalanceDay{Date: date, Account: a}] -= step
					sums[journal.BalanceDay{Date: date, Account: b}] += step
				}
			case !upgraded || step > 30:
				on, want := day(random.IntN(12)-9), 0
				for of, sum := range sums { // order: a sum
					if of.Account == a && of.Date <= on {
						want += sum
					}
				}
				if kinds[a] == "asset" {
					want = -want
				}
				r := l.send("ops", fmt.Sprintf("Assert %q %d EUR on %s", a, want, on))
				if r == accepted {
					applied++
				} else if r.Code != journal.CodeUndated || a == "bank" && !upgraded {
					t.Fatalf("seed %d, step %d: %s %s", seed, step, r.Code, r.Message)
				}
			}
		}
		if applied < 10 {
			t.Errorf("seed %d: only %d assertions were applied", seed, applied)
		}
	}
}

// randomPayment returns a payment in one of its spellings, and its accounting date.
func randomPayment(
	random *rand.Rand, a, b string, n int, day func(offset int) journal.Date,
) (string, journal.Date) {
	date, header := day(0), ""
	if random.IntN(6) == 0 {
		date = day(random.IntN(12) - 9)
		header = " date " + date.String()
	}
	postings := fmt.Sprintf("debit %q %d EUR, credit %q %[2]d EUR", a, n, b)
	program := fmt.Sprintf(`(transfer! %q %q "EUR" %d)`, a, b, n)
	switch random.IntN(5) {
	case 0:
		return fmt.Sprintf("transfer(%s->%s, %d EUR)", a, b, n), day(0)
	case 1:
		return program, day(0)
	case 2:
		return "Post" + header + " run " + program, date
	case 3:
		return fmt.Sprintf(`Group { Post ref "%d" pending %s; Capture "%[1]d"%[3]s }`, n, postings,
			header), date
	}
	return "Post" + header + " " + postings, date
}

func TestPlainPaymentsWriteNoDailySums(t *testing.T) {
	l := books(t, juno.RulesAtomic)
	l.send("ops", `Group { Open "a" kind liability floor none; Open "b" }`)
	for _, text := range []string{
		"transfer(a->b, 1 EUR)", `(transfer! "a" "b" "EUR" 1)`,
		`Post date 2023-11-14 debit "a" 1 EUR, credit "b" 1 EUR`,
	} {
		if r := l.send("ops", text); r.Status != juno.StatusOK {
			t.Fatal(r)
		}
		for _, w := range l.fx.Writes {
			if key := string(w.Key); strings.HasPrefix(key, journal.DailyPrefix) ||
				KindOf(w.Key) == KindAccount {
				t.Errorf("%s writes %q", text, key)
			}
		}
	}
}
