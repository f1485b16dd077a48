package bookfile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"juno/internal/text/lazy"
)

// A column of a Table is a number or a date only if all of its cells are, and if the conversion
// loses nothing that they say: a leading zero, or which of several currencies an amount is in.

// The types of a TableColumn.
const (
	typeText      = "text"
	typeInteger   = "bigint"
	typeNumeric   = "numeric"
	typeDate      = "date"
	typeTimestamp = "timestamp"
	typeInstant   = "timestamptz"
)

// idHeader matches the folded last word of a header over ids, such as "Invoice no.".
var idHeader = lazy.Regexp(`^(id|no|n|num|ref|invoice|rechnung|facture|factura|factuur|` +
	`order|account|zip|plz|iban|phone|.*(nr|nummer|number|numero|code|konto|reference|referenz))$`)

// documentHeader matches a header, such as "Invoice", that can stand over ids as well as over
// amounts.
var documentHeader = lazy.Regexp(
	`(invoice|rechnung|facture|factura|factuur|order|on account|\b(a ?|s)konto)$`)

// outlineHeader matches the folded header over numbers such as 1.9 and 1.10.
var outlineHeader = lazy.Regexp(`^(pos|position|item|line|section|version)$`)

// amountForm matches a number with cents or with groups of thousands.
var amountForm = lazy.Regexp(`\d[.,]\d\d?\D*$|^\D*\d{1,3}([.,]\d{3})+\D*$`)

// chooseTypes decides the type of each column, and converts its cells.
func (t *tableReader) chooseTypes() error {
	for i := range t.columns {
		if err := t.chooseType(i); err != nil {
			return err
		}
	}
	// This second pass needs the decimal marks of all columns.
	for i, c := range t.table.Columns {
		switch c.Type {
		case typeNumeric:
			if err := t.convertNumbers(i); err != nil {
				return err
			}
		case typeText:
			if err := t.protectText(i); err != nil {
				return err
			}
			t.noteCurrencies(i)
		}
	}
	return nil
}

// chooseType decides the type of column i, and converts dates. Numbers are converted later, when
// the decimal marks of all columns are known.
func (t *tableReader) chooseType(i int) error {
	c := &t.table.Columns[i]
	// A column such as "Invoice" can hold ids, dates or amounts, so its cells decide. dated says
	// that all are dates which do not begin with the year.
	document := t.namesDocument(i)
	dated := document && !t.hasCell(i, func(cell string) bool { // 2026-01-17 may be an id
		return allDigits(cell[:min(len(cell), 4)]) || !isWrittenDate(cell)
	})
	switch {
	case t.given.numerics.has(c.Name):
		return t.forceNumbers(i)
	case t.given.isText(c.Name):
	case document && !dated && t.hasCell(i, amountForm().MatchString):
		c.Type = t.surveyNumbers(i)
		if c.Type == typeNumeric {
			t.note("column %s is read as amounts; if it has ids, give text => '%s'",
				t.columnName(i), c.Name)
		}
	case t.holdsIDs(i) && !dated:
		t.noteLostZeros(i)
	default:
		dates, fit := t.surveyDates(i)
		if fit == fewCells {
			c.Type = t.surveyNumbers(i)
			return nil
		}
		if fit == allCells {
			c.Type = dates
		}
		err := t.convertDates(i, dates != typeDate)
		if fit == mostCells {
			err = t.orKeepText(i, err)
		}
		return err
	}
	return nil
}

// orKeepText adds a further remedy to an error, if any, about the values in a text column.
func (t *tableReader) orKeepText(i int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w; text => '%s' keeps the column as it is", err, t.table.Columns[i].Name)
}

func (t *tableReader) hasCell(i int, test func(string) bool) bool {
	return slices.ContainsFunc(t.data, func(r row) bool { return r.raw(i) != "" && test(r.raw(i)) })
}

// namesDocument reports whether the header of column i, such as "Invoice", suggests ids but can
// stand over amounts too.
func (t *tableReader) namesDocument(i int) bool {
	return t.holdsIDs(i) &&
		documentHeader().MatchString(strings.Join(words(t.columns[i].name), " "))
}

// noteLostZeros warns of a column of references that are numbers without leading zeros, since a
// spreadsheet turns 0041 into 41.
func (t *tableReader) noteLostZeros(i int) {
	if (t.columns[i].role == roleReference || t.namesDocument(i)) &&
		t.hasCell(i, allDigits) &&
		!t.hasCell(i, func(cell string) bool { return !allDigits(cell) || cell[0] == '0' }) {
		t.note("column %s is text without leading zeros, and '41' is not '0041': join it with "+
			"ltrim(reference, '0'), or confirm it with text => '%s'", t.columnName(i),
			t.table.Columns[i].Name)
	}
}

// noteCurrencies warns of a column with several currencies, which SQL checks only in the ledger.
func (t *tableReader) noteCurrencies(i int) {
	if t.given.texts.has(t.table.Columns[i].Name) || t.columns[i].role != roleCurrency &&
		t.hasCell(i, func(cell string) bool { return !isKnownUnit(cell) }) {
		return
	}
	var first, other string
	if t.hasCell(i, func(cell string) bool {
		other = unitKey(cell)
		first = cmp.Or(first, other)
		return other != first
	}) {
		t.inform("column %s has several currencies, such as %.20s and %.20s: group sums by it, "+
			"and compare it in joins", t.columnName(i), first, other)
	}
}

func (t *tableReader) holdsMoney(i int) bool { return isMoney(t.columns[i].role) }

// holdsIDs reports whether the header of column i suggests ids, which normally stay text. The roles
// from roleID to roleSubaccount are ids, codes and accounts. Under a header such as "Item", the
// cells are ids only if one of them has a point, as 1.10 has.
func (t *tableReader) holdsIDs(i int) bool {
	c := &t.columns[i]
	if t.holdsMoney(i) || c.role == roleDate {
		return false
	}
	if outlineHeader().MatchString(fold(c.name)) {
		return t.hasCell(i, func(cell string) bool { return strings.Contains(cell, ".") })
	}
	name := words(strings.ReplaceAll(c.name, "#", " no"))
	return c.role >= roleID && c.role <= roleSubaccount ||
		len(name) > 0 && idHeader().MatchString(fold(name[len(name)-1]))
}

// coverage says how many cells of a column have a form.
type coverage int

const (
	fewCells coverage = iota
	mostCells
	allCells
)

// fit calls fits for the cells of column i that are not blank, and reports whether all, most or few
// of them pass. If most pass, it warns of the first that does not; noun names what is expected.
// suggested says that the header suggests the type. A single cell that passes then counts as most,
// and a column without cells as all.
func (t *tableReader) fit(i int, noun string, suggested bool, fits func(r *row) bool) coverage {
	var misfit *row
	good, bad := 0, 0
	// Unless the header suggests the type, stop once the misfits clearly outnumber the other cells.
	for k := 0; k < len(t.data) && (suggested || bad < good+headRowsMax); k++ {
		switch r := &t.data[k]; {
		case isBlank(r.raw(i)):
		case fits(r):
			good++
		case misfit == nil:
			misfit, bad = r, 1
		default:
			bad++
		}
	}
	switch {
	case bad == 0 && (good > 0 || suggested):
		return allCells
	case bad > 0 && (good >= bad || suggested && good > 0):
		t.note("%v", t.fault(misfit, i, "not %s like the others, so the column is text; %s", noun,
			t.misfitRemedy(misfit, i)))
		return mostCells
	}
	return fewCells
}

func (t *tableReader) misfitRemedy(r *row, i int) string {
	if strings.ContainsFunc(r.raw(i), unicode.IsDigit) {
		return "correct it in the file, or if the line is no data give " + t.omitOption(r.line)
	}
	return fmt.Sprintf("nullstr => '%.60s' reads it as NULL, and %s leaves out the line",
		strings.ReplaceAll(r.raw(i), "'", "''"), t.omitOption(r.line))
}

// forceNumbers surveys a column that the option numeric names.
func (t *tableReader) forceNumbers(i int) error {
	for k := range t.data {
		r := &t.data[k]
		if _, ok := lexQuantity(r.raw(i)); !ok && !isBlank(r.raw(i)) {
			return t.fault(r, i, "not a number; %s", t.misfitRemedy(r, i))
		}
	}
	t.table.Columns[i].Type = t.surveyNumbers(i)
	return nil
}

// isOutline reports whether the points in column i number sections and are not decimal marks: the
// option decimal says so, or the column has both 1.1 and 1.10.
func (t *tableReader) isOutline(i int) bool {
	if mark, known := t.columns[i].numbers.ownMark(); !known || mark != point {
		return false
	}
	seen := map[string]bool{}
	return t.options.decimal == "," || t.hasCell(i, func(cell string) bool {
		seen[cell] = true
		section, _, _ := strings.Cut(cell, ".")
		return seen[section+".1"] && seen[section+".10"]
	})
}

// lexQuantity is lexNumber for a cell that may as well be an id, such as INV-17 or 12E3.
func lexQuantity(cell string) (numberText, bool) {
	n, ok := lexNumber(cell)
	if !ok || n.divisor != "" || n.unit != "" && !isKnownUnit(n.unit) {
		return n, false
	}
	// Letters that touch plain digits, as in 12E3 or R100, suggest an id.
	serial := strings.ContainsFunc(cell, unicode.IsLetter) &&
		!strings.ContainsAny(plain(cell), "., ")
	return n, !serial && (n.fits(point) || n.fits(comma))
}

// surveyNumbers returns the type of a column that holds no dates: an integer type, a numeric type,
// or text. It warns where numbers lose their currency, unless the option numeric names the column,
// and in some cases where they stay text.
func (t *tableReader) surveyNumbers(i int) string {
	var units []string
	// forced says that the option numeric names the column. integers says that every cell is a
	// plain 64-bit integer, decimals that some cell has a point or a comma, and padded that some
	// cell has a leading zero.
	forced := t.given.numerics.has(t.table.Columns[i].Name)
	money, integers, decimals, padded := forced || t.holdsMoney(i), true, false, false
	survey := &t.columns[i].numbers
	fit := t.fit(i, "a number", money, func(r *row) bool {
		cell := r.raw(i)
		n, ok := lexQuantity(cell)
		if !ok {
			return false
		}
		if n.unit != "" && !slices.Contains(units, unitKey(n.unit)) {
			units = append(units, unitKey(n.unit))
		}
		_, err := strconv.ParseInt(cell, 10, 64)
		integers = integers && err == nil && cell[0] != '+'
		decimals = decimals || strings.ContainsAny(n.digits, markBytes)
		padded = padded || len(n.digits) > 1 && n.digits[0] == '0' && isDigit(n.digits[1])
		return survey.survey(&n, r.index)
	})
	switch {
	// A leading zero, as in 0041, shows an id, unless the column is money with decimals or the
	// option numeric names it.
	case fit == fewCells, padded && !(money && decimals) && !forced:
	case fit == mostCells:
		t.mixed = append(t.mixed, i)
	case len(units) > 1:
		t.note("column %s is text, because it has amounts in %s", t.columnName(i),
			strings.Join(units, " and "))
	case survey.sides[debitSide]+survey.sides[creditSide] > 0:
		t.note("column %s is text, because it marks debits or credits with letters",
			t.columnName(i))
	case len(units) > 0 && !forced:
		t.note("column %s loses its currency %s, so its amounts equal those of any currency; "+
			"numeric => '%s' confirms it", t.columnName(i), units[0], t.table.Columns[i].Name)
		return typeNumeric
	case !money && t.isOutline(i):
		t.note("column %s is text, because its points do not seem to be decimal marks; "+
			"otherwise give numeric => '%s'", t.columnName(i), t.table.Columns[i].Name)
	case money, decimals:
		return typeNumeric
	case integers:
		t.clearBlanks(i)
		return typeInteger
	}
	return typeText
}

// clearBlanks empties the cells that have a dash instead of a number.
func (t *tableReader) clearBlanks(i int) {
	for _, cells := range t.table.Rows {
		if isBlank(cells[i]) {
			cells[i] = ""
		}
	}
}
