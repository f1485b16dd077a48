package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// chooseDirection sets Plan.Wallets, which says whether a payment of a payment list debits or
// credits its source. A payment lowers a customer's wallet by a debit, and an asset by a credit.
//
// Unless the user gives --payments, the accounts decide. An existing account other than suspense is
// a wallet if it is a liability or has no kind, and its name implies no kind. An account outside
// the client's scope counts as existing. A list that has both a wallet and an asset or expense is
// ambiguous, and is refused.
func (c *checker) chooseDirection() error {
	// A list that names debits and credits, and not sources and targets, has no direction to
	// choose.
	if rule := c.file.PaymentRule(); !c.file.Transfers || rule != "" {
		c.Wallets = c.file.Transfers && rule == "wallets"
		return nil
	}
	cells, kinds := map[string]bookfile.Cell{}, map[string]string{}
	err := c.file.Each(func(e *bookfile.Entry) error {
		for _, p := range e.Postings[:2] {
			if _, ok := cells[p.Account]; !ok {
				cells[strings.Clone(p.Account)] = p.AccountCell
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	names := slices.Sorted(maps.Keys(cells))
	err = eachIn(c.books, "SELECT name, kind FROM accounts WHERE name"+inList, names,
		func(row []juno.Value) error {
			kinds[row[0].Text] = row[1].Text
			return nil
		})
	wallet, asset := "", ""
	for _, name := range names {
		kind, exists := kinds[name]
		exists = exists || !c.books.limit.Covers(name) // a hidden account can be a wallet
		implied := bookfile.KindOf(name)
		switch cmp.Or(kind, implied) {
		case journal.Asset.String(), journal.Expense.String():
			asset = cmp.Or(asset, name)
		case "", journal.Liability.String():
			if exists && implied == "" && name != bookfile.DefaultCounterAccount {
				wallet = cmp.Or(wallet, name)
			}
		}
	}
	if c.Wallets = wallet != ""; err != nil || !c.Wallets || asset == "" {
		return err
	}
	return bookfile.Ask(c.file.Errorf(cells[wallet],
		"the account can be a wallet, but %q is an asset or an expense: give --payments books to "+
			"credit each source, as for a bank account or a card, or --payments wallets to debit "+
			"it", asset),
		"payments books", "payments wallets")
}
