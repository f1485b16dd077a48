package bookfile

import (
	"slices"
	"strings"
)

// settleDatedTotals finds the rows of a statement that have a date but are totals, and excludes
// them from the rows to post. It leaves the rows that are named like a balance to settleLabels.
func (f *File) settleDatedTotals() error {
	if f.Shape != Statement || len(f.order) < 2 || f.source != nil {
		return nil
	}
	t := newTotalSearch(f)
	columns := slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]})
	// first and last are the first and the last row with a running balance.
	first, last := len(f.kinds), noRow
	err := f.eachRow(func(r *row) error {
		name := noTotal
		for _, i := range columns {
			label := totalLabelOf(r.text(i))
			name = max(name, label.name)
			if label.group != "" {
				name = max(name, unnamedTotal)
			}
		}
		if _, labelled := f.labels[r.index]; labelled {
			return nil
		}
		if name != noTotal {
			t.names[r.index] = name
		}
		if name < maybeTotal {
			t.lastPlain[r.text(f.at[roleCurrency])] = r.index
		}
		if !isBlank(r.raw(f.at[roleBalance])) {
			first, last = min(first, r.index), r.index
		}
		return nil
	})
	// Running balances check the rows between them, so a search could find no total there that
	// lacks a label.
	isChecked := func(index int) bool { return first <= index && index <= last }
	if err != nil || len(t.names) == 0 && !slices.Contains(f.kinds, totalRow) &&
		isChecked(int(f.order[0])) && isChecked(int(f.order[len(f.order)-1])) {
		return err
	}
	for _, i := range slices.Backward(f.order) {
		if _, labelled := f.labels[int(i)]; !labelled && len(t.tail) < lastRowsMax {
			t.tail = slices.Insert(t.tail, 0, int(i))
		}
	}
	if err := t.run(); err != nil {
		return err
	}
	if err := t.settleUnclear(isChecked); err != nil {
		return err
	}
	// checkTotals must not compare these rows again, because it knows only undated totals.
	for _, r := range t.totals {
		f.kinds[r.index] = textRow
		f.note("line %d is not posted: it is the total of the rows", r.line)
		f.noteChecked("totals")
	}
	f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	return nil
}

// settleUnclear adds the rows that may be totals as well as transactions to f.unclearRows.
// isChecked reports whether running balances check a row.
//
// --balance-rows skip does not decide about a row with an ordinary text. The option may stand in a
// rules file, and in some later statement a payment equals a sum by chance.
func (t *totalSearch) settleUnclear(isChecked func(index int) bool) error {
	var r row
	for _, u := range t.unclear {
		if err := t.rows.read(u.index, &r); err != nil {
			return err
		}
		d, named := t.unclearRowOf(&r, u.cause), t.names[u.index] >= maybeTotal
		if t.kinds[u.index] == skippedRow {
			continue
		}
		if t.options.balanceRows == "skip" && (named || d.text == "") {
			t.kinds[u.index] = textRow
			t.note("line %d is not posted: --balance-rows skips it", u.line)
			continue
		}
		if !named && !slices.Contains(t.kinds, totalRow) &&
			(!t.has(roleBalance) || isChecked(u.index)) {
			d.settledBy = byBalances
		}
		t.unclearRows = append(t.unclearRows, d)
	}
	return nil
}

// unclearRowOf describes an unclear row. Its text is the cell that is most like the name of a
// total, or else the first cell that describes the row.
func (f *File) unclearRowOf(r *row, cause string) unclearRow {
	text := ""
	for _, i := range slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]}) {
		if cell := r.raw(i); text == "" || totalLabelOf(cell).name > totalLabelOf(text).name {
			text = cell
		}
	}
	return unclearRow{at: r.cell(noColumn), line: r.line, text: strings.Clone(text), cause: cause}
}

// noteChecked adds a check to the list that Interpretation shows.
func (f *File) noteChecked(what string) {
	if !slices.Contains(f.checked, what) {
		f.checked = append(f.checked, what)
	}
}

// lastRowsMax is how many rows of totals can follow a table: its debits, its credits and its
// balance.
const lastRowsMax = 3
