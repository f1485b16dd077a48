package importer

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// What makes a pair certain that only its amount and its dates suggest.

// confirmTransfers confirms the pairs whose entry a statement of another account has posted, if the
// row's rules name that account or none. The first posting of an entry tells that account if no
// record does.
func (c *checker) confirmTransfers(lines []*line) error {
	var unrecorded []*item
	for _, l := range lines {
		switch it := l.item; {
		case it == nil || l.certain || it.stated():
		case it.Source != "" && l.other == "":
			l.prove(it, byBareTransfer)
		case imports.Covers(it.Source, l.other):
			l.prove(it, byTransfer)
		case l.other == "" || c.books.runAt(it.Index, it.actor) != nil:
		case strings.HasPrefix(it.Reference, l.other+"/"):
			l.prove(it, byTransfer)
		case strings.HasPrefix(it.Reference, "import:") &&
			slices.Contains([]string{"asset", "liability"}, bookfile.KindOf(l.other)):
			unrecorded = append(unrecorded, it)
		}
	}
	err := c.loadAccounts(unrecorded)
	for _, it := range unrecorded {
		if len(it.accounts) > 0 && it.accounts[0] == it.line.other {
			it.line.prove(it, byTransfer)
		}
	}
	return err
}

// isStray reports whether another statement has the item, and no row of the file accounts for it.
func (it *item) isStray() bool { return it.stated() && !it.Matched && !it.apart }

// confirmOverlap confirms the pairs with the entries of other statements, if these are the same
// days in another format: the pairs have several days and amounts, and nothing lies between them
// that only one side has.
func (g *register) confirmOverlap() {
	var pairs []*evidence
	from, to, amounts, alone := lastDate, journal.Date(0), false, maps.Clone(g.missingOn)
	for _, e := range g.matches {
		l, it := e.rows[0], e.entries[0]
		alone[l.date] -= len(e.rows)
		if it.stated() && it.Day == l.date {
			pairs, from, to = append(pairs, e), min(from, l.date), max(to, l.date)
			amounts = amounts || !l.amount.Equal(pairs[0].rows[0].amount)
		}
	}
	if !amounts || from == to || slices.ContainsFunc(g.items, func(it *item) bool {
		return it.isStray() && g.first < it.Day && it.Day < g.last
	}) {
		return
	}
	for day, rows := range alone {
		if from < day && day < to && rows > 0 {
			return
		}
	}
	for _, e := range pairs {
		e.reason = byOverlap
	}
}

// runPairsMin is how many successive entries must each have a row, to confirm each other after an
// open item. One or two equal amounts may be chance.
const runPairsMin = 3

// confirmByBalances confirms the pairs of the days on which the books move as the bank does. The
// cleared balance alone proves only that no row is counted twice: it agrees with the bank whether a
// row is linked with an open item or posted beside it.
func (c *checker) confirmByBalances(g *register) {
	if g.balance == nil {
		return
	}
	var carried journal.Date
	for _, s := range g.book.Statements {
		if s.Through < g.through {
			carried = max(carried, s.Through)
		}
	}
	whole, _ := g.agreesThrough(func(*item) bool { return false })
	agreed, breaks := g.agreesThrough(func(it *item) bool { return it.Day <= carried })
	// A cheque, an entry of the last days and a mistyped one each have a reason to be open.
	inTransit := addDays(g.last, -c.options.days())
	explained, _ := g.agreesThrough(func(it *item) bool {
		return it.Day <= carried || it.Day > inTransit || it.line != nil || it.wording().isCheque()
	})
	runs := map[int][]*evidence{}
	for _, e := range g.matches {
		l, it := e.rows[0], e.entries[len(e.entries)-1]
		switch day := max(l.date, it.Day); {
		case e.reason.certainty != likely:
		case it.stated():
			if g.excess.Sign() == 0 || day <= whole {
				e.reason = byBankBalance
			}
		case e.reason == lateTransfer && imports.Covers(it.Source, l.other):
			if day <= max(whole, explained) && c.options.matchDays == nil &&
				distance(l, it) <= transferDaysMax {
				e.reason = byBalances
			}
		case e.reason == lateAmount || e.reason == lateTransfer:
			if day <= whole && c.options.matchDays == nil && mayClearLate(l, it) {
				e.reason = byBalances
			}
		case e.reason == scatteredSum:
		case day <= max(whole, agreed):
			e.reason = byBalances
		case day <= explained && !l.amount.IsInt():
			e.reason = byBalances // whole amounts are equal by chance too often
		case e.reason == nearAmount && g.excess.Sign() == 0 && day <= g.last:
			n, _ := slices.BinarySearch(breaks, it.Day+1)
			runs[n] = append(runs[n], e)
		}
	}
	for _, run := range runs {
		for i := 0; len(run) >= runPairsMin && i < len(run); i++ {
			run[i].reason = byBalances
		}
	}
}

// disputeBalances doubts the pairs that only balances confirm, if something else speaks against
// them. Balances also agree if a new payment happens to have the amount of an open item.
func (c *checker) disputeBalances(g *register, lines []*line) error {
	whole, _ := g.agreesThrough(func(*item) bool { return false })
	dispute := func(e *evidence, why reason) {
		// Earlier releases link such a pair only if the book balance agrees as it is.
		if max(e.rows[0].date, e.entries[len(e.entries)-1].Day) > whole {
			why.certainty = likely
		}
		e.reason = &why
	}
	var ruled []*evidence
	var items []*item
	usual := sync.OnceValue(func() map[amountKey]*line { return usualRows(lines) })
	for _, e := range g.matches {
		switch {
		case e.reason != byBalances || e.entries[0].stated():
		case slices.ContainsFunc(e.entries, (*item).isCheque) && !e.rows[0].mayBeCheque():
			dispute(e, *againstCheque)
		case len(e.rows) == 1 && len(e.entries) == 1 && e.entries[0].Source == "" &&
			imports.Conflict(e.rows[0].words[:e.rows[0].described], e.entries[0].Memo):
			dispute(e, *againstText)
		case isNumber(e.entries[0].Reference) && e.rows[0].hasOtherNumber(e.entries[0]):
			dispute(e, *againstNumber)
		case slices.ContainsFunc(e.rows, func(l *line) bool { return l.other != "" }):
			ruled, items = append(ruled, e), append(items, e.entries...)
		}
		near := distance(e.rows[0], e.entries[0]) <= c.options.days()
		if e.reason == byBalances && near && e.hasUnrelatedTexts() {
			other := usual()[keyOf(e.rows[0].amount)]
			if other != nil && other.wording().hasOtherNames(e.rows[0].wording()) {
				e.reason = againstUsual
			}
		}
	}
	if err := c.loadAccounts(items); err != nil {
		return err
	}
	for _, e := range ruled {
		for _, l := range e.rows {
			if l.other != "" && !slices.ContainsFunc(e.entries, l.fitsAccounts) {
				dispute(e, *againstRule)
			}
		}
	}
	return nil
}

// hasUnrelatedTexts reports whether one row and one entry by hand have no word in common.
func (e *evidence) hasUnrelatedTexts() bool {
	it := e.entries[0]
	return len(e.rows)+len(e.entries) == 2 && it.Source == "" &&
		it.wording().differs(e.rows[0].wording()) && e.sharedWords() == 0
}

func (e *evidence) sharedWords() int {
	return e.rows[0].wording().sharedWords(e.entries[0].wording())
}

// usualRows returns for each amount a row that is new, or whose entry names its party. It shows
// that a payment of that amount is not usually booked under an unrelated text.
func usualRows(lines []*line) map[amountKey]*line {
	usual := map[amountKey]*line{}
	for _, l := range lines {
		if !l.isTaken() || l.item != nil && l.reason != byReference &&
			l.wording().sharedWords(l.item.wording()) > 0 {
			usual[keyOf(l.amount)] = l
		}
	}
	return usual
}

// fitsAccounts reports whether an entry posts to the account of a row's rule, or below it.
func (l *line) fitsAccounts(it *item) bool {
	return imports.Covers(it.Source, l.other) ||
		slices.ContainsFunc(it.accounts, func(a string) bool { return imports.Covers(l.other, a) })
}

// mayClearLate reports whether a row can be an earlier entry. A bank names a cheque as one.
func mayClearLate(l *line, it *item) bool {
	return it.Day < l.date && distance(l, it) <= namedDaysMax &&
		(!it.wording().isCheque() || l.wording().isCheque() || l.check != "")
}

// agreesThrough returns the last day on which the book balance is the bank's, and the days of the
// entries that only the books have. Open items that are expected do not count.
func (g *register) agreesThrough(
	expected func(*item) bool,
) (agreed journal.Date, days []journal.Date) {
	gap, changes := g.excess, map[journal.Date]juno.Amount{}
	for _, it := range g.items {
		stray := it.isStray() && g.from <= it.Day && it.Day <= g.through
		if stray {
			gap = minus(gap, it.Amount)
		}
		if stray || it.isOpen() && it.Day <= g.last && !expected(it) {
			changes[it.Day] = plus(changes[it.Day], it.Amount)
		}
	}
	days = slices.Sorted(maps.Keys(changes))
	for _, day := range days {
		if gap.Sign() == 0 {
			agreed = addDays(day, -1)
		}
		gap = plus(gap, changes[day])
	}
	if gap.Sign() == 0 {
		agreed = g.last
	}
	return agreed, days
}
