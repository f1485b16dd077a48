package bookfile

import "slices"

// ignoredCurrencies returns the columns of currency codes that are not used.
func (f *File) ignoredCurrencies() (all []int) {
	for i, c := range f.columns {
		if c.role == roleNone && c.profile.holdsCurrencies() {
			all = append(all, i)
		}
	}
	return all
}

// adoptCurrency makes the only ignored column of currency codes the currency column, if nothing
// else names a currency.
func (f *File) adoptCurrency() error {
	// A column does not count if --columns ignores it, if it is named like the currency of another
	// amount, or if some rows lack it.
	found := slices.DeleteFunc(f.ignoredCurrencies(), func(i int) bool {
		c := &f.columns[i]
		return c.given || foreignStems.in(c.name) || feeStems.in(c.name) ||
			adjustmentStems.in(c.name) || c.profile.filled < len(f.order)-len(f.labels)
	})
	if len(found) != 1 || f.has(roleCurrency) {
		return nil
	}
	var r row
	if err := f.rows.read(int(f.order[0]), &r); err != nil {
		return err
	}
	// The first row shows whether anything else names a currency: if not, f.currency fails.
	if a, err := f.signedAmount(&r); err == nil {
		if _, err := f.currency(&r, a, roleCurrency); err != nil {
			f.columns[found[0]].role, f.at[roleCurrency] = roleCurrency, found[0]
			return f.findPlaces()
		}
	}
	return nil
}

// vetCurrencies refuses a file with an ignored column that may give an amount another currency.
func (f *File) vetCurrencies() error {
	for _, i := range f.ignoredCurrencies() {
		c := &f.columns[i]
		// A single running balance cannot follow amounts in several currencies. So if it fits, a
		// column that varies is not the currency of the amounts.
		varies := len(c.profile.values) != 1 || c.profile.filled < len(f.order)
		if !f.isUndecided(i) || foreignStems.in(c.name) || measureStems.in(c.name) ||
			varies && f.isBalanced() && len(f.chains) == 1 && len(f.order) > 1 {
			continue
		}
		if err := f.vetCurrency(i); err != nil {
			return err
		}
	}
	return nil
}

// vetCurrency refuses the first row in which the ignored column names a currency other than the
// row's, unless the file explains the difference.
func (f *File) vetCurrency(column int) error {
	name := f.columns[column].name
	// ofFee says that the column is named like the currency of a fee. settles says that it is named
	// like the currency in which the row was settled or billed, which is probably the account's.
	ofFee, settles := feeStems.in(name), adjustmentStems.in(name)
	var amounts []int // the ignored columns of amounts that the currency may belong to
	for i := range f.columns {
		if c := &f.columns[i]; c.role == roleNone && c.profile.holdsNumbers() &&
			(c.profile.cents || amountStems.in(c.name)) && !namesIdentifier(c.name) {
			amounts = append(amounts, i)
		}
	}
	return f.eachRow(func(r *row) error {
		unit := r.text(column)
		m, err := f.movement(r)
		// A faulty row is refused when its entry is built.
		if err != nil || isBlank(unit) || means(unit, m.currency) {
			return nil
		}
		// stated says that the file itself gives the currency of the row's amount.
		stated := r.raw(f.at[roleCurrency]) != "" || m.gross.unit != "" ||
			f.columns[m.gross.column].unit != ""
		// paired says that the row has an ignored amount to which the other currency can belong,
		// such as the original price of a purchase abroad. A tax or a copy of the row's amount does
		// not count as one, except in a journal or if the other currency is the one that --currency
		// names.
		paired := slices.ContainsFunc(amounts, func(i int) bool {
			a := f.ignoredAmount(r, i)
			return a.Sign() != 0 && (f.Shape == Journal || means(unit, f.options.currency) ||
				!a.Abs().Equal(m.gross.Abs()) && f.bearingOf(&f.columns[i]) != taxed)
		})
		switch {
		case ofFee && m.fee.Sign() != 0:
			return f.refuseIgnored(r.cell(column), "the fee would be posted in "+m.currency,
				f.roleFlag(f.at[roleFee], roleNone)+" and post the fees apart")
		// The other currency is harmless if it is of a fee that is zero, or of another amount, or
		// if the row states its own. A settlement currency overrides even a stated one, unless the
		// balances confirm the amounts.
		case ofFee, paired && !settles, stated && (!settles || f.isBalanced()):
			return nil
		}
		return f.refuseIgnored(r.cell(column), "the column is not used, and the row would be "+
			"posted in "+m.currency, f.roleFlag(column, roleCurrency),
			f.roleAnswer(column, roleCurrency))
	})
}
