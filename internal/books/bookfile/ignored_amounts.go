package bookfile

import (
	"fmt"
	"slices"
	"strings"

	"juno"
)

// bearing says how the numbers in an ignored column relate to the amount of their row. The values
// are ordered: with taxed and all later ones, the numbers may mean that the account moved another
// amount.
type bearing uint8

const (
	unrelated   bearing = iota // a rate, a quantity, an original amount
	included                   // a part of the amount, such as shipping
	taxed                      // a tax, or an amount with or without it
	adjusting                  // a refund, a conversion
	charged                    // a fee
	rival                      // another amount of the row
	unexplained                // only its cells look like money
)

// namesIdentifier reports whether name belongs to a column of ids, dates or rates. A whole word for
// money outweighs an identifier's stem inside another word, such as "count" in "Account fee".
func namesIdentifier(name string) bool {
	money := []stems{adjustmentStems, discountStems, taxStems, feeStems, amountStems}
	return identifierStems.hasWordOf(name) || identifierStems.in(name) &&
		!slices.ContainsFunc(money, func(s stems) bool { return s.hasWordOf(name) })
}

// mainColumn returns the column whose name says what kind of amounts the rows have.
func (f *File) mainColumn() *column {
	return &f.columns[max(f.at[f.mainAmount()], f.at[roleDebit], f.at[roleCredit])]
}

// bearingOf classifies an ignored column of numbers by its name, or else by the form of its cells.
// The order of the cases matters: "Fee rate", for example, is a rate and not a fee.
func (f *File) bearingOf(c *column) bearing {
	switch {
	case namesIdentifier(c.name):
		return unrelated
	// A discount changes the amount only if that is a list price, as "Gross" or "Subtotal" is.
	case adjustmentStems.in(c.name), discountStems.in(c.name) && listStems.in(f.mainColumn().name):
		return adjusting
	case foreignStems.in(c.name) && feeStems.hasWordOf(c.name) && !f.has(roleFee):
		return charged // if the file has a fee column, this is that fee in another currency
	case foreignStems.in(c.name), measureStems.in(c.name), c.named.role == roleBalance:
		return unrelated
	case taxStems.in(c.name):
		return taxed
	case feeStems.in(c.name), c.named.role == roleFee:
		return charged
	case partStems.in(c.name):
		return included
	case amountStems.in(c.name), isMoney(c.named.role):
		return rival
	case c.profile.cents && !c.profile.fine:
		return unexplained
	}
	return unrelated
}

// numbers holds the state of one ignored column of numbers while it is compared with the rows.
type numbers struct {
	column     int
	bearing    bearing
	refund     bool   // the column is named like a refund
	cell       amount // the column's cell in the current row
	suspectRow *int   // the first row whose amount the column may change, or nil

	// last is the cell of the row before. rises and falls count the rows in which the column moves
	// by the row's amount, as a running balance does, and other counts the rest. A row is not
	// counted if its amount is zero, or if cell or last is absent.
	last                amount
	rises, falls, other int
}

// amountVetting compares the ignored numbers of each row with its amount.
type amountVetting struct {
	*File
	all        []*numbers
	currencies []int // the ignored columns of currency codes
	// beforeTax says that the amount column is named net, and so may exclude a tax. afterFees says
	// that it is named net or total, or that the file has a net column, so that any fee is
	// accounted for. chosen says that --columns chose that column.
	beforeTax, afterFees, chosen bool
	unsigned                     bool        // no amount has a sign, and --unmarked is not given
	trades                       bool        // rows are trades, whose amount is what was settled
	lastSize                     juno.Amount // the absolute amount of the row before
}

// vetAmounts looks for an ignored column that may change an amount. It sets f.Ambiguity for a
// statement, adds a note for a journal, and refuses a payment list.
func (f *File) vetAmounts() error {
	if f.isBalanced() {
		return nil
	}
	main := f.mainColumn()
	v := amountVetting{
		File: f, currencies: f.ignoredCurrencies(), chosen: main.given,
		beforeTax: netStems.in(main.name) && !f.has(roleFee),
		afterFees: netStems.in(main.name) || totalStems.in(main.name) || f.has(roleNet),
		unsigned:  f.isUnsigned() && f.options.unmarked == "",
	}
	for i := range f.columns {
		c := &f.columns[i]
		v.trades = v.trades || tradeStems.in(c.name)
		// A column of tags is used, and an unnamed column beyond a list in --columns is left out on
		// purpose.
		if f.isUndecided(i) && c.profile.holdsNumbers() && c.tagging == noTags &&
			(c.name != "" || !f.options.positional()) {
			v.all = append(v.all, &numbers{
				column: i, bearing: f.bearingOf(c), refund: refundStems.in(c.name),
			})
		}
	}
	// The rows are read only if some column may change an amount, or if the amounts have no signs,
	// because any column of numbers may then be a balance that reveals their directions.
	if !v.unsigned && !slices.ContainsFunc(v.all, func(n *numbers) bool {
		return n.bearing >= taxed
	}) || len(v.all) == 0 {
		return nil
	}
	if err := f.eachRow(v.compare); err != nil {
		return err
	}
	return v.verdict()
}

// writtenAmount reads a cell of an ignored column, which may have either decimal mark.
func (f *File) writtenAmount(r *row, column int) amount {
	a := amount{column: column}
	n, ok := lexMoney(r.raw(column))
	if !ok {
		return a
	}
	// The mark of the file's amounts is tried first, and then the other one.
	mark := f.columns[f.money[0]].numbers.mark
	if !n.fits(mark) {
		mark = point + comma - mark
	}
	if value, ok := n.value(mark); ok {
		a.Amount, a.unit, a.present = value, n.unit, true
	}
	return a
}

// ignoredAmount is like writtenAmount, but also converts the number from the file's unit. A number
// that cannot be converted is absent.
func (f *File) ignoredAmount(r *row, column int) amount {
	a := f.writtenAmount(r, column)
	scaled, err := f.inCurrency(r, a)
	if err != nil {
		return amount{column: column}
	}
	a.Amount = scaled
	return a
}

// compare reads the ignored numbers of r, and records r as the suspect row of each column that may
// change its amount and has no such row yet.
func (v *amountVetting) compare(r *row) error {
	m, err := v.movement(r)
	if err != nil && v.Shape != Journal { // a posting can have the currency of its entry
		return err
	}
	size := m.gross.Abs()
	// parts adds up the smaller numbers that may be items of the amount, such as subtotal and tax.
	var parts juno.Amount
	for _, n := range v.all {
		n.cell = v.ignoredAmount(r, n.column)
		if !n.cell.present && v.isScaled() { // such as a fee in dollars beside cents
			n.cell = v.writtenAmount(r, n.column)
		}
		n.follow(m.net().Abs(), v.lastSize)
		if part := n.cell.Abs(); part.Cmp(size) < 0 && n.bearing != unrelated &&
			n.bearing != adjusting && n.bearing != charged {
			parts = plus(parts, part)
		}
	}
	v.lastSize = m.net().Abs()
	for _, n := range v.all {
		if n.suspectRow == nil && n.cell.Sign() != 0 && v.mayChange(r, &m, n, parts.Equal(size)) {
			n.suspectRow = new(r.index)
		}
	}
	return nil
}

// follow counts whether the column has moved from the row before by the amount of this row (size)
// or of that row (lastSize). Both count, because either row may be the later one.
func (n *numbers) follow(size, lastSize juno.Amount) {
	switch step := minus(n.cell.Amount, n.last.Amount); {
	case !n.cell.present || !n.last.present || size.Sign() == 0:
	case step.Sign() == 0 || !step.Abs().Equal(size) && !step.Abs().Equal(lastSize):
		n.other++
	case step.Sign() > 0:
		n.rises++
	default:
		n.falls++
	}
	n.last = n.cell
}

// idDigitsMin is the number of digits from which a whole number is taken for an id.
const idDigitsMin = 9

// mayChange reports whether n's cell suggests that the amount of its row is not what the account
// moved. itemized says that the smaller numbers of the row add up to that amount. If the user chose
// the amount column (v.chosen), most other columns no longer call it into question.
func (v *amountVetting) mayChange(r *row, m *movement, n *numbers, itemized bool) bool {
	size, gross := n.cell.Abs(), m.gross.Abs()
	// repeats says that the cell has the same size as the row's amount, with or without its fee.
	repeats := size.Equal(gross) || size.Equal(m.net().Abs())
	switch {
	// The column is harmless by its name. A journal's entries balance, so only a second amount
	// matters there.
	case n.bearing < taxed, v.Shape == Journal && n.bearing != rival:
		return false
	// A long whole number is an id.
	case !v.columns[n.column].profile.cents && wholeDigits(r.text(n.column)) >= idDigitsMin:
		return false
	// A refund is harmless only in a row that is itself that refund: it goes out, and has the same
	// size.
	case n.refund:
		return m.gross.Sign() > 0 || !repeats
	// A copy of the amount matters only if it shows a direction that the amount lacks.
	case repeats && n.bearing != charged:
		out := n.cell.Sign() < 0 || v.columns[n.column].named.role == roleDebit
		return v.unsigned && out && m.gross.Sign() > 0
	// The cell repeats the fee, which is posted.
	case size.Equal(m.fee.Abs()):
		return false
	case v.Shape == Journal:
		return !v.chosen
	}
	switch n.bearing {
	// A tax is normally part of the amount, unless that is named net or is the smaller number.
	case taxed:
		return !v.chosen && (v.beforeTax || size.Cmp(gross) > 0)
	// A fee is already accounted for in a net amount, a total or the amount of a trade.
	case charged:
		return !v.afterFees && !v.trades && !repeats
	case adjusting:
		return !v.chosen
	}
	// Any other number is suspect unless it is an item of the amount, a second amount beside a
	// chosen column or a trade, or in another currency.
	return !(itemized && size.Cmp(gross) < 0 || (v.chosen || v.trades) && n.bearing == rival ||
		v.isForeign(r, m, n))
}

// isForeign reports whether n's cell is in another currency than the account's, so that it may be
// the same amount converted.
func (v *amountVetting) isForeign(r *row, m *movement, n *numbers) bool {
	units := []string{n.cell.unit, v.columns[n.column].unit}
	for _, i := range v.currencies {
		units = append(units, r.text(i))
	}
	return slices.ContainsFunc(units, func(unit string) bool {
		return unit != "" && !means(unit, m.currency) && !means(unit, v.options.currency)
	})
}

// means reports whether a code or a symbol can stand for a currency.
func means(unit, code string) bool {
	key := unitKey(unit)
	return code != "" && (key == code || slices.Contains(symbols()[key], code))
}

// verdict reports the column that most likely changes an amount, if there is one.
func (v *amountVetting) verdict() error {
	slices.SortStableFunc(v.all, func(a, b *numbers) int { // the most telling column first
		rank := [...]int{adjusting: 4, rival: 3, charged: 2, taxed: 1, unexplained: 0}
		return rank[b.bearing] - rank[a.bearing]
	})
	for _, n := range v.all {
		// A column that mostly moves by the rows' amounts is a running balance, and changes no
		// amount, unless its name relates it to the amount. But if it moves both ways while no
		// amount has a sign, the directions are missing.
		balance := n.rises+n.falls > n.other && (n.bearing == unrelated || n.bearing == unexplained)
		switch {
		case balance && v.unsigned && n.rises > 0 && n.falls > 0 && n.other == 0 &&
			v.columns[n.column].profile.cents:
			return v.refuseIgnored(Cell{int(v.order[0]), n.column}, "no amount has a sign, but "+
				"this column rises and falls by them as a balance does",
				"the column of the directions with "+v.ColumnsFlag("NAME=direction"))
		case n.suspectRow == nil || balance:
		case v.Shape == Journal: // its entries balance, so they are right in their currency
			v.note("%s differs from the posted amount, and is dropped; if it is the account's own "+
				"quantity, give %s with its currency and --conversion-account",
				v.columnName(n.column), v.amountFlags(n.column))
			return nil
		default:
			ambiguity := v.refuseIgnored(Cell{*n.suspectRow, n.column},
				"the column is not used, but may change the amount", v.remedy(n),
				v.uses(n)...)
			if v.Shape != Statement {
				return ambiguity
			}
			v.recordAmbiguity(ambiguity)
		}
	}
	return nil
}

// remedy returns the advice on how to put n's column to use, for the error of verdict.
func (v *amountVetting) remedy(n *numbers) string {
	const report = "a processor's balance report, which has a row for each movement"
	counts := v.amountFlags(n.column) + " if it is what the account moved"
	own, _ := v.Unit()
	if unit := unitNamedBy(v.columns[n.column].name); unit != "" && own == WholeUnit &&
		n.bearing != rival && n.bearing != adjusting {
		return fmt.Sprintf("%s --unit %s if it is a fee and all amounts have that unit",
			v.roleFlag(n.column, roleFee), unit)
	}
	switch n.bearing {
	case charged:
		return v.roleFlag(n.column, roleFee) + " if it is charged besides"
	case taxed:
		return "the column with the tax included as " + v.ColumnsFlag("NAME=amount")
	case unexplained:
		return fmt.Sprintf("its role, such as %s", v.roleFlag(n.column, roleFee))
	case adjusting:
		if n.refund {
			return report
		}
		return counts + ", or " + report
	}
	return counts
}

// uses returns the answer that puts n's column to use, unless that needs more than a role.
func (v *amountVetting) uses(n *numbers) []string {
	to := map[bearing]role{charged: roleFee, unexplained: roleFee, rival: roleAmount}[n.bearing]
	if to == roleNone || unitNamedBy(v.columns[n.column].name) != "" {
		return nil
	}
	return []string{v.roleAnswer(n.column, to)}
}

// feeRowsApart is how many rows away from a payment its fee's own row is looked for.
const feeRowsApart = 8

// findFeeRows finds the fees that are in the fee column of one row and also have a row of their
// own, so that they are not posted twice.
func (f *File) findFeeRows() error {
	// The search is needless if a net column checks the fees, or if the balances confirm that each
	// fee is paid on top of its amount.
	if f.Shape != Statement || !f.has(roleFee) || f.has(roleNet) ||
		!f.feeIncluded && f.isBalanced() {
		return nil
	}
	// near is one of the last rows. Its text is set only if the row can be a fee: it goes out, and
	// has no fee itself.
	type near struct {
		index    int
		id, text string
		date     Date
		movement
	}
	var window []near
	f.feeRows, f.feesElsewhere = map[int]bool{}, map[int]bool{}
	return f.eachRow(func(r *row) error {
		m, err := f.movement(r)
		this := near{r.index, r.text(f.idColumn()), "", f.date(r), m}
		if m.fee.Sign() == 0 && m.gross.Sign() < 0 {
			this.text = strings.Join(r.cells, " ")
		}
		for i := len(window) - 1; i >= 0 && err == nil; i-- {
			// Either of the two rows can be the payment, which is the one with a fee in its fee
			// column.
			paid, fee := &this, &window[i]
			if paid.fee.Sign() == 0 {
				paid, fee = fee, paid
			}
			if fee.text == "" || !fee.gross.Neg().Equal(paid.fee) ||
				fee.currency != paid.currency ||
				f.feeRows[fee.index] || f.feesElsewhere[paid.index] {
				continue
			}
			// Equal amounts are not enough. The fee's row must name the payment's id, or be of the
			// same day and be called a fee.
			linked := paid.id != "" && (paid.id == fee.id ||
				!allDigits(paid.id) && strings.Contains(fee.text, paid.id))
			if !linked && (paid.date != fee.date || !feeStems.in(fee.text)) {
				continue
			}
			// If the amounts do not include the fee, the file does not show whether it was paid
			// once or twice, so the user must say.
			if !f.feeIncluded && !f.columns[f.at[roleFee]].given {
				return askUndecided(f.Errorf(Cell{paid.index, f.at[roleFee]},
					"a row nearby is this fee too: give %s if it was paid once, or %s if twice",
					f.roleFlag(f.at[roleFee], roleNone), f.roleFlag(f.at[roleFee], roleFee)),
					f.roleAnswer(f.at[roleFee], roleNone), f.roleAnswer(f.at[roleFee], roleFee))
			}
			// If the amounts exclude the fee, the user has said that it was paid twice, and nothing
			// is marked.
			f.feeRows[fee.index], f.feesElsewhere[paid.index] = f.feeIncluded, f.feeIncluded
		}
		if len(window) == feeRowsApart {
			window = slices.Delete(window, 0, 1)
		}
		window = append(window, this)
		return err
	})
}
