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
	// At is the index that the statement is read at, as if it were the newest; 0: the newest. An
	// `AS OF` of its own goes before it.
	At Index
	// Whole refuses an answer that would lack entries whose history this ledger does not hold.
	Whole bool
	// Shared refuses, with ErrLocal, a statement whose answer depends on the node: others are asked
	// the same, and the answers are compared.
	Shared bool
	// Dialect is DialectJuno, the default, or DialectPostgres.
	Dialect string
	// TimeZone is the zone of conversions between times and dates, such as "Europe/Berlin"; empty
	// means UTC.
	TimeZone string
}

// The dialects of SQL. They share one parser and one list of functions; docs/SQL.md has the
// differences.
const (
	DialectJuno     = "juno"
	DialectPostgres = "postgres"
)

// Column names one column of an answer. Kind is known before the first row; it is Null where the
// cells are of different kinds, or nothing tells: JSON, or a column of nothing but NULL. A cell is
// NULL or of Kind.Cells(); in a column of Float it may be an Integer, too.
type Column struct {
	Name string
	Kind ValueKind
}

// Head is the newest entry that an answer saw: everything at or before it, nothing after it.
type Head struct {
	Pos
	Time Millis // commit time of that entry, milliseconds since 1970
}

// Rows is an answer that is read row by row. It is not safe for concurrent use.
type Rows interface {
	// Columns returns the shape of the answer; the caller must not change it.
	Columns() []Column
	// Next returns the next row, or false at the end or on an error; then Err says which.
	// The row is the caller's until the next call.
	Next() ([]Value, bool)
	// Err returns what ended the answer early: a *QueryError, a context error, a limit.
	Err() error
	// Head returns the position of the log that the whole statement was read at.
	Head() Head
	// Close releases the statement. It may be called twice, and after an error.
	Close() error
}

// FixedRows is an answer that is all in memory. It implements Rows.
type FixedRows struct {
	Shape []Column  // what Columns returns
	Cells [][]Value // of the rows, in their order
	At    Head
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

// QueryError is a statement that was refused, with the place for a caret.
type QueryError struct {
	Message string
	Offset  int    // byte offset into Query.Text, -1 where there is no single place
	Hint    string // what the user can write instead; may be empty
	Code    string // the SQLSTATE, such as "22012"; may be empty
}

// Error returns the message, and the hint after it.
func (e *QueryError) Error() string {
	if e.Hint == "" {
		return e.Message
	}
	return e.Message + " (" + e.Hint + ")"
}

// Limits of the arguments of one query, here and on the network alike: what works on a ledger in
// this process works on one far away.
const (
	// ArgsMax bounds their number; a list that is longer is joined from VALUES or json_each.
	ArgsMax = 1000
	// WriteArgsMax is ArgsMax for a Write, whose arguments go no further than to the commands that
	// are made of them. It is what drivers of databases are used to.
	WriteArgsMax = 65535
	// ArgsBytesMax bounds their names and values together: as much as a query itself may have on
	// the network.
	ArgsBytesMax = 64 << 10
	// ArgNameBytesMax bounds a name.
	ArgNameBytesMax = 64
	// argFixedBytes is what a value counts that is no text and no bytes.
	argFixedBytes = 8
)

// Arg is the value of one parameter of a query. Values never become a part of the SQL text, so no
// value can change what a statement does.
//
// A statement has parameters of one style: ? stands for the next argument; ?1 and $1 for the first;
// :name, @name and $name for the argument of that name, whichever of the three signs is before it.
// A parameter may stand wherever an expression may, also after AS OF. Every parameter wants an
// argument, and every argument a parameter.
type Arg struct {
	// Name is without the sign: one to ArgNameBytesMax letters, digits and underscores, and no
	// digit first. It is empty for an argument by position.
	Name string
	// Value is of any kind. It is bound as it is: a Text is never read as a number by itself, and
	// only a Float is a floating-point number.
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

// CheckArgName reports whether s can be the name of a parameter.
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

// CheckArgs checks arguments by themselves, whatever the statement is: their number and bytes,
// that all have names or none, that no name comes twice, and that every value is one of its kind.
// The error is a *QueryError that names the argument.
func CheckArgs(args []Arg) error {
	if len(args) > ArgsMax {
		return argError("%d arguments, at most %d", len(args), ArgsMax)
	}
	left := ArgsBytesMax
	for i := range args {
		if left -= args[i].bytes(); left < 0 {
			return argError("arguments of more than %d bytes", ArgsBytesMax)
		}
	}
	seen := map[string]bool{}
	for i := range args {
		a := &args[i]
		if (a.Name == "") != (args[0].Name == "") {
			return argError("argument %d %s: arguments go by name or by position, not by both",
				i+1, a.called())
		}
		if a.Name != "" {
			if err := CheckArgName(a.Name); err != nil {
				return argError("%v", err)
			}
			if seen[a.Name] {
				return argError("argument %s is given twice", a.Name)
			}
			seen[a.Name] = true
		}
		if err := a.Value.checkArg(); err != nil {
			return argError("argument %s: %v", a.label(i), err)
		}
	}
	return nil
}

func argError(format string, args ...any) error {
	return &QueryError{Message: fmt.Sprintf(format, args...), Offset: -1}
}

// bytes is what the argument counts against ArgsBytesMax.
func (a *Arg) bytes() int {
	switch a.Value.Kind {
	case Text, Exact:
		return len(a.Name) + len(a.Value.Text)
	case Blob:
		return len(a.Name) + len(a.Value.Blob)
	}
	return len(a.Name) + argFixedBytes
}

func (a *Arg) called() string {
	if a.Name == "" {
		return "has no name"
	}
	return "is called " + a.Name
}

// label names the argument at place i, from 0.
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

// Schema is what a statement can name.
type Schema struct {
	Tables    []TableInfo
	Functions []FunctionInfo
}

// TableInfo describes a table, or a table-valued function.
type TableInfo struct {
	Name     string
	Doc      string // one line: what a row is
	Usage    string // of a table-valued function: its arguments; empty for a table
	Function bool
	Columns  []ColumnInfo
	// Key are the columns that tell the rows apart at any one moment; none of them is ever NULL.
	// Unique does the same where a column may be NULL. Both are nil where there is no such thing.
	Key, Unique []string
}

// ColumnInfo describes a column of a table.
type ColumnInfo struct {
	Name string
	Kind ValueKind // Null where rows differ
	Doc  string    // one line; may be empty
	// NotNull says that the column never is.
	NotNull bool
}

// FunctionInfo describes a function.
type FunctionInfo struct {
	Name  string // "round"
	Usage string // "round(x [, places])"
	Doc   string // one line: what it returns
}

// KindRevolution is the kind of an administrator's demand for another leader
// (docs/SPECIFICATION.md, E6).
const KindRevolution Kind = 16

// Envelopes returns the approvals of the change as statements to be opened by a Keyring.
func (m *ModeChange) Envelopes() []Envelope {
	all := make([]Envelope, len(m.Approvals))
	for i, a := range m.Approvals {
		all[i] = Envelope{Kind: KindMode, Key: a.Key, Body: m.body(), Signature: a.Signature}
	}
	return all
}

// CutTrial takes the statement "EXPLAIN CALL command [AS client, …]" apart, which says what a
// command would do. Of other statements ok is false. The command is no SQL: nothing in it is read.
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

// beginsWithAs reports whether four or more bytes begin with the word AS between blanks.
func beginsWithAs(text string) bool {
	return strings.EqualFold(text[1:3], "AS") && strings.Trim(text[:1]+text[3:4], Blanks) == ""
}
