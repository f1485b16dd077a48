package bookfile

import (
	"encoding/hex"
	"strings"
)

// The values of --minus, which says what a minus in a debit or a credit column means.
const (
	minusReverses = "reverses" // the row is a correction
	minusIgnored  = "ignored"  // the column alone gives the side
	minusOut      = "out"      // both columns hold signed amounts
)

// hasSideColumn reports whether a column says which way the money goes.
func (f *File) hasSideColumn() bool {
	return f.has(roleDirection) || f.has(roleDebit) || f.has(roleCredit)
}

// checkSigns refuses a statement whose credits are all negative, unless --minus is given. Some
// banks write every credit with a minus; at others it means that a credit was taken back.
func (f *File) checkSigns() error {
	column := f.at[roleCredit]
	if f.Shape != Statement || column == noColumn || f.options.minus != "" {
		return nil
	}
	if c := &f.columns[column].numbers; c.negative == 0 || c.positive > 0 {
		return nil
	}
	var r row
	for _, i := range f.order {
		if err := f.rows.read(int(i), &r); err != nil {
			return err
		}
		if a, err := f.amount(&r, roleCredit); err != nil {
			return err
		} else if a.Sign() < 0 {
			return Ask(f.fault(&r, column,
				"every credit is negative: give --minus ignored if this money comes in, or "+
					"--minus reverses if it goes out"),
				"minus ignored", "minus reverses")
		}
	}
	return nil
}

// SignFlags returns, as advice, the flags with which the user can state what the signs of a
// statement mean. It does so only if the sign of a row may have been inferred from the other rows,
// because another download may then have read the same row with the opposite sign. Otherwise the
// result is empty.
func (f *File) SignFlags() string {
	switch {
	case f.Shape != Statement:
	case f.has(roleDebit):
		if f.options.minus == "" && f.columns[f.at[roleDebit]].numbers.negative > 0 {
			return "--minus reverses, --minus ignored or --minus out"
		}
	case !f.has(roleDirection) && !f.has(roleCredit) && f.options.unmarked == "":
		if c := &f.columns[f.at[f.mainAmount()]].numbers; c.negative == 0 ||
			c.sides[creditSide] > 0 {
			return "--unmarked out or --unmarked in"
		}
	}
	return ""
}

// Opposite returns the derived reference that a statement's entry has with the opposite sign. The
// entry's own reference must be a derived one, whose occurrence number it keeps.
func (f *File) Opposite(e *Entry) string {
	p := e.Postings[0]
	p.Amount = p.Amount.Neg()
	b := builder{File: f, description: e.Memo[:e.described]}
	b.entry = Entry{Date: e.Date, Postings: []Posting{p}}
	content := new(hasher).content(&b)
	occurrence := e.Reference[strings.LastIndexByte(e.Reference, '-'):]
	return derivedPrefix + hex.EncodeToString(content[:12]) + occurrence
}
