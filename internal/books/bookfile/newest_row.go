package bookfile

import (
	"cmp"
	"slices"

	"juno"
)

// vetNewestRow questions a statement whose newest row has the balance that the rows before it give.
// No list has the labels of every language, and in "Nyitó 1000, Rent -400, Sale 250, Záró 850" only
// the amounts show that the ends are balances. The order of the file does not matter. If one row of
// a file without balances is unclear already, that row is compared with the older ones instead.
func (f *File) vetNewestRow() error {
	if f.Shape != Statement || len(f.order) == 0 || f.source != nil || f.has(roleBalance) ||
		slices.Contains(f.kinds, closingRow) || len(f.unclearRows) > 1 ||
		f.options.sumsAreMoney {
		return nil
	}
	var r row
	days, nets := make([]Date, f.rows.count()), make([]juno.Amount, f.rows.count())
	for _, i := range f.order {
		net, ok := f.netOf(i, &r)
		if !ok {
			return nil
		}
		days[i], nets[i] = f.date(&r), net
	}
	order := f.inOrderOfBalances(slices.Clone(f.order), days)
	slices.SortStableFunc(order, func(a, b int32) int { return cmp.Compare(days[a], days[b]) })
	at := len(order) - 1
	if len(f.unclearRows) == 1 {
		at = slices.Index(order, int32(f.unclearRows[0].at.row))
	}
	start, err := f.openingWithoutAmount()
	older, net := order[:max(at, 0)], nets[order[max(at, 0)]]
	for _, l := range f.lastLabels {
		if !l.Opening {
			start = running{base: l.Amount, known: true}
			older = slices.DeleteFunc(older, func(i int32) bool { return days[i] <= l.Date })
		}
	}
	sum, terms, repeated := start.base, len(older), false
	for _, i := range older {
		sum, repeated = plus(sum, nets[i]), repeated || nets[i].Equal(net)
	}
	if err != nil || at < 0 || net.Sign() == 0 || !sum.Equal(net) || len(f.lastLabels) > 1 {
		return err
	}
	if err := f.rows.read(int(order[at]), &r); err != nil {
		return err
	}
	d := f.unclearRowOf(&r, "the amount is the sum of all other rows, so the row may be their "+
		"total")
	d.settledBy = byBalances
	if start.known {
		d.cause = "the amount is the balance that the rows give, so the row may be the closing " +
			"balance"
		d.settledBy, d.checkable, terms = byLedger, true, terms+1
	}
	// Round amounts such as 20 + 30 = 50 fit by chance, as do a second deposit of 500 and a
	// repeated amount after a refund. They are evidence only with a text such as "Balance".
	named, _ := balanceName(d.text)
	chance := terms < 2 || terms == 2 && net.HasScale(0) || repeated && (terms == 2 || !start.known)
	switch {
	case len(f.unclearRows) == 1:
	case chance && (named == dataRow || !start.known):
		return nil
	case start.known && d.text == "" && f.options.balanceRows == "skip":
		f.kinds[r.index] = textRow
		f.order = slices.DeleteFunc(f.order, func(i int32) bool { return i == order[at] })
		f.note("line %d is not posted: --balance-rows skips it", r.line)
	default:
		f.unclearRows = append(f.unclearRows, d)
	}
	if !start.known && terms > 1 {
		err = f.rows.read(int(older[0]), &r)
		f.unclearRows[0].opening = new(f.unclearRowOf(&r, ""))
	}
	return err
}

// netOf reads a row into r, and returns the money that it moves. It returns false for a faulty row,
// which is reported together with the other faults when the entries are read.
func (f *File) netOf(index int32, r *row) (net juno.Amount, ok bool) {
	if f.rows.read(int(index), r) != nil {
		return net, false
	}
	m, err := f.movement(r)
	return m.net(), err == nil
}
