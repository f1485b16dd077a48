package bookfile

import (
	"errors"

	"juno/internal/command/journal"
)

// A column with the role reverses has the payment id of the payment that a row refunds. Only
// --columns gives that role. A column that merely has that name can hold anything: in an export of
// the table journal it holds log indexes.

// HasRefunds reports whether entries can have a value in Reverses.
func (f *File) HasRefunds() bool { return f.has(roleReverses) }

// checkRefundsShape refuses the role reverses for a statement, whose rows do not say which accounts
// a refund takes the money from.
func (f *File) checkRefundsShape() error {
	if f.HasRefunds() && f.Shape == Statement {
		return errors.New("the role reverses is for a payment list or a journal, and the file is " +
			"a statement of one account: to keep the column, give it the role tag")
	}
	return nil
}

// readReverses takes the id of the refunded payment from a row. In a journal, any of an entry's
// rows can have it.
func (b *builder) readReverses(r *row) error {
	e, column := &b.entry, b.at[roleReverses]
	id := r.text(column)
	switch {
	case isNull(id) || id == e.Reverses:
		return nil
	case e.Reverses != "":
		return b.fault(r, column, "%s refunds %q already, and can refund only one payment: "+
			"make an entry of each refund", b.entryName(), e.Reverses)
	}
	if err := journal.CheckID(id); err != nil {
		return b.fault(r, column, "not a payment id that an entry was given: %v", err)
	}
	e.Reverses, e.ReversesCell = id, r.cell(column)
	return nil
}
