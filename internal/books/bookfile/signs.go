package bookfile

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
	return f.eachRow(func(r *row) error {
		if a, err := f.amount(r, roleCredit); err != nil || a.Sign() >= 0 {
			return err
		}
		return Ask(f.fault(r, column,
			"every credit is negative: give --minus ignored if this money comes in, or "+
				"--minus reverses if it goes out"),
			"minus ignored", "minus reverses")
	})
}
