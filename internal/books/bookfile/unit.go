package bookfile

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/big"
	"strings"

	"juno"
	"juno/internal/command/iso4217"
	"juno/internal/text/lazy"
)

// Unit says what the number 1 in a table is worth: [MinorUnit], or a factor such as "1000". For
// example, the cell 1250 is 12.50 EUR in MinorUnit. The text is canonical, so units can be compared
// with ==.
type Unit string

// The units that have names.
const (
	WholeUnit Unit = "1"
	MinorUnit Unit = "minor" // such as the cent; it depends on the currency
)

var factorForm = lazy.Regexp(`^(0|[1-9]\d{0,12})(\.\d{1,18})?$`)

// ParseUnit reads the value of --unit.
func ParseUnit(text string) (Unit, error) {
	if strings.EqualFold(text, string(MinorUnit)) {
		return MinorUnit, nil
	}
	factor, err := juno.ParseAmount(text)
	// The suffix .000 is refused, because half of the world reads 1.000 as a thousand.
	if err != nil || !factorForm().MatchString(text) || factor.Sign() == 0 ||
		strings.HasSuffix(text, ".000") {
		return "", errors.New("want minor, or a factor such as 1000, 0.000001 or 1")
	}
	return Unit(factor.String()), nil
}

// Unit returns the unit of the file's amounts, and whether an option gave it.
func (f *File) Unit() (_ Unit, given bool) {
	return cmp.Or(f.options.unit, WholeUnit), f.options.unit != ""
}

// HeaderDigest returns a short hash of the names of a table's columns. The importer uses it to
// recognize later files with the same header, which probably have the same unit.
func (f *File) HeaderDigest() string {
	h := sha256.New()
	for i := range f.columns {
		fmt.Fprintf(h, "%q", fold(f.columns[i].name))
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:4])
}

func (f *File) isScaled() bool { return f.options.unit != "" && f.options.unit != WholeUnit }

// checkTableOptions refuses a unit other than 1 and the roles tag and tags, which apply only to
// tables, if the file is a source, such as OFX. For MinorUnit it loads the decimal places of the
// ledger's currencies into f.scales.
func (f *File) checkTableOptions() (err error) {
	switch o := &f.options; {
	case f.source != nil && f.isScaled():
		return errors.New("--unit is for tables, and this format fixes its unit: leave the flag " +
			"out, or override a rules file with --unit 1")
	case f.source != nil && o.hasTagColumns():
		return errors.New("the roles tag and tags are for the columns of a table")
	case o.unit == MinorUnit && o.Scales != nil:
		f.scales, err = o.Scales()
	}
	return err
}

// factor is what a unit is worth in one currency, such as 0.01 for the minor unit of EUR. If that
// is not known, cause says why.
type factor struct {
	juno.Amount
	cause string
}

// in returns the factor of u in a currency. scales has the decimal places of the ledger's
// currencies.
func (u Unit) in(currency string, scales map[string]int) factor {
	if u != MinorUnit {
		a, _ := juno.ParseAmount(string(u)) // ParseUnit has checked the text
		return factor{Amount: a}
	}
	places, inLedger := scales[currency]
	standard, inStandard := iso4217.Places(currency)
	// A negative number means that the currency has no fixed number of places.
	inLedger, inStandard = inLedger && places >= 0, inStandard && standard >= 0
	switch {
	case !inLedger && !inStandard:
		return factor{cause: fmt.Sprintf("%s has no known minor unit: give --unit a factor, such "+
			"as 0.01, or create the currency with its decimal places first", currency)}
	case !inLedger:
		places = standard
	case inStandard && places != standard:
		return factor{cause: fmt.Sprintf("%s has %d decimal places in the ledger, and %d in ISO "+
			"4217: give --unit %s or --unit %s", currency, places, standard, lastPlace(places),
			lastPlace(standard))}
	}
	return factor{Amount: lastPlace(places)}
}

// lastPlace returns 0.01 for 2.
func lastPlace(places int) juno.Amount {
	r, _ := new(big.Rat).SetString(fmt.Sprint("1e-", places))
	a, _ := juno.AmountFromRat(r) // no currency is finer than an amount
	return a
}

// inCurrency converts the amount of a cell from the unit of the file to whole units of its
// currency.
func (f *File) inCurrency(r *row, a amount) (_ juno.Amount, err error) {
	if !f.isScaled() {
		return a.Amount, nil
	}
	currency := ""
	if f.options.unit == MinorUnit {
		if !a.HasScale(0) {
			return a.Amount, f.fault(r, a.column, "a number of minor units has no fraction: "+
				"correct it, or give --unit a factor, such as 0.01 or 1")
		}
		if currency, err = f.currencyOfCell(r, a); err != nil {
			return a.Amount, err
		}
	}
	by := f.factors.get(currency, func(c string) factor { return f.options.unit.in(c, f.scales) })
	if by.cause != "" {
		return a.Amount, f.fault(r, a.column, "%s", by.cause)
	}
	scaled, err := a.Mul(by.Amount)
	if code, _ := scaled.Movable(); err != nil || code != "" {
		return a.Amount, f.fault(r, a.column, "with --unit %s the number is too large, or has "+
			"too many decimal places", f.options.unit)
	}
	return scaled, nil
}

// currencyOfCell returns the currency of any money cell. A fee or a balance that names none has the
// currency of its row, and a total has the currency of the first row.
func (f *File) currencyOfCell(r *row, a amount) (string, error) {
	isNamed := func(a amount) bool {
		return a.unit != "" || a.column < len(f.columns) && f.columns[a.column].unit != ""
	}
	if a.column == f.at[roleTargetAmount] && (isNamed(a) || r.raw(f.at[roleTargetCurrency]) != "") {
		return f.currency(r, a, roleTargetCurrency)
	}
	// A cell that names no currency takes the symbol or the header of the row's amount, debit or
	// credit.
	for _, of := range [...]role{f.mainAmount(), roleDebit, roleCredit} {
		if n, ok := lexNumber(r.raw(f.at[of])); ok && !isNamed(a) {
			a.column, a.unit = f.at[of], n.unit
		}
	}
	a.column = min(a.column, len(f.columns)-1) // a balance above the table may be beyond it
	// Only a row that is not data, such as a total, and that names no currency falls back to the
	// first posted row.
	if f.kinds[r.index] == dataRow || len(f.order) == 0 || int(f.order[0]) == r.index ||
		isNamed(a) || isUnit(r.text(f.at[roleCurrency])) {
		return f.currency(r, a, roleCurrency)
	}
	var first row
	if err := f.rows.read(int(f.order[0]), &first); err != nil {
		return "", err
	}
	return f.currencyOfCell(&first, a)
}

// InUnit returns a copy of the entry with the amounts that it would have if the file were read in
// the unit other, or nil if they cannot be computed.
func (f *File) InUnit(e *Entry, other Unit, scales map[string]int) *Entry {
	own, _ := f.Unit()
	read := e.Clone()
	for i := range read.Postings {
		p := &read.Postings[i]
		from, to := own.in(p.Currency, scales), other.in(p.Currency, scales)
		if from.cause != "" || to.cause != "" {
			return nil
		}
		r := new(big.Rat).Quo(p.Amount.Rat(), from.Rat())
		var err error
		if p.Amount, err = juno.AmountFromRat(r.Mul(r, to.Rat())); err != nil {
			return nil
		}
	}
	return &read
}

// IsTable reports whether the file is CSV, TSV or a workbook, whose unit no format fixes.
func (f *File) IsTable() bool { return f.source == nil }
