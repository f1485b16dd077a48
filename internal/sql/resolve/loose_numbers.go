package resolve

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// SQLite orders every number before every text, whatever their values. This file has the rules by
// which Juno's dialect compares them by value instead.

// The names of the conversions that do more than a cast.
const (
	asNumberName = "as number"
	asTextName   = "as text"
	asMillisName = "as milliseconds"
)

// readsByValue reports whether e is one of the conversions that do more than a cast: those above,
// or the conversion to a layout.
func readsByValue(e *tree.Expr) bool {
	return isCallOf(e, asNumberName) || isCallOf(e, asTextName) || isCallOf(e, asMillisName) ||
		isCallOf(e, inLayoutName)
}

func hasNumber(values []value) bool { return hasType(values, types.Int8, types.Bool, types.Float8) }

// holdsAmounts reports whether a value has amounts as texts, which the executor compares by value.
func holdsAmounts(v value) bool { return v.contract || v.money && v.Type == types.Dynamic }

// mayBeText reports whether a value is a text, or can be one in some rows.
func (r *resolver) mayBeText(v value) bool {
	return v.Type == types.Text || v.Type == types.Dynamic && !v.null ||
		v.unknown() && !v.isNull() && !r.isOpen(v)
}

// compareByValue prepares values that are compared as Dynamic. If one of them is a number, texts
// are read as numbers. Otherwise, in a test of equality, computed Dynamic values are printed as
// texts, so that the number 10 equals '10'.
func (r *resolver) compareByValue(operator string, values []value) {
	if hasNumber(values) {
		r.readNumbers(values, !testsEquality(operator))
		return
	}
	// Printing is needless if the other values are all literals that are not numbers.
	mayMatch := func(v value) bool { return !v.isLiteral() || r.canRead(v, types.Numeric) }
	if !testsEquality(operator) || !slices.ContainsFunc(values[1:], mayMatch) ||
		slices.ContainsFunc(values, holdsAmounts) {
		return
	}
	for i, v := range values {
		if v.Type == types.Dynamic && !v.null && !hasColumn(values[i:i+1]) {
			values[i] = v.with(r.scalar(asTextName, printNumber, 0, v.Type, v.Offset, v).Expr)
		}
	}
}

// printNumber returns a number as a text, so that equal numbers such as 10 and 10.0 have the same
// one. It returns other values as they are.
func printNumber(_ *types.Call, args []types.Value) (types.Value, error) {
	switch v := args[0]; v.Class {
	case types.Integer:
		return types.Str(strconv.FormatInt(v.Int, 10)), nil
	case types.Float:
		if v.Float == 0 { // which may be negative
			return types.Str("0"), nil
		}
		return types.Str(strconv.FormatFloat(v.Float, 'f', -1, 64)), nil
	default:
		return v, nil
	}
}

// readNumbers converts, in place, the texts among some numbers. ordered says that the comparison is
// by order. A text that is not a number is then an error. In a test of equality it just equals no
// number, but a printed time is an error there too, because it could never be equal.
func (r *resolver) readNumbers(values []value, ordered bool) {
	floats, truths := hasType(values, types.Float8), hasType(values, types.Bool)
	for i, v := range values {
		if !r.mayBeText(v) {
			continue
		}
		call := r.scalar(asNumberName, readNumber, 0, types.Dynamic, v.Offset, r.typed(v),
			boolean(ordered || isClockText(v), -1), boolean(floats, -1), boolean(truths, -1))
		values[i] = v.with(r.fold(call).Expr)
	}
}

// readNumber is the conversion of readNumbers. Its further arguments say whether a text that is not
// a number is an error, whether the other operands include a float, and whether they include a
// boolean.
func readNumber(c *types.Call, args []types.Value) (types.Value, error) {
	v, required, floats, truths := args[0], args[1].Int != 0, args[2].Int != 0, args[3].Int != 0
	if v.Class != types.String {
		return v, nil
	}
	d, ok := parseNumber(v.Text)
	switch err := c.Work(len(v.Text)); {
	case err != nil:
		return v, err
	case ok && floats:
		return types.Real(d.Float64()), nil
	case ok:
		return comparableWithIntegers(d), nil
	case truths && (strings.EqualFold(v.Text, "true") || strings.EqualFold(v.Text, "false")):
		return types.Boolean(strings.EqualFold(v.Text, "true")), nil
	case required:
		return v, notNumberError(v.Text)
	}
	return v, nil
}

func parseNumber(text string) (numbers.Decimal, bool) {
	if !strings.ContainsAny(text, "0123456789") {
		return numbers.Decimal{}, false
	}
	parse := numbers.ParseText
	if strings.Contains(text, "%") {
		parse = numbers.Parse
	}
	d, err := parse(text)
	return d, err == nil
}

// comparableWithIntegers returns a value that compares with every integer as d does: an integer, or
// a float between the same two integers.
func comparableWithIntegers(d numbers.Decimal) types.Value {
	whole := d.Trunc(0)
	n, fits := whole.Int64()
	switch {
	case !fits:
		return types.Real(math.Copysign(math.MaxFloat64, float64(d.Sign())))
	case whole.Cmp(d) == 0:
		return types.Int(n)
	}
	// If the nearest float is a whole number, it has lost the fraction, so take the middle instead.
	if x := d.Float64(); x != math.Trunc(x) {
		return types.Real(x)
	}
	return types.Real(float64(n) + float64(d.Sign())/2)
}

func notNumberError(text string) error {
	err := types.Errorf("22P02", "cannot compare the text '%s' with a number", clip(text))
	err.Hint = "quote the number to compare texts, or leave out such rows with CASE"
	return err
}

// orderByValue resolves a comparison by order for which it depends on the row whether the operands
// are texts or numbers. ok is false for any other comparison.
func (r *resolver) orderByValue(operator string, at int, pair []value) (_ value, ok bool) {
	if !r.LooseTypes || testsEquality(operator) || slices.ContainsFunc(pair, holdsAmounts) {
		return value{}, false
	}
	// column is true for a text column beside an integer, as in account < 2000. open is true if
	// both operands may be texts, one of them is Dynamic, and neither has a COLLATE.
	column := slices.ContainsFunc(pair, r.isTextColumn) && hasType(pair, types.Int8)
	open := hasType(pair, types.Dynamic) && r.mayBeText(pair[0]) && r.mayBeText(pair[1]) &&
		pair[0].Op != tree.OpCollate && pair[1].Op != tree.OpCollate
	if !open && (!column || pair[0].money || pair[1].money) {
		return value{}, false
	}
	order := r.scalar("order", orderOf, 0, types.Int8, at, r.typed(pair[0]), r.typed(pair[1]),
		boolean(column, at))
	return comparison(operator, at, order, constant(types.Int8, types.Int(0), at)), true
}

// orderOf compares its first two arguments, and returns -1, 0 or 1. A text beside a number is read
// as a number, and it is an error if it is none. But if the third argument is true, such a text is
// compared with the digits of the number, so that account BETWEEN 1000 AND 1999 skips accounts with
// names instead of failing.
func orderOf(c *types.Call, args []types.Value) (types.Value, error) {
	pair := [2]types.Value{args[0], args[1]}
	for i, v := range pair {
		other := pair[1-i]
		if v.Class != types.String || other.Class != types.Integer && other.Class != types.Float {
			continue
		}
		n, err := readNumber(c, []types.Value{
			v, types.Boolean(args[2].Int == 0), types.Boolean(other.Class == types.Float), {},
		})
		if err != nil {
			return n, err
		}
		if pair[i] = n; n.Class == types.String {
			pair[1-i] = types.Str(strconv.FormatInt(other.Int, 10))
		}
	}
	a, b := pair[0], pair[1]
	warnOfTextOrder(c, a, b)
	if a.Class != b.Class && max(a.Class, b.Class) == types.Float {
		return types.Int(int64(cmp.Compare(float64(a.Int)+a.Float, float64(b.Int)+b.Float))), nil
	}
	return types.Int(int64(c.Compare(types.Dynamic, a, b))), nil
}

// prepareExtremes prepares the arguments of greatest and similar functions. It converts texts that
// are mixed with numbers, and watches texts that are mixed with printed times.
func (r *resolver) prepareExtremes(args []value) {
	p := r.comparedPrinting(args)
	for i, v := range args {
		args[i] = r.watchPrinted(p, true, v)
	}
	if !r.LooseTypes || !hasNumber(args) || hasType(args, types.Numeric) {
		return
	}
	if hasType(args, types.Dynamic, types.Float8) { // each value keeps its class
		r.readNumbers(args, true)
		return
	}
	for i, v := range args {
		if r.mayBeText(v) {
			args[i] = r.force(v, types.Numeric)
		}
	}
}

// readFractions reads 1%3 beside an amount as one third, which Juno prints in that way, and not as
// the remainder of a division. It must be written without spaces.
func (r *resolver) readFractions(values []value) {
	if !hasAmount(values) {
		return
	}
	for i, v := range values {
		e := v.src
		if e == nil || e.Op != parse.OpBinary || e.Text != "%" || v.Type != types.Int8 {
			continue
		}
		if text := r.in.Text[e.Start:e.End]; strings.Trim(text, "-0123456789") == "%" {
			literal := constant(types.Unknown, types.Str(text), e.Start)
			values[i] = r.read(literal, types.Numeric)
			values[i].src = e
		}
	}
}
