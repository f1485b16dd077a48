package resolve

import (
	"slices"
	"strings"
	"time"

	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file has the rules of Profile.LooseTypes for calls. The overload with the cheapest
// conversions wins. The costs prefer exact numbers to floats, and numbers to texts.

// impossible is the cost of a conversion that does not exist.
const impossible = 1 << 20

type typePair struct{ from, to types.Type }

// costs lists the conversions whose cost does not follow from the general rules in cost.
var costs = map[typePair]int{
	{types.Int8, types.Numeric}: 1, {types.Int8, types.Int4}: 1, {types.Int8, types.Float8}: 2,
	{types.Int8, types.Dynamic}: 4, {types.Int8, types.Bool}: 6, {
		types.Int8,
		types.Timestamptz,
	}: 35,

	{types.Bool, types.Int8}: 2, {types.Bool, types.Int4}: 3, {types.Bool, types.Numeric}: 4,
	{types.Bool, types.Dynamic}: 4, {types.Bool, types.Float8}: 5,

	{types.Numeric, types.Float8}: 20, {types.Numeric, types.Int8}: 40,
	{types.Numeric, types.Int4}: 41, {types.Float8, types.Int8}: 40, {types.Float8, types.Int4}: 41,

	{types.Text, types.Numeric}: 5, {types.Text, types.Bytea}: 15, {types.Text, types.Float8}: 20,
	{types.Text, types.Timestamptz}: 32, {types.Text, types.Date}: 33, {types.Text, types.JSON}: 34,
	{types.Text, types.JSONB}: 35, {types.Text, types.Int8}: 30, {types.Text, types.Int4}: 31,

	{types.Dynamic, types.Numeric}: 6, {types.Dynamic, types.Float8}: 7,
	{types.Dynamic, types.Int8}: 9, {types.Dynamic, types.Int4}: 9,
	{types.Dynamic, types.Timestamptz}: 32, {types.Dynamic, types.JSON}: 34,
	{types.Dynamic, types.JSONB}: 35, {types.Dynamic, types.Bytea}: 36,

	{types.Timestamptz, types.Dynamic}: 50, {types.Date, types.Dynamic}: 50,
}

// cost returns what it costs to pass a value as a declared type. The numbers serve only to rank
// overloads: 0 is an exact match, and a lower cost is preferred.
func (r *resolver) cost(v value, to types.Type) int {
	from := v.Type
	if v.unknown() {
		from = types.Text
	}
	listed, found := costs[typePair{from, to}]
	switch cast := builtin.Cast(r.Profile, from, to); {
	case v.isNull():
		return rank(to, types.Int8, types.Text)
	case r.isOpen(v):
		return rank(to, types.Numeric, types.Int8, types.Text)
	case from == to:
		return 0
	case found:
		return listed
	case to == types.Any, isPolymorphic(to):
		return 11
	case to == types.Dynamic:
		return 12
	case r.isImplicit(from, to) && to.Preferred():
		return 2
	case r.isImplicit(from, to) && (from != types.Numeric || !isFloat(to)):
		return 3
	case to == types.Text && types.ShownAsStored(from), to == types.Text &&
		from == types.Timestamptz:
		return 10
	case v.unknown():
		return 45
	case cast != nil && cast.Context == types.Loose:
		return 38
	}
	return impossible
}

// rank returns the cost of a type for a value that can have any type, such as NULL. The preferred
// types cost least, in their order.
func rank(t types.Type, preferred ...types.Type) int {
	if i := slices.Index(preferred, t); i >= 0 {
		return 1 + i
	}
	if isClassic(t) || t == types.Int4 || t.Category() == 'P' {
		return 4
	}
	return 20
}

// chooseLoosely returns the overload of a call, or nil. PostgreSQL's rules come first if an
// argument has a type that is not classic. Otherwise the dialect's own overloads come first, and
// PostgreSQL's are the fallback.
func (r *resolver) chooseLoosely(name string, at int, args []value) *types.Signature {
	shared := sharedOverloads(name, len(args))
	if slices.ContainsFunc(args, func(v value) bool { return !isClassic(v.Type) }) {
		if s := r.bestMatch(name, at, shared, args); s != nil {
			return s
		}
	}
	own := r.overloads(name, len(args))
	s := r.cheapest(own, args)
	if s != nil && r.calculation(own, s, args) < 0 {
		return s
	}
	if other := r.cheapest(shared, args); other != nil {
		return other
	}
	if i := r.calculation(own, s, args); i >= 0 && args[i].Type == types.Bytea {
		r.fail(stateNoFunction, args[i].start(), "", "cannot calculate with a blob")
	} else if i >= 0 {
		r.fail(stateNoFunction, args[i].start(),
			"unixepoch(x) and julianday(x) make numbers of times",
			"cannot calculate with a time")
	}
	for i, a := range args {
		if a.Type == types.Float8 && takes(own, i, types.Numeric) && !takes(own, i, a.Type) {
			r.fail(stateNoFunction, a.start(), "exact(x) makes an amount of it",
				"%s is exact and takes no floating-point number", name)
		}
	}
	return nil
}

// calculation returns the position of an argument that is a time or a blob where a number is
// wanted, or -1. all are the overloads of the call, and chosen is the best one or nil. An overload
// for Dynamic would accept such an argument, and so does not count as a fit.
func (r *resolver) calculation(all []*types.Signature, chosen *types.Signature, args []value) int {
	for i, a := range args {
		if (a.Type == types.Bytea || a.Type.Category() == 'D') && takes(all, i, types.Numeric) &&
			(chosen == nil || parameterType(chosen, i) == types.Dynamic) {
			return i
		}
	}
	return -1
}

// takes reports whether an overload takes a type as argument i.
func takes(overloads []*types.Signature, i int, t types.Type) bool {
	return slices.ContainsFunc(overloads, func(s *types.Signature) bool {
		return parameterType(s, i) == t
	})
}

// cheapest returns the candidate whose conversions cost least, or nil if none fits.
func (r *resolver) cheapest(candidates []*types.Signature, args []value) (found *types.Signature) {
	r.step(-1, len(candidates)*(1+len(args)))
	least := impossible
	for _, s := range candidates {
		total := 0
		for i, a := range args {
			t := parameterType(s, i)
			total += r.cost(a, t)
			// Where an overload for Numeric exists, a Numeric must not lose its fraction by
			// becoming an integer, and a float must not pass for an exact number.
			if (isInteger(t) && a.Type == types.Numeric || isFloat(a.Type) && t != types.Any &&
				!isFloat(t)) && takes(candidates, i, types.Numeric) {
				total = impossible
			}
		}
		if total >= least {
			continue
		}
		if _, ok := r.bind(s, args); ok {
			found, least = s, total
		}
	}
	return found
}

// prepareOperands converts the operands of a binary operator in place, and refuses some that make
// no sense, before the overload is chosen.
func (r *resolver) prepareOperands(e *parse.Expr, args []value) {
	if slices.Contains([]string{"&", "|", "<<", ">>"}, e.Text) && (args[0].money || args[1].money) {
		r.fail(stateNoFunction, e.At, "", "%s works on the bits of integers, not on amounts",
			e.Text)
	}
	// The rest is for the arithmetic operators. It gives parameters and literals a type that suits
	// the other operand, and refuses to add a number to a time.
	if !strings.Contains("+-*/%", e.Text) {
		return
	}
	r.inferIndexes(args...)
	if e.Text == "+" || e.Text == "-" {
		r.readFractions(args)
		r.preparePrintedTimes(args)
	}
	for i, a := range args {
		switch other := args[1-i]; {
		case r.isOpen(a) && (other.Type == types.Int8 || other.Type == types.Float8):
			args[i] = r.read(a, other.Type)
		case a.Op == tree.OpParam && a.unknown() && (e.Text == "+" || e.Text == "-") &&
			r.formOf(a.Index).Category() == 'D':
			args[i] = r.read(a, r.formOf(a.Index))
		}
	}
	for i, a := range args {
		if e.Text == "-" && args[1-i].Type == types.Date && r.canRead(a, types.Date) {
			args[i] = r.read(a, types.Date)
		}
		if (e.Text == "+" || e.Text == "-") &&
			hasType(args[i:i+1], types.Timestamptz, types.Timestamp, types.Time, types.Interval) &&
			(args[1-i].Type.Category() == 'N' || hasType(args, types.Bool, types.Dynamic)) {
			r.fail(stateNoFunction, a.start(), "add an interval, such as interval '1 day'",
				"cannot calculate with a time")
		}
	}
}

// preparePrintedTimes prepares the addition or subtraction of a text that date(x), time(x) or
// datetime(x) returns. Such a text can never be read as a number, so the other operand must be a
// time or an interval.
func (r *resolver) preparePrintedTimes(args []value) {
	printers := []string{"date", "time", "datetime"}
	for i, a := range args {
		e, other := origin(a.Expr), args[1-i].Type
		switch {
		case !isClockText(plain(e)), !slices.Contains(printers, e.Func.Name):
		case e.Func.Name == "date" && (other == types.Date || other == types.Interval):
			args[i] = r.force(a, types.Date)
		case other.Category() != 'D' && other != types.Interval:
			r.fail(stateNoFunction, a.start(), "x::date - y::date is a number of days, and "+
				"x::date + 1 the next day; add an interval, such as interval '1 hour', to a time",
				"cannot calculate with the text that %s() returns", e.Func.Name)
		}
	}
}

// clockFunctions lists SQLite's time functions, which read a number as a time.
var clockFunctions = []string{
	"date", "time", "datetime", "strftime", "timediff", "julianday", "unixepoch",
}

// prepareCall converts arguments before the overload of a function is chosen.
func (r *resolver) prepareCall(name string, args []value) {
	switch {
	case r.LooseTypes && slices.Contains(clockFunctions, name):
		r.beginDays(args)
	case (name == "min" || name == "max") && len(args) > 1:
		r.prepareExtremes(args)
	}
}

// inLocalTime returns the arguments with which one of SQLite's functions prints a timestamptz in
// the statement's zone, as casts do: it adds the modifier 'localtime'. It returns nil if nothing
// needs to change. That is so in UTC, for an argument that is neither a timestamptz nor 'now', and
// for a call that chooses a zone itself or prints a number without a zone.
func (r *resolver) inLocalTime(s *types.Signature, at int, args []value) []value {
	// n is the position of the time among the arguments. A call without a time means now.
	n, prints := map[string]int{"date": 0, "time": 0, "datetime": 0, "strftime": 1}[s.Native]
	if !prints || r.out.Env.Zone == time.UTC {
		return nil
	}
	if len(args) == n {
		args = append(slices.Clip(args), r.invoke("now", at))
	}
	if args[n].Type != types.Timestamptz && !strings.EqualFold(args[n].Value.Text, "now") {
		return nil
	}
	for _, a := range args {
		text := strings.ToLower(a.Value.Text)
		// The directives %s and %J print seconds since 1970 and a Julian day, which have no zone.
		if text == "localtime" || text == "utc" || strings.ContainsAny(verbs(a.Value.Text), "sJ") {
			return nil
		}
	}
	return slices.Insert(slices.Clone(args), n+1, constant(types.Text, types.Str("localtime"), at))
}

// prepareArguments applies the rules of Juno's dialect to the arguments of the chosen overload. It
// converts them in place, and refuses a call that would read an amount as a float.
func (r *resolver) prepareArguments(s *types.Signature, at int, args []value) {
	for i, a := range args {
		t := parameterType(s, i)
		switch {
		case isClassic(a.Type) &&
			(t == types.Timestamptz || s.Name == "instant" || s.Name == "end_of_day"):
			if a.money || a.Type == types.Float8 || a.Type == types.Bytea {
				r.fail(stateMismatch, a.start(), "", "%s wants a time, not %s", s.Name,
					noun(a.Type))
			}
			args[i] = r.instant(a)
		case t == types.Bytea && s.Native == "" && a.Op == tree.OpCall && a.Func.Native == "sha256":
			// The dialect's sha256 returns hexadecimal digits, and the function wants the bytes.
			args[i] = r.invoke("decode", at, a, constant(types.Text, types.Str("hex"), at))
		case t == types.Bytea && s.Name == "encode" && a.Type == types.Text:
			r.fail(stateNoFunction, a.start(),
				"decode(x, 'hex') reads hexadecimal digits, x::bytea takes the bytes of a text",
				"encode wants bytes, not a text")
		case a.money && slices.Contains(clockFunctions, s.Name) && !a.isNumber():
			r.fail(stateMismatch, a.start(), "approx("+r.written(a.src)+")",
				"%s would read an amount as a floating-point number", s.Name)
		// SQLite would take a text for the integer that it begins with, or for 0.
		case takesInteger(s, i) && !a.isNull() &&
			hasType(args[i:i+1], types.Unknown, types.Text, types.Dynamic, types.Bytea):
			if !r.isOpen(a) {
				a = r.typed(a)
			}
			args[i] = r.force(a, types.Int8)
		// One of SQLite's own scalar functions takes a text or a Dynamic as it is, so the value is
		// only relabelled. A float must be converted, because SQLite would return NULL for a text
		// that is no number.
		case s.Native != "" && s.Only != nil && s.Role == types.ScalarRole &&
			isClassic(r.widened(t)) && !isFloat(t) &&
			(a.Type == types.Dynamic || a.Type == types.Text):
			args[i] = relabel(r.typed(a), t)
		// The remaining cases refuse an amount that is passed as a float. This one accepts all
		// else.
		case !isFloat(t) || !a.money || a.isNumber():
		case isOperator(s.Name):
			r.fail(stateMismatch, at, "exact(x) makes an amount of a floating-point number, "+
				"approx(x) goes the other way",
				"%s of an amount and a floating-point number", s.Name)
		default:
			r.fail(stateMismatch, a.start(), "approx("+r.written(a.src)+")",
				"%s would read an amount as a floating-point number", s.Name)
		}
	}
	// SQLite's printf would read an amount as a float or an integer for a directive such as %f or
	// %d.
	if (s.Name == "printf" || s.Name == "format") && s.Native != "" &&
		slices.ContainsFunc(args[1:], func(v value) bool { return v.money }) {
		if !args[0].isLiteral() || strings.ContainsAny(verbs(args[0].Value.Text), "dixXofFeEgGu*") {
			r.fail(stateMismatch, at, s.Name+"('%s', fixed(x, 2))",
				"%s prints amounts only with %%s in a literal format", s.Name)
		}
	}
}

// takesInteger reports whether argument i of one of SQLite's functions is an integer, although the
// signature allows any type.
func takesInteger(s *types.Signature, i int) bool {
	switch s.Native {
	case "substr", "substring":
		return i > 0
	case "char", "zeroblob", "randomblob":
		return true
	}
	return false
}

// verbs returns the letters that end the directives of a format, and any star in them.
func verbs(format string) string {
	var out []byte
	for i := 0; i < len(format); i++ {
		if format[i] != '%' {
			continue
		}
		for i++; i < len(format); i++ {
			c := format[i]
			if c == '*' {
				out = append(out, c)
			}
			if c == '%' || c|0x20-'a' < 26 && c != 'l' {
				out = append(out, c)
				break
			}
		}
	}
	return string(out)
}

// finishCall gives the result of a call the type that the profile has for it. It changes nothing in
// PostgreSQL's dialect.
func (r *resolver) finishCall(v value, args []value) value {
	if !r.LooseTypes {
		return v
	}
	s := v.Func
	// The two special cases below are for arithmetic, which has an overload for Numeric.
	if len(args) == 0 || !takes(r.overloads(s.Name, len(args)), 0, types.Numeric) {
		return r.force(v, r.widened(v.Type))
	}
	if v.Type == types.Dynamic && s.Args[0] == types.Dynamic {
		v.money = true // the result of a calculation may be an amount
	}
	if v.Type == types.Int8 && s.Args[0] == types.Int8 && s.Name != "sign" &&
		!slices.ContainsFunc(args, func(a value) bool { return !a.isNull() }) {
		// All arguments are NULL, so nothing says that the result is an integer.
		return relabel(v, types.Dynamic)
	}
	return r.force(v, r.widened(v.Type))
}
