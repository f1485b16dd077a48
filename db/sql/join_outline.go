package sql

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/emit"
	"juno/internal/sql/tree"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// outline is what SQLite's plan says about the order of a statement's rows: its nested loops and
// its sorts.
type outline []*nest

// nest has the loops of one SELECT, from the outermost, and then its sorts.
type nest struct {
	loops   []loop
	depth   int
	repeats bool  // it runs for each row of another
	whole   *nest // of which it is a part, in the result of runsOf
}

// loop reads one source, or sorts.
type loop struct {
	// path has the names of the subqueries around the source, and then its own. A sort has none.
	path []string
	// logCost is ten times the binary logarithm of SQLite's estimate.
	logCost int
	// automatic are the columns of an index that SQLite builds.
	automatic []int
	scanFacts
}

// scanFacts describe how a loop reads its source.
type scanFacts struct {
	// order is all that keeps the rows from coming in the source's own order.
	order string
	text  string // of all conditions
	// keys counts the equalities that it seeks, and lookups the conditions that have an index.
	keys, lookups int
	bounds        int    // of the log
	used          uint64 // the columns that SQLite reads
}

const backwardOrder, nameOrder = " backward", " of one name"

// facts describes the plan of a scan for an outline.
func (p *planner) facts(tls *libc.TLS, words uintptr) scanFacts {
	f, hashes := scanFacts{text: p.text.String(), used: p.info.FcolUsed}, true
	for i := range int(p.info.FnConstraint) {
		n := element[lite.Tsqlite3_index_constraint_usage](p.info.FaConstraintUsage, i).FargvIndex
		if n == 0 {
			continue
		}
		c := p.plan.conditions[n-1]
		if lite.Xsqlite3_vtab_in(tls, words, int32(i), -1) != 0 {
			f.order += fmt.Sprint(" by ", c.column)
		}
		if p.bound.reorders && c.isKey() && c.push == pushName {
			f.order += nameOrder
		}
		if c.push == pushIndex || c.push == pushTime {
			f.bounds++
		}
		switch {
		case c.isKey() && (c.push.isUnplanned() || c.push == pushCurrency || c.push == pushEntry):
			f.keys++
		case c.isKey():
			f.keys, f.lookups = f.keys+1, f.lookups+1
		case !c.canVary() && strings.IndexByte("<>lg", c.op) >= 0:
			hashes = hashes && constantOf(tls, words, i) != 0
		}
	}
	if !hashes {
		f.keys = f.lookups
	}
	if p.low && p.high {
		f.lookups++
	}
	if p.plan.backward {
		f.order += backwardOrder
	}
	return f
}

// outliner makes the outlines of a statement and its parts, in which a source has the same name.
type outliner struct {
	conn      *conn
	statement *tree.Statement
	names     map[*tree.Source]string
}

// oneRow is the name of the sources with one row, whose place among the loops does not matter.
const oneRow = "one"

func newOutliner(c *conn, s *tree.Statement) *outliner {
	o := &outliner{c, s, map[*tree.Source]string{}}
	w := tree.Walker{Once: true, OnSource: func(s *tree.Source) { o.names[s] = itoa(len(o.names)) }}
	w.Query(s.Query)
	for _, cte := range partsOf(s.Query).ctes {
		if cte.Recursive {
			for _, reader := range partsOf(cte.Query).readers[cte] {
				o.names[reader] = oneRow
			}
		}
	}
	return o
}

var errOtherPlan = errors.New("sql: SQLite chooses another plan")

// of returns the outline of a query.
func (o *outliner) of(q *tree.Query) (outline, error) {
	plain, err := o.explain(q, nil)
	if err != nil {
		return nil, err
	}
	// The plan does not say for which of its readers it shows a WITH query that it has merged.
	merged := map[*tree.Source]bool{}
	for cte, readers := range partsOf(q).readers { // order: a set
		for _, s := range readers {
			if !cte.Recursive && plain.runsOf(o.names[s]) == nil {
				merged[s] = true
			}
		}
	}
	if len(merged) == 0 {
		return plain, nil
	}
	inlined, err := o.explain(q, merged)
	if err == nil && !inlined.within(plain, bySource) {
		err = errOtherPlan
	}
	return inlined, err
}

func (o *outliner) explain(q *tree.Query, merged map[*tree.Source]bool) (outline, error) {
	c, s := o.conn, *o.statement
	s.Query, s.Explain = q, true
	_, remove := addHints(&s)
	program, err := emit.Outline(&s, o.names, merged)
	remove()
	if err != nil {
		return nil, err
	}
	if err := c.provide(program); err != nil {
		return nil, err
	}
	b := outlineBuilder{nests: map[int]*nest{0: {}}, unions: map[int]*loop{}}
	c.outlined = &b.scans
	p, _, err := c.prepareOnce(program.Text)
	c.outlined = nil
	if err != nil {
		return nil, err
	}
	defer lite.Xsqlite3_finalize(c.tls, p.handle)
	number := func(i int32) int { return int(lite.Xsqlite3_column_int64(c.tls, p.handle, i)) }
	for {
		if more, err := c.step(p); !more {
			return b.outline, err
		}
		detail := libc.GoString(lite.Xsqlite3_column_text(c.tls, p.handle, 3))
		b.add(number(0), number(1), number(2), detail)
	}
}

// outlineBuilder reads the rows of EXPLAIN QUERY PLAN.
type outlineBuilder struct {
	outline
	scans  []scanFacts   // by the numbers in those rows
	nests  map[int]*nest // beneath each row
	unions map[int]*loop // over the operands of an OR, for the rows beneath it
}

var (
	loopDetail      = regexp.MustCompile(`^(?:SCAN|SEARCH) /([^ _]*)(?:.*:#(\d+))?`)
	unionDetail     = regexp.MustCompile(`^(COMPOUND QUERY|LEFT-MOST|UNION ALL|MERGE|LEFT$|RIGHT$)`)
	automaticColumn = regexp.MustCompile(`(?:c(\d+))?=\?`)
)

func (b *outlineBuilder) add(id, parent, logCost int, detail string) {
	in := b.nests[parent]
	if in == nil {
		in = b.nests[0]
	}
	repeats := strings.HasPrefix(detail, "CORRELATED") || detail == "RECURSIVE STEP"
	b.nests[id] = &nest{depth: in.depth + 1, repeats: in.repeats || repeats}
	if unionDetail.MatchString(detail) { // SQLite nests the operands of a UNION ALL unevenly
		b.nests[id].depth--
	}
	l, isUnion := b.loopOf(detail), detail == "MULTI-INDEX OR"
	l.logCost = logCost
	switch union := b.unions[parent]; {
	case union != nil && l.path != nil:
		union.path, union.order = l.path, union.order+" or "+l.text
	case union != nil && (isUnion || strings.HasPrefix(detail, "INDEX")):
		b.unions[id] = union
	case l.path != nil && l.name() != oneRow, l.order != "", isUnion:
		if in.loops == nil {
			b.outline = append(b.outline, in)
		}
		in.loops = append(in.loops, l)
		if isUnion {
			b.unions[id] = &in.loops[len(in.loops)-1]
		}
	}
}

func (b *outlineBuilder) loopOf(detail string) (l loop) {
	match := loopDetail.FindStringSubmatch(detail)
	if match == nil {
		if strings.HasPrefix(detail, "USE TEMP B-TREE") {
			l.order = detail
		}
		return l
	}
	l.path = strings.Split(match[1], "/")
	if n, err := strconv.Atoi(match[2]); err == nil {
		l.scanFacts = b.scans[n]
	}
	for _, column := range automaticColumn.FindAllStringSubmatch(detail, -1) {
		n, _ := strconv.Atoi(column[1]) // 0 for a named column of a parenthesized join
		l.automatic, l.keys, l.lookups = append(l.automatic, n-1), l.keys+1, l.lookups+1
	}
	return l
}

func (l loop) name() string {
	if l.path == nil {
		return ""
	}
	return l.path[len(l.path)-1]
}

// bySource describes a loop apart from the subqueries that it is in.
func bySource(l loop) string { return fmt.Sprint(l.name(), l.automatic, l.order) }

// apartFrom returns a description of loops in which all those of a source are alike.
func apartFrom(name string) func(loop) string {
	return func(l loop) string {
		if i := slices.Index(l.path, name); i >= 0 {
			return fmt.Sprint(l.path[:i+1])
		}
		return fmt.Sprint(l.path, l.automatic, l.order)
	}
}

// within reports whether another outline has each nest of this one.
func (o outline) within(other outline, describe func(loop) string) bool {
	text := func(n *nest) string {
		var all []string
		for _, l := range n.loops {
			all = append(all, describe(l))
		}
		return strings.Join(slices.Compact(all), "\n")
	}
	known := map[string]bool{}
	for _, n := range other {
		known[text(n)] = true
	}
	return !slices.ContainsFunc(o, func(n *nest) bool { return !known[text(n)] })
}

// keeps reports whether an outline in which a source is stored has the order of the one before. The
// nests that read the source are compared by themselves too, because a nest inside it may look like
// one. They are counted, because SQLite may run a join once for each operand of a UNION ALL.
func (o outline) keeps(before outline, name string) bool {
	readers := func(of outline) (all outline) {
		for _, run := range of.runsOf(name) {
			all = append(all, run.whole)
		}
		return all
	}
	now, then, describe := readers(o), readers(before), apartFrom(name)
	return len(now) >= len(then) && now.within(then, describe) && o.within(before, describe)
}

// runsOf returns the loops that read a source, for each place where it is read. Those of a subquery
// that SQLite has merged into its parent are the outermost ones inside it.
func (o outline) runsOf(name string) (runs outline) {
	place, depths := apartFrom(name), map[string]int{}
	for _, n := range o {
		var run *nest
		for i, l := range n.loops {
			if !slices.Contains(l.path, name) {
				continue
			}
			if run == nil || place(run.loops[0]) != place(l) {
				run = &nest{depth: n.depth, repeats: n.repeats || i > 0, whole: n}
				runs = append(runs, run)
			}
			run.loops = append(run.loops, l)
			if depth, ok := depths[place(l)]; !ok || n.depth < depth {
				depths[place(l)] = n.depth
			}
		}
	}
	return slices.DeleteFunc(runs, func(run *nest) bool {
		return run.loops[0].name() != name && run.depth > depths[place(run.loops[0])]
	})
}

// total adds up the counts of the loops.
func (n *nest) total() (sum loop) {
	for _, l := range n.loops {
		sum.logCost, sum.bounds = sum.logCost+l.logCost, sum.bounds+l.bounds
		sum.keys, sum.lookups = sum.keys+l.keys, sum.lookups+l.lookups
		sum.automatic = append(sum.automatic, l.automatic...)
	}
	return sum
}
