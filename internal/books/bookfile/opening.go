package bookfile

import (
	"cmp"

	"juno"
)

// Every statement with a balance implies an opening balance, but an account needs only the one of
// its oldest statement. So [File.Each] leaves the opening balances out, and the caller, who knows
// the ledger, asks for their entries.

// Opening is the balance of an account before the rows of a statement.
type Opening struct {
	Account, Currency string
	Amount            juno.Amount // a debit is positive
	// From and Through are the days of the first and the last balance that the file dates, or 0.
	From, Through Date
	// FirstRow is the day of the account's first row, or From if it has no rows.
	FirstRow Date
	// Last is the last balance that the file or --balance states, which is the one that a message
	// may quote. Its Date is 0 if it has none, and a debt may have either sign.
	Last StatedBalance
	// Derived says that Amount was computed by subtracting the rows from a single balance, which
	// the file or --balance gives. An opening entry of that amount makes the books agree with the
	// balance whatever the rows are, so that agreement proves nothing.
	Derived bool
	// Late says that the balance may include transactions after the file's last row. If the books
	// agree with it, that confirms them, but a difference need not be an error. It implies Derived.
	Late bool
	// Unproven, if not empty, says why Amount may not be the booked balance, and names the flags
	// that confirm it. It is set for a late balance, and for a column such as "Available balance".
	Unproven string

	// first is the account's first row, and stated is the dated row that states the opening
	// balance. Each is noRow if the file has none.
	first, stated int
	opensOn       Date // see chain.opensOn
}

// noRow is the row of a Cell whose value is in no row of the table.
const noRow = -1

// datedOpening is a dated row that states an opening balance, such as
// "2026-01-01, Opening balance, 500.00".
type datedOpening struct {
	row      int
	currency string
	amount   juno.Amount
}

// adoptOpeningRows gives each dated opening balance to the chain of its account and currency. It
// starts a chain for an account that has no other row. A labelled row also becomes the chain's last
// balance, unless a later one is known.
func (f *File) adoptOpeningRows() error {
	var r row
	for _, o := range f.datedOpenings {
		if err := f.rows.read(o.row, &r); err != nil {
			return err
		}
		account := f.ownAccount(&r)
		at := f.chainOf(account, o.currency)
		if at < 0 {
			at = len(f.chains)
			f.chains = append(f.chains, chain{
				account: account, currency: o.currency, first: o.row, firstDay: f.date(&r),
			})
		}
		c := &f.chains[at]
		if !c.known {
			c.opening, c.known = o.amount, true
		}
		c.stated = new(o.row)
	}
	for i := range f.chains {
		c := &f.chains[i]
		l, ok := f.lastLabels[c.currency]
		if ok && (c.last.Line == 0 || c.last.Opening ||
			!l.Opening && !f.has(roleSubaccount) && c.last.Date != 0 && l.Date >= c.last.Date) {
			c.last = l
		}
		// A closing balance after the last row says that nothing else has moved until its day.
		if ok && c.last.Line == l.Line && !l.Opening && len(f.order) > 0 && f.byDate {
			if err := f.rows.read(int(f.order[len(f.order)-1]), &r); err != nil {
				return err
			}
			if l.Date > f.date(&r) {
				c.through = l.Date
			}
		}
	}
	return nil
}

// Openings returns the opening balances that follow from the balances in a statement, one for each
// account and currency.
func (f *File) Openings() (all []Opening) {
	if f.ignoresBalances() {
		return nil
	}
	for _, c := range f.chains {
		if !c.known {
			continue
		}
		o := Opening{
			Account: c.account, Currency: c.currency, Amount: c.opening, Through: c.through,
			Derived: c.derived, Late: c.late, Unproven: c.unproven, FirstRow: c.firstDay,
			first: c.first, stated: noRow, opensOn: c.opensOn, Last: c.last,
		}
		if f.owed {
			o.Amount = o.Amount.Neg()
		}
		if f.Rows() == 0 && (c.through != 0 || c.stated != nil) {
			o.From, o.Through = c.firstDay, cmp.Or(c.through, c.firstDay)
		}
		if c.stated != nil {
			o.stated = *c.stated
		}
		all = append(all, o)
	}
	// A statement without rows has no chain, so its first balance gives the opening balance, except
	// with --negate. Every closing balance also extends the days that the opening of its currency
	// covers, unless --balance has replaced the file's balances.
	for _, b := range f.Balances {
		if f.Rows()+len(all) == 0 && f.options.account != "" && !f.options.negate {
			all = append(all, Opening{
				Account: f.options.account, Currency: b.Currency, Amount: b.Amount, From: b.Date,
				FirstRow: b.Date, Through: b.Date, Derived: !b.Opening, first: noRow, stated: noRow,
				Last: b,
			})
		}
		for i := range all {
			if all[i].Currency == b.Currency && !b.Opening && f.options.balance == nil {
				all[i].Through, all[i].Last = max(all[i].Through, b.Date), b
			}
		}
	}
	return all
}

// dropsBalances reports whether --columns balance=- switches off all balances of the file, whatever
// their names. It does unless --columns also gives another column that role.
func (f *File) dropsBalances() bool {
	return f.options.ignores(roleNames[roleBalance]) &&
		!(f.has(roleBalance) && f.columns[f.at[roleBalance]].given)
}

// ignoresBalances reports whether neither the file nor --balance gives a balance to compare.
func (f *File) ignoresBalances() bool { return f.dropsBalances() && f.options.balance == nil }

// balancesOffFlag returns the flag that leaves the file's balances uncompared, for use in advice.
func (f *File) balancesOffFlag() string {
	if at := f.at[roleBalance]; at != noColumn && f.columns[at].given && f.source == nil {
		return f.roleFlag(at, roleNone)
	}
	return f.ColumnsFlag("balance=-")
}

// OpeningEntry returns the entry that posts an opening balance. It has the date that the file gives
// the balance, or else the date of the first row. Its id is fixed, such as "opening EUR".
func (f *File) OpeningEntry(o *Opening) (e Entry, err error) {
	if o.stated != noRow {
		if e, err = f.entryOfOpeningRow(o.stated); err != nil {
			return e, err
		}
	}
	// The row may have its balance in the balance column, and no amount.
	if len(e.Postings) == 0 || !e.Postings[0].Amount.Equal(o.Amount) {
		e = f.impliedOpening(o, cmp.Or(e.Date, f.statedOpeningDate(o)))
	}
	e.opening, e.Occurrence, e.ID, e.PaymentID = "opening "+o.Currency, 1, "", ""
	e.Reference = referenceOf(f.IDPrefix(&e) + e.opening)
	return e, nil
}

// entryOfOpeningRow builds a dated opening balance like any other row, so that all rules apply to
// it. If the row cannot be posted, for example for lack of a direction, the entry has only a date.
func (f *File) entryOfOpeningRow(index int) (e Entry, err error) {
	part, local := f.partOf(index)
	if part.buildRows([]int32{int32(local)}, nil, func(b *builder) error {
		e = b.entry.Clone()
		return nil
	}) == nil {
		e.shiftCells(index - local)
		return e, nil
	}
	var r row
	if err := part.rows.read(local, &r); err != nil {
		return e, err
	}
	return Entry{Date: part.date(&r)}, nil
}

// statedOpeningDate returns the date of the opening balance that the file states, if that
// precedes the first row. Otherwise it returns the date of that row.
func (f *File) statedOpeningDate(o *Opening) Date {
	for _, s := range f.Statements {
		if b := s.Opening; b != nil && b.Currency == o.Currency && b.Date != 0 {
			return min(b.Date, o.FirstRow)
		}
	}
	return min(cmp.Or(o.opensOn, o.FirstRow), o.FirstRow)
}

// impliedOpening returns an opening entry that is built from no row.
func (f *File) impliedOpening(o *Opening, date Date) Entry {
	const memo = "Opening balance"
	b, at := builder{File: f, cells: []string{memo}}, Cell{o.first, noColumn}
	b.entry = Entry{Date: date, Memo: memo, described: len(memo), DateCell: at, ReferenceCell: at}
	b.post(o.Account, o.Amount, o.Currency, at)
	b.post(b.openingAccount(), o.Amount.Neg(), o.Currency, at)
	return b.entry
}

// openingAccount returns the counter account for an implied opening balance: the account of the
// first rule whose only condition is a pattern that matches the entry's text, or else the default.
func (b *builder) openingAccount() string {
	for i, r := range b.options.rules {
		if c := &r.conditions[0]; len(r.conditions) == 1 && c.pattern != nil && c.column == "" &&
			b.meets(nil, c) {
			b.entry.Category = i + 1
			return r.account
		}
	}
	b.entry.Category = len(b.options.rules) + 1
	return b.defaultAccount()
}

// Prepend makes [File.Each] begin with the given results of [File.OpeningEntry], and forgets
// the entries of an earlier call.
func (f *File) Prepend(openings []Entry) { f.prepended = openings }

// Prepended returns how many entries [File.Prepend] has put before the entries of the rows.
func (f *File) Prepended() int { return len(f.prepended) }
