// Package execute runs resolved queries.
//
// [Prepare] simplifies the tree of a statement once. [Plan.Start] compiles it to closures that push
// one row at a time through slots, which hold one value each. An operator is compiled after its
// consumers, so the slots that exist at that moment are the columns that it must deliver.
//
// The rows and their order depend on the statement and the data alone. The text decides the order
// of the joins. Whatever is decided at run time, such as a lookup or a hash join, rows or column
// blocks, memory or a temporary file, gives the same rows in the same order.
package execute

import (
	"context"
	"io"
	"sync/atomic"

	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
	"juno/internal/sys/budget"
)

// Host is the environment of one execution.
type Host struct {
	Database
	Context context.Context
	Env     *types.Env
	Params  []types.Value
	Limits  *vector.Limits
	// First and Last are the log indexes whose entries can be read.
	First, Last int64
	// Scoped says that the reader sees only some rows, which an index may find.
	Scoped bool
	// Memory is charged for all that operators keep. They spill once they have a part of
	// WorkBytes. InUse counts their bytes over all statements, which share that part.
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
	// Prefix returns the text that a condition matches against a pattern, and the value of a bound
	// with the operator HasPrefix. Each is nil if the call has none.
	Prefix(condition *tree.Expr) (text, prefix *tree.Expr)
	// Native returns a native scalar function. Texts that are JSON have types.JSONText.
	Native(name string) types.Scalar
	// Returned follows each call of a function, and returns the error for the user.
	Returned(function string, err error) error
	// Vector returns the environment of package vector, with up to some workers until release.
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
	// Order has the columns by which the rows ascend. Backward says that they can descend too.
	Order    []int
	Backward bool
	// KeepsTies says that the rows that Order does not tell apart never descend.
	KeepsTies bool
	// Position is the column log_index if the rows are in its order, and otherwise -1.
	Position int
	// Computed says that a lookup may cost as much as all rows, and Cheap that computing the rows
	// again costs no more than storing them.
	Computed, Cheap bool
	// Omits tells EXPLAIN which costly parts a scan of some columns leaves out. It may be nil.
	Omits func(columns []int) []string
}

// Column describes what a scan can do with a column.
type Column struct {
	// Operators has the operators of the bounds that narrow a scan.
	Operators string
	// Index says how many rows a lookup by equality finds.
	Index Selectivity
	// Parameter says that an equality chooses the rows that the table has, as for as_of.
	Parameter bool
	// Required says that the table cannot be read without an equality on it.
	Required bool
	// Order has the columns by which the rows of a lookup ascend, unless a whole scan returns them
	// in the same order.
	Order []int
	// Unlisted says that an IN or an OR on it leaves the rows in the order of the table.
	Unlisted bool
	// Historic says that reading it can reveal a lack of history, and so affects the result.
	Historic bool
	// Pages says that the table may be able to serve a Page in its order.
	Pages bool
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
	// EitherEquals says that one of the columns that have this operator has the value.
	EitherEquals = '|'
)

// Bound narrows a scan. The executor checks its condition again, unless it sets a parameter.
type Bound struct {
	Column   int
	Operator byte
	Value    types.Value
	// Watched says that the condition warns of numbers that are compared as texts.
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
	// Held confines the scan to the entries that are held, without a complaint.
	Held bool
	// Previous is a finished scan of the same columns, which Open reuses or closes. It may be nil.
	Previous Rows
}

// Page allows a scan to return its rows in the order of the column that has Column.Pages, and to
// end between two of its values once the query has enough rows.
type Page struct {
	Descending, NullsFirst bool
	// Found counts the rows that have met the conditions so far.
	Found, Wanted int64
}

// Rows is an open scan.
type Rows interface {
	// Next moves to the next row.
	Next() (bool, error)
	// Cell returns a column of the row. Its text never changes.
	Cell(column int) (types.Value, error)
	// Long reports whether the scan covers so much that column blocks are faster.
	Long() bool
	// Sift precedes the first row of a long scan, which may then skip the rows that a sieve drops.
	// sieve may be nil.
	Sift(sieve func(columns.Scan) columns.Sieve)
	// Close ends the scan.
	Close()
}
