package emit

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// groupingSets writes ROLLUP, CUBE and GROUPING SETS as one GROUP BY. Each input row is joined with
// the number of each set, and a key is NULL in the sets that lack it. An empty set has a group even
// without input: a left join gives it a row, which the aggregates filter out.
type groupingSets struct {
	sets           [][]int
	numbers, input string // aliases
	serial         int
	inputFrom      string   // FROM and WHERE
	columns        []string // of the input: 1, the keys, and whatever else is read
	places         map[string]int
}

// beginSets makes the sources of a SELECT the input of its grouping sets, and returns its GROUP BY.
func (w *writer) beginSets(s *tree.Select, from string) string {
	g := &groupingSets{
		sets: s.Sets, inputFrom: from, places: map[string]int{},
		columns: append([]string{"1"}, w.exprs(s.GroupBy)...),
	}
	g.numbers, g.input = w.alias("grouping sets"), w.alias("input")
	g.serial = w.serial
	w.readThrough(s.From, g)
	w.sets, w.filter = g, g.input+".c1"
	text := " GROUP BY " + g.numbers + ".column1"
	for i, key := range s.GroupBy {
		text += ", " + w.term(&tree.Expr{Op: tree.OpGroupKey, Type: key.Type, Index: i})
	}
	return text
}

func (w *writer) readThrough(s *tree.Source, g *groupingSets) {
	switch {
	case s == nil:
	case s.Join != nil:
		w.readThrough(s.Join.Left, g)
		w.readThrough(s.Join.Right, g)
	default:
		w.sources[s].input = g
	}
}

// column returns the column of the input that has a value.
func (g *groupingSets) column(text string) string {
	at, ok := g.places[text]
	if !ok {
		at = len(g.columns)
		g.places[text], g.columns = at, append(g.columns, text)
	}
	return g.input + "." + columnName(at)
}

// in writes the condition that a row belongs to one of some sets.
func (g *groupingSets) in(chosen func(set []int) bool) string {
	var numbers []string
	for n, set := range g.sets {
		if chosen(set) {
			numbers = append(numbers, itoa(n))
		}
	}
	return "(" + g.numbers + ".column1 IN (" + commas(numbers) + "))"
}

// from writes FROM and WHERE, once all columns of the input are known.
func (g *groupingSets) from() string {
	rows := make([]string, len(g.sets))
	for n := range rows {
		rows[n] = "(" + itoa(n) + ")"
	}
	return " FROM (VALUES " + commas(rows) + ") AS " + g.numbers + " LEFT JOIN (SELECT " +
		named(slices.Clone(g.columns)) + g.inputFrom + barrier + ") AS " + g.input + " WHERE " +
		g.input + ".c1 OR " + g.in(func(set []int) bool { return len(set) == 0 })
}

// hasKey writes the condition that the grouping set of a row has a key.
func (w *writer) hasKey(key *tree.Expr) string {
	if w.sets == nil || key.Op != tree.OpGroupKey {
		fail(key.Offset, types.Unsupported("a grouping expression in this place"))
	}
	w.oldest = min(w.oldest, w.sets.serial)
	w.work += len(w.sets.sets)
	return w.spend(w.sets.in(func(set []int) bool { return slices.Contains(set, key.Index) }))
}

func (w *writer) groupKey(e *tree.Expr) string {
	has := w.hasKey(e)
	return "CASE WHEN " + has + " THEN " + w.sets.input + "." + columnName(e.Index+1) + " END"
}

func (w *writer) grouping(e *tree.Expr) string {
	bits := make([]string, len(e.Args))
	for i, key := range e.Args {
		bits[i] = "((NOT " + w.hasKey(key) + ") << " + itoa(len(bits)-1-i) + ")"
	}
	return chain(bits, " | ", "0")
}
