package vector

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno/db/internal/columns"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// nodesMax bounds the number of operators and calls in a fragment, since each worker compiles them.
const nodesMax = 512

// tables lists, for each SQL table, the columns that a scan of blocks provides, by their SQL names.
var tables = map[string]table{
	"transfers": {columns.Transfers, named(`log_index op entry committed_at date source target kind
		currency actor reference memo amount`)},
	"postings": {columns.Postings, named(`log_index op entry committed_at date account side currency
		actor reference memo amount`)},
	"journal": {columns.Journal, named(`log_index entry committed_at date actor reference memo tags
		reverses_reference captures_reference reverses reversed_by`)},
	"journal_tags": {columns.Tags, named("log_index entry key value")},
}

type table struct {
	columns.Table
	byName map[string]columns.Column
}

// named returns the block columns for a list of SQL names, which are separated by white space.
func named(list string) map[string]columns.Column {
	all := map[string]columns.Column{
		"log_index": columns.LogIndex, "op": columns.Op, "entry": columns.Entry,
		"committed_at": columns.CommittedAt, "date": columns.Date, "source": columns.SourceName,
		"target": columns.TargetName, "kind": columns.Kind, "account": columns.Account,
		"side": columns.Side, "currency": columns.Currency, "actor": columns.Actor,
		"reference": columns.Reference, "memo": columns.Memo, "amount": columns.Amount,
		"tags": columns.TagsJSON, "reverses_reference": columns.Reverses,
		"captures_reference": columns.Captures, "key": columns.TagKey, "value": columns.TagValue,
		"reverses": columns.ReversesIndex, "reversed_by": columns.ReversedBy,
	}
	own := words(list)
	maps.DeleteFunc(all, func(name string, _ columns.Column) bool { return !own[name] })
	return all
}

// ColumnOf returns the block column that holds a column of a SQL table, if there is one.
func ColumnOf(table, name string) (columns.Column, bool) {
	c, ok := tables[table].byName[name]
	return c, ok
}

// The columns by their representation in a chunk.
const (
	coded columns.Set = 1<<columns.SourceName | 1<<columns.TargetName | 1<<columns.Kind |
		1<<columns.Account | 1<<columns.Side | 1<<columns.Currency | 1<<columns.Actor
	textual columns.Set = 1<<columns.Reference | 1<<columns.Memo | 1<<columns.TagsJSON |
		1<<columns.Reverses | 1<<columns.Captures | 1<<columns.TagKey | 1<<columns.TagValue
	// counted is the set of integer columns that are ordered like their values. Unlike
	// columns.Links, they are never NULL. The set also has the text columns ID and Mark, but no SQL
	// name in tables leads to those.
	counted = columns.All &^ (coded | textual)
)

// IsCoded reports whether a column has a dictionary.
func IsCoded(c columns.Column) bool { return coded.Has(c) }

func words(list string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(list) {
		set[word] = true
	}
	return set
}

var (
	// pureNatives lists the natives that a worker may call, because within one statement their
	// results depend on their arguments alone.
	pureNatives = words("substr substring instr || concat concat_ws printf format unicode glob " +
		"regexp like like_case is_like is_not_like is_ilike is_not_ilike date time datetime " +
		"strftime julianday unixepoch account_kind account_tags")
	// momentNatives read the ledger. A worker may call them only with fixed arguments, and so not
	// for each row.
	momentNatives = words("index_at last_index")
	// totalFunctions lists functions that are total in the mathematical sense: given their other
	// arguments, they fail for all values of a column or for none. isTotalCall has the exceptions.
	totalFunctions = words("lower upper length left right date strftime date_trunc date_part " +
		"extract to_char text timestamp abs round substr substring account_kind account_tags " +
		"tag_value")
	// matchers lists the functions that match a text against a pattern (see isFixedMatch). The
	// number is the position of the pattern among the arguments.
	matchers = map[string]int{
		"~~": 1, "~~*": 1, "!~~": 1, "!~~*": 1, "starts_with": 1, "^@": 1, "is_like": 1,
		"is_not_like": 1, "is_ilike": 1, "is_not_ilike": 1, "glob": 0, "regexp": 0,
	}
)

// columnOf returns the column if an expression is a bare column. It looks through the casts that
// change neither the representation nor the category of a type, such as from text to varchar.
func columnOf(e *tree.Expr) (columns.Column, bool) {
	for e.Op == tree.OpRelabel && e.Type.Category() == e.Args[0].Type.Category() {
		e = e.Args[0]
	}
	if e.Op != tree.OpColumn || e.Source.Table == nil {
		return 0, false
	}
	switch table, name := e.Source.Table.Name, e.Source.Columns[e.Index].Name; {
	case HasColumns(table):
		return ColumnOf(table, name)
	case name == "log_index":
		return columns.LogIndex, true
	default:
		return firstCell + columns.Column(e.Index), e.Index < cellsMax && name != schema.AsOfColumn
	}
}

// is reports whether an expression is the bare column want.
func is(e *tree.Expr, want columns.Column) bool {
	c, ok := columnOf(e)
	return ok && c == want
}

// uses returns the columns that supported expressions read.
func uses(list ...*tree.Expr) (set columns.Set) {
	for _, e := range list {
		if e == nil {
			continue
		}
		if c, ok := columnOf(e); ok {
			set |= 1 << c
		}
		if set |= uses(e.Args...); e.Aggregate != nil {
			set |= uses(e.Aggregate.Filter)
		}
	}
	return set
}

// isOrdered reports whether values of a type can serve as keys. That needs two things. Env.Compare
// must order the type as the executor does. And equal values must look the same, except for the
// trailing zeros of a numeric and the sign of a zero, which the workers check themselves.
func isOrdered(t types.Type) bool {
	switch t {
	case types.Text, types.Varchar, types.Name, types.Date, types.Timestamp, types.Timestamptz,
		types.Time, types.Float8:
		return true
	}
	return isExact(t)
}

// isExact reports whether a type is a boolean, an integer or a numeric, which have no rounding
// errors. It is unrelated to the exact amounts of a block.
func isExact(t types.Type) bool {
	return t == types.Bool || t == types.Int2 || t == types.Int4 || t == types.Int8 ||
		t == types.Numeric
}

// supports reports whether a worker can compute expressions, of which any may be nil. It adds their
// subqueries to f.Subqueries, and their operations to f.nodes.
func (f *Fragment) supports(list ...*tree.Expr) bool {
	return all(list, func(e *tree.Expr) bool { return e == nil || f.supportsOne(e) })
}

func (f *Fragment) supportsOne(e *tree.Expr) bool {
	switch e.Op {
	case tree.OpConst, tree.OpParam:
		return true
	case tree.OpSubquery:
		// Only a subquery with one value for the whole statement is supported. Fragments are
		// copied, so Clip keeps them from sharing the new element.
		f.Subqueries = append(slices.Clip(f.Subqueries), e.Query)
		return e.Query.Constant
	case tree.OpColumn:
		_, ok := columnOf(e)
		return ok && e.Source == f.source
	}
	if f.nodes++; f.nodes > nodesMax || !f.supports(e.Args...) {
		return false
	}
	switch e.Op {
	case tree.OpRelabel, tree.OpAnd, tree.OpOr, tree.OpNot, tree.OpCase, tree.OpCoalesce:
		return true
	case tree.OpCompare, tree.OpIn, tree.OpSwitch:
		return isOrdered(e.Args[0].Type)
	case tree.OpCall:
		s := e.Func
		if e.Aggregate != nil || e.Window != nil ||
			s.Flags&(types.Volatile|types.ReadsCatalog) != 0 {
			return false
		}
		// A function must either be written in Go and not read the ledger, or be a listed native.
		return s.Scalar != nil && s.Flags&types.ReadsLedger == 0 || pureNatives[s.Native] ||
			momentNatives[s.Native] && uses(e) == 0
	}
	return false
}

// isFixed reports whether an expression is nil, or is supported and has one value throughout an
// execution.
func (f *Fragment) isFixed(e *tree.Expr) bool { return f.supports(e) && uses(e) == 0 }

// supportsAggregate reports whether newState knows the call of an aggregate.
func (f *Fragment) supportsAggregate(e *tree.Expr) bool {
	a := e.Aggregate
	f.nodes++
	switch {
	case e.Func.Name == "percentile_disc":
		return f.nodes <= nodesMax && f.supportsPercentile(e)
	case f.nodes > nodesMax, len(e.Args) > 1, a.Order != nil, !f.supports(e.Args...),
		!f.supports(a.Filter, a.Currency):
		return false
	case e.Func.Name == "count":
		return len(e.Args) == 0 || isOrdered(e.Args[0].Type)
	case direction(e) != 0:
		return isOrdered(e.Args[0].Type) && a.Currency == nil
	}
	// What remains are sums and averages of exact types, for which the order of the terms does not
	// matter.
	name := e.Func.Name
	return (name == "sum" || name == "avg" || name == "total") && !a.Distinct &&
		isExact(e.Args[0].Type) && isExact(e.Type)
}

// direction returns 1 for an aggregate that keeps the greatest value, -1 for the least, or 0.
func direction(e *tree.Expr) int {
	switch e.Func.Name {
	case "max", "bool_or":
		return 1
	case "min", "bool_and", "every":
		return -1
	}
	return 0
}

// cannotFail reports whether an expression is known to fail either for all rows or for none. Rows
// can then be skipped without hiding an error.
func cannotFail(e *tree.Expr) bool {
	switch {
	// Nothing is known about subqueries, aggregates and window functions.
	case e.Query != nil, e.Aggregate != nil, e.Window != nil:
		return false
	case e.Op == tree.OpCall && readsRow(e):
		// Apart from the limits on size and memory, concatenation and the negation of a numeric do
		// not fail for any value.
		operator := e.Func.Native == "||" || e.Func.Name == "||" ||
			e.Func.Name == "-" && len(e.Args) == 1 && e.Type == types.Numeric
		if !operator && !isTotalCall(e) && !isFixedMatch(e) {
			return false
		}
	// This function returns a set of rows.
	case e.Op == tree.OpCall && e.Func.Rows != nil:
		return false
	}
	return all(e.Args, cannotFail)
}

// isFixedMatch reports whether a call matches a text against a pattern that is the same for all
// rows. Unless the function is a native, the pattern must also be a constant that does not end in a
// backslash. Such a pattern would fail only for the texts that match up to the backslash.
func isFixedMatch(e *tree.Expr) bool {
	at, ok := matchers[cmp.Or(e.Func.Native, e.Func.Name)]
	if !ok || len(e.Args) != 2 {
		return false
	}
	pattern := e.Args[at]
	return !readsRow(pattern) && (e.Func.Native != "" ||
		pattern.Op == tree.OpConst && !strings.HasSuffix(pattern.Value.Text, `\`))
}

// isTotalCall reports whether a call is one of totalFunctions, and only one argument depends on the
// row. That argument must be a date or a time, or else be the first one and be a numeric or a
// string that needs no parsing.
func isTotalCall(e *tree.Expr) bool {
	at := slices.IndexFunc(e.Args, readsRow)
	if !totalFunctions[e.Func.Name] || slices.ContainsFunc(e.Args[at+1:], readsRow) {
		return false
	}
	// The categories are PostgreSQL's: 'S' for strings, and 'D' for dates and times. A string that
	// becomes a date would have to be parsed.
	switch t := e.Args[at].Type; t.Category() {
	case 'S':
		return at == 0 && e.Type.Category() != 'D'
	case 'D':
		return true
	default:
		return at == 0 && t == types.Numeric
	}
}

// readsRow reports whether an expression has a column, or a reference to a column of the result.
func readsRow(e *tree.Expr) bool {
	return e.Op == tree.OpColumn || e.Op == tree.OpOutput || slices.ContainsFunc(e.Args, readsRow)
}

// CannotFail reports whether each of some expressions is known to fail either for all rows or for
// none.
func CannotFail(list ...*tree.Expr) bool { return all(list, cannotFail) }
