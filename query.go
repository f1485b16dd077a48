package juno

import (
	"fmt"
	"strings"
)

// Query is one read-only SQL statement and the limits it runs under.
// Text is a single statement, without the closing semicolon; `AS OF` is part of the text.
type Query struct {
	Text string
	// Args are the values of the parameters in the text, see Arg.
	Args []Arg
	// RowsMax stops the statement with an error after that many rows; 0 means the server's limit.
	RowsMax int
	// At makes the statement read the ledger as if that entry were the newest; 0 means the newest.
	// An `AS OF` in the statement can choose an earlier entry, but not a later index. If it names a
	// later time by constants or arguments, the last entry at or before that time replaces At.
	At Index
	// Whole refuses a result that would lack rows because the node or directory that runs the
	// statement lacks old entries, for example because it began with a snapshot.
	Whole bool
	// Shared refuses, with ErrLocal, a statement whose result depends on the node. Set it when
	// several nodes run the statement and their results are compared.
	Shared bool
	// Dialect is DialectJuno, the default, or DialectPostgres.
	Dialect string
	// TimeZone is the zone of conversions between times and dates, such as "Europe/Berlin"; empty
	// means UTC.
	TimeZone string
}

// The dialects of SQL. They share one parser and one list of functions; docs/reference/SQL.md has
// the differences.
const (
	DialectJuno     = "juno"
	DialectPostgres = "postgres"
)

// Column describes one column of a result. Kind is known before the first row. It is Null if the
// cells have different kinds or their kind cannot be inferred, as for JSON or a column of only
// NULLs. A cell is NULL or of Kind.Cells(); in a column of Float it may be an Integer, too.
type Column struct {
	Name string
	Kind ValueKind
}

// Head is the newest entry that a query saw. The result reflects no entry after it.
type Head struct {
	Pos
	Time Millis // commit time of that entry, milliseconds since 1970
}

// Rows is a query result that is read row by row. It is not safe for concurrent use.
type Rows interface {
	// Columns describes the result's columns; the caller must not change the slice.
	Columns() []Column
	// Next returns the next row, or false at the end or on an error; then Err says which. The row
	// is valid until the next call.
	Next() ([]Value, bool)
	// Err returns the error that ended the result early, such as a *QueryError, a context error or
	// an exceeded limit.
	Err() error
	// Head returns the position of the log that the whole statement was read at.
	Head() Head
	// Close releases the statement. It may be called twice, and after an error.
	Close() error
}

// FixedRows is a query result that is entirely in memory. It implements Rows.
type FixedRows struct {
	Shape []Column  // what Columns returns
	Cells [][]Value // the rows, in order
	At    Head      // what Head returns
	next  int
}

// Add appends a row.
func (r *FixedRows) Add(values ...Value) { r.Cells = append(r.Cells, values) }

// Columns implements Rows.
func (r *FixedRows) Columns() []Column { return r.Shape }

// Next implements Rows.
func (r *FixedRows) Next() ([]Value, bool) {
	if r.next >= len(r.Cells) {
		return nil, false
	}
	r.next++
	return r.Cells[r.next-1], true
}

// Err implements Rows.
func (*FixedRows) Err() error { return nil }

// Head implements Rows.
func (r *FixedRows) Head() Head { return r.At }

// Close implements Rows.
func (*FixedRows) Close() error { return nil }

// QueryError says why a statement was refused, and where in its text.
type QueryError struct {
	Message string
	Offset  int    // byte offset into Query.Text; -1 if the error has no single position
	Hint    string // what the user can write instead; may be empty
	Code    string // the SQLSTATE, such as "22012"; may be empty
	// Cause identifies some errors more exactly than Code, for the packages of Juno. It may be nil.
	// A node does not send it.
	Cause error `json:"-"`
}

// Unwrap returns Cause.
func (e *QueryError) Unwrap() error { return e.Cause }

// Error returns the message, and the hint after it.
func (e *QueryError) Error() string {
	if e.Hint == "" {
		return e.Message
	}
	return e.Message + " (" + e.Hint + ")"
}

// Limits of the arguments of one query. They also apply without a network, so that a query that
// works on an embedded ledger works on a remote one.
const (
	// ArgsMax limits the number of arguments. For a longer list, use VALUES or json_each.
	ArgsMax = 1000
	// WriteArgsMax replaces ArgsMax for a Write, whose arguments only go into the commands that are
	// made from them. It is the limit that database drivers expect.
	WriteArgsMax = 65535
	// ArgsBytesMax limits the total size of the names and values. The text of a query has the same
	// limit on the network.
	ArgsBytesMax = 64 << 10
	// ArgNameBytesMax bounds a name.
	ArgNameBytesMax = 64
	// argFixedBytes is the size at which a value counts unless it is a text, an amount or bytes.
	argFixedBytes = 8
)

// Arg is the value of one parameter of a query. Values never become a part of the SQL text, so no
// value can change what a statement does.
//
// A statement has parameters of one style: ? stands for the next argument; ?1 and $1 for the first;
// :name, @name and $name for the argument of that name, whichever of the three signs is before it.
// A parameter may stand wherever an expression may, also after AS OF. Every parameter needs an
// argument, and every argument a parameter.
type Arg struct {
	// Name is without the sign: one to ArgNameBytesMax letters, digits and underscores, and no
	// digit first. It is empty for an argument by position.
	Name string
	// Value is of any kind. A Text may be read as an amount, a number or a time where the statement
	// compares it with one. Only a Float is a floating-point number.
	Value Value
}

// Args returns arguments by position.
func Args(values ...Value) []Arg {
	args := make([]Arg, len(values))
	for i, v := range values {
		args[i].Value = v
	}
	return args
}

// Named returns an argument by name.
func Named(name string, v Value) Arg { return Arg{Name: name, Value: v} }

// CheckArgName returns an error unless s can be the name of a parameter.
func CheckArgName(s string) error {
	if s == "" || len(s) > ArgNameBytesMax {
		return fmt.Errorf("parameter name %.80q: %d bytes, want 1 to %d", s, len(s),
			ArgNameBytesMax)
	}
	for i := range len(s) {
		c := s[i]
		letter := c == '_' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
		if digit := '0' <= c && c <= '9'; !letter && (!digit || i == 0) {
			return fmt.Errorf("parameter name %.80q: want letters, digits and _, no digit first",
				s)
		}
	}
	return nil
}

// CheckArgs checks arguments by themselves, whatever the statement is: their number and bytes, that
// all have names or none, that no name comes twice, and that every value is valid for its kind. The
// error is a *QueryError.
func CheckArgs(args []Arg) error {
	if len(args) > ArgsMax {
		return argError(errArgCount, "%d arguments, at most %d", len(args), ArgsMax)
	}
	left := ArgsBytesMax
	for i := range args {
		if left -= args[i].bytes(); left < 0 {
			return argError(errArgBytes, "arguments of more than %d bytes", ArgsBytesMax)
		}
	}
	seen := map[string]bool{}
	for i := range args {
		a := &args[i]
		if (a.Name == "") != (args[0].Name == "") {
			return argError(nil,
				"argument %d %s: arguments go by name or by position, not by both", i+1, a.called())
		}
		if a.Name != "" {
			if err := CheckArgName(a.Name); err != nil {
				return argError(nil, "%v", err)
			}
			if seen[a.Name] {
				return argError(nil, "argument %s is given twice", a.Name)
			}
			seen[a.Name] = true
		}
		if err := a.Value.checkArg(); err != nil {
			return argError(valueCause(err), "argument %s: %v", a.label(i), err)
		}
	}
	return nil
}

func argError(cause error, format string, args ...any) error {
	return &QueryError{Message: fmt.Sprintf(format, args...), Offset: -1, Cause: cause}
}

// bytes returns the size at which the argument counts against ArgsBytesMax.
func (a *Arg) bytes() int {
	switch a.Value.Kind {
	case Text, Exact:
		return len(a.Name) + len(a.Value.Text)
	case Blob:
		return len(a.Name) + len(a.Value.Blob)
	}
	return len(a.Name) + argFixedBytes
}

// called completes a sentence about the argument in an error: "is called id", or "has no name".
func (a *Arg) called() string {
	if a.Name == "" {
		return "has no name"
	}
	return "is called " + a.Name
}

// label names the argument in errors: by its name, or else by its number. i counts from 0.
func (a *Arg) label(i int) string {
	if a.Name != "" {
		return a.Name
	}
	return fmt.Sprint(i + 1)
}

// Statement is one statement of a longer SQL text.
type Statement struct {
	Text   string // without the semicolon and the space around it
	Offset int    // where Text begins in the whole text, in bytes
	// Complete says that a semicolon ended the statement. The last statement of a text that is
	// still being typed is not complete, and may end inside a string or a comment.
	Complete bool
}

// Schema lists the tables and functions that a statement can use.
type Schema struct {
	Tables    []TableInfo
	Functions []FunctionInfo
}

// TableInfo describes a table, or a table-valued function.
type TableInfo struct {
	Name     string
	Doc      string // one line: what a row is
	Usage    string // the arguments of a table-valued function; empty for a table
	Function bool   // true for a table-valued function
	Columns  []ColumnInfo
	// Key lists columns that identify a row at any one point in time, and are never NULL. Unique
	// also lists identifying columns, but they may be NULL. Each is nil if the table has no such
	// columns.
	Key, Unique []string
}

// ColumnInfo describes a column of a table.
type ColumnInfo struct {
	Name string
	Kind ValueKind // Null where rows differ
	Doc  string    // one line; may be empty
	// NotNull says that the column is never NULL.
	NotNull bool
}

// FunctionInfo describes a function.
type FunctionInfo struct {
	Name  string // "round"
	Usage string // "round(x [, places])"
	Doc   string // one line: what it returns
}

// KindRevolution is the kind of a signed statement by which an administrator demands another leader
// (docs/internals/SPECIFICATION.md, E6).
const KindRevolution Kind = 16

// Envelopes returns the approvals of the change as statements to be opened by a Keyring.
func (m *ModeChange) Envelopes() []Envelope {
	all := make([]Envelope, len(m.Approvals))
	for i, a := range m.Approvals {
		all[i] = Envelope{Kind: KindMode, Key: a.Key, Body: m.body(), Signature: a.Signature}
	}
	return all
}

// CutTrial parses the statement "EXPLAIN CALL command [AS client, …]", which reports what a command
// would do. For other statements ok is false. The command is not SQL, and is returned unparsed.
func CutTrial(statement string) (command string, clients []string, ok bool) {
	rest := statement
	for _, word := range []string{"EXPLAIN", "CALL"} {
		rest = strings.TrimSpace(rest)
		if len(rest) <= len(word) || !strings.EqualFold(rest[:len(word)], word) ||
			!strings.ContainsRune(Blanks+"(", rune(rest[len(word)])) {
			return "", nil, false
		}
		rest = rest[len(word):]
	}
	command = strings.TrimRight(strings.TrimSpace(rest), ";"+Blanks)
	// Find the last AS. It belongs to the command, not to a list of clients, if a double quote, a
	// closing parenthesis or a closing brace follows it.
	i := len(command) - len(" AS ")
	for i > 0 && !beginsWithAs(command[i:]) {
		i--
	}
	if i <= 0 || strings.ContainsAny(command[i:], `")}`) {
		return command, nil, true
	}
	if strings.Count(command[:i], "'")%2 == 1 && strings.Count(command[i:], "'")%2 == 1 {
		return command, nil, true // the word is inside a string of SQL
	}
	for name := range strings.SplitSeq(command[i+len(" AS "):], ",") {
		clients = append(clients, strings.TrimSpace(name))
	}
	return strings.TrimSpace(command[:i]), clients, true
}

// beginsWithAs reports whether text begins with the word AS between two blanks. text must have at
// least four bytes.
func beginsWithAs(text string) bool {
	return strings.EqualFold(text[1:3], "AS") && strings.Trim(text[:1]+text[3:4], Blanks) == ""
}
