package dialect

import "strings"

// source writes a table of a FROM clause, or a join.
func (w *writer) source(s *source) {
	if s.join != "" {
		w.source(s.left)
		w.raw(" " + s.join)
		if s.right.join != "" {
			w.raw(" (")
			w.source(s.right)
			w.raw(")")
		} else {
			w.source(s.right)
		}
		w.clause(" ON ", s.on)
		if s.using != nil {
			w.raw(" USING")
			w.names(s.using)
		}
		return
	}
	switch {
	case s.columns != nil && s.call == nil:
		w.renamed(s)
	case s.query != nil:
		if s.lateral && !w.catalog {
			refuse(s.start, "a subquery in SELECT, or a window function",
				"LATERAL before a query is not supported")
		}
		w.word(s.start, "(")
		w.query(s.query)
		w.raw(")")
	case s.call != nil && s.asOf != nil && (w.catalog || s.call.op != opCall ||
		s.call.call.name.text == "generate_series"):
		refuse(s.start, "", "this function takes no AS OF")
	case s.call != nil && w.catalog:
		w.catalogFunctionSource(s)
		return
	case s.call != nil:
		w.tableFunction(s)
	default:
		w.space()
		w.table(s)
	}
	if s.alias != nil {
		w.raw(" AS ")
		w.name(*s.alias)
	}
}

// renamed writes a table whose columns get other names: SQLite knows them for WITH alone.
func (w *writer) renamed(s *source) {
	w.word(s.start, "(WITH ")
	w.name(*s.alias)
	w.names(s.columns)
	w.raw(" AS (")
	switch {
	case s.query != nil:
		w.query(s.query)
	default:
		w.raw("SELECT * FROM")
		inner := *s
		inner.alias, inner.columns = nil, nil
		w.source(&inner)
	}
	w.raw(") SELECT * FROM ")
	w.name(*s.alias)
	w.raw(")")
}

// table writes a table without its alias.
func (w *writer) table(s *source) {
	if w.catalog {
		w.mark(s.start)
		name := s.table.text
		if s.schema == "information_schema" {
			name = s.schema + "." + name
		}
		w.raw(quoteName(name))
		if s.alias == nil && name != s.table.text {
			w.raw(" AS " + quoteName(s.table.text))
		}
		return
	}
	w.ledgerTable(s)
	w.asOf(s)
}

// asOf writes the moment at which a table or a function is read, if it has one.
func (w *writer) asOf(s *source) {
	if s.asOf == nil {
		return
	}
	w.raw(" " + s.asOf.words + " ")
	w.operand(s.asOf.moment)
}

// ledgerTable writes the name of a table of the ledger. Those of a module of contracts have its
// name in front of theirs.
func (w *writer) ledgerTable(s *source) {
	w.space()
	w.mark(s.start)
	if s.schema != "" && s.schema != "public" {
		w.raw(quoteName(s.schema) + ".")
	}
	w.raw(quoteName(s.table.text))
}

// tableFunction writes a function that stands for a table.
func (w *writer) tableFunction(s *source) {
	if s.ordinal {
		refuse(s.start, "row_number() OVER ()", "WITH ORDINALITY is not supported")
	}
	w.space()
	if s.call.op == opCall && s.call.call.name.text == "generate_series" && !w.catalog {
		name := "generate_series"
		if s.alias != nil {
			name = s.alias.text
		}
		if strings.HasPrefix(s.call.kind, "timestamp") {
			w.timeSeries(s.call, name)
			return
		}
		w.raw("(SELECT value AS " + quoteName(name) + " FROM ")
		w.expr(s.call)
		w.raw(")")
		if s.alias == nil {
			w.raw(" AS generate_series")
		}
		return
	}
	w.expr(s.call)
	w.asOf(s)
}

// asksCatalog reports whether a query is about the catalog or the session. A query that asks the
// ledger, too, is refused.
func asksCatalog(q *query) bool {
	ledger, catalog, names := (*source)(nil), -1, map[string]bool{}
	what := ""
	about := func(at int, name string) {
		if catalog < 0 {
			catalog, what = at, name
		}
	}
	w := walker{}
	w.query = func(q *query) {
		for _, c := range q.with {
			names[c.name.text] = true
		}
	}
	w.source = func(s *source) {
		if s.table == nil || s.schema == "" && names[s.table.text] {
			return
		}
		if isCatalogTable(s) {
			about(s.start, s.table.text)
		} else if ledger == nil {
			ledger = s
		}
	}
	var list *expr // the array of an ANY, which the ledger takes, too
	w.expr = func(e *expr) {
		if e.op == opAny && len(e.args) > 1 {
			list = e.args[1]
		}
		if aboutSession(e) && e != list {
			name, _ := implied(e)
			about(e.start, name)
		}
	}
	w.walkQuery(q)
	if catalog >= 0 && ledger != nil {
		refuse(catalog, "ask for one after the other",
			"%.60s belongs to the catalog, and cannot stand in a query of %.60s", what,
			ledger.table.text)
	}
	return catalog >= 0
}

func isCatalogTable(s *source) bool {
	switch s.schema {
	case "pg_catalog", "information_schema":
		return true
	case "", "public":
		return strings.HasPrefix(s.table.text, "pg_")
	}
	return false
}

// aboutSession reports whether an expression can be answered by the catalog alone.
func aboutSession(e *expr) bool {
	switch e.op {
	case opCall:
		name := e.call.name.text
		return strings.HasPrefix(name, "pg_") || strings.HasPrefix(name, "has_") ||
			strings.HasPrefix(name, "inet_") || strings.HasPrefix(name, "_pg_") ||
			ledgerKinds[name] == "" && catalogFunctions()[name].kind != "" && !sharedFunctions[name]
	case opWord:
		return !strings.Contains(e.text, "time") && e.text != "current_date"
	case opCast:
		return strings.HasPrefix(e.typ.name, "reg")
	case opArray, opElement, opField:
		return true
	}
	return false
}

// sharedFunctions are functions of the catalog that the ledger has, too.
var sharedFunctions = wordSet(`sum format age generate_series regexp_replace translate json_agg
	jsonb_agg`)
