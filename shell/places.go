package shell

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/text/fraction"
)

// places pads amounts to the decimal places of their currency, so that people see 12.50 for 12.5
// USD. The currency is taken from the column "currency" of the same row. No digit is ever removed,
// so an average may have more places. Programs get amounts unchanged.
type places struct {
	off bool
	// of maps each currency that was read to its decimal places, or to -1 if it has no fixed
	// number. The places of a currency never change.
	of map[string]int
	// missing is true if the shell has seen a sign that the map lacks a currency.
	missing bool
	whole   []bool // for each column, whether it counts minor units
	row     []juno.Value
}

// placesText asks how many places the currencies have.
const placesText = "SELECT name, scale FROM currencies"

// readPlaces loads the currencies, if a result in the given format may need them. It ignores
// errors, since amounts can also be shown without padding.
func (s *session) readPlaces(ctx context.Context, f Format) {
	p := &s.places
	upToDate := p.of != nil && !p.missing
	if p.off || !f.forPeople() || upToDate {
		return
	}
	p.of, p.missing = make(map[string]int), false
	rows, err := s.ledger.Query(ctx, juno.Query{Text: placesText})
	if err != nil {
		return
	}
	defer rows.Close()
	for {
		v, more := rows.Next()
		if !more || len(v) != 2 {
			return
		}
		p.of[v[0].Text] = -1
		if v[1].Kind == juno.Integer {
			p.of[v[0].Text] = int(v[1].Integer)
		}
	}
}

// currencyColumn returns the position of the column "currency", or -1 if amounts are not to be
// padded. It also sets p.whole.
func (p *places) currencyColumn(columns []juno.Column) int {
	found := -1
	p.whole = make([]bool, len(columns))
	// Columns such as amount_minor and balance_cents count minor units, and are not padded.
	for i, c := range columns {
		p.whole[i] = bookfile.NamesMinorUnit(c.Name)
		if !strings.EqualFold(c.Name, "currency") {
			continue
		}
		if found >= 0 {
			return -1 // two such columns are ambiguous
		}
		found = i
	}
	if p.off || p.of == nil {
		return -1
	}
	return found
}

// fill returns the row with its amounts padded for the currency in the given column. The result is
// valid until the next call.
func (p *places) fill(row []juno.Value, currency int) []juno.Value {
	if row[currency].Kind != juno.Text {
		return row
	}
	n, known := p.of[row[currency].Text]
	if !known {
		p.missing = true
		return row
	}
	p.row = append(p.row[:0], row...)
	for i := range p.row {
		if p.row[i].Kind == juno.Exact && !p.whole[i] {
			p.row[i].Text = withPlaces(p.row[i].Text, n)
		}
	}
	return p.row
}

// placesMax is the most decimal places to which amounts are padded. A currency with more, such as
// ether with 18, is not padded at all.
const placesMax = 8

// withPlaces appends zeros to an amount until it has n decimal places. It leaves a fraction such as
// 1%3 unchanged, and also any amount if n exceeds placesMax.
func withPlaces(amount string, n int) string {
	if n <= 0 || n > placesMax || fraction.Is(amount) {
		return amount
	}
	_, digits, decimal := strings.Cut(amount, ".")
	if len(digits) >= n {
		return amount
	}
	if !decimal {
		amount += "."
	}
	return amount + strings.Repeat("0", n-len(digits))
}

func isFraction(v juno.Value) bool { return v.Kind == juno.Exact && fraction.Is(v.Text) }

// withDecimals returns a row with marked decimals in place of its fractions.
func withDecimals(row []juno.Value) []juno.Value {
	row = slices.Clone(row)
	for i := range row {
		if isFraction(row[i]) {
			row[i].Text = fraction.Readable(row[i].Text)
		}
	}
	return row
}
