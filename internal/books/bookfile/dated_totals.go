package bookfile

import (
	"maps"
	"slices"
	"strings"

	"juno"
)

// totalName says how surely a text names a total; a greater value is surer. The word alone is not
// proof, since Total is also a company that sells fuel.
type totalName uint8

const (
	noTotal totalName = iota
	maybeTotal
	turnover // means a total after the last row, but a day's takings before it
	surelyTotal
)

// isTotalQualifier reports whether a word can accompany a word for a total, as in "Grand total",
// "Total March" and "Total debits".
func isTotalQualifier(word string) bool {
	return totalQualifiers[word] || months[word] > 0 || outWords[word] || inWords[word]
}

// totalNameOf classifies a text such as "Total", "Sum of debits" or "Credit turnover".
func totalNameOf(cell string) (name totalName) {
	if cell == "" || len(cell) > 60 {
		return noTotal
	}
	// Setting the bit of ' ' makes an ASCII letter lower case. Folding is slow, so most texts are
	// ruled out by their first word.
	end := strings.IndexFunc(cell, func(r rune) bool { return r|' ' < 'a' || r|' ' > 'z' })
	if end < 0 {
		end = len(cell)
	}
	first := umlauts.Replace(strings.ToLower(cell[:end]))
	if end > 0 && isASCII(cell) && !totalWords[first] && !moreTotalWords[first] &&
		!turnoverWords[first] && !isTotalQualifier(first) {
		return noTotal
	}
	qualified := false
	for _, word := range words(cell) {
		switch word = fold(word); {
		case sureTotalWords[word]:
			name = surelyTotal
		case turnoverWords[word]:
			name = max(name, turnover)
		case totalWords[word] || moreTotalWords[word]:
			name = max(name, maybeTotal)
		case isTotalQualifier(word):
			qualified = qualified || len(word) > 2 && months[word] == 0
		case !allDigits(word):
			return noTotal
		}
	}
	// "Total debits" and "Grand total" are no names of shops. A month or a word as short as "de"
	// does not count as such a qualifier.
	if name == maybeTotal && qualified {
		return surelyTotal
	}
	return name
}

// datedTotals is the state of the search for rows that have a date but are totals, such as
// "2026-01-31, Total debits, -840.00". Posting such a row would count its money twice.
type datedTotals struct {
	*File
	names          map[int]totalName // by row, for the rows that are named like a total
	lastPlain      map[string]int    // by currency, the last row not named like a total or balance
	section, whole tallies           // the sums of the rows since the last total, and of all rows
	inSection, all int               // the numbers of rows in section and in whole
	closed         bool              // a total ended the section
}

// settleDatedTotals finds the rows of a statement that have a date but are totals, and excludes
// them from the rows to post. It leaves the rows that are named like a balance to settleLabels.
func (f *File) settleDatedTotals() error {
	if f.Shape != Statement || len(f.order) < 2 || f.source != nil {
		return nil
	}
	t := datedTotals{
		File: f, names: map[int]totalName{}, lastPlain: map[string]int{},
		section: tallies{}, whole: tallies{},
	}
	columns := slices.Concat(f.texts, f.foundTexts, []int{f.at[roleType]})
	err := f.eachRow(func(r *row) error {
		name := noTotal
		for _, i := range columns {
			name = max(name, totalNameOf(r.text(i)))
		}
		if _, labelled := f.labels[r.index]; name != noTotal && !labelled {
			t.names[r.index] = name
		} else if !labelled {
			t.lastPlain[r.text(f.at[roleCurrency])] = r.index
		}
		return nil
	})
	if err != nil || len(t.names) == 0 {
		return err
	}
	err = t.settle()
	f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
	return err
}

// settle passes the rows to settleRow in the order of the file, except that a row above all
// transactions that seems to be their total comes last, when their sum is known.
func (t *datedTotals) settle() error {
	var r row
	var above []int // the totals that precede all rows
	balance := ""
	for i := t.first; i < len(t.kinds); i++ {
		if err := t.rows.read(i, &r); err != nil {
			return err
		}
		// A row that changes the running balance is probably a transaction, whatever its name. With
		// --account, orderRows checks the running balances later.
		moves := !isBlank(r.raw(t.at[roleBalance])) && r.raw(t.at[roleBalance]) != balance
		balance = r.raw(t.at[roleBalance])
		_, labelled := t.labels[i]
		switch kind := t.kinds[i]; {
		case kind == totalRow:
			t.closed = true
		case labelled || kind != dataRow && kind != skippedRow:
		case t.names[i] >= turnover && t.all == 0 && !moves:
			above = append(above, i)
		default:
			if err := t.settleRow(&r, moves); err != nil {
				return err
			}
		}
	}
	// Each total at the top is compared with the sum of all transactions. settleRow adds a row that
	// turns out to be no total to t.whole, so each call gets a fresh copy.
	whole, all := t.whole, t.all
	for _, i := range above {
		t.whole, t.all = maps.Clone(whole), all
		if err := t.rows.read(i, &r); err != nil {
			return err
		}
		if err := t.settleRow(&r, false); err != nil {
			return err
		}
	}
	return nil
}

// settleRow decides whether r is a total. If r is named like one and equals the sum of its section
// or of all rows so far, it is normally excluded. If it surely names a total and has another
// amount, settleRow fails, unless --balance-rows decides or the running balance changes in r, which
// moves says. A row that is not excluded is added to the sums.
func (t *datedTotals) settleRow(r *row, moves bool) error {
	name := t.names[r.index]
	// last says that no ordinary transaction in the row's currency follows. Ordinary transactions
	// are the rows that are not named like a total or a balance. sure says that the name cannot be
	// a shop's.
	last := r.index > t.lastPlain[r.text(t.at[roleCurrency])]
	sure := name == surelyTotal || name == turnover && last && len(t.lastPlain) > 0
	// fits reports whether r equals the sums in of, which add up the given number of rows. Two
	// equal payments in a row are common, so a sum of a single row needs more evidence: a sure
	// name, or a place at the end of a longer file.
	//
	// The last argument of compareTotal, oneSide, also accepts the sum of only the debits or only
	// the credits. That is allowed for a name such as "Total debits" or "Turnover", and at the end
	// of a file with several rows that are named like totals.
	fits := func(of tallies, rows int) bool {
		return (rows > 1 || rows == 1 && (sure || last && t.all > 1)) &&
			t.compareTotal(r, of, name >= turnover || last && len(t.names) > 1) == nil
	}
	switch {
	// The two empty cases take the row for a transaction. In the first, its name is ordinary, or
	// the user asks to post such rows and this one is not at the end.
	case name == noTotal, !last && t.options.balanceRows == "post":
	// The amount confirms a total. Before the end of the file, a change of the running balance
	// overrules that.
	case (last || !moves) && (fits(t.section, t.inSection) || fits(t.whole, t.all)):
		t.kinds[r.index], t.closed = textRow, true
		t.note("line %d is not posted: it is the total of the rows", r.line)
		t.noteChecked("totals")
		return nil
	// The amount does not confirm a total. The row is a transaction if its name may be a shop's, if
	// it moves the balance, or if the user says so.
	case !sure || moves || t.options.balanceRows == "post":
	case t.options.balanceRows == "skip":
		t.kinds[r.index] = textRow
		t.note("line %d is not posted: --balance-rows skips it", r.line)
		return nil
	default:
		return t.fault(r, noColumn, "the row is named like a total, but the rows do not add up to "+
			"it; %s", postOrSkip)
	}
	// The row is a transaction. After a total, it begins a new section.
	if t.closed {
		t.section, t.inSection, t.closed = tallies{}, 0, false
	}
	skipped := t.kinds[r.index] == skippedRow
	t.tallyRow(r, t.section, skipped)
	t.tallyRow(r, t.whole, skipped)
	t.inSection, t.all = t.inSection+1, t.all+1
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
		return f.fault(totals[0], noColumn, "the amount is the sum of the rows above, so the row "+
			"may be their total; %s", postOrSkip)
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
			// Round amounts such as 20 + 30 = 50 often add up by chance. Three or more rows that
			// add up to the cent rarely do.
			sure = sure || paired || twoSided || rows > 2 && !a.HasScale(0)
			continue
		}
		// Totals end the table, so an ordinary row after an unsure match disproves it.
		if !sure {
			totals = nil
		}
		*side, all = sideSum{plus(side.Amount, a.Amount), side.rows + 1},
			sideSum{plus(all.Amount, a.Amount), all.rows + 1}
		if len(amounts) < cap(amounts) {
			amounts = append(amounts, a.Amount)
		}
	}
	// Among so few rows, an unsure match is not worth a note.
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
