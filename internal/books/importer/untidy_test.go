package importer

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

var years = flag.Uint64("years", 4, "seeds of TestUntidyYears")

const checking, savings = "assets:bank", "assets:savings"

// truth is all about one movement of the checking account.
type truth struct {
	day        journal.Date // of its entries, if it is booked by hand
	cents      int
	commands   []string
	references []string
	mistyped   int // what the entry has too much
	transfer   bool
	rebooking  string // the memo with which its entry is booked again, in the month after its row
	// booked says that its entries are posted, and seen that one of its rows is imported.
	booked, seen bool
}

// untidyYear is a company's year at the bank and in its books.
type untidyYear struct {
	*rand.Rand
	*bench
	payments []*truth
	rows     map[string][]*bankRow
	// The rows of all plans that were not known, and those of them that needed a decision.
	newRows, decided int
	reversed         bool // a review has reversed a mistyped entry
}

func (y *untidyYear) book(p *truth, memo string, cents int) {
	reference := fmt.Sprintf("h%d-%d", slices.Index(y.payments, p)+1, len(p.commands))
	size, side := sided(cents, "debit", "credit")
	_, other := sided(cents, "credit", "debit")
	p.references = append(p.references, reference)
	p.commands = append(p.commands, fmt.Sprintf(`Post ref %q date %s memo %q %s %q %s USD, `+
		`%s "sales" %[6]s USD`, reference, p.day, memo, side, checking, size, other))
}

// framed adds what a bank writes around the payer's own text.
func (y *untidyYear) framed(text string) string {
	frames := []string{"%s", "FPO %s LTD AC 55210", "SEPA %s LEEDS GB", "ONLINE PAYMENT %s REF X7K"}
	return fmt.Sprintf(frames[len(y.payments)%len(frames)], strings.ToUpper(text))
}

// clear gives a payment its row, at most some days later.
func (y *untidyYear) clear(p *truth, account, text string, days int) *bankRow {
	r := &bankRow{
		day: addDays(p.day, y.IntN(days+1)), id: fmt.Sprint("T", len(y.payments)),
		text: y.framed(text), cents: p.cents, of: p,
	}
	y.rows[account] = append(y.rows[account], r)
	return r
}

func (y *untidyYear) invent(day journal.Date) {
	p, number := &truth{day: day, cents: -1000 - y.IntN(200_000)}, 1000+len(y.payments)
	name := strings.Fields("Adams Baker Clark Davis Evans Ford Green Hill")[y.IntN(8)]
	y.payments = append(y.payments, p)
	switch kind := y.IntN(100); {
	case kind < 1 && number%2 == 0: // one salary of a batch is mistyped
		p.mistyped = -100
		y.book(p, "Salary "+name, p.cents/3+p.mistyped)
		y.book(p, "Salary Young", p.cents-p.cents/3)
		y.clear(p, checking, "SEPA batch", 2)
	case kind < 1: // a new payment has the amount of a cheque that clears later
		y.book(p, fmt.Sprintf("Cheque %d to %s", number, name), p.cents)
		y.clear(p, checking, fmt.Sprintf("CHECK 00%d", number), 0).day = addDays(day, 40)
		other := &truth{day: day, cents: p.cents}
		y.payments = append(y.payments, other)
		y.clear(other, checking, "Standing order", 2)
	case kind < 4 && day < 2025_12_01: // corrected weeks later, but before the import
		memo := fmt.Sprintf("Order %d %s", number, name)
		y.book(p, memo, p.cents-900*y.IntN(2))
		y.clear(p, checking, memo, 0)
		p.day = addDays(day, 28)
		y.book(p, memo, p.cents)
		p.commands = append(p.commands, fmt.Sprintf("Reverse %q date %s", p.references[0], p.day))
		p.day, p.references = day, p.references[1:]
	case kind < 5 && number%2 == 0: // cheques wait for weeks to be paid in
		p.cents = -p.cents
		y.book(p, "Cheque from "+name, p.cents/3)
		y.book(p, "Cheque from Young", p.cents-p.cents/3)
		y.clear(p, checking, "Deposit", 0).day = addDays(day, 20)
	case kind < 25: // only the bank knows it
		y.clear(p, checking, "Card "+name, 0)
	case kind < 30:
		p.cents = -1200
		y.clear(p, checking, "Account fee", 0)
	case kind < 55: // in transit for some days
		p.cents = -p.cents
		y.book(p, fmt.Sprintf("Invoice %d, %s", number, name), p.cents)
		y.clear(p, checking, fmt.Sprintf("%s Ltd inv %d", name, number), 4)
		if kind < 36 {
			p.rebooking = fmt.Sprintf("Invoice %d, %s", number, name)
		}
	case kind < 68: // equal payments
		p.cents = 2500
		y.book(p, "Dues "+name, p.cents)
		y.clear(p, checking, name+" dues", 3)
	case kind < 80: // some cheques have the amount of the fee, and some take months
		p.cents = []int{-1200, p.cents}[min(y.IntN(12), 1)]
		y.book(p, fmt.Sprintf("Cheque %d to %s", number, name), p.cents)
		y.clear(p, checking, fmt.Sprintf("CHECK 00%d", number), []int{20, 20, 200}[y.IntN(3)])
	case kind < 86: // the texts have at most the payee in common
		y.book(p, []string{"", "Supplies", name + ", office supplies"}[y.IntN(2)+number%2], p.cents)
		y.clear(p, checking, "Direct debit "+name, 3)
	case kind < 91:
		y.book(p, "Wages", p.cents)
		y.clear(p, checking, "Wages", 1).parts = []int{p.cents / 3, p.cents - p.cents/3}
	case kind < 93:
		p.cents = -p.cents
		y.book(p, "From "+name, p.cents/3)
		y.book(p, "Till", p.cents-p.cents/3)
		y.clear(p, checking, "Deposit", 3)
	case kind < 94:
		p.mistyped = []int{9, -900, 9 * p.cents}[y.IntN(3)]
		y.book(p, "Repairs "+name, p.cents+p.mistyped)
		y.clear(p, checking, name+" repairs", 2)
	default:
		p.transfer = true
		y.clear(p, checking, "To savings", 0)
		y.clear(p, savings, "From checking", []int{2, 12}[y.IntN(2)]).cents = -p.cents
	}
}

func newUntidyYear(t *testing.T, seed uint64) *untidyYear {
	y := &untidyYear{Rand: rand.New(rand.NewPCG(seed, 3)), bench: newShop(t)}
	y.rows = map[string][]*bankRow{}
	for day := range 365 {
		for range y.IntN(4) {
			y.invent(addDays(2025_01_01, day))
		}
	}
	for _, rows := range y.rows {
		slices.SortStableFunc(rows, func(p, q *bankRow) int { return int(p.day) - int(q.day) })
	}
	return y
}

func (y *untidyYear) download(account string, from, to journal.Date) *download {
	d := &download{from: from, to: to}
	for _, r := range y.rows[account] {
		if r.day < from {
			d.opening += r.cents
		} else if r.day <= to {
			d.rows, d.closing = append(d.rows, r), d.closing+r.cents
		}
	}
	d.closing += d.opening
	return d
}

// eachStatement books each month by hand, and then hands over its downloads in some format.
func (y *untidyYear) eachStatement(use func(d *download, text, options string)) {
	formats := []func(*download) string{
		(*download).table, (*download).bareTable, (*download).mt940, (*download).camt,
	}
	for first := journal.Date(2025_01_01); first < 2025_13_01 && !y.t.Failed(); first += 100 {
		last := journal.DateOfTime(first.Time().AddDate(0, 1, -1))
		var commands []string
		for _, p := range y.payments {
			if first <= p.day && p.day <= last && p.commands != nil {
				commands, p.booked = append(commands, p.commands...), true
			}
			if p.seen && p.rebooking != "" {
				p.day = addDays(first, 19)
				y.book(p, p.rebooking, p.cents)
				commands = append(commands,
					fmt.Sprintf("Reverse %q date %s", p.references[0], p.day), p.commands[1])
				p.rebooking = ""
			}
		}
		y.do(commands...)
		for _, i := range y.Perm(2) {
			d := y.download([]string{checking, savings}[i], addDays(first, -y.IntN(8)), last)
			if len(d.rows) > 0 {
				use(d, formats[y.IntN(len(formats))](d), []string{toSavings, fromBank}[i])
			}
		}
	}
}

// hasEachOnce notes that a download is imported, and reports whether each account is as the truth.
func (y *untidyYear) hasEachOnce(d *download) map[string]bool {
	for _, r := range d.rows {
		r.imported, r.of.seen = true, true
	}
	want := map[string]int{checking: 0, savings: 0, "sales": 0, "suspense": 0}
	for _, p := range y.payments {
		cents, other := p.cents, "suspense"
		switch {
		case !p.booked && !p.seen:
			continue
		case p.transfer:
			other = savings
		case p.booked && (!p.seen || p.mistyped == 0):
			cents, other = cents+p.mistyped, "sales"
		}
		want[checking] += cents
		want[other] -= cents
	}
	right := map[string]bool{}
	for account, cents := range want {
		right[account] = fmt.Sprint(cents) == y.cells("SELECT ifnull(sum(net_debit), 0) * 100 "+
			"FROM balances('2199-01-01') WHERE account = '"+account+"'")
	}
	return right
}

// review decides the doubtful and the reported rows of a plan by the truth, and no others.
func (y *untidyYear) review(d *download, text, options string) {
	y.reversed = false
	newRows, decided := y.decidePlan(d, y.plan(text, options))
	y.newRows, y.decided = y.newRows+newRows, y.decided+decided
	for y.reversed { // which outdates the plan
		y.reversed = false
		y.decidePlan(d, y.plan(text, options))
	}
}

func (y *untidyYear) decidePlan(d *download, plan [][]string) (newRows, decided int) {
	var edits []string
	for _, r := range d.rows {
		lines := 1
		if len(plan)-1 > len(d.rows) {
			lines = max(1, len(r.parts))
		}
		for range lines {
			planned, edit := verdict(plan[len(edits)+1][verdictColumn]), ""
			if planned != verdictKnown {
				newRows++
			}
			if planned == verdictReview || slices.Contains(plan[len(edits)+1], otherPayment.name) {
				edit = y.truthAbout(r, plan[len(edits)+1])
				decided++
			}
			edits = append(edits, edit)
		}
	}
	y.decide(plan, edits...)
	return newRows, decided
}

func (y *untidyYear) truthAbout(r *bankRow, record []string) string {
	switch p := r.of; {
	case slices.Contains(record, wasDoubled.name):
		return "known"
	case r.imported, p.transfer && p.seen:
		return "link"
	case p.mistyped != 0:
		for _, reference := range p.references {
			y.do(fmt.Sprintf("Reverse %q date %s", reference, p.day))
		}
		y.reversed, p.references = y.reversed || p.references != nil, nil
	case p.booked:
		return "link " + strings.Join(p.references, " ")
	}
	return "post"
}

// wantOpenItems compares open_items with the entries that the bank lacks at the end of the year.
func (y *untidyYear) wantOpenItems() {
	count, sum := 0, 0
	for _, r := range y.rows[checking] {
		if !r.imported {
			count, sum = count+len(r.of.commands), sum+r.cents+r.of.mistyped
		}
	}
	y.wantCells("SELECT count(*), ifnull(sum(amount), 0) * 100 FROM open_items('assets:bank', "+
		"'2025-12-31')", fmt.Sprint(count, sum))
}

func TestUntidyYears(t *testing.T) {
	testenv.Long(t)
	newRows, decided := 0, 0
	for seed := range *years {
		t.Run(fmt.Sprint("reviewed ", seed), func(t *testing.T) {
			y := newUntidyYear(t, seed)
			y.eachStatement(func(d *download, text, options string) {
				y.review(d, text, options)
				y.want(text, options, " added")
				for account, right := range y.hasEachOnce(d) {
					if !right {
						t.Fatalf("%s is wrong after\n%s", account, y.decisions)
					}
				}
				y.decisions = ""
				if got := y.objection(text, options+d.balance()); got != "" {
					t.Errorf("%s, %s: %s", d.to, options, got)
				}
			})
			y.wantOpenItems()
			newRows, decided = newRows+y.newRows, decided+y.decided
		})
		t.Run(fmt.Sprint("careless ", seed), func(t *testing.T) {
			newUntidyYear(t, seed).importCarelessly(seed%2 == 0)
		})
	}
	t.Logf("%d of %d new rows needed a decision", decided, newRows)
	if 20*decided > newRows {
		t.Error("that is more than 5 %")
	}
}

func (d *download) balance() string {
	return fmt.Sprintf("; balance %s; on %s", dollars(d.closing), d.to)
}

var mislinkedCheque = regexp.MustCompile(`is taken for [^;]*, although only the entry is a cheque`)

// importCarelessly imports as release 0.9.0 did by default. If repairs is set, each month starts
// from right books, so that no earlier duplicate hides a missed one.
func (y *untidyYear) importCarelessly(repairs bool) {
	doubled := 0
	y.eachStatement(func(d *download, text, options string) {
		var restore []func()
		for _, r := range d.rows {
			imported, seen := r.imported, r.of.seen
			restore = append(restore, func() { r.imported, r.of.seen = imported, seen })
		}
		var outcome string
		asRelease9(func() { outcome = y.run(text, options) })
		if !strings.Contains(outcome, " added") {
			y.t.Fatal(outcome)
		}
		if y.hasEachOnce(d)[map[string]string{toSavings: checking, fromBank: savings}[options]] {
			return
		}
		doubled++
		// A wrong link doubles nothing. Only the import's note reports it, and the user follows it.
		mislinked := mislinkedCheque.MatchString(outcome)
		if !mislinked && y.objection(text, options+d.balance()) == "" {
			y.t.Errorf("%s, %s: a doubled payment is called reconciled", d.to, options)
		}
		if repairs || mislinked {
			y.undo(y.last, "<nil>")
			for _, undo := range restore {
				undo()
			}
			y.review(d, text, options)
			y.want(text, options, " added")
			y.hasEachOnce(d)
			y.decisions = ""
		}
	})
	if doubled == 0 {
		y.t.Error("no payment was doubled, so the year tests nothing")
	}
}
