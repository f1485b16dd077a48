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

	OnlyAtBank, OnlyInBooks []OpenItem
	// Unexplained is what the books have more than the bank, apart from the open items.
	Unexplained juno.Amount
	Cause       string // the likely one of that
}

// OpenItem is a row that the books lack, or an entry that the bank lacks.
type OpenItem struct {
	Name   string // "line 7" or "entry 12 (inv-3)"
	Date   journal.Date
	Amount juno.Amount
	Memo   string
	// Twin is the line of a row that may be this entry, and that the books have besides; or 0.
	Twin int
}

// Reconcile matches a statement with the books as [Check] does, and lists what is left of both.
func Reconcile(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options,
) (all []Reconciliation, err error) {
	if file.Shape != bookfile.Statement {
		return nil, fmt.Errorf("the file is a %s, and only a statement can be reconciled",
			file.Shape)
	}
	o.Repost = true // the books lack a reversed row, unless it matches the entry that corrects it
	c, err := newChecker(ctx, ledger, file, client, o)
	if err == nil {
		err = c.findKnown(func(int, int) {})
	}
	if err == nil {
		err = c.matchRows(outstandingDaysMax)
	}
	if err != nil {
		return nil, err
	}
	if len(c.registerList) == 0 {
		return nil, errors.New("the file has neither rows nor a balance")
	}
	rows, err := c.onlyAtBank()
	for i := 0; err == nil && i < len(c.registerList); i++ {
		g := c.registerList[i]
		if !g.exists {
			return nil, errors.New(refusal(juno.CodeAccount, fmt.Sprintf(
				"the ledger shows no account %q, or no currency %s", g.account, g.currency)))
		}
		r := g.reconciliation(rows[g])
		if r.OnlyInBooks, err = c.describeItems(g.onlyInBooks()); err == nil {
			err = c.findTwins(g, r.OnlyInBooks)
		}
		all = append(all, r)
	}
	return all, err
}

// onlyAtBank returns the rows that the books lack on the last day of the file.
func (c *checker) onlyAtBank() (map[*register][]OpenItem, error) {
	rows, later := map[*register][]OpenItem{}, map[int]bool{}
	for _, g := range c.registerList {
		for _, l := range g.lines {
			later[l.n] = l.item != nil && l.item.date > g.last
		}
	}
	return rows, c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if !c.known[n] || later[n] {
			rows[g] = append(rows[g], OpenItem{
				Name: fmt.Sprint("line ", c.lineOf(e.DateCell)), Date: journal.Date(e.Date),
				Amount: e.Postings[0].Amount, Memo: strings.Clone(e.Memo),
			})
		}
		return nil
	})
}

func (g *register) reconciliation(rows []OpenItem) Reconciliation {
	r := Reconciliation{
		Account: g.account, Currency: g.currency, From: g.first, To: g.last, OnlyAtBank: rows,
	}
	// The entries of known rows are those rows, and what is settled.
	r.Books = plus(g.start, g.moved)
	for _, row := range rows {
		r.Books = minus(r.Books, row.Amount)
	}
	for day, amount := range g.settled {
		if day <= g.last {
			r.Books = plus(r.Books, amount)
		}
	}
	for _, it := range g.items {
		if it.line == nil && it.date <= g.last {
			r.Books = plus(r.Books, it.amount)
		}
	}
	if g.opening == nil {
		return r
	}
	g.settleEdges()
	r.Bank = new(plus(*g.opening, g.moved))
	r.Unexplained = minus(r.Books, *r.Bank)
	for _, row := range rows {
		r.Unexplained = plus(r.Unexplained, row.Amount)
	}
	for _, it := range g.onlyInBooks() {
		r.Unexplained = minus(r.Unexplained, it.amount)
	}
	if r.Unexplained.Sign() != 0 {
		r.Cause = fmt.Sprintf("they differ from %s on: %s", g.first,
			g.openingCause(gap{amount: r.Unexplained}, "--post-opening"))
	}
	return r
}

// describeItems reads the memos of some entries.
func (c *checker) describeItems(items []*item) (all []OpenItem, err error) {
	var indexes []int64
	for _, it := range items {
		indexes = append(indexes, it.index)
	}
	memos := map[place]string{}
	const query = "SELECT log_index, entry, reference, memo FROM journal WHERE log_index"
	err = c.books.eachHeld(query, indexes, func(row []juno.Value) error {
		memos[placeOf(row[0].Integer, row[1].Integer, row[2].Text)] = row[3].Text
		return nil
	})
	for _, it := range items {
		all = append(all, OpenItem{
			Name: it.name(), Date: it.date, Amount: it.amount, Memo: memos[it.place],
		})
	}
	slices.SortStableFunc(all, func(a, b OpenItem) int { return cmp.Compare(a.Date, b.Date) })
	return all, err
}

// findTwins marks the entries, which are in order of date, that the bank may have cleared after
// all: a later row has their amount, and another entry.
func (c *checker) findTwins(g *register, entries []OpenItem) error {
	byAmount := map[string][]*OpenItem{}
	for i := range entries {
		key := entries[i].Amount.String()
		byAmount[key] = append(byAmount[key], &entries[i])
	}
	return c.eachRow(func(of *register, e *bookfile.Entry, n int) error {
		key := e.Postings[0].Amount.String()
		waiting := byAmount[key]
		if of == g && c.known[n] && len(waiting) > 0 &&
			daysBetween(journal.Date(e.Date), waiting[0].Date) <= c.options.days() {
			waiting[0].Twin, byAmount[key] = c.lineOf(e.DateCell), waiting[1:]
		}
		return nil
	})
}
