package emit

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// SQLite takes the collation of a comparison from a COLLATE anywhere inside its operands, even in
// the condition of a CASE, and otherwise from a column. So wherever values are compared, the
// collation is named again, unless SQLite is certain to find it: a plain comparison of a column is
// what the query planner handles best. The columns of every subquery have their right collation.

const (
	binary  = "BINARY"
	collate = " COLLATE "
	// ContractCollation orders the results of hopper(): numbers by value, then other texts.
	ContractCollation = "contract"
)

// Collation returns the name of the collation that orders a type by its Codec.Compare. The columns
// of tables must declare that of Numeric.
func Collation(t types.Type) string {
	if t == types.Numeric {
		return "exact"
	}
	return "type_" + itoa(int(t))
}

// collationOf returns the collation of a type, or "" if its values are no texts.
func (w *writer) collationOf(t types.Type) string {
	if c := w.env.Codec(t); c != nil && c.Compare != nil {
		if !slices.Contains(w.program.Collations, t) {
			w.program.Collations = append(w.program.Collations, t)
		}
		return Collation(t)
	}
	if t != types.Numeric && t.Category() == 'N' || t == types.Bool || t == types.Bytea ||
		t == types.Time {
		return ""
	}
	return binary
}

// compared writes operands of one type, so that the first has the collation that they compare by.
func (w *writer) compared(operands ...*tree.Expr) []string {
	texts := w.exprs(operands)
	want := w.collationOf(operands[0].Type)
	if want == "" || len(operands) == 2 && texts[1] == "NULL" {
		return texts
	}
	certain := !w.collates && (want == binary || isAmountColumn(operands[0]))
	for i, e := range operands {
		if name := w.namedCollation(e); name != "" && want == binary {
			want = name
			break
		}
		certain = certain && !strings.Contains(texts[i], collate)
	}
	if !certain {
		texts[0] += collate + want
	}
	return texts
}

// collated writes a value that is sorted, grouped or returned by a subquery.
func (w *writer) collated(e *tree.Expr) string { return w.compared(e)[0] }

func isAmountColumn(e *tree.Expr) bool { return e.Type == types.Numeric && isLedgerColumn(e) }

func isLedgerColumn(e *tree.Expr) bool {
	return e.Op == tree.OpColumn && e.Source.Table != nil && !e.Source.Table.Catalog
}

// relabel keeps the collation of a column from applying to another type.
func (w *writer) relabel(e *tree.Expr) string {
	text, from := w.expr(e.Args[0]), e.Args[0].Type
	if c := w.env.Codec(from); c != nil && c.Compare != nil && from != e.Type {
		return "(" + text + collate + binary + ")"
	}
	return text
}

// namedCollation returns the collation that the statement gave a text, or "". The expression must
// have been written.
func (w *writer) namedCollation(e *tree.Expr) string {
	if !w.collates || e.Type.Category() != 'S' && e.Type != types.Dynamic {
		return ""
	}
	w.spend("")
	switch e.Op {
	case tree.OpCollate:
		return quoteName(e.Name)
	case tree.OpColumn:
		q := e.Source.Query
		if e.Source.CTE != nil {
			q = e.Source.CTE.Query
		}
		for q != nil && q.SetOp != nil {
			q = q.SetOp.Left
		}
		if q != nil && q.Select != nil && e.Index < len(q.Select.Results) {
			return w.namedCollation(q.Select.Results[e.Index])
		}
	case tree.OpSubquery:
		if s := e.Query.Select; s != nil && w.namedCollation(s.Results[0]) == ContractCollation {
			return ContractCollation
		}
	case tree.OpCall:
		if e.Func.Native == "hopper" {
			return ContractCollation
		}
	}
	for _, a := range e.Args {
		name := w.namedCollation(a)
		if name != "" && (name != ContractCollation || e.Type == types.Dynamic) {
			return name
		}
	}
	return ""
}

// term writes a term of GROUP BY, PARTITION BY or ORDER BY. SQLite would take an integer for the
// position of a column, also one that it has simplified a condition to.
func (w *writer) term(e *tree.Expr) string {
	switch bare(e).Op {
	case tree.OpColumn, tree.OpCall, tree.OpGroupKey, tree.OpSubquery:
		return w.collated(e)
	}
	null := &tree.Expr{Op: tree.OpConst, Type: e.Type}
	return w.collated(&tree.Expr{Op: tree.OpCoalesce, Type: e.Type, Args: []*tree.Expr{e, null}})
}

func (w *writer) terms(list []*tree.Expr) string {
	texts := make([]string, len(list))
	for i, e := range list {
		texts[i] = w.term(e)
	}
	return commas(texts)
}

// orderBy writes ORDER BY within a call or window.
func (w *writer) orderBy(order []tree.Order) string {
	if len(order) == 0 {
		return ""
	}
	texts := make([]string, len(order))
	for i, o := range order {
		texts[i] = w.term(o.Expr) + w.direction(o, o.Expr)
	}
	return " ORDER BY " + commas(texts)
}

// direction writes what follows a term of ORDER BY, whose value is e if that is known. A table can
// return its rows in order only if NULL is where SQLite has it by default.
func (w *writer) direction(o tree.Order, e *tree.Expr) string {
	plain := o.NullsFirst != o.Descending || e != nil && w.notNull(e)
	switch {
	case plain && o.Descending:
		return " DESC"
	case plain:
		return ""
	case o.Descending:
		return " DESC NULLS FIRST"
	}
	return " NULLS LAST"
}

func (w *writer) notNull(e *tree.Expr) bool {
	c := w.tableColumn(e)
	return c != nil && c.NotNull
}

// tableColumn returns the column of a table whose values an expression has unchanged, or nil.
func (w *writer) tableColumn(e *tree.Expr) *tree.Column {
	if e = bare(e); e.Op != tree.OpColumn || e.Source.Table == nil {
		return nil
	}
	if b := w.sources[e.Source]; b == nil || b.nullable || b.input != nil {
		return nil
	}
	return &e.Source.Columns[e.Index]
}
