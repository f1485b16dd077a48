// Package execute plans and runs the queries that package resolve has turned into typed trees. Read
// host.go first for the interface to the database, then query.go, which compiles a SELECT.
// docs/internals/DECISIONS.md gives the reasons for the design.
// docs/GLOSSARY.md defines the terms of a ledger, and join_order.go the terms of the planner.
//
// [Prepare] rewrites the tree of a statement once. [Plan.Start] compiles the tree into closures
// that push one row at a time from the scans to the [Result], or reuses them (reuse.go). Apart from
// volatile functions and EXPLAIN, the rows and their order depend only on the statement and the
// data, because nodes sign and compare results. So the text of the statement decides the order of
// the joins, and every choice that is made at run time (lookup or hash join, rows or column blocks,
// memory or a temporary file) gives the same rows in the same order.
//
// # Execution
//
// A slot is a *value that holds one column of the current row. An eval computes an expression from
// the slots. A step either produces rows or consumes the current one, and returns false once no
// more rows are wanted. An operator calls its consumer, a step named next, once for each row.
//
// Operators are compiled from the last to the first, and a slot is allocated when an expression
// that reads it is compiled. So the slots that exist when an operator is compiled are exactly the
// columns that it must deliver, and a nil slot is a column that nobody reads.
//
// Errors travel as panics (check, catch). An error that may turn out not to matter is deferred: it
// becomes a value, which is raised where it is used (deferred.go, filter.go). An operator that
// exceeds its share of memory spills to a temporary file if it can, and otherwise goes on in memory
// (memory.go, spool.go).
//
// Operators keep rows in a few containers. A matrix holds rows in memory, and a keySet numbers
// distinct keys. A spool is a sequence of encoded rows that can spill. A sorter and a hashTable are
// built on spools. A collation compares and hashes values; bytewise is the ordinary one.
//
// A value (value.go) holds a short number, one of up to 18 digits, as an integer, so that common
// arithmetic needs no allocation (arithmetic.go). Other arithmetic goes to the general
// implementation of its function, which is outside this package.
//
// Many operators begin with calls of newActual, counting, timing, note or nest. Those only describe
// and measure the plan for EXPLAIN (analyze.go, explain.go), and do not change the rows.
//
// # The ledger
//
// Most tables are views of a ledger, whose log is a sequence of entries that are numbered by their
// log index. The table journal has a row for each journal entry, transfers one for each payment
// between two accounts, and postings one for each debit or credit of an account. Such a table of
// the log has its rows in the order of that index. A node may lack the beginning of the log. A scan
// that needs those entries (and does not set Request.RetainedOnly) reports that history is missing,
// so the executor must not read entries that the query does not need. The reader of a statement is
// the client that runs it, and its scope is the set of accounts that it may see. The reader of a
// subquery is the query that uses its rows.
//
// The resolver, package resolve, adds checks to the tree. It gives a sum of amounts their currency
// if it knows that, because a sum of several currencies is an error. It also wraps some expressions
// in a watch, a call that returns its argument and may give a warning, for example if amounts in
// different currencies are compared. A native function is one that has its meaning from SQLite and
// not from PostgreSQL (native.go), or one of Juno's own, such as balance. A statement is written in
// a dialect, either PostgreSQL's or the dialect juno, which is closer to SQLite's. Env.Profile
// lists the differences. A dynamically typed expression (types.Dynamic) may give a number for one
// row and a text for the next, as in SQLite.
package execute

import (
	"context"
	"io"
	"sync/atomic"

	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/access/budget"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Host is the environment of one execution.
type Host struct {
	Database
	Context context.Context
	Env     *types.Env
	Params  []types.Value
	Limits  *vector.Limits
	// First and Last are the first and the last log index whose entries can be read. First is
	// greater than 1 if the beginning of the log is missing.
	First, Last int64
	// Scoped is true if the reader has a limited scope. Even a scan without bounds may then be
	// short, because an index can find the rows in the scope.
	Scoped bool
	// Memory is charged for everything that operators keep. An operator that can spill does so once
	// it has its share of WorkBytes (see operatorShare). InUse counts the bytes of the operators of
	// all running statements, since the share shrinks when that total is high.
	Memory    *budget.Account
	WorkBytes int64
	InUse     *atomic.Int64
	// Yield is called often, and may wait while other statements compute. It may be nil.
	Yield func() error
}

// Database provides the tables and the native functions.
type Database interface {
	// Describe returns the description of a table.
	Describe(*tree.Table) *Table
	// Open starts a scan. It returns nil if no row is within the bounds.
	Open(*Request) (Rows, error)
	// Blocks returns the column blocks of the log range of a request, or nil if there are none.
	Blocks(*Request) columns.Scan
	// ScatteredReads counts how often the statement's scans have read the log at a new place.
	ScatteredReads() int
	// Prefix takes a condition that is a call, and may be a pattern match, such as LIKE. It returns
	// the text that is matched, and the value for a bound with the operator HasPrefix. Each result
	// is nil if the condition has none.
	Prefix(condition *tree.Expr) (text, prefix *tree.Expr)
	// Native returns a native scalar function. Texts that are JSON have types.JSONText.
	Native(name string) types.Scalar
	// Returned is called after each call of a function, with the function's error or nil. It
	// returns the error to show to the user. Calls that the executor computes itself bypass it, and
	// so do calls from package vector.
	Returned(function string, err error) error
	// Vector returns the environment for package vector, which may use at most the given number of
	// workers until release is called.
	Vector(workers int) (_ *vector.Host, release func())
	// TemporaryFile returns an empty file.
	TemporaryFile() File
}

// File is a temporary file.
type File interface {
	io.ReaderAt
	io.Closer
	// Append adds all of b, or nothing. It returns errors.ErrUnsupported if there is no disk.
	Append(b []byte) error
}

// Table describes a table or a table-valued function.
type Table struct {
	// Handle belongs to the Database.
	Handle  any
	Columns []Column
	// Order lists the columns by which the rows of a scan ascend. Backward is true if the table can
	// also be scanned in descending order.
	Order    []int
	Backward bool
	// KeepsTies is true if rows that are equal in Order keep their ascending order in a backward
	// scan.
	KeepsTies bool
	// Position is the number of the column log_index if the rows are in log order, and otherwise
	// -1.
	Position int
	// Computed is true if a lookup may cost as much as reading all rows. Cheap is true if computing
	// the rows again costs no more than storing them.
	Computed, Cheap bool
	// Derived is true if a whole scan computes each row from the log and the state, whereas a
	// lookup on the column with an Order reads stored rows.
	Derived bool
	// Long is true if the table has about a row for each log entry, whatever its order.
	Long bool
	// Kept is true if the table has no column blocks, but a repeated scan keeps its cells
	// (Rows.Kept). Blocks may be called only after such a scan, and serves one goroutine.
	Kept bool
	// Omits tells EXPLAIN which costly parts a scan of some columns leaves out. It may be nil.
	Omits func(columns []int) []string
}

// Column describes what a scan can do with a column.
type Column struct {
	// Operators lists, one byte each, the operators of the bounds that can narrow a scan.
	Operators string
	// ExtraOperators lists further ones, whose bounds have no part in the plan (bounds_extra.go).
	ExtraOperators string
	// Index ranks how many rows a lookup by equality finds.
	Index Selectivity
	// Parameter is true if an equality chooses which rows the table has, as for as_of.
	Parameter bool
	// Required is true if the table cannot be read without an equality on this column.
	Required bool
	// Order lists the columns by which the rows of a lookup on this column ascend. It is nil if a
	// lookup returns rows in the same order as a scan of the whole table.
	Order []int
	// KeepsTableOrder is true if an IN or an OR on this column leaves the rows in the order of the
	// table, instead of being read value by value. A side that is read for each outer row may still
	// be split.
	KeepsTableOrder bool
	// Historic is true if reading this column can reveal that history is missing, so that reading
	// it for more rows than necessary could change the result.
	Historic bool
	// Pages is true if the table may be able to serve a Page in the order of this column.
	Pages bool
	// Sparse is true if most rows have NULL in this column.
	Sparse bool
	// Costly is true if the stored rows of a Derived table lack this column, so that a lookup must
	// read the log or the state for each row.
	Costly bool
}

// Selectivity ranks indexes.
type Selectivity int

// The selectivities.
const (
	NoIndex  Selectivity = iota
	ManyRows             // as for the account of a posting
	SomeRows             // as for the value of a tag
	FewRows              // as for a log index or a reference
)

// The operators of bounds, besides '=', '<' and '>'.
const (
	AtMost    = 'l'
	AtLeast   = 'g'
	HasPrefix = '^'
	NotNull   = 'R'
	// EitherEquals requires the value in at least one of the columns that accept this operator, as
	// in source = x OR target = x.
	EitherEquals = '|'
	// HasTag requires the value under Bound.Key in a JSON object, as in tags ->> 'order' = '7'.
	HasTag = '#'
)

// Bound narrows a scan. The executor checks its condition again, unless it sets a parameter.
type Bound struct {
	Column   int
	Operator byte
	Value    types.Value
	Key      string // for HasTag
	// Watched is true if the condition has a watch that warns when numbers are compared as texts,
	// as in '9' > '10'.
	Watched bool
}

// Request describes a scan.
type Request struct {
	Table  *Table
	Bounds []Bound
	// Columns are those that will be read.
	Columns    []int
	Descending bool
	// Limit is how many rows will probably be read, or 0 for all.
	Limit int
	// Page may be nil.
	Page *Page
	// RetainedOnly confines the scan to the entries that the node still has, instead of reporting
	// that earlier ones are missing.
	RetainedOnly bool
	// Previous is a finished scan of the same columns, which Open reuses or closes. It may be nil.
	Previous Rows
}

// Page allows a scan to return its rows in the order of the column that has Column.Pages, and to
// end between two of its values once the query has enough rows.
type Page struct {
	Descending, NullsFirst bool
	// Found counts the rows that have met the conditions so far, and Wanted is how many the query
	// needs. The executor updates both.
	Found, Wanted int64
	// Whole is set by a scan that has given up its index, and reads all remaining rows.
	Whole bool
}

// Rows is an open scan.
type Rows interface {
	// Next moves to the next row.
	Next() (bool, error)
	// Cell returns a column of the row. Its text never changes.
	Cell(column int) (types.Value, error)
	// Long reports whether the scan covers so much that column blocks are faster.
	Long() bool
	// Kept reports whether the scan keeps its cells, or reads the cells of an earlier scan.
	Kept() bool
	// SetFilter is called before the first row of a long scan. Its argument, which may be nil,
	// creates a block filter, and the scan may skip the rows that this filter drops. If the scan
	// reads balance_after, the filter keeps or drops all postings of an account in a currency.
	SetFilter(newFilter func(columns.Scan) columns.RowFilter)
	// Close ends the scan.
	Close()
}
