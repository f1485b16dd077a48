package bookfile

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
)

// tallyKey says which cells a tally adds up: the cells of one money column in one currency, in
// either the posted or the skipped rows. A skipped row is a row of data that is not posted, such as
// a pending payment. A total may include such rows or not.
type tallyKey struct {
	column   int
	currency string // as written
	skipped  bool
}

// tally holds the sum of the amounts that come in, and the sum of the amounts that go out, which is
// negative. ins and outs count those amounts, apart from zeros.
type tally struct {
	in, out   juno.Amount
	ins, outs int
}

func (x tally) plus(y tally) tally {
	if y.ins > 0 {
		x.in, x.ins = plus(x.in, y.in), x.ins+y.ins
	}
	if y.outs > 0 {
		x.out, x.outs = plus(x.out, y.out), x.outs+y.outs
	}
	return x
}

func (x tally) sum() juno.Amount { return plus(x.in, x.out) }

// cellTally is the tally of a single cell.
type cellTally struct {
	key tallyKey
	tally
}

type tallies map[tallyKey]*tally

func (t tallies) add(cells ...cellTally) {
	for _, c := range cells {
		if old := t[c.key]; old != nil {
			*old = old.plus(c.tally)
		} else {
			c.key.currency = strings.Clone(c.key.currency)
			t[c.key] = new(c.tally)
		}
	}
}

// with returns new tallies that have the sums of both t and other.
func (t tallies) with(other tallies) tallies {
	both := tallies{}
	for _, part := range [...]tallies{t, other} {
		for key, x := range part {
			both.add(cellTally{key, *x})
		}
	}
	return both
}

// checkTotals checks the rows that state a total. Each must equal the sum of the rows since the
// previous total, as a subtotal does, or else the sum of all rows above it. A total above the first
// row must be the total of the whole file.
func (f *File) checkTotals() error {
	if !slices.Contains(f.kinds, totalRow) {
		return nil
	}
	// section has the sums since the last total, and whole the sums of the finished sections. above
	// lists the totals that precede all rows, which are checked last.
	section, whole := tallies{}, tallies{}
	var above []int32
	var cells []cellTally
	check := func(r *row) error { return f.withSkipRemedy(r, f.checkTotal(r, whole)) }
	err := f.rows.each(f.first, func(r *row) (err error) {
		switch kind := f.kinds[r.index]; {
		case kind == dataRow || kind == skippedRow:
			cells = f.tallyRow(r, cells[:0])
			section.add(cells...)
		case kind == totalRow && len(section)+len(whole) == 0:
			above = append(above, int32(r.index))
		case kind == totalRow:
			whole = whole.with(section)
			if f.checkTotal(r, section) != nil {
				err = check(r)
			}
			clear(section)
		}
		return err
	})
	if err != nil {
		return err
	}
	whole = whole.with(section)
	f.noteChecked("totals")
	return f.rows.eachOf(above, check)
}

// withSkipRemedy completes the error of a wrong total, if --balance-rows skip may be what has made
// the row a total.
func (f *File) withSkipRemedy(r *row, err error) error {
	if f.options.balanceRows == "skip" {
		return f.askUndated(r, err)
	}
	return err
}

// tallyRow appends the amounts of a row, apart from its balance, to into.
func (f *File) tallyRow(r *row, into []cellTally) []cellTally {
	for _, column := range f.money {
		a, err := f.amountAt(r, column, column)
		if err != nil || column == f.at[roleBalance] {
			continue // only a skipped row can have a cell that is no number
		}
		// An amount goes out if it has a minus, or if the direction column says so. That column
		// does not apply to a fee.
		var x tally
		switch {
		case a.Sign() == 0:
		case a.Sign() < 0:
			x = tally{out: a.Amount, outs: 1}
		case f.has(roleDirection) && column != f.at[roleFee] &&
			f.lowers(f.direction(r.text(f.at[roleDirection]))):
			x = tally{out: a.Neg(), outs: 1}
		default:
			x = tally{in: a.Amount, ins: 1}
		}
		key := tallyKey{column, r.text(f.at[roleCurrency]), f.kinds[r.index] == skippedRow}
		into = append(into, cellTally{key, x})
	}
	return into
}

// checkTotal is compareTotal for a row whose label says whether it may be the total of one side.
func (f *File) checkTotal(r *row, of tallies) error {
	// "Total debits" is the sum of one side, and "Total" is not.
	oneSide := slices.ContainsFunc(r.cells, func(cell string) bool {
		return len(words(cell)) > 1 &&
			(labelKind([]string{cell}) == totalRow || namesTotal([]string{cell}))
	})
	return f.compareTotal(r, f.money, of, oneSide)
}

// compareTotal returns an error unless each amount of r in some columns, apart from its balance, is
// the sum of its column in of, with or without the skipped rows. With oneSide, the sum of only the
// incoming or only the outgoing amounts fits too.
func (f *File) compareTotal(r *row, columns []int, of tallies, oneSide bool) error {
	currency := r.text(f.at[roleCurrency])
	if !isUnit(currency) {
		currency = ""
	}
	for _, column := range columns {
		if column == f.at[roleBalance] || !strings.ContainsAny(r.text(column), "0123456789") {
			continue
		}
		stated, err := f.amountAt(r, column, column)
		if err != nil {
			return err
		}
		var posted, all tally
		byCurrency := map[string]juno.Amount{}
		for key, x := range of {
			if key.column == column &&
				(currency == "" || strings.EqualFold(key.currency, currency)) {
				all = all.plus(*x)
				if !key.skipped {
					posted = posted.plus(*x)
					unit := strings.ToUpper(key.currency)
					byCurrency[unit] = plus(byCurrency[unit], x.sum())
				}
			}
		}
		if !f.isTotalOf(stated, posted, oneSide) && !f.isTotalOf(stated, all, oneSide) {
			return f.fault(r, column, "wrong total: the rows add up to %s", spellSums(byCurrency))
		}
	}
	return nil
}

// spellSums lists the sums of several currencies, such as "700 JPY and 1.50 USD". A single sum
// needs no currency.
func spellSums(byCurrency map[string]juno.Amount) string {
	var all []string
	for _, currency := range slices.Sorted(maps.Keys(byCurrency)) {
		if len(byCurrency) == 1 {
			return Money(byCurrency[currency], "")
		}
		all = append(all, Money(byCurrency[currency], currency))
	}
	return cmp.Or(strings.Join(all, " and "), "0")
}

// isTotalOf reports whether stated is a total of t. oneSide is as in compareTotal.
func (f *File) isTotalOf(stated amount, t tally, oneSide bool) bool {
	sum, size := t.sum(), stated.Abs()
	switch {
	// Outside the main amount column, such as in a column of fees, the sign does not count. A
	// table of read_csv has no main column.
	case !f.options.inSQL && stated.column != f.at[f.mainAmount()] && size.Equal(sum.Abs()):
		return true
	// With a direction column the sign does not count either. The total may then also add up the
	// amounts as they are written, so that 5 in and 3 out give 8.
	case f.has(roleDirection) && (size.Equal(minus(t.in, t.out)) || size.Equal(sum.Abs())):
		return true
	}
	return stated.Equal(sum) || oneSide && (size.Equal(t.in) || size.Equal(t.out.Abs()))
}
