package bookfile

import (
	"math/big"
	"slices"
	"strings"

	"juno/internal/command/iso4217"
)

// A spreadsheet computes in binary floating point, and a difference inherits the error of its
// operands: 1000.10 - 1000 is 0.100000000000023 even in 15 digits.

// guardDigits sets the tolerance: a number within about a thousandth of a minor unit of an amount
// is taken for that amount.
const guardDigits = 3

// nearestAmount rounds digits, an unsigned decimal, to the given places if it is within the
// tolerance of the result. Otherwise it returns digits unchanged.
func nearestAmount(digits string, places int) string {
	_, fraction, _ := strings.Cut(digits, ".")
	if len(fraction) <= places+guardDigits {
		return digits
	}
	// The number is that near if the digits after the last place begin with 000 or 999.
	guard := fraction[places : places+guardDigits]
	exact, ok := new(big.Rat).SetString(digits)
	if !ok || strings.Trim(guard, "0") != "" && strings.Trim(guard, "9") != "" {
		return digits
	}
	return exact.FloatString(places)
}

// lexAmount is lexNumber without the floating-point error of a workbook's number.
func (f *File) lexAmount(cell string) (numberText, bool) {
	n, ok := lexNumber(cell)
	if ok && n.typed && f.places != nil {
		n.digits = nearestAmount(n.digits, *f.places)
	}
	return n, ok
}

// findPlaces sets f.places, the decimal places to which a workbook's numbers may be rounded. It
// takes the places of the file's finest currency, because a total or a posting need not name its
// own. So rounding changes no valid amount. f.places stays nil, and nothing is rounded, if the
// places of some currency are not known.
func (f *File) findPlaces() error {
	f.places = nil
	if !f.workbook {
		return nil
	}
	units, longFractions, err := f.surveyUnits()
	if err != nil || !longFractions {
		return err
	}
	var scales map[string]int
	if f.options.Scales != nil {
		if scales, err = f.options.Scales(); err != nil {
			return err
		}
	}
	finest := -1
	for unit := range units {
		// resolveUnit is called on a copy of f, because it may record that a symbol stands for
		// --currency, and only a posted row should decide that.
		code := new(*f).resolveUnit(unit).code
		if code == "" {
			continue
		}
		places, known := scales[code]
		if !known {
			places, known = iso4217.Places(code)
		}
		if !known || places < 0 {
			return nil
		}
		finest = max(finest, places)
	}
	if finest >= 0 {
		f.places = &finest
	}
	return nil
}

// surveyUnits returns every text that may give an amount its currency, and whether some amount has
// enough decimal places to be rounded.
func (f *File) surveyUnits() (units map[string]bool, longFractions bool, _ error) {
	units = map[string]bool{f.options.currency: true, f.titleCurrency: true}
	err := f.rows.each(f.first, func(r *row) error {
		if slices.Equal(r.cells, f.header) {
			return nil
		}
		for _, of := range []role{roleCurrency, roleTargetCurrency} {
			if unit := r.text(f.at[of]); !units[unit] && labelKind([]string{unit}) == dataRow {
				units[strings.Clone(unit)] = true
			}
		}
		for _, i := range f.money {
			if n, ok := lexNumber(r.raw(i)); ok {
				units[strings.Clone(n.unit)], units[f.columns[i].unit] = true, true
				_, fraction, _ := strings.Cut(n.digits, ".")
				longFractions = longFractions || n.typed && len(fraction) > guardDigits
			}
		}
		return nil
	})
	return units, longFractions, err
}
