package restate

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
)

// editor replaces pieces of a statement, and changes its arguments.
type editor struct {
	*parse.Statement
	args  []juno.Arg
	node  Node
	clock query.Clock
	edits []edit // the replacements, which do not overlap
}

// edit replaces the bytes [start, end) of the statement by a text.
type edit struct {
	start, end int
	text       string
}

// replace writes a call or a cast, which needs no parentheses, in the place of an expression.
func (e *editor) replace(x *parse.Expr, text string) {
	e.edits = append(e.edits, edit{x.Start, x.End, " " + text + " "})
}

func (e *editor) insert(at int, text string) { e.edits = append(e.edits, edit{at, at, text}) }

// text returns the edited statement from an offset on.
func (e *editor) text(at int) string {
	e.keepNames()
	slices.SortStableFunc(e.edits, func(a, b edit) int { return cmp.Compare(a.start, b.start) })
	var b strings.Builder
	for _, d := range e.edits {
		b.WriteString(e.Text[at:max(at, d.start)] + d.text)
		at = max(at, d.end)
	}
	return b.String() + e.Text[at:]
}

// keepNames gives each edited result column without an alias the name that its original text
// implies. The edit could otherwise change the name of the column.
func (e *editor) keepNames() {
	var starts []int
	for _, d := range e.edits {
		starts = append(starts, d.start)
	}
	slices.Sort(starts)
	(&parse.Walker{Query: func(q *parse.Query) {
		for _, r := range resultsOf(q.Body) {
			// An edit lies in this result if the first one at or after its start begins before its
			// end.
			i, _ := slices.BinarySearch(starts, r.Expr.Start)
			if r.Alias != nil || i == len(starts) || starts[i] >= r.Expr.End {
				continue
			}
			name := e.Text[r.Expr.Start:r.Expr.End]
			if !e.Profile.SourceNames {
				name = parse.ImpliedName(r.Expr)
			}
			e.insert(r.Expr.End, ` AS "`+strings.ReplaceAll(name, `"`, `""`)+`" `)
		}
	}}).WalkQuery(e.Query)
}

// resultsOf returns the results that name the columns of a query. For a set operation, they come
// from its leftmost operand.
func resultsOf(b *parse.Body) []parse.Result {
	for b.Left != nil {
		b = b.Left
	}
	if b.Select == nil {
		return nil
	}
	return b.Select.Results
}

// argument returns the position of the argument of a parameter, or -1.
func (e *editor) argument(x *parse.Expr) int {
	if x.Op != parse.OpParam {
		return -1
	}
	if name := parse.ParamName(x); name != "" {
		return slices.IndexFunc(e.args, func(a juno.Arg) bool { return a.Name == name })
	}
	// A plain ? has no number, and is counted by its position among the parameters.
	if n := cmp.Or(x.Number, slices.Index(e.Params, x)+1); n <= len(e.args) {
		return n - 1
	}
	return -1
}
