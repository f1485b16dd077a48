package resolve

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// unlike collects the evidence for tree.Statement.Unlike, which says that the result may rest on a
// rule peculiar to SQLite, and so be unlike what a user of PostgreSQL expects. Examples are a text
// that is compared with a number, and a column from an arbitrary row of a group. A value of mixed
// types may be compared far from where it is made, so the flags cover the statement as a whole.
type unlike struct {
	// certain says that some finding suffices by itself.
	certain bool
	// mixes says that the alternatives of some expression, such as a CASE, have no common type but
	// Dynamic, as a text and a number do.
	mixes bool
	// compares says that a Dynamic value is compared, for example with a number or a time, or is
	// used as a condition. It counts only together with mixes.
	compares bool
}

func (u *unlike) found() bool { return u.certain || u.mixes && u.compares }

// isPlainText reports whether a value is a text that stays a text when it is compared with others.
// A literal such as '12' does not, because it is read as a number, unless it meets a boolean.
func (r *resolver) isPlainText(v value, others []value) bool {
	if !v.isLiteral() {
		return v.Type.Category() == 'S'
	}
	return !r.canRead(v, types.Numeric) || hasType(others, types.Bool)
}

// secondsMax separates two units of a time since 1970. As seconds it is in the year 5138, and as
// milliseconds in March 1973.
const secondsMax = 100_000_000_000

// mayBeMillis reports whether a value can be meant as a time in milliseconds.
func mayBeMillis(v value) bool {
	return v.Type == types.Int8 && (v.Op == tree.OpParam ||
		v.Op == tree.OpConst && (v.Value.Int == 0 || v.Value.Int > secondsMax))
}

// noteCompared records whether the operands of a comparison in Juno's dialect have types that do
// not fit together, such as a number and a text.
func (r *resolver) noteCompared(operator string, values []value) {
	if r.equatesTextColumn(operator, values) { // the dialects agree about these integers
		values = slices.DeleteFunc(slices.Clone(values), r.adaptsToText)
	}
	time := hasType(values, types.Timestamptz, types.Date)
	// An integer that can be a time in milliseconds fits a time, so it does not count as a number
	// beside one.
	number := slices.ContainsFunc(values, func(v value) bool {
		return (isNumeric(v.Type) || v.Type == types.Bool) && (!time || !mayBeMillis(v))
	})
	text := slices.ContainsFunc(values, func(v value) bool { return r.isPlainText(v, values) })
	bytes := hasType(values, types.Bytea)
	u := &r.unlike
	u.certain = u.certain || number && (time || text) ||
		bytes && (number || text)
	u.compares = u.compares || hasType(values, types.Dynamic) && (number || time)
}
