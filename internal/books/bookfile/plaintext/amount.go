package plaintext

import (
	"cmp"
	"math/big"
	"strconv"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// symbol matches an optional commodity: a quoted text, or characters that cannot belong to a number
// or to the syntax around it.
const symbol = `("[^"]+"|[^-+\d\s.,@*;"{}=]+)?`

// amountText matches a sign, a commodity, a sign, digits, an exponent and a commodity.
var amountText = lazy.Regexp(`^([-+]?)[ \t]*` + symbol + `[ \t]*([-+]?)[ \t]*` +
	`([.,]\d+|\d+(?:[., ]\d+)*[.,]?)(?:[eE]([-+]?\d\d?))?[ \t]*` + symbol + `$`)

// written is an amount as the journal spells it, before its decimal mark is decided.
type written struct {
	negative                    bool
	commodity, digits, exponent string
}

// lexAmount splits an amount into its parts. It may have one sign and one commodity, in either of
// their places.
func lexAmount(at Place, text string) (written, error) {
	text = strings.TrimSpace(text)
	var m []string
	if len(text) <= 200 {
		m = amountText().FindStringSubmatch(text)
	}
	// The groups 1 and 3 are the two places of the sign, and 2 and 6 the two places of the
	// commodity.
	if m == nil || m[1] != "" && m[3] != "" || m[2] != "" && m[6] != "" {
		return written{}, at.fault("%.60q is no amount such as -12.50 EUR", text)
	}
	return written{m[1]+m[3] == "-", strings.Trim(m[2]+m[6], `"`), m[4], m[5]}, nil
}

// ownMark returns the decimal mark that the digits suggest, and whether that mark could also be a
// separator of thousands, as in 1,000.
func (w written) ownMark() (mark string, ambiguous bool) {
	at := strings.LastIndexAny(w.digits, ".,")
	if at < 0 {
		return "", false
	}
	mark = w.digits[at : at+1]
	// A mark that occurs twice separates thousands.
	if strings.Count(w.digits, mark) > 1 {
		return otherMark(mark), false
	}
	// The mark is ambiguous if it is the only one, three digits follow it, and it follows a whole
	// part that does not begin with zero.
	return mark, len(w.digits)-at == 4 && at > 0 && w.digits[0] != '0' &&
		!strings.ContainsAny(w.digits[:at], "., ")
}

func otherMark(mark string) string {
	if mark == "." {
		return ","
	}
	return "."
}

// amount reads an amount. Its decimal mark comes from a directive, else from the option, and else
// from its own digits.
func (p *parser) amount(at Place, text string, s *scope) (Amount, error) {
	w, err := lexAmount(at, text)
	if err != nil {
		return Amount{}, err
	}
	commodity := cmp.Or(w.commodity, s.commodity)
	mark := cmp.Or(s.mark, p.marks[commodity], p.options.Decimal)
	if own, ambiguous := w.ownMark(); mark == "" {
		// Without a declared mark, hledger takes a single mark for the decimal mark. Ledger takes a
		// comma for a separator of thousands, and also a point once the commodity has had a decimal
		// comma. An amount that they read differently is refused.
		if ambiguous && (own == ",") != p.commas[commodity] {
			return Amount{}, at.fault("%s is ambiguous: give --decimal . or --decimal , or add a "+
				"directive decimal-mark", w.digits)
		}
		if mark = cmp.Or(own, "."); mark == "," {
			p.commas[commodity] = true
		}
	}
	whole, fraction, _ := strings.Cut(w.digits, mark)
	groups := strings.FieldsFunc(whole, func(r rune) bool { return r < '0' || r > '9' })
	// Refuse a mark in the fraction, a last group of fewer than three digits, and a separator at
	// either end of the whole part.
	if strings.ContainsAny(fraction, "., ") || len(groups) > 1 && len(groups[len(groups)-1]) < 3 ||
		whole != "" && (whole[0] < '0' || whole[len(whole)-1] < '0') {
		return Amount{}, at.fault("%s is no number with the decimal mark %q", w.digits, mark)
	}
	exponent, _ := strconv.Atoi(cmp.Or(w.exponent, "0"))
	a := Amount{Commodity: commodity, places: max(len(fraction)-exponent, 0)}
	r, _ := new(big.Rat).SetString(strings.Join(groups, "") + fraction + "e" +
		strconv.Itoa(exponent-len(fraction)))
	a.Quantity, err = juno.AmountFromRat(r)
	if code, _ := a.Quantity.Movable(); err != nil || code != "" {
		return a, at.fault("%s is too large, or has too many decimal places", w.digits)
	}
	if w.negative {
		a.Quantity = a.Quantity.Neg()
	}
	return a, nil
}

// declare notes the decimal mark of the sample amount in a directive, and returns its commodity.
func (p *parser) declare(at Place, text string) (string, error) {
	w, err := lexAmount(at, text)
	mark, ambiguous := w.ownMark()
	// Ledger reads "1,000 JPY" as a format with thousands, and hledger as one with three places, so
	// such a comma declares nothing.
	if mark != "" && (!ambiguous || mark == ".") {
		p.marks[w.commodity] = mark
	}
	return w.commodity, err
}
