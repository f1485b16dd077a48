package bookfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"juno/internal/text/lazy"
)

// UnitAmbiguity describes a table that names a unit, as the header amount_cents does, although
// --unit is not given. The caller refuses the file, unless the ledger's currencies count in that
// unit too.
type UnitAmbiguity struct {
	Fault error // describes the finding and its remedy
	// Minor says that the unit is a fraction of the currency, such as the cent, and not a multiple.
	Minor bool
}

// unitWords has the words by which a header names a unit.
var unitWords = sync.OnceValue(func() map[string]Unit {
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
		for word := range keywords(list)() {
			all[word] = unit
		}
	}
	return all
})

// unitAbbreviations has the short words that may name a unit in a header, as in "Amount (p)". They
// have other meanings too, so they count only at the end of a name.
var unitAbbreviations = map[string]Unit{
	"p": MinorUnit, "ct": MinorUnit, "cts": MinorUnit, "ore": MinorUnit, "øre": MinorUnit,
	"k": "1000", "mn": "1000000",
}

// scaledCode matches a currency with its decimal places, such as USD/2.
var scaledCode = lazy.Regexp(`^([A-Z]{3})/([1-9]|1[0-8])$`)

// unitNamedBy returns the unit in the name of a column, or "".
func unitNamedBy(name string) Unit {
	name = otherNumber().ReplaceAllString(name, " ")
	for _, word := range nameWords(name) {
		if unit := unitWords()[fold(word)]; unit != "" {
			return unit
		}
	}
	// A database may have folded amountCents to one case.
	if key := fold(name); strings.HasSuffix(key, "cents") && !strings.HasSuffix(key, "percents") {
		return MinorUnit
	}
	if all := slices.DeleteFunc(words(name), isCurrencyWord); len(all) > 1 {
		return unitAbbreviations[all[len(all)-1]]
	}
	return ""
}

// NamesMinorUnit reports whether the name of a column, such as balance_cents, says that its numbers
// count fractions of a currency.
func NamesMinorUnit(name string) bool { return unitNamedBy(name).isMinor() }

func (u Unit) isMinor() bool { return u == MinorUnit || strings.HasPrefix(string(u), "0.") }

// These words stand around the unit in a remark such as "Amounts in thousands of euros".
var (
	beforeUnitWords = keywords("in, en, em, amounts, figures, values, beträge, montants, importes")
	afterUnitWords  = keywords("of, de, d, unit, units, currency, except, unless")
	currencyWords   = keywords("euro, euros, dollar, dollars, pounds, francs, franken, us")
)

func isCurrencyWord(word string) bool {
	return currencyWords()[word] || len(word) == 3 && isKnownUnit(strings.ToUpper(word))
}

// unitStatedBy returns the unit that a remark such as "All amounts in cents" or "(EUR '000)"
// states, or "". A mere word is not enough: Thousand Oaks is a town, and a minor can have savings.
func unitStatedBy(remark string) Unit {
	isPunctuation := func(r rune) bool { return strings.ContainsRune("()[]:;,.", r) }
	remark = otherNumber().ReplaceAllString(remark, " ")
	for phrase := range strings.FieldsFuncSeq(remark, isPunctuation) {
		all := slices.DeleteFunc(words(phrase), isCurrencyWord)
		for i, word := range all {
			introduced := i > 0 && beforeUnitWords()[fold(all[i-1])]
			continued := i+1 < len(all) && afterUnitWords()[all[i+1]]
			unit := unitWords()[fold(word)]
			if introduced {
				unit = cmp.Or(unit, unitAbbreviations[word])
			}
			switch {
			case unit == "", i > 0 && !introduced, i+1 < len(all) && !continued:
			case word == "minor" && !continued, word == "000" && strings.TrimSpace(phrase) == word:
			default:
				return unit
			}
		}
	}
	return ""
}

// findNamedUnit sets f.UnitAmbiguity if a table names a unit although --unit is not given: in the
// header of a money column, by a currency such as USD/2 in the first row, or in a remark.
func (f *File) findNamedUnit() error {
	if f.options.unit != "" || f.source != nil || len(f.order) == 0 {
		return nil
	}
	for _, i := range f.money {
		if unit := unitNamedBy(f.columns[i].name); unit != "" && f.isUsed(i) {
			f.recordUnit(unit, Cell{int(f.order[0]), i}, "the header names a unit")
			return nil
		}
	}
	var r row
	if err := f.rows.read(int(f.order[0]), &r); err != nil {
		return err
	}
	for i, cell := range r.cells {
		m := scaledCode().FindStringSubmatch(cell)
		if m != nil && isKnownUnit(m[1]) && (f.isUndecided(i) || i == f.at[roleCurrency]) {
			places, _ := strconv.Atoi(m[2])
			f.recordUnit(Unit(lastPlace(places).String()), r.cell(i),
				"the currency names its decimal places")
			return nil
		}
	}
	return f.findStatedUnit()
}

// findStatedUnit looks for a unit in the rows above the first row of data and below the last.
func (f *File) findStatedUnit() error {
	first, last := int(slices.Min(f.order)), int(slices.Max(f.order))
	var r row
	for i, kind := range f.kinds {
		if first <= i && i <= last+f.continued[last] || i >= f.first && kind != textRow {
			continue
		}
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		if slices.Equal(r.cells, f.header) {
			continue
		}
		for column := range r.cells {
			unit := unitStatedBy(r.text(column))
			// A row of units can stand below the header.
			if i == f.first && slices.Contains(f.money, column) {
				unit = cmp.Or(unit, unitNamedBy("amount "+r.text(column)))
			}
			if unit != "" {
				f.recordUnit(unit, r.cell(column), "the text names a unit")
				return nil
			}
		}
	}
	return nil
}

// otherNumber matches a number whose zeros name no unit, such as the balance 1,000.00 or the
// account 000-123. It does not match the zeros of "$000" or "EUR '000".
var otherNumber = lazy.Regexp(`[\d.,' -]*[1-9][\d.,' -]*`)

// recordUnit sets f.UnitAmbiguity for a unit that a cell names.
func (f *File) recordUnit(unit Unit, at Cell, cause string) {
	f.UnitAmbiguity = &UnitAmbiguity{
		Minor: unit.isMinor(),
		Fault: Ask(f.Errorf(at,
			"%s: give --unit %s to convert the amounts, or --unit 1 to post them as they are "+
				"written", cause, unit),
			"unit "+string(unit), "unit 1"),
	}
}

// amountFlags returns, for a hint, the flags that make column i the amount, with --unit if its name
// has a unit.
func (f *File) amountFlags(i int) string {
	if unit := unitNamedBy(f.columns[i].name); unit != "" {
		return f.roleFlag(i, roleAmount) + " --unit " + string(unit)
	}
	return f.roleFlag(i, roleAmount)
}
