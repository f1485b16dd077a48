package importer

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// Comparison says whether the books, once the import is applied, agree with a balance of the file.
type Comparison struct {
	Differs bool
	Text    string
}

// gap is what the books have more than the bank, from the end of a day on.
type gap struct {
	day    journal.Date
	amount juno.Amount
}

// settledBefore returns what is settled on the days before the file.
func (g *register) settledBefore() (sum juno.Amount) {
	for day, amount := range g.settled {
		if day < g.first {
			sum = plus(sum, amount)
		}
	}
	return sum
}

// gaps returns the gap before the file, and each one that follows it through the last day. Missing
// rows count as posted, and a paired entry counts as its row.
func (g *register) gaps() []gap {
	before := addDays(g.first, -1)
	changes := map[journal.Date]juno.Amount{before: minus(g.start, *g.opening)}
	add := func(day journal.Date, amount juno.Amount) {
		if day = max(day, before); day <= g.last {
			changes[day] = plus(changes[day], amount)
		}
	}
	for day, amount := range g.settled {
		add(day, amount)
	}
	for _, it := range g.items {
		if it.line == nil {
			add(it.day, it.amount)
		}
	}
	var all []gap
	var sum juno.Amount
	for _, day := range slices.Sorted(maps.Keys(changes)) {
		sum = plus(sum, changes[day])
		if day == before || changes[day].Sign() != 0 {
			all = append(all, gap{day, sum})
		}
	}
	return all
}

// statedOn returns the free entries that other statements have on a day, and their sum.
func (g *register) statedOn(day journal.Date) (all []*item, sum juno.Amount) {
	for _, it := range g.items {
		if it.stated && !it.void && it.line == nil && it.day == day {
			all, sum = append(all, it), plus(sum, it.amount)
		}
	}
	return all, sum
}

// settleEdges explains what it can of the gaps at both ends of a file. A download can begin or end
// within a day, and the bank may still lack an earlier entry, such as a check.
func (g *register) settleEdges() {
	gaps := g.gaps()
	opening := gaps[0].amount
	items, sum := g.statedOn(g.first)
	if plus(opening, sum).Sign() == 0 {
		opening = juno.Amount{}
		for _, it := range items {
			it.day = gaps[0].day
		}
	}
	items, sum = g.statedOn(g.last)
	if sum.Equal(gaps[len(gaps)-1].amount) && !g.lastStated && len(g.missingOn) == 0 {
		for _, it := range items {
			it.day = addDays(g.last, 1)
		}
	}
	var earlier []*item
	var rest juno.Amount
	for _, it := range slices.Backward(g.items) {
		if it.day >= g.first || it.stated || it.void || it.line != nil || opening.Sign() == 0 {
			continue
		}
		earlier, rest = append(earlier, it), plus(rest, it.amount)
		if !rest.Equal(opening) && it.amount.Equal(opening) {
			earlier, rest = []*item{it}, opening
		}
		if rest.Equal(opening) {
			for _, it := range earlier {
				it.outstanding = true
			}
			return
		}
	}
}

// compareBalances compares each closing balance of the file with the books.
func (c *checker) compareBalances() error {
	for _, g := range c.registerList {
		if g.opening == nil || !c.books.limit.Covers(g.account) {
			continue
		}
		g.settleEdges()
		text, differs := c.compare(g)
		if differs && (c.options.Strict || g.missing > 0 && g.beginsWithRepeats()) {
			return errors.New(text)
		}
		c.Balances = append(c.Balances, Comparison{differs, text})
	}
	if c.options.Strict && len(c.Balances) == 0 {
		c.Notes = append(c.Notes, "the file has no balance for --strict to compare")
	}
	return nil
}

func (c *checker) compare(g *register) (text string, differs bool) {
	gaps, closing := g.gaps(), plus(*g.opening, g.moved)
	since := len(gaps) - 1
	difference := gaps[since].amount
	text = fmt.Sprintf("the file has %s for %s on %s", bookfile.Money(closing, g.currency),
		g.account, g.last)
	if difference.Sign() == 0 {
		return text + ", and the books agree", false
	}
	for since > 0 && gaps[since-1].amount.Sign() != 0 {
		since--
	}
	way := "more"
	if difference.Sign() < 0 {
		way = "less"
	}
	return fmt.Sprintf("%s, and the books have %s %s; they differ from %s on: %s", text,
		bookfile.Money(difference.Abs(), g.currency), way, max(gaps[since].day, g.first),
		c.likelyCause(g, gaps[since])), true
}

// beginsWithRepeats reports that the file's opening balance includes the entries which its first
// rows were taken for. Those rows are then further payments, and must not be dropped.
func (g *register) beginsWithRepeats() bool {
	_, others := g.statedOn(g.first)
	known := g.knownOn[g.first]
	return known.Sign() != 0 && plus(plus(g.gaps()[0].amount, others), known).Sign() == 0
}

// likelyCause explains the first of the gaps that last until the end of the file.
func (c *checker) likelyCause(g *register, first gap) string {
	if g.beginsWithRepeats() {
		return "the first rows equal entries that the file's balance includes already, so they " +
			"are further payments: import a download that has all rows of that day"
	}
	for _, d := range c.doubts {
		if d.register == g && max(d.item.day, addDays(g.first, -1)) == first.day {
			return fmt.Sprintf("line %d may be booked twice, also as %s", c.lineOf(d.cell),
				d.item.name())
		}
	}
	for _, it := range g.onlyInBooks() {
		switch {
		case it.line != nil || it.day != first.day && !(it.outstanding && first.day < g.first):
		case it.stated:
			return it.name() + " is from another statement and not in this one, so a row may be " +
				"booked twice"
		default:
			return it.name() + " is only in the books"
		}
	}
	if c.file.PostsOpening() {
		return g.openingCause(first, "post it by hand")
	}
	return g.openingCause(first, "--post-opening")
}

// openingCause explains a gap that no entry of the file's days does.
func (g *register) openingCause(first gap, remedy string) string {
	bank, books := *g.opening, plus(*g.opening, first.amount)
	text := fmt.Sprintf("before that day the file has %s and the books have %s",
		bookfile.Money(bank, g.currency), bookfile.Money(books, g.currency))
	switch {
	case first.day >= g.first:
		return "an entry of that day is not as the file has it"
	case books.Sign() == 0:
		return text + ", so the opening balance is missing (" + remedy + ")"
	case g.lost:
		return text + ", so a statement may be missing, or an entry before the ledger's snapshot " +
			"has no reference"
	}
	return text + ", so there is a gap: a statement or the opening balance may be missing"
}

// onlyInBooks returns the entries through the last day of the file that the bank lacks by then.
func (g *register) onlyInBooks() (all []*item) {
	var void juno.Amount
	for _, it := range g.items {
		if it.void && it.line == nil && g.spans(it.day) {
			void = plus(void, it.amount)
		}
	}
	for _, it := range g.items {
		// Entries and their reversals cancel, unless some of them have other days.
		free := it.line == nil && (it.outstanding || g.spans(it.day)) &&
			(!it.void || void.Sign() != 0)
		if it.amount.Sign() != 0 && it.date <= g.last && (free || it.day > g.last) {
			all = append(all, it)
		}
	}
	return all
}
