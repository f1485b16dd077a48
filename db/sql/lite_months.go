package sql

import (
	"slices"
	"strings"

	"juno/internal/sql/types"
)

// When SQLite adds months, it carries a day that the resulting month lacks into the next month, so
// that 31 March less one month is 3 March. Its modifier 'floor' chooses the last day of the month
// instead, as PostgreSQL does. This file makes that the default.

// firstModifiers has the position of the first modifier in the arguments of SQLite's time
// functions.
var firstModifiers = map[string]int{
	"date": 1, "time": 1, "datetime": 1, "julianday": 1, "unixepoch": 1, "strftime": 2,
}

// stayingInMonth returns a time function that adds 'floor' after each modifier that adds months,
// unless the call has 'floor' or 'ceiling' there. first is the position of the first modifier.
func stayingInMonth(f types.Scalar, first int) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		for i := len(args) - 1; i >= first; i-- {
			if addsMonths(args[i].Text) && (i+1 == len(args) || !choosesDay(args[i+1].Text)) {
				args = slices.Insert(slices.Clip(args), i+1, types.Str("floor"))
			}
		}
		return f(c, args)
	}
}

// addsMonths reports whether a valid modifier has the form '+3 months', '1 year' or '-0001-02-03'.
func addsMonths(modifier string) bool {
	unit := strings.TrimSuffix(strings.ToLower(modifier), "s")
	if strings.HasSuffix(unit, "month") || strings.HasSuffix(unit, "year") {
		return !strings.Contains(unit, " of ")
	}
	return len(modifier) > 1 && strings.Count(modifier[1:], "-") >= 2
}

func choosesDay(modifier string) bool {
	return strings.EqualFold(modifier, "floor") || strings.EqualFold(modifier, "ceiling")
}
