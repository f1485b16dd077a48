package importer

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// The statement of another account can post a transfer to an account before its oldest statement.
// If the transfer had arrived by then, the statement's opening balance includes it, and the opening
// entry must have only the rest. For example, a balance of 5,500 after a transfer of 500 gets an
// opening entry of 5,000. A recent transfer may instead arrive after the statement.
//
// If the transfer is imported after that statement, its import replaces the opening entry, so that
// the order of the two imports does not matter (other_openings.go).

// earlierTransfers returns the transfers before an account's oldest statement that no row accounts
// for, oldest first. The statement's first day counts too, because an opening balance can refer
// to the end of this day.
func (c *checker) earlierTransfers(g *register) []*item {
	if g.book.First < g.from {
		return nil
	}
	return without(g.items, func(it *item) bool {
		return it.Matched || it.stated() || it.Reversed != 0 || it.Source == "" ||
			it.Date > g.from || it.Date == g.from && c.isDoubtful(g, it)
	})
}

// isDoubtful reports whether a transfer may not have arrived before the file. One that resembles a
// row may have arrived with that row, unless the user has decided otherwise.
func (c *checker) isDoubtful(g *register, it *item) bool {
	return it.line != nil && !it.overruled || c.mayArrive(g, it.Date)
}

// mayArrive reports whether a transfer of some day may still arrive after all known statements.
func (c *checker) mayArrive(g *register, date journal.Date) bool {
	through := g.through
	for _, s := range g.book.Statements {
		through = max(through, s.Through)
	}
	return through <= c.lastArrival(date)
}

// lastArrival returns the last day on which a transfer of some day can arrive.
func (c *checker) lastArrival(date journal.Date) journal.Date {
	return addDays(date, max(c.transferDays(), 2*c.options.days()))
}

// findArrived returns, for each opening balance that is to become the account's, the sum of the
// earlier transfers that it must include, because a statement would otherwise have their rows.
func (c *checker) findArrived() map[flowKey]juno.Amount {
	arrived := map[flowKey]juno.Amount{}
	for _, g := range c.registerList {
		o, all := c.openings[g.flowKey], c.earlierTransfers(g)
		isDoubtful := func(it *item) bool { return c.isDoubtful(g, it) }
		if o != nil && o.oldest && len(all) > 0 && !slices.ContainsFunc(all, isDoubtful) {
			arrived[g.flowKey] = sumOf(all)
		}
	}
	return arrived
}

// transitRemedy says how to decide about an earlier transfer that may not have arrived. It is empty
// if there is no such transfer.
func (c *checker) transitRemedy(g *register) string {
	for _, it := range slices.Backward(c.earlierTransfers(g)) {
		if c.mayArrive(g, it.Date) {
			return fmt.Sprintf("%s, a transfer of %s, may still be in transit: import a download "+
				"that also has a row after %s", it.name(), it.Date, c.lastArrival(it.Date))
		}
	}
	return ""
}
