package resolve

import (
	"regexp"
	"slices"
	"strings"

	"juno/internal/sql/builtin"
	"juno/internal/sql/jsons"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Release ddd072e left its expressions to SQLite, and release eb8a9c4 gives a few of them different
// results. This file keeps the behaviour of ddd072e, for statements that are resolved with the
// columns of that release (releases.go).

// followsSQLite reports whether the statement is resolved as in ddd072e, which is release 0 in
// package schema. Asking makes the statement depend on the rules version, so callers first check
// that the expression is one on which the releases differ.
func (r *resolver) followsSQLite() bool {
	const eb8a9c4 = 1
	return !r.has(eb8a9c4)
}

// aliasHidesOuter reports whether a name is a result alias of the subquery s that takes precedence
// over a column of that name in an outer query. That is SQLite's rule. PostgreSQL prefers the outer
// column.
func (r *resolver) aliasHidesOuter(name string, s *scope) bool {
	named := func(o output) bool { return o.aliased && o.name == name }
	return s.outer != nil && !r.out.Catalog && slices.ContainsFunc(s.aliases, named) &&
		r.followsSQLite()
}

// nameAsSQLite resolves by SQLite's rules a name that PostgreSQL's rules do not find: an alias of
// an outer query, or a name in another letter case. If the name were an error instead, the
// statement would be tried with a later release, where a new column of that name could change its
// meaning.
func (r *resolver) nameAsSQLite(e *parse.Expr, sc *scope) (value, string) {
	strict, loose := r.Profile, *r.Profile
	loose.LooseNames, loose.SQLiteTokens = true, true
	r.Profile = &loose
	defer func() { r.Profile = strict }()
	return r.name(e, sc)
}

// digitsFormat matches the formats of strftime that print a number, such as '%Y%m'. %f and %J print
// a fraction, so they may only come last.
var digitsFormat = regexp.MustCompile(`^(%[dGgHIjMmSsUuVWwY])*%[dfGgHIJjMmSsUuVWwY]$`)

// printsDigits reports whether a value is a call of strftime whose result is meant as a number. A
// format that begins with '%Y%m%d' counts only in ddd072e.
func (r *resolver) printsDigits(v value) bool {
	if !isClockText(v) || v.Func.Name != "strftime" {
		return false
	}
	format := v.Args[0].Value.Text
	return digitsFormat.MatchString(format) &&
		(!strings.HasPrefix(format, "%Y%m%d") || r.followsSQLite())
}

// addsDigits reports whether a call adds or subtracts only numbers, and the digits of a strftime.
func (r *resolver) addsDigits(name string, args []value) bool {
	other := func(v value) bool { return !isNumeric(v.Type) && !r.printsDigits(v) }
	return (name == "+" || name == "-") && slices.ContainsFunc(args, isClockText) &&
		!slices.ContainsFunc(args, other)
}

// chooseArithmetic returns the overload for three calls that PostgreSQL's dialect computes as
// SQLite does, and nil for any other call. In release ddd072e, round of a float takes halves away
// from zero, and a shift of an integer has 64 bits. In every release, the digits of a strftime can
// be added, as in strftime('%Y', t) + 1.
func (r *resolver) chooseArithmetic(name string, at int, args []value) *types.Signature {
	switch {
	case r.out.Catalog: // which is read without a ledger
	case name == "round" && len(args) == 1 && isFloat(args[0].Type) && r.followsSQLite():
		return r.nearestOverload(builtin.Overloads(types.Juno, name, 1), args)
	case (name == "<<" || name == ">>") && len(args) == 2 && args[0].Type == types.Int4 &&
		r.followsSQLite():
		args[0] = r.force(args[0], types.Int8)
		return r.chooseStrictly(name, at, args)
	case r.addsDigits(name, args):
		for i, v := range args {
			if isClockText(v) {
				args[i] = r.force(v, types.Numeric) // so that a quotient keeps its fraction
			}
		}
		return r.chooseStrictly(name, at, args)
	}
	return nil
}

// readingPaths returns the signature to use for a call. That is s, except for -> and ->> in
// PostgreSQL's dialect: ddd072e reads a key such as '$.a.b' as a JSON path, as SQLite does. A
// constant key that is no path has the same meaning in all releases.
func (r *resolver) readingPaths(s *types.Signature, args []value) *types.Signature {
	if r.LooseTypes || s.Name != "->" && s.Name != "->>" || s.Args[1] != types.Text ||
		args[1].Op == tree.OpConst && !jsons.IsPath(args[1].Value.Text) || !r.followsSQLite() {
		return s
	}
	return r.signature("path"+s.Name+s.Args[0].Name(), func() *types.Signature {
		return jsons.WithPaths(s)
	})
}

// readsRowOfExtremum reports whether a query takes its ungrouped columns from the row of a min or
// max that belongs to the query, but is written in one of its subqueries.
func (r *resolver) readsRowOfExtremum(sc *scope) bool {
	inSubquery := func(e *tree.Expr) bool { return r.outerAggregates[e] }
	return !sc.hasSets && slices.ContainsFunc(sc.extrema, inSubquery) && r.hasOneExtremum(sc) &&
		r.followsSQLite()
}
