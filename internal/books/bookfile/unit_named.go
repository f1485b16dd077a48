package bookfile

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// UnitAmbiguity describes a table that names a unit, as the header amount_cents does, although
// --unit is not given. The amounts are not scaled by that unit, and the caller decides whether to
// refuse the file.
type UnitAmbiguity struct {
	Fault error // describes the finding and its remedy
	// Minor says that the unit is a fraction of the currency, such as the cent, and not a multiple.
	Minor bool
	// Weak says that the finding alone does not justify a refusal, because the amounts may be right
	// as they are: the user has named the column in --columns, or a column of minor units has
	// fractions.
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

// unitAbbreviations has the short words that may name a unit in a header, as in "Amount (p)". They
// have other meanings too, so they only cause a note.
var unitAbbreviations = map[string]Unit{
	"p": MinorUnit, "ct": MinorUnit, "cts": MinorUnit, "ore": MinorUnit, "øre": MinorUnit,
	"k": "1000", "mn": "1000000",
}

// scaledCode matches a currency with its decimal places, such as USD/2.
var scaledCode = regexp.MustCompile(`^([A-Z]{3})/([1-9]|1[0-8])$`)

// unitNamedBy returns the unit in the name of a column, or "".
func unitNamedBy(name string) Unit { return unitAmong(unitWords, name) }

// NamesMinorUnit reports whether the name of a column, such as balance_cents, says that its numbers
// count fractions of a currency.
func NamesMinorUnit(name string) bool { return unitNamedBy(name).isMinor() }

func (u Unit) isMinor() bool { return u == MinorUnit || strings.HasPrefix(string(u), "0.") }

// unitAmong returns the unit of the first word of a name that is among some units, or "".
func unitAmong(units map[string]Unit, name string) Unit {
	for _, word := range nameWords(name) {
		if unit := units[fold(word)]; unit != "" {
			return unit
		}
	}
	return ""
}

// findNamedUnit looks for a unit that a table names although --unit is not given. A word in the
// header of a money column, or a currency such as USD/2 in the first row, is an ambiguity
// (recordUnitAmbiguity). A title or an abbreviation gives only a note.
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
	return f.noteHintedUnit()
}

// noteHintedUnit reports an abbreviated unit in the header, or a unit in a row above the data, such
// as "Amounts in cents". Neither is certain enough to refuse the file.
func (f *File) noteHintedUnit() error {
	note := func(where string, unit Unit) {
		f.note("%s may name a unit, but the amounts are posted as written: give --unit %s to "+
			"convert them, or --unit 1 if they are right", where, unit)
	}
	for _, i := range f.money {
		unit := unitAmong(unitAbbreviations, f.columns[i].name)
		// A database may have folded amountCents to one case.
		if strings.HasSuffix(fold(f.columns[i].name), "cents") {
			unit = MinorUnit
		}
		if unit != "" && f.isUsed(i) {
			note("the header "+f.columnName(i), unit)
			return nil
		}
	}
	var r row
	for i := range f.first + 1 {
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		// Skip the header, and the first row after it unless that row is only text.
		if i == f.first && f.kinds[i] != textRow || slices.Equal(r.cells, f.header) {
			continue
		}
		for column := range r.cells {
			cell := r.text(column)
			unit := unitNamedBy(otherNumber.ReplaceAllString(cell, ""))
			if i == f.first { // A row of units can stand below the header.
				unit = cmp.Or(unit, unitAmong(unitAbbreviations, cell))
			}
			if unit != "" {
				note(fmt.Sprintf("%.60q on line %d", cell, r.line), unit)
				return nil
			}
		}
	}
	return nil
}

// otherNumber matches a number whose zeros name no unit, such as the balance 1,000.00 or the
// account 000-123. It does not match the zeros of "$000" or "EUR '000".
var otherNumber = regexp.MustCompile(`[\d.,' -]*[1-9][\d.,' -]*`)

// recordUnitAmbiguity sets f.UnitAmbiguity for a unit that the cell at names for the amounts in
// column. If the header was recognized only by splitting its camel case, it refuses the file
// instead.
func (f *File) recordUnitAmbiguity(unit Unit, at Cell, column int, cause string) error {
	d := &UnitAmbiguity{
		Minor: unit == MinorUnit || strings.HasPrefix(string(unit), "0."),
		Weak:  f.columns[column].given,
		Fault: f.Errorf(at, "%s: give --unit %s to convert the amounts, or --unit 1 to post them "+
			"as they are written", cause, unit),
	}
	// Earlier releases could not read a header in camel case, such as amountCents, so refusing it
	// breaks no recurring job.
	if f.camelCase {
		return d.Fault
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

// amountFlags returns, for a hint, the flags that make column i the amount, with --unit if its name
// has a unit.
func (f *File) amountFlags(i int) string {
	if unit := unitNamedBy(f.columns[i].name); unit != "" {
		return f.roleFlag(i, roleAmount) + " --unit " + string(unit)
	}
	return f.roleFlag(i, roleAmount)
}
