package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// convertNativeArguments converts the arguments of SQLite's functions. It comes last, so that no
// other rule has to look through these conversions.
func (r *resolver) convertNativeArguments(root *tree.Query) {
	for _, e := range r.partsOf(root).exprs {
		if e.Op != tree.OpCall || e.Func.Native == "" || e.Func.Native == "count" {
			continue
		}
		e.Args = slices.Clone(e.Args)
		for i, a := range e.Args {
			switch declared := parameterType(e.Func, i); {
			case (declared == types.Any || declared == types.AnyNonArray) &&
				!types.ShownAsStored(a.Type) && !a.IsLedgerColumn():
				// SQLite would see the stored form of the value, which differs from the one that
				// users see.
				e.Args[i] = apply(asShown, types.Text, a.Offset, plain(a)).Expr
			case isJSONCall(e) && r.mayBeJSON(a):
				// SQLite's JSON functions quote a text unless it is marked as JSON, so the mark
				// must be kept.
				e.Args[i] = node(tree.OpRelabel, a.Type, a.Offset, plain(a)).Expr
				e.Args[i].Name = tree.AsJSON
			}
		}
	}
}

// asShown returns a value as a result shows it.
var asShown = &types.Signature{
	Name: "text", Result: types.Text,
	Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
		return c.Show(c.Args[0], args[0])
	},
}

func isJSONCall(e *tree.Expr) bool {
	return e.Op == tree.OpCall && (strings.HasPrefix(e.Func.Native, "json") ||
		e.Func.Native == "->")
}

// mayBeJSON reports whether the value of an expression may have the mark types.JSONText, by which
// SQLite's JSON functions embed a text as JSON instead of quoting it. Those functions set the mark,
// and min, max and expressions such as CASE pass it on.
func (r *resolver) mayBeJSON(e *tree.Expr) bool {
	r.step(-1, 1)
	switch {
	case e.Op == tree.OpColumn:
		return r.isJSONColumn(e)
	case isJSONCall(e):
		return true
	case e.Op == tree.OpCall && e.Func.Native != "min" && e.Func.Native != "max":
		return false
	}
	return (e.Type == types.Text || e.Type == types.Dynamic) &&
		slices.ContainsFunc(e.Args, r.mayBeJSON)
}

// isJSONColumn recognizes the value of json_each, also through subqueries that only select it. As
// in SQLite, a computed result of a subquery loses the mark, and so do grouped and windowed rows.
func (r *resolver) isJSONColumn(e *tree.Expr) bool {
	if e.Op != tree.OpColumn || e.Type != types.Dynamic {
		return false
	}
	if sc := r.owners[e.Source]; sc != nil && (sc.keys != nil || sc.calls.windows > 0) {
		return false
	}
	q := e.Source.Query
	if cte := e.Source.CTE; cte != nil && !cte.Materialized {
		q = cte.Query
	}
	return e.Source.Table != nil ||
		q != nil && q.Select != nil && r.isJSONColumn(q.Select.Results[e.Index])
}
