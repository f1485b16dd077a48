package importer

import (
	"slices"

	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
)

// A row whose entry was reversed by hand normally stays known. But a person who reverses a row's
// entry, books nothing in its place, and gives the row another account wants it posted again. Such
// a row is called renewed.

// findRenewed returns the reversed entries of renewed rows.
func (c *checker) findRenewed() (map[usedAt]bool, error) {
	if len(c.kept) == 0 || c.file.Shape != bookfile.Statement || c.options.Recategorize {
		return nil, nil
	}
	moves, err := c.books.loadMoves()
	if err != nil {
		return nil, err
	}
	// A row that was posted and reversed several times has several entries, with the same date,
	// amount and memo. versions has all of them for each of them.
	versions, renewed := map[usedAt][]*item{}, map[usedAt]bool{}
	for _, g := range c.registerList {
		cancelled := without(g.items, func(it *item) bool { return !c.cancelled[it.claimKey()] })
		content := func(it *item) [3]any { return [3]any{it.Date, itemKey(it), it.Memo} }
		byContent := groupBy(cancelled, content)
		for _, it := range cancelled {
			versions[it.claimKey()] = byContent[content(it)]
		}
		if err := c.loadAccounts(cancelled); err != nil {
			return nil, err
		}
	}
	// A row is not renewed if one of its entries was booked in another way, or has been moved.
	isCorrected := func(it *item) bool {
		return it.isVoid() && it.HasRow() || len(movesOf(it.claimKey(), moves)) > 0
	}
	byRow := map[int][]*item{}
	for _, k := range c.kept {
		byRow[k.n] = versions[k.usedAt]
	}
	return renewed, c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		all := byRow[n]
		if len(all) == 0 || slices.ContainsFunc(all, isCorrected) {
			return nil
		}
		again, err := c.isRenewed(g, e, all[len(all)-1])
		for i := 0; again && i < len(all); i++ {
			renewed[all[i].claimKey()] = true
		}
		return err
	})
}

// isRenewed reports whether a row goes to another account than its last entry did, and no other
// entry may be its payment.
func (c *checker) isRenewed(g *register, e *bookfile.Entry, last *item) (bool, error) {
	// Apply the redirection to suspense first, so that e has the accounts that it would be posted
	// to.
	_, err := c.meetInSuspense(e)
	isNew := func(p bookfile.Posting) bool {
		return p.Account != bookfile.DefaultCounterAccount &&
			!slices.Contains(last.accounts, p.Account)
	}
	if err != nil || last.Status != imports.Revoked || last.Date <= c.books.closed ||
		len(last.accounts) == 0 || !slices.ContainsFunc(e.Postings, isNew) {
		return false, err
	}
	var others []*item
	for _, it := range g.items {
		if it.Reversed == 0 && !it.Matched && it.Status != imports.Included {
			others = append(others, new(*it)) // a search overwrites the pairs of its items
		}
	}
	found, err := c.pairAll(g, []*line{c.newLine(e, 0)}, others)
	return len(found) == 0, err
}
