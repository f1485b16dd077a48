package importer

import (
	"fmt"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A third party is a client that is no operator and may not debit an account. Anybody can credit an
// account, and so could post something that looks like a row of its statement. The ledger's tables
// of open items therefore ignore the statements and links that a third party has recorded for that
// account.

// checkThirdParty adds a note if the client is a third party to the statement's account, so that
// the ledger will ignore the statement and the links of this import. It refuses an import that has
// both links, which would have no effect, and rows to post. It also refuses moves: an undo of their
// rows must ignore them, or else anybody could block it with a move that nobody else may reverse.
func (c *checker) checkThirdParty() error {
	for _, g := range c.registerList {
		if !g.exists || g.missing+len(g.matches)+len(c.moves) == 0 && !c.restates {
			continue
		}
		code, _, err := c.books.try(assertProbe(g.account))
		if err != nil {
			return err
		}
		if code != juno.CodeAuth {
			continue
		}
		why := fmt.Sprintf("%s may not debit %s: import the statement as its owner or an operator",
			c.client, g.account)
		if len(c.moves) > 0 {
			return fmt.Errorf("%s rows would be recategorized, but %s", code, why)
		}
		if len(g.matches) > 0 && c.Known < c.Entries {
			return fmt.Errorf("%s rows match entries of the books, but %s", code, why)
		}
		c.Notes = append(c.Notes, "this import clears nothing, and --undo cannot take back "+
			"any row that it pays, because "+why)
		break
	}
	return nil
}

// refuseThirdParty refuses an undo that the ledger would ignore.
func (u *undoing) refuseThirdParty() error {
	account := u.run.account
	if len(u.run.statements) > 0 {
		account = u.run.statements[0].Account
	}
	if account == "" {
		return nil
	}
	code, _, err := u.books.try(assertProbe(account))
	if code == juno.CodeAuth {
		return fmt.Errorf("%s %s may no longer debit %s, and so cannot undo its statements; "+
			"nothing was written", code, u.books.client, account)
	}
	return err
}

// assertProbe returns a command that fails with E-AUTH if its sender is a third party to an
// account. It is a balance assertion, with an arbitrary date and the test currency XTS.
func assertProbe(account string) string {
	return "Assert " + journal.Quote(account) + " 0 XTS on 2000-01-01"
}

// isThirdParty reports whether an entry that looks like a row of the account's statement was posted
// by a third party other than the client. The client's scope can hide the entry's signer, so the
// ledger decides: its table function open_items lists such an entry as still open.
func (c *checker) isThirdParty(g *register, it *item, o imports.Origin) bool {
	if it.actor == c.client || !g.book.ClaimsRow(&it.Item, o) {
		return false
	}
	if g.open == nil {
		g.open = map[imports.Place]bool{}
		const query = "SELECT log_index, entry, reference FROM open_items(?, ?)"
		// Nodes without the whole log cannot tell.
		_ = c.books.each(query, func(row []juno.Value) error {
			g.open[placeIn(row)] = true
			return nil
		}, g.account, lastDate.String())
	}
	return g.open[it.Place]
}
