package bookfile

import (
	"regexp"
	"strconv"
	"strings"
)

// UnitAmbiguity describes a table that names a unit, as the header amount_cents does, although
// --unit is not given. The amounts are not scaled by that unit.
type UnitAmbiguity struct {
	Fault error // describes the finding and its remedy
	// Minor says that the unit is a fraction of the currency, such as the cent, and not a multiple.
	Minor bool
	// Weak says that the amounts may be right as they are, whatever the ledger has.
	Weak bool
}

// unitWords has the words by which a header names a unit.
var unitWords = func() map[string]Unit {
	all := map[string]Unit{}
	for unit, list := range map[Unit]string{
		MinorUnit: `minor, cent, cents, pence, pennies, centavos, céntimos, centimes, centen,
			eurocent, eurocents, rappen, paise, kobo, subunit, subunits, smallest`,
		"0.001":      "millis, milliunits",
		"0.000001":   "micro, micros, microunits",
		"0.00000001": "sats, satoshi, satoshis",
		"1000": `thousand, thousands, 000, 000s, tausend, tsd, milliers, teur, tchf, keur, kchf,
			kusd, kgbp`,
		"1000000": "million, millions, millionen, mio, meur",
	} {
		for word := range keywords(list) {
			all[word] = unit
		}
	}
	return all
}()

var (
	camelHump = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	// scaledCode matches a currency with its decimal places, such as USD/2.
	scaledCode = regexp.MustCompile(`^([A-Z]{3})/([1-9]|1[0-8])$`)
)

// unitNamedBy returns the unit in the name of a column, or "".
func unitNamedBy(name string) Unit {
	for _, word := range words(name + " " + camelHump.ReplaceAllString(name, "$1 $2")) {
		if unit := unitWords[fold(word)]; unit != "" {
			return unit
		}
	}
	return ""
}

// findNamedUnit sets f.UnitAmbiguity.
func (f *File) findNamedUnit() error {
	if f.options.unit != "" || f.source != nil || len(f.order) == 0 {
		return nil
	}
	for _, i := range f.money {
		if unit := unitNamedBy(f.columns[i].name); unit != "" && f.isUsed(i) {
			return f.recordUnitAmbiguity(unit, Cell{int(f.order[0]), i}, i,
				"the header names a unit")
		}
	}
	var r row
	if err := f.rows.read(int(f.order[0]), &r); err != nil {
		return err
	}
	for i, cell := range r.cells {
		m := scaledCode.FindStringSubmatch(cell)
		if m != nil && isKnownUnit(m[1]) && (f.isUndecided(i) || i == f.at[roleCurrency]) {
			places, _ := strconv.Atoi(m[2])
			return f.recordUnitAmbiguity(Unit(lastPlace(places).String()), r.cell(i), f.money[0],
				"the currency names its decimal places")
		}
	}
	return nil
}

// recordUnitAmbiguity sets f.UnitAmbiguity for a unit that the cell at names for the amounts in
// column.
func (f *File) recordUnitAmbiguity(unit Unit, at Cell, column int, cause string) error {
	d := &UnitAmbiguity{
		Minor: unit == MinorUnit || strings.HasPrefix(string(unit), "0."),
		Weak:  f.columns[column].given,
		Fault: f.Errorf(at, "%s: give --unit %s to convert the amounts, or --unit 1 to post them "+
			"as they are written", cause, unit),
	}
	f.UnitAmbiguity = d
	if d.Weak || !d.Minor {
		return nil
	}
	// Minor units are whole, so a column with fractions was probably converted under its old name.
	return f.eachRow(func(r *row) error {
		a, err := f.amountAt(r, column, column)
		d.Weak = d.Weak || !a.HasScale(0)
		return err
	})
}

// amountFlags spells the flags that make a column the amount.
func (f *File) amountFlags(i int) string {
	if unit := unitNamedBy(f.columns[i].name); unit != "" {
		return f.roleFlag(i, roleAmount) + " --unit " + string(unit)
	}
	return f.roleFlag(i, roleAmount)
}
