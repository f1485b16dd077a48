package plaintext

import (
	"cmp"
	"strings"
	"time"

	"juno/internal/text/lazy"
)

// Price is a directive P: what one unit of a commodity is worth from a day on.
type Price struct {
	Place
	Date      string // YYYY-MM-DD
	Commodity string
	Rate      Amount
}

// priceText matches a date, a time, a commodity and an amount.
var priceText = lazy.Regexp(`^([-/.\d]+)\s+(?:\d\d?:\d\d\S*\s+)?("[^"]+"|\S+)\s+(.+)$`)

var dateMarks = strings.NewReplacer("/", "-", ".", "-")

// addPrice reads a P directive. An unreadable one gives a note and not an error, because no
// transaction depends on a price.
func (p *parser) addPrice(at Place, text string, s *scope) {
	if price, ok := p.readPrice(at, text, s); ok {
		p.Prices = append(p.Prices, price)
		return
	}
	if p.skipped[skippedPrices] == 0 {
		p.Notes = append(p.Notes, at.String()+" is no price such as P 2026-03-14 USD 0.92 EUR, "+
			"or needs --decimal")
	}
	p.skipped[skippedPrices]++
}

func (p *parser) readPrice(at Place, text string, s *scope) (Price, bool) {
	m := priceText().FindStringSubmatch(text)
	if m == nil {
		return Price{}, false
	}
	written := dateMarks.Replace(m[1])
	// A date without a year is in the year of the directive Y.
	if strings.Count(written, "-") == 1 {
		written = s.year + "-" + written
	}
	date, err := time.Parse("2006-1-2", written)
	if err != nil {
		return Price{}, false
	}
	// The decimal mark of a price must not change how later postings are read.
	w, _ := lexAmount(at, m[3])
	quote := cmp.Or(w.commodity, s.commodity)
	hadComma := p.commas[quote]
	rate, err := p.amount(at, m[3], s)
	p.commas[quote] = hadComma
	return Price{at, date.Format(time.DateOnly), strings.Trim(m[2], `"`), rate}, err == nil
}
