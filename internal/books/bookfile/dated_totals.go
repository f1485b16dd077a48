package bookfile

import (
	"slices"

	"juno"
)

// settleDatedTotals finds the rows of a statement that have a date but are totals, and excludes
// them from the rows to post. It leaves the rows that are named like a balance to settleLabels.
func (f *File) settleDatedTotals() error {
	if f.Shape != Statement || len(f.order) < 2 || f.source != nil {
		return nil
	}
	t := newTotalSearch(f)
	columns := slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]})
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
		t.tail = append(t.tail[:0], r.index)
		return nil
	})
	if err != nil || len(t.names) == 0 && !slices.Contains(f.kinds, totalRow) {
		return err
	}
	if err := t.run(); err != nil {
		return err
	}
	for _, u := range t.unclear {
		if f.options.balanceRows != "skip" {
			return f.Errorf(Cell{u.index, noColumn}, "%s; %s", u.cause, postOrSkip)
		}
		f.kinds[u.index] = textRow
		f.note("line %d is not posted: --balance-rows skips it", u.line)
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

// sideSum is the sum and the number of some rows.
type sideSum struct {
	juno.Amount
	rows int
}

// vetLastRows looks for totals whose names are unknown, by checking whether the last rows are sums
// of the rows above. If the match is unlikely to be chance, it fails, or skips the rows under
// --balance-rows skip. Otherwise the rows are posted with a note. Nothing is checked if the
// balances confirm the amounts, or under --balance-rows post.
func (f *File) vetLastRows() error {
	if f.Shape != Statement || f.isBalanced() || f.options.balanceRows == "post" {
		return nil
	}
	totals, sure, err := f.findSums()
	switch {
	case err != nil || len(totals) == 0:
	case f.options.balanceRows == "skip" && sure:
		for _, r := range totals {
			f.kinds[r.index] = textRow
			f.note("line %d is not posted: --balance-rows skips it", r.line)
		}
		f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	case sure:
		return f.fault(totals[0], noColumn, "%s; %s", sumOfRows, postOrSkip)
	default:
		f.note("line %d is posted, although its amount is the sum of the rows above",
			totals[0].line)
	}
	return err
}

// findSums returns the rows, among the last lastRowsMax, that look like totals. Their amounts equal
// a sum of the rows above: the sum of the incoming rows, of the outgoing rows, or of all. sure says
// that this is unlikely to be chance.
func (f *File) findSums() (totals []*row, sure bool, err error) {
	order := slices.Sorted(slices.Values(f.order))
	var in, out, all sideSum
	var total juno.Amount // the amount of the last row in totals
	// amounts holds the amounts of the first ordinary rows.
	amounts := make([]juno.Amount, 0, min(len(order), sampleCells))
	// common has the cells that all ordinary rows fill. likely says that a match is no chance if no
	// ordinary row follows it.
	common, likely := everyCell, false
	for n, i := range order {
		var r row
		if err := f.rows.read(int(i), &r); err != nil {
			return nil, false, err
		}
		a, err := f.signedAmount(&r)
		if err != nil {
			return nil, false, err
		}
		side := &in
		if a.Sign() < 0 {
			side = &out
		}
		// rows is the number of rows above whose sum equals this amount, or 0 if no sum does.
		rows := 0
		if a.Equal(side.Amount) {
			rows = side.rows
		} else if a.Equal(all.Amount) {
			rows = all.rows
		}
		// paired says that this row has the text of the one total found so far, but another amount.
		// That is how a total of the debits and a total of the credits look. With the same amount,
		// the two rows would more likely be a repeated payment.
		paired := len(totals) == 1 && f.textOf(&r) != "" && f.textOf(&r) == f.textOf(totals[0]) &&
			!a.Equal(total)
		// Without such a pair, the sum must have several terms, and no ordinary row may have the
		// same amount: in 10, -10, 10, 10 the sums match by chance.
		if n >= len(order)-lastRowsMax && a.Sign() != 0 && rows > 0 &&
			(paired || rows > 1 && !slices.ContainsFunc(amounts, a.Equal)) {
			// twoSided says that the row has both a debit and a credit, which a transaction rarely
			// has.
			twoSided := !isBlank(r.raw(f.at[roleDebit])) && !isBlank(r.raw(f.at[roleCredit])) &&
				in.rows > 0 && out.rows > 0 && f.hasBothSides(&r)
			totals, total = append(totals, &r), a.Amount
			sure = sure || paired || twoSided || isUnlikelySum(a.Amount, rows)
			likely = likely || rows > 2 || shapeOf(&r).lacks(common)
			continue
		}
		// Totals end the table, so an ordinary row after an unsure match disproves it.
		if !sure {
			totals, likely = nil, false
		}
		common &= shapeOf(&r)
		*side, all = sideSum{plus(side.Amount, a.Amount), side.rows + 1},
			sideSum{plus(all.Amount, a.Amount), all.rows + 1}
		if len(amounts) < cap(amounts) {
			amounts = append(amounts, a.Amount)
		}
	}
	// Among so few rows, an unsure match is not worth a note.
	sure = sure || likely
	if !sure && all.rows < lastRowsMax {
		totals = nil
	}
	return totals, sure, nil
}

func (f *File) hasBothSides(r *row) bool {
	debit, _ := f.amount(r, roleDebit)
	credit, _ := f.amount(r, roleCredit)
	return debit.Sign() != 0 && credit.Sign() != 0
}
