package resolve

import (
	"regexp"
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A time that is printed day first, or with the name of its month, does not sort like the time
// itself. The result keeps the order of the texts, as in PostgreSQL, and gets a warning.

var (
	// templateFields translates the most common numeric fields of to_char to the directives of
	// strftime.
	templateFields = strings.NewReplacer("YYYY", "%Y", "YY", "%Y", "MM", "%m", "DD", "%d",
		"HH24", "%H", "MI", "%M", "SS", "%S")
	// prefixFunctions can cut a printed time down to its beginning, as in substr(t, 1, 10).
	prefixFunctions = []string{"substr", "substring", "left"}
	// namedFields matches the fields of to_char that print words.
	namedFields = regexp.MustCompile(`MON|DAY|DY`)
	// spacedHour matches the space before the hour in '2026-03-31 17:00', in a format for it, or at
	// the end of a text to which the hour is appended. It does not match '-1 day'.
	spacedHour = regexp.MustCompile(`(?i) (\d|HH|%[HRT]|$)`)
)

// printedAs returns the format with which an expression prints a time, as written and as a layout.
// Both are empty for any other expression.
func printedAs(e *tree.Expr) (format string, l layout) {
	switch e = origin(e); {
	case isCallOf(e, "strftime"):
		format = e.Args[0].Value.Text
		l = layout(shorthands.Replace(format))
	case isCallOf(e, "to_char") && e.Args[0].Type.Category() == 'D':
		format = e.Args[1].Value.Text
		l = layout(templateFields.Replace(strings.ToUpper(format)))
	}
	return format, l
}

// watchTimeOrder warns of a key whose texts are not in the order of the times that they print.
// That is the case if the format prints a name, as 'Mon YYYY' does, or has its numbers in another
// order than year, month, day, as 'DD.MM.YYYY' has. Only a statement that reads the ledger is
// checked.
func (r *resolver) watchTimeOrder(key *tree.Expr) {
	format, l := printedAs(key)
	if r.out.Ledger && (namedFields.MatchString(string(l)) ||
		fieldsForm.MatchString(string(l)) && !l.isOrdered()) {
		r.warnOfTimeOrder(format)
	}
}

func (r *resolver) warnOfTimeOrder(format string) {
	r.warn("times in the layout '" + format + "' are compared as texts: compare the times")
}

// watchTimeBound warns where a printed time is compared by order, as in to_char(t, 'DD.MM.YYYY') <
// '01.04.2026'. The other operand is the bound. The result misleads if the format does not sort
// like time, or if the bound is not written in that format. For strftime, printAlike also warns of
// such a format, but converts the bound where it can.
func (r *resolver) watchTimeBound(e *tree.Expr) {
	if e.Op != tree.OpCompare || len(e.Args) != 2 || testsEquality(e.Name) || !r.out.Ledger {
		return
	}
	for i, a := range e.Args {
		bound := e.Args[1-i]
		// A time that Juno's dialect casts to a text has a T before the hour, which sorts after the
		// space in a bound such as '2026-03-31 17:00'. PostgreSQL would print a space, so this
		// result would be neither its own nor the one that is meant.
		if a.Type == types.Text && r.isCastInstant(a) && r.hasSpacedHour(bound) {
			r.fail(stateMismatch, e.Offset, "compare the time itself, without casting it to a text",
				"the text of a time has a T before the hour, and is compared with one that has a "+
					"space")
		}
		if !isCallOf(origin(a), "to_char") {
			continue
		}
		r.watchTimeOrder(a)
		format, l := printedAs(a)
		if bound.Op != tree.OpConst || bound.Value.Class != types.String ||
			!fieldsForm.MatchString(string(l)) {
			continue
		}
		// The bound must match the beginning of the layout, including its leading zeros.
		if padded, _, fits := l.pad(bound.Value.Text); !fits || padded != bound.Value.Text {
			r.warnOfTimeOrder(format)
		}
	}
}

// isCastInstant reports whether a text is an instant as Juno prints it, with a T, or a part of one.
// PostgreSQL's cast prints a space.
func (r *resolver) isCastInstant(e *tree.Expr) bool {
	r.step(e.Offset, 1)
	e = origin(e)
	switch {
	case e.Op == tree.OpRelabel, isCallOf(e, types.Dynamic.Name()),
		isCallOf(e, "text") && (r.LooseTypes || e.Args[0].Type == types.Dynamic),
		e.Op == tree.OpCall && slices.Contains(prefixFunctions, e.Func.Name):
		return r.isCastInstant(e.Args[0])
	}
	return e.Type == types.Timestamptz
}

// hasSpacedHour reports whether a bound is built from a constant that matches spacedHour.
func (r *resolver) hasSpacedHour(bound *tree.Expr) bool {
	return r.contains(bound, func(e *tree.Expr) bool {
		return e.Op == tree.OpConst && spacedHour.MatchString(e.Value.Text)
	})
}
