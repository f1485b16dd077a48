package bookfile

import (
	"cmp"
	"slices"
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
	for _, u := range t.unclear {
		fault := f.Errorf(Cell{u.index, noColumn}, "%s; %s", u.cause, postOrSkip)
		switch {
		case f.options.balanceRows == "skip":
			f.kinds[u.index] = textRow
			f.note("line %d is not posted: --balance-rows skips it", u.line)
		case t.names[u.index] >= maybeTotal || slices.Contains(f.kinds, totalRow) ||
			f.has(roleBalance) && !isChecked(u.index):
			return fault
		default:
			f.unlessBalanced = cmp.Or(f.unlessBalanced, fault)
		}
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

const postOrSkip = "give --balance-rows post if it is a transaction, or --balance-rows skip"

// noteChecked adds a check to the list that Interpretation shows.
func (f *File) noteChecked(what string) {
	if !slices.Contains(f.checked, what) {
		f.checked = append(f.checked, what)
	}
}

// lastRowsMax is how many rows of totals can follow a table: its debits, its credits and its
// balance.
const lastRowsMax = 3
