package importer

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A transfer is on the statements of two accounts. The first statement may have posted its row to
// suspense, for lack of a rule. If a rule then sent the second statement's row to the first
// account, that account would have the money twice. So the second row goes to suspense too, where
// the two cancel.

// suspended has the sorted days of the rows that an account's statements have posted, by kind of
// row.
type suspended map[rowKind][]journal.Date

// rowKind is the amount of a posted row, and where it went.
type rowKind struct {
	currency, amount string
	categorized      bool // it went to another account than suspense
}

// otherSideHas reports whether the statement of a row's other account has posted the opposite row,
// at most apart days away. If categorized is false it looks for a row in suspense, and otherwise
// for one that went to a third account.
func (c *checker) otherSideHas(e *bookfile.Entry, categorized bool, apart int) (bool, error) {
	if c.account == "" || len(e.Postings) != 2 {
		return false, nil
	}
	own, other := &e.Postings[0], &e.Postings[1]
	rows, read := c.suspended[other.Account]
	if !read {
		var err error
		if rows, err = c.loadSuspended(other.Account, own.Account); err != nil {
			return false, err
		}
		c.suspended[strings.Clone(other.Account)] = rows
	}
	if len(rows) == 0 {
		return false, nil
	}
	days := rows[rowKind{other.Currency, other.Amount.String(), categorized}]
	i, _ := slices.BinarySearch(days, addDays(e.Date, -apart))
	return i < len(days) && daysBetween(e.Date, days[i]) <= apart, nil
}

// meetInSuspense sends a row to suspense if the other side of its transfer is there, and reports
// whether it did.
func (c *checker) meetInSuspense(e *bookfile.Entry) (bool, error) {
	if c.options.Match == matchNone {
		return false, nil
	}
	met, err := c.otherSideHas(e, false, c.transferDays())
	if met {
		e.Postings[1].Account = bookfile.DefaultCounterAccount
	}
	return met, err
}

// findCrossed finds the rows that are a transfer by their rule, while the other account's statement
// has posted the opposite row to a third account.
func (c *checker) findCrossed() (all []*evidence, _ error) {
	if c.account == "" || !slices.Contains(c.known, false) ||
		!slices.ContainsFunc(c.books.runs, func(r *run) bool { return r.account != "" }) {
		return nil, nil
	}
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if !c.isUnexplained(n) {
			return nil
		}
		// A row that will meet its other side in suspense is in order.
		if met, err := c.otherSideHas(e, false, c.transferDays()); met || err != nil {
			return err
		}
		found, err := c.otherSideHas(e, true, c.options.days())
		if found {
			rows := []*line{c.newLine(e, n)}
			all = append(all, &evidence{rows: rows, reason: crossed, register: g})
		}
		return err
	})
	return all, err
}

// loadSuspended reads the rows that the statements of an account have posted near the days of the
// file. It leaves out the rows that went to importing, the file's own account, because matching
// finds those.
func (c *checker) loadSuspended(account, importing string) (suspended, error) {
	isOfAccount := func(r *run) bool { return !r.undone && r.isOf(account) }
	if account == importing || account == bookfile.DefaultCounterAccount ||
		!slices.ContainsFunc(c.books.runs, isOfAccount) {
		return nil, nil
	}
	first, last := lastDate, firstDate
	for _, g := range c.registerList {
		first, last = min(first, g.first), max(last, g.last)
	}
	moves, err := c.books.loadMoves()
	if err != nil {
		return nil, err
	}
	rows := suspended{}
	const where = "reversed_by IS NULL AND date BETWEEN ? AND ?"
	err = c.books.eachStored(where, func(s *entry) {
		own := s.postings[0]
		if len(s.postings) != 2 || own.Account != account || isMove(s.reference) ||
			c.books.runAt(s.index, s.actor) == nil {
			return
		}
		if other := otherAccount(s, moves); other != importing {
			key := rowKind{
				own.Currency, own.Change().Neg().String(), other != bookfile.DefaultCounterAccount,
			}
			rows[key] = append(rows[key], s.date)
		}
	}, addDays(first, -c.transferDays()).String(), addDays(last, c.transferDays()).String())
	for _, days := range rows {
		slices.Sort(days)
	}
	return rows, err
}

// redirect applies meetInSuspense to row n, which is missing, and records the result for
// Plan.command.
func (c *checker) redirect(e *bookfile.Entry, n int) error {
	met, err := c.meetInSuspense(e)
	if met {
		c.toSuspense[n] = true
		c.met.add(e)
	}
	return err
}

// transferKey is the other account of a transfer, and its direction.
type transferKey struct {
	source string
	sign   int
}

// openTransfer returns an item that may be the transfer of a row, or nil. The statement of the
// row's other account must have posted it, it must have the row's direction, and no row may account
// for it. Its amount does not count, because a fee may be the very reason why it was not matched.
func (c *checker) openTransfer(e *bookfile.Entry) *item {
	own, day := e.Postings[0], ordinalOf(e.Date)
	g := c.registers[flowKey{own.Account, own.Currency}]
	if g == nil || c.options.Match == matchNone {
		return nil
	}
	if g.transfers == nil {
		g.transfers = without(g.items, func(it *item) bool {
			return it.Source == "" || it.Matched || it.Reversed != 0 || it.stated()
		})
	}
	for _, it := range between(g.transfers, itemDate, day-c.transferDays(), day+c.transferDays()) {
		if it.Amount.Sign() == own.Amount.Sign() && imports.Covers(it.Source, e.Counter()) {
			return it
		}
	}
	return nil
}

// transferDaysMax is how long a transfer may take, unless --match-days allows more. It is short
// enough to keep monthly transfers apart.
const transferDaysMax = 21

func (c *checker) transferDays() int { return max(transferDaysMax, c.options.days()) }

func (c *checker) noteTransfers() {
	c.noteTally(c.met, fmt.Sprintf("is posted to %s, where the statement of its other account "+
		"has left the same transfer", bookfile.DefaultCounterAccount), "")
}

// linkedEntries returns the log indexes of the entries whose links meet the condition where. The
// condition's parameter is the file's account.
func (c *checker) linkedEntries(where string) (map[int64]bool, error) {
	linked := map[int64]bool{}
	query := "SELECT log_index FROM import_links WHERE " + where
	return linked, c.books.each(query, func(row []juno.Value) error {
		linked[row[0].Integer] = true
		return nil
	}, c.account)
}
