package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
)

// A statement without running balances often has a single balance: above or below its table, at the
// end of an OFX file, or on paper, from where the user types it as --balance. The opening balance
// follows from it.

// loneBalance is the single balance of a statement. Its date is 0, and its currency empty, if the
// file does not give them.
type loneBalance struct {
	StatedBalance
	late bool // see Opening.Late
}

// adoptBalance gives the rows of a statement the opening balance that a lone balance implies.
func (f *File) adoptBalance() error {
	o := &f.options
	switch {
	case o.balance == nil && o.balanceOn != 0:
		return errors.New("--on is the date of a balance: give --balance too")
	case o.balance != nil && f.Account() == "":
		return errors.New("--balance is for the statement of an --account")
	case o.balance != nil && len(f.order) == 0:
		return f.adoptBalanceWithoutRows()
	case f.Account() != "" && f.source == nil && len(f.order)+len(f.chains) == 0 &&
		!f.ignoresBalances():
		return f.adoptDormantBalances()
	case f.Account() == "" || len(f.order) == 0:
		return nil
	}
	// The running balances of a source were computed from its balances. If the source is not
	// proven, it has at most one running balance, which confirms nothing, unless a row states the
	// opening balance too.
	for i := range f.chains {
		if f.source != nil && !f.source.proven && len(f.stated) == 0 {
			f.chains[i].derived = true
		}
	}
	b, err := f.findLoneBalance()
	if err == nil && b != nil && f.chains == nil {
		f.chains, err = f.followBalances(reading{order: f.order})
	}
	switch {
	case err != nil || b == nil:
		return err
	case len(f.chains) > 1 && o.balance != nil:
		return errors.New("the file has several currencies or accounts: leave out --balance")
	// The file's own balance is ignored if it is not evident which account and currency it is of.
	case len(f.chains) > 1 || b.Currency != "" && !means(b.Currency, f.chains[0].currency):
		return nil
	}
	return f.openBy(&f.chains[0], b)
}

func (f *File) adoptBalanceWithoutRows() error {
	o := &f.options
	if o.currency == "" || o.balanceOn == 0 {
		return errors.New("the file has no rows, so --balance needs --currency and --on")
	}
	f.Balances = []StatedBalance{{Date: o.balanceOn, Amount: *o.balance, Currency: o.currency}}
	return nil
}

// openBy derives the opening balance of c from b, by subtracting the rows up to b's date. If c has
// an opening balance already, it compares the two. A difference is an error only if b comes from
// --balance, which also replaces an opening balance that was itself derived.
func (f *File) openBy(c *chain, b *loneBalance) error {
	opening, given := b.Amount, f.options.balance != nil
	var lastDay Date
	err := f.eachRow(func(r *row) error {
		lastDay = max(lastDay, f.date(r))
		m, err := f.movement(r)
		if b.Date == 0 || f.date(r) <= b.Date {
			opening = minus(opening, m.net())
		}
		return err
	})
	if f.owed {
		opening = opening.Neg()
	}
	switch {
	case err != nil:
		return err
	case !c.known || given && (c.derived || c.unproven != "") || c.eitherOrder && !b.late:
		c.opening, c.known, c.derived, c.late, c.through = opening, true, true, b.late, b.Date
		c.unproven, c.last = "", b.StatedBalance
		if b.late {
			c.unproven = fmt.Sprintf("the balance on line %d may include later rows; if it "+
				"includes none, give --balance %s --on %s --post-opening", b.Line, b.Amount,
				cmp.Or(b.Date, lastDay))
		}
	case c.opening.Equal(opening):
		c.through, c.last = b.Date, b.StatedBalance
	case given:
		return fmt.Errorf("--balance differs by %s from the balance that the file has for that "+
			"day: correct it, or leave it out", Money(minus(opening, c.opening).Abs(), c.currency))
	}
	return nil
}

// findLoneBalance returns the balance from --balance, or else from the file. It returns nil if
// there is none, or if --balance is not given and a source's own balances already confirm its rows.
func (f *File) findLoneBalance() (*loneBalance, error) {
	switch o := &f.options; {
	case o.balance != nil:
		return &loneBalance{StatedBalance{Date: o.balanceOn, Amount: *o.balance}, false}, nil
	case f.source == nil:
		b, err := f.findBalanceBesideTable()
		if b == nil || b.late {
			b = cmp.Or(f.findBalanceAmongRows(), b)
		}
		return b, err
	case !f.source.proven && len(f.Balances) > 0 && !f.Balances[len(f.Balances)-1].Opening:
		return &loneBalance{f.Balances[len(f.Balances)-1], f.source.late}, nil
	}
	return nil, nil
}

// findBalanceAmongRows returns the last labelled row of a table that has no opening balance.
func (f *File) findBalanceAmongRows() *loneBalance {
	isKnown := func(c chain) bool { return c.known }
	if len(f.lastLabels) != 1 || slices.ContainsFunc(f.chains, isKnown) {
		return nil
	}
	return &loneBalance{slices.Collect(maps.Values(f.lastLabels))[0], false}
}

// OpenWithOldestRow takes the oldest row for the opening balance, and reports whether it did. That
// needs a table whose single balance is the sum of all rows, so that either the account began at
// zero or the row is a balance under an unknown label. Only the books can tell, so the row must
// also have one of the amounts in booked, which the books hold before the file.
func (f *File) OpenWithOldestRow(booked ...juno.Amount) bool {
	if f.source != nil || f.has(roleBalance) || len(f.order) == 0 || len(f.chains) != 1 {
		return false
	}
	var r row
	c := &f.chains[0]
	net, ok := f.netOf(f.order[0], &r)
	if !ok || !c.derived || c.late || c.opening.Sign() != 0 || net.Sign() == 0 ||
		!slices.ContainsFunc(booked, net.Equal) {
		return false
	}
	c.opening, c.moved, c.derived = net, minus(c.moved, net), false
	f.kinds[r.index], f.order, f.counted = textRow, f.order[1:], false
	f.note("line %d is not posted: it is the opening balance, which the books have", r.line)
	return true
}

// findBalanceBesideTable looks above and below the table for a balance. It returns the only closing
// balance, or else the newest row that is simply called a balance. In such a row, banks give the
// balance on the day of the download.
func (f *File) findBalanceBesideTable() (*loneBalance, error) {
	var r row
	if err := f.rows.read(int(f.order[len(f.order)-1]), &r); err != nil {
		return nil, err
	}
	lastDay := f.date(&r)
	top, bottom := int(slices.Min(f.order)), int(slices.Max(f.order))
	var closing, others []loneBalance
	for i, kind := range f.kinds {
		// Only closing rows count, and text rows that are neither between the rows of data nor the
		// header.
		if kind != closingRow && (kind != textRow || top < i && i < bottom || i == f.first-1 &&
			f.header != nil) {
			continue
		}
		if err := f.rows.read(i, &r); err != nil {
			return nil, err
		}
		switch b, ok := f.balanceOfRow(&r); {
		case !ok:
		case kind == closingRow && namesBookedBalance(r.cells, closingWords):
			// A closing balance follows all rows, whatever their dates. Its date is cleared if it
			// might exclude some of them.
			if !f.byDate || b.Date < lastDay {
				b.Date = 0
			}
			closing = append(closing, loneBalance{b, false})
		// Such a balance is late, and may include further rows, unless the table reaches its date.
		case namesBookedBalance(r.cells, bookedBalanceWords) && (b.Date == 0 || b.Date >= lastDay):
			others = append(others, loneBalance{b, !f.listsThrough(b.Date, lastDay)})
		}
	}
	if len(closing) == 1 {
		return &closing[0], nil
	}
	if len(others) == 0 {
		return nil, nil
	}
	byDate := func(a, b loneBalance) int { return cmp.Compare(a.Date, b.Date) }
	return new(slices.MaxFunc(others, byDate)), nil
}

// balanceOfRow reads the amount, the currency and the date of a row that states a balance.
func (f *File) balanceOfRow(r *row) (StatedBalance, bool) {
	stated := f.statedBalance(r)
	// If all rows have whole amounts, the column's decimal mark is unknown, so the balance is read
	// with either mark.
	for i := len(r.cells) - 1; i >= 0 && !stated.present; i-- {
		if !isWrittenDate(r.cells[i]) {
			stated = f.ignoredAmount(r, i)
		}
	}
	b := StatedBalance{Line: r.line, Amount: stated.Amount, Currency: strings.Clone(stated.unit)}
	// A debt that the file writes as a positive number is a negative balance in the books.
	if o := &f.options; f.owed || o.positiveBalance == balanceOwed ||
		o.positiveBalance == "" && o.negate && f.isDebtAccount() && b.Amount.Sign() > 0 {
		b.Amount = b.Amount.Neg()
	}
	for i, cell := range r.cells {
		// The date can end a label, as in "Balance as of 31 Jan 2026:". So words are dropped from
		// the front until a date is left.
		for text := strings.TrimSuffix(cell, ":"); text != "" && i != stated.column; {
			if isWrittenDate(text) {
				b.Date = f.writtenDate(text)
				break
			}
			_, text, _ = strings.Cut(text, " ")
		}
	}
	return b, stated.present
}
