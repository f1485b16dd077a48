package bookfile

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
	names := map[rowKind]map[string]bool{openingRow: openingWords, closingRow: closingWords}
	for i, kind := range f.kinds {
		if names[kind] == nil {
			continue
		}
		var r row
		if err := f.rows.read(i, &r); err != nil {
			return nil, err
		}
		b, ok := f.balanceOfRow(&r)
		if ok && b.Date != 0 && namesBookedBalance(r.cells, names[kind]) {
			rows = append(rows, r)
		}
	}
	return rows, nil
}
