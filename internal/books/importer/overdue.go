package importer

import (
	"fmt"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// An entry can differ so much from its row that no search pairs the two. The row is then posted,
// and the entry never clears, so the duplicate shows as an item that is overdue: open for too long.
// This file warns of such items. The books may be closed before an item is overdue, so it also
// warns of a recent item if a posted row may include it.

// isInTransit reports whether the bank can still lack an item on the statement's last day. Any item
// may take twice --match-days, a transfer transferDays, and a written cheque namedDaysMax.
func (c *checker) isInTransit(g *register, it *item) bool {
	age := daysBetween(it.Date, g.through)
	return age <= 2*c.options.days() || it.Source != "" && age <= c.transferDays() ||
		it.Source == "" && age <= namedDaysMax && it.isWrittenCheque()
}

// isOverdue reports whether an open item should have cleared by now. No item is overdue for an
// interim report, which need not list every payment.
func (c *checker) isOverdue(g *register, it *item) bool {
	return it.isOpen() && !c.isInTransit(g, it) && !c.lastStatement().Interim
}

// mayBePosted reports whether a posted row may be an item, or include it. That holds for every
// overdue item. A more recent item needs a posted row of its direction that is dated at most
// --match-days before it, or later.
func (c *checker) mayBePosted(g *register, it *item) bool {
	// last returns the last day of a posted row to an account, in the item's direction.
	last := func(to string) journal.Date { return g.lastPosted[transferKey{to, it.Amount.Sign()}] }
	near := addDays(it.Date, -c.options.days())
	switch {
	case c.isOverdue(g, it):
		return true
	// A recent written cheque does not count, because it will have a row of its own.
	case it.Source == "":
		return it.isOpen() && it.Date <= g.through && near <= last("") && !it.isWrittenCheque()
	}
	// The item is a transfer. Its row goes to the other account or to suspense, whatever fee it has
	// lost. A recent transfer counts also if it is only presumed to be cleared.
	unproven := it.Status == imports.Presumed && daysBetween(it.Date, g.first) <= c.transferDays()
	return (it.isOpen() || unproven) &&
		near <= max(last(it.Source), last(bookfile.DefaultCounterAccount))
}

// notePosted updates g.lastPosted for a row that is posted to the account counter.
func (g *register) notePosted(day journal.Date, amount juno.Amount, counter string) {
	for _, key := range [...]transferKey{{"", amount.Sign()}, {counter, amount.Sign()}} {
		g.lastPosted[key] = max(g.lastPosted[key], day)
	}
}

func (g *register) ageOf(it *item) string {
	if days := daysBetween(it.Date, g.through); days > 1 {
		return fmt.Sprintf("open for %d days", days)
	}
	return "still open"
}

// noteOverdue reports the open items that may be posted twice, except the ones that the given
// evidence names already. It names the newest ones of each register, and counts the others.
func (c *checker) noteOverdue(reported []*evidence) {
	named := map[*item]bool{}
	for _, e := range reported {
		for _, it := range e.entries {
			named[it] = true
		}
	}
	for _, g := range c.registerList {
		var names []string
		for _, it := range g.items {
			if g.missing > 0 && !named[it] &&
				(it.overruled && it.isOpen() || c.mayBePosted(g, it)) {
				names = append(names, it.name()+" of "+bookfile.Money(it.Amount, g.currency))
				if c.isOverdue(g, it) {
					names[len(names)-1] += ", " + g.ageOf(it)
				}
			}
		}
		if n := len(names) - namedRowsMax; n > 0 {
			names = append(names[n:], fmt.Sprint(n, " older ones, which juno reconcile lists"))
		}
		if len(names) > 0 {
			c.Notes = append(c.Notes, "the bank still lacks "+strings.Join(names, ", and ")+"; if "+
				"a posted row is or includes such a payment, it is booked twice: reverse the entry")
		}
	}
}
