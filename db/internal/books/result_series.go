package books

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"juno/internal/command/journal"
)

// resultSeries has the balances of income and expenses at the ends of consecutive periods. One pass
// over the postings gives all of them, whereas each date by itself would take a pass.
type resultSeries struct {
	ends     []journal.Date // the dates for which at can answer
	balances []Balance      // before the first period
	changes  []Movement     // dated at the end of their period
}

// at returns the balances that are not zero at the end of a period, in order.
func (s *resultSeries) at(end journal.Date) (sums []Balance, err error) {
	all := slices.Clone(s.balances)
	for i := range s.changes {
		if s.changes[i].Date <= end {
			all = append(all, s.changes[i].Balance)
		}
	}
	slices.SortFunc(all, compareBalances)
	for _, b := range all {
		if n := len(sums) - 1; n < 0 || compareBalances(sums[n], b) != 0 {
			sums = append(sums, b)
		} else if sums[n].Stored, err = sums[n].Stored.Add(b.Stored); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(sums, func(b Balance) bool { return b.Stored.Sign() == 0 }), nil
}

func compareBalances(a, b Balance) int {
	return cmp.Or(cmp.Compare(a.Account, b.Account), cmp.Compare(a.Currency, b.Currency))
}

// readSeries makes Results answer for the ends of some periods from a resultSeries. It does nothing
// for one or two periods, for a short log, if some entries are not held, if the source cannot sum
// the postings, or if the series would take too much memory. Results then reads each date by
// itself.
func (l *reportLedger) readSeries(periods []Column) error {
	if len(periods) <= 2 || l.First > 1 || l.At < l.EntriesMin {
		return nil
	}
	s, before, fits := &resultSeries{}, l.taken, l.fitting()
	for _, p := range periods {
		s.ends = append(s.ends, p.To)
	}
	kinds, complete, err := l.resultKinds(fits)
	if err == nil && complete {
		complete, err = s.readChanges(l, kinds, fits)
	}
	if err != nil || !complete {
		l.giveBack(l.taken - before)
		return err
	}
	// Read the balances before the first period, for the range of names that has all accounts of
	// income and expenses.
	scan := BalanceScan{Date: DayBefore(l.span.From)}
	if names := slices.Sorted(maps.Keys(kinds)); len(names) > 0 {
		scan.From, scan.To = names[0], Only(names[len(names)-1]).To
	}
	s.balances, err = l.readBalances(scan, IsResult)
	s.ends, l.series = append(s.ends, scan.Date), s
	return err
}

// fitting returns a function that counts the memory of a row with the given text. The function
// reports false once all such rows exceed a share of the query's memory.
func (l *reportLedger) fitting() func(text string) bool {
	before, bytesMax := l.taken, l.BytesMax/statementPartShare
	return func(text string) bool { return l.taken-before < bytesMax && l.keep(len(text)) == nil }
}

// resultKinds returns the accounts of income and expenses with their kinds. complete is false if
// they do not all fit in memory.
func (l *reportLedger) resultKinds(
	fits func(string) bool,
) (kinds map[string]journal.Kind, complete bool, _ error) {
	kinds, complete = map[string]journal.Kind{}, true
	err := l.Source.EachKind(func(account string, kind journal.Kind) {
		if IsResult(kind) && complete {
			kinds[account], complete = kind, fits(account)
		}
	})
	return kinds, complete, err
}

// readChanges sums the postings of the accounts in kinds by period. It reports false if the source
// cannot sum them, or the sums do not fit in memory.
func (s *resultSeries) readChanges(
	l *reportLedger, kinds map[string]journal.Kind, fits func(string) bool,
) (bool, error) {
	complete := true
	summed, err := l.Source.EachTurnover(TurnoverScan{
		From: DateText(l.span.From), To: DateText(l.span.To),
		Wants: func(account string) bool { return kinds[account] != 0 },
		// A posting is summed under the last day of its period.
		Period: func(date string) string {
			reaches := func(i int) bool { return s.ends[i].String() >= date }
			return s.ends[sort.Search(len(s.ends)-1, reaches)].String()
		},
	}, func(p *Posting, _ int64) error {
		complete = complete && fits(p.Account)
		if !complete {
			return nil
		}
		m, err := movementOf(p, kinds[p.Account])
		s.changes = append(s.changes, m)
		return err
	})
	return summed && complete, err
}
