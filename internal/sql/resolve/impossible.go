package resolve

import (
	"encoding/json"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A comparison such as side = 'debit' is valid, and finds nothing in any ledger. This file warns.

// warnOfImpossible checks the literals in a comparison of the first value with the others.
func (r *resolver) warnOfImpossible(operator string, values []value) {
	if !testsEquality(operator) || len(values) < 2 {
		return
	}
	subject, literals := values[0], values[1:]
	if subject.Op == tree.OpConst && len(values) == 2 {
		subject, literals = values[1], values[:1]
	}
	e := soleOrigin(subject.Expr)
	for _, v := range literals {
		if v.Op != tree.OpConst || v.Value.IsNull() {
			continue
		}
		if warning := whyNever(e, v.Value); warning != "" {
			r.warn(warning)
			return // a long list would have as many warnings
		}
	}
}

// whyNever says why an expression never equals a constant, or returns "".
func whyNever(e *tree.Expr, v types.Value) string {
	if isCallOf(e, "->") && e.Type != types.JSONB && !mayBeJSONOf(e.Args[0], v) {
		return "-> returns JSON, in which a text has quotation marks: write ->> to compare the text"
	}
	if e.Op != tree.OpColumn || e.Source.Table == nil || v.Class != types.String {
		return ""
	}
	table, column := e.Source.Table.Name, e.Source.Columns[e.Index].Name
	domain := schema.DomainOf(table, column)
	if domain == nil || domain.Contains(v.Text) {
		return ""
	}
	return table + "." + column + " is never '" + clip(v.Text) + "': its values are " +
		domain.String()
}

// mayBeJSONOf reports whether a constant can be a member of a JSON document. Tags are all strings.
func mayBeJSONOf(document *tree.Expr, v types.Value) bool {
	e := soleOrigin(document)
	for e.Op == tree.OpRelabel {
		e = soleOrigin(e.Args[0])
	}
	if e.Op == tree.OpColumn && e.Source.Table != nil &&
		schema.Ledger(e.Source.Table.Name) != nil &&
		strings.HasSuffix(e.Source.Columns[e.Index].Name, "tags") {
		return strings.HasPrefix(v.Text, `"`)
	}
	return v.Class != types.String || json.Valid([]byte(v.Text))
}

// soleOrigin is origin, but stops at a set operation or a collation, which admit other values.
func soleOrigin(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpColumn {
		q := e.Source.Query
		if e.Source.CTE != nil {
			q = e.Source.CTE.Query
		}
		if q == nil || q.Select == nil || e.Index >= len(q.Select.Results) {
			break
		}
		e = q.Select.Results[e.Index]
	}
	return e
}
