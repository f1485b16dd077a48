package dialect

// setFunctions return several rows. After SELECT each makes rows, all of them in step: where one
// has no more, there is NULL.
var setFunctions = wordSet("unnest generate_subscripts generate_series _pg_expandarray")

// checkSet refuses a call of such a function with fewer arguments than it has.
func (e *expr) checkSet() {
	name, least := e.call.name.text, 1
	if name == "generate_series" {
		least = 2
	}
	if setFunctions[name] && len(e.args) < least {
		fail(StateNoFunction, e.call.name.start, "", "function %s does not exist with %d arguments",
			name, len(e.args))
	}
}

// sets returns the calls of such functions after SELECT.
func (c *core) sets() []*expr {
	var sets []*expr
	var find func(e *expr)
	find = func(e *expr) {
		if e == nil {
			return
		}
		if e.op == opCall && setFunctions[e.call.name.text] {
			sets = append(sets, e)
			return
		}
		for _, a := range e.args {
			find(a)
		}
	}
	for _, r := range c.results {
		find(r.expr)
	}
	return sets
}

// unnested returns a call of unnest for each array of unnest(a, b, …), which in FROM has a column
// for each. It returns any other call alone.
func unnested(e *expr) []*expr {
	if e.op != opCall || e.call.name.text != "unnest" || len(e.args) < 2 {
		return []*expr{e}
	}
	calls := make([]*expr, len(e.args))
	for i, array := range e.args {
		call := *e
		call.args, call.kind = e.args[i:i+1], elementKind(array.kind)
		calls[i] = &call
	}
	return calls
}

// stepsOf writes a table with the numbers from 1 to the most rows that one of the functions has.
func (w *writer) stepsOf(sets []*expr) {
	w.raw("json_each(pg_steps(")
	for i, e := range sets {
		if i > 0 {
			w.raw(", ")
		}
		if e.call.name.text != "generate_series" {
			w.function("cardinality", e.args[0])
			continue
		}
		if len(e.args) < 2 || numberRank(e.args[0].kind) < 0 {
			refuse(e.start, "", "this generate_series is not supported")
		}
		w.function("pg_series", e.args...)
	}
	w.raw("))")
}

// setFunction writes the value that such a function has in the present row.
func (w *writer) setFunction(e *expr) {
	if w.steps == "" {
		refuse(e.start, "FROM "+e.call.name.text+"(…)", "%s is not supported here",
			e.call.name.text)
	}
	switch e.call.name.text {
	case "unnest":
		if len(e.args) > 1 {
			fail(StateNoFunction, e.start, "", "unnest takes several arrays only in FROM")
		}
		w.element(e.kind, func() { w.atStep(e.args[0]) })
	case "generate_subscripts":
		w.raw("iif(" + w.steps + ".value <= ")
		w.function("cardinality", e.args[0])
		w.raw(", " + w.steps + ".value - 1 + ")
		w.function("pg_first", e.args[0])
		w.raw(", NULL)")
	case "generate_series":
		w.raw("(")
		w.operand(e.args[0])
		w.raw(" + (" + w.steps + ".value - 1)")
		if len(e.args) > 2 {
			w.raw(" * ")
			w.operand(e.args[2])
		}
		w.raw(")")
	default: // a whole row, whose fields are asked for further out
		w.raw("pg_row(pg_element(")
		w.atStep(e.args[0])
		w.raw("), " + w.steps + ".value)")
	}
}

// computed sets how the columns of a function in FROM are written. SQLite has no table for it: each
// column is computed where it is named.
func computed(s *source) {
	name, _ := implied(s.call)
	alias := quoteName(s.item.name)
	columns, calls := s.item.columns, unnested(s.call)
	at := func(value func(w *writer)) func(w *writer) {
		return func(w *writer) {
			before := w.steps
			w.steps = alias
			value(w)
			w.steps = before
		}
	}
	switch {
	case name == "pg_get_keywords":
		return
	case name == "_pg_expandarray":
		array := s.call.args[0]
		columns[0].make = at(func(w *writer) {
			w.element(elementKind(array.kind), func() { w.atStep(array) })
		})
	case setFunctions[name]:
		for i, call := range calls {
			columns[i].make = at(func(w *writer) { w.setFunction(call) })
		}
	default:
		columns[0].make = func(w *writer) { w.operand(s.call) }
	}
	for i := len(calls); i < len(columns); i++ {
		columns[i].make = func(w *writer) { w.raw(alias + ".value") }
	}
}

// catalogFunctionSource writes a function in FROM: a table with as many rows as it has.
func (w *writer) catalogFunctionSource(s *source) {
	w.space()
	switch name, _ := implied(s.call); {
	case name == "pg_get_keywords":
		w.raw("juno_keywords")
	case setFunctions[name]:
		w.stepsOf(unnested(s.call))
	default:
		w.raw("(SELECT 1)")
	}
	w.raw(" AS " + quoteName(s.item.name))
}
