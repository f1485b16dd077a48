package importer

import (
	"fmt"
	"slices"

	"juno"
)

// The statement of another account can post a transfer to an account before its first statement.
// If the transfer had arrived by then, the statement's opening balance includes it, and the opening
// entry must have only the rest. For example, a balance of 5,500 after a transfer of 500 gets an
// opening entry of 5,000. A recent transfer may instead arrive after the statement.

// earlierTransfers returns the transfers before an account's first statement that no row accounts
// for, oldest first.
func (g *register) earlierTransfers() []*item {
	if len(g.book.Statements) > 0 {
		return nil
	}
	return without(g.items, func(it *item) bool {
		return it.Matched || it.stated() || it.Reversed != 0 || it.Source == "" || it.Date >= g.from
	})
}

// findArrived returns, for each planned opening balance, the sum of the earlier transfers that it
// must include, because the file would otherwise have their rows.
func (c *checker) findArrived() map[flowKey]juno.Amount {
	arrived := map[flowKey]juno.Amount{}
	for _, g := range c.registerList {
		o, all := c.openings[g.flowKey], g.earlierTransfers()
		// A transfer that resembles a row may have arrived with that row.
		isDoubtful := func(it *item) bool { return it.line != nil || c.isInTransit(g, it) }
		if o != nil && o.planned && len(o.standing) == 0 && len(all) > 0 &&
			!slices.ContainsFunc(all, isDoubtful) {
			arrived[g.flowKey] = sumOf(all)
		}
	}
	return arrived
}

// transitRemedy names both readings of an earlier transfer that may not have arrived. It is empty
// if there is no such transfer.
func (c *checker) transitRemedy(g *register) string {
	for _, it := range slices.Backward(g.earlierTransfers()) {
		if c.isInTransit(g, it) {
			return fmt.Sprintf("%s, a transfer of %s, may still be in transit: import a download "+
				"that also has a row after %s, or, if it had arrived and", it.name(), it.Date,
				addDays(it.Date, max(c.transferDays(), 2*c.options.days())))
		}
	}
	return ""
}
