package importer

import (
	"fmt"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// An entry can differ so much from its row that no search pairs the two. The row is then posted,
// and the entry never clears. So every such duplicate shows as an item that is open for too long.
// The books may be closed before then, so a recent item is reported too if a row may include it.

// isOverdue reports whether the bank should have had an open item by the statement's last day. An
// interim report need not list every payment.
func (c *checker) isOverdue(g *register, it *item) bool {
	switch age := daysBetween(it.Date, g.through); {
	case !it.isOpen() || age <= 2*c.options.days() || c.lastStatement().Interim:
		return false
	case it.Source != "":
		return age > c.transferDays()
	default:
		return age > namedDaysMax || !it.isWrittenCheque()
	}
}

// mayBePosted reports whether a posted row may be, or include, an open item. Cheques and transfers
// have rows of their own.
func (c *checker) mayBePosted(g *register, it *item) bool {
	return c.isOverdue(g, it) || it.isOpen() && it.Source == "" && it.Date <= g.through &&
		addDays(it.Date, -c.options.days()) <= g.lastPosted[it.Amount.Sign()] &&
		!it.isWrittenCheque()
}

func (g *register) notePosted(day journal.Date, amount juno.Amount) {
	g.lastPosted[amount.Sign()] = max(g.lastPosted[amount.Sign()], day)
}

func (g *register) ageOf(it *item) string {
	if days := daysBetween(it.Date, g.through); days > 1 {
		return fmt.Sprintf("open for %d days", days)
	}
	return "still open"
}

// noteOverdue reports the open items that may be posted twice, unless a doubt names them.
func (c *checker) noteOverdue() {
	doubted := map[*item]bool{}
	for _, e := range c.doubts() {
		for _, it := range e.entries {
			doubted[it] = true
		}
	}
	for _, g := range c.registerList {
		var all []*item
		for _, it := range g.items {
			if g.missing > 0 && !doubted[it] &&
				(it.overruled && it.isOpen() || c.mayBePosted(g, it)) {
				all = append(all, it)
			}
		}
		if len(all) > 0 {
			c.Notes = append(c.Notes, fmt.Sprintf("the bank still lacks %s; if a posted row is "+
				"or includes such a payment, it is booked twice: reverse the entry",
				c.describeOpen(g, all)))
		}
	}
}

// describeOpen names the newest items, because earlier imports have reported the others.
func (c *checker) describeOpen(g *register, all []*item) string {
	older := max(0, len(all)-doubtsMax)
	var names []string
	for _, it := range all[older:] {
		name := fmt.Sprintf("%s of %s", it.name(), bookfile.Money(it.Amount, g.currency))
		if c.isOverdue(g, it) {
			name += ", " + g.ageOf(it)
		}
		names = append(names, name)
	}
	if older > 0 {
		names = append(names, fmt.Sprintf("%d older ones, which juno reconcile lists", older))
	}
	return strings.Join(names, ", and ")
}
