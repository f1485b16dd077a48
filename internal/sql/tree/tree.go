// Package tree defines a resolved query: what it means, apart from how it was written.
//
// Every name is bound, every expression has a type, every conversion is explicit, and every call
// names its signature. Most differences between the dialects are decided. The executor still reads
// the flags ExactNumbers and NullsFirst of the types.Profile. Package resolve builds the tree, and
// package execute runs it. Expressions may be shared. execute.Prepare rewrites a tree in place, so
// its caller must not use the tree afterwards.
//
// The executor is package execute. The catalog is PostgreSQL's system catalog. A log index is the
// number of an entry in the ledger's log, and AS OF reads a table as it was at such an index. The
// rules version of a ledger is the version of its state machine. An amount is an exact number that
// has a currency. An ungrouped column is one that a grouped query reads outside an aggregate
// although it is not in GROUP BY, which Juno's dialect allows as SQLite does.
package tree

import (
	"juno"
	"juno/internal/sql/types"
)

// Statement is a resolved query.
type Statement struct {
	Query   *Query
	Explain bool
	Analyze bool // Explain runs the query, and measures its steps
	// Params has the types of the arguments, by position.
	Params []types.Type
	// Kinds has the kinds that correspond to Params, such as LogIndex for an Int8.
	Kinds []juno.ValueKind
	// Env has the profile, zone and codecs; the executor adds the rest to a copy.
	Env *types.Env

	Ledger  bool // it reads the ledger
	Catalog bool // it reads the catalog or the session
	Local   bool // each node has its own result
	Locking bool // it has FOR UPDATE or FOR SHARE
	ByRules bool // it may mean something else under another rules version
	// Warnings apply to every execution.
	Warnings []string
	// DomainTests are checked by each execution, which warns of a value that can never match.
	DomainTests []DomainTest
	// Sentinels are the constant texts that a parameter is compared with, such as 'all' in $1 =
	// 'all' OR side = $1. An argument with such a value gets no warning from DomainTests, although
	// the column cannot hold it.
	Sentinels []string
	// Moments are the times that the statement converts to log indexes, as after AS OF, if they are
	// constants, parameters or simple conversions of those. Package db/sql waits for them before it
	// reads, except for those that depend on the clock.
	Moments []*Expr
}

// DomainTest is a condition on a column that has a fixed set of values, such as side = $1.
type DomainTest struct {
	Table, Column string
	// Values are texts or arrays of texts, which consist of constants, parameters and calls on
	// them.
	Values []*Expr
	// Matcher is the function for which the values are patterns; nil for a test of equality.
	Matcher *types.Signature
	Option  *Expr // the third argument of Matcher, an escape character or flags; or nil
}

// Query has exactly one of Select, Values and SetOp.
type Query struct {
	With    []*CTE
	Select  *Select
	Values  [][]*Expr // rows of expressions with the types of Columns
	SetOp   *SetOp
	Columns []Column
	// Order has expressions over the sources of Select, or else OpOutput.
	Order         []Order
	Limit, Offset *Expr // Int8; NULL is no limit, and a negative number an error
	WithTies      bool
	// Constant is set by the executor only if the result does not depend on the rows of an
	// enclosing query. The result can then be used like a parameter.
	Constant bool
}

// Column is a column of a query or source.
type Column struct {
	Name string
	Type types.Type
	// Written is how the statement spells Name, if names match in any case and it has no alias.
	Written string
	// Kind is the kind of the column in a result, such as LogIndex for an Int8.
	Kind juno.ValueKind
	// Hidden columns are left out of *, and follow all others in a Query.
	Hidden bool
	// NotNull is set if no row of a table has NULL here. A scan in the order of the column then
	// serves both NULLS FIRST and NULLS LAST.
	NotNull bool
	// Declared is the oid of the column's type in the catalog if the column is read as Type because
	// Juno lacks that type or it is a pseudo-type, and otherwise 0.
	Declared uint32
	// Money says that a Dynamic column may hold amounts, so that a float in it is an error.
	Money bool
}

// CTE is a common table expression. A recursive one is a UNION whose right side reads it.
type CTE struct {
	Query     *Query
	Recursive bool
	// Materialized says that it is computed once, and not merged into the queries that read it.
	Materialized bool
}

// SetOp combines two queries whose columns have the same types.
type SetOp struct {
	Op          string // "UNION", "INTERSECT" or "EXCEPT"
	All         bool
	Left, Right *Query
}

// Select is one SELECT. Its Results may contain set-returning calls.
type Select struct {
	ID      SelectID
	From    *Source // nil: one row without columns
	Where   *Expr
	Results []*Expr // one for each of Query.Columns
	// Grouped says that it has GROUP BY, HAVING or an aggregate.
	Grouped bool
	GroupBy []*Expr
	// Sets are the grouping sets of ROLLUP, CUBE or GROUPING SETS, as positions in GroupBy. It is
	// nil unless there are several. If there are, every use of a grouping expression outside an
	// aggregate is OpGroupKey.
	Sets       [][]int
	Having     *Expr
	Distinct   bool
	DistinctOn []*Expr
	// Extreme is the call of min or max that chooses the row from which ungrouped columns are read,
	// as in SELECT rate, max(date). It is nil if the SELECT has no such columns. The statement
	// fails if several rows have the extreme value, and differ in those columns.
	Extreme *Expr
}

// SelectID identifies a SELECT, and its copies that have other results. A SELECT without aggregates
// and windows may have the ID 0.
type SelectID int32

// Source is an item of FROM. It has exactly one of Join, Table, Query, CTE and Call.
type Source struct {
	Alias   string   // for plans that users read; references use the pointer
	Columns []Column // a Join has none: USING is resolved into On and expressions
	Join    *Join

	Table *Table
	Args  []*Expr // the arguments of a table-valued function of the ledger, if given
	AsOf  *Expr   // Int8; nil: the present

	Query   *Query
	Lateral bool // Query refers to sources before it in the same FROM
	CTE     *CTE

	Call       *Expr // a set-returning or scalar function, which may refer to earlier sources
	Ordinality bool  // the last of Columns numbers its rows
}

// Table is a table of the executor. Source.Columns has the names of all its columns.
type Table struct {
	Name string // as the executor knows it
	// ArgsMax is how many arguments precede AsOf in a call of a table-valued function.
	ArgsMax int
	Catalog bool
}

// Join joins two sources.
type Join struct {
	Kind        string // "INNER", "LEFT", "RIGHT", "FULL", or "CROSS", which fixes the order
	Left, Right *Source
	On          *Expr // may be nil
}

// Order is a term of ORDER BY.
type Order struct {
	Expr       *Expr
	Descending bool
	NullsFirst bool
}

// Op says what an expression is.
type Op uint8

// The expressions. The operands of a comparison, and the alternatives of a choice, have one type.
const (
	OpConst    Op = iota // Value
	OpParam              // argument Index, from 0, converted to Type when it is bound; Name: $1
	OpColumn             // column Index of Source, which may belong to an enclosing query
	OpOutput             // column Index of the query, in Query.Order
	OpGroupKey           // Select.GroupBy[Index], or NULL if the grouping set lacks it
	OpGrouping           // GROUPING(Args…), which are OpGroupKey
	OpCall               // Func(Args…); casts and operators too
	OpRelabel            // Args[0] as Type, in the same representation
	OpCollate            // Args[0], compared by the collation Name: "NOCASE", "RTRIM", "BINARY"
	OpCompare            // Args[0] Name Args[1]: = <> < <= > >=, IS and IS NOT (distinctness)
	OpAnd                // all of Args
	OpOr                 // any of Args
	OpNot                // NOT Args[0]
	OpIn                 // Args[0] IN (Args[1:]…)
	OpCase               // pairs of a condition and a result, then the ELSE
	OpSwitch             // as OpCase, after an operand that the conditions are compared with
	OpCoalesce           // the first of Args that is not NULL
	OpSubquery           // the one value of Query; a second row is an error
	OpExists             // EXISTS (Query)
	OpAny                // (Args…) Name ANY (Query); Name is a comparison, = for several Args
	OpAll                // Args[0] Name ALL (Query)
)

// AsJSON is the Name of an OpRelabel around an argument of one of SQLite's JSON functions. Only
// such an argument keeps the mark types.JSONText, as the first in json_array(json('[]'), '[]').
const AsJSON = "json"

// Expr is a typed expression.
type Expr struct {
	Op Op
	// Owner is the SELECT whose rows an aggregate, a window function or an OpGroupKey reads. It may
	// enclose the one in which the expression stands, as in HAVING (SELECT total > 5).
	Owner  SelectID
	Type   types.Type
	Offset int // in the text, for errors
	Args   []*Expr
	Value  types.Value
	Index  int
	Name   string
	Source *Source
	Query  *Query
	// Func is a signature of package builtin, or one that another package made, as the resolver
	// does for a cast or a check.
	Func      *types.Signature
	Aggregate *Aggregate // set for every call of an aggregate
	Window    *Window    // set for a call with OVER
}

// IsLedgerColumn reports whether the expression is a column of a table of the ledger.
func (e *Expr) IsLedgerColumn() bool {
	return e.Op == OpColumn && e.Source.Table != nil && !e.Source.Table.Catalog
}

// Aggregate is what the call of an aggregate has besides its arguments.
type Aggregate struct {
	Distinct bool
	Order    []Order // also WITHIN GROUP, whose expressions are the last of Args as well
	Filter   *Expr
	// Currency is a text expression that gives the currency of each row, or nil. Using the result
	// is an error if the rows have two different currencies. A row is ignored in that check if its
	// first argument is NULL or zero, or if its currency is NULL or empty.
	Currency *Expr
	// Compares is set if the call only checks the currencies for another call, which compares
	// amounts. Different currencies then give a warning instead of the error.
	Compares bool
}

// Window is a complete window definition.
type Window struct {
	Partition []*Expr
	Order     []Order
	Units     string // "ROWS", "RANGE" or "GROUPS"; empty for the default frame
	From, To  Bound
	Exclude   string // "", "CURRENT ROW", "GROUP" or "TIES"
}

// Bound is an end of a frame.
type Bound struct {
	Words  string // "UNBOUNDED PRECEDING", "CURRENT ROW" …, or after Offset "PRECEDING" …
	Offset *Expr
}
