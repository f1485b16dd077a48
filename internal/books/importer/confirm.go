package importer

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// This file looks for further evidence about the pairs of a row and an entry that only their
// amounts and dates suggest. It confirms a pair by giving it a more certain reason, so that it
// becomes a link. The evidence is a transfer's accounts, the overlap of two downloads, or the
// balances.

// A pair of a row and an entry is linked by balances if the file's balances confirm it.
//
// Other open items, such as an uncleared cheque, keep the two balances apart. The likelier a pair
// is, the more of them the comparison ignores:
//
//   - An entry up to 62 days before its row: none.
//   - A near entry, or a near sum of successive entries or rows: those that an earlier statement
//     left open.
//   - The same with an amount that has cents, or a transfer within 21 days: also cheques, mistyped
//     entries, and all that are not overdue.
//   - One of at least three successive entries that each have a near row: all.
//
// If you set --match-days, balances confirm no single entry beyond it.
//
// Every such link is reported, also if a plan has proposed it. The import names
// ten of the links that may be wrong, and counts the others. The disputed links of --match all
// come first, and then the links with the fewest common words.
//
// The import refuses such a link if something speaks against it:
//
//   - The row's rule names an account that the entry does not post to. Example: The rule says
//     expenses:rent, and the entry pays a plumber.
//   - Only the entry is a cheque, and the row is no deposit. Example: "Cheque 501" and "Direct
//     debit".
//   - The texts conflict: they begin with the same word, share no second one, and each has its own
//     name or its own number. Example: "Dues Berg" and "Dues Dorn"; but not "Timber Yard, February"
//     and "TIMBER YARD LEEDS". Words such as "Ltd" and "payment" do not count.
//   - The row is a cheque, and the entry's reference is another number.
//   - The texts share no word, and other parties pay that amount too. Example: Members pay 30 each.
//     The row "Tom Berg" has the entry "Dues Tom Berg", so the row "Sam Cole" is probably not "Dues
//     Eva Roth".
//
// The third and the fifth case apply only to one row and one entry that is no transfer.
//
// Among near rows of one amount, an entry that no reference or text links is paired with the row
// that shares the most words with it, counting up to three. Ties go to a word that at most half of
// these rows have, then to the rows' rules, and then to the date.

// confirmTransfers confirms the pairs whose entry a statement of another account has posted, if the
// row's rule names that account or the row has no rule. For an entry without a record of its
// import, that account is taken from the reference, or else from the first posting.
func (c *checker) confirmTransfers(lines []*line) error {
	var unrecorded []*item
	for _, l := range lines {
		switch it := l.item; {
		// Skip a line without an item, a pair that is certain already, and another download's row.
		case it == nil || l.certain || it.stated():
		case it.Source != "" && l.other == "":
			l.prove(it, byBareTransfer)
		case imports.Covers(it.Source, l.other):
			l.prove(it, byTransfer)
		// The cases below are for entries that were imported under rules that kept no record, so
		// that Source is empty. They need a row with a rule.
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

// isStray reports whether another download has the item, no row of the file accounts for it, and
// nothing shows that it belongs before or after the file.
func (it *item) isStray() bool { return it.stated() && !it.Matched && !it.apart }

// confirmOverlap confirms the pairs with the entries of other statements, if the file seems to be
// the same days in another format. That needs pairs on several days and with several amounts. Every
// row strictly between the first and the last of those days must have an entry. Every entry of the
// other statements strictly within the file's days must have a row.
func (g *register) confirmOverlap() {
	var pairs []*evidence
	// from and to are the first and the last day of the pairs, and amounts says that they have
	// different amounts. alone counts the unmatched rows of each day.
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

// runPairsMin is how many successive entries must each have a row in order to confirm each other
// after an open item. One or two equal amounts may be chance.
const runPairsMin = 3

// confirmByBalances confirms the pairs up to the last day on which the book balance agrees with the
// bank's. That day is whole. The cleared balance cannot confirm a pair with an open item, because
// it agrees with the bank whether the row is linked with the item or posted beside it. The book
// balance agrees only if the row is linked.
func (c *checker) confirmByBalances(g *register, whole journal.Date) {
	// carried is the last day of the earlier statements. An item through that day was left open by
	// one of them, so it is expected to be missing from the bank's balance.
	var carried journal.Date
	for _, s := range g.book.Statements {
		if s.Through < g.through {
			carried = max(carried, s.Through)
		}
	}
	// agreed and explained are like whole, but leave some open items out of the book balance.
	// agreed leaves out the items through carried. The likelier a pair is, the more may be left
	// out: see the top of this file.
	agreed, breaks := g.agreesThrough(func(it *item) bool { return it.Day <= carried })
	// explained also leaves out the items that have a reason to be open: those in transit, those
	// that a search has paired, such as a mistyped entry, and cheques.
	explained, _ := g.agreesThrough(func(it *item) bool {
		return it.Day <= carried || c.isInTransit(g, it) || it.line != nil || it.isCheque()
	})
	runs := map[int][]*evidence{}
	for _, e := range g.matches {
		l, it := e.rows[0], e.entries[len(e.entries)-1]
		switch day := max(l.date, it.Day); {
		// Balances confirm only pairs that are likely.
		case e.reason.certainty != likely:
		// The item is another download's row. Posting it again would show in the cleared balance.
		case it.stated():
			if g.excess.Sign() == 0 || day <= whole {
				e.reason = byBankBalance
			}
		// If the user has set --match-days, balances confirm no pair beyond it, in this case or the
		// next.
		case e.reason == lateTransfer && imports.Covers(it.Source, l.other):
			if day <= max(whole, explained) && c.options.matchDays == nil &&
				distance(l, it) <= transferDaysMax {
				e.reason = byBalances
			}
		case e.reason == lateAmount || e.reason == lateTransfer:
			if day <= whole && c.options.matchDays == nil && mayClearLate(l, it) {
				e.reason = byBalances
			}
		// A sum of scattered parts is never confirmed, unless the case for another download's row
		// has taken it.
		case e.reason == scatteredSum:
		case day <= max(whole, agreed):
			e.reason = byBalances
		case day <= explained && !l.amount.IsInt():
			e.reason = byBalances // whole amounts are equal by chance too often
		case e.reason == nearAmount && g.excess.Sign() == 0 && day <= g.last:
			// breaks has the days of the entries that only the books have, apart from the open
			// items through carried. The pairs between two such days form one run.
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

// disputeBalances downgrades the pairs that only balances confirm, if something else speaks against
// them. Balances also agree if a new payment happens to have the amount of an open item.
func (c *checker) disputeBalances(g *register, lines []*line) error {
	var ruled []*item
	hasRule := func(l *line) bool { return l.other != "" }
	for _, e := range g.matches {
		if e.reason == byBalances && slices.ContainsFunc(e.rows, hasRule) {
			ruled = append(ruled, e.entries...)
		}
	}
	err := c.loadAccounts(ruled)
	usual := sync.OnceValue(func() map[amountKey]*line { return usualRows(lines) })
	for _, e := range g.matches {
		l, it := e.rows[0], e.entries[0]
		// isPairByHand says that one row is paired with one entry that is no transfer.
		isPairByHand := len(e.rows)+len(e.entries) == 2 && it.Source == ""
		switch {
		// Only the links by balances with entries that no statement has can be disputed.
		case e.reason != byBalances || it.stated():
		case slices.ContainsFunc(e.entries, l.lacksCheque):
			e.reason = againstCheque
		case isPairByHand && l.conflicts(it):
			e.reason = againstText
		case isNumber(it.Reference) && l.hasOtherNumber(it):
			e.reason = againstNumber
		case slices.ContainsFunc(e.rows, func(l *line) bool {
			return hasRule(l) && !slices.ContainsFunc(e.entries, l.fitsAccounts)
		}):
			e.reason = againstRule
		// The texts have nothing in common, and another party pays the same amount.
		case isPairByHand && distance(l, it) <= c.options.days() && l.isUnrelatedTo(it):
			other := usual()[keyOf(l.amount)]
			if other != nil && other.wording().Differ(l.wording().Words, false) {
				e.reason = againstUsual
			}
		}
	}
	return err
}

// isUnrelatedTo reports whether a row and an entry both have a text, but no word in common.
func (l *line) isUnrelatedTo(it *item) bool {
	row, memo := l.wording(), it.wording()
	return row.says() && memo.says() && !row.agrees(memo) && l.sharedNames(it) == nil
}

// usualRows returns, for each amount, a row that is new or whose entry names the row's party and
// was not matched by its reference. Such a row suggests that the amount is a common one, such as
// dues, so that an entry with an unrelated text probably belongs to another party.
func usualRows(lines []*line) map[amountKey]*line {
	usual := map[amountKey]*line{}
	for _, l := range lines {
		if !l.isTaken() || l.item != nil && l.reason != byReference &&
			l.sharedNames(l.item) != nil {
			usual[keyOf(l.amount)] = l
		}
	}
	return usual
}

// fitsAccounts reports whether an item fits the account of a row's rule: it is a transfer from that
// account, or it posts to that account or below it.
func (l *line) fitsAccounts(it *item) bool {
	return imports.Covers(it.Source, l.other) ||
		slices.ContainsFunc(it.accounts, func(a string) bool { return imports.Covers(l.other, a) })
}

// mayClearLate reports whether a row can be an entry that is dated up to namedDaysMax days before
// it. If the entry is a cheque by its memo, the row must be one too, because banks mark cheques as
// such.
func mayClearLate(l *line, it *item) bool {
	return it.Day < l.date && distance(l, it) <= namedDaysMax &&
		(!it.wording().isCheque() || l.wording().isCheque() || l.check != "")
}

// agreesThrough returns the last day on which the book balance equals the bank's, and the days of
// the entries that only the books have. It ignores the open items for which expected is true.
func (g *register) agreesThrough(
	expected func(*item) bool,
) (agreed journal.Date, days []journal.Date) {
	// gap is the book balance less the bank's, as it changes from day to day. The cleared balance
	// includes the rows of other statements, so they are taken out first and added on their days.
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
