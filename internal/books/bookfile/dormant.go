package bookfile

import "slices"

// adoptDormantBalances starts the chains of a table that has no transactions from its dated opening
// and closing balances. A month without movements thus opens an account, or is compared with the
// books, like any other.
func (f *File) adoptDormantBalances() error {
	rows, err := f.datedBalanceRows()
	if err != nil || len(rows) == 0 {
		return err
	}
	// No row of data has decided the order of the dates.
	for _, r := range rows {
		if d, ok := f.dates.lex(r.raw(f.at[roleDate])); ok {
			f.dates.survey(d, r.index)
		}
	}
	if err := f.decideDates(); err != nil {
		return err
	}
	for _, r := range rows {
		b, _ := f.balanceOfRow(&r)
		cell := amount{column: max(f.at[roleBalance], f.money[0]), unit: b.Currency}
		currency, err := f.currency(&r, cell, roleCurrency)
		if err != nil {
			return err
		}
		account := f.ownAccount(&r)
		at := f.chainOf(account, currency)
		if at < 0 {
			f.chains = append(f.chains, chain{
				account: account, currency: currency, first: r.index, firstDay: b.Date,
				opening: b.Amount, known: true, derived: true, through: b.Date, last: b,
			})
			continue
		}
		c := &f.chains[at]
		if !c.opening.Equal(b.Amount) {
			return f.Errorf(Cell{r.index, noColumn}, "the balance changes by %s, but the file has "+
				"no transactions: download it again", Money(minus(b.Amount, c.opening), currency))
		}
		if b.Date > c.through {
			c.last = b
		}
		c.firstDay, c.through, c.derived = min(c.firstDay, b.Date), max(c.through, b.Date), false
	}
	return nil
}

// datedBalanceRows returns the rows that state a booked opening or closing balance with its date.
func (f *File) datedBalanceRows() (rows []row, err error) {
	names := map[rowKind]wordSet{openingRow: openingWords, closingRow: closingWords}
	err = f.rows.eachOf(f.rowsOf(openingRow, closingRow), func(r *row) error {
		b, ok := f.balanceOfRow(r)
		if ok && b.Date != 0 && namesBookedBalance(r.cells, names[f.kinds[r.index]]) {
			rows = append(rows, row{index: r.index, line: r.line, cells: slices.Clone(r.cells)})
		}
		return nil
	})
	return rows, err
}
