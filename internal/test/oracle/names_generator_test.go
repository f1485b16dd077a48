package oracle

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// This file generates statements in which files, WITH queries, aliases and outer queries reuse the
// names of the ledger's columns. It knows SQL's rules for scopes.

// field is a column of a generated relation. Its type is "text", "int8", "numeric" or "date".
type field struct {
	name, typ string
	hidden    bool
}

// table is something that FROM can read. Its text is SQL without an alias.
type table struct {
	text   string
	fields []field
}

// level is one SELECT: the tables of its FROM by their aliases, and the aliases of its results.
type level struct {
	tables  []table
	aliases []field
}

// collision is a generated statement. A name that is written without its table has the nearest
// table in braces before it, as in {t1.}memo.
type collision struct {
	text string
	// implicit says that the statement also uses columns without naming them, through * or a
	// NATURAL JOIN. Only the other statements name hidden columns.
	implicit bool
}

var nearestTable = regexp.MustCompile(`\{(t\d+\.)\}`)

func (c collision) unqualified() string { return nearestTable.ReplaceAllString(c.text, "") }
func (c collision) qualified() string   { return nearestTable.ReplaceAllString(c.text, "$1") }

// collider draws one statement.
type collider struct {
	*rand.Rand
	ledger, files []table
	values        map[string][]string // literals that occur in the ledger's columns, by their names
	// focus are a few columns whose names the statement prefers, so that they collide often.
	focus    []field
	with     []table
	implicit bool // see collision
	tables   int  // how many aliases have been given
}

func choose[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

func (g *collider) one(options ...string) string { return choose(g.Rand, options) }

func (g *collider) statement() collision {
	g.implicit = g.IntN(3) == 0
	first := choose(g.Rand, g.ledger)
	for len(g.focus) < 3 {
		fields := g.nameable(first)
		if g.IntN(3) > 0 { // The last columns include the hidden ones.
			fields = fields[max(len(fields)-5, 0):]
		}
		g.focus = append(g.focus, choose(g.Rand, fields))
	}
	var definitions []string
	for i := range g.IntN(3) {
		t := g.derived(nil, 0)
		name := fmt.Sprintf("w%d", i)
		definitions = append(definitions, name+" AS "+t.text)
		g.with = append(g.with, table{name, t.fields})
	}
	text, _ := g.selection(nil, 2, g.one("text", "numeric", "int8", "date"), g.focus[0].typ)
	if definitions != nil {
		text = "WITH " + strings.Join(definitions, ", ") + " " + text
	}
	return collision{text, g.implicit}
}

func (g *collider) nameable(t table) []field {
	return slices.DeleteFunc(slices.Clone(t.fields),
		func(f field) bool { return f.hidden && g.implicit })
}

func has(fields []field, name string) bool {
	return slices.ContainsFunc(fields, func(f field) bool { return f.name == name })
}

// focused returns a table that probably has a name of the focus.
func (g *collider) focused(tables []table) (t table) {
	for range 6 {
		if t = choose(g.Rand, tables); has(t.fields, choose(g.Rand, g.focus).name) {
			break
		}
	}
	return t
}

func (g *collider) source(outer []*level, depth int) table {
	switch n := g.IntN(10); {
	case n < 2:
		return g.focused(g.files)
	case n < 4 && g.with != nil:
		return choose(g.Rand, g.with)
	case n < 6 && depth >= 0:
		return g.derived(outer, depth-1)
	}
	return g.focused(g.ledger)
}

// derived returns a query in parentheses.
func (g *collider) derived(outer []*level, depth int) table {
	switch n := g.IntN(4); {
	case n == 0:
		return g.constants()
	case n == 1 || !g.implicit:
		text, fields := g.selection(outer, depth, g.focus[0].typ, g.focus[1].typ)
		return table{"(" + text + ")", fields}
	}
	l := &level{}
	from := g.from(append(outer[:len(outer):len(outer)], l), depth)
	var fields []field
	for _, t := range l.tables {
		fields = append(fields, g.nameable(t)...)
	}
	text := "SELECT " + g.one("*", "*", "DISTINCT *") + " FROM " + from
	switch g.IntN(5) {
	case 0:
		text += g.one(" UNION ", " UNION ALL ", " INTERSECT ") + text
	case 1:
		extra := choose(g.Rand, g.focus)
		text = "SELECT *, " + g.literal(extra) + " AS " + extra.name + " FROM " + from
		fields = append(fields, field{name: extra.name, typ: extra.typ})
	}
	return table{"(" + text + ")", fields}
}

// constants returns rows with the names of the focus. A few types differ from the ledger's.
func (g *collider) constants() (t table) {
	for _, f := range g.focus {
		if f.hidden = false; g.IntN(12) == 0 {
			f.typ = g.one("text", "date", "numeric")
		}
		if !has(t.fields, f.name) && (t.fields == nil || g.IntN(4) > 0) {
			t.fields = append(t.fields, f)
		}
	}
	rows := make([]string, 3)
	for i := range rows {
		var cells []string
		for _, f := range t.fields {
			cells = append(cells, g.literal(f)+" AS "+f.name)
		}
		rows[i] = "SELECT " + strings.Join(cells, ", ")
	}
	t.text = "(" + strings.Join(rows, " UNION ALL ") + ")"
	return t
}

var strangeValues = map[string]string{
	"text": "strange", "int8": "777", "numeric": "7.77", "date": "2020-02-02",
}

func (g *collider) literal(f field) string {
	text := strangeValues[f.typ]
	if known := g.values[f.name+" "+f.typ]; known != nil && g.IntN(4) > 0 {
		text = choose(g.Rand, known)
	}
	return "'" + text + "'::" + f.typ
}

// from fills the last level with one or two tables, and returns their FROM clause.
func (g *collider) from(levels []*level, depth int) string {
	l, outer := levels[len(levels)-1], levels[:len(levels)-1]
	add := func(t table) string {
		g.tables++
		alias := fmt.Sprintf("t%d", g.tables)
		l.tables = append(l.tables, table{alias, t.fields})
		return t.text + " " + alias
	}
	text := add(g.source(outer, depth))
	switch n := g.IntN(16); {
	case n == 0 && g.implicit:
		return text + " NATURAL JOIN " + add(g.source(outer, depth))
	case n == 1 && depth >= 0:
		return text + " CROSS JOIN LATERAL " + add(g.derived(levels, depth-1))
	case n < 6:
		text += g.one(" JOIN ", " JOIN ", " LEFT JOIN ") + add(g.source(outer, depth))
		name := choose(g.Rand, g.focus).name
		shows := func(t table) bool { return has(t.fields, name) && !hasHidden(t, name) }
		if n == 2 && shows(l.tables[0]) && shows(l.tables[1]) {
			return text + " USING (" + name + ")"
		}
		return text + " ON " + g.test(levels, -1)
	}
	return text
}

// selection returns a SELECT with results of the given types, and its columns.
func (g *collider) selection(outer []*level, depth int, types ...string) (string, []field) {
	l := &level{}
	levels := append(outer[:len(outer):len(outer)], l)
	from, grouped := g.from(levels, depth), g.IntN(6) == 0
	var results, positions []string
	var fields []field
	for i, typ := range types {
		text, f := g.column(levels, typ)
		switch {
		case grouped && i > 0:
			text, f.name = g.aggregate(levels, typ), ""
		case !grouped && depth > 0 && g.IntN(8) == 0:
			text, f.name = g.scalar(levels, depth-1, typ), ""
		}
		if f.name == "" || has(fields, f.name) || g.IntN(4) == 0 {
			if f.name = choose(g.Rand, g.focus).name; has(fields, f.name) {
				f.name = fmt.Sprintf("c%d", i)
			}
			text += " AS " + f.name
			l.aliases = append(l.aliases, field{name: f.name, typ: typ})
		}
		results, positions = append(results, text), append(positions, fmt.Sprint(i+1))
		fields = append(fields, field{name: f.name, typ: typ})
	}
	text := "SELECT " + strings.Join(results, ", ") + " FROM " + from
	if g.IntN(4) > 0 {
		text += " WHERE " + g.test(levels, depth)
	}
	switch {
	case grouped && (g.IntN(2) == 0 || g.meetsHidden(levels, fields[0].name)):
		text += " GROUP BY 1"
	case grouped:
		// The position keeps the statement valid if the name means a column and not the result.
		text += " GROUP BY " + fields[0].name + ", 1"
	case g.IntN(6) == 0:
		key, _ := g.column(levels, choose(g.Rand, g.focus).typ)
		key = g.one("coalesce("+key+") NULLS LAST", fields[0].name+" DESC NULLS LAST")
		text += " ORDER BY " + key + ", " + strings.Join(positions, " NULLS LAST, ") +
			" NULLS LAST LIMIT 3"
	}
	return text, fields
}

// scalar returns a subquery that has one value.
func (g *collider) scalar(outer []*level, depth int, typ string) string {
	levels := append(outer[:len(outer):len(outer)], &level{})
	from := g.from(levels, depth) + " WHERE " + g.test(levels, depth)
	if g.IntN(2) == 0 {
		return "(SELECT " + g.aggregate(levels, typ) + " FROM " + from + ")"
	}
	result, _ := g.column(levels, typ)
	return "(SELECT " + result + " FROM " + from + " ORDER BY 1 NULLS LAST LIMIT 1)"
}

// aggregate reads only the innermost level, because Juno accepts more aggregates of outer queries
// than PostgreSQL does.
func (g *collider) aggregate(levels []*level, typ string) string {
	text, _ := g.column(levels[len(levels)-1:], typ)
	return "max(" + text + ")"
}

// column returns a column of a type, or a literal if there is none. It prefers the innermost level
// and the names of the focus.
func (g *collider) column(levels []*level, typ string) (string, field) {
	for try := range 30 {
		l := levels[len(levels)-1]
		if g.IntN(4) == 0 {
			l = choose(g.Rand, levels)
		}
		t := choose(g.Rand, l.tables)
		fields := slices.DeleteFunc(g.nameable(t), func(f field) bool {
			return f.typ != typ || try < 3 && !has(g.focus, f.name)
		})
		if len(fields) == 0 {
			continue
		}
		f := choose(g.Rand, fields)
		// An ambiguous name usually fails on both sides, and so hides the rest of the statement.
		wantsAmbiguity := g.IntN(8) == 0
		if occurrences(f.name, t) > 1 && !wantsAmbiguity {
			continue
		}
		isAmbiguous := slices.ContainsFunc(levels,
			func(l *level) bool { return occurrences(f.name, l.tables...) > 1 })
		isOuter := l != levels[len(levels)-1]
		qualifies := (isAmbiguous && !wantsAmbiguity) || (isOuter && g.IntN(3) > 0) ||
			g.IntN(8) == 0
		if qualifies || g.meetsHidden(levels, f.name) {
			return t.text + "." + f.name, f
		}
		return g.nearest(levels, f.name) + f.name, f
	}
	return g.literal(field{typ: typ}), field{typ: typ}
}

// meetsHidden reports whether a name could mean a hidden column that PostgreSQL's copy lacks.
func (g *collider) meetsHidden(levels []*level, name string) bool {
	return g.implicit && slices.ContainsFunc(levels, func(l *level) bool {
		return slices.ContainsFunc(l.tables, func(t table) bool { return hasHidden(t, name) })
	})
}

func hasHidden(t table, name string) bool {
	return slices.ContainsFunc(t.fields, func(f field) bool { return f.name == name && f.hidden })
}

func occurrences(name string, tables ...table) (n int) {
	for _, t := range tables {
		for _, f := range t.fields {
			if f.name == name {
				n++
			}
		}
	}
	return n
}

// nearest returns the first table of the innermost level that has a name, in braces. It returns ""
// if an alias is nearer, because the dialects differ in whether that alias counts.
func (g *collider) nearest(levels []*level, name string) string {
	for _, l := range slices.Backward(levels) {
		for _, t := range l.tables {
			if has(t.fields, name) {
				return "{" + t.text + ".}"
			}
		}
		if has(l.aliases, name) {
			break
		}
	}
	return ""
}

// test returns a condition.
func (g *collider) test(levels []*level, depth int) string {
	typ := choose(g.Rand, g.focus).typ
	a, f := g.column(levels, typ)
	b, _ := g.column(levels, typ)
	n := g.IntN(12)
	if depth > 0 && g.IntN(2) == 0 {
		n = 12 + g.IntN(5)
	}
	switch n {
	case 0:
		return "(" + g.test(levels, depth-1) + g.one(" AND ", " OR ") + g.test(levels, -1) + ")"
	case 1, 2:
		return a + g.one(" = ", " <> ", " > ") + g.literal(f)
	case 3:
		return a + g.one(" IS NULL", " IS NOT NULL")
	case 4:
		return "lower(" + a + "::text) " + g.one("=", "LIKE") + " lower(" + b + "::text)"
	case 5:
		return "(" + a + ", 1) = (" + b + ", 1)"
	case 6:
		return a + " IN (" + b + ", " + g.literal(f) + ")"
	case 12, 13:
		inner, _ := g.selection(levels, depth-1, typ)
		return a + g.one(" IN (", " NOT IN (") + inner + ")"
	case 14:
		other := choose(g.Rand, g.focus).typ
		b, _ = g.column(levels, other)
		inner, _ := g.selection(levels, depth-1, typ, other)
		return "(" + a + ", " + b + ") IN (" + inner + ")"
	case 15:
		inner, _ := g.selection(levels, depth-1, typ)
		return g.one("EXISTS (", "NOT EXISTS (") + inner + ")"
	case 16:
		return a + " = " + g.scalar(levels, depth-1, typ)
	}
	return a + g.one(" = ", " = ", " <> ", " < ", " IS NOT DISTINCT FROM ") + b
}
