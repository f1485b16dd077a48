package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// Reconciliation compares one balance of a statement with the books. Amounts are positive if they
// come in.
type Reconciliation struct {
	Account, Currency string
	From, To          journal.Date
	// Bank and Books are the balances at the end of the last day. Bank is nil if the file has none.
	Bank  *juno.Amount
	Books juno.Amount
	// Estimated says that Books may include entries with later dates from before the ledger's
	// snapshot.
	Estimated bool

	OnlyAtBank, OnlyInBooks []OpenItem
	// Inferred are the rows that count as booked, although they may be other payments.
	Inferred []OpenItem
	// Unexplained is the amount by which the books exceed the bank, apart from OnlyAtBank and
	// OnlyInBooks.
	Unexplained juno.Amount
	// Objection says why the account is not reconciled. It is empty if it is.
	Objection string
	// Unconfirmed says that the only objection is that the balance proves nothing, because the
	// opening balance was derived from it.
	Unconfirmed bool
}

// OpenItem is a row that the books lack, or an entry that the bank lacks.
type OpenItem struct {
	Name   string // "line 7" or "entry 12 (inv-3)"
	Date   journal.Date
	Amount juno.Amount
	Memo   string
	// Warning, unless it is empty, says what the item may repeat or was taken for, or that the item
	// is still open and that a posted row may include it.
	Warning string
}

// Reconcile matches a statement with the books as [Check] does, and lists what is left of both.
func Reconcile(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options,
) (all []Reconciliation, err error) {
	if file.Shape != bookfile.Statement {
		return nil, fmt.Errorf("the file is a %s, and only a statement can be reconciled",
			file.Shape)
	}
	o.purpose = reconciling
	c, err := decideVerdicts(ctx, ledger, file, client, o, noProgress)
	if err != nil {
		return nil, err
	}
	if len(c.registerList) == 0 {
		return nil, errors.New("the file has neither rows nor a balance")
	}
	rows, lines, err := c.listRows()
	if err != nil {
		return nil, err
	}
	for _, g := range c.registerList {
		if !g.exists {
			return nil, errors.New(refusal(juno.CodeAccount, fmt.Sprintf(
				"the ledger shows no account %q, or no currency %s", g.account, g.currency)))
		}
		all = append(all, c.reconciliation(g, rows[g], lines))
	}
	return all, nil
}

// listedRows are the rows of a register that a reconciliation shows: the missing ones, and the ones
// whose links may be wrong.
type listedRows struct{ missing, inferred []OpenItem }

// listRows returns the listed rows of each register, and the line numbers of the rows that may be
// booked twice.
func (c *checker) listRows() (map[*register]listedRows, map[usedAt]string, error) {
	rows, lines := map[*register]listedRows{}, map[usedAt]string{}
	return rows, lines, c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if c.doubledAt[c.entryOf[n]] != nil {
			lines[c.entryOf[n]] = c.lineOf(e.DateCell)
		}
		found, listed := c.evidenceAbout(n), rows[g]
		if c.known[n] && !found.isWeakLink() {
			return nil
		}
		row := OpenItem{
			Name: "line " + c.lineOf(e.DateCell), Date: e.Date,
			Amount: e.Postings[0].Amount, Memo: strings.Clone(e.Memo),
		}
		if found.needsReview() || found.reason == otherPayment {
			row.Warning = "may be " + found.claim()
		}
		if c.known[n] {
			row.Warning = "taken for " + found.claim()
			listed.inferred = append(listed.inferred, row)
		} else {
			listed.missing = append(listed.missing, row)
			g.notePosted(row.Date, row.Amount, e.Counter())
		}
		rows[g] = listed
		return nil
	})
}

// listed returns an item as an OpenItem, with a remark after its name.
func (it *item) listed(remark string) OpenItem {
	return OpenItem{Name: it.name() + remark, Date: it.Date, Amount: it.Amount, Memo: it.Memo}
}

// reconciliation builds the result for one register. rows and lines are from listRows.
func (c *checker) reconciliation(
	g *register, rows listedRows, lines map[usedAt]string,
) Reconciliation {
	r := Reconciliation{
		Account: g.account, Currency: g.currency, From: g.from, To: g.through,
		OnlyAtBank: rows.missing, Inferred: rows.inferred,
		Books: g.book.BookedOn(g.through), Estimated: g.estimated, Unexplained: g.excess,
	}
	// Look for the rows that are known, although the books lack their money on the last day: their
	// entries were reversed, or are dated later.
	var reversed []*item
	openOn := g.book.OpenOn(g.through)
	for _, it := range g.items {
		switch {
		case it.Status == imports.Revoked && it.claimed:
			reversed = append(reversed, it)
		// Record the days of the posted rows, which mayBePosted needs below.
		case it.Status == imports.Posted && it.Date <= g.through:
			g.notePosted(it.Date, it.Amount, "")
		// A correction that equals what the bank has needs no mention, even if it is dated later.
		case it.Status == imports.Replaces && openOn(&it.Item).Sign() == 0:
		case it.Reversed == 0 && it.Date > g.through && (it.Matched || it.Day <= g.through):
			r.OnlyAtBank = append(r.OnlyAtBank, it.listed(", which is dated later"))
		}
	}
	// If the reversed rows are the whole difference, they are listed, and nothing is unexplained.
	if g.balance == nil || plus(g.excess, sumOf(reversed)).Sign() == 0 {
		r.Unexplained = zero
		for _, it := range reversed {
			r.OnlyAtBank = append(r.OnlyAtBank, it.listed(", which was reversed"))
		}
	}
	twins := c.twinsIn(g, lines)
	for _, it := range g.openItems() {
		open := it.listed("")
		open.Warning = twins[it.Place]
		if open.Warning == "" && c.mayBePosted(g, it) {
			open.Warning = g.ageOf(it) + ", so check that no posted row includes this payment"
		}
		r.OnlyInBooks = append(r.OnlyInBooks, open)
	}
	slices.SortStableFunc(r.OnlyInBooks, func(a, b OpenItem) int {
		return cmp.Compare(a.Date, b.Date)
	})
	if g.balance != nil {
		r.Bank = &g.closing
	}
	r.Objection = c.objection(g, &r, twins)
	if r.Objection == "" && g.assumed {
		r.Objection, r.Unconfirmed = "the file has one balance, and "+assumedNote, true
	}
	return r
}

// twinsIn returns, for some open items of a register, a text that says which posted row or other
// entry may be the same payment.
func (c *checker) twinsIn(g *register, lines map[usedAt]string) map[imports.Place]string {
	twins := map[imports.Place]string{}
	for at, other := range c.findDoubledTransfers(g) {
		twins[at] = fmt.Sprintf("booked twice if it is %s of %s", other.name(), other.Date)
	}
	for _, d := range c.doubled {
		name := fmt.Sprintf("%s of %s", d.posted[0].name(), d.posted[0].Day)
		if line := lines[d.posted[0].claimKey()]; line != "" {
			name = "line " + line
		}
		if len(d.posted) > 1 {
			name += fmt.Sprintf(" and %d more", len(d.posted)-1)
		} else if len(d.entries) > 1 {
			name = "a part of " + name
		}
		for _, it := range d.entries {
			if d.register == g && d.verdict == verdictReview {
				twins[it.Place] = "booked twice if it is " + name
			}
		}
	}
	return twins
}

// objection returns the first reason why a register is not reconciled, or "".
func (c *checker) objection(g *register, r *Reconciliation, twins map[imports.Place]string) string {
	// mayDouble reports whether importing the file may book a row of this register twice. A
	// disputed row does not count, because the balances agree if it is linked.
	mayDouble := func(e *evidence) bool {
		return cmp.Or(e.register, g) == g && e.needsReview() && e.reason.certainty != disputed
	}
	twice := slices.IndexFunc(g.items, func(it *item) bool { return twins[it.Place] != "" })
	switch {
	case c.otherAccount != "":
		return c.otherAccount
	case g.uncompared != "":
		return g.uncompared
	case r.Bank == nil:
		return "the file has no balance; give the bank's with --balance AMOUNT --on DATE"
	case r.Unexplained.Sign() != 0:
		since, cause := c.likelyCause(g)
		return fmt.Sprintf("%s are unexplained; they differ from %s on: %s",
			bookfile.Money(r.Unexplained.Abs(), g.currency), since, cause)
	case twice >= 0:
		return fmt.Sprintf("a payment may be booked twice; reverse one of its entries or undo the "+
			"row's import, or if both are right, import the row's file with --plan and "+
			"--decisions, and the verdict known; %s is %s", g.items[twice].name(),
			twins[g.items[twice].Place])
	case slices.ContainsFunc(c.evidence, mayDouble):
		return "a row may be in the books; with juno import, " + planRemedy
	case c.unsearched:
		return unsearchedNote
	}
	return ""
}
