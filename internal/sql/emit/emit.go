// Package emit writes a resolved query as a statement of SQLite.
//
// SQLite joins, groups, sorts and compares. Every other operation is a call site: a numbered
// function that the executor binds to a signature in Go. Each comparison gets the collation of its
// type. What SQLite lacks, such as LATERAL, grouping sets and DISTINCT ON, is expressed by what it
// has. The result depends on the tree alone, and its size is bounded.
package emit

import (
	"math"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

const (
	// TextBytesMax bounds Program.Text. Shared expressions are written once for each use, so a
	// small tree can stand for a huge text.
	TextBytesMax = 4 << 20
	// ArgsMax bounds the arguments of one call.
	ArgsMax = 1000
	// workBytesMax bounds all parts of the text together, each of which is copied into the next.
	workBytesMax = 64 << 20
	// nodeBytes is what a visit of a node counts as.
	nodeBytes = 16
)

// Program is a statement for SQLite. Its parameter ?n is argument n-1 of the statement. It returns
// the columns of the query in their representations, or one NULL if the query has none.
type Program struct {
	Text  string
	Sites []Site
	// Collations are the types whose Collation the text names.
	Collations []types.Type
	// Params has the first use of each parameter, up to the last one that the text has.
	Params []Param
	// DataBytes is the size of the constants that the sites hold.
	DataBytes int
	// Offsets are the frame offsets that are computed from arguments.
	Offsets []Offset
}

// Param is a parameter as it was written.
type Param struct {
	Name   string
	Offset int
}

// Site is a function that Program.Text calls and the executor provides.
type Site struct {
	// Name is that of a scalar or aggregate function. The same name always stands for the same
	// position in Program.Sites, the same kind of function and the same volatility.
	//
	// If Func has Rows, it is the name of a table-valued function with Width columns c1, c2 … Its
	// arguments are the position of the site and the one argument of Rows, a blob.
	Name   string
	Width  int
	Func   *types.Signature
	Args   []types.Type
	Result types.Type

	// Distinct says that an aggregate skips a row that equals the one before.
	Distinct bool
	// Currency says that tree.Aggregate.Currency follows the arguments. If there are several,
	// the result of the aggregate is types.MixedCurrency as a blob, which fails where it is used.
	Currency bool
	// Moving says that rows can leave the window frame of an aggregate.
	Moving bool
}

// The beginnings of Site.Name, which a number follows.
const (
	scalarPrefix    = "scalar_"
	volatilePrefix  = "volatile_"
	aggregatePrefix = "aggregate_"
	rowsPrefix      = "rows_"
)

// IsSite reports whether a name has the form of Site.Name.
func IsSite(name string) bool {
	switch strings.TrimRight(name, "0123456789") {
	case scalarPrefix, volatilePrefix, aggregatePrefix, rowsPrefix:
		return true
	}
	return false
}

// Statement writes a statement. The error is a *juno.QueryError.
func Statement(s *tree.Statement) (*Program, error) { return Outline(s, nil, nil) }

// Outline writes a statement so that its plan tells the sources apart. The alias of each is a path
// such as "/3/7": the names of the subqueries and parenthesized joins around it, and its own. The
// merged readers of WITH queries become such subqueries.
func Outline(
	s *tree.Statement, names map[*tree.Source]string, merged map[*tree.Source]bool,
) (p *Program, err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case refusal:
			p, err = nil, r.error
		default:
			panic(r)
		}
	}()
	w := &writer{env: s.Env, sources: map[*tree.Source]*binding{}, oldest: math.MaxInt}
	w.params, w.names, w.merged = len(s.Params), names, merged
	w.program.Text = w.query(s.Query)
	if s.Explain {
		w.program.Text = "EXPLAIN QUERY PLAN " + w.program.Text
	}
	program := w.program // a copy, so that a cached plan does not keep the writer
	return &program, nil
}

// writer writes one statement. Its methods return the text of a node, and panic with a refusal.
type writer struct {
	env     *types.Env
	program Program
	sites   map[siteKey]int
	work    int
	params  int // of the statement

	sources map[*tree.Source]*binding
	aliases []string // of the sources in scope, in lower case
	ctes    map[*tree.CTE]string
	serial  int // counts the sources and common table expressions so far
	oldest  int // the lowest serial that was referred to; see correlated

	names  map[*tree.Source]string // nil except for Outline
	merged map[*tree.Source]bool
	path   string

	level
	volatiles int  // counts the volatile calls so far
	collates  bool // the statement has a COLLATE of its own
}

// level is the state of the innermost SELECT.
type level struct {
	aggregates int
	sets       *groupingSets // of the innermost SELECT that has any
	filter     string        // a condition for the rows of every aggregate
}

type refusal struct{ error }

func fail(offset int, err *juno.QueryError) {
	err.Offset = offset
	panic(refusal{err})
}

// spend counts a part of the text, and returns it.
func (w *writer) spend(text string) string {
	if w.work += nodeBytes + len(text); w.work > workBytesMax || len(text) > TextBytesMax {
		err := types.Errorf("54001",
			"statement too complex: more than %d bytes once it is rewritten", TextBytesMax)
		err.Hint = "split the statement, or name repeated expressions in a subquery"
		fail(-1, err)
	}
	return text
}

// correlated calls write, and reports whether that referred to a source declared before.
func (w *writer) correlated(write func()) bool {
	oldest, serial := w.oldest, w.serial
	w.oldest = math.MaxInt
	write()
	found := w.oldest <= serial
	w.oldest = min(w.oldest, oldest)
	return found
}

func itoa(n int) string { return strconv.Itoa(n) }

func quoteName(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

func commas(parts []string) string { return strings.Join(parts, ", ") }

// columnName is the name of column i, from 0, of everything but a table.
func columnName(i int) string { return "c" + itoa(i+1) }
