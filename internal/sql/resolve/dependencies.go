package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file derives the functional dependencies of a FROM clause: which rows and columns can have
// only one value once others have. repeated_rows.go uses them to find joins that repeat a row.

// fact numbers a statement of the form "this column has one value", or "this table has one row".
type fact int

// dependency says that some facts imply others. For example, log_index and entry of journal imply
// its row.
type dependency struct{ needs, gives []fact }

// occurrence is one use of a table or a subquery. For example, a WITH query over transfers that is
// read twice gives two occurrences of itself, and two of transfers.
type occurrence struct {
	source *tree.Source
	// row is the fact that the occurrence has one row. The facts of its columns follow it.
	row fact
	// parts are the occurrences whose rows a subquery passes on. A subquery that merges rows, as
	// GROUP BY does, has none.
	parts []*occurrence
	// isUnion is set for a UNION ALL, each of whose rows comes from only one of its parts.
	isUnion bool
	// keys are the sets of facts that identify a row, if the occurrence has no parts.
	keys [][]fact
	// checked is set if all the keys are known, so that a join without one can repeat rows. It is
	// false for the user's own rows, which come from VALUES or a file.
	checked bool
	// amounts lists for each column the occurrences whose amounts it is computed from.
	amounts [][]*occurrence
}

func (o *occurrence) column(i int) fact { return o.row + 1 + fact(i) }

// named returns the facts of the columns that have the given names.
func (o *occurrence) named(names ...string) (all []fact) {
	for i, c := range o.source.Columns {
		if slices.Contains(names, c.Name) {
			all = append(all, o.column(i))
		}
	}
	return all
}

// dependencies holds what is known of one FROM clause, including its subqueries.
type dependencies struct {
	r     *resolver
	facts int
	rules []dependency
	// current has the latest occurrence of each source. A source that it lacks belongs to an outer
	// query, whose columns have one value.
	current map[*tree.Source]*occurrence
	// currencies has the columns named currency of the ledger's tables.
	currencies []fact
	// equated has the columns that a condition equates with something.
	equated map[fact]bool
	// work counts the steps for the whole statement; see dependencyWorkMax.
	work *int
}

// dependencyWorkMax bounds the steps that a statement's dependencies may take, and with that their
// memory. A statement that needs more is valid, and gets a warning.
const dependencyWorkMax = 1 << 20

// spend counts n steps, and reports whether the work may go on.
func (d *dependencies) spend(n int) bool {
	d.r.step(-1, n)
	*d.work += n
	return *d.work <= dependencyWorkMax
}

func (d *dependencies) add(needs []fact, gives ...fact) {
	const factBytes, ruleBytes = 8, 96
	if d.spend(1 + len(needs) + len(gives)) {
		check(d.r.Keep(ruleBytes + factBytes*(len(needs)+len(gives))))
		d.rules = append(d.rules, dependency{needs, gives})
	}
}

// closure returns which facts follow from the given ones.
func (d *dependencies) closure(given []fact) []bool {
	known := make([]bool, d.facts)
	for _, f := range given {
		known[f] = true
	}
	isOpen := func(f fact) bool { return !known[f] }
	open := slices.Clone(d.rules)
	for before := -1; before != len(open) && d.spend(len(open)+d.facts/8); {
		before = len(open)
		open = slices.DeleteFunc(open, func(rule dependency) bool {
			if slices.ContainsFunc(rule.needs, isOpen) {
				return false
			}
			for _, f := range rule.gives {
				known[f] = true
			}
			return true
		})
	}
	return known
}

// selection adds the FROM and the WHERE of a SELECT, and returns the occurrences in its FROM.
func (d *dependencies) selection(s *tree.Select) []*occurrence {
	all, optional := d.from(s.From)
	// After an outer join, a test such as g.key IS NULL keeps only the rows that found no partner.
	for _, c := range conjuncts(nil, s.Where) {
		if c.Op != tree.OpCompare || c.Name != "IS" || !isNullConstant(c.Args[1]) {
			continue
		}
		if o, i := d.plainColumn(c.Args[0]); slices.Contains(optional, o) &&
			(o.source.Columns[i].NotNull || d.equated[o.column(i)]) {
			d.add(nil, o.row)
		}
	}
	d.condition(s.Where, nil)
	return all
}

func isNullConstant(e *tree.Expr) bool { return e.Op == tree.OpConst && e.Value.IsNull() }

// from adds an item of FROM. It returns its occurrences, and those among them that an outer join
// can fill with NULLs.
func (d *dependencies) from(s *tree.Source) (all, optional []*occurrence) {
	if s == nil || !d.spend(1) {
		return nil, nil
	}
	if s.Join == nil {
		return []*occurrence{d.occurrence(s)}, nil
	}
	left, optional := d.from(s.Join.Left)
	right, more := d.from(s.Join.Right)
	all, optional = slices.Concat(left, right), append(optional, more...)
	d.spend(len(all))
	var preserved []*occurrence
	switch s.Join.Kind {
	case "LEFT":
		preserved, optional = left, append(optional, right...)
	case "RIGHT":
		preserved, optional = right, append(optional, left...)
	case "FULL":
		preserved, optional = all, slices.Clone(all)
	}
	d.condition(s.Join.On, preserved)
	return all, optional
}

// condition adds what follows from a condition that all rows meet. The rows of the preserved
// occurrences stay even if they fail it, so comparing them with a constant proves nothing.
func (d *dependencies) condition(e *tree.Expr, preserved []*occurrence) {
	for _, c := range conjuncts(nil, e) {
		isEquation := c.Op == tree.OpCompare && (c.Name == "=" || c.Name == "IS") ||
			c.Op == tree.OpIn && len(c.Args) == 2
		if !isEquation {
			d.presumeLookup(c.Expr)
			continue
		}
		for side, operand := range c.Args {
			needs, _ := d.reads(c.Args[1-side])
			// A FULL JOIN merges two columns that are equal or NULL into a coalesce.
			columns := []*tree.Expr{operand}
			if operand.Op == tree.OpCoalesce {
				columns = operand.Args
			}
			for _, column := range columns {
				o, i := d.plainColumn(column)
				if o != nil && (len(needs) > 0 || !slices.Contains(preserved, o)) {
					d.add(needs, o.column(i))
					d.equated[o.column(i)] = true
				}
			}
		}
	}
}

// presumeLookup takes a condition such as amount BETWEEN v.low AND v.high to choose one of the
// user's own rows.
func (d *dependencies) presumeLookup(e *tree.Expr) {
	facts, read := d.reads(e)
	for _, o := range read {
		if o.checked || o.parts != nil {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(facts), func(f fact) bool {
			return f >= o.row && f < o.column(len(o.source.Columns))
		})
		if len(others) > 0 {
			d.add(others, o.row)
		}
	}
}

// plainColumn returns the column that an expression is, apart from conversions, or else nil.
func (d *dependencies) plainColumn(e *tree.Expr) (*occurrence, int) {
	for e.Op == tree.OpRelabel || len(e.Args) == 1 && isCallOf(e, e.Type.Name()) {
		e = e.Args[0]
	}
	if e.Op != tree.OpColumn {
		return nil, 0
	}
	return d.current[e.Source], e.Index
}

// reads returns the columns that some expressions read, and their occurrences. It leaves out the
// tables of the expressions' own subqueries.
func (d *dependencies) reads(list ...*tree.Expr) (facts []fact, read []*occurrence) {
	inner := map[*tree.Source]bool{}
	w := tree.Walker{Once: true, OnSource: func(s *tree.Source) { inner[s] = true }}
	w.OnExpr = func(e *tree.Expr) bool {
		if o := d.current[e.Source]; e.Op == tree.OpColumn && o != nil && !inner[e.Source] {
			facts = append(facts, o.column(e.Index))
			if !slices.Contains(read, o) {
				read = append(read, o)
			}
		}
		return d.spend(1 + len(read))
	}
	w.Exprs(list...)
	return facts, read
}

// amountsIn returns the occurrences whose amounts an expression is computed from. An amount that is
// only compared, as in CASE WHEN balance > 0 THEN 1 END, does not count.
func (d *dependencies) amountsIn(list ...*tree.Expr) (all []*occurrence) {
	w := tree.Walker{Once: true, OnQuery: func(*tree.Query) bool { return false }}
	w.OnExpr = func(e *tree.Expr) bool {
		if o := d.current[e.Source]; e.Op == tree.OpColumn && o != nil {
			for _, owner := range o.amounts[e.Index] {
				if d.spend(len(all)) && !slices.Contains(all, owner) {
					all = append(all, owner)
				}
			}
		}
		return d.spend(1) && e.Op != tree.OpCompare && e.Op != tree.OpIn && !isCallOf(e, "count")
	}
	w.Exprs(list...)
	return all
}

// newOccurrence returns an occurrence whose row determines its columns.
func (d *dependencies) newOccurrence(s *tree.Source) *occurrence {
	o := &occurrence{source: s, row: fact(d.facts), amounts: make([][]*occurrence, len(s.Columns))}
	d.facts += 1 + len(s.Columns)
	columns := make([]fact, len(s.Columns))
	for i := range columns {
		columns[i] = o.column(i)
	}
	d.add([]fact{o.row}, columns...)
	return o
}

// occurrence adds an item of FROM that is no join.
func (d *dependencies) occurrence(s *tree.Source) *occurrence {
	o := d.newOccurrence(s)
	// A lateral item has its own rows for each row of the earlier items that it reads.
	arguments := append([]*tree.Expr{s.AsOf, s.Call}, s.Args...)
	if s.Lateral {
		arguments = append(arguments, &tree.Expr{Op: tree.OpExists, Query: s.Query})
	}
	outer, earlier := d.reads(arguments...)
	switch {
	case s.Query != nil:
		d.query(o, s.Query)
	case s.CTE != nil && !s.CTE.Recursive:
		d.query(o, s.CTE.Query)
	case len(outer) > 0 && listsMembers(s):
		o.keys, o.checked = [][]fact{o.named("key")}, true
	case s.Table != nil:
		d.table(o)
	}
	for _, key := range o.keys {
		d.add(slices.Concat(key, outer), o.row)
	}
	if o.parts == nil {
		for _, e := range earlier {
			d.add([]fact{o.row}, e.row)
		}
	}
	// Nothing is known of the user's own rows, so any of their columns is presumed to be a key.
	for i := 0; i < len(s.Columns) && !o.checked && o.parts == nil; i++ {
		d.add([]fact{o.column(i)}, o.row)
	}
	d.current[s] = o
	return o
}

// listsMembers reports whether a source is a function such as json_each.
func listsMembers(s *tree.Source) bool {
	if s.Table != nil {
		return s.Table.Name == "json_each"
	}
	return s.Call != nil && s.Call.Op == tree.OpCall &&
		strings.Contains(s.Call.Func.Name, "_each")
}

// table adds the keys and the amounts of a table, if it is one of the ledger's own.
func (d *dependencies) table(o *occurrence) {
	t := schema.Ledger(o.source.Table.Name)
	if t == nil {
		return
	}
	for _, key := range schema.KeysOf(t.Name) {
		o.keys = append(o.keys, o.named(key...))
	}
	if owner, shared := schema.SharedBy(t.Name); owner != nil {
		d.add(o.named(owner...), o.named(shared...)...)
	}
	// A report such as account_statement has amounts and no key.
	hasAmounts := t.Flags&schema.Amounts != 0
	o.checked = o.keys != nil || hasAmounts
	d.currencies = append(d.currencies, o.named("currency")...)
	for i, c := range t.Columns {
		if hasAmounts && c.Type == types.Numeric || strings.HasSuffix(c.Name, "_minor") {
			o.amounts[i] = []*occurrence{o}
		}
	}
}

// query adds the query whose rows an occurrence has.
func (d *dependencies) query(o *occurrence, q *tree.Query) {
	switch {
	case q.Select != nil:
		d.subselect(o, q)
	case q.SetOp != nil:
		d.setOperation(o, q)
	}
	limit := q.Limit
	for limit != nil && limit.Op != tree.OpConst && len(limit.Args) == 1 {
		limit = limit.Args[0]
	}
	if len(q.Values) == 1 ||
		limit != nil && limit.Op == tree.OpConst && limit.Value.Int == 1 && !q.WithTies {
		d.add(nil, o.row)
	}
}

// subselect adds a SELECT in FROM.
func (d *dependencies) subselect(o *occurrence, q *tree.Query) {
	s := q.Select
	parts := d.selection(s)
	results := s.Results[:min(len(s.Results), len(o.amounts))]
	for i, e := range results {
		o.amounts[i] = d.amountsIn(e)
		d.result(o.column(i), e, o.row)
	}
	if !s.Grouped && !s.Distinct && s.DistinctOn == nil {
		d.passOn(o, parts)
		return
	}
	// keyOf returns the facts of some expressions, by the result columns where that is possible.
	keyOf := func(list []*tree.Expr) (key []fact) {
		for _, e := range list {
			if i := d.r.position(results, e); i >= 0 {
				key = append(key, o.column(i))
				continue
			}
			d.facts++
			key = append(key, fact(d.facts-1))
			d.result(fact(d.facts-1), e, o.row)
		}
		return key
	}
	if s.Grouped {
		o.keys = append(o.keys, keyOf(s.GroupBy))
	}
	if s.DistinctOn != nil {
		o.keys = append(o.keys, keyOf(s.DistinctOn))
	}
	if s.Distinct {
		o.keys = append(o.keys, o.visibleColumns())
	}
	// The keys of grouping sets can be NULL in several rows, and so are not checked.
	o.merge(s.Sets == nil && slices.ContainsFunc(parts, isChecked))
}

func isChecked(o *occurrence) bool { return o.checked }

func (o *occurrence) visibleColumns() (all []fact) {
	for i, c := range o.source.Columns {
		if !c.Hidden {
			all = append(all, o.column(i))
		}
	}
	return all
}

// merge completes a subquery that merges rows. Its amounts then belong to its own rows.
func (o *occurrence) merge(checked bool) {
	o.checked = checked
	for i, owners := range o.amounts {
		if owners != nil {
			o.amounts[i] = []*occurrence{o}
		}
	}
}

// passOn completes a subquery that has one row for each combination of the rows of its parts.
func (d *dependencies) passOn(o *occurrence, parts []*occurrence) {
	var rows []fact
	for _, part := range parts {
		rows = append(rows, part.row)
	}
	d.add(rows, o.row)
	d.add([]fact{o.row}, rows...)
	o.parts, o.checked = parts, slices.ContainsFunc(parts, isChecked)
}

// result ties a column of a subquery to the expression that fills it. row is the subquery's row.
func (d *dependencies) result(column fact, e *tree.Expr, row fact) {
	if o, i := d.plainColumn(e); o != nil {
		d.add([]fact{column}, o.column(i))
	}
	if isCallOf(e, "row_number") && e.Window != nil {
		partition, _ := d.reads(e.Window.Partition...)
		d.add(append(partition, column), row)
	}
	readsOtherRows := false
	w := tree.Walker{Once: true, OnQuery: func(*tree.Query) bool { return false }}
	w.OnExpr = func(part *tree.Expr) bool {
		readsOtherRows = readsOtherRows || part.Aggregate != nil || part.Window != nil ||
			part.Op == tree.OpGroupKey
		return d.spend(1)
	}
	w.Exprs(e)
	if !readsOtherRows {
		needs, _ := d.reads(e)
		d.add(needs, column)
	}
}

// setOperation adds a UNION, an INTERSECT or an EXCEPT. The operands of a UNION ALL are presumed to
// have different rows.
func (d *dependencies) setOperation(o *occurrence, q *tree.Query) {
	queries := []*tree.Query{q.SetOp.Left}
	if q.SetOp.Op == "UNION" {
		queries = append(queries, q.SetOp.Right)
	}
	var operands []*occurrence
	for _, operand := range queries {
		if !d.spend(1) {
			return
		}
		operands = append(operands,
			d.occurrence(&tree.Source{Query: operand, Columns: o.source.Columns}))
	}
	for i := range o.amounts {
		var columns []fact
		for _, operand := range operands {
			columns = append(columns, operand.column(i))
			o.amounts[i] = append(o.amounts[i], operand.amounts[i]...)
		}
		// An operand without an amount in this column, such as SELECT 0, has nothing to repeat.
		for _, operand := range operands {
			if o.amounts[i] != nil && operand.amounts[i] == nil {
				o.amounts[i] = append(o.amounts[i], operand)
			}
		}
		d.spend(len(o.amounts[i]))
		d.add([]fact{o.column(i)}, columns...)
		d.add(columns, o.column(i))
	}
	if q.SetOp.All {
		d.passOn(o, operands)
		o.isUnion = true
		return
	}
	o.keys = [][]fact{o.visibleColumns()}
	o.merge(slices.ContainsFunc(operands, isChecked))
}
