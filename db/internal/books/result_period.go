package books

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno/internal/command/journal"
)

// The result of a period is the difference between the balances at its two ends. If the entries
// were all recorded after the period, however, computing such a balance means summing all postings
// up to its date. The result can then be computed from the period's turnovers, the sums of its own
// postings, so that its cost usually does not grow with the age of the ledger.

// resultChanges returns amounts that add up to the change of each balance of income and expenses in
// a period. The amounts include each currency in which such a balance is not zero at either end of
// the period.
func (l *reportLedger) resultChanges(p Period) ([]Balance, error) {
	_, known := l.byDate[balancesKey{p.To, false}]
	// Turnovers are not worthwhile if the balances are already cached or in a series, and they are
	// incomplete unless all entries are held.
	if !known && l.series == nil && l.First <= 1 && l.Source.PrefersTurnovers(p) {
		before := l.taken
		all, ok, err := l.resultTurnovers(p)
		l.giveBack(l.taken - before)
		// After an error, fall back to the balances. They are read and summed in another way, so
		// they may succeed where the turnovers overflowed or ran out of memory.
		if ok && err == nil {
			return all, nil
		}
	}
	return changes(p, l.Results)
}

// resultTurnovers computes resultChanges from the postings of the period. It requires that all
// entries are held. ok is false if it gave up, for example because the accounts take too much
// memory.
func (l *reportLedger) resultTurnovers(p Period) (all []Balance, ok bool, _ error) {
	kinds, ok, err := l.resultKinds(l.fitting())
	if !ok || err != nil {
		return nil, false, err
	}
	nets := map[place]Balance{}
	ok, err = l.Source.EachTurnover(TurnoverScan{
		From: DateText(p.From), To: DateText(p.To),
		Wants:  func(account string) bool { return kinds[account] != 0 },
		Period: func(string) string { return DateText(p.To) },
	}, func(sum *Posting, _ int64) error {
		at := place{strings.Clone(sum.Account), strings.Clone(sum.Currency)}
		net := Balance{at.account, at.currency, kinds[at.account], nets[at].Stored}
		err := addPosting(&net.Stored, sum)
		nets[at] = net
		return cmp.Or(err, l.keep(len(at.account)))
	})
	if !ok || err != nil {
		return nil, false, err
	}
	changed := map[string]bool{}
	for _, at := range slices.SortedFunc(maps.Keys(nets), comparePlaces) {
		if net := nets[at]; net.Stored.Sign() != 0 {
			all, changed[at.currency] = append(all, net), true
		}
	}
	idle, err := l.idleResults(p, kinds, changed)
	return append(all, idle...), true, err
}

// idleResults handles the currencies in which the period changed no balance of income or expenses.
// An income statement still shows a result of zero in such a currency if there was such a balance
// before the period. So idleResults returns a zero for each of these balances. changed has the
// other currencies.
func (l *reportLedger) idleResults(
	p Period, kinds map[string]journal.Kind, changed map[string]bool,
) (zeros []Balance, _ error) {
	// Narrow the scan to the range from the first to the last account that has such a currency.
	// Often there is none, and no balance by date is needed.
	scan := BalanceScan{Date: p.eve()}
	for _, account := range slices.Sorted(maps.Keys(kinds)) {
		rows, err := l.Source.Accounts(AccountScan{Name: account, NoUpdated: true, NoEmpty: true})
		err = ForEach(rows, err, func(a *Account) error {
			if a.Currency != "" && !changed[a.Currency] {
				scan.From, scan.To = cmp.Or(scan.From, account), Only(account).To
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	if scan.From == "" {
		return nil, nil
	}
	err := l.eachBalance(scan, func(b *Balance) error {
		if isResult(*b) && !changed[b.Currency] {
			zeros = append(zeros, Balance{Account: b.Account, Currency: b.Currency, Kind: b.Kind})
			return l.keep(len(b.Account))
		}
		return nil
	})
	return zeros, err
}
