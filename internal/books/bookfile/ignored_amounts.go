package bookfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// bearing is how the numbers of an ignored column bear on the amount of their row.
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

// namesIdentifier reports the name of a column of ids, dates or rates. A whole word for money
// outweighs a stem that hides in another word, as "count" does in "Account fee".
func namesIdentifier(name string) bool {
	money := []stems{adjustmentStems, discountStems, taxStems, feeStems, amountStems}
	return identifierStems.hasWordOf(name) || identifierStems.in(name) &&
		!slices.ContainsFunc(money, func(s stems) bool { return s.hasWordOf(name) })
}

// mainColumn returns the column whose name says what kind of amounts the rows have.
func (f *File) mainColumn() *column {
	return &f.columns[max(f.at[f.mainAmount()], f.at[roleDebit], f.at[roleCredit])]
}

func (f *File) bearingOf(c *column) bearing {
	switch {
	case namesIdentifier(c.name):
		return unrelated
	case adjustmentStems.in(c.name), discountStems.in(c.name) && listStems.in(f.mainColumn().name):
		return adjusting
	case foreignStems.in(c.name) && feeStems.hasWordOf(c.name) && !f.has(roleFee):
		return charged // beside another fee, it is that fee in another currency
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

// numbers is an ignored column of numbers, while it is compared with the rows.
type numbers struct {
	column  int
	bearing bearing
	refund  bool
	cell    amount // of the current row
	doubt   *int   // the first row whose amount it may change

	// How often it moves by the amounts as a running balance does, and how often not.
	last                amount
	rises, falls, other int
}

// amountVetting compares the ignored numbers of each row with its amount.
type amountVetting struct {
	*File
	all        []*numbers
	currencies []int // ignored columns
	// What the name of the amount column says, and whether a flag chose it.
	beforeTax, afterFees, chosen bool
	unsigned                     bool
	trades                       bool // the amount of a trade is what was settled
	lastSize                     juno.Amount
}

// vetAmounts refuses a file with an ignored column that may change an amount, or sets its Doubt.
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
		if f.isUndecided(i) && c.profile.holdsNumbers() && c.tagging == noTags &&
			(c.name != "" || !f.options.positional()) {
			v.all = append(v.all, &numbers{
				column: i, bearing: f.bearingOf(c), refund: refundStems.in(c.name),
			})
		}
	}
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
	mark := f.columns[f.money[0]].numbers.mark
	if !n.fits(mark) {
		mark = point + comma - mark
	}
	if value, ok := n.value(mark); ok {
		a.Amount, a.unit, a.present = value, n.unit, true
	}
	return a
}

// ignoredAmount converts it from the unit of the file. A number that does not fit is absent.
func (f *File) ignoredAmount(r *row, column int) amount {
	a := f.writtenAmount(r, column)
	scaled, err := f.inCurrency(r, a)
	if err != nil {
		return amount{column: column}
	}
	a.Amount = scaled
	return a
}

func (v *amountVetting) compare(r *row) error {
	m, err := v.movement(r)
	if err != nil && v.Shape != Journal { // a posting can have the currency of its entry
		return err
	}
	size := m.gross.Abs()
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
		if n.doubt == nil && n.cell.Sign() != 0 && v.mayChange(r, &m, n, parts.Equal(size)) {
			n.doubt = new(r.index)
		}
	}
	return nil
}

// follow compares a cell with the one above. Either row may be the later one.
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

// idDigitsMin is the length from which a whole number is an id.
const idDigitsMin = 9

// mayChange reports whether a cell casts doubt on the amount of its row. itemized says that the
// smaller numbers of the row add up to it.
func (v *amountVetting) mayChange(r *row, m *movement, n *numbers, itemized bool) bool {
	size, gross := n.cell.Abs(), m.gross.Abs()
	repeats := size.Equal(gross) || size.Equal(m.net().Abs())
	switch {
	case n.bearing < taxed, v.Shape == Journal && n.bearing != rival:
		return false
	case !v.columns[n.column].profile.cents && wholeDigits(r.text(n.column)) >= idDigitsMin:
		return false
	case n.refund:
		return m.gross.Sign() > 0 || !repeats
	case repeats && n.bearing != charged:
		out := n.cell.Sign() < 0 || v.columns[n.column].named.role == roleDebit
		return v.unsigned && out && m.gross.Sign() > 0
	case size.Equal(m.fee.Abs()):
		return false
	case v.Shape == Journal:
		return !v.chosen
	}
	switch n.bearing {
	case taxed:
		return !v.chosen && (v.beforeTax || size.Cmp(gross) > 0)
	case charged:
		return !v.afterFees && !v.trades && !repeats
	case adjusting:
		return !v.chosen
	}
	return !(itemized && size.Cmp(gross) < 0 || (v.chosen || v.trades) && n.bearing == rival ||
		v.isForeign(r, m, n))
}

// isForeign reports a cell that is the amount of its row in another currency than the account's.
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
	return code != "" && (key == code || slices.Contains(symbols[key], code))
}

func (v *amountVetting) verdict() error {
	slices.SortStableFunc(v.all, func(a, b *numbers) int { // the most telling column first
		rank := [...]int{adjusting: 4, rival: 3, charged: 2, taxed: 1, unexplained: 0}
		return rank[b.bearing] - rank[a.bearing]
	})
	for _, n := range v.all {
		balance := n.rises+n.falls > n.other && (n.bearing == unrelated || n.bearing == unexplained)
		switch {
		case balance && v.unsigned && n.rises > 0 && n.falls > 0 && n.other == 0 &&
			v.columns[n.column].profile.cents:
			return v.refuseIgnored(Cell{int(v.order[0]), n.column}, "no amount has a sign, but "+
				"this column rises and falls by them as a balance does",
				"the column of the directions with --columns NAME=direction")
		case n.doubt == nil || balance:
		case v.Shape == Journal: // its entries balance, so they are right in their currency
			v.note("%s differs from the posted amount, and is dropped; if it is the account's own "+
				"quantity, give %s with its currency and --conversion-account",
				v.columnName(n.column), v.amountFlags(n.column))
			return nil
		default:
			doubt := v.refuseIgnored(Cell{*n.doubt, n.column}, "the column is not used, but may "+
				"change the amount", v.remedy(n))
			if v.Shape != Statement {
				return doubt
			}
			v.Doubt = cmp.Or(v.Doubt, doubt)
		}
	}
	return nil
}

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
		return "the column with the tax included as --columns NAME=amount"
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

// feeRowsApart is how far the row of a fee is looked for.
const feeRowsApart = 8

// findFeeRows finds the fees that stand in the fee column and have a row of their own too.
func (f *File) findFeeRows() error {
	if f.Shape != Statement || !f.has(roleFee) || f.has(roleNet) ||
		!f.feeIncluded && f.isBalanced() {
		return nil
	}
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
			paid, fee := &this, &window[i]
			if paid.fee.Sign() == 0 {
				paid, fee = fee, paid
			}
			if fee.text == "" || !fee.gross.Neg().Equal(paid.fee) ||
				fee.currency != paid.currency ||
				f.feeRows[fee.index] || f.feesElsewhere[paid.index] {
				continue
			}
			linked := paid.id != "" && (paid.id == fee.id ||
				!allDigits(paid.id) && strings.Contains(fee.text, paid.id))
			if !linked && (paid.date != fee.date || !feeStems.in(fee.text)) {
				continue
			}
			if !f.feeIncluded && !f.columns[f.at[roleFee]].given {
				return f.Errorf(Cell{paid.index, f.at[roleFee]}, "a row nearby is this fee too: "+
					"give %s if it was paid once, or %s if twice",
					f.roleFlag(f.at[roleFee], roleNone), f.roleFlag(f.at[roleFee], roleFee))
			}
			f.feeRows[fee.index], f.feesElsewhere[paid.index] = f.feeIncluded, f.feeIncluded
		}
		if len(window) == feeRowsApart {
			window = slices.Delete(window, 0, 1)
		}
		window = append(window, this)
		return err
	})
}
