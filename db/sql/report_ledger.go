package sql

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/vector"
	"juno/internal/command/journal"
)

// reportLedger is the books.Ledger of one report. It reads nothing twice, unless it is told to
// forget.
type reportLedger struct {
	*report
	currency string       // the reporting currency
	span     books.Period // of all postings that the report may ask for

	byDate      map[balancesKey][]books.Balance
	byDateBytes int64
	kinds       map[string]journal.Kind
	foreign     *[]books.Movement // nil until they are read
	closing     *[]*closingEntry  // likewise
	lostClosing *books.LostTag    // likewise
	exchanging  *exchangeAccounts // likewise
	series      *resultSeries     // may be nil
	doubted     []*closingEntry   // that a warning names
}

type balancesKey struct {
	date        journal.Date
	onlyResults bool
}

func (r *report) ledger(span books.Period) *reportLedger {
	return &reportLedger{
		report: r, span: span, byDate: map[balancesKey][]books.Balance{},
		kinds: map[string]journal.Kind{},
	}
}

// reporter returns the reporter of some days, in the currency that the n-th argument names.
func (r *report) reporter(span books.Period, n int) (*books.Reporter, error) {
	rates, err := r.rates(n)
	l := r.ledger(span)
	if rates != nil {
		l.currency = rates.Currency()
	}
	return &books.Reporter{Ledger: l, Rates: rates}, err
}

// forEach calls use for each row of a cursor that was opened with an error, and closes it.
func forEach[R any](rows Cursor[R], err error, use func(*R) error) error {
	if err != nil {
		return err
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		if row == nil || err != nil {
			return err
		}
		if err := use(row); err != nil {
			return err
		}
	}
}

// rates returns the rates to the currency that the n-th argument names, nil if that is NULL.
func (r *report) rates(n int) (rates *books.Rates, _ error) {
	code := r.arguments[n].text
	if !r.arguments[n].given {
		return nil, nil
	}
	currencies, err := r.view.Currencies()
	err = forEach(currencies, err, func(c *CurrencyRow) error {
		if c.Name == code && c.Scale < 0 {
			rates = books.NewRates(code, juno.MinorScaleMax)
		} else if c.Name == code {
			rates = books.NewRates(code, int(c.Scale))
		}
		return nil
	})
	if err != nil || rates == nil {
		return nil, cmp.Or[error](err, refuseAs("22023", "SELECT name FROM currencies",
			"no currency '%.40s' to report in", code))
	}
	prices, err := r.books.Prices()
	return rates, forEach(prices, err, func(p *books.Price) error {
		if rates.Add(p.Price) {
			return r.keep(0)
		}
		return nil
	})
}

// advised adds to the error of a missing rate the command that sets it.
func advised(err error) error {
	if e, missing := errors.AsType[*books.MissingRateError](err); missing {
		return refuseAs("22023", fmt.Sprintf("an operator sets it with Price %s %s RATE %s", e.Date,
			e.Currency, e.Quote), "%v", e)
	}
	return err
}

// Balances implements books.Ledger.
func (l *reportLedger) Balances(date journal.Date) ([]books.Balance, error) {
	return l.remembered(balancesKey{date, false}, anyKind)
}

// Results implements books.Ledger.
func (l *reportLedger) Results(date journal.Date) (results []books.Balance, _ error) {
	if l.series != nil && slices.Contains(l.series.ends, date) {
		return l.series.at(date)
	}
	all, known := l.byDate[balancesKey{date, false}]
	if !known {
		return l.remembered(balancesKey{date, true}, books.IsResult)
	}
	for _, b := range all {
		if books.IsResult(b.Kind) {
			results = append(results, b)
		}
	}
	return results, nil
}

func (l *reportLedger) remembered(
	key balancesKey, wanted func(journal.Kind) bool,
) ([]books.Balance, error) {
	if _, known := l.byDate[key]; !known {
		before := l.taken
		all, err := l.readBalances(books.BalanceScan{Date: key.date}, wanted)
		if err != nil {
			return nil, err
		}
		l.byDate[key], l.byDateBytes = all, l.byDateBytes+l.taken-before
	}
	return l.byDate[key], nil
}

// forget gives back the memory of the balances.
func (l *reportLedger) forget() {
	clear(l.byDate)
	l.giveBack(l.byDateBytes)
	l.byDateBytes = 0
}

// kindOf returns the kind of an account.
func (l *reportLedger) kindOf(account string) (journal.Kind, error) {
	if kind, known := l.kinds[account]; known {
		return kind, nil
	}
	l.kinds[account] = 0
	rows, err := l.view.Accounts(AccountScan{Name: account, NoOwner: true, NoUpdated: true})
	err = forEach(rows, err, func(a *AccountRow) error {
		l.kinds[account] = kindNamed(a.Kind)
		return nil
	})
	return l.kinds[account], cmp.Or(err, l.keep(len(account)))
}

// movement returns what a posting adds to its balance, and takes memory for it.
func (l *reportLedger) movement(p *PostingRow) (books.Movement, error) {
	kind, errKind := l.kindOf(strings.Clone(p.Account))
	m, err := movementOf(p, kind)
	return m, cmp.Or(errKind, err, l.keep(len(m.Account)))
}

func movementOf(p *PostingRow, kind journal.Kind) (m books.Movement, err error) {
	// Copies, which keep no part of the log in memory.
	m.Account, m.Currency, m.Stored = strings.Clone(p.Account), strings.Clone(p.Currency), p.Amount
	if p.Side == 'D' {
		m.Stored = m.Stored.Neg()
	}
	m.Kind = kind
	m.Date, err = journal.ParseDate(p.Date)
	return m, err
}

// eachPosting calls use for the postings of the span to some accounts; "" stands for all. Sums come
// in place of the postings whose entries are not held, whatever their accounts.
func (l *reportLedger) eachPosting(accounts []string, use func(*PostingRow) error) error {
	if err := l.eachLost(use); err != nil {
		return err
	}
	return l.eachHeld(accounts, use)
}

// eachSum is eachPosting of all accounts for a reader that only adds up each side of each balance.
func (l *reportLedger) eachSum(use func(*PostingRow) error) error {
	if err := l.eachLost(use); err != nil {
		return err
	}
	t := vector.Turnovers{From: dateText(l.span.From), To: dateText(l.span.To)}
	t.Period = func(string) string { return t.To }
	summed, err := l.eachTurnover(t, func(p *PostingRow, _ int64) error { return use(p) })
	if summed || err != nil {
		return err
	}
	return l.eachHeld([]string{""}, use)
}

func (l *reportLedger) eachLost(use func(*PostingRow) error) error {
	sums, err := l.books.LostAfter(books.BalanceScan{Date: books.DayBefore(l.span.From)})
	return forEach(sums, err, func(s *books.Sums) error {
		if !l.span.Covers(s.Date) {
			return nil
		}
		debit := PostingRow{Account: s.Account, Currency: s.Currency, Date: s.Date.String()}
		credit := debit
		debit.Side, debit.Amount, credit.Side, credit.Amount = 'D', s.Debits, 'C', s.Credits
		return cmp.Or(use(&debit), use(&credit))
	})
}

func (l *reportLedger) eachHeld(accounts []string, use func(*PostingRow) error) (err error) {
	for i := 0; i < len(accounts) && err == nil; i++ {
		postings, failed := l.view.Postings(PostingScan{
			Range: Range{From: 1, To: l.at + 1}, NoBalance: true, Account: accounts[i],
			DateFrom: dateText(l.span.From), DateTo: dateText(l.span.To),
		})
		err = forEach(postings, failed, use)
	}
	return err
}

// Foreign implements books.Ledger.
func (l *reportLedger) Foreign(p books.Period) ([]books.Movement, error) {
	if l.foreign == nil {
		all, err := l.readForeign()
		if err != nil {
			return nil, err
		}
		l.foreign = &all
	}
	from := func(day journal.Date) int {
		i, _ := slices.BinarySearchFunc(*l.foreign, day,
			func(m books.Movement, d journal.Date) int { return cmp.Compare(m.Date, d) })
		return i
	}
	return (*l.foreign)[from(p.From):from(p.To+1)], nil
}

// readForeign sums the postings of the span in other currencies by balance and date.
func (l *reportLedger) readForeign() (all []books.Movement, _ error) {
	accounts, err := l.exchangeAccounts()
	if err != nil || len(accounts.foreign) == 0 {
		return nil, err
	}
	type key struct{ account, currency, date string }
	places := map[key]int{}
	err = l.eachPosting(accounts.foreign, func(p *PostingRow) (err error) {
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
	slices.SortStableFunc(all, func(a, b books.Movement) int { return cmp.Compare(a.Date, b.Date) })
	return all, err
}

// exchangeAccounts are the accounts whose postings a converted report reads.
type exchangeAccounts struct {
	// foreign have had postings in other currencies. One empty name stands for many.
	foreign    []string
	conversion map[string]bool
}

func (l *reportLedger) exchangeAccounts() (*exchangeAccounts, error) {
	if l.exchanging != nil {
		return l.exchanging, nil
	}
	all := &exchangeAccounts{conversion: map[string]bool{}}
	rows, err := l.view.Accounts(AccountScan{NoEmpty: true, NoOwner: true, NoUpdated: true})
	err = forEach(rows, err, func(a *AccountRow) error {
		if a.Currency != "" && a.Currency != l.currency && len(all.foreign) <= accountScansMax &&
			!slices.Contains(all.foreign, a.Name) {
			all.foreign = append(all.foreign, strings.Clone(a.Name))
		}
		if !books.IsConversion(books.Balance{Account: a.Name, Kind: kindNamed(a.Kind)}) {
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
