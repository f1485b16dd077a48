package dialect

import (
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/jsons"
	"juno/internal/sql/parse"
	"juno/internal/sql/restate"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Juno 0.2.0 passed the queries of PostgreSQL clients on to SQLite, and programs written for it
// rely on forms that only SQLite accepts. So if PostgreSQL's rules refuse a query, or it would fail
// when it runs, it is read a second time and translated into the dialect juno, which follows
// SQLite. If that fails too, the result of the first attempt stands. Dialect.ReadMetered makes
// both attempts, and chooses between them.

// sqliteStates are the SQLSTATEs that such a form can cause: errors of syntax, names, types,
// literals, grouping and recursion, and unsupported features.
var sqliteStates = strings.Fields(`0A000 22P02 42601 42702 42703 42712 42725 42803 42804 42883
	42P01 42P10 42P19`)

// mayBeSQLite reports whether an error may be caused by a form of SQLite.
func mayBeSQLite(err error) bool {
	e, ok := errors.AsType[*juno.QueryError](err)
	return ok && slices.Contains(sqliteStates, e.Code)
}

// isBadLiteral reports whether an error is about a literal that is invalid for its type. Such a
// query is translated only if it has a quoted ratio such as '1%3', or alternatives of mixed types,
// which SQLite accepts. Otherwise the first error is kept, because it points at the literal, and an
// error of the translation would point at the start of the query.
func isBadLiteral(err error) bool {
	e, ok := errors.AsType[*juno.QueryError](err)
	return ok && e.Code == StateValue
}

var quotedRatio = regexp.MustCompile(`^[-+\s]*\d+\s*%\s*\d+\s*$`)

func hasQuotedRatio(q *parse.Query) (found bool) {
	(&parse.Walker{Expr: func(x *parse.Expr) bool {
		found = found || x.Op == parse.OpString && quotedRatio.MatchString(x.Text)
		return !found
	}}).WalkQuery(q)
	return found
}

// resolveAsSQLite is resolve for the second attempt. It translates the query, stores the
// translation in s, and sets p.restated, p.mixes and p.hasRatio, from which the caller decides
// whether to use it. Positions in the translation mean nothing to the client, so they all map to
// the query's first word.
func (p *parser) resolveAsSQLite(s *Statement, start int, query *parse.Statement) error {
	t, err := restate.InJuno(query)
	if err != nil {
		return err
	}
	with := p.Settings
	with.Dialect, with.User, with.Database = juno.DialectJuno, "", ""
	s.setText(with.Prefix()+t.Text, p.Text, start, start)
	translated, err := parse.Parse(s.Text, nil)
	if err != nil {
		return err
	}
	resolved, err := p.describe(s, translated)
	if err != nil {
		return err
	}
	s.Locking, p.hasRatio = query.Locking, hasQuotedRatio(query.Query)
	// A translation is usable only if it was resolved and is not for the catalog. It must also not
	// give a result that a PostgreSQL client would misread. Unlike marks a result that may depend
	// on SQLite's order of types, on a text that is used as a condition, or on an arbitrary row of
	// a group.
	p.restated = resolved != nil && !resolved.Catalog && !resolved.Unlike &&
		!hasCall(resolved.Query, ordersMixedTypes) && !computesWithBits(query.Query)
	p.mixes = p.restated && hasExpr(resolved.Query, func(e *tree.Expr) bool {
		return e.Type == types.Dynamic
	})
	for i, typ := range t.Types[:min(len(t.Types), len(s.Types))] {
		if typ == types.Date || typ == types.Time || typ == types.Timestamp {
			// The dialect juno has only texts and instants for these types, so report PostgreSQL's.
			s.Types[i] = uint32(typ)
		}
	}
	return nil
}

// failsWhenRun reports whether a query has constants that SQLite accepts, and that the dialect
// postgres refuses only when it runs. PostgreSQL itself refuses some of them earlier.
func failsWhenRun(q *parse.Query, resolved *tree.Statement) (fails bool) {
	(&parse.Walker{Expr: func(e *parse.Expr) bool {
		switch e.Op {
		case parse.OpBinary:
			fails = fails || overflows(e)
		case parse.OpCall:
			fails = fails || hasSQLiteArgument(e.Call.Name.Text, e.Args)
		}
		return !fails
	}}).WalkQuery(q)
	return fails || hasCall(resolved.Query, isJSONPath)
}

func hasCall(q *tree.Query, matches func(call *tree.Expr) bool) bool {
	return hasExpr(q, func(e *tree.Expr) bool { return e.Op == tree.OpCall && matches(e) })
}

func hasExpr(q *tree.Query, matches func(*tree.Expr) bool) (found bool) {
	w := tree.Walker{Once: true, ReadCTEs: true}
	w.AfterExpr = func(e *tree.Expr) { found = found || matches(e) }
	w.Query(q)
	return found
}

// isJSONPath reports whether a call is -> or ->> with a text on its left and a path such as '$.a'
// on its right. If the left operand has the type json, the same string is an ordinary key.
func isJSONPath(e *tree.Expr) bool {
	return (e.Func.Name == "->" || e.Func.Name == "->>") && e.Args[0].Type == types.Text &&
		jsons.IsPath(e.Args[1].Value.Text)
}

// ordersMixedTypes reports whether a call chooses among values by SQLite's order of types.
func ordersMixedTypes(e *tree.Expr) bool {
	return (e.Func.Name == "min" || e.Func.Name == "max") && e.Type == types.Dynamic
}

// computesWithBits reports whether a literal X'…' is cast, or used in an operation whose result for
// PostgreSQL's bit strings differs from the result for bytes.
func computesWithBits(q *parse.Query) (found bool) {
	isBits := func(e *parse.Expr) bool { return e != nil && e.Op == parse.OpBytes }
	(&parse.Walker{Expr: func(e *parse.Expr) bool {
		name := e.Text
		if e.Op == parse.OpCall {
			name = e.Call.Name.Text
		}
		found = found || slices.ContainsFunc(e.Args, isBits) &&
			(e.Op == parse.OpCast || slices.Contains(bitOperations, name))
		return !found
	}}).WalkQuery(q)
	return found
}

var bitOperations = strings.Fields("length substring position concat || & | ~ << >>")

// hasSQLiteArgument reports whether a call has a constant argument that only SQLite accepts: a JSON
// array for json_each, or a number beyond 32 bits where PostgreSQL wants the type integer.
func hasSQLiteArgument(name string, args []*parse.Expr) bool {
	wide := func(i int) bool { return i < len(args) && !fitsInteger(constant(args[i])) }
	switch name {
	case "json_each":
		return len(args) == 1 && isJSONArray(args[0])
	case "substr", "substring":
		return wide(1) || wide(2)
	case "left", "right", "round", "lag", "lead", "nth_value":
		return wide(1)
	case "ntile":
		return wide(0)
	case "split_part":
		return wide(2)
	}
	return false
}

func isJSONArray(e *parse.Expr) bool {
	for e.Op == parse.OpCast {
		e = e.Args[0]
	}
	return e.Op == parse.OpString && strings.HasPrefix(strings.TrimSpace(e.Text), "[")
}

func fitsInteger(n int64) bool { return math.MinInt32 <= n && n <= math.MaxInt32 }

// overflows reports whether arithmetic on constants of the type integer exceeds that type.
func overflows(e *parse.Expr) bool {
	n, isInteger := evaluate(e)
	return isInteger && !fitsInteger(n)
}

// constant returns the value of an integer constant, and 0 for any other expression.
func constant(e *parse.Expr) int64 {
	n, _ := evaluate(e)
	return n
}

// evaluate computes an expression of integer literals with +, - and *. It reports whether
// PostgreSQL would compute it in the 32-bit type integer, in which it can overflow. It returns 0
// and false for any other expression, and if an operand of a binary operator does not fit that
// type.
func evaluate(e *parse.Expr) (n int64, isInteger bool) {
	switch {
	case e.Op == parse.OpInteger:
		n, _ = strconv.ParseInt(e.Text, 10, 64) // the nearest, if it is too large
		return n, fitsInteger(n)
	case e.Op == parse.OpUnary && e.Text == "-":
		n, isInteger = evaluate(e.Args[0])
		// -2147483648 has the type integer, although 2147483648 does not.
		return -n, isInteger || e.Args[0].Op == parse.OpInteger && fitsInteger(-n)
	case e.Op != parse.OpBinary || e.Text != "+" && e.Text != "-" && e.Text != "*":
		return 0, false
	}
	b, isInteger := evaluate(e.Args[1])
	if !isInteger || !fitsInteger(b) {
		return 0, false
	}
	a, isInteger := evaluate(e.Args[0])
	if !isInteger || !fitsInteger(a) {
		return 0, false
	}
	switch e.Text {
	case "+":
		return a + b, true
	case "-":
		return a - b, true
	}
	return a * b, true
}
