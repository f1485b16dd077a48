package execute

import (
	"slices"

	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// state is the running state of an aggregate for one group or window frame. Its zero value is the
// state before the first row.
type state struct {
	// value and count serve count, min, max, and short sums. A short sum is a sum that fits into a
	// short number (arithmetic.go), and count is then the number of its terms. other is the state
	// of the function's general implementation, which serves everything else.
	value value
	count int64
	other types.Aggregator
	// These fields detect a sum of several currencies. They divide the amounts into the latest
	// ones, which all have the same currency, and the earlier ones before them:
	//   - currency is the currency of the latest amounts, and amounts counts them.
	//   - previous is the currency of the last earlier amount, and earlier counts those amounts.
	//
	// For example, USD, USD and EUR give the currency EUR, 1 amount, the previous currency USD, and
	// 2 earlier amounts. A currency is stored as its number in aggregate.currencies.
	currency, previous int32
	amounts, earlier   int64
}

// aggregate is the compiled call of an aggregate function.
type aggregate struct {
	*site
	call *tree.Expr
	slot *value  // receives the result
	held *memory // is charged for the states
	// The aggregate owns width columns of an input row, from column at on. They hold the arguments,
	// the currency and the sort keys, which inputs compute, and then the result of any FILTER.
	at, width int
	inputs    []eval
	filter    eval
	newOther  func() types.Aggregator
	// direction is 1 for max and -1 for min, which compare by collation, and 0 for other functions.
	direction int
	collation *collation
	// counts is true for the function count. sums is true if state.value may hold a short sum.
	// moving is true for a window frame that rows can leave.
	counts, sums, moving bool
	// sorted collects the rows of one group for ORDER BY or DISTINCT. seen has the distinct rows,
	// if sorting does not make duplicates adjacent. Both may be nil.
	sorted     *sorter
	seen       *keySet
	collected  int     // the number of rows in sorted
	currencies *keySet // numbers the currencies; nil if they are not checked
}

// newAggregate compiles the call e. The aggregate puts its result into slot, owns the columns of an
// input row from at on, and charges held for its states.
func (c *compiler) newAggregate(e *tree.Expr, slot *value, at int, held *memory) *aggregate {
	clauses, inputs := e.Aggregate, slices.Clip(e.Args)
	a := &aggregate{
		site: c.newSite(e), call: e, slot: slot, held: held, at: at, newOther: c.aggregatorOf(e),
		moving: e.Window != nil && e.Window.Units != "" &&
			e.Window.From.Words != unboundedPreceding,
	}
	switch name := e.Func.Name; name {
	case "count":
		a.counts, a.strict = true, true
	case "min", "max":
		a.direction = map[string]int{"min": -1, "max": 1}[name]
		a.collation = c.collationOf(e.Args[0])
	case "sum", "avg", "total":
		// A short sum is not used in a moving frame, because remove works only on state.other.
		a.sums = !a.moving && (e.Type == types.Numeric || e.Type == types.Int8)
	}
	if clauses.Currency != nil {
		inputs = append(inputs, clauses.Currency)
		a.currencies = newKeySet(&c.general, []*collation{nil})
	}
	var keys []sortKey
	order := clauses.Order
	// The order of the rows cannot change a count, so count(DISTINCT …) sorts only by its
	// arguments.
	if clauses.Distinct && a.counts {
		order = nil
	}
	for _, o := range order {
		i := c.indexOf(inputs, o.Expr)
		if i < 0 {
			i, inputs = len(inputs), append(inputs, o.Expr)
		}
		keys = append(keys, sortKey{c.collationOf(o.Expr), i, o.Descending, o.NullsFirst})
	}
	// Duplicates are not adjacent if the rows keep their input order, as they do for a native
	// function, or are sorted by an expression that is not an argument. A set must then find them.
	unsorted := e.Func.Native != "" && !a.counts
	byOther := slices.ContainsFunc(keys, func(k sortKey) bool { return k.column >= len(e.Args) })
	if clauses.Distinct && a.direction == 0 && (unsorted || byOther) {
		a.seen = newKeySet(&memory{m: c.machine}, c.collationsOf(e.Args))
	}
	if clauses.Distinct && !unsorted { // DISTINCT sorts the rows, as in PostgreSQL
		for i, o := range c.collationsOf(e.Args) {
			keys = append(keys, sortKey{o, i, false, c.env.Profile.NullsFirst})
		}
	}
	// A native min or max ignores ORDER BY and DISTINCT.
	if keys != nil && (a.direction == 0 || e.Func.Native == "") {
		a.sorted = c.newSorter(len(inputs), keys)
	}
	// The width is at least 1 even for count(*), because accumulate reads the first column.
	a.inputs, a.width = c.exprs(inputs), max(len(inputs), 1)
	if clauses.Filter != nil {
		a.filter, a.width = c.expr(clauses.Filter), len(inputs)+1
	}
	return a
}

// grows reports whether the state can grow with the rows. That is assumed of a function that keeps
// its rows, and of any function but min and max whose result is neither a number (category N) nor a
// boolean (B), such as string_agg.
func (a *aggregate) grows() bool {
	name, category := a.call.Func.Name, a.call.Type.Category()
	return a.sorted != nil || name == "median" || name == "percentile" ||
		a.direction == 0 && category != 'N' && category != 'B'
}

// read computes the aggregate's part of an input row.
func (a *aggregate) read(row []value) {
	own := row[a.at : a.at+a.width]
	if a.filter != nil {
		clear(own)
		if !a.filter().isTrue() {
			return
		}
		own[a.width-1] = boolean(true)
	}
	fill(own, a.inputs)
}

// argumentsIn returns the aggregate's part of a row, and counts its currency. rows is 1 if the row
// enters the state, and -1 if it leaves. It returns nil if FILTER or a NULL argument excludes the
// row.
func (a *aggregate) argumentsIn(s *state, row []value, rows int64) []value {
	own, n := row[a.at:a.at+a.width], len(a.values)
	if a.filter != nil && own[a.width-1].isNull() || a.skips(own[:n]) {
		return nil
	}
	// An amount of zero is compatible with every currency. The currency follows the n arguments.
	if a.currencies != nil && !own[0].isZero() {
		a.countCurrency(s, own[n], rows)
	}
	return own
}

// add adds a row to a state. For min and max, it reports whether the row has become the extreme.
func (a *aggregate) add(s *state, row []value) (chosen bool) {
	args := a.argumentsIn(s, row, 1)
	if args == nil {
		return false
	}
	if a.seen != nil {
		if _, added := a.seen.find(args, true); !added {
			return false
		}
	}
	if a.sorted != nil {
		a.sorted.add(args)
		a.collected++
		return false
	}
	return a.accumulate(s, args)
}

// accumulate adds the arguments of one row to a state, after FILTER and DISTINCT. Like add, it
// reports whether the row has become the extreme of a min or max.
func (a *aggregate) accumulate(s *state, args []value) (chosen bool) {
	switch v := args[0]; {
	case a.counts:
		s.count++
	case a.direction != 0:
		chosen = s.value.isNull() || !v.isNull() && a.displaces(v, s.value)
		if chosen {
			a.held.replace(&s.value, v)
		}
	case a.sums && s.other == nil && s.count == 0 && v.tag() <= tagInteger:
		// The first value of a sum is a decimal or an integer, and so begins a short sum.
		s.value, s.count = v, 1
	default:
		// add gives NULL if there is no short sum, or if the value does not fit into it. The
		// general implementation then takes over.
		if sum := add(s.value, v); !sum.isNull() {
			s.value = sum
			s.count++
		} else {
			a.stepOther(a.otherOf(s), args)
		}
	}
	return chosen
}

// displaces reports whether a later value replaces the extreme so far. Of equal values, which can
// look different, PostgreSQL returns the last (but the first for bpchar), and SQLite the first.
func (a *aggregate) displaces(v, best value) bool {
	order := a.direction * a.collation.compare(v, best)
	return order > 0 || order == 0 && a.call.Func.Native == ""
}

// otherOf returns s.other. It creates that state on first use, and moves any short sum into it.
func (a *aggregate) otherOf(s *state) types.Aggregator {
	const otherBytes = 256
	if s.other == nil {
		a.held.charge(otherBytes)
		s.other = a.newOther()
		// The sum is added once and then zeros, so that avg gets the right count.
		for ; s.count > 0; s.count-- {
			a.stepOther(s.other, []value{s.value})
			s.value.n = 0
		}
		s.value = value{}
	}
	return s.other
}

// stepOther passes the arguments of a row to the general implementation.
func (a *aggregate) stepOther(other types.Aggregator, args []value) {
	values := a.arguments(args)
	// Texts are copied, because the state is charged only for their length, and they may point into
	// a larger buffer.
	for i := range values {
		if args[i].isText() {
			values[i].Text = a.held.texts.copy(values[i].Text)
		}
	}
	a.m.keeper = a.held
	a.returned(other.Step(&a.Call, values))
}

// remove removes the oldest row of a frame from a state. It returns false if the function cannot do
// that.
func (a *aggregate) remove(s *state, row []value) bool {
	args := a.argumentsIn(s, row, -1)
	switch inverter, ok := s.other.(types.Inverter); {
	case args == nil:
	case a.counts:
		s.count--
	case !ok:
		return false
	default:
		a.m.keeper = a.held
		a.returned(inverter.Inverse(&a.Call, a.arguments(args)))
	}
	return true
}

// countCurrency notes the currency of an amount. rows is 1 if the amount enters the state, and -1
// if it is the oldest one and leaves.
func (a *aggregate) countCurrency(s *state, name value, rows int64) {
	switch {
	case name.size() == 0:
		// A NULL or empty currency matches all others.
	case rows < 0 && s.earlier > 0:
		// The oldest amounts are the earlier ones, so they leave first.
		s.earlier--
	case rows < 0, s.amounts > 0 && identical(name, a.currencies.row(int(s.currency))[0]):
		// The amount has the currency of the latest amounts.
		s.amounts += rows
	case s.earlier == 0 || a.moving: // without a moving frame, a mixed state stays mixed
		n, _ := a.currencies.find([]value{name}, true)
		s.previous, s.earlier = s.currency, s.earlier+s.amounts
		s.currency, s.amounts = int32(n), 1
	}
}

// mixture returns the text of types.MixedCurrency if the amounts of a state have several
// currencies, and otherwise "".
func (a *aggregate) mixture(s *state) string {
	name := func(n int32) string { return a.currencies.row(int(n))[0].text() }
	switch {
	// The first case is an input, such as a + b, that was mixed already.
	case s.amounts > 0 && types.IsMixedCurrency(name(s.currency)):
		return name(s.currency)
	case s.earlier > 0:
		return types.MixedCurrency(name(s.previous), name(s.currency))
	}
	return ""
}

// unmixed compiles the reading of an aggregate's result. A sum of several currencies is stored as a
// blob with their names, and fails only here, since HAVING or CASE may never use it.
//
// A call with Aggregate.Compares exists only to check the currencies of amounts that another
// aggregate compares. It gives a warning instead of the error, and its value is NULL.
func (c *compiler) unmixed(e *tree.Expr, slot *value) eval {
	a := e.Aggregate
	if a == nil || a.Currency == nil && !a.Compares {
		return reading(slot)
	}
	return func() value {
		switch {
		case !slot.isBlob():
		case a.Compares:
			c.env.Warnings.Warn(types.MixedCurrencyWarning(slot.text(), "compared"))
		default:
			check(types.MixedCurrencyError(slot.text(), "GROUP BY currency"))
		}
		if a.Compares {
			return value{}
		}
		return *slot
	}
}

// reset forgets the rows that were collected for a group.
func (a *aggregate) reset() {
	if a.sorted != nil {
		a.sorted.reset()
		a.collected = 0
	}
	if a.seen != nil {
		a.seen.reset()
	}
}

// addSorted feeds the collected rows to a state, in their order and without duplicates if the call
// has DISTINCT.
func (a *aggregate) addSorted(s *state) {
	each := func(args []value) bool {
		a.accumulate(s, args)
		return true
	}
	if a.call.Aggregate.Distinct && a.seen == nil {
		// The last sort keys are the arguments (see newAggregate), so duplicates are adjacent.
		each = firstOfEach(a.sorted.keys[len(a.sorted.keys)-len(a.call.Args):], each)
	}
	// percentile_disc with a single fraction needs only the row at its rank. The earlier rows are
	// skipped, and the input ends once that row has been taken.
	if a.name == "percentile_disc" && a.Args[0] == types.Float8 {
		n, take := 0, each
		each = func(args []value) bool {
			n++
			return n < a.collected && n <= numbers.DiscreteRank(args[0].float(), a.collected) ||
				!take(args)
		}
	}
	a.sorted.drain(each)
}

// result returns the aggregate's value for a state, and forgets the rows collected for it. A sum of
// several currencies gives a blob, which unmixed turns into an error.
func (a *aggregate) result(s *state) value {
	if a.sorted != nil {
		a.addSorted(s)
	}
	a.reset()
	if mixed := a.mixture(s); mixed != "" {
		return blob(mixed)
	}
	sum := s.value
	switch {
	case a.counts:
		return integer(s.count)
	case a.direction != 0:
		return s.value
	case s.count == 0:
		// There is no short sum: the general implementation has the state, or no row has arrived.
		other := s.other
		if other == nil {
			other = a.newOther()
		}
		a.m.keeper = a.held
		return a.site.result(other.Result(&a.Call))
	case a.name == "avg":
		// The tag of a decimal is its scale. The modulo gives an integer the scale 0.
		total := numbers.NewDecimal(sum.n, int(sum.tag()%tagInteger))
		return a.site.result(numbers.SumResult(&a.Call, a.name, total, s.count))
	case sum.isInteger():
		return valueOf(types.Int(sum.n), a.Result)
	case a.Profile.ExactNumbers:
		// In a dialect with exact numbers, a result has no trailing zeros.
		return trimmed(sum.n, sum.tag())
	}
	return sum
}
