package writes

import (
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/numbers"
	"juno/internal/sql/parse"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// constants evaluates literals, parameters and simple casts of them, so that most writes need no
// query.
type constants struct {
	*statement
	args  []juno.Arg
	argOf map[*parse.Expr]int // the position in args of each parameter
	// inProgram is set for the arguments of a call, whose types no column or clause gives.
	inProgram bool
}

func newConstants(s *statement, args []juno.Arg) *constants {
	names := make([]string, len(args))
	for i := range args {
		names[i] = args[i].Name
	}
	c := &constants{statement: s, args: args, argOf: make(map[*parse.Expr]int, len(s.Params))}
	for i, arg := range parse.Bind(s.Params, names) {
		c.argOf[s.Params[i]] = arg
	}
	return c
}

// rows returns the values of all rows, nil if one of them has to be computed.
func (c *constants) rows(rows [][]*parse.Expr) (all [][]juno.Value) {
	for _, row := range rows {
		cells := make([]juno.Value, len(row))
		for i, e := range row {
			v, ok := c.value(e)
			if !ok {
				return nil
			}
			cells[i] = v
		}
		all = append(all, cells)
	}
	return all
}

// value returns the value of an expression, if it is a constant.
func (c *constants) value(e *parse.Expr) (v juno.Value, ok bool) {
	switch e.Op {
	case parse.OpNull:
		return v, true
	case parse.OpBool:
		return juno.BooleanValue(e.Text == "true"), true
	case parse.OpString:
		return juno.TextValue(e.Text), true
	case parse.OpParam:
		return c.param(e)
	case parse.OpBytes:
		b, err := hex.DecodeString(e.Text)
		return juno.BytesValue(b), err == nil
	case parse.OpCast:
		if v, ok = c.value(e.Args[0]); !ok || v.Kind == juno.Null || e.Type.Array {
			return v, ok && !e.Type.Array
		}
		return c.cast(v, types.Named(e.Type.Name), e.Type.Modifier, e.Start)
	case parse.OpInteger, parse.OpDecimal:
		return amount(e.Text)
	case parse.OpUnary:
		// A sign is accepted only before an exact number.
		v, ok := c.value(e.Args[0])
		if !ok || v.Kind != juno.Exact || e.Text != "-" {
			return v, ok && v.Kind == juno.Exact && e.Text == "+"
		}
		a, err := juno.ParseAmount(v.Text)
		return juno.AmountValue(a.Neg()), err == nil
	}
	return v, false
}

// param returns the argument of a parameter. In a CALL, no column says that a text is a time, but
// the parameter's declared type may.
func (c *constants) param(e *parse.Expr) (juno.Value, bool) {
	v := c.args[c.argOf[e]].Value
	if c.inProgram && v.Kind == juno.Text {
		if t := c.declared(e); t == types.Timestamptz || t == types.Timestamp {
			return c.instant(v.Text, t, types.Modifier{}, e.Start)
		}
	}
	return v, true
}

// declared returns the type that the statement declares for a parameter, and 0 for anything else.
func (c *constants) declared(e *parse.Expr) types.Type {
	names := strings.Split(c.Settings.Parameters, ",")
	if i, isParameter := c.argOf[e]; isParameter && i < len(names) {
		return types.Named(names[i])
	}
	return 0
}

// amount reads a number, which may have an exponent.
func amount(text string) (juno.Value, bool) {
	a, err := juno.ParseAmount(text)
	if err == nil {
		return juno.AmountValue(a), true
	}
	d, err := numbers.ParseText(text)
	if err == nil {
		a, err = juno.AmountFromRat(d.Rat())
	}
	return juno.AmountValue(a), err == nil
}

// castKinds are the kinds of the types that a constant can be cast to.
var castKinds = map[types.Type]juno.ValueKind{
	types.Text: juno.Text, types.Varchar: juno.Text, types.Bpchar: juno.Text,
	types.Numeric: juno.Exact, types.Bool: juno.Boolean, types.Bytea: juno.Blob,
	types.Int2: juno.Integer, types.Int4: juno.Integer, types.Int8: juno.Integer,
	types.Timestamptz: juno.Instant, types.Timestamp: juno.Instant, types.Date: juno.Instant,
}

// cast reads a text or a number as a value of a type. It refuses an invalid time, and returns false
// for anything else that it cannot read, which is left to the query. The first switch deals with
// values that need no conversion and gives the others a text, which the rest then parses.
func (c *constants) cast(v juno.Value, to types.Type, m types.Modifier, at int) (juno.Value, bool) {
	kind, loose := castKinds[to], c.Profile.LooseTypes
	// The dialect juno ignores the length of a text, but not the precision of a number or a time.
	rounds := m.Args != nil && (kind == juno.Exact || kind == juno.Instant)
	switch {
	case kind == juno.Null:
		// castKinds does not have the type.
		return v, false
	case v.Kind == kind && (loose && !rounds || m.Args == nil && to != types.Date &&
		to != types.Int2 && to != types.Int4 && to != types.Bpchar):
		// The value has the right kind, and the cast neither rounds, cuts nor checks a range.
		return v, true
	case v.Kind == juno.Instant && kind == juno.Instant && loose:
		return c.instant(juno.Millis(v.Integer).String(), types.Timestamptz, m, at)
	case v.Kind == juno.Integer:
		v.Text = strconv.FormatInt(v.Integer, 10)
	// A number has lost its trailing zeros by now, which PostgreSQL's cast to a text would show. So
	// the dialect postgres leaves that cast to the query, except in the arguments of a call.
	case v.Kind == juno.Exact && (loose || kind != juno.Text || c.inProgram):
	case v.Kind != juno.Text:
		return v, false
	}
	switch {
	case kind == juno.Instant:
		return c.instant(v.Text, to, m, at)
	case !rounds && (loose || kind == juno.Exact && strings.Contains(v.Text, "%")):
		// The ledger's own parser reads the dialect juno, and a fraction such as '1%3'.
		v, err := juno.ParseValue(kind, v.Text)
		return v, err == nil && kind != juno.Blob
	}
	value, err := input(builtin.NewEnv(c.Profile), v.Text, to, m)
	switch {
	case err != nil:
		return v, false
	case kind == juno.Exact:
		return amount(value.Text)
	case kind == juno.Blob:
		return juno.BytesValue([]byte(value.Text)), true
	case to == types.Bpchar:
		value.Text = strings.TrimRight(value.Text, " ")
	}
	return juno.Value{Kind: kind, Integer: value.Int, Text: value.Text}, true
}

func input(env *types.Env, text string, t types.Type, m types.Modifier) (types.Value, error) {
	v, err := env.Input(t, text)
	if modify := env.Codec(t).Modify; err == nil && m.Args != nil && modify != nil {
		return modify(env, v, m)
	}
	return v, err
}

// instant reads a text as a time of the type t. A timestamptz that names no zone is in the
// statement's zone, and so is any time among the arguments of a call. Elsewhere a date or a
// timestamp is taken as UTC, so that a date keeps its day. The result is false if only a query can
// read the text.
func (c *constants) instant(
	text string, t types.Type, m types.Modifier, at int,
) (juno.Value, bool) {
	env := builtin.NewEnv(c.Profile)
	env.Warnings = new(types.Warnings)
	zone, err := times.LoadZone(c.Settings.TimeZone)
	if err == nil {
		env.DateOrder, err = times.ParseDateOrder(c.Settings.DateOrder)
	}
	if err != nil {
		parse.Abort(err)
	}
	// In the dialect juno, any type of time is read as a timestamptz, so that an offset in the text
	// counts. The exceptions are outside a call, where that could move a date to another day: a
	// cast to a date, and any value in another zone than UTC.
	env.Zone = zone
	if c.Profile.LooseTypes && (c.inProgram || zone == time.UTC && t != types.Date) {
		t = types.Timestamptz
	}
	v, err := input(env, text, t, m)
	// A date or timestamp in a call is printed and read again, to put it into the statement's zone.
	if t != types.Timestamptz && c.inProgram && err == nil {
		if text, err = env.Output(t, v); err == nil {
			v, err = env.Input(types.Timestamptz, text)
		}
	}
	if err == types.ErrNeedsClock || err == nil && env.Warnings.All() != nil {
		return juno.Value{}, false // only a query has a clock, and can warn
	}
	when, infinite, invalid := times.ToTime(v)
	if err != nil || invalid != nil || infinite != 0 {
		parse.Fail("22007", at, "write '2026-03-31' or '2026-03-31 23:59:59'",
			"'%.40s' is not a time", text)
	}
	return juno.TimeValue(juno.Millis(when.UnixMilli())), true
}
