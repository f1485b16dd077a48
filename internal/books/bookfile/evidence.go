package bookfile

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"strings"

	"juno"
)

// This file has the facts about a file that the importer records with an import, or compares with
// the ledger.

// hash sets f.Digest.
func (f *File) hash(data *io.SectionReader) error {
	h := sha256.New()
	_, err := io.Copy(h, io.NewSectionReader(data, 0, data.Size()))
	f.Digest = hex.EncodeToString(h.Sum(nil))
	return err
}

// Account returns the account that a statement is of, as --account names it, or "".
func (f *File) Account() string {
	if f.Shape != Statement {
		return ""
	}
	return f.options.account
}

// Selection names the sheet or the bank account that the options chose to read, in lower case. It
// is empty if they chose none.
func (f *File) Selection() string {
	return strings.ToLower(f.options.sheet + f.options.bankAccount)
}

// Prepended returns how many entries [File.Prepend] has put before the entries of the rows.
func (f *File) Prepended() int { return len(f.prepended) }

// Opening is the balance of an account before the rows of a statement.
type Opening struct {
	Account, Currency string
	Amount            juno.Amount // a debit is positive
	// From and Through are the days of the first and the last balance that the file dates, or 0.
	From, Through Date
	// Derived says that Amount was computed by subtracting the rows from a single balance, which
	// the file or --balance gives. An opening entry of that amount makes the books agree with the
	// balance whatever the rows are, so that agreement proves nothing.
	Derived bool
	// Late says that the balance may include transactions after the file's last row. If the books
	// agree with it, that confirms them, but a difference is not an error. Late implies Derived.
	Late bool
	// sameDay says that such later transactions can only be of the last day, so that --post-opening
	// still posts the opening balance.
	sameDay bool
}

// Openings returns the opening balances that follow from the balances in a statement, one for each
// account and currency.
func (f *File) Openings() (all []Opening, err error) {
	for _, c := range f.chains {
		if f.owed {
			c.opening = c.opening.Neg()
		}
		if c.known {
			all = append(all, Opening{
				Account: c.account, Currency: c.currency, Amount: c.opening, Through: c.through,
				Derived: c.derived, Late: c.late, sameDay: c.sameDay,
			})
		}
	}
	// A statement without rows has no chain, so its first balance gives the opening balance, except
	// with --negate. Every closing balance also extends the days that the opening of its currency
	// covers, unless --balance has replaced the file's balances.
	for _, b := range f.Balances {
		if f.Rows()+len(all) == 0 && f.options.account != "" && !f.options.negate {
			all = append(all, Opening{
				Account: f.options.account, Currency: b.Currency, Amount: b.Amount, From: b.Date,
				Through: b.Date, Derived: !b.Opening,
			})
		}
		for i := range all {
			if all[i].Currency == b.Currency && !b.Opening && f.options.balance == nil {
				all[i].Through = max(all[i].Through, b.Date)
			}
		}
	}
	return all, nil
}

// OtherAmounts returns the absolute amounts in the ignored columns of an entry's row, except any
// that equal the entry's own amount.
func (f *File) OtherAmounts(e *Entry) (all []juno.Amount, err error) {
	f, e = f.local(e)
	var r row
	if err := f.rows.read(e.DateCell.row, &r); err != nil {
		return nil, err
	}
	for i := range min(len(r.cells), len(f.columns)) {
		if f.columns[i].role != roleNone {
			continue
		}
		if a := f.ignoredAmount(&r, i); a.present && !a.Abs().Equal(e.Postings[0].Amount.Abs()) {
			all = append(all, a.Abs())
		}
	}
	return all, nil
}

// IsUncategorized reports whether neither a rule nor a cell chose the other side of a row.
func (f *File) IsUncategorized(e *Entry) bool { return e.Category == len(f.options.rules)+1 }

// IsOpening reports whether an entry is the opening balance of a statement.
func (e *Entry) IsOpening() bool { return e.opening != "" }

// Counter returns the other account of a statement's row; the last one if the row is split.
func (e *Entry) Counter() string { return e.Postings[len(e.Postings)-1].Account }
