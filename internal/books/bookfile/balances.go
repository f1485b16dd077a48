package bookfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// chain is the running balance of one account in one currency.
type chain struct {
	account, currency string
	first             int  // the index of the account's first row
	firstDay          Date // the date of that row
	opensOn           Date // the date that a table gives its opening balance, or 0

	moved   juno.Amount // the sum of all rows so far
	opening juno.Amount // the balance before the first row, as the first balance implies it
	known   bool        // opening is set
	// last is the last balance that the file states, and trailing has the rows after the last
	// running balance, unless a closing balance confirms them.
	last     StatedBalance
	lastRow  int // the row of the last running balance
	trailing []int32
	// balances counts the rows that have a balance. positive is the number of positive balances
	// less the number of negative ones.
	balances, positive int

	// derived, late, unproven and through qualify opening; see the fields of the same names in
	// Opening.
	derived, late bool
	unproven      string
	through       Date
	stated        *int // the dated row that states the opening balance, if there is one
	eitherOrder   bool // the opposite order of the rows fits too, with another opening balance
}

// chainOf returns the index in f.chains of an account's chain in a currency, or -1.
func (f *File) chainOf(account, currency string) int {
	isOwn := func(c chain) bool { return c.account == account && c.currency == currency }
	return slices.IndexFunc(f.chains, isOwn)
}

// reading is one hypothesis about how a statement's rows and balances belong together.
type reading struct {
	order       []int32 // the indexes of the rows, oldest first
	owed        bool    // the balance rises with money that goes out
	feeIncluded bool    // the amounts are net of the fee
	// early holds the rows whose balance is not checked, because it is the balance at the end of
	// the day and the row is not the day's last.
	early map[int32]bool
}

// orderRows puts the oldest row first, except in a journal, and checks the balances that a
// statement gives. It tries one reading after another, and adopts the first under which all
// balances are right. If none fits, it returns the error of the first, most usual reading, unless
// tryDayEnds has rewritten it.
func (f *File) orderRows() error {
	if len(f.order) == 0 {
		return nil
	}
	days, err := f.daysOfRows()
	if err != nil {
		return err
	}
	defer func() { f.byDate = isByDate(f.order, days) }()
	if f.Shape == Journal {
		return nil
	}
	forward, backward := f.order, slices.Clone(f.order)
	slices.Reverse(backward)
	if days[forward[0]] > days[backward[0]] {
		forward, backward = backward, forward
	}
	f.order = forward
	// stated says that the file has a row with its opening or its closing balance.
	stated := slices.Contains(f.kinds, openingRow) || slices.Contains(f.kinds, closingRow)
	if f.Shape != Statement || f.options.account == "" || !f.has(roleBalance) && !stated {
		return nil
	}
	// Some banks list the days in one order and the rows of a day in the other.
	orders := [][]int32{forward, reverseWithinDays(forward, days)}
	// If the rows are not sorted by the date column, the balances may follow another date, such as
	// the value date. The opposite order is then tried too.
	if !isByDate(forward, days) {
		orders = append(orders, backward)
	}
	// first is the error of the first reading. tryReading changes f.feeIncluded, so asNamed keeps
	// the value that the names of the columns suggest.
	var first error
	asNamed := f.feeIncluded
	for _, owed := range f.balanceSigns() {
		for _, feeIncluded := range []bool{asNamed, !asNamed} {
			for _, order := range orders {
				err := f.tryReading(reading{order, owed, feeIncluded, nil})
				if err == nil && isByDate(forward, days) && isByDate(backward, days) {
					f.vetOrder(reading{reverseWithinDays(order, days), owed, feeIncluded, nil})
				}
				wrong, ok := errors.AsType[*wrongBalance](err)
				if !ok {
					return err
				}
				first = cmp.Or(first, wrong.error)
			}
			// It is an open question whether the amounts include the fee only if the file has a fee
			// column and no net column.
			if !f.has(roleFee) || f.has(roleNet) {
				break
			}
		}
	}
	if fits, err := f.tryDayEnds(days, asNamed, first); fits || err != nil {
		return err
	}
	// Balances that fit still decide the order and the fees, even if they are not to be compared.
	f.feeIncluded = asNamed
	if f.dropsBalances() {
		return nil
	}
	if fault, ok := errors.AsType[*Error](first); ok {
		if f.Skipped > 0 {
			fault.Cause += "; if skipped rows moved money, add their \"post-status\" to --rules"
		}
		fault.Cause += "; if the balances are wrong and the rows complete, give " +
			f.balancesOffFlag()
	}
	return f.suggestSubaccounts(first, orders)
}

// daysOfRows returns the dates of the rows to post, by the index of the row.
func (f *File) daysOfRows() ([]Date, error) {
	days := make([]Date, f.rows.count())
	return days, f.eachRow(func(r *row) error {
		days[r.index] = f.date(r)
		return nil
	})
}

// vetOrder marks the adopted balances as unproven if another reading fits too, and gives another
// closing balance. A payment of 50 and its refund on one day fit in either order, and leave the
// account with 200 or with 150.
func (f *File) vetOrder(other reading) {
	if f.source != nil || len(f.chains) != 1 || f.chains[0].moved.Sign() != 0 {
		return
	}
	c := &f.chains[0]
	chains, err := f.followBalances(other)
	if err != nil || f.checkStatedBalances(&chains[0]) != nil ||
		chains[0].opening.Equal(c.opening) {
		return
	}
	one, another := c.opening, chains[0].opening
	if f.owed {
		one, another = one.Neg(), another.Neg()
	}
	c.eitherOrder = true
	c.unproven = fmt.Sprintf("the rows fit their balances in either order: give the closing "+
		"balance, as --balance %s --post-opening or --balance %s --post-opening", one, another)
}

// balanceSigns returns the values of reading.owed to try. Their order matters: in a file with a
// single balance, whichever is tried first fits.
func (f *File) balanceSigns() []bool {
	switch o := &f.options; {
	// A source keeps the usual order. The reader of OFX has already applied --positive-balance.
	case f.source != nil:
	// --negate has reversed a balance in the column of the amounts already.
	case o.negate && !f.has(roleBalance) && len(f.datedOpenings) > 0:
	case o.positiveBalance == balanceOwed,
		o.positiveBalance == "" && o.negate && f.has(roleBalance) && f.isDebtAccount():
		return []bool{true, false}
	}
	return []bool{false, true}
}

// tryDayEnds tries the reading that every row shows the balance at the end of its day, and adopts
// it if it fits. days has the date of each row. wrong is the error of the usual reading. If the
// file has such balances but they do not fit or cannot be confirmed, tryDayEnds rewrites wrong to
// say so.
func (f *File) tryDayEnds(days []Date, feeIncluded bool, wrong error) (fits bool, err error) {
	early, firstDay := map[int32]bool{}, days[f.order[0]]
	// uniform says that the rows of each day all show the same balance. confirmable says that such
	// balances can check the rows, which takes at least two days.
	uniform, confirmable := f.has(roleBalance), firstDay != days[f.order[len(f.order)-1]]
	var last row
	err = f.eachRow(func(r *row) error {
		if last.cells != nil && days[last.index] == days[r.index] {
			early[int32(last.index)] = true
			uniform = uniform && r.raw(f.at[roleBalance]) == last.raw(f.at[roleBalance])
			// No balance precedes the first day, so none would show a row that is there twice.
			twice := days[r.index] == firstDay && slices.Equal(r.cells, last.cells)
			confirmable = confirmable && !twice
		}
		last.index, last.cells = r.index, append(last.cells[:0], r.cells...)
		return nil
	})
	if err != nil || !uniform || len(early) == 0 {
		return false, err
	}
	fault, ok := errors.AsType[*Error](wrong)
	if !ok {
		return false, wrong
	}
	if !confirmable {
		fault.Cause += "; if it is the balance at the end of the day, give " +
			f.roleFlag(f.at[roleBalance], roleNone)
		return false, nil
	}
	for _, owed := range f.balanceSigns() {
		err := f.tryReading(reading{f.order, owed, feeIncluded, early})
		failed, isWrong := errors.AsType[*wrongBalance](err)
		if !isWrong {
			f.note("the balances are those at the end of each day")
			return true, err
		}
		// Report the difference under the usual sign of the balances.
		if own, ok := errors.AsType[*Error](failed.error); ok && !owed {
			*fault = *own
		}
	}
	return false, nil
}

// suggestSubaccounts returns wrong, the error of a wrong balance. If the balances are right when
// the rows are grouped by some ignored column, it adds the advice to make that column the
// subaccount.
func (f *File) suggestSubaccounts(wrong error, orders [][]int32) error {
	fault, ok := errors.AsType[*Error](wrong)
	if !ok || f.has(roleSubaccount) {
		return wrong
	}
	defer func() { f.at[roleSubaccount] = noColumn }()
	for i, c := range f.columns {
		// A column of accounts has a value in every row, and has several values, some of which
		// repeat.
		if n := len(c.profile.values); c.role != roleNone || n < 2 || n == len(f.order) ||
			c.profile.filled < len(f.order) {
			continue
		}
		f.at[roleSubaccount] = i
		for _, order := range orders {
			for _, f.feeIncluded = range []bool{false, true} {
				if _, err := f.followBalances(reading{order: order}); err == nil {
					fault.Cause += "; if the rows are of several accounts, give " +
						f.roleFlag(i, roleSubaccount)
					return wrong
				}
			}
		}
	}
	return wrong
}

// isByDate reports whether no row is older than one before it. Rows without a date do not count.
func isByDate(order []int32, days []Date) bool {
	var last Date
	for _, i := range order {
		if days[i] != 0 && days[i] < last {
			return false
		}
		last = max(last, days[i])
	}
	return true
}

// wrongBalance is the error of a reading that does not fit.
type wrongBalance struct{ error }

func reverseWithinDays(order []int32, days []Date) []int32 {
	order = slices.Clone(order)
	for start, end := 0, 0; start < len(order); start = end {
		for end < len(order) && days[order[end]] == days[order[start]] {
			end++
		}
		slices.Reverse(order[start:end])
	}
	return order
}

// tryReading adopts a reading if every balance of the file fits it.
func (f *File) tryReading(how reading) error {
	f.feeIncluded = how.feeIncluded
	chains, err := f.followBalances(how)
	if err == nil && len(chains) == 1 {
		err = f.checkStatedBalances(&chains[0])
	}
	if err != nil {
		return err
	}
	// The balance of a liability, such as a card, is what its holder owes, so it rises with money
	// that goes out. For any other account, such a balance means that the signs of the amounts are
	// probably wrong.
	if how.owed && !f.options.negate && KindOf(f.options.account) != "liability" &&
		f.options.positiveBalance != balanceOwed {
		return Ask(f.Errorf(Cell{int(how.order[len(how.order)-1]), f.at[roleBalance]},
			"the balance rises with the amounts that go out: give --negate if they come in, or "+
				"--positive-balance owed if the balance is a debt"),
			"negate true", "positive-balance owed")
	}
	f.order, f.checked = how.order, append(f.checked, "balances")
	f.chains, f.owed = chains, how.owed
	return nil
}

// followBalances adds up the rows under a reading, and returns a chain for each account and
// currency. It fails with a *wrongBalance at the first running balance that differs from the sum.
func (f *File) followBalances(how reading) (chains []chain, err error) {
	var r row
	at := map[[2]string]int{}
	for _, i := range how.order {
		if err := f.rows.read(int(i), &r); err != nil {
			return nil, err
		}
		m, err := f.movement(&r)
		if err != nil {
			return nil, err
		}
		balance, err := f.amount(&r, roleBalance)
		if err != nil {
			return nil, err
		}
		key := [...]string{f.ownAccount(&r), m.currency}
		if _, ok := at[key]; !ok {
			at[key] = len(chains)
			chains = append(chains, chain{
				account: key[0], currency: key[1], first: r.index, firstDay: f.date(&r),
			})
		}
		c, net := &chains[at[key]], m.net()
		if how.owed {
			net = net.Neg()
		}
		c.moved = plus(c.moved, net)
		if !balance.present || how.early[i] {
			if c.known {
				c.trailing = append(c.trailing, i)
			}
			continue
		}
		// The first balance cannot be checked. It gives the opening balance for the later ones.
		if !c.known {
			c.opening, c.known = minus(balance.Amount, c.moved), true
		}
		if want := plus(c.opening, c.moved); !want.Equal(balance.Amount) {
			return nil, &wrongBalance{f.fault(&r, balance.column, "wrong running balance: the "+
				"balance on line %d and the amounts since give %s, a difference of %s",
				c.last.Line, Money(want, c.currency),
				Money(minus(balance.Amount, want).Abs(), c.currency))}
		}
		c.balances, c.positive = c.balances+1, c.positive+balance.Sign()
		c.last, c.trailing = StatedBalance{Line: r.line, Amount: balance.Amount}, c.trailing[:0]
		c.lastRow = r.index
	}
	for i := range chains {
		if c := &chains[i]; c.known {
			if err := f.rows.read(c.lastRow, &r); err != nil {
				return nil, err
			}
			c.last.Date = f.date(&r)
		}
	}
	return chains, nil
}

// checkStatedBalances compares the file's opening and closing balance with the rows. A kind of
// balance that occurs several times belongs to pages or months, and is not compared.
func (f *File) checkStatedBalances(c *chain) error {
	for _, kind := range []rowKind{openingRow, closingRow} {
		i := slices.Index(f.kinds, kind)
		if i < 0 || slices.Contains(f.kinds[i+1:], kind) {
			continue
		}
		var r row
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		stated, want := f.statedBalance(&r), c.opening
		name := "opening"
		if kind == closingRow {
			name, want = "closing", plus(want, c.moved)
		}
		// An opening balance is adopted if no running balance has given one. A closing balance can
		// be compared only if the opening balance is known.
		switch {
		case !stated.present:
		case kind == openingRow && !namesBookedBalance(r.cells, openingWords):
		case kind == closingRow && !namesBookedBalance(r.cells, closingWords):
		case !c.known && kind == openingRow:
			c.opening, c.known = stated.Amount, true
			c.last = StatedBalance{Line: r.line, Amount: stated.Amount, Opening: true}
		case c.known && !stated.Equal(want):
			return &wrongBalance{f.fault(&r, stated.column, "wrong %s balance: the rows give %s",
				name, Money(want, c.currency))}
		case c.known && kind == closingRow:
			c.last, c.trailing = StatedBalance{Line: r.line, Amount: stated.Amount}, nil
		}
	}
	return nil
}

// statedBalance returns the balance that a row states, which is its last cell with an amount. For a
// labelled row, it is the amount that settleLabel has recorded.
func (f *File) statedBalance(r *row) amount {
	if a, ok := f.stated[r.index]; ok {
		return a
	}
	// like is the column whose decimal mark is used.
	like := f.money[0]
	if f.has(roleBalance) {
		like = f.at[roleBalance]
	}
	for i := len(r.cells) - 1; i >= 0; i-- {
		if a, err := f.amountAt(r, i, like); err == nil && a.present && !isWrittenDate(r.cells[i]) {
			return a
		}
	}
	return amount{}
}
