package books

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/command/journal"
)

// reportLedger supplies the data for the financial statements of one report, and caches what
// several statements or periods need. Callers must not modify what it returns.
type reportLedger struct {
	*Reader
	currency string // the reporting currency
	span     Period // covers all postings that the report may ask for

	// byDate caches balances, and byDateBytes is the memory that they take.
	byDate      map[balancesKey][]Balance
	byDateBytes int64
	kinds       map[string]journal.Kind
	// The next four fields are nil until their first use.
	foreign     *[]Movement
	closing     *[]*closingEntry
	lostClosing *LostTag
	exchanging  *exchangeAccounts
	series      *resultSeries   // set by readSeries; may be nil
	warned      []*closingEntry // the closing entries that a warning has named
}

// balancesKey names a cached list: the balances at the end of a date, of all accounts or only of
// income and expenses.
type balancesKey struct {
	date        journal.Date
	onlyResults bool
}

func (r *Reader) ledger(span Period) *reportLedger {
	return &reportLedger{
		Reader: r, span: span, byDate: map[balancesKey][]Balance{},
		kinds: map[string]journal.Kind{},
	}
}

// reporter returns a reporter for the days of span. If rates is nil, it converts nothing.
func (r *Reader) reporter(span Period, rates *Rates) *Reporter {
	l := r.ledger(span)
	if rates != nil {
		l.currency = rates.Currency()
	}
	return &Reporter{ledger: l, Rates: rates}
}

// Balances returns the balances that are not zero at the end of a date, and none for the date 0.
func (l *reportLedger) Balances(date journal.Date) ([]Balance, error) {
	return l.remembered(balancesKey{date, false}, anyKind)
}

// Results is like Balances, but returns only the accounts of income and expenses, which are usually
// far fewer.
func (l *reportLedger) Results(date journal.Date) (results []Balance, _ error) {
	if l.series != nil && slices.Contains(l.series.ends, date) {
		return l.series.at(date)
	}
	all, known := l.byDate[balancesKey{date, false}]
	if !known {
		return l.remembered(balancesKey{date, true}, IsResult)
	}
	for _, b := range all {
		if IsResult(b.Kind) {
			results = append(results, b)
		}
	}
	return results, nil
}

// remembered returns the balances for a key from the cache, and reads them first if they are not
// there. wanted must select the kinds that the key stands for.
func (l *reportLedger) remembered(
	key balancesKey, wanted func(journal.Kind) bool,
) ([]Balance, error) {
	if _, known := l.byDate[key]; !known {
		before := l.taken
		all, err := l.readBalances(BalanceScan{Date: key.date}, wanted)
		if err != nil {
			return nil, err
		}
		l.byDate[key], l.byDateBytes = all, l.byDateBytes+l.taken-before
	}
	return l.byDate[key], nil
}

// forget drops the cached balances, and releases their memory.
func (l *reportLedger) forget() {
	clear(l.byDate)
	l.giveBack(l.byDateBytes)
	l.byDateBytes = 0
}

// kindOf returns the kind of an account, or 0 if it has none or does not exist.
func (l *reportLedger) kindOf(account string) (journal.Kind, error) {
	if kind, known := l.kinds[account]; known {
		return kind, nil
	}
	l.kinds[account] = 0
	rows, err := l.Source.Accounts(AccountScan{Name: account, NoUpdated: true})
	err = ForEach(rows, err, func(a *Account) error {
		l.kinds[account] = kindNamed(a.Kind)
		return nil
	})
	return l.kinds[account], cmp.Or(err, l.keep(len(account)))
}

// movement returns what a posting adds to its balance, and takes memory for it.
func (l *reportLedger) movement(p *Posting) (Movement, error) {
	kind, errKind := l.kindOf(strings.Clone(p.Account))
	m, err := movementOf(p, kind)
	return m, cmp.Or(errKind, err, l.keep(len(m.Account)))
}

func movementOf(p *Posting, kind journal.Kind) (m Movement, err error) {
	// The texts are copied, so that they do not keep a buffer of the log in memory.
	m.Account, m.Currency, m.Stored = strings.Clone(p.Account), strings.Clone(p.Currency), p.Amount
	if p.Side == 'D' {
		m.Stored = m.Stored.Neg()
	}
	m.Kind = kind
	m.Date, err = journal.ParseDate(p.Date)
	return m, err
}

// eachPosting calls use for the span's postings to the given accounts; the name "" stands for all
// accounts. Postings whose entries are not held are replaced by their sums, which come for all
// accounts.
func (l *reportLedger) eachPosting(accounts []string, use func(*Posting) error) error {
	if err := l.eachLost(use); err != nil {
		return err
	}
	return l.eachHeld(accounts, use)
}

// eachSum is like eachPosting for all accounts, but may pass sums in place of postings. It suits a
// caller that only adds up each side of each balance.
func (l *reportLedger) eachSum(use func(*Posting) error) error {
	if err := l.eachLost(use); err != nil {
		return err
	}
	t := TurnoverScan{From: DateText(l.span.From), To: DateText(l.span.To)}
	// The whole span is summed as one period.
	t.Period = func(string) string { return t.To }
	summed, err := l.Source.EachTurnover(t, func(p *Posting, _ int64) error { return use(p) })
	if summed || err != nil {
		return err
	}
	return l.eachHeld([]string{""}, use)
}

// eachLost calls use with a debit and a credit for each balance and date of the span that has
// postings whose entries are not held. Their amounts are the sums of those postings.
func (l *reportLedger) eachLost(use func(*Posting) error) error {
	sums, err := l.Source.LostAfter(BalanceScan{Date: DayBefore(l.span.From)})
	return ForEach(sums, err, func(s *Sums) error {
		if !l.span.Covers(s.Date) {
			return nil
		}
		debit := Posting{Account: s.Account, Currency: s.Currency, Date: s.Date.String()}
		credit := debit
		debit.Side, debit.Amount, credit.Side, credit.Amount = 'D', s.Debits, 'C', s.Credits
		return cmp.Or(use(&debit), use(&credit))
	})
}

// eachHeld calls use for the span's postings in the entries that are held, account by account.
func (l *reportLedger) eachHeld(accounts []string, use func(*Posting) error) (err error) {
	for i := 0; i < len(accounts) && err == nil; i++ {
		postings, failed := l.Source.Postings(PostingScan{
			Range: Range{From: 1, To: l.At + 1}, Account: accounts[i],
			DateFrom: DateText(l.span.From), DateTo: DateText(l.span.To),
		})
		err = ForEach(postings, failed, use)
	}
	return err
}

// Foreign returns the postings of a period that are not in the reporting currency, summed by
// balance and date, in order of date.
func (l *reportLedger) Foreign(p Period) ([]Movement, error) {
	if l.foreign == nil {
		all, err := l.readForeign()
		if err != nil {
			return nil, err
		}
		l.foreign = &all
	}
	from := func(day journal.Date) int {
		i, _ := slices.BinarySearchFunc(*l.foreign, day,
			func(m Movement, d journal.Date) int { return cmp.Compare(m.Date, d) })
		return i
	}
	// Dates are compared as numbers, so p.To+1 bounds the period even if it is no valid date.
	return (*l.foreign)[from(p.From):from(p.To+1)], nil
}

// readForeign sums the postings of the span in other currencies by balance and date.
func (l *reportLedger) readForeign() (all []Movement, _ error) {
	accounts, err := l.exchangeAccounts()
	if err != nil || len(accounts.foreign) == 0 {
		return nil, err
	}
	type key struct{ account, currency, date string }
	places := map[key]int{}
	err = l.eachPosting(accounts.foreign, func(p *Posting) (err error) {
		if p.Currency == l.currency {
			return nil
		}
		switch i, known := places[key{p.Account, p.Currency, p.Date}]; {
		case !known:
			m, err := l.movement(p)
			places[key{m.Account, m.Currency, m.Date.String()}], all = len(all), append(all, m)
			return err
		case p.Side == 'D':
			all[i].Stored, err = all[i].Stored.Sub(p.Amount)
		default:
			all[i].Stored, err = all[i].Stored.Add(p.Amount)
		}
		return err
	})
	slices.SortStableFunc(all, func(a, b Movement) int { return cmp.Compare(a.Date, b.Date) })
	return all, err
}

// exchangeAccounts are the accounts whose postings a converted report reads: the accounts with
// other currencies than the reporting currency, and the conversion accounts.
type exchangeAccounts struct {
	// foreign lists the accounts that have had postings in other currencies. If there are more than
	// accountScansMax, it is the single name "", which stands for all accounts.
	foreign    []string
	conversion map[string]bool
}

// exchangeAccounts scans all accounts on its first call, and caches the result.
func (l *reportLedger) exchangeAccounts() (*exchangeAccounts, error) {
	if l.exchanging != nil {
		return l.exchanging, nil
	}
	all := &exchangeAccounts{conversion: map[string]bool{}}
	rows, err := l.Source.Accounts(AccountScan{NoEmpty: true, NoUpdated: true})
	err = ForEach(rows, err, func(a *Account) error {
		if a.Currency != "" && a.Currency != l.currency && len(all.foreign) <= accountScansMax &&
			!slices.Contains(all.foreign, a.Name) {
			all.foreign = append(all.foreign, strings.Clone(a.Name))
		}
		if !IsConversion(Balance{Account: a.Name, Kind: kindNamed(a.Kind)}) {
			return nil
		}
		all.conversion[strings.Clone(a.Name)] = true
		return l.keep(len(a.Name))
	})
	if err != nil {
		return nil, err
	}
	if len(all.foreign) > accountScansMax {
		all.foreign = []string{""}
	}
	l.exchanging = all
	return all, nil
}
