package execute

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/tree"
)

// A plan is described from its last step to its first, as it is compiled.

// note adds a step to the plan that EXPLAIN shows.
func (c *compiler) note(words ...string) {
	if c.plan.statement.Explain {
		c.lines = append(c.lines, strings.Repeat("  ", c.depth)+strings.Join(words, " "))
	}
}

// nest indents the steps that are noted until the result is called, under a heading.
func (c *compiler) nest(heading string) (end func()) {
	c.depth++
	return func() {
		c.depth--
		c.note(heading)
	}
}

// explanation returns the steps as rows.
func (c *compiler) explanation(out *value, next step) step {
	return func() bool {
		for _, line := range slices.Backward(c.lines) {
			*out = text(line)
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

var operatorNames = map[byte]string{
	AtMost: "<=", AtLeast: ">=", HasPrefix: "^@", NotNull: " IS NOT NULL",
}

// noteScan describes a scan by the bounds that narrow it.
func (c *compiler) noteScan(s *scan) {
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
	c.note(words...)
}
