package books

import (
	"cmp"
	"math/big"
	"slices"

	"juno/internal/command/journal"
)

// Movement is what postings of one accounting date have added to a balance.
type Movement struct {
	Balance
	Date journal.Date
}

// Reporter computes financial statements.
type Reporter struct {
	ledger *reportLedger
	Rates  *Rates // nil: each currency has its own lines

	pairing *pairing            // nil until the conversions are read
	margins map[Period]*big.Rat // caches margin; created with pairing
}

// BalanceSheet returns the balance sheet at the end of year.To. Its sections are assets,
// liabilities, equity, retained earnings (income less expenses), the exchange difference if there
// are rates, accounts without a kind, and the sum of all but the assets. That sum equals the assets
// unless the reader is limited to some accounts. If year.From is not 0, the result of that period
// is shown apart from the retained earnings. With rates, year.From must not be 0.
func (r *Reporter) BalanceSheet(year Period) ([]Line, error) {
	balances := r.sheet
	if r.Rates != nil {
		balances = r.convertedSheet
	}
	var t report
	t.balances, t.err = balances(year)
	t.section(journal.Asset)
	t.section(journal.Liability)
	t.section(journal.Equity)
	// The second argument of sum is true for a line with an amount that no section lists, and false
	// for a total of other lines.
	t.sum(retainedEarnings, true, journal.Income, journal.Expense)
	t.sum(yearEarnings, true, kindYear)
	t.sum(exchangeDifference, true, kindExchange)
	t.section(0)
	t.sum(liabilitiesEquity, false, journal.Liability, journal.Equity, journal.Income,
		journal.Expense, kindYear, kindExchange, 0)
	return t.lines, t.err
}

// IncomeStatement returns the income and the expenses of a period without closing entries, and
// their difference.
func (r *Reporter) IncomeStatement(p Period) ([]Line, error) {
	balances := r.income
	if r.Rates != nil {
		balances = r.convertedIncome
	}
	var t report
	t.balances, t.err = balances(p)
	t.section(journal.Income)
	t.section(journal.Expense)
	t.sum(exchangeDifference, true, kindExchange)
	t.sum(netIncome, false, journal.Income, journal.Expense, kindExchange)
	return t.lines, t.err
}

// sheet returns the balances of a balance sheet without conversion. It moves the result of the year
// from the retained earnings to kindYear.
func (r *Reporter) sheet(year Period) ([]Balance, error) {
	all, err := r.ledger.Balances(year.To)
	if year.From == 0 || err != nil {
		return all, err
	}
	results, err := r.income(year)
	all = slices.Clip(all)
	for _, b := range results {
		// The second amount takes the result out of the retained earnings, which are the sum of the
		// kinds Income and Expense.
		all = append(all, Balance{"", b.Currency, kindYear, b.Stored},
			Balance{"", b.Currency, journal.Income, b.Stored.Neg()})
	}
	return all, err
}

// income returns amounts that add up to the income and the expenses of a period, without closing
// entries and without conversion.
func (r *Reporter) income(p Period) ([]Balance, error) {
	all, errChanges := r.ledger.resultChanges(p)
	closing, err := r.reopened(p, isResult)
	for _, m := range closing {
		all = append(all, m.Balance)
	}
	return all, cmp.Or(errChanges, err)
}

// changes returns amounts that add up to the change of each balance in a period: the balances at
// its end, and the negated balances of the day before it.
func changes(p Period, balances func(journal.Date) ([]Balance, error)) ([]Balance, error) {
	before, err := balances(p.eve())
	if err != nil {
		return nil, err
	}
	after, err := balances(p.To)
	all := slices.Clone(after)
	for _, b := range before {
		b.Stored = b.Stored.Neg()
		all = append(all, b)
	}
	return all, err
}

// reopened returns the negated movements of a period's closing entries, on the accounts for which
// the function of is true. Adding them undoes the closing.
func (r *Reporter) reopened(p Period, of func(Balance) bool) (all []Movement, _ error) {
	closing, err := r.ledger.Closing(p)
	for _, m := range closing {
		if of(m.Balance) && p.Covers(m.Date) {
			m.Stored = m.Stored.Neg()
			all = append(all, m)
		}
	}
	return all, err
}
