package sql

import (
	"regexp"
	"strings"

	"juno"
)

// planRows is the answer of EXPLAIN: how SQLite is going to read the tables, one step a line, with
// the steps of a subquery below it. Behind a table stand the conditions that narrow what is read of
// it; a table without any is read as a whole.
type planRows struct {
	*answer
	depth map[int64]int // of the steps so far, by their numbers
	row   []juno.Value
	last  []string // the steps that follow those of SQLite
}

func newPlanRows(a *answer) *planRows {
	p := &planRows{answer: a, depth: map[int64]int{}, row: make([]juno.Value, 1)}
	a.guard(func() error { p.last = a.columnSteps(); return nil })
	return p
}

// Columns implements juno.Rows.
func (p *planRows) Columns() []juno.Column {
	return []juno.Column{{Name: "plan", Kind: juno.Text}}
}

// Next implements juno.Rows.
func (p *planRows) Next() ([]juno.Value, bool) {
	row, more := p.answer.Next() // number, that of the step above, 0, text
	if !more && len(p.last) > 0 && p.err == nil && !p.closed {
		p.row[0], p.last = juno.TextValue(p.last[0]), p.last[1:]
		return p.row, true
	}
	if !more {
		return nil, false
	}
	depth, below := p.depth[row[1].Integer]
	if below {
		depth++
	}
	p.depth[row[0].Integer] = depth
	p.row[0] = juno.TextValue(strings.Repeat("  ", depth) + stepText(row[3].Text))
	return p.row, true
}

// virtualScan is how SQLite describes the scan of a table of ours: with the number and the name
// that bestIndex gave its plan.
var virtualScan = regexp.MustCompile(` VIRTUAL TABLE INDEX \d+:(.*)`)

// stepText names a step without what only SQLite knows of it.
func stepText(text string) string {
	at := virtualScan.FindStringSubmatchIndex(text)
	if at == nil {
		return text
	}
	if by := strings.TrimSpace(text[at[2]:at[3]]); by != "" {
		return text[:at[0]] + " (" + by + ")" + text[at[1]:]
	}
	return text[:at[0]] + text[at[1]:]
}
