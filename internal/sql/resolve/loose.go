package resolve

import (
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file has the rules of Profile.LooseTypes for comparisons, alternatives and casts. They apply
// to the types that Juno's dialect has always had; other types follow PostgreSQL's rules first.

const (
	dateHint = "write '2026-01-31'"
	timeHint = "write '2026-03-31' or '2026-03-31 23:59:59'"
	// millisMax is the last millisecond of the year 9999.
	millisMax = 253402300799999
)

// isClassic reports whether a type is one that Juno's dialect has always had, to which the loose
// rules apply.
func isClassic(t types.Type) bool {
	switch t {
	case types.Unknown, types.Bool, types.Int8, types.Float8, types.Numeric, types.Text,
		types.Bytea, types.Date, types.Timestamptz, types.Dynamic:
		return true
	}
	return false
}

func hasType(values []value, list ...types.Type) bool {
	return slices.ContainsFunc(values, func(v value) bool { return slices.Contains(list, v.Type) })
}

// looseLiteralError returns the error for a text that is not a valid amount, time or date.
func looseLiteralError(text string, t types.Type, err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok || q.Code == types.FeatureNotSupported && t != types.Numeric ||
		errors.Is(q, errNoMidnight) {
		return err
	}
	what, hint := "an amount", ""
	switch t {
	case types.Numeric:
	case types.Timestamptz:
		what, hint = "a time", timeHint
	case types.Date:
		what, hint = "a date", dateHint
	default:
		return err
	}
	q = types.Errorf(q.Code, "'%s' is not %s", clip(text), what)
	q.Hint = hint
	return q
}

// unifyLoosely is unifyCompared for Profile.LooseTypes. It converts the values in place. If one
// value is an amount, all normally become amounts, and if one is a time, all normally become times.
// Texts and numbers are compared by value.
func (r *resolver) unifyLoosely(operator string, values []value) {
	r.readFractions(values)
	r.beginDays(values)
	// A contract returns its numbers as texts, which must be read as amounts beside a number.
	if hasType(values, types.Int8, types.Float8) {
		for i, v := range values {
			if v.contract {
				values[i] = r.force(v, types.Numeric)
			}
		}
	}
	t := types.Dynamic
	switch {
	case hasType(values, types.Numeric):
		t = r.comparedAmounts(values)
	case hasType(values, types.Int8, types.Bool, types.Float8) && slices.ContainsFunc(values,
		func(v value) bool { return v.money }):
		v := values[slices.IndexFunc(values, func(v value) bool { return v.money })]
		r.fail(stateMismatch, v.start(), "exact("+r.written(v.src)+")",
			"cannot compare a number with text that may hold an amount")
	case hasType(values, types.Date, types.Timestamptz):
		t = r.comparedTimes(values)
	default:
		r.adaptToNames(operator, values)
		t = r.comparedOthers(values)
	}
	if r.boundDates(values, t) || r.boundIndexes(values, t) {
		return
	}
	if t == types.Dynamic {
		r.compareByValue(operator, values)
	}
	for i, v := range values {
		if t == types.Timestamptz {
			v = r.instant(r.inMillis(v))
		}
		values[i] = r.force(v, t)
	}
}

// comparedAmounts returns the type in which values are compared if one of them is a Numeric. That
// is normally Numeric. It is Float8 if a float meets no amount, but only literals such as 1.5. A
// float, a blob, a date or a time beside an amount is refused.
func (r *resolver) comparedAmounts(values []value) types.Type {
	if hasType(values, types.Timestamptz) {
		r.fail(stateMismatch, values[1].start(), "", "cannot compare an amount with a time")
	}
	for _, v := range values {
		switch {
		case v.Type == types.Bytea, v.Type == types.Date:
			r.fail(stateMismatch, v.start(), "", "an amount meets %s", noun(v.Type))
		case v.Type != types.Float8:
		case hasAmount(values):
			r.fail(stateMismatch, v.start(), "exact("+r.written(v.src)+") makes an amount of it",
				"an amount meets a floating-point number")
		default:
			return types.Float8
		}
	}
	return types.Numeric
}

// hasAmount reports whether a value may be an amount, and is not merely written with decimals.
func hasAmount(values []value) bool {
	return slices.ContainsFunc(values, func(v value) bool { return v.money && !v.isNumber() })
}

// comparedTimes returns the type in which values are compared if one of them is a date or a time.
// It also converts, in place, the literals and parameters that meet a date.
func (r *resolver) comparedTimes(values []value) types.Type {
	// Without a date, or with a time that differs between rows, all values become times.
	if !hasType(values, types.Date) || slices.ContainsFunc(values, func(v value) bool {
		return v.Type == types.Timestamptz && !r.isFixed(v.Expr)
	}) {
		return types.Timestamptz
	}
	t := types.Date
	for i, v := range values {
		switch {
		case hasType(values[i:i+1], types.Int8, types.Bool, types.Float8, types.Bytea):
			r.fail(stateMismatch, v.start(), dateHint, "a date meets %s", noun(v.Type))
		case v.isLiteral() && !r.canRead(v, types.Timestamptz) && slices.ContainsFunc(values,
			func(v value) bool { return v.src != nil && v.src.Op == parse.OpWord }):
			return types.Dynamic // CURRENT_DATE is also a text, which may meet '2026-01'
		case v.unknown() && !v.isNull() && !r.isOpen(v),
			v.Op == tree.OpParam && v.Type == types.Timestamptz && !v.cast:
			values[i] = r.besideDate(v)
			t = types.Timestamptz
		case v.Type == types.Timestamptz:
			t = v.Type
		}
	}
	// A date and a text that is no literal are compared as they are stored.
	if t == types.Date && hasType(values, types.Text, types.Dynamic) {
		return types.Dynamic
	}
	return t
}

// comparedOthers returns the type in which values are compared if none is a Numeric, a date or a
// time. It is Dynamic if they do not fit one type.
func (r *resolver) comparedOthers(values []value) types.Type {
	t := types.Unknown
	for _, v := range values {
		switch {
		case v.unknown(), v.Type == t:
		case t == types.Unknown:
			t = v.Type
		case (t == types.Int8 || t == types.Bool) && (v.Type == types.Int8 || v.Type == types.Bool):
			t = types.Int8
		default:
			return types.Dynamic
		}
	}
	if t == types.Unknown || t == types.Text {
		return types.Text
	}
	// The values that have a type agree on t. It remains to check that the literals and parameters
	// can be read as t. For example, '1.5' cannot be read as an integer.
	for _, v := range values {
		switch {
		case !v.unknown() || v.isNull() || r.isOpen(v):
		// A literal beside a blob or a Dynamic stays a text.
		case t == types.Bytea, t == types.Dynamic:
			return types.Dynamic
		case r.canRead(v, t):
		// So does one that is neither valid for t nor a number, and any invalid one beside a
		// boolean.
		case t == types.Bool || !r.canRead(v, types.Numeric) &&
			(v.Op != tree.OpParam || r.formOf(v.Index) != types.Numeric):
			return types.Dynamic
		// A number such as '1.5' beside an integer makes both numerics, unless that would convert a
		// column.
		case t == types.Int8 && !hasColumn(values):
			t = types.Numeric
		// Beside a column, compareByValue reads the text as a number instead, so that the column's
		// index can still be used.
		case t == types.Int8:
			return types.Dynamic
		}
	}
	return t
}

// hasColumn reports whether a value is a column of a table.
func hasColumn(values []value) bool {
	return slices.ContainsFunc(values, func(v value) bool {
		return v.Op == tree.OpColumn && v.Source.Table != nil
	})
}

// isDateLiteral reports whether a value is written as DATE '…'.
func isDateLiteral(v value) bool {
	return v.Type == types.Date && v.src != nil && v.src.Op == parse.OpCast &&
		v.src.Text == "literal"
}

// beginDays converts each DATE '…' to the start of its day in the statement's zone.
func (r *resolver) beginDays(values []value) {
	for i, v := range values {
		if isDateLiteral(v) {
			values[i] = r.force(v, types.Timestamptz)
		}
	}
}

// inMillis prepares an integer or a Dynamic that is compared with a time. It wraps it in toMillis,
// because it may count seconds. Other values, and log indexes, are returned unchanged.
func (r *resolver) inMillis(v value) value {
	if v.Type != types.Int8 && v.Type != types.Dynamic || v.index || v.null {
		return v
	}
	call := r.fold(r.scalar(asMillisName, toMillis, 0, v.Type, v.Offset, v))
	return v.with(call.Expr)
}

// secondsMax separates two units of a time since 1970. As seconds it is in the year 5138, and as
// milliseconds in March 1973.
const secondsMax = 100_000_000_000

// toMillis guesses the unit of an integer that stands for a time. If it would be before March 1973
// as milliseconds, it is taken as seconds. If it would be that early as seconds too, it is more
// likely a year or a date, such as 2026 or 20260331, and is refused. Numbers below 1000 stay
// unchanged.
func toMillis(_ *types.Call, args []types.Value) (types.Value, error) {
	const yearMin = 1000
	switch n := args[0].Int; {
	case args[0].Class != types.Integer, n < yearMin, n > secondsMax:
		return args[0], nil
	case n < secondsMax/1000:
		err := types.Errorf("22008", "%d is not a time", n)
		err.Hint = timeHint
		return types.Value{}, err
	default:
		return types.Int(n * 1000), nil
	}
}

// instant converts a value to a time. In Juno's dialect an integer counts milliseconds since 1970.
func (r *resolver) instant(v value) value {
	switch {
	case v.Op == tree.OpParam && (v.index || v.Type == types.Bool):
		r.fail(stateMismatch, v.start(), "", "parameter %s: an argument of kind %s is not a time",
			v.Name,
			r.kindOf(v.Index))
	case isInteger(v.Type), v.Type == types.Bool:
		label, e := "", v.Expr
		if isCallOf(e, asMillisName) {
			e = e.Args[0]
		}
		if e.Op == tree.OpParam {
			label = "parameter " + e.Name + ": "
		}
		return r.fold(r.scalar(label+"instant", fromMillis(label), 0, types.Timestamptz, v.Offset,
			v))
	case isFloat(v.Type), v.Type == types.Bytea:
		r.fail(stateMismatch, v.start(), "", "a time meets %s", noun(v.Type))
	}
	return r.force(v, types.Timestamptz)
}

// fromMillis returns the conversion of milliseconds since 1970 to a time. label begins its error.
func fromMillis(label string) types.Scalar {
	return func(_ *types.Call, args []types.Value) (types.Value, error) {
		n := args[0].Int
		if n < 0 || n > millisMax {
			return types.Value{}, types.Errorf("22008", "%s%d is not a time", label, n)
		}
		return types.Str(juno.Millis(n).String()), nil
	}
}

// looseCommonType returns the type of alternatives in Juno's dialect. If one is a Numeric, integers
// and literals that are numbers count as Numeric too. A mixture that has no common type, such as a
// text and a number, is Dynamic.
func (r *resolver) looseCommonType(values []value) types.Type {
	amounts := hasType(values, types.Numeric)
	t := types.Unknown
	for _, v := range values {
		own := v.Type
		switch {
		case v.isNull(), r.isOpen(v):
			continue
		case amounts && (own == types.Int8 || own == types.Bool || r.canRead(v, types.Numeric)):
			own = types.Numeric
		case amounts && own == types.Float8 && hasAmount(values):
			r.fail(stateMismatch, v.start(), "approx(x) makes floating point of an amount",
				"amounts and floating-point numbers in one column")
		case isDateLiteral(v) && hasType(values, types.Timestamptz):
			own = types.Timestamptz
		case v.unknown(), own.Category() == 'S':
			own = types.Text
		}
		t = loosePair(t, own)
	}
	if t == types.Unknown && slices.ContainsFunc(values, r.isOpen) {
		return types.Text
	} else if t == types.Unknown {
		return types.Dynamic
	}
	return t
}

// loosePair returns the common type of two alternatives. Of two kinds of numbers it is the wider
// one.
func loosePair(a, b types.Type) types.Type {
	ladder := []types.Type{types.Bool, types.Int8, types.Numeric, types.Float8}
	i, j := slices.Index(ladder, a), slices.Index(ladder, b)
	switch {
	case a == types.Unknown, a == b:
		return b
	case i >= 0 && j >= 0:
		return ladder[max(i, j)]
	case a == types.Text && b == types.Date, a == types.Date && b == types.Text:
		return types.Text
	}
	return types.Dynamic
}

// looseType returns the type of a cast if Juno's dialect reads its name as SQLite does, or else 0.
func (r *resolver) looseType(e *parse.Expr) types.Type {
	name := e.Type.Name
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(s string) bool { return strings.Contains(name, s) })
	}
	switch t := types.Named(name); {
	case e.Text == "literal" && t == types.Timestamp:
		return types.Timestamptz
	case t == types.Varchar, t == types.Bpchar:
		return types.Text
	case isInteger(t), isFloat(t):
		return r.widened(t)
	// PostgreSQL's other types keep their meaning. "point" is excluded because it contains "int".
	case t != 0, has("point"):
		return 0
	// The remaining cases are SQLite's rules for the affinity of a type name.
	case has("int"):
		return types.Int8
	case has("char", "clob", "text"):
		return types.Text
	case has("blob"):
		return types.Bytea
	case has("real", "floa", "doub"):
		return types.Float8
	}
	return 0
}

// prepareCast returns the operand of a cast, and refuses to make a float of an amount.
func (r *resolver) prepareCast(e *parse.Expr, v value, to types.Type) value {
	switch {
	case to == types.Float8 && v.money && !v.isNumber():
		r.fail(stateMismatch, e.Start, "approx("+r.written(e.Args[0])+")",
			"CAST AS %s would make floating point of an amount",
			strings.ToUpper(r.in.Text[e.Type.Start:e.Type.End]))
	// An amount may be stored as a text, and must be cast as the number that it is.
	case to == types.Int8 && v.money:
		return r.force(v, types.Numeric)
	// A literal is cast as a text, under whose rules CAST('12.7' AS integer) is 12.
	case v.unknown() && !v.isNull() && !r.isOpen(v) &&
		(to == types.Int8 || to == types.Float8 || to == types.Bytea):
		return r.typed(v)
	case e.Text == "literal" && v.isLiteral():
		v.src = e // an error is about the whole literal
	}
	return v
}
