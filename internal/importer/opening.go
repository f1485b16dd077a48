package importer

import (
	"fmt"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// planOpenings posts the opening balance that a running balance implies, if the account is new.
func (c *checker) planOpenings() error {
	all, err := c.file.ImpliedOpenings()
	for i := 0; err == nil && i < len(all); i++ {
		err = c.planOpening(&all[i])
	}
	return err
}

func (c *checker) planOpening(e *bookfile.Entry) error {
	p, used := e.Postings[0], false
	for _, query := range []string{
		"SELECT 1 FROM accounts WHERE name = ? AND currency = ? AND balance <> 0",
		"SELECT 1 FROM postings WHERE account = ? AND currency = ? LIMIT 1",
	} {
		err := c.books.each(query, func([]juno.Value) error {
			used = true
			return nil
		}, p.Account, p.Currency)
		if err != nil {
			return err
		}
	}
	uses, err := c.usesOf([]string{e.Reference})
	var st journal.Statement
	c.statement(e, &st)
	switch found := uses[e.Reference]; {
	case !used && len(found) == 0, sameDigest(found, &st):
		c.file.Prepend(*e)
	case len(found) == 0:
		c.Notes = append(c.Notes, fmt.Sprintf("the balance before the first row is not posted, "+
			"because %s has entries; if they lack it: %s", p.Account, st.String()))
	}
	return err
}
