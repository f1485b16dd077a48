package importer

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// A rule may send a row to another own account whose statement has the same transfer, and has left
// it in suspense. The row then goes to suspense too, where the two cancel.

// suspended is the rows of an account's statements that went to suspense, by currency and amount.
type suspended map[[2]string][]journal.Date

// meetInSuspense sends a row to suspense if the other side of its transfer is there, and reports
// whether it did.
func (c *checker) meetInSuspense(e *bookfile.Entry) (bool, error) {
	if c.account == "" || len(e.Postings) != 2 || c.options.Match == matchNone {
		return false, nil
	}
	own, other := &e.Postings[0], &e.Postings[1]
	rows, read := c.suspended[other.Account]
	if !read {
		var err error
		g := c.registers[flowKey{own.Account, own.Currency}]
		if rows, err = c.loadSuspended(other.Account, g); err != nil {
			return false, err
		}
		c.suspended[strings.Clone(other.Account)] = rows
	}
	if len(rows) == 0 {
		return false, nil
	}
	days, date := rows[[...]string{other.Currency, other.Amount.String()}], journal.Date(e.Date)
	i, _ := slices.BinarySearch(days, addDays(date, -c.options.days()))
	if i == len(days) || daysBetween(date, days[i]) > c.options.days() {
		return false, nil
	}
	other.Account = bookfile.DefaultCounterAccount
	return true, nil
}

func (c *checker) loadSuspended(account string, g *register) (suspended, error) {
	if account == g.account || account == bookfile.DefaultCounterAccount ||
		!slices.ContainsFunc(c.books.runs, func(r *run) bool {
			return !r.undone && r.isOf(account)
		}) {
		return nil, nil
	}
	first, last := g.first, g.last
	for _, g := range c.registerList {
		first, last = min(first, g.first), max(last, g.last)
	}
	rows := suspended{}
	query := storedWhere + "reversed_by IS NULL AND date BETWEEN ? AND ?"
	err := c.books.each(query, readStored(func(s *stored) {
		p := s.postings
		if len(p) == 2 && p[0].Account == account && c.books.runAt(s.index, s.actor) != nil &&
			p[1].Account == bookfile.DefaultCounterAccount {
			key := [...]string{p[0].Currency, p[0].Change().Neg().String()}
			rows[key] = append(rows[key], s.date)
		}
	}), addDays(first, -c.options.days()).String(), addDays(last, c.options.days()).String())
	for _, days := range rows {
		slices.Sort(days)
	}
	return rows, err
}

// redirect applies meetInSuspense to the nth entry, which is missing.
func (c *checker) redirect(e *bookfile.Entry, n int) error {
	met, err := c.meetInSuspense(e)
	if met {
		c.toSuspense[n] = true
		c.met.add(e)
	}
	return err
}

func (c *checker) noteTransfers() {
	c.noteTally(c.met, fmt.Sprintf("is posted to %s, where the statement of its other account "+
		"has left the same transfer", bookfile.DefaultCounterAccount), "")
}

// linkedElsewhere returns the entries with which rows of other accounts are linked.
func (c *checker) linkedElsewhere() (map[int64]bool, error) {
	linked := map[int64]bool{}
	const query = "SELECT log_index FROM import_links WHERE account <> ?"
	return linked, c.books.each(query, func(row []juno.Value) error {
		linked[row[0].Integer] = true
		return nil
	}, c.account)
}
