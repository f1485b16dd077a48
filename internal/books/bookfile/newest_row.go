package bookfile

import (
	"cmp"
	"slices"

	"juno"
)

// vetNewestRow questions a statement without any known balance whose newest row is the sum of all
// others. No list has the labels of every language, and in "Nyitó 1000, Rent -400, Sale 250, Záró
// 850" only the amounts show that the ends are balances. The order of the file does not matter.
func (f *File) vetNewestRow() error {
	if f.Shape != Statement || len(f.order) < 3 || f.source != nil || f.has(roleBalance) ||
		len(f.labels) > 0 || slices.Contains(f.kinds, openingRow) ||
		f.options.balanceRows == "post" {
		return nil
	}
	var r row
	days, sum := make([]Date, f.rows.count()), juno.Amount{}
	for _, i := range f.order {
		net, ok := f.netOf(i, &r)
		if !ok {
			return nil
		}
		days[i], sum = f.date(&r), plus(sum, net)
	}
	order := f.inOrderOfBalances(slices.Clone(f.order), days)
	slices.SortStableFunc(order, func(a, b int32) int { return cmp.Compare(days[a], days[b]) })
	others, newest := order[:len(order)-1], order[len(order)-1]
	net, _ := f.netOf(newest, &r)
	if net.Sign() == 0 || !sum.Equal(plus(net, net)) {
		return nil
	}
	d := f.unclearRowOf(&r, "the amount is the sum of all other rows, so the row may be their "+
		"total")
	// Round amounts such as 20 + 30 = 50 fit by chance, and so does a repeated one after a refund.
	if len(others) == 2 && net.HasScale(0) || slices.ContainsFunc(others, func(i int32) bool {
		other, _ := f.netOf(i, &r)
		return other.Equal(net)
	}) {
		return nil
	}
	if len(f.unclearRows) == 0 {
		d.settledBy = byBalances
		f.unclearRows = append(f.unclearRows, d)
	}
	err := f.rows.read(int(others[0]), &r)
	if only := &f.unclearRows[0]; len(f.unclearRows) == 1 && only.at.row == int(newest) {
		only.opening = new(f.unclearRowOf(&r, ""))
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
