package ties

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
)

// The functions whose value depends on the order of their input.
var (
	positional = strings.Fields("row_number ntile lag lead first_value last_value nth_value")
	collecting = strings.Fields(`array_agg string_agg group_concat json_agg jsonb_agg
		json_object_agg jsonb_object_agg json_group_array jsonb_group_array json_group_object
		jsonb_group_object`)
	// These aggregates round after each row if they add floats, which the regressions always do.
	adding      = regexp.MustCompile(`^(sum|total|avg|stddev.*|var_.*|variance)$`)
	regressions = regexp.MustCompile(`^(corr|covar_.*|regr_.*)$`)
)

// Note returns advice for whoever makes a receipt whose values can depend on ties, or "".
func Note(r *juno.QueryReceipt) string {
	settings, _ := query.FromMap(r.Settings) // a ledger has accepted them
	s, err := parse.Parse(settings.Prefix()+r.SQL, nil)
	if err != nil {
		return ""
	}
	cause := dependence(s)
	if cause == "" {
		return ""
	}
	return "the result of " + cause + " can depend on the order of rows; unless an " +
		"ORDER BY there leaves no ties, juno verify --against may need the release that signed"
}

// dependence names a part of a statement in which the order of tied rows can decide values, or
// returns "". It does not check whether sort keys are unique, so it may name a part that has no
// ties. Its result can make a comparison undecided, but never makes rows acceptable.
func dependence(s *parse.Statement) (cause string) {
	top := flatten(s.Query)
	note := func(found bool, what string) {
		if found {
			cause = cmp.Or(cause, what)
		}
	}
	var body func(*parse.Body)
	body = func(b *parse.Body) {
		if b.SetOp != "" {
			body(b.Left)
			body(b.Right)
		} else if b.Select != nil {
			note(b.Select.DistinctOn != nil, "DISTINCT ON")
			for _, w := range b.Select.Windows {
				note(w.Window.Units == "ROWS", "a ROWS frame")
			}
		}
	}
	(&parse.Walker{Query: func(q *parse.Query) {
		body(q.Body)
		// An OFFSET chooses among tied rows, and so does a LIMIT without WITH TIES. The top-level
		// one is covered by the candidates.
		cuts := q.Limit != nil && !q.Ties || q.Offset != nil
		note(cuts && flatten(q).Body != top.Body && !sortsResults(s, q), "a LIMIT in a subquery")
	}, Expr: func(e *parse.Expr) bool {
		// In Juno's dialect, a collation such as NOCASE makes different texts equal.
		note(e.Op == parse.OpCollate && s.Profile.LooseNames, "COLLATE")
		note(e.Op == parse.OpArray && e.Query != nil && !sortsResults(s, e.Query), "ARRAY()")
		if c := e.Call; c != nil {
			name := strings.ToLower(c.Name.Text)
			unsorted := func(arg *parse.Expr) bool { return !sorts(s, c.Order, arg) }
			note(slices.Contains(positional, name), name+"()")
			note(slices.Contains(collecting, name) && slices.ContainsFunc(e.Args, unsorted),
				name+"()")
			note(c.Over != nil && c.Over.Units == "ROWS", "a ROWS frame")
		}
		return true
	}}).WalkQuery(s.Query)
	note(addsFloats(s), "floating-point aggregates")
	note(inheritsOrder(s), "a LIMIT whose ORDER BY is in a subquery")
	note(s.Explain, "EXPLAIN")
	return cause
}

// addsFloats recognizes sum(amount::float8). If the amounts cancel out, another order can change
// every digit of the sum.
func addsFloats(s *parse.Statement) bool {
	adds, floats := false, false
	(&parse.Walker{Expr: func(e *parse.Expr) bool {
		name := ""
		if e.Op == parse.OpCast {
			name = e.Type.Name
		} else if e.Call != nil {
			name = strings.ToLower(e.Call.Name.Text)
		}
		both := regressions.MatchString(name)
		adds = adds || both || adding.MatchString(name)
		floats = floats || both || name == "float4" || name == "float8" || name == "approx"
		return true
	}}).WalkQuery(s.Query)
	return adds && floats
}

// inheritsOrder recognizes SELECT * FROM (… ORDER BY x) LIMIT 3. SQL allows any three rows there,
// but a reader takes them for the first three, so no others are accepted.
func inheritsOrder(s *parse.Statement) (found bool) {
	top := flatten(s.Query)
	(&parse.Walker{
		Query: func(q *parse.Query) { found = found || len(q.Order) > 0 },
		Expr:  func(*parse.Expr) bool { return false },
	}).WalkQuery(s.Query)
	return found && len(top.Order) == 0 && cmp.Or(top.Limit, top.Offset) != nil
}

// sortsResults reports whether a query is sorted by all its results, so that tied rows are equal.
func sortsResults(s *parse.Statement, q *parse.Query) bool {
	if q.Body.Select == nil {
		return false
	}
	for i, r := range q.Body.Select.Results {
		named := slices.ContainsFunc(q.Order, func(t parse.OrderTerm) bool {
			return source(s, t.Expr) == strconv.Itoa(i+1) ||
				r.Alias != nil && isName(s, t.Expr, r.Alias.Text)
		})
		if r.Expr.Op == parse.OpStar || !named && !sorts(s, q.Order, r.Expr) {
			return false
		}
	}
	return true
}

// sorts reports whether an expression is a sort key or a constant. The operators up to OpParam are
// the literals and the parameters.
func sorts(s *parse.Statement, order []parse.OrderTerm, e *parse.Expr) bool {
	return e.Op <= parse.OpParam || slices.ContainsFunc(order, func(t parse.OrderTerm) bool {
		return source(s, t.Expr) == source(s, e)
	})
}

// selects reports whether an expression, as it is written, is among the results.
func selects(s *parse.Statement, list *parse.Select, e *parse.Expr) bool {
	return slices.ContainsFunc(list.Results, func(r parse.Result) bool {
		return source(s, r.Expr) == source(s, e)
	})
}

// isName reports whether an expression is the given name, without a qualifier.
func isName(s *parse.Statement, e *parse.Expr, name string) bool {
	return e.Op == parse.OpName && len(e.Names) == 1 && (e.Names[0].Text == name ||
		s.Profile.SQLiteTokens && strings.EqualFold(e.Names[0].Text, name))
}

func source(s *parse.Statement, e *parse.Expr) string { return s.Text[e.Start:e.End] }
