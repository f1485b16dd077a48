package views

import (
	"cmp"
	"math"
	"slices"

	"juno"
	"juno/db/sql"
	"juno/internal/access/budget"
)

// listedChanges builds the rows of accounts_history for a short list of accounts from the stored
// histories of their balances. It parses a log entry only if that has created one of the accounts,
// or has changed several of their balances, whose order only the entry knows.
type listedChanges struct {
	*changeRows
	rest []listedChange // in the direction of the scan
	held budget.Buffer
	rows []sql.AccountChangeRow
	used int
}

// listedChange is a change of a balance, or the creation of an account if it has no currency.
type listedChange struct {
	balanceOf
	index   juno.Index
	after   juno.Amount
	delta   juno.Amount
	version uint64
}

const (
	// entriesPerListedChange is how many entries of column blocks are passed in the time of one
	// change from the history of a balance.
	entriesPerListedChange = 16
	// listedChangeBytes is about the memory of a listedChange in a slice that has grown.
	listedChangeBytes = 256
	// historyBytes is about the memory of an account's histories, each of which has read a page.
	historyBytes = 8 << 10
)

// listedChangesOf returns a cursor over the changes of some accounts in a range. It returns
// errTooMany if a scan is faster, or if there is no memory for them.
func (c *changeRows) listedChangesOf(
	accounts []string, r sql.Range,
) (sql.Cursor[sql.AccountChangeRow], error) {
	l := &listedChanges{changeRows: c, held: c.v.buffer()}
	r.From = c.v.firstEntry(r.From)
	if err := l.collect(accounts, r); err != nil {
		l.held.Release()
		return nil, err
	}
	slices.SortFunc(l.rest, func(a, b listedChange) int { return cmp.Compare(a.index, b.index) })
	if r.Descending {
		slices.Reverse(l.rest)
	}
	// The scan passes over most entries, and so cannot carry balances from one to the next.
	c.stored.walks, c.carried.ordered = false, false
	c.actors = c.v.actorsOf(r, 0)
	return &cursor[sql.AccountChangeRow]{ctx: c.v.ctx, next: l.next, end: func() {
		l.held.Release()
		c.close()
	}}, nil
}

// collect fills l.rest, in no order. It counts the changes of all accounts before it reads any.
func (l *listedChanges) collect(accounts []string, r sql.Range) error {
	r.Descending = false
	histories, count := make([]*indexMerge, len(accounts)), uint64(len(accounts))
	entries := uint64(r.To - min(r.From, r.To))
	most := entries / entriesPerListedChange
	// A page reads about RowsHint × entries / count entries from the log instead, each of which
	// costs as much as PointCost changes.
	if r.RowsHint > 0 {
		most = min(most, uint64(math.Sqrt(float64(r.RowsHint)*float64(entries)*PointCost)))
	}
	for i, name := range accounts {
		m, err := l.v.accountIndexes(name, r)
		if err = cmp.Or(err, l.v.ctx.Err()); err != nil {
			return err
		}
		histories[i], count = m, count+m.count
		bytes := int64(count)*listedChangeBytes + int64(i)*historyBytes
		if count > most || hold(&l.held, bytes) != nil {
			return errTooMany
		}
	}
	for i, name := range accounts {
		a, _, err := l.v.accountOf(name)
		if r.From <= a.Created && a.Created < r.To {
			made := listedChange{balanceOf: balanceOf{account: name}, index: a.Created}
			l.rest = append(l.rest, made)
		}
		for _, s := range histories[i].sources {
			for err == nil && s.ok {
				err = l.add(name, s)
			}
		}
		if err = cmp.Or(err, l.v.ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

// add consumes the next change of a history.
func (l *listedChanges) add(name string, s *changeSource) error {
	at, of := s.head, balanceOf{name, s.currency}
	after, delta, err := l.v.storedChange(of, at, s.last.Value)
	l.rest = append(l.rest, listedChange{of, at.Index, after.Amount, delta, after.Changes})
	return cmp.Or(err, s.advance())
}

func (l *listedChanges) next() (*sql.AccountChangeRow, error) {
	for l.used == len(l.rows) {
		if len(l.rest) == 0 {
			return nil, nil
		}
		if err := l.readEntry(); err != nil {
			return nil, err
		}
		l.used = 0
	}
	l.used++
	return &l.rows[l.used-1], nil
}

// readEntry makes the rows of the next log entry, in the direction of the scan.
func (l *listedChanges) readEntry() error {
	first, n := l.rest[0], 1
	for n < len(l.rest) && l.rest[n].index == first.index {
		n++
	}
	l.rest = l.rest[n:]
	if n > 1 || first.currency == "" {
		e, err := l.v.entryAt(depthOps, first.index)
		if err == nil {
			l.rows, err = l.ofEntry(l.rows[:0], e)
		}
		if l.descending {
			slices.Reverse(l.rows)
		}
		return err
	}
	e, err := l.entryAt(first.index)
	if err != nil {
		return err
	}
	l.rows = append(l.rows[:0], sql.AccountChangeRow{})
	row := &l.rows[0]
	err = l.fill(row, e, first.balanceOf, false)
	row.Balance, row.Version, row.Delta = first.after, first.version, first.delta
	return err
}
