package execute

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/tree"
)

// This file describes a plan for EXPLAIN. The steps are noted as they are compiled, from the last
// to the first, and are returned in reverse.

// line is a step of the plan.
type line struct {
	text   string
	actual *actual
}

// note adds a step to the plan that EXPLAIN shows.
func (c *compiler) note(a *actual, text string) {
	if c.plan.statement.Explain {
		c.lines = append(c.lines, line{strings.Repeat("  ", c.depth) + text, a})
	}
}

// nest indents the steps that are noted until end is called, and puts a heading above them.
func (c *compiler) nest(a *actual, heading string) (end func()) {
	c.depth++
	return func() {
		c.depth--
		c.note(a, heading)
	}
}

// noted wraps an operator, so that EXPLAIN shows and measures it as a step.
func (c *compiler) noted(text string, operator producer) producer {
	if !c.plan.statement.Explain {
		return operator
	}
	return func(next step) step {
		a := c.newActual()
		c.note(a, text)
		return a.timing(operator(a.counting(next)))
	}
}

// nestQuery is like nest, for a subquery that compiler.inner compiles.
func (c *compiler) nestQuery(q *tree.Query, heading string) (end func()) {
	a := c.newActual()
	if a != nil {
		c.actuals[q] = a
	}
	return c.nest(a, heading)
}

// explanation compiles a query, and returns a step that puts each line of its plan into column and
// calls next. Under EXPLAIN ANALYZE the step first runs the query, and discards its rows.
func (c *compiler) explanation(q *tree.Query, out []*value, column *value, next step) step {
	c.actuals = map[*tree.Query]*actual{}
	total := c.newActual()
	run := total.timing(c.query(q, out, pushdown{}, total.counting(func() bool { return true })))
	return func() bool {
		if total != nil {
			run()
			c.lines = slices.Insert(c.lines, 0, line{"RESULT", total})
		}
		for _, l := range slices.Backward(c.lines) {
			*column = text(l.text + l.actual.String())
			next()
		}
		return true
	}
}

func nameOf(s *tree.Source) string {
	switch {
	case s.Alias != "":
		return s.Alias
	case s.Table != nil:
		return s.Table.Name
	}
	return "subquery"
}

// operatorNames has the spelling of the operators of bounds that are not shown as their byte,
// except EitherEquals.
var operatorNames = map[byte]string{
	AtMost: "<=", AtLeast: ">=", HasPrefix: "^@", NotNull: " IS NOT NULL", HasTag: "=",
}

// noteScan describes a scan by the bounds that narrow it.
func (c *compiler) noteScan(a *actual, s *scan) {
	if !c.plan.statement.Explain {
		return
	}
	var details []string
	t := s.side
	for _, b := range slices.Concat(s.varying, s.bounds) {
		name, operator := t.source.Columns[b.Column].Name, string(b.Operator)
		if b.Operator == EitherEquals {
			name, operator = "source|target", "="
		}
		if b.Operator == HasTag {
			name += "->>'" + b.Key + "'"
		}
		details = append(details, name+cmp.Or(operatorNames[b.Operator], operator))
	}
	if t.limit != nil {
		details = append(details, "limit")
	}
	if t.descending {
		details = append(details, "backward")
	}
	if t.table.Omits != nil {
		details = append(details, t.table.Omits(s.columns)...)
	}
	words := []string{"SCAN", nameOf(t.source)}
	if details != nil {
		words = append(words, "("+strings.Join(details, " ")+")")
	}
	c.note(a, strings.Join(words, " "))
}
