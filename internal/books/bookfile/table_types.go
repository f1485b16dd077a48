package bookfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// A column of a Table is a number or a date only if all of its cells are, and if the conversion
// loses nothing that they say: a leading zero, a time of day, or which currency an amount is in.

// The types of a TableColumn.
const (
	typeText    = "text"
	typeInteger = "bigint"
	typeNumeric = "numeric"
	typeDate    = "date"
)

// idHeader matches the folded last word of a header over ids, such as "Invoice no.".
var idHeader = regexp.MustCompile(`^(id|no|n|num|ref|invoice|rechnung|facture|factura|factuur|` +
	`order|account|zip|plz|iban|phone|.*(nr|nummer|number|numero|code|konto|reference|referenz))$`)

// midnight matches the time that spreadsheets append to a date.
var midnight = regexp.MustCompile(`[ T]0?0:00(:00(\.0+)?)?$`)

// chooseTypes decides the type of each column, and converts its cells.
func (t *tableReader) chooseTypes() error {
	for i := range t.columns {
		switch {
		case t.given.keepsText(t.table.Columns[i].Name), t.holdsIDs(i):
		case t.surveyDates(i):
			if err := t.convertDates(i); err != nil {
				return err
			}
		default:
			t.table.Columns[i].Type = t.surveyNumbers(i)
		}
		if t.table.Columns[i].Type == typeNumeric {
			t.money = append(t.money, i)
		}
	}
	if err := t.decideNumbers(); err != nil {
		return err
	}
	for _, i := range t.money {
		if err := t.convertNumbers(i); err != nil {
			return err
		}
	}
	return nil
}

func (t *tableReader) holdsMoney(i int) bool {
	return t.columns[i].role >= roleAmount && t.columns[i].role <= roleBalance
}

func (t *tableReader) holdsIDs(i int) bool {
	c := &t.columns[i]
	if t.holdsMoney(i) || c.role == roleDate {
		return false
	}
	name := words(strings.ReplaceAll(c.name, "#", " no"))
	return c.role >= roleID && c.role <= roleSubaccount ||
		len(name) > 0 && idHeader.MatchString(fold(name[len(name)-1]))
}

// allFit reports whether every cell of a column that is not blank passes a test. If most do, it
// warns of the first that does not. A column without cells has the type that its header suggests.
func (t *tableReader) allFit(i int, noun string, suggested bool, fits func(r *row) bool) bool {
	var misfit *row
	good, bad := 0, 0
	for k := 0; k < len(t.data) && bad < good+headRowsMax; k++ {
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
	if bad > 0 && (good >= bad || suggested && good > 0) {
		t.note("%v", t.fault(misfit, i, "not %s like the others, so the column is text", noun))
	}
	return bad == 0 && (good > 0 || suggested)
}

// surveyDates reports whether a column holds dates.
func (t *tableReader) surveyDates(i int) bool {
	t.dates, t.at[roleDate] = dateColumn{}, i
	named := t.columns[i].role == roleDate
	return t.allFit(i, "a date", named, func(r *row) bool {
		cell := r.raw(i)
		d, ok := t.dates.lex(cell)
		timed := strings.Contains(cell, ":") && !midnight.MatchString(cell)
		switch {
		case !ok, timed:
			return false
		case named && d.serial && allDigits(cell):
		case !isWrittenDate(cell), allDigits(cell) && !named:
			return false
		}
		t.dates.survey(d, r.index)
		return true
	})
}

func (t *tableReader) convertDates(i int) error {
	if err := t.decideDates(); err != nil {
		return err
	}
	t.table.Columns[i].Type = typeDate
	for k, cells := range t.table.Rows {
		cells[i] = ""
		if day := t.date(&t.data[k]); day != 0 {
			cells[i] = day.String()
		}
	}
	return nil
}

// lexQuantity is lexNumber for a cell that may as well be an id, such as INV-17 or 12E3.
func lexQuantity(cell string) (numberText, bool) {
	n, ok := lexNumber(cell)
	if !ok || n.divisor != "" || n.unit != "" && !isKnownUnit(n.unit) {
		return n, false
	}
	serial := strings.ContainsFunc(cell, unicode.IsLetter) &&
		!strings.ContainsAny(plain(cell), "., ")
	return n, !serial && (n.fits(point) || n.fits(comma))
}

// surveyNumbers returns the type of a column that holds no dates.
func (t *tableReader) surveyNumbers(i int) string {
	var units []string
	money, integers, decimals, padded := t.holdsMoney(i), true, false, false
	survey := &t.columns[i].numbers
	numbers := t.allFit(i, "a number", money, func(r *row) bool {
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
	case !numbers, padded && !(money && decimals):
	case len(units) > 1:
		t.note("column %s is text, because it has amounts in %s", t.columnName(i),
			strings.Join(units, " and "))
	case survey.sides[debitSide]+survey.sides[creditSide] > 0:
		t.note("column %s is text, because it marks debits or credits with letters",
			t.columnName(i))
	case money, decimals, len(units) > 0:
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

func (t *tableReader) convertNumbers(i int) error {
	t.clearBlanks(i)
	for k, cells := range t.table.Rows {
		a, err := t.amountAt(&t.data[k], i, i)
		if err != nil {
			return err
		}
		if a.present {
			cells[i] = a.String()
		}
	}
	return nil
}
