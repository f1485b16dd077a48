package books

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// Totals returns the totals of an account and the accounts below it at the end of a date: one for
// each currency in which it is not zero, or one in the currency of rates if those are not nil. They
// have the first kind in the tree, as an account statement has.
func (r *Reader) Totals(root string, date journal.Date, rates *Rates) ([]Balance, error) {
	var kind journal.Kind
	found, sums := false, make(map[string]juno.Amount)
	add := func(b *Balance) (err error) {
		sums[b.Currency], err = sums[b.Currency].Add(b.Stored)
		return err
	}
	// One range from the root on would also read "cust:10" to "cust:19999" for "cust:1".
	for _, keys := range []Keys{Only(root), {root + Separator, root + ";"}} {
		accounts, err := r.Source.Accounts(AccountScan{
			NameFrom: keys.From, NameTo: keys.To, NoUpdated: true,
		})
		err = ForEach(accounts, err, func(a *Account) error {
			found, kind = true, cmp.Or(kind, kindNamed(a.Kind))
			return nil
		})
		if err = cmp.Or(err, r.WarnOfBalances(date, keys, rates)); err != nil {
			return nil, err
		}
		scan := BalanceScan{Keys: keys, Date: date, NoKind: true}
		var converted []Balance
		if rates == nil {
			err = r.eachBalance(scan, add)
		} else {
			converted, err = r.Converted(scan, rates)
		}
		for i := range converted {
			err = cmp.Or(err, add(&converted[i]))
		}
		if err != nil {
			return nil, err
		}
	}
	if !found {
		return nil, &NoAccountError{root, r.At}
	}
	var all []Balance
	for _, currency := range slices.Sorted(maps.Keys(sums)) {
		if sums[currency].Sign() != 0 {
			all = append(all, Balance{root, currency, kind, sums[currency]})
		}
	}
	return all, nil
}
