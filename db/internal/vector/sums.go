package vector

import (
	"math/big"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

var powersOfTen = [...]int64{
	1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
	1e18,
}

// total is the sum of one group, as far as it fits an int64.
type total struct {
	// units is the sum at the scale below, and count is the number of its terms.
	units, count int64
	// currency is the number of the currency of the terms that are not zero, plus one. It is 0 if
	// there was no such term yet.
	currency uint32
	places   uint16 // the most decimal places of a term, which the sum shows
	scale    uint8  // the decimal places of units
}

// sums is the state of sum, avg and total.
type sums struct {
	w    *worker
	call types.Call
	f    *types.Signature
	// terms adds the values of some rows to the totals of their groups.
	terms  func(rows []row, groups *ids)
	totals []total
	rests  map[uint32]numbers.Decimal // by group, the part of the sum that does not fit totals
	// In the dialect with exact numbers, a term can be a fraction such as 1/3. denominator is a
	// common multiple of the denominators of such terms in rests, and of terms with too many digits
	// for an int64. While it is small, no order of the terms makes a partial sum overflow.
	denominator *big.Int

	currency   numbering // nil if the terms cannot have two currencies
	currencies *domain
	current    *ids // the currencies of the chunk
}

// currencyOf returns the expression for the currency that an aggregate must check, or nil if it has
// none. It also returns nil if that expression is the column currency and no group can mix
// currencies: the keys include that column, or all blocks have the same currency.
func (w *worker) currencyOf(e *tree.Expr, keys []*tree.Expr) *tree.Expr {
	currency := e.Aggregate.Currency
	if currency == nil || !is(currency, columns.Currency) {
		return currency
	}
	for _, k := range keys {
		if is(k, columns.Currency) {
			return nil
		}
	}
	var first *columns.Summary
	for block := range w.scan.Blocks() {
		s := w.scan.Summary(block)
		if s.Rows == 0 {
			continue
		}
		if first == nil {
			first = s
		}
		if !s.OneCurrency || s.Currency != first.Currency {
			return currency
		}
	}
	return nil
}

func (w *worker) newSums(e, currency *tree.Expr) *sums {
	s := &sums{
		w: w, f: e.Func, rests: map[uint32]numbers.Decimal{}, denominator: big.NewInt(1),
		call: types.Call{Env: &w.env, Args: []types.Type{e.Args[0].Type}, Result: e.Type},
	}
	if currency != nil {
		s.currency, s.currencies = w.numbered(currency)
		s.current = w.newIDs()
	}
	s.terms = s.compile(e.Args[0])
	return s
}

func (s *sums) grow(n int) { s.totals = grown(s.w, s.totals, n) }

func (s *sums) add(rows []row, groups *ids) {
	if s.currency != nil {
		s.currency(rows, s.current)
	}
	s.terms(rows, groups)
}

// compile returns a function that adds the values of an expression. For the amount or its negation,
// it adds the stored units. It splits a CASE into its branches, which may be of that form. Any
// other value is computed row by row, and converted to a decimal.
func (s *sums) compile(e *tree.Expr) func([]row, *ids) {
	if factor := s.w.factorOf(e); factor != 0 {
		return s.amounts(factor)
	}
	if condition, a, b := branches(e); condition != nil {
		keep, then, otherwise := s.w.filter(condition), s.compile(a), s.compile(b)
		others := s.w.newRows()
		return func(rows []row, groups *ids) {
			chosen := keep(rows)
			then(chosen, groups)
			otherwise(without(others, rows, chosen), groups)
		}
	}
	value := s.w.scalar(e)
	var last types.Value
	var term numbers.Decimal
	return func(rows []row, groups *ids) {
		for _, r := range rows {
			v := value(r)
			if v.IsNull() {
				continue
			}
			if v != last {
				last, term = kept(v), s.parse(v)
			}
			s.addTerm(r, groups[r], term)
		}
	}
}

func (s *sums) parse(v types.Value) numbers.Decimal {
	d, err := numbers.Of(&s.w.env, v)
	check(err)
	return d
}

// amounts adds the column amount, times 1 or -1.
func (s *sums) amounts(factor int64) func([]row, *ids) {
	w := s.w
	showsPlaces := !w.env.Profile.ExactNumbers
	return func(rows []row, groups *ids) {
		units, scale, totals := w.ints[columns.Amount], uint8(w.scale), s.totals
		plain := len(w.exact) == 0
		for _, r := range rows {
			t, u := &totals[groups[r]], units[r]*factor
			if t.scale != scale && t.units == 0 {
				t.scale = scale
			}
			sum := t.units + u
			// Take the slow path in these cases:
			//   - The scales differ.
			//   - The sum overflows, so that its sign differs from the signs of both terms.
			//   - u is the least int64, which equals its own negation because that overflows.
			//   - u is 0 in a chunk with exact amounts, whose units are 0.
			if t.scale != scale || (sum^t.units)&(sum^u) < 0 || u == -u && (u != 0 || !plain) {
				s.addAmount(r, groups[r], factor)
				continue
			}
			t.units = sum
			t.count++
			// In a dialect that shows trailing zeros, the sum has the places of its longest term.
			for showsPlaces && t.places < uint16(scale) &&
				u%powersOfTen[uint16(scale)-t.places] != 0 {
				t.places++
			}
			if s.currency != nil && u != 0 && t.currency != s.current[r]+1 {
				s.noteCurrency(t, s.current[r])
			}
		}
	}
}

// addAmount is the slow path of amounts, for an amount that may not fit the group's total.
func (s *sums) addAmount(r row, group uint32, factor int64) {
	w := s.w
	term := numbers.NewDecimal(w.ints[columns.Amount][r], w.scale).Trim()
	if w.isExact(r) {
		term = s.parse(types.Str(w.exact[r].String()))
	}
	if factor < 0 {
		term = term.Neg()
		// Give up if the negation alone would fail in the executor.
		_, err := term.Value(&w.env)
		check(err)
	}
	s.addTerm(r, group, term)
	if t := &s.totals[group]; t.scale != uint8(w.scale) {
		s.rescale(group, w.scale) // for the rows that follow
	}
}

// rescale changes the scale of a total. If the sum so far has no units at that scale, it moves to
// s.rests.
func (s *sums) rescale(group uint32, scale int) {
	t := &s.totals[group]
	sum := numbers.NewDecimal(t.units, int(t.scale))
	units, ok := sum.Units(scale)
	if !ok {
		s.addRest(group, sum)
	}
	t.units, t.scale = units, uint8(scale)
}

// addTerm adds the term of row r to a group, and notes its places and its currency.
func (s *sums) addTerm(r row, group uint32, term numbers.Decimal) {
	t := &s.totals[group]
	t.count++
	t.places = max(t.places, uint16(term.Scale()))
	if s.currency != nil && term.Sign() != 0 && t.currency != s.current[r]+1 {
		s.noteCurrency(t, s.current[r])
	}
	s.addNumber(group, term)
}

// addNumber adds a number to the sum of a group, without counting it as a term.
func (s *sums) addNumber(group uint32, term numbers.Decimal) {
	t := &s.totals[group]
	if scale := term.Scale(); scale > int(t.scale) && scale < len(powersOfTen) {
		s.rescale(group, scale)
	}
	u, ok := term.Units(int(t.scale))
	// If the term or the sum does not fit, the excess goes to rests. The XORs detect an overflow.
	switch sum := t.units + u; {
	case !ok:
		s.addRest(group, term)
	case (sum^t.units)&(sum^u) < 0:
		s.addRest(group, numbers.NewDecimal(t.units, int(t.scale)))
		t.units = u
	default:
		t.units = sum
	}
}

// restBytes is about the most memory that an entry of rests takes, since the digits of its terms
// are bounded.
const restBytes = 128 + juno.AmountBitsMax/2

func (s *sums) addRest(group uint32, term numbers.Decimal) {
	rest, ok := s.rests[group]
	if !ok {
		s.w.take(restBytes)
	}
	if _, small := term.Units(term.Scale()); !small || term.Scale() >= len(powersOfTen) {
		ratio := term.Rat()
		if ratio.Num().BitLen() > juno.AmountBitsMax {
			check(errMemory)
		}
		s.noteDenominator(ratio.Denom())
	}
	s.rests[group] = rest.Add(term)
}

// noteDenominator makes s.denominator a multiple of n. It gives up if that grows too large, because
// whether a partial sum overflows could then depend on the order of the terms.
func (s *sums) noteDenominator(n *big.Int) {
	common := new(big.Int).GCD(nil, nil, s.denominator, n)
	if s.denominator.Mul(s.denominator, common.Quo(n, common)).BitLen() > juno.AmountBitsMax {
		check(errAmbiguous)
	}
}

// noteCurrency notes the currency of a term that is not zero. It gives up if the group has another
// one, or if the term itself is a sum of several currencies.
func (s *sums) noteCurrency(t *total, currency uint32) {
	s.currencies.mu.Lock()
	name := s.currencies.value(currency).Text
	s.currencies.mu.Unlock()
	// An empty currency matches every other.
	if name == "" {
		return
	}
	if t.currency != 0 && t.currency != currency+1 || types.IsMixedCurrency(name) {
		check(errMixed)
	}
	t.currency = currency + 1
}

func (s *sums) merge(state state, to []uint32) {
	other := state.(*sums)
	for i, theirs := range other.totals {
		t := &s.totals[to[i]]
		t.count, t.places = t.count+theirs.count, max(t.places, theirs.places)
		if theirs.currency != 0 && theirs.currency != t.currency {
			s.noteCurrency(t, theirs.currency-1)
		}
		s.addNumber(to[i], numbers.NewDecimal(theirs.units, int(theirs.scale)))
	}
	s.noteDenominator(other.denominator)
	for group, rest := range other.rests { // order: sums commute
		s.addRest(to[group], rest)
	}
}

func (s *sums) finish() {
	for group := range s.rests { // order: any error gives up
		_, err := s.result(group)
		check(err)
	}
}

func (s *sums) result(group uint32) (types.Value, error) {
	t := &s.totals[group]
	// A group without terms has the result of the executor's own aggregate for no rows.
	if t.count == 0 {
		return s.f.Aggregate().Result(&s.call)
	}
	sum := numbers.NewDecimal(t.units, int(t.scale))
	if rest, ok := s.rests[group]; ok {
		sum = sum.Add(rest)
	}
	// Adding a zero with that many places restores the trailing zeros that the sum shows.
	sum = sum.Trim().Add(numbers.NewDecimal(0, int(t.places)))
	if s.f.Name == "avg" {
		return numbers.SumResult(&s.call, "avg", sum, t.count)
	}
	return numbers.SumResult(&s.call, "sum", sum, t.count)
}
