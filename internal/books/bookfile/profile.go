package bookfile

import (
	"slices"
	"strings"
	"unicode"
)

const (
	// valuesMax is the most distinct values that a profile keeps. A column with more is not taken
	// for a column of categories.
	valuesMax = 16
	// sampleCells is how many cells of a column decide what it holds.
	sampleCells = 1000
)

// profile is what the cells of a column suggest, whatever its name.
type profile struct {
	filled int     // the number of cells that are not empty
	values []value // the distinct values in the order of first use; nil if many
	many   bool    // there are more than valuesMax distinct values

	// sampled counts the cells that were looked at, up to sampleCells and without zeros. prose,
	// codes and numbers count how many of them are prose, currency codes and numbers.
	sampled, prose, codes, numbers int
	cents                          bool // a number has two decimal places, or a currency
	fine                           bool // a number needs more than three decimal places
}

// value is one of the few values of a column.
type value struct {
	text       string
	row, count int // the first row with the value, and the number of such rows
}

// profileColumns fills in the profile of each column that has neither the date role nor a money
// role.
func (f *File) profileColumns() error {
	var open []int
	for i, c := range f.columns {
		if c.role != roleDate && !isMoney(c.role) {
			open = append(open, i)
		}
	}
	return f.eachRow(func(r *row) error {
		if _, labelled := f.labels[r.index]; labelled {
			return nil
		}
		for _, i := range open {
			if r.raw(i) != "" {
				f.columns[i].profile.add(r, i)
			}
		}
		return nil
	})
}

// eachRow visits the rows of data.
func (f *File) eachRow(visit func(*row) error) error { return f.rows.eachOf(f.order, visit) }

// rowsOf returns the indexes of the rows of some kinds, in the order of the file.
func (f *File) rowsOf(kinds ...rowKind) (indexes []int32) {
	for i, kind := range f.kinds {
		if slices.Contains(kinds, kind) {
			indexes = append(indexes, int32(i))
		}
	}
	return indexes
}

// add adds a cell of r, which is not empty, to the profile.
func (p *profile) add(r *row, column int) {
	text := r.text(column)
	p.filled++
	switch at := slices.IndexFunc(p.values, func(v value) bool { return v.text == text }); {
	case at >= 0:
		p.values[at].count++
	case p.many || len(p.values) == valuesMax:
		p.values, p.many = nil, true
	default:
		p.values = append(p.values, value{strings.Clone(text), r.index, 1})
	}
	if p.sampled < sampleCells && !isBlank(text) {
		p.sample(r.raw(column))
	}
}

// sample classifies one cell as a number, a currency or prose.
func (p *profile) sample(cell string) {
	n, isNumber := lexMoney(cell)
	switch {
	case isNumber && n.isZero():
		return
	case isNumber:
		places := 0
		if at := strings.LastIndexAny(n.digits, markBytes); at >= 0 {
			places = len(strings.TrimRight(n.digits[at+1:], "0"))
			// A workbook stores 12.50 as 12.5, so one place counts as cents there.
			p.cents = p.cents || len(n.digits)-at-1 == 2 || n.typed && places == 1
		}
		p.numbers++
		p.cents, p.fine = p.cents || n.unit != "", p.fine || places > 3
	// A symbol in ASCII, such as R or KR, is too easily something else.
	case len(cell) == 3 && isKnownUnit(cell), symbols()[unitKey(cell)] != nil && !isASCII(cell):
		p.codes++
	case isProse(cell):
		p.prose++
	}
	p.sampled++
}

// lexMoney is lexNumber for a cell that may as well be a text, such as INV-17.
func lexMoney(cell string) (numberText, bool) {
	n, ok := lexNumber(cell)
	return n, ok && (n.unit == "" || isKnownUnit(n.unit)) && (n.fits(point) || n.fits(comma))
}

// isProse reports whether a cell has words, unlike an id, an account number or a date.
func isProse(cell string) bool {
	letters, digits := 0, 0
	for _, r := range cell {
		if unicode.IsLetter(r) {
			letters++
		} else if unicode.IsDigit(r) {
			digits++
		}
	}
	spaced := strings.Contains(cell, " ")
	return (letters > 2 || letters == 2 && !isASCII(cell)) && (digits == 0 || spaced) &&
		!isWrittenDate(cell)
}

// holdsText, holdsNumbers and holdsCurrencies say what a column holds. It holds text if a third of
// the sampled cells are prose, numbers if half are numbers, and currencies if all are.
func (p *profile) holdsText() bool       { return p.prose > 0 && 3*p.prose >= p.sampled }
func (p *profile) holdsNumbers() bool    { return p.numbers > 0 && 2*p.numbers >= p.sampled }
func (p *profile) holdsCurrencies() bool { return p.codes > 0 && p.codes == p.sampled }

// stems is a set of word stems by which the names of some kind of column are recognized. A short
// stem must be a whole word of the name; a long one can be part of a compound, as in
// Transaktionsbeschreibung.
type stems wordSet

func (s stems) hasWordOf(name string) bool {
	return slices.ContainsFunc(words(name), func(w string) bool { return s()[fold(w)] })
}

// in reports whether name has one of the stems.
func (s stems) in(name string) bool {
	const compoundMin = 5
	if s.hasWordOf(name) {
		return true
	}
	whole := fold(name)
	for stem := range s() {
		if len(stem) >= compoundMin && strings.Contains(whole, stem) {
			return true
		}
	}
	return false
}
