package bookfile

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"strings"

	"juno"
)

// What a statement says about the books, beside its entries.

func (f *File) hash(data *io.SectionReader) error {
	h := sha256.New()
	_, err := io.Copy(h, io.NewSectionReader(data, 0, data.Size()))
	f.Digest = hex.EncodeToString(h.Sum(nil))
	return err
}

// Account returns the account that an option names as that of a statement, or "".
func (f *File) Account() string {
	if f.Shape != Statement {
		return ""
	}
	return f.options.account
}

// Selection names the part of the file that options chose to read; it is empty if none did.
func (f *File) Selection() string {
	return strings.ToLower(f.options.sheet + f.options.bankAccount)
}

// Prepended returns how many entries precede those of the rows.
func (f *File) Prepended() int { return len(f.prepended) }

// Opening is the balance of an account before the rows of a statement.
type Opening struct {
	Account, Currency string
	Amount            juno.Amount // a debit is positive
	// From and Through are the days of the first and the last balance that the file dates, or 0.
	From, Through Date
	// Derived says that Amount is just the only balance less the rows. An opening entry that is
	// made of it agrees with that balance whatever the rows are, which proves nothing.
	Derived bool
	// Late says that the balance may include rows after those of the file. It confirms books that
	// agree with it, but a difference is no fault. A late opening is also derived.
	Late bool
	// sameDay says that such rows can only be of the last day, so --post-opening is obeyed.
	sameDay bool
}

// Openings returns those that follow from the balances of a statement.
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

// OtherAmounts returns the sizes of the amounts that the row of an entry has in ignored columns.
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
