package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
)

// cteScope is a WITH clause.
type cteScope struct {
	outer     *cteScope
	scope     *scope // the scope around the query that has the clause
	recursive bool
	entries   []*cte
	resolved  []*tree.CTE // each WITH query after the ones that it reads
}

// cte is one WITH query, which is resolved when it is first needed.
type cte struct {
	def      *parse.CTE
	in       *cteScope
	tree     *tree.CTE
	relation *relation
	busy     bool // it is being resolved
	// assumed has the columns that the recursive term reads. That term is the right side of the
	// UNION in a recursive query. Its columns must have types before the whole query has been
	// resolved, so they are assumed, and checked afterwards.
	assumed *relation
	reads   int // the references to it in the recursive term
	parts   int // the parts of its query, with the WITH queries that it reads
}

// with resolves the WITH clause of q, and returns the scope of its names. ctes is the enclosing
// one.
func (r *resolver) with(q *parse.Query, outer *scope, ctes *cteScope) *cteScope {
	w := &cteScope{outer: ctes, scope: outer, recursive: q.Recursive}
	for _, def := range q.With {
		r.search(def.Name.Start, def.Name.Text, len(w.entries))
		for _, e := range w.entries {
			if r.sameName(e.def.Name.Text, def.Name.Text) {
				r.fail(stateDuplicateAlias, def.Name.Start, "",
					"WITH query name %.80q specified more than once", def.Name.Text)
			}
		}
		w.entries = append(w.entries, &cte{
			def: def, in: w, tree: &tree.CTE{Materialized: def.Materialized},
		})
	}
	for _, e := range w.entries {
		r.define(e)
	}
	return w
}

// findCTE returns the WITH query of a name, or nil. The innermost one wins if it is already
// resolved, or if its clause is RECURSIVE.
//
// One that is not resolved yet, such as a later one in the same clause, is only a fallback. A table
// of the ledger with that name hides it. In PostgreSQL's dialect an outer WITH query hides it too,
// and it is not used for a name that begins with pg_, which may belong to the catalog.
func (r *resolver) findCTE(w *cteScope, name parse.Ident) (unresolved *cte) {
	for ; w != nil; w = w.outer {
		r.search(name.Start, name.Text, len(w.entries))
		for _, e := range w.entries {
			switch {
			case !r.sameName(e.def.Name.Text, name.Text):
			case e.relation != nil, w.recursive:
				return e
			case schema.Ledger(strings.ToLower(name.Text)) != nil:
			case r.LooseNames:
				return e
			case unresolved == nil && !strings.HasPrefix(name.Text, "pg_"):
				unresolved = e
			}
		}
	}
	return unresolved
}

// define resolves a WITH query. With Profile.LooseTypes the recursive term may widen the types of
// the columns, and is resolved again until they no longer change.
func (r *resolver) define(e *cte) {
	if e.relation != nil {
		return
	}
	e.busy = true
	// A WITH query counts against the budget wherever it is read. So its parts are counted
	// separately here, and readCTE charges them for each reference.
	outside := r.expanded
	for e.relation == nil {
		r.expanded, e.reads = 0, 0
		rel := r.settled(r.query(e.def.Query, e.in.scope, e.in, e))
		if !e.tree.Recursive {
			e.relation = rel
			break
		}
		// changed is the first column that differs from what the recursive term assumed.
		changed := slices.IndexFunc(rel.outputs, func(o output) bool {
			a := e.assumed.outputs[o.Index]
			return a.Type != o.Type || a.null != o.null ||
				r.LooseTypes && (a.money != o.money || a.index != o.index ||
					a.printed.layout == "" && o.printed.layout != "")
		})
		switch {
		case changed < 0:
			e.relation = rel
		case !r.LooseTypes:
			r.fail(stateMismatch, e.def.Name.Start, "cast the output of the non-recursive term",
				"recursive query %.80q column %d has type %s in non-recursive term but "+
					"type %s overall",
				e.def.Name.Text, changed+1, e.assumed.outputs[changed].Type,
				rel.outputs[changed].Type)
		default:
			e.assume(r, rel)
		}
	}
	r.expanded, e.parts = outside, r.expanded
	e.busy, e.tree.Query = false, e.relation.query
	r.checkNames(len(e.relation.outputs), e.def.Columns, e.def.Name)
	e.in.resolved = append(e.in.resolved, e.tree)
	r.checkRecursion(e)
}

// assume sets the columns that the recursive term reads to the columns of a relation. That is the
// non-recursive term at first, and the whole query if its types have turned out wider.
func (e *cte) assume(r *resolver, rel *relation) {
	if rel.pending() {
		r.unifyAll(rel)
	}
	e.assumed = &relation{query: &tree.Query{}, recursive: true, assumes: e}
	for _, o := range rel.outputs {
		o.value = r.typed(o.value)
		e.assumed.outputs = append(e.assumed.outputs, o)
	}
	r.settled(e.assumed)
}

// checkRecursion refuses some of the forms of recursion that PostgreSQL refuses.
func (r *resolver) checkRecursion(e *cte) {
	if !e.tree.Recursive || r.LooseNames {
		return
	}
	q, name := e.tree.Query, e.def.Name
	if q.Order != nil || q.Limit != nil || q.Offset != nil {
		r.unsupported(name.Start, "end the recursion with WHERE",
			"ORDER BY, LIMIT or OFFSET in a recursive query")
	}
	if e.reads > 1 {
		r.fail(stateRecursion, name.Start, "",
			"recursive reference to query %.80q must not appear more than once", name.Text)
	}
	if sc := e.relation.right.scope; sc != nil && sc.calls.aggregates > 0 {
		r.fail(stateRecursion, name.Start, "",
			"aggregate functions are not allowed in a recursive query's recursive term")
	}
}

// readCTE resolves a reference to a WITH query.
func (r *resolver) readCTE(
	e *cte, s *parse.Source, name parse.Ident, sc *scope,
) (*tree.Source, *item) {
	if s.Call != nil || s.AsOf != nil {
		r.fail(stateWrongObject, name.Start,
			"write AS OF where "+name.Text+" reads a table, or SET juno.as_of for the session",
			"%s is no table of the ledger", name.Text)
	}
	rel := e.assumed
	// If e is being resolved, this is a reference to itself. That is valid only in the recursive
	// term, for which assumed is set.
	switch {
	case !e.busy:
		r.define(e)
		rel = e.relation
		r.expand(name.Start, e.parts)
	case rel == nil:
		r.fail(stateRecursion, name.Start, "", r.wording("circular reference: %.80s",
			"recursive reference to query %.80q must appear in the recursive term of a UNION"),
			name.Text)
	case sc.outer != e.in.scope && !r.LooseNames:
		r.fail(stateRecursion, name.Start, "",
			"recursive reference to query %.80q must not appear within a subquery", name.Text)
	default:
		e.tree.Recursive = true
		e.reads++
	}
	for s := e.in.scope; s != nil; s = s.outer {
		s.references++ // the WITH query may refer to their columns
	}
	source := &tree.Source{CTE: e.tree}
	it := r.derive(rel, source, sc, name.Start)
	it.name = name.Text
	r.files[source] = strings.HasPrefix(name.Text, parse.FilePrefix)
	for _, c := range it.columns {
		c.file = c.file || r.files[source]
	}
	r.rename(it, e.def.Columns, e.def.Name)
	return source, it
}
