package writes

import (
	"math/big"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

// toTimestamp is the only function whose call a journal command takes as a value. The driver Slonik
// sends a time as to_timestamp($1), with the seconds since 1970.
const toTimestamp = "to_timestamp"

// timestampMax is the last millisecond of the year 9999.
const timestampMax = 253_402_300_799_999

// secondsOf returns the argument of to_timestamp(seconds), or nil for any other expression.
func secondsOf(e *parse.Expr) *parse.Expr {
	if e == nil || e.Op != parse.OpCall || len(e.Args) != 1 ||
		!strings.EqualFold(e.Call.Name.Text, toTimestamp) {
		return nil
	}
	return e.Args[0]
}

// constant returns the value of an expression, if it is a constant or to_timestamp of one.
func (b boundValues) constant(e *parse.Expr) (juno.Value, bool) {
	argument := secondsOf(e)
	if argument == nil {
		return b.constants.value(e)
	}
	v, ok := b.constants.value(argument)
	if !ok || v.Kind == juno.Null {
		return v, ok
	}
	number, ok := amount(v.Plain())
	seconds, err := juno.ParseAmount(number.Text)
	if !ok || err != nil {
		parse.Fail("22P02", argument.Start, "", "want a number of seconds, not %.40q", v.Plain())
	}
	// Round up, as journal.ParseTime does, so that no deadline comes early.
	exact := new(big.Rat).Mul(seconds.Rat(), big.NewRat(1000, 1))
	millis := new(big.Int).Quo(exact.Num(), exact.Denom())
	if !exact.IsInt() {
		millis.Add(millis, big.NewInt(1))
	}
	if exact.Sign() <= 0 || millis.Cmp(big.NewInt(timestampMax)) > 0 {
		parse.Fail("22008", argument.Start, "to_timestamp takes seconds, not milliseconds",
			"%s(%.40s) is not in the years 1970 to 9999", toTimestamp, v.Plain())
	}
	return juno.TimeValue(juno.Millis(millis.Int64())), true
}
