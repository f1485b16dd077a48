package books

import (
	"cmp"

	"juno/internal/command/journal"
)

// BalanceSheet returns the balance sheet at the end of date, and gives its warnings to the host.
// start is the first day of the fiscal year, or 0. rates may be nil. A converted sheet needs a
// fiscal year, so with rates a start of 0 means 1 January. See [Reporter.BalanceSheet].
func (r *Reader) BalanceSheet(start, date journal.Date, rates *Rates) ([]Line, error) {
	reporter := r.reporter(Period{To: date}, rates)
	if start == 0 && rates != nil {
		start = YearTo(date).From
	}
	year := Period{From: start, To: date}
	inputs := func(_ Period, currency string) Inputs {
		return SheetInputs(year, currency)
	}
	if err := r.warnOfRestated(reporter, inputs, Period{To: date}); err != nil {
		return nil, err
	}
	if err := r.warnOfConversions(reporter, year); err != nil {
		return nil, err
	}
	return reporter.BalanceSheet(year)
}

// IncomeStatement returns the income statement of a period, and gives its warnings to the host.
// rates may be nil. See [Reporter.IncomeStatement].
func (r *Reader) IncomeStatement(p Period, rates *Rates) ([]Line, error) {
	reporter := r.reporter(p, rates)
	// The argument false selects the warnings of an income statement, and not of a balance sheet.
	if err := r.warnOfColumns(reporter, []Column{{Period: p}}, false); err != nil {
		return nil, err
	}
	return reporter.IncomeStatement(p)
}

// ConversionRows returns the exchanges in the converted income statement of a period, and the open
// sides.
func (r *Reader) ConversionRows(p Period, rates *Rates) ([]ConversionRow, error) {
	reporter := r.reporter(p, rates)
	// Compute the income statement only for its error: it fails for a missing price, whereas the
	// pairing would silently leave that side out.
	if _, err := reporter.IncomeStatement(p); err != nil {
		return nil, err
	}
	accounts, err := reporter.ledger.exchangeAccounts()
	// Pairing reads only the entries that are held, so the other side of an exchange may be
	// missing.
	if err == nil && len(accounts.conversion) > 0 && r.First > 1 {
		err = r.Host.Lack()
	}
	if err == nil {
		err = r.warnOfRestated(reporter, IncomeInputs, p)
	}
	if err != nil {
		return nil, err
	}
	rows, errRows := reporter.Exchanges(p)
	unmarked, err := reporter.UnmarkedConversions(p)
	return append(rows, unmarked...), cmp.Or(errRows, err, r.keep(len(rows)*reportRowBytes))
}
