package bookfile

import (
	"cmp"
	"slices"

	"juno"
)

// movement is the money of one row. In a statement, a positive gross amount comes in. In the other
// shapes it is a debit.
type movement struct {
	gross    amount      // before the fee; positive is a debit, or money that comes in
	fee      juno.Amount // positive is a cost
	currency string
}

func (m *movement) net() juno.Amount { return minus(m.gross.Amount, m.fee) }

// movement reads the money columns of a row.
func (f *File) movement(r *row) (m movement, err error) {
	if m.gross, err = f.signedAmount(r); err != nil {
		return m, err
	}
	if f.Shape != Journal && (f.has(roleFee) || f.has(roleNet)) {
		if err := f.readFee(r, &m); err != nil {
			return m, err
		}
	}
	m.currency, err = f.currency(r, m.gross, roleCurrency)
	return m, err
}

// signedAmount reads an amount from its one column, or from a debit and a credit column.
func (f *File) signedAmount(r *row) (amount, error) {
	a, err := f.directedAmount(r, f.mainAmount())
	if err != nil {
		return a, err
	}
	// If the file also has an amount column, the two must agree. The debit and credit columns give
	// the value, because their sign is certain, and the amount column may still give the currency.
	if f.has(roleDebit) || f.has(roleCredit) {
		sided, err := f.sidedAmount(r)
		switch {
		case err != nil:
			return a, err
		case a.present && sided.present && !f.agree(a, sided):
			return a, f.fault(r, a.column, "the amount is not that of the debit and credit columns")
		case sided.present && a.unit != "":
			a.Amount = sided.Amount
		case sided.present || a.column == noColumn:
			a = sided
		}
	}
	if !a.present && !f.mayLackAmount(r) {
		return a, f.fault(r, a.column, "the amount is missing")
	}
	return a, nil
}

// mayLackAmount reports whether a row without an amount means zero. Journals leave both sides of a
// zero posting empty, and their entries must balance anyway; spreadsheets show zero as a dash.
func (f *File) mayLackAmount(r *row) bool {
	return f.Shape == Journal && f.has(roleDebit) || f.isNotice(r) ||
		r.raw(f.at[f.mainAmount()]) != "" || r.raw(f.at[roleDebit]) != "" ||
		r.raw(f.at[roleCredit]) != ""
}

// isNotice reports whether a row of a statement with debit and credit columns has no amount at all,
// such as "Your interest rate has changed". With a single column, the amount is more likely lost.
func (f *File) isNotice(r *row) bool {
	return f.Shape == Statement && f.has(roleDebit) && f.has(roleCredit) &&
		!slices.ContainsFunc(f.money, func(i int) bool {
			return i != f.at[roleBalance] && r.raw(i) != ""
		})
}

// skipNotices leaves out the rows without an amount. Until this step they count as zero, so that
// their running balances are checked like any other.
func (f *File) skipNotices() error {
	if f.Shape != Statement || !f.has(roleDebit) {
		return nil
	}
	err := f.eachRow(func(r *row) error {
		if f.isNotice(r) {
			f.skip(r, "it has no amount")
		}
		return nil
	})
	f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	for i := range f.chains {
		if c := &f.chains[i]; len(f.order) == 0 {
			c.through = cmp.Or(c.last.Date, c.firstDay)
		}
	}
	return err
}

// agree reports whether a, the cell of the amount column, agrees with sided, the amount from the
// debit and credit columns. Accounting programs sign the amount by the kind of the account, so in a
// journal only the absolute values can be compared.
func (f *File) agree(a, sided amount) bool {
	if f.Shape == Statement && f.columns[a.column].numbers.signed() {
		return a.Equal(sided.Amount)
	}
	return a.Abs().Equal(sided.Abs())
}

// directedAmount reads the amount of a role, and applies the direction column and --negate. The
// direction gives the sign if the column of the amounts has no signs. Otherwise the two must agree,
// unless --negate is given.
func (f *File) directedAmount(r *row, of role) (amount, error) {
	a, err := f.amount(r, of)
	if err == nil && a.Sign() != 0 && f.has(roleDirection) {
		s := f.direction(r.text(f.at[roleDirection]))
		signed := f.columns[a.column].numbers.signed()
		switch {
		case s == noSide && !signed:
			err = f.fault(r, f.at[roleDirection], "not a direction, such as debit or credit: "+
				"give its meaning with --directions")
		case s != noSide && signed && f.lowers(s) != (a.Sign() < 0) && !f.options.negate:
			err = f.fault(r, a.column, "the sign contradicts the direction %.20q: ignore one of "+
				"them with --columns, or give --negate if every sign is reversed",
				r.text(f.at[roleDirection]))
		case !signed && f.lowers(s):
			a.Amount = a.Neg()
		}
	}
	if f.options.negate {
		a.Amount = a.Neg()
	}
	return a, err
}

// sidedAmount reads the debit and the credit column as one signed amount.
func (f *File) sidedAmount(r *row) (amount, error) {
	total := amount{column: max(f.at[roleDebit], f.at[roleCredit])}
	for s, of := range [...]role{debitSide: roleDebit, creditSide: roleCredit} {
		if side(s) == noSide {
			continue
		}
		a, err := f.amount(r, of)
		if err != nil {
			return a, err
		}
		if !a.present {
			continue
		}
		// Some files repeat the side as a sign. Otherwise a negative amount is a correction;
		// --minus overrides that guess. lowers says that this column's amounts must come out
		// negative: the debits of a statement, or the credits of any other file.
		c := &f.columns[a.column].numbers
		switch lowers := f.lowers(side(s)); {
		case c.sides[s] > 0: // the column has suffixes such as DR, which f.amount has applied
		case f.options.minus == minusOut: // the cell has its final sign
		case f.options.minus != "":
			if f.options.minus == minusIgnored {
				a.Amount = a.Abs()
			}
			if lowers {
				a.Amount = a.Neg()
			}
		// This column is mostly written with a minus already, so its cells keep their signs.
		// Outside a statement, that is assumed only if it has no positive cell and the debits have
		// no negative one.
		case lowers && c.negative > c.positive && (f.Shape == Statement || c.positive == 0 &&
			f.has(roleDebit) && f.columns[f.at[roleDebit]].numbers.negative == 0):
		case lowers:
			a.Amount = a.Neg()
		}
		// Errors about the row's amount name the side that is not zero.
		if a.Sign() != 0 || !total.present {
			total.column, total.unit = a.column, a.unit
		}
		total.Amount, total.present = plus(total.Amount, a.Amount), true
	}
	if f.options.negate {
		total.Amount = total.Neg()
	}
	return total, nil
}

// readFee sets m.fee. On entry m.gross holds the main amount column; readFee adds the fee to it if
// that column is net of the fee.
func (f *File) readFee(r *row, m *movement) error {
	fee, err := f.amount(r, roleFee)
	if err != nil {
		return err
	}
	// Fees are mostly costs, whichever sign the file gives them.
	if m.fee = fee.Amount; fee.present {
		if c := &f.columns[fee.column].numbers; c.negative+c.sides[debitSide] > c.positive {
			m.fee = fee.Neg()
		}
	}
	if m.gross.column == f.at[roleNet] || f.feeIncluded && !f.has(roleNet) {
		m.gross.Amount = plus(m.gross.Amount, m.fee)
		return nil
	}
	// With a net column too, the fee is the difference, and the fee column only checks its size.
	net, err := f.directedAmount(r, roleNet)
	if err != nil || !net.present {
		return err
	}
	if m.fee = minus(m.gross.Amount, net.Amount); !m.fee.Abs().Equal(fee.Abs()) {
		if !f.has(roleFee) {
			return f.fault(r, net.column, "the net amount differs from the gross amount and there "+
				"is no fee column: say with --columns which one is the amount")
		}
		return f.fault(r, net.column, "the net amount is not the gross amount %s less the fee %s",
			m.gross.Amount, fee.Abs())
	}
	return nil
}
