package importer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

const (
	paysCard = ofBank + "; match repayment -> liabilities:card"
	ofCard   = "create; account liabilities:card; match repayment -> assets:bank"
	header   = "Date,Memo,Amount,Balance\n"

	bankJan = header + "2025-01-20,Repayment,-200,800\n"
	bankFeb = header + "2025-02-20,Repayment,-220,580\n"
	cardJan = header + "2025-01-03,Shop,-310,-510\n2025-01-22,Repayment,200,-310\n"
	cardFeb = header + "2025-02-03,Shop,-290,-600\n2025-02-22,Repayment,220,-380\n"
	cardMar = header + "2025-03-03,Shop,-20,-400\n2025-03-28,Fuel,-50,-450\n"
)

func (b *bench) wantCard(want string) {
	b.t.Helper()
	b.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2025-12-31') "+
		"WHERE account = 'liabilities:card'", want)
}

func TestACardGoesBackAfterItsRepayments(t *testing.T) {
	b := newShop(t)
	b.want(bankJan, paysCard, "2 added")
	b.want(bankFeb, paysCard, "1 added")
	bank := b.last
	b.want(cardMar, ofCard, "is -380.00 USD on 2025-03-03; -800.00 USD is posted")
	// The opening entry must leave out the repayment exactly once.
	b.undo(bank, "1 reversed")
	b.wantCard("-450")
	b.want(bankFeb, paysCard, "1 added")
	b.wantCard("-450")
	b.want(cardJan, ofCard, "missing statements")
	b.want(cardFeb, ofCard, "is -310.00 USD on 2025-02-03; -510.00 USD is posted…books agree")
	b.want(cardJan, ofCard, "is -200.00 USD…books agree")
	b.wantCard("-450")
}

func TestRepaymentsBeforeACardsOpeningBalanceKeepItsBalance(t *testing.T) {
	testenv.Slow(t)
	b := newShop(t)
	b.want(cardMar, ofCard, "3 added")
	card := b.last
	b.want(bankFeb, paysCard, "2 added…changes from -380.00 USD to -600.00 USD")
	b.want(bankJan, paysCard, "2 added…changes from -600.00 USD to -800.00 USD")
	january := b.last
	b.wantCard("-450")
	b.want(cardMar, ofCard, "0 added…books agree]")
	b.undo(january, "5 reversed")
	b.wantCard("-450")
	b.undo(card, "5 reversed")
	b.wantCard("220")

	// A card that was paid off opens with zero, and so has no opening entry.
	const paidOff = header + "2025-03-03,Shop,-20,-20\n2025-03-28,Fuel,-50,-70\n"
	steps := [][2]string{{paidOff, ofCard}, {bankFeb, paysCard}}
	for range 2 {
		b = newShop(t)
		for _, step := range steps {
			b.want(step[0], step[1], "books agree]")
		}
		b.wantCard("-70")
		slices.Reverse(steps)
	}

	// A transfer of more than a year ago counts too.
	b = newShop(t)
	b.want(strings.Replace(bankJan, "2025", "2023", 1), paysCard, "2 added")
	b.want(cardMar, ofCard, "-580.00 USD is posted")
	b.want(cardFeb, ofCard, "-510.00 USD is posted")
	b.wantCard("-450")
}

// runPostingDoubts is run, but decides to post a row that may be an earlier transfer less a fee.
func (b *bench) runPostingDoubts(text, options string) string {
	said := b.run(text, options)
	if !strings.Contains(said, "may be a transfer that is booked as") {
		return said
	}
	plan := b.plan(text, options)
	edits := make([]string, len(plan)-1)
	for i, row := range plan[1:] {
		if row[verdictColumn] == "review" {
			edits[i] = "post"
		}
	}
	b.decide(plan, edits...)
	defer func() { b.decisions = "" }()
	return b.run(text, options)
}

// Two accounts with transfers between them are imported month by month: backwards, one after the
// other or in turns, and in random orders.
func TestTwoAccountsLoadInAnyOrder(t *testing.T) {
	const months, monthDays = 4, 30
	type month struct{ account, n int }
	names := [2]string{"assets:bank", "assets:savings"}
	for seed := range testenv.Size(t, 1, *banks/2) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 3))
			b, days := newShop(t), months*monthDays
			pair := [2]*generatedBank{generateDays(random, days), generateDays(random, days)}
			spans := generateTransfers(random, pair, days)
			// While a transfer is in transit, the books have it in one account or in the other.
			crosses := func(day int) bool {
				return slices.ContainsFunc(spans, func(s [2]int) bool {
					return s[0] < day && day <= s[1]
				})
			}
			var waiting, loaded []month
			for i := range 2 * months {
				waiting = append(waiting, month{i / months, months - 1 - i%months})
			}
			if seed%4 == 1 {
				slices.SortStableFunc(waiting, func(p, q month) int { return q.n - p.n })
			} else if seed%4 > 1 {
				random.Shuffle(len(waiting), func(i, j int) {
					waiting[i], waiting[j] = waiting[j], waiting[i]
				})
			}
			run := func(m month) string {
				x := pair[m.account].extract(m.n*monthDays, (m.n+1)*monthDays-1,
					bankFormats[(seed+m.account)%len(bankFormats)])
				said := b.runPostingDoubts(x.text(), "create; account "+names[m.account]+
					"; match transfer -> "+names[1-m.account])
				t.Logf("%v as %s: %s", m, x.format, said)
				return said
			}
			load := func(m month) bool {
				if said := run(m); !strings.Contains(said, " added, ") {
					if !strings.Contains(said, "import the missing statement") ||
						slices.Contains(loaded, month{m.account, m.n - 1}) ||
						slices.Contains(loaded, month{m.account, m.n + 1}) {
						t.Fatalf("an ordinary file is refused; the transfers are %v", spans)
					}
					return false
				}
				loaded = append(loaded, m)
				for _, m := range loaded {
					oldest, end := m, (m.n+1)*monthDays
					for slices.Contains(loaded, month{m.account, oldest.n - 1}) {
						oldest.n--
					}
					if bank := pair[m.account]; !crosses(end) && !crosses(oldest.n*monthDays) {
						b.wantCells(fmt.Sprintf("SELECT 100 * net_debit FROM balances('%s') "+
							"WHERE account = '%s'", bankDate(end-1, time.DateOnly),
							names[m.account]), fmt.Sprint(bank.before(bank.firstOf(end))))
					}
				}
				return true
			}
			for before := 0; len(waiting) > 0; waiting = slices.DeleteFunc(waiting, load) {
				if len(waiting) == before {
					t.Fatal("every statement waits for another")
				}
				before = len(waiting)
			}
			for _, m := range loaded {
				if !strings.HasPrefix(run(m), "0 added") {
					t.Errorf("%v cannot be repeated", m)
				}
			}
			b.wantOpen("12-31", "")
		})
	}
}
