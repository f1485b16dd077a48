package resolve

import (
	"regexp"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A time that is printed day first, or with the name of its month, sorts unlike the time. The
// result stays that of the texts, as in PostgreSQL, and has a warning.

var (
	templateFields = strings.NewReplacer("YYYY", "%Y", "YY", "%Y", "MM", "%m", "DD", "%d",
		"HH24", "%H", "MI", "%M", "SS", "%S")
	// namedFields are those of to_char that print words.
	namedFields = regexp.MustCompile(`MON|DAY|DY`)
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

// watchTimeBound warns where the result of to_char is compared by order, and either its layout or
// that of the constant beside it misleads. printAlike does so for strftime.
func (r *resolver) watchTimeBound(e *tree.Expr) {
	if e.Op != tree.OpCompare || len(e.Args) != 2 || testsEquality(e.Name) || !r.out.Ledger {
		return
	}
	for i, a := range e.Args {
		if !isCallOf(origin(a), "to_char") {
			continue
		}
		r.watchTimeOrder(a)
		format, l := printedAs(a)
		bound := e.Args[1-i]
		if bound.Op != tree.OpConst || bound.Value.Class != types.String ||
			!fieldsForm.MatchString(string(l)) {
			continue
		}
		if padded, _, fits := l.pad(bound.Value.Text); fits && padded != bound.Value.Text {
			r.warnOfTimeOrder(format)
		}
	}
}
