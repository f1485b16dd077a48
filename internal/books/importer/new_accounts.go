package importer

import (
	"fmt"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// refuseOtherCase refuses to open the account of a statement if earlier statements went to a name
// that differs only in case. Their rows would not be known, and would be posted again.
func (c *checker) refuseOtherCase(name string) error {
	for _, r := range c.books.runs {
		otherCase := r.account != name && strings.EqualFold(r.account, name)
		if name == c.account && otherCase && !r.undone {
			return fmt.Errorf("earlier statements went to %s: correct --account, or run Open %s "+
				"floor none if it is another account", r.account, journal.Quote(name))
		}
	}
	return nil
}

// noteNewAccounts warns about the new accounts whose names imply no kind, such as asset or expense.
func (c *checker) noteNewAccounts() {
	if len(c.kindless) == 0 {
		return
	}
	first, count := c.kindless[0], len(c.kindless)
	switch {
	// openStatement opens the accounts of such a payment list as assets, so they will have a kind.
	case c.file.Transfers && !c.Wallets:
		if c.file.PaymentRule() == "" {
			c.note("new accounts such as %q are opened as assets; if they are customers' wallets, "+
				"the file needs --payments wallets", first)
		}
		return
	// Wallets, and the accounts of an export, are expected to have no kind.
	case !c.Wallets && !c.file.Exported && c.file.PaymentRule() != "wallets":
		others := ""
		if count > 1 {
			others = fmt.Sprintf(", nor do those of %d more", count-1)
		}
		c.note("the name of the new account %q implies no kind%s: give it one, such as SetAccount "+
			"%s kind asset, or kind liability for a customer's wallet", first, others,
			journal.Quote(first))
	}
	if c.file.Shape != bookfile.Statement {
		c.note("new accounts without a kind have no floor, and can pay any amount (%d of them): "+
			"after the load, give each wallet one, as in SetAccount %s floor 0; "+
			"docs/develop/MIGRATION.md sets all at once", count, journal.Quote(first))
	}
}
