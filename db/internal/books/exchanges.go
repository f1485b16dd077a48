package books

import (
	"cmp"
	"math/big"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// An exchange has two sides: one currency leaves, and another arrives. The sides are separate
// journal entries if the money takes some days, or if each comes from the statement of its own
// account. The gain or loss is known only with the second side. Until then the first side is open,
// and keeps its value on the conversion account, as any posting to equity does.

// ConversionRole says how an entry posts to the conversion accounts.
type ConversionRole int

// The roles, in the order in which they count within a day.
const (
	// Complete is an entry with several currencies on these accounts.
	Complete ConversionRole = iota
	// Closing is a closing entry.
	Closing
	// OneSide is any other entry that changes an asset, a liability or an account without a kind.
	OneSide
	// Adjustment is any other entry. It writes off a gain or loss, or else is one side.
	Adjustment
)

// Conversion is a movement of a conversion account.
type Conversion struct {
	Movement
	Role ConversionRole
}

// side is one side of an exchange.
type side struct {
	Movement
	value   *big.Rat     // in the reporting currency, at the rate of its day
	settled journal.Date // the day on which its exchange was completed, or 0
	// completes is set on the side that completes an exchange. earlier then lists the other sides.
	completes bool
	earlier   []*side
}

func (s *side) isOpenOn(day journal.Date) bool {
	return s.Date <= day && (s.settled == 0 || day < s.settled)
}

// pairing decides which sides belong to one exchange. It takes the sides in order of date, and
// settles an open side when a later one cancels it. No entry with a later date changes the outcome
// of a day, so the results of successive periods add up.
type pairing struct {
	all, open []*side
	// transit is the total value of the open sides, and margin is the total value of all other
	// movements of conversion accounts: the gain or loss that has not been written off or closed.
	transit, margin big.Rat
	// firstCurrency is the currency of the first conversion, and exchanges is set once a second
	// currency has appeared. Until then, sides are not paired by similar value: accounts that have
	// only ever had one currency may be named like conversion accounts for another reason.
	firstCurrency string
	exchanges     bool
}

// SidesMax is how many of the latest open sides a new side is compared with. It is also how many
// sides are kept apart for each day and balance.
const SidesMax = 16

// add takes the next conversion in order of date, with its value in the reporting currency.
func (p *pairing) add(c Conversion, value *big.Rat) {
	p.firstCurrency = cmp.Or(p.firstCurrency, c.Currency)
	p.exchanges = p.exchanges || c.Currency != p.firstCurrency
	s := &side{Movement: c.Movement, value: value}
	// A Complete or Closing entry is no side, so its whole value belongs to the margin.
	if c.Role < OneSide {
		p.margin.Add(&p.margin, value)
		return
	}
	from, to := p.otherSides(s)
	p.all = append(p.all, s)
	// An adjustment writes off a gain or loss if it brings the margin closer to zero. It is then
	// settled at once, even without another side.
	writesOff := c.Role == Adjustment && gap(&p.margin, value).Cmp(new(big.Rat).Abs(&p.margin)) < 0
	if from == to && !writesOff {
		p.open = append(p.open, s)
		p.transit.Add(&p.transit, value)
		return
	}
	s.completes, s.earlier = true, slices.Clone(p.open[from:to])
	for _, other := range s.earlier {
		other.settled = s.Date
		p.transit.Sub(&p.transit, other.value)
		p.margin.Add(&p.margin, other.value)
	}
	s.settled, p.open = s.Date, slices.Delete(p.open, from, to)
	p.margin.Add(&p.margin, value)
}

// otherSides returns the range of p.open whose sides together cancel the new side s, or an empty
// range if none does. It tries, in this order:
//
//   - all open sides, if their values cancel s exactly;
//   - one side with the opposite amount in the same currency;
//   - the consecutive sides that leave the smallest remainder, if isMargin accepts it and it is
//     less than half the value of s.
//
// The last two look only at the latest SidesMax open sides, and the last one needs p.exchanges.
func (p *pairing) otherSides(s *side) (from, to int) {
	if gap(&p.transit, s.value).Sign() == 0 {
		return 0, len(p.open)
	}
	size := new(big.Rat).Abs(s.value)
	// least is the smallest remainder so far. It begins at the limit, half the value of s.
	least := new(big.Rat).Quo(size, big.NewRat(2, 1))
	first := max(len(p.open)-SidesMax, 0)
	for i := first; i < len(p.open); i++ {
		if other := p.open[i]; other.Currency == s.Currency && other.Stored.Equal(s.Stored.Neg()) {
			return i, i + 1 // the same amount was returned or reversed
		}
	}
	for i := first; p.exchanges && i < len(p.open); i++ {
		sum, largest := new(big.Rat), size
		for n, other := range p.open[i:] {
			if abs := new(big.Rat).Abs(other.value); abs.Cmp(largest) > 0 {
				largest = abs
			}
			rest := gap(sum.Add(sum, other.value), s.value)
			if rest.Cmp(least) < 0 && isMargin(rest, largest) {
				from, to, least = i, i+n+1, rest
			}
		}
	}
	return from, to
}

// isMargin reports whether a remainder is below 5 % of the exchanged value, and so counts as the
// exchange's gain or loss. A larger remainder may be money that is still to arrive.
func isMargin(rest, exchanged *big.Rat) bool {
	return new(big.Rat).Mul(rest, big.NewRat(20, 1)).Cmp(exchanged) < 0
}

// gap returns by how much two values fail to cancel each other.
func gap(a, b *big.Rat) *big.Rat {
	sum := new(big.Rat).Add(a, b)
	return sum.Abs(sum)
}

// sides reads and pairs the conversions on first use. It returns the sides, which are the movements
// with the roles OneSide and Adjustment, in order of date. Movements without a price or with the
// value zero are left out.
func (r *Reporter) sides() ([]*side, error) {
	if r.pairing == nil {
		all, err := r.ledger.Conversions()
		if err != nil {
			return nil, err
		}
		r.pairing, r.margins = new(pairing), map[Period]*big.Rat{}
		for _, c := range all {
			// A conversion without a price is left out, because an income statement needs no prices
			// for the years before it.
			value, err := r.Rates.value(c.Stored.Rat(), c.Currency, c.Date)
			if err == nil && value.Sign() != 0 && r.Rates.Only == "" {
				r.pairing.add(c, value)
			}
		}
	}
	return r.pairing.all, nil
}

// HasSides reports whether the exchange difference depends on the pairing of entries, and so on the
// prices and closing entries of earlier periods.
func (r *Reporter) HasSides() (bool, error) {
	if r.Rates == nil {
		return false, nil
	}
	all, err := r.sides()
	return len(all) > 0, err
}

// openSides returns the sides of exchanges that lack their other side at the end of a day. The
// reporter must have rates.
func (r *Reporter) openSides(day journal.Date) (open []Movement, _ error) {
	all, err := r.sides()
	for _, s := range all {
		if s.isOpenOn(day) {
			open = append(open, s.Movement)
		}
	}
	return open, err
}

// Margin returns the rounded gain of the exchanges that are completed in a period. The reporter
// must have rates.
func (r *Reporter) Margin(p Period) (juno.Amount, error) {
	gain, err := r.margin(p)
	if err != nil {
		return juno.Amount{}, err
	}
	return r.Rates.round(gain)
}

// margin is Margin without rounding. The result is cached, so the caller must not modify it.
func (r *Reporter) margin(p Period) (*big.Rat, error) {
	if gain := r.margins[p]; gain != nil {
		return gain, nil
	}
	all, err := r.sides()
	if err != nil {
		return nil, err
	}
	posted := r.result(p, r.isConversion)
	if posted.err != nil {
		return nil, posted.err
	}
	// The gain is the value posted to the conversion accounts in the period, corrected for open
	// sides. A side that was open before the period and is settled in it belongs to this period,
	// and one that is still open at its end belongs to a later one.
	gain := posted.total()
	for _, s := range all {
		switch before, after := s.isOpenOn(p.eve()), s.isOpenOn(p.To); {
		case before && !after:
			gain.Add(gain, s.value)
		case after && !before:
			gain.Sub(gain, s.value)
		}
	}
	r.margins[p] = gain
	return gain, nil
}
