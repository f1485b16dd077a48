package reach

import (
	"strings"

	"juno"
	"juno/internal/command/statekey"
	"juno/internal/command/syntax"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// keyColumn is a column that names a key. A row with a value in it appears or changes only together
// with the state of that key. For example, the postings with account = 'a' change only with the key
// of the account a. The field labels and reads.note handle exceptions. The zero kind is
// statekey.Account.
type keyColumn struct {
	name string
	kind statekey.Kind
	// labels is set if the column also shows the labels of transfers, which are texts that a
	// transfer may have in place of a reference. See statekey.Labels.
	labels bool
	module string // for the kind statekey.Row: the contract's module
}

var (
	reference        = keyColumn{name: "reference", kind: statekey.Reference}
	referenceOrLabel = keyColumn{name: "reference", kind: statekey.Reference, labels: true}
)

// keyColumns lists the key columns of each table. FOR UPDATE locks a row by the key in the first
// one.
var keyColumns = map[string][]keyColumn{
	"accounts": {{name: "name"}},
	"postings": {referenceOrLabel, {name: "account"}},
	"transfers": {
		referenceOrLabel,
		{name: "source"},
		{name: "target"},
		{name: "payment_id", kind: statekey.ID},
	},
	"journal": {referenceOrLabel}, "entry_references": {reference},
	"pending_entries": {reference}, "pending_postings": {reference},
}

// moduleOfSchema turns the SQL schema of a contract's tables back into the name of its module.
var moduleOfSchema = strings.NewReplacer("__", "-", "_", "/", "$", "/")

// keyColumnsOf returns the key columns of a table. A contract's table is named schema.table, and
// its key column is "key".
func keyColumnsOf(table string) []keyColumn {
	schema, _, ofContract := strings.Cut(table, ".")
	// moduleOfSchema can be wrong if the schema has three underscores in a row: "/-" would come
	// back as "-/".
	if ofContract && !strings.Contains(schema, "___") {
		module := moduleOfSchema.Replace(schema)
		return []keyColumn{{name: "key", kind: statekey.Row, module: module}}
	}
	return keyColumns[table]
}

// keys returns the keys for some values of the column. It leaves out a value that no row can have.
// It reports false if a row may have a value for which no key can be made.
func (c keyColumn) keys(values ...string) (all []statekey.Key, ok bool) {
	for _, v := range values {
		if c.kind == statekey.ID {
			v = syntax.StatementID(v)
		}
		switch {
		case c.kind == statekey.Row && len(v) <= juno.NameBytesMax:
			all = append(all, statekey.OfRow(c.module, v))
		case c.kind == statekey.Row, c.kind == statekey.ID && syntax.CheckID(v) != nil:
			return nil, false
		// An invalid name needs no key, because a row can have it only as a label, which
		// statekey.Labels covers.
		case juno.CheckName(v) == nil:
			all = append(all, c.kind.Key(v))
		}
	}
	if c.labels {
		// A transfer can show its label as its reference, although the state has no key for that
		// reference. One key stands for all such transfers.
		all = append(all, statekey.Labels)
	}
	return all, true
}

// conjuncts appends the operands of AND in a condition, which may be nil.
func conjuncts(all []*tree.Expr, e *tree.Expr) []*tree.Expr {
	if e == nil {
		return all
	}
	if e.Op != tree.OpAnd {
		return append(all, e)
	}
	for _, part := range e.Args {
		all = conjuncts(all, part)
	}
	return all
}

// column is a column of a source.
type column struct {
	source *tree.Source
	index  int
}

// columnOf returns the column that an expression is, or the zero column.
func columnOf(e *tree.Expr) column {
	e = unlabelled(e)
	if e.Op != tree.OpColumn {
		return column{}
	}
	return column{e.Source, e.Index}
}

// confine returns the keys to which the conditions confine a table, or false if they do not confine
// it. All conditions hold for the rows that matter.
func (r *reads) confine(table *tree.Source, conditions []*tree.Expr) ([]statekey.Key, bool) {
	named := make(map[column]keyColumn)
	for _, k := range keyColumnsOf(table.Table.Name) {
		for i, c := range table.Columns {
			if c.Name == k.name && !table.Table.Catalog {
				named[column{table, i}] = k
			}
		}
	}
	// A column that is joined with a key column stands for it. For example, with p.account =
	// a.name, the condition a.name = 'x' confines p as well.
	for _, e := range conditions {
		if e.Op != tree.OpCompare || e.Name != "=" {
			continue
		}
		for side := range 2 {
			k, found := named[columnOf(e.Args[side])]
			other := columnOf(e.Args[1-side])
			if found && other.source != nil && other.source.Table != nil && other.source != table {
				named[other] = k
			}
		}
	}
	return r.keysOf(&tree.Expr{Op: tree.OpAnd, Args: conditions}, named)
}

// keysOf returns the keys to which a condition confines the key columns in named. ok is false if it
// does not confine them.
func (r *reads) keysOf(e *tree.Expr, named map[column]keyColumn) (keys []statekey.Key, ok bool) {
	confineTo := func(of *tree.Expr, values []string, known bool) {
		if k, found := named[columnOf(of)]; found && known {
			keys, ok = k.keys(values...)
		}
	}
	switch {
	case e.Op == tree.OpAnd:
		// Any one confined operand suffices. Prefer accounts, which the preconditions of every
		// rules version can name.
		for _, part := range e.Args {
			more, confined := r.keysOf(part, named)
			if confined && (!ok || !statekey.AreAccounts(keys) && statekey.AreAccounts(more)) {
				keys, ok = more, true
			}
		}
	case e.Op == tree.OpOr:
		for _, part := range e.Args {
			more, confined := r.keysOf(part, named)
			if !confined {
				return nil, false
			}
			keys, ok = append(keys, more...), true
		}
	case e.Op == tree.OpIn:
		values, known := r.texts(e.Args[1:]...)
		confineTo(e.Args[0], values, known)
	case e.Op == tree.OpCompare && e.Name == "=":
		for side := range 2 {
			values, known := r.texts(e.Args[1-side])
			confineTo(e.Args[side], values, known)
		}
	case e.Op == tree.OpAny && e.Name == "=" && len(e.Args) == 1:
		values, known := r.elements(e.Query.Select)
		confineTo(e.Args[0], values, known)
	}
	return keys, ok
}

// texts returns the values of constants and parameters, if all of them are texts.
func (r *reads) texts(list ...*tree.Expr) (texts []string, ok bool) {
	for _, e := range list {
		e = unlabelled(e)
		switch text, bound := r.argument(e); {
		case e.Op == tree.OpConst && e.Value.Class == types.String:
			texts = append(texts, e.Value.Text)
		case bound && (e.Type == types.Text || e.Type == types.Varchar):
			texts = append(texts, text)
		default:
			return nil, false
		}
	}
	return texts, true
}

// argument returns the value of e, and true, if e is a positional parameter whose argument is a
// text.
func (r *reads) argument(e *tree.Expr) (string, bool) {
	if e.Op != tree.OpParam || e.Index >= len(r.args) {
		return "", false
	}
	a := r.args[e.Index]
	return a.Value.Text, a.Name == "" && a.Value.Kind == juno.Text
}

// elements returns the texts in the array of x = ANY($1), which the resolver has rewritten as a
// SELECT from unnest($1). It reports false unless the query selects the elements of such a
// parameter, and also if an element has an escape.
func (r *reads) elements(s *tree.Select) (texts []string, ok bool) {
	if s == nil || s.From == nil || s.From.Call == nil || s.From.Call.Func == nil ||
		s.From.Call.Func.Name != "unnest" || columnOf(s.Results[0]) != (column{s.From, 0}) {
		return nil, false
	}
	array, bound := r.argument(unlabelled(s.From.Call.Args[0]))
	array, opened := strings.CutPrefix(array, "{")
	array, closed := strings.CutSuffix(array, "}")
	for item := range strings.SplitSeq(array, ",") {
		item = strings.Trim(item, " \t\n\r\v\f")
		if len(item) > 1 && item[0] == '"' && item[len(item)-1] == '"' {
			item = item[1 : len(item)-1]
		}
		if strings.ContainsAny(item, `"\{}`) {
			return nil, false
		}
		texts = append(texts, item)
	}
	return texts, bound && opened && closed
}

// unlabelled strips the casts from an expression that only change its type, and not its value.
func unlabelled(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel {
		e = e.Args[0]
	}
	return e
}
