package vector

import (
	"regexp"
	"strings"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Commit times are nearly all distinct, but reports mostly look only at their day or hour. This
// file recognizes the calls that do so. It only decides how often a function is called, and
// computes no result.

const (
	hourMillis = 60 * 60 * 1000
	dayMillis  = 24 * hourMillis
)

var (
	// dayUnits lists the units of date_trunc and extract that give one result all day long.
	dayUnits = words("day week month quarter year dow doy isodow isoyear decade")
	// dayFormat and dayTemplate match the formats with which strftime and to_char print the same
	// text all day long.
	dayFormat   = regexp.MustCompile(`^(%[YmdejwuWUVGgF]|[^%])*$`)
	dayTemplate = regexp.MustCompile(
		`^(?i:yyyy|iyyy|yy|month|mon|mm|ddd|dd|day|dy|iw|ww|q|fm|[-/., ]|"[^"\\]*")*$`)
)

// grain returns a length in milliseconds such that an expression of committed_at has one value in
// each period that periodOf returns for it. For example, it returns a day for date(committed_at),
// an hour for date_trunc('hour', committed_at), and 1 for committed_at itself.
func (w *worker) grain(e *tree.Expr) int64 {
	if isCommitTime(e) {
		return 1
	}
	if e.Op == tree.OpCall {
		if g := w.grainOfCall(e); g > 1 {
			return g
		}
	}
	// Any other expression changes no more often than its arguments. A constant has the longest
	// grain.
	g := int64(dayMillis)
	for _, a := range e.Args {
		g = min(g, w.grain(a))
	}
	return g
}

// isCommitTime reports whether an expression is committed_at, or that cast to a local time.
func isCommitTime(e *tree.Expr) bool {
	if e.Op == tree.OpCall && e.Func.Name == "timestamp" && len(e.Args) == 1 {
		e = e.Args[0]
	}
	return is(e, columns.CommittedAt)
}

// grainOfCall returns the grain of a call that is known to look only at the day or the hour of the
// commit time, and 1 for any other call.
func (w *worker) grainOfCall(e *tree.Expr) int64 {
	// takes reports whether the call has n arguments, with the commit time at position at and fixed
	// values elsewhere.
	takes := func(n, at int) bool {
		return len(e.Args) == n && isCommitTime(e.Args[at]) &&
			uses(e.Args[:at]...)|uses(e.Args[at+1:]...) == 0
	}
	daily := false
	switch name := e.Func.Name; {
	case name == "date":
		daily = takes(1, 0)
	case (name == "date_trunc" || name == "date_part" || name == "extract") && takes(2, 1):
		unit := strings.ToLower(w.fixed(e.Args[0]).Text)
		if daily = dayUnits[unit]; unit == "hour" {
			return hourMillis
		}
	case name == "strftime" && takes(2, 1):
		daily = dayFormat.MatchString(w.fixed(e.Args[0]).Text)
	case name == "to_char" && takes(2, 0):
		daily = dayTemplate.MatchString(w.fixed(e.Args[1]).Text)
	// A substring is the same all day if it lies within the date, with which the text of a time
	// begins.
	case (e.Func.Native == "substr" || e.Func.Native == "substring") && takes(3, 0):
		from, n := w.fixed(e.Args[1]), w.fixed(e.Args[2])
		within := func(v types.Value, limit int64) bool {
			return v.Class == types.Integer && v.Int >= 1 && v.Int <= limit
		}
		const dateBytes = int64(len("2026-01-31"))
		daily = within(from, dateBytes) && within(n, dateBytes+1-from.Int)
	}
	if daily {
		return dayMillis
	}
	return 1
}
