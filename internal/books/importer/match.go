package importer

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A missing row of a statement may be in the books all the same: as a payment that was booked by
// hand, as the other side of a transfer, or from a file in another format.

// An entry is near a row if their dates are at most --match-days apart. A pair of equal amounts is
// linked by:
//
//   - Reference: the row's text, id or check number has the entry's reference, ignoring case and
//     punctuation. The reference needs three characters, including a digit. A short number, such as
//     101, counts only for a near entry. The link gets a note beyond 183 days or, in a file without
//     a balance, beyond --match-days.
//   - Cheque number: the row's check number, or the number in a text such as "CHEQUE 1042", ends
//     the entry's reference, such as chq-1042. The number needs three digits.
//   - Text: the entry is near or earlier, and one text has all words of the other, or both have a
//     number such as 1041. "Rent" agrees with "RENT MARCH", but "Rent January" does not. Beyond 183
//     days only a cheque is linked, because the year may be mistyped.
//   - Transfer: the entry is near, a statement of another account has posted it, and the row's rule
//     names that account or no rule fits.
//   - Balances: the file's balances confirm the pair.
//   - Overlap: another download has the row on that day, and the balances agree, or consecutive
//     rows of several days all pair up.
//   - Interim report: a camt.054 or MT942 file and a statement of the same bank account have the
//     amount on the same day.
//
// A link by text gets a note, unless the texts share a number, or are equal and near. It also gets
// one if only the entry is a cheque, or beyond 183 days. Two cases need more evidence:
//
//   - Your cheque "Rent" and a bank transfer "RENT" three weeks later may be two payments. The
//     import refuses the file until you choose link or post.
//   - You import January and March, and book February by hand. February's "Rent" has probably
//     cleared, so March's is posted, with a note. This applies if statements are missing for more
//     than 21 days, no balance shows the entry to be open, and it is more than 21 days before the
//     row. It does not apply to a cheque or a transfer, and a reference or a common number still
//     links the pair.
//
// Within the limits that search.go lists, any other pair of equal amounts is a suspected duplicate.
// So is a row that may be:
//
//   - the sum of several entries, or with other rows of its day the parts of one;
//   - a near open item with the row's reference or document number and another amount, or with two
//     digits exchanged. Some earlier items count too, if their text agrees with the row's;
//   - a near open item whose amount differs by at most 5 % or by one of at least four digits, if it
//     has a word of the row or the account of the row's rule;
//   - an open item with the row's amount and text, up to 62 days later but not after the file's
//     days;
//   - a sum of one day, in which one entry has a typing error, such as one salary of a batch;
//   - a deposit or a batch, by its text, of which near earlier entries are only a part. Book the
//     rest, and import the file again;
//   - a cheque of its amount, although the row is a bank's charge or another cheque. An entry is a
//     cheque if its memo or reference has a word such as "cheque", "check" or "chq";
//   - a transfer that the other statement has posted with another amount, or to a third account;
//   - a changed version of an imported row, in a file without balances;
//   - an entry before the ledger's snapshot. Such entries are matched only if they have a
//     reference, and their memos are not known.
//
// A near entry with the row's text and a quite different amount, such as another purchase at the
// same shop, only gets a note.

// line is a missing row of a statement, or the total of several. Its amount is positive if it comes
// in.
type line struct {
	rowAt
	date    journal.Date
	ordinal int // the date as a day number
	amount  juno.Amount
	// words has the words of the row, in the form of wordsOf. words[:described] comes from the
	// row's texts and its code, and the rest from its id. parsed caches the result of wording.
	words     string
	described int
	parsed    *wording
	check     string // its cheque number
	// text and id are the hashes of its description and its id, as a link stores them.
	text, id string
	other    string // its other account; empty if nothing chose one
	counter  string // other, or else the account of --counter-account
	// batchSize and batchID are set for the first row of a batch: the number of its rows, and the
	// hash of its id.
	batchSize int
	batchID   string
	parts     []*line // the rows of a total
	// statement is nil if the file is a table. valueDate is 0 unless it differs from date.
	statement *bookfile.BankStatement
	valueDate journal.Date
	pairing
}

// pairing is what a search has found for a line.
type pairing struct {
	item    *item
	items   []*item // set if the line is the sum of these items
	total   *line   // the total that the line is a part of
	reason  *reason // nil while only its amount and date suggest the item
	certain bool    // no other line may take the item
}

// pair makes a line and an item partners. If the pair is certain, bucket.extend does not change it.
func pair(l *line, it *item, certain bool) { l.item, it.line, l.certain = it, l, certain }

// prove pairs a line with an item for a reason, and marks the pair as certain.
func (l *line) prove(it *item, why *reason) {
	pair(l, it, true)
	l.reason = why
}

// pairSum pairs a line with several items, as their sum.
func (l *line) pairSum(items []*item, why *reason) {
	l.items = slices.Clone(items)
	for _, it := range items {
		l.prove(it, why)
	}
}

// isTaken reports whether the line, its total or one of its parts has a partner.
func (l *line) isTaken() bool {
	return l.item != nil || l.total != nil && l.total.item != nil ||
		slices.ContainsFunc(l.parts, (*line).isTaken)
}

// matchRows compares the missing rows of a statement with the books. It marks the rows that earlier
// imports have linked as known, and returns the evidence about the others.
func (c *checker) matchRows() (all []*evidence, err error) {
	if c.file.Shape != bookfile.Statement {
		return nil, nil
	}
	c.countMissing()
	// The items of a register are read only if something needs them: missing rows, a balance to
	// compare, or a closer look at the known rows.
	examinesKnown := c.reviews || c.options.Recategorize || len(c.kept) > 0
	for _, g := range c.registerList {
		if g.missing == 0 && g.balance == nil && !examinesKnown {
			continue
		}
		if err := c.loadRegister(g); err != nil {
			return nil, err
		}
	}
	c.amounts = nil
	lines, err := c.readLines()
	for i := 0; err == nil && i < len(c.registerList); i++ {
		g := c.registerList[i]
		var found []*evidence
		missing := c.findLinked(g, lines[g])
		found, err = c.matchRegister(g, missing)
		all = slices.Concat(all, found, c.findUnlinked(g, missing, found))
	}
	return all, err
}

// matchRegister pairs the missing rows of a register with its items, and then lets the balances
// confirm or dispute the pairs.
func (c *checker) matchRegister(g *register, lines []*line) ([]*evidence, error) {
	c.settleOpening(g)
	// The candidates are the open items, the rows of other statements, and the presumed items since
	// oldest. Items that a known row has claimed, or that belong to another statement of the chain,
	// are left out.
	oldest := addDays(g.first, -max(namedDaysMax, c.options.days()))
	items := without(g.items, func(it *item) bool {
		return it.claimed || it.apart || c.outside[it.claimKey()] ||
			it.Status != imports.Open && !it.stated() && (!it.presumed || it.Day < oldest)
	})
	found, err := c.pairWithReversed(g, lines, items)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	c.settle(g, linkable(found))
	// The presumed entries explained the opening balance. If matching some of them has upset that,
	// match again without them.
	if g.opened && g.excess.Sign() != 0 {
		items = slices.DeleteFunc(items, func(it *item) bool { return it.presumed })
		if found, err = c.pairWithReversed(g, lines, items); err != nil {
			return nil, err
		}
		c.settle(g, linkable(found))
	}
	g.confirmOverlap()
	if g.balance == nil {
		g.separateByIDs()
		return found, nil
	}
	// whole is the last day on which the book balance, with all open items, equals the bank's.
	whole, _ := g.agreesThrough(func(*item) bool { return false })
	c.confirmByBalances(g, whole)
	return found, c.disputeBalances(g, lines)
}

// linkable returns the evidence that is at least likely, and so can become a link.
func linkable(all []*evidence) []*evidence {
	return without(all, func(e *evidence) bool { return e.reason.certainty > likely })
}

// oddLinesMax bounds the lines that are kept for rows that are in no batch and whose amount no item
// has, to limit memory.
const oddLinesMax = 200_000

// readLines returns the missing rows by register, except opening balances and rows of zero. It
// returns none if no register with missing rows has an item. Of the rows that count against
// oddLinesMax, it leaves out the ones past that limit.
func (c *checker) readLines() (map[*register][]*line, error) {
	lines, amounts, odd := map[*register][]*line{}, map[amountKey]bool{}, 0
	for _, g := range c.registerList {
		for i := 0; g.missing > 0 && i < len(g.items); i++ {
			amounts[keyOf(g.items[i].Amount)] = true
			for _, l := range g.items[i].Links {
				_, text := l.Row()
				amount, _ := juno.ParseAmount(text) // a link without an amount fits no row
				amounts[keyOf(amount)] = true
			}
		}
	}
	if len(amounts) == 0 {
		return nil, nil
	}
	return lines, c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		switch amount := e.Postings[0].Amount; {
		case c.known[n] || e.IsOpening() || amount.Sign() == 0:
			return nil
		// A row is always kept if an item or a link has its amount, or if it is part of a batch.
		// Any other row can match only through a sum or a resemblance, such as a typing error, and
		// counts against the limit.
		case amounts[keyOf(amount)] || e.Batch.Size > 1:
		case odd == oddLinesMax:
			c.unsearched = true
			return nil
		default:
			odd++
		}
		lines[g] = append(lines[g], c.newLine(e, n))
		return nil
	})
}

// newLine returns the line for row n of a statement.
func (c *checker) newLine(e *bookfile.Entry, n int) *line {
	l := &line{
		rowAt: rowAt{n, e.DateCell}, date: e.Date, amount: e.Postings[0].Amount,
		words: wordsOf(e.Description()), check: checkNumber(strings.Clone(e.Code())),
	}
	l.statement, l.valueDate = e.Statement, e.ValueDate()
	l.text, l.ordinal = shortHash(l.words), ordinalOf(l.date)
	if e.Memo != e.Description() || e.Code() != "" {
		l.words = wordsOf(e.Memo + " " + e.Code())
	}
	l.described, l.check = len(l.words), cmp.Or(l.check, checkNumberIn(l.words))
	if e.ID != "" {
		l.words += wordsOf(e.ID)
	}
	if e.ID != "" && !e.Counted {
		l.id = shortHash(e.ID)
	}
	if e.Batch.Size > 1 && e.Batch.Place == 0 {
		l.batchSize, l.batchID = e.Batch.Size, shortHash(e.Batch.ID)
	}
	l.counter = strings.Clone(e.Counter())
	if !c.file.IsUncategorized(e) {
		l.other = l.counter
	}
	return l
}

// findUncompared finds the missing rows for whose days the ledger lacks the log, if the file has no
// balance. Such a row may be a lost entry without a reference, and only a balance could show that.
func (c *checker) findUncompared() ([]*evidence, error) {
	isBlind := func(g *register) bool { return g.lost && g.missing > 0 && g.balance == nil }
	if !slices.ContainsFunc(c.registerList, isBlind) {
		return nil, nil
	}
	lacks := func(day journal.Date) bool {
		return !c.books.followsSnapshot(addDays(day, -c.options.days()))
	}
	found := &evidence{reason: uncompared}
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		// If the log is incomplete even near the last day, it is so for every row. Asking that
		// first may spare a query for each other day.
		if isBlind(g) && c.isUnexplained(n) && (lacks(g.last) || lacks(e.Date)) {
			found.rows = append(found.rows, &line{rowAt: rowAt{n, e.DateCell}})
		}
		return nil
	})
	if len(found.rows) == 0 {
		return nil, err
	}
	return []*evidence{found}, err
}
