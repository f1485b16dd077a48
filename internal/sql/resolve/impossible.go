package resolve

import (
	"encoding/json"
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A comparison such as side = 'debit' is valid, but finds nothing in any ledger, because side is
// always 'D' or 'C'. This file lists such conditions in the statement, as tree.DomainTest. The
// warning is left to the execution, which knows the arguments.

// watchEquality lists the domain test for an equality of the first value with the others, as in =
// and IN. It also refuses x -> 'key' = 'text', which compares JSON with a plain text.
func (r *resolver) watchEquality(operator string, values []value) {
	if !testsEquality(operator) || len(values) < 2 {
		return
	}
	subject, others := values[0], values[1:]
	// In $1 = side, the column is the second operand.
	if len(values) == 2 && values[1].Op != tree.OpConst && isGiven(subject.Expr) {
		subject, others = values[1], values[:1]
	}
	r.watchDomain(subject, others, tree.DomainTest{})
	e := soleOrigin(subject.Expr)
	for _, v := range others {
		switch {
		case v.Op != tree.OpConst || v.Value.IsNull():
		case e.Op == tree.OpParam:
			// In $1 = 'all' OR side = $1, the argument 'all' is intended and must not cause a
			// warning.
			r.out.Sentinels = append(r.out.Sentinels, v.Value.Text)
		case isCallOf(e, "->") && e.Type != types.JSONB && !mayBeJSONOf(e.Args[0], v.Value):
			r.fail("22P02", v.start(), "write ->> to compare the text",
				"-> returns JSON, in which a text has quotation marks")
		}
	}
}

// watchArguments lists the domain test for a call that matches a pattern, as in side LIKE 'debit%',
// or that passes a currency to balance. It ignores other calls.
func (r *resolver) watchArguments(s *types.Signature, args []value) {
	if len(args) < 2 { // ~ is also the complement of an integer
		return
	}
	var subject, pattern value
	switch strings.TrimPrefix(s.Name, "!") {
	case "~~", "~~*", "like_case", "~", "~*", "regexp_like":
		subject, pattern = args[0], args[1]
	case "like", "glob", "regexp":
		subject, pattern = args[1], args[0]
	case "balance":
		if len(args) > 2 && isGiven(args[2].Expr) {
			r.out.DomainTests = append(r.out.DomainTests, tree.DomainTest{
				Table: "accounts", Column: "currency", Values: []*tree.Expr{args[2].Expr},
			})
		}
		return
	default:
		return
	}
	test := tree.DomainTest{Matcher: s}
	if len(args) > 2 {
		test.Option = args[2].Expr
	}
	if test.Option == nil || isGiven(test.Option) {
		r.watchDomain(subject, []value{pattern}, test)
	}
}

// watchDomain completes and lists a test, if its subject is a column with a fixed set of values
// (its domain), such as side. The execution warns if a given value matches none of them.
func (r *resolver) watchDomain(subject value, values []value, test tree.DomainTest) {
	e := relabelledOrigin(subject.Expr)
	if e.Op != tree.OpColumn || e.Source.Table == nil {
		return
	}
	test.Table, test.Column = e.Source.Table.Name, e.Source.Columns[e.Index].Name
	if schema.DomainOf(test.Table, test.Column) == nil {
		return
	}
	for _, v := range values {
		if isGiven(v.Expr) {
			test.Values = append(test.Values, v.Expr)
		}
	}
	if len(test.Values) > 0 {
		r.out.DomainTests = append(r.out.DomainTests, test)
	}
}

// isGiven reports whether an expression consists of literals, parameters, and calls that read
// neither the ledger nor the catalog.
func isGiven(e *tree.Expr) bool {
	if e.Op == tree.OpConst || e.Op == tree.OpParam {
		return true
	}
	varies := func(a *tree.Expr) bool { return !isGiven(a) }
	pure := e.Op == tree.OpCall && e.Func.Flags&(types.ReadsCatalog|types.ReadsLedger) == 0
	return (e.Op == tree.OpRelabel || pure) && !slices.ContainsFunc(e.Args, varies)
}

// mayBeJSONOf reports whether the constant v can be the JSON text of a member of a document. In the
// ledger's columns of tags all members are strings, so there it must begin with a quote.
func mayBeJSONOf(document *tree.Expr, v types.Value) bool {
	e := relabelledOrigin(document)
	if e.Op == tree.OpColumn && e.Source.Table != nil &&
		schema.Ledger(e.Source.Table.Name) != nil &&
		strings.HasSuffix(e.Source.Columns[e.Index].Name, "tags") {
		return strings.HasPrefix(v.Text, `"`)
	}
	return v.Class != types.String || json.Valid([]byte(v.Text))
}

// relabelledOrigin is soleOrigin, and also looks through casts that change no value.
func relabelledOrigin(e *tree.Expr) *tree.Expr {
	e = soleOrigin(e)
	for e.Op == tree.OpRelabel {
		e = soleOrigin(e.Args[0])
	}
	return e
}

// soleOrigin follows a column of a subquery to the expression that fills it. Unlike origin, it
// stops at a set operation or a collation, which can add other values.
func soleOrigin(e *tree.Expr) *tree.Expr {
	for s := definingSelect(e); s != nil; s = definingSelect(e) {
		e = s.Results[e.Index]
	}
	return e
}

// definingSelect returns the SELECT whose result a column of a subquery or of a WITH query is. It
// returns nil for any other expression, also for a column of VALUES or of a set operation.
func definingSelect(e *tree.Expr) *tree.Select {
	if e.Op != tree.OpColumn {
		return nil
	}
	q := e.Source.Query
	if e.Source.CTE != nil {
		q = e.Source.CTE.Query
	}
	if q == nil || q.Select == nil || e.Index >= len(q.Select.Results) {
		return nil
	}
	return q.Select
}
