package importer

import (
	"fmt"
	"strings"

	"juno/internal/books/bookfile"
)

// An entry can differ so much from its row that no search pairs the two. The row is then posted,
// and the entry never clears. So every such duplicate shows as an item that is open for too long.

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

func (g *register) ageOf(it *item) string {
	return fmt.Sprintf("open for %d days", daysBetween(it.Date, g.through))
}

// noteOverdue reports the overdue items that no doubt names, and the overruled ones.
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
				(it.overruled && it.isOpen() || c.isOverdue(g, it)) {
				all = append(all, it)
			}
		}
		if len(all) > 0 {
			c.Notes = append(c.Notes, fmt.Sprintf("the bank still lacks %s; if a posted row is "+
				"such a payment, it is booked twice: reverse the entry", c.describeOpen(g, all)))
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
