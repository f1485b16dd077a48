package ties

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

// searchedRows replaces the LIMIT of a query in its candidates. If the LIMIT were removed, a
// recursive query might never end.
const searchedRows = 10_000_000

// keyAlias names the result columns that are added for sort keys.
const keyAlias = "juno sort key"

// candidates is a query without its LIMIT and OFFSET, and with all sort keys among its results.
// For SELECT a FROM t ORDER BY b LIMIT 3, it is SELECT a, b FROM t ORDER BY b.
type candidates struct {
	*parse.Statement
	query  juno.Query
	offset int   // the OFFSET of the original query
	shown  []int // the result columns that are sort keys
	added  int   // how many sort keys were added after the results
}

// edit replaces the bytes [start, end) of a statement by a text.
type edit struct {
	start, end int
	text       string
}

func apply(text string, edits ...edit) string {
	slices.SortFunc(edits, func(a, b edit) int { return a.start - b.start })
	var b strings.Builder
	at := 0
	for _, e := range edits {
		b.WriteString(text[at:e.start] + e.text)
		at = e.end
	}
	return b.String() + text[at:]
}

// parseNumbered parses a statement with ?1 and ?2 for each ?, so that expressions can be copied.
func parseNumbered(text string) (*parse.Statement, error) {
	s, err := parse.Parse(text, nil)
	if err != nil {
		return nil, err
	}
	var edits []edit
	for i, p := range s.Params {
		if p.Text == "?" {
			edits = append(edits, edit{p.At, p.At + 1, fmt.Sprintf("?%d ", i+1)})
		}
	}
	return parse.Parse(apply(text, edits...), nil)
}

// flatten returns the query inside any parentheses, with the ORDER BY, LIMIT and OFFSET from both
// inside and outside of them.
func flatten(q *parse.Query) parse.Query {
	if q.Body.Query == nil {
		return *q
	}
	in := flatten(q.Body.Query)
	in.Order = slices.Concat(in.Order, q.Order)
	in.Limit, in.Offset = cmp.Or(in.Limit, q.Limit), cmp.Or(in.Offset, q.Offset)
	return in
}

// newCandidates rewrites the query q, which is parsed as s and has the given result columns. The
// error is an ErrUndecided if it cannot.
func newCandidates(s *parse.Statement, q juno.Query, columns []juno.Column) (*candidates, error) {
	c, top := &candidates{Statement: s, query: q}, flatten(s.Query)
	edits, err := c.liftLimits(top)
	if err != nil {
		return nil, err
	}
	keys, list := "", top.Body.Select
	for _, term := range top.Order {
		if i := c.columnOf(term.Expr, columns); i >= 0 {
			c.shown = append(c.shown, i)
			continue
		}
		// The key has to be added to the results. That needs a plain SELECT, and a key that means
		// the same there. Juno's dialect also allows a DISTINCT that is sorted by an expression
		// which it does not select. Adding that expression would make more rows distinct.
		if list == nil || len(list.Results) == 0 ||
			list.Distinct && s.Profile.LooseNames && !selects(s, list, term.Expr) {
			return nil, undecided("an ORDER BY whose keys are not selected")
		}
		keys += fmt.Sprintf(", %s AS %q ", source(s, term.Expr), keyAlias)
		c.added++
	}
	if keys != "" {
		last := list.Results[len(list.Results)-1]
		end := last.Expr.End
		if last.Alias != nil {
			end = last.Alias.End
		}
		edits = append(edits, edit{end, end, keys})
	}
	c.query.Text = apply(s.Text, edits...)
	return c, nil
}

// liftLimits sets c.offset, and returns the edits that raise the LIMIT to searchedRows and lower
// the OFFSET to 0.
func (c *candidates) liftLimits(top parse.Query) (edits []edit, err error) {
	// The expression e stays in the text, because an unused argument is an error.
	replace := func(e *parse.Expr, n int) {
		edits = append(edits, edit{e.Start, e.End, fmt.Sprintf(
			" (%d + 0 * coalesce(CAST(%s AS bigint), 0)) ", n, source(c.Statement, e))})
	}
	if e := top.Limit; e != nil && e.Start == e.End { // FETCH FIRST ROW has no number
		words := parse.NewLexer(c.Text, e.Start+len("fetch"), c.Profile)
		at := words.Next().End
		edits = append(edits, edit{at, at, fmt.Sprint(" ", searchedRows)})
	} else if e != nil {
		replace(e, searchedRows)
	}
	e := top.Offset
	if e == nil {
		return edits, nil
	}
	replace(e, 0)
	// The OFFSET must be a literal, or a parameter whose argument gives the number.
	number := source(c.Statement, e)
	for i, a := range c.query.Args {
		if e.Op != parse.OpParam || e.Number != i+1 && a.Name != e.Text[1:] {
			continue
		}
		number = a.Value.Text
		if a.Value.Kind == juno.Integer {
			number = fmt.Sprint(a.Value.Integer)
		}
	}
	if c.offset, err = strconv.Atoi(number); err != nil || c.offset < 0 {
		return nil, undecided("a computed OFFSET")
	}
	return edits, nil
}

// columnOf returns the result column that a term of ORDER BY names or numbers, or -1. It must agree
// with findOutput in package resolve. A column's number must not be copied into the results, where
// it would be a constant.
func (c *candidates) columnOf(e *parse.Expr, columns []juno.Column) int {
	if e.Op == parse.OpCollate && c.Profile.LooseNames {
		e = e.Args[0]
	}
	number := e
	for number.Op == parse.OpUnary && (number.Text == "+" || number.Text == "-") {
		number = number.Args[0]
	}
	if n, _ := strconv.Atoi(number.Text); number.Op == parse.OpInteger && n <= len(columns) {
		return n - 1
	}
	return slices.IndexFunc(columns, func(column juno.Column) bool {
		return isName(c.Statement, e, column.Name)
	})
}

// open starts the query. In Juno's dialect, a name in ORDER BY may be an alias, which a result
// cannot use. The ledger's error points at each such name; open then replaces it by the alias's
// expression, and tries again.
func (c *candidates) open(run Runner) (juno.Rows, error) {
	const undefinedColumn = "42703"
	for range len(c.Text) { // a bound above the number of names
		rows, err := run(c.query)
		e, refused := errors.AsType[*juno.QueryError](err)
		if !refused || e.Code != undefinedColumn || e.Offset < 0 || c.added == 0 {
			return rows, err
		}
		name := parse.NewLexer(c.query.Text, e.Offset, c.Profile).Next()
		results := flatten(c.Query).Body.Select.Results
		i := slices.IndexFunc(results, func(r parse.Result) bool {
			return r.Alias != nil && strings.EqualFold(r.Alias.Text, name.Text)
		})
		if i < 0 {
			break
		}
		c.query.Text = apply(c.query.Text,
			edit{name.Start, name.End, "(" + source(c.Statement, results[i].Expr) + ")"})
	}
	return nil, undecided("an ORDER BY whose keys are not selected")
}

// sortKey returns a text that is the same for tied candidates.
func (c *candidates) sortKey(row []juno.Value) string {
	var b []byte
	for _, v := range row[len(row)-c.added:] {
		b = AppendValue(b, v)
	}
	for _, i := range c.shown {
		b = AppendValue(b, row[i])
	}
	return string(b)
}
