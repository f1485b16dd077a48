package bookfile

import (
	"maps"
	"strings"

	"juno"
)

// An import and read_csv tell totals from data by one rule. A row is a total if it has both the
// label of one and the sum of other rows. A label without the sum is unclear, unless it may be the
// name of a shop. A sum without a label is data, unless it would hardly be chance.

// totalName says how surely a text names a total; a greater value is surer. The word alone is not
// proof, since Total is also a company that sells fuel.
type totalName uint8

const (
	noTotal      totalName = iota
	unnamedTotal           // has no label of a total, but a sum in it would hardly be chance
	maybeTotal
	turnover // means a total after the last row, but a day's takings before it
	surelyTotal
)

// isTotalQualifier reports whether a word can accompany a word for a total, as in "Grand total",
// "Total March" and "Total debits".
func isTotalQualifier(word string) bool {
	return totalQualifiers[word] || invoiceQualifiers[word] || months[word] > 0 ||
		outWords[word] || inWords[word]
}

// invoiceQualifiers accompany the total of an invoice or of a list of open items.
var invoiceQualifiers = keywords(`due, payable, outstanding, owed, gross, incl, excl, including,
	excluding, vat, brutto, netto, inkl, mwst`)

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

// isUnlikelySum reports whether some rows would hardly add up to an amount by chance. Round amounts
// such as 20 + 30 = 50 often do. Three or more rows rarely add up to the cent.
func isUnlikelySum(a juno.Amount, rows int) bool { return rows > 2 && !a.HasScale(0) }

// totalSearch is the state of the search for the totals among the rows of data, such as
// "2026-01-31, Total debits, -840.00". The caller fills names and lastPlain, and calls run.
type totalSearch struct {
	*File
	names     map[int]totalName // by row, for the rows that may be totals
	columns   map[int][]int     // by row, the columns that must have sums; by default File.money
	lastPlain map[string]int    // by currency, the last row not named like a total or balance

	totals  []row // the rows that are totals, without their cells; their kind becomes totalRow
	unclear []unclearTotal

	section, whole tallies // the sums of the rows since the last total, and of all rows
	inSection, all int     // the numbers of rows in section and in whole
	closed         bool    // a total ended the section
}

// unclearTotal is a row that may be a total as well as data, so that the user must choose.
type unclearTotal struct {
	index, line int
	cause       string
}

func newTotalSearch(f *File) *totalSearch {
	return &totalSearch{
		File: f, names: map[int]totalName{}, columns: map[int][]int{}, lastPlain: map[string]int{},
		section: tallies{}, whole: tallies{},
	}
}

// run passes the rows to settleRow in the order of the file, except that a row above all
// transactions that seems to be their total comes last, when their sum is known.
func (t *totalSearch) run() error {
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
			t.settleRow(&r, moves)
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
		t.settleRow(&r, false)
	}
	return nil
}

// settleRow decides whether r is a total, is unclear, or is data, which it adds to the sums. moves
// says that the running balance changes in r.
func (t *totalSearch) settleRow(r *row, moves bool) {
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
		columns, given := t.columns[r.index]
		if !given {
			columns = t.money
		}
		oneSide := name >= turnover || last && name == maybeTotal && len(t.names) > 1
		return (rows > 1 || rows == 1 && (sure || last && name >= maybeTotal && t.all > 1)) &&
			t.compareTotal(r, columns, of, oneSide) == nil
	}
	switch {
	// The two empty cases take the row for a transaction. In the first, its name is ordinary, or
	// the user asks to post such rows and this one is not at the end.
	case name == noTotal, !last && t.options.balanceRows == "post":
	// The amount confirms a total. Before the end of the file, a change of the running balance
	// overrules that.
	case (last || !moves) && (fits(t.section, t.inSection) || fits(t.whole, t.all)):
		t.closed = true
		if name == unnamedTotal {
			t.unclear = append(t.unclear, unclearTotal{
				r.index, r.line,
				"the amount is the sum of the rows above, so the row may be their total",
			})
			return
		}
		t.kinds[r.index], t.totals = totalRow, append(t.totals, row{index: r.index, line: r.line})
		return
	// The amount does not confirm a total. The row is a transaction if its name may be a shop's, if
	// it moves the balance, or if the user says so.
	case !sure || moves || t.options.balanceRows == "post":
	default:
		t.unclear = append(t.unclear, unclearTotal{
			r.index, r.line,
			"the row is named like a total, but " + t.mismatch(r),
		})
		// Unless the user skips such rows, the search goes on as if the row were data.
		if t.options.balanceRows == "skip" {
			return
		}
	}
	// The row is a transaction. After a total, it begins a new section.
	if t.closed {
		t.section, t.inSection, t.closed = tallies{}, 0, false
	}
	skipped := t.kinds[r.index] == skippedRow
	t.tallyRow(r, t.section, skipped)
	t.tallyRow(r, t.whole, skipped)
	t.inSection, t.all = t.inSection+1, t.all+1
}

// mismatch says how the rows so far differ from r. It gives their sum if r has only one.
func (t *totalSearch) mismatch(r *row) string {
	columns := t.columns[r.index]
	if len(columns) != 1 {
		return "the rows do not add up to it"
	}
	byCurrency := map[string]juno.Amount{}
	for key, x := range t.whole {
		if key.column == columns[0] {
			byCurrency[key.currency] = plus(x.in, x.out)
		}
	}
	return "the rows add up to " + spellSums(byCurrency)
}
