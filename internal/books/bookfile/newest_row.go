package bookfile

import (
	"cmp"
	"slices"

	"juno"
)

// vetNewestRow questions a statement without any known balance whose newest row is the sum of all
// others. No list has the labels of every language, and in "Nyitó 1000, Rent -400, Sale 250, Záró
// 850" only the amounts show that the ends are balances. The order of the file does not matter. If
// one row is unclear already, that row is compared with the older ones instead.
func (f *File) vetNewestRow() error {
	if f.Shape != Statement || len(f.order) < 3 || f.source != nil || f.has(roleBalance) ||
		len(f.lastLabels) > 0 || slices.Contains(f.kinds, openingRow) ||
		len(f.unclearRows) > 1 || f.options.balanceRows == "post" {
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
	if at < 2 {
		return nil
	}
	older, net := order[:at], nets[order[at]]
	var sum juno.Amount
	repeated := false
	for _, i := range older {
		sum, repeated = plus(sum, nets[i]), repeated || nets[i].Equal(net)
	}
	if net.Sign() == 0 || !sum.Equal(net) {
		return nil
	}
	if len(f.unclearRows) == 0 {
		// Round amounts such as 20 + 30 = 50 fit by chance, as does a repeated one after a refund.
		if len(older) == 2 && net.HasScale(0) || repeated {
			return nil
		}
		if err := f.rows.read(int(order[at]), &r); err != nil {
			return err
		}
		d := f.unclearRowOf(&r, "the amount is the sum of all other rows, so the row may be "+
			"their total")
		d.settledBy = byBalances
		f.unclearRows = append(f.unclearRows, d)
	}
	err := f.rows.read(int(older[0]), &r)
	f.unclearRows[0].opening = new(f.unclearRowOf(&r, ""))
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
