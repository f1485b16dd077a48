package importer

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// planOpenings handles --post-opening. For each account that is new, it puts before the file's
// entries an opening entry with the balance that the file's balances imply.
func (c *checker) planOpenings() error {
	if c.file.Prepended() > 0 { // an earlier plan of this import has added them
		return nil
	}
	all, err := c.file.ImpliedOpenings()
	for i := 0; err == nil && i < len(all); i++ {
		err = c.planOpening(&all[i])
	}
	return err
}

// planOpening prepends the opening entry e to the file if the account has never been used, is new
// again, or already has exactly that entry. In the last case the row is then found as known.
func (c *checker) planOpening(e *bookfile.Entry) error {
	// held says that the account has a balance, and used that it has a balance or a posting.
	p, used, held := e.Postings[0], false, false
	for i, query := range []string{
		"SELECT 1 FROM accounts WHERE name = ? AND currency = ? AND balance <> 0",
		"SELECT 1 FROM postings WHERE account = ? AND currency = ? LIMIT 1",
	} {
		err := c.books.each(query, func([]juno.Value) error {
			used, held = true, held || i == 0
			return nil
		}, p.Account, p.Currency)
		if err != nil {
			return err
		}
	}
	uses, err := c.usesOf([]string{e.Reference})
	var st journal.Statement
	c.statement(e, &st)
	found := uses[e.Reference]
	// An account is new again if it has no balance, and all that opened it is reversed.
	reopens := !held && !slices.ContainsFunc(found, func(u use) bool { return !u.reversed }) &&
		(len(found) > 0 || c.books.wasUndone(p.Account))
	switch {
	case !used && len(found) == 0, reopens, sameDigest(found, &st):
		c.file.Prepend(*e)
	// The account has entries, but no import has opened it. They may include the opening balance,
	// so the user decides.
	case len(found) == 0:
		c.unopened = fmt.Sprintf("the balance before the first row is not posted, "+
			"because %s has entries; if they lack it: %s", p.Account, st.String())
		c.Notes = append(c.Notes, c.unopened)
	}
	return err
}

// isOpening reports whether a reference has the form that package bookfile gives to an opening
// entry.
func isOpening(reference string) bool { return strings.Contains(reference, "/opening ") }
