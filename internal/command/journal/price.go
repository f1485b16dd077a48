package journal

import (
	"bytes"
	"fmt"

	"juno"
)

// PricePrefix begins the keys of prices. The currency, a zero byte, the quote currency, a zero byte
// and YYYY-MM-DD follow. The value is a Signed.
const PricePrefix = string(BooksKind) + "p"

// Price is what one unit of a currency is worth in another one, from a day on.
type Price struct {
	Date            Date
	Currency, Quote string
	Rate            juno.Amount // above zero
}

// price takes what follows the verb Price.
func (s *scanner) price(st *Statement) {
	s.later(st.Verb.String())
	p := &Price{Date: s.date(), Currency: s.currency()}
	s.peek()
	number := s.token
	p.Rate, p.Quote = s.amount()
	switch s.token = number; {
	case p.Rate.Sign() <= 0:
		s.fail(juno.CodeAmount, "a price is above zero")
	case p.Quote == p.Currency:
		s.fail(juno.CodeSyntax, "the price of %s is in another currency", p.Currency)
	}
	st.Price = p
	s.remarks(st)
}

// remarks takes the header clauses of a Price or an Assert. These move no money, so they may have a
// reference, a memo and a nonce, but no id, date or tag.
func (s *scanner) remarks(st *Statement) {
	s.peek()
	first, e := s.token, &st.Entry
	if s.header(e); !s.ended() {
		s.want("ref or memo")
	}
	if s.token = first; e.ID != "" || e.Date != 0 || e.Tags != nil {
		s.fail(juno.CodeSyntax, "%s takes only the clauses ref and memo", st.Verb)
	}
}

func (p *Price) appendText(b []byte) []byte {
	b = append(p.Date.appendText(append(b, ' ')), " "+p.Currency...)
	return appendAmount(b, p.Rate, p.Quote)
}

// AppendPriceKey appends the key of a price. Keys sort by currency, quote currency and date.
func AppendPriceKey(b []byte, p *Price) []byte {
	return p.Date.appendText(append(AppendPairKey(b, PricePrefix, p.Currency, p.Quote), 0))
}

// ParsePriceKey reads what AppendPriceKey wrote. The result has no rate.
func ParsePriceKey(key []byte) (Price, error) {
	rest, found := bytes.CutPrefix(key, []byte(PricePrefix))
	if parts := bytes.Split(rest, []byte{0}); found && len(parts) == 3 {
		date, err := ParseDate(string(parts[2]))
		if err == nil && juno.ValidCurrency(parts[0]) && juno.ValidCurrency(parts[1]) {
			return Price{Date: date, Currency: string(parts[0]), Quote: string(parts[1])}, nil
		}
	}
	return Price{}, fmt.Errorf("%w: key %.80q of a price", juno.ErrMalformed, key)
}

// Signed is an amount that a client has stated: a rate, or a stored balance.
type Signed struct {
	Amount juno.Amount
	Signer string
	Index  juno.Index
}

const signedVersion = 1

// AppendSigned appends the canonical bytes of s: version (1), amount, signer (text), index
// (uvarint).
func AppendSigned(b []byte, s Signed) []byte {
	b = juno.AppendText(juno.AppendAmount(append(b, signedVersion), s.Amount), s.Signer)
	return juno.AppendUvarint(b, uint64(s.Index))
}

// ParseSigned reads what AppendSigned wrote.
func ParseSigned(value []byte) (Signed, error) {
	d := juno.NewDecoder(value)
	d.Version(signedVersion, "stated amount")
	s := Signed{d.Amount(), d.Name(), juno.Index(d.Uvarint())}
	return s, named(d.Done(), "stated amount")
}
