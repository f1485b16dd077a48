package bookfile

import (
	"slices"

	"juno"
)

// An import and read_csv tell totals from data by one rule. A row is a total if it has both the
// label of one and the sum of other rows. A label without the sum is unclear, unless it may be the
// name of a shop. A sum without a label is data, unless it would hardly be chance; see
// unnamed_totals.go and subtotals.go.

// isUnlikelySum reports whether some rows would hardly add up to an amount by chance. Round amounts
// such as 20 + 30 = 50 often do. Three or more rows rarely add up to the cent.
func isUnlikelySum(a juno.Amount, rows int) bool { return rows > 2 && !a.HasScale(0) }

// totalSearch is the state of the search for the totals among the rows of data, such as
// "2026-01-31, Total debits, -840.00". The caller fills names, lastPlain and tail, and calls run.
type totalSearch struct {
	*File
	names     map[int]totalName // by row, for the rows that may be totals
	lastPlain map[string]int    // by currency, the last row not named like a total or balance
	tail      []int             // the last rows with amounts, at most lastRowsMax
	// columnsOf returns the columns in which a row must have sums; by default File.money.
	columnsOf func(*row) []int
	confirmed int // the rows before this one are data unless they have a label
	// post says that unclear rows are data, and postTotals that the totals before the end are too.
	// postSums says that rows without a label are data.
	post, postTotals, postSums bool

	totals  []row // the rows that are totals, without their cells; their kind becomes totalRow
	unclear []unclearTotal

	section, whole tallies // the sums of the rows since the last total, and of all rows
	inSection, all int     // the numbers of rows in section and in whole
	closed         bool    // a total ended the section
	// cells has the amounts of the current row. undatedDiffers says that a total without a date,
	// which the search does not decide about, differs from the rows.
	cells          []cellTally
	undatedDiffers bool
	sumEvidence
}

// unclearTotal is a row that may be a total as well as data, so that the user must choose.
type unclearTotal struct {
	index, line int
	cause       string
}

func newTotalSearch(f *File) *totalSearch {
	return &totalSearch{
		File: f, names: map[int]totalName{}, lastPlain: map[string]int{},
		columnsOf: func(*row) []int { return f.money },
	}
}

// run finds the totals. It first goes by the labels alone. If all those totals agree with the rows,
// they confirm that the rows above them are data, whatever sums these happen to have.
func (t *totalSearch) run() error {
	if len(t.names) > 0 || slices.Contains(t.kinds, totalRow) {
		unclear, lastTotal, err := t.rehearse(len(t.kinds))
		if err != nil {
			return err
		}
		if len(unclear) == 0 {
			t.confirmed = lastTotal
		}
	}
	t.post = t.options.balanceRows == "post"
	if t.post {
		// If the flag answers a refusal of rows without a label, it must not post the subtotals.
		unclear, _, err := t.rehearse(t.confirmed)
		if err != nil {
			return err
		}
		t.postTotals = len(unclear) == 0 || slices.ContainsFunc(unclear,
			func(u unclearTotal) bool { return t.names[u.index] >= maybeTotal })
	}
	t.postSums = t.options.sumsAreMoney
	return t.pass()
}

// rehearse returns what a pass without --balance-rows post would find, and changes nothing.
func (t *totalSearch) rehearse(confirmed int) (unclear []unclearTotal, lastTotal int, err error) {
	kinds, other := slices.Clone(t.kinds), *t
	other.unclear, other.confirmed, other.post = nil, confirmed, false
	err = other.pass()
	for i, kind := range t.kinds {
		if kind == totalRow {
			lastTotal = i
		}
	}
	if other.undatedDiffers {
		lastTotal = 0
	}
	copy(t.kinds, kinds)
	return other.unclear, lastTotal, err
}

// pass passes the rows to settleRow in the order of the file, except that a row above all
// transactions that seems to be their total comes last, when their sum is known.
func (t *totalSearch) pass() error {
	t.section, t.whole = tallies{}, tallies{}
	t.sumEvidence = sumEvidence{common: everyCell, listed: t.newListedRows()}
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
			t.undatedDiffers = t.undatedDiffers ||
				t.checkTotal(&r, t.section) != nil && t.checkTotal(&r, t.whole) != nil
			t.seeTotal(&r)
		case labelled || kind != dataRow && kind != skippedRow:
		case t.names[i] >= turnover && t.all == 0 && !moves:
			above = append(above, i)
		default:
			t.settleRow(&r, moves)
		}
	}
	// Each total at the top is compared with the sum of all transactions. settleRow adds a row that
	// turns out to be no total to t.whole, so each call gets a fresh copy.
	whole, all := t.whole, t.all
	for _, i := range above {
		t.whole, t.all = whole.with(nil), all
		if err := t.rows.read(i, &r); err != nil {
			return err
		}
		t.settleRow(&r, false)
	}
	err := t.findSubtotals()
	// A row that is unclear for several reasons keeps the first.
	slices.SortStableFunc(t.unclear, func(a, b unclearTotal) int { return a.index - b.index })
	t.unclear = slices.CompactFunc(t.unclear, func(a, b unclearTotal) bool {
		return a.index == b.index
	})
	return err
}

// settleRow decides whether r is a total, is unclear, or is data, which it adds to the sums. moves
// says that the running balance changes in r.
func (t *totalSearch) settleRow(r *row, moves bool) {
	name := t.names[r.index]
	t.cells = t.tallyRow(r, t.cells[:0])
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
		oneSide := name >= turnover || last && name == maybeTotal && len(t.names) > 1
		return (rows > 1 || rows == 1 && (sure || last && name >= maybeTotal && t.all > 1)) &&
			t.compareTotal(r, t.columnsOf(r), of, oneSide) == nil
	}
	switch {
	// The two empty cases take the row for a transaction. In the first, the user asks to post such
	// rows, and this one has no label or is not at the end.
	case t.postSums && name < maybeTotal, t.postTotals && !last:
	// The amount confirms a total. Before the end of the file, a change of the running balance
	// overrules that.
	case name != noTotal && (last || !moves) &&
		(fits(t.section, t.inSection) || fits(t.whole, t.all)):
		t.seeTotal(r)
		if name == unnamedTotal {
			t.list(r)
			t.flag(r, sumOfRows)
			return
		}
		t.kinds[r.index], t.totals = totalRow, append(t.totals, row{index: r.index, line: r.line})
		return
	// The amount does not confirm a total. The row is a transaction if it moves the balance, or if
	// the user says so.
	case moves || t.post:
	// A row whose name may be a shop's is a transaction too, unless it has other signs of a total.
	case !sure:
		if r.index > t.confirmed && t.flagUnnamed(r) {
			t.list(r)
			return
		}
	default:
		t.flag(r, "the row is named like a total, but "+t.mismatch(r))
		// Unless the user skips such rows, the search goes on as if the row were data.
		if t.options.balanceRows == "skip" {
			t.list(r)
			return
		}
	}
	// The row is a transaction. After a total, it begins a new section.
	if t.closed {
		t.section, t.inSection, t.closed = tallies{}, 0, false
	}
	t.seeData(r)
	t.list(r)
	t.section.add(t.cells...)
	t.whole.add(t.cells...)
	t.inSection, t.all = t.inSection+1, t.all+1
}

func (t *totalSearch) flag(r *row, cause string) {
	t.unclear = append(t.unclear, unclearTotal{r.index, r.line, cause})
}

// mismatch says how the rows so far differ from r. It gives their sum if r has only one.
func (t *totalSearch) mismatch(r *row) string {
	columns := t.columnsOf(r)
	if len(columns) != 1 || !t.options.inSQL {
		return "the rows do not add up to it"
	}
	byCurrency := map[string]juno.Amount{}
	for key, x := range t.whole {
		if key.column == columns[0] {
			byCurrency[key.currency] = x.sum()
		}
	}
	return "the rows add up to " + spellSums(byCurrency)
}
