// Package parse reads the text of a SQL statement into a syntax tree. Read ast.go first, for the
// tree, and then parser.go.
//
// There is one grammar: PostgreSQL's SELECT, with the forms of SQLite that Juno's dialect accepts,
// and with AS OF, which reads a table at an earlier log entry or time. A profile (types.Profile)
// holds the rules of one dialect. Where the two grammars conflict, in tokens, reserved words and
// the precedence of operators, its flag SQLiteTokens decides. The lexer and the parser keep that
// flag in their field sqlite. The tree has no bound names and no types; package resolve adds them.
// A text may begin with a prefix of settings, such as SET STATEMENT … FOR. Every offset counts
// bytes of the whole text, including that prefix. An error without a position has the offset -1.
//
// The parser's methods follow a pattern. Peek, IsWord and the like only look ahead. Word, Symbol
// and Operator take the next tokens if they match, and report whether they did. WantWord and the
// like take them or fail. Fail and Refuse report an error by a panic, which Catch recovers. The
// expression c|0x20 is the lower case of an ASCII letter c.
//
// The lexer also recognizes a journal command after CALL, such as CALL Post …. That is the ledger's
// own language for writes, and has its own rules for quoting (lex_command.go). Its first word is
// called its verb. CALL can also name a function of a contract, which is a program that is stored
// in the ledger.
package parse

import (
	"juno/internal/query"
	"juno/internal/sql/types"
)

// Statement is a parsed query. Nothing changes it after the parser has returned it.
type Statement struct {
	Text     string // the whole text
	Start    int    // the offset of the statement, after the prefix
	Settings query.Settings
	Profile  *types.Profile
	Explain  bool // EXPLAIN [QUERY PLAN]
	Analyze  bool // EXPLAIN ANALYZE
	Query    *Query
	// Params are all OpParam, in the order of the text.
	Params  []*Expr
	Locking bool // some query has FOR UPDATE or FOR SHARE
	Lock    Lock // the details of those clauses
}

// Lock is the locking clauses of a statement.
type Lock struct {
	Exclusive bool // FOR UPDATE or FOR NO KEY UPDATE
	NoWait    bool
	Skip      bool // some clause has SKIP LOCKED
	// Queries lists the queries that have such a clause. Of lists the tables after OF, and All is
	// true if some clause has no OF.
	Queries []*Query
	Of      []string
	All     bool
}

// Op says what an expression is.
type Op uint8

// The expressions. Parentheses leave no node: see Expr.Parens.
const (
	OpNull     Op = iota
	OpBool        // Text: "true" or "false"
	OpInteger     // Text: decimal digits, of any size; a hexadecimal literal may yield "-1"
	OpDecimal     // Text: with a point or an exponent
	OpString      // Text
	OpBytes       // X'00ff': Text has the digits
	OpParam       // Text as written: $1, ?, ?1, :a, @a, $a; Number is n for $n and ?n, else 0
	OpName        // [[schema.]table.]column: Names
	OpStar        // * or table.*: Names
	OpWord        // Text: current_date, current_user …; Args may have a precision
	OpUnary       // Text Args[0]: "NOT" or an operator; a minus is not folded into a literal
	OpBinary      // Args[0] Text Args[1]: "AND", "OR" or an operator; != is "<>" and == is "="
	OpIs          // Args[0] IS [Not] Text: "null", "true", "false", "unknown"
	OpDistinct    // Args[0] IS [Not] DISTINCT FROM Args[1]; a IS b is IS NOT DISTINCT FROM
	OpLike        // Args[0] [Not] Text Args[1] [ESCAPE Args[2]]: "like", "similar", "glob" …
	OpBetween     // Args[0] [Not] BETWEEN Args[1] AND Args[2]; Text is "symmetric" or empty
	OpIn          // Args[0] [Not] IN (Args[1:]), which may be empty, or IN (Query)
	OpAny         // Args[0] Text ANY (Args[1]) or (Query); LIKE is "~~", NOT ILIKE "!~~*"
	OpAll         // as OpAny, with ALL
	OpCase        // CASE [Base] WHEN Whens THEN Thens [ELSE Else] END
	OpCast        // Args[0]::Type, CAST(Args[0] AS Type); Text is "literal" for Type 'text'
	OpCollate     // Args[0] COLLATE Names
	OpCall        // Call(Args…); also COALESCE, NULLIF, GREATEST, LEAST and GROUPING
	OpQuery       // (Query) as a value
	OpExists      // EXISTS (Query)
	OpRow         // (Args…) with two or more, or ROW(Args…), whose Text is "row"
	OpArray       // ARRAY[Args…] or ARRAY(Query)
	OpElement     // Args[0][Args[1]]; Text is ":" for a slice to Args[2], whose bounds may be nil
	OpField       // (Args[0]).Names[0], or (Args[0]).* without Names
	OpZone        // Args[0] AT TIME ZONE Args[1]
	OpOverlaps    // (Args[0], Args[1]) OVERLAPS (Args[2], Args[3])
	// OpGroups occurs only in Select.GroupBy and in itself. Text is "rollup", "cube" or "sets", and
	// Args are the items. There an OpRow without Text is a list, and () is one without Args.
	OpGroups
)

// Expr is one expression, Text[Start:End] of its statement.
type Expr struct {
	Op         Op
	Not        bool
	Parens     bool // it is in parentheses, which Start and End include
	Start, End int
	At         int // where an error about it points: its operator, or its first token
	Text       string
	Number     int
	Names      []Ident
	Args       []*Expr
	Query      *Query
	Call       *Call
	Type       *TypeName

	Base, Else   *Expr // the parts of a CASE; may be nil
	Whens, Thens []*Expr

	depth int // the depth of its tree, not counting what is in Query and Call
}

// Ident is a name and its place.
type Ident struct {
	Text       string // without quotes; folded unless it is Quoted or the profile has SQLiteTokens
	Start, End int
	Quoted     bool
}

// TypeName is the name of a type. INTERVAL '1' DAY is an OpCast to interval with Fields.
type TypeName struct {
	// Name is the name in pg_type if the type is written in standard SQL: int4 for integer, bpchar
	// for char. Otherwise it is as written, in lower case unless it is quoted. With SQLiteTokens, a
	// quoted name without a schema is in lower case too, and DOUBLE alone is float8.
	Name       string
	Modifier   types.Modifier // char is char(1), except in a literal and with SQLiteTokens
	Array      bool
	Start, End int // only the text distinguishes REAL from FLOAT4
}

// Call is what a function call has besides its arguments. Calls with keywords have the names and
// the order of arguments of PostgreSQL's catalog: extract('year', x), substring(x, from, for),
// position(x, sought), overlay(x, new, from, for), btrim, ltrim and rtrim(x, characters).
type Call struct {
	Schema   string // "" if there is none
	Name     Ident
	Keywords bool // it is written in a form of the SQL standard, such as TRIM(BOTH … FROM …)
	Star     bool // count(*)
	Distinct bool
	Variadic bool    // the last argument follows VARIADIC
	ArgNames []Ident // the names of the last len(ArgNames) arguments: days => 1
	Order    []OrderTerm
	Within   bool // Order belongs to WITHIN GROUP
	Filter   *Expr
	Over     *Window
}

// Window is a window definition, or only the name of one.
type Window struct {
	Start     int
	Base      *Ident // may be nil
	Bare      bool   // OVER name, without parentheses
	Partition []*Expr
	Order     []OrderTerm
	Units     string // "ROWS", "RANGE" or "GROUPS"; empty without a frame
	From, To  Bound  // without BETWEEN, To is CURRENT ROW
	Exclude   string // "", "CURRENT ROW", "GROUP" or "TIES"
}

// Bound is an end of a frame.
type Bound struct {
	Words  string // "UNBOUNDED PRECEDING", "CURRENT ROW" …; after Offset "PRECEDING", "FOLLOWING"
	Offset *Expr
}

// OrderTerm is one term of an ORDER BY.
type OrderTerm struct {
	Expr  *Expr
	Desc  bool
	Nulls string // "", "first" or "last"
}

// Query is SELECT … [UNION …] [ORDER BY …] [LIMIT …] with the WITH before it.
type Query struct {
	Start, End int
	Recursive  bool
	With       []*CTE
	Body       *Body
	Order      []OrderTerm
	Limit      *Expr // nil for none and for ALL; also FETCH FIRST
	Offset     *Expr
	Ties       bool // FETCH FIRST n ROWS WITH TIES
}

// CTE is one common table expression.
type CTE struct {
	Name    Ident
	Columns []Ident
	Query   *Query
	// Materialized is MATERIALIZED. NOT MATERIALIZED is the default.
	Materialized bool
}

// Body has exactly one of Select, Values, Query and SetOp.
type Body struct {
	Start  int
	Select *Select // also TABLE name
	Values [][]*Expr
	Query  *Query // in parentheses

	SetOp       string // "UNION", "INTERSECT" or "EXCEPT"; the parser has applied the precedence
	All         bool
	Left, Right *Body
}

// Select is one SELECT without ORDER BY and LIMIT.
type Select struct {
	Distinct   bool // without ON
	DistinctOn []*Expr
	Results    []Result // may be empty, but not with SQLiteTokens
	// From has the items between commas. With SQLiteTokens a comma is a join like the others,
	// so that there is at most one item.
	From          []*Source
	FromEnd       int // in the text; 0 without the word FROM
	Where         *Expr
	GroupBy       []*Expr
	GroupDistinct bool // GROUP BY DISTINCT
	Having        *Expr
	Windows       []NamedWindow
}

// NamedWindow is an item of a WINDOW clause.
type NamedWindow struct {
	Name   Ident
	Window *Window
}

// Result is one item of a select list; a star is an expression of OpStar.
type Result struct {
	Expr  *Expr
	Alias *Ident
}

// Source is an item of FROM. It has exactly one of Join, Table, Call and Query.
type Source struct {
	Start int

	// Join is "INNER", "LEFT", "RIGHT", "FULL" or "CROSS". A comma with SQLiteTokens is "INNER".
	// Any join may lack a condition.
	Join        string
	Natural     bool
	Left, Right *Source
	On          *Expr
	Using       []Ident

	Schema     *Ident // of Table; may be nil. With SQLiteTokens it is main or a contract module.
	Table      *Ident
	Call       *Expr // an OpCall, or an OpWord
	Ordinality bool
	Query      *Query
	Lateral    bool
	AsOf       *AsOf

	Alias   *Ident // also of a join in parentheses
	Columns []Ident
}

// AsOf is the position at which a table of the ledger is read.
type AsOf struct {
	Start int
	// Time is true if keywords mark Moment as a time and not a log index: it follows FOR
	// SYSTEM_TIME AS OF, TIMESTAMP, DATE or END OF DAY. These words are not part of Moment, except
	// a TIMESTAMP that begins a type such as TIMESTAMP WITH TIME ZONE.
	Time   bool
	Day    bool // the end of the day of Moment: DATE or END OF DAY
	Moment *Expr
}

// Meter counts the memory that parsing takes.
type Meter interface {
	// Spend counts bytes, and returns an error if the parser must stop.
	Spend(bytes int) error
}
