// Package writes turns INSERT and CALL into commands.
//
// It knows only the text and its arguments. A plain VALUES list of constants becomes commands at
// once. For any other INSERT, the package returns the query that computes all the rows, in the
// dialect and time zone of the statement. The ledger checks which accounts exist, and who may do
// what, when it gets the commands. Errors are *juno.QueryError. Inside the package they are panics,
// which parse.Catch recovers.
//
// CALL is followed by one of three things:
//
//   - A call of a contract's function in SQL's syntax, which becomes a program (call.go).
//   - A command as the ledger reads it, which is passed on unchanged (call.go). A few are refused
//     here, such as a journal command with a syntax error or a key.
//   - A journal command, such as Post, in which some values are SQL literals or parameters. That is
//     a template (journal.go). The lexer returns its verb, and the parts that SQL would read
//     differently, as tokens of the kind parse.TokenPiece.
//
// A command is the text that a client signs and the ledger executes. A journal command begins with
// a verb such as Post, which books an entry, or Open, which opens an account. A program is a
// command in Hopper, the Lisp-like language of contracts, or in the older language Hoplite. A memo
// is free text before a program, which juno.CodeMark ends. A command may also be a Group of several
// commands, and its key, if it has one, is an idempotency key.
//
// Profile.LooseTypes and Profile.ExactNumbers are set in the dialect juno, and clear in the dialect
// postgres. A kind is a juno.ValueKind, the coarse type of a value, and juno.Null as a kind means
// that it is not known or does not apply.
//
// Read writes.go first, then insert.go and call.go.
package writes

import (
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/command"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

// Is reports whether a statement is an INSERT or a CALL.
func Is(text string) bool {
	return parse.Tokens(text).Next().Is(parse.TokenWord, "call") ||
		parse.StartsInsert(parse.Tokens(text))
}

// Parse makes commands of the rows of a statement.
func Parse(text string, args []juno.Arg) (w *juno.Write, err error) {
	defer parse.Catch(&err)
	defer parseAlone(text)()
	s := read(text)
	c := newConstants(s, args)
	w = s.newWrite()
	switch {
	case s.query != nil:
		s.rows(w, c)
	case s.call != nil:
		var b strings.Builder
		s.call.program(&b, c)
		command.Call(w, readCommand(b.String(), 0))
	case s.template != nil:
		command.Call(w, s.template.bind(c))
	case s.command.HasKey():
		fail(0, "", "%v", command.ErrKeyed)
	default:
		command.Call(w, s.command)
	}
	return w, nil
}

// Describe returns what is known of a statement before its parameters have values.
func Describe(text string) (w *juno.Write, err error) {
	defer parse.Catch(&err)
	defer parseAlone(text)()
	s := read(text)
	w = s.newWrite()
	w.Parameters = s.parameters()
	return w, nil
}

func fail(offset int, hint, format string, args ...any) {
	parse.Fail(parse.SyntaxError, offset, hint, format, args...)
}

// statement is a parsed write. It has one of query, call, template and command, and does not
// change.
type statement struct {
	parse.Statement
	write    juno.Write       // without rows
	kinds    []juno.ValueKind // the kinds of the columns; Null for those that the ledger generates
	query    *parse.Query     // the VALUES or SELECT of an INSERT
	head     [2]int           // where INSERT and its query begin
	call     *callNode
	template *template
	command  command.Parsed
}

func (s *statement) newWrite() *juno.Write {
	w := s.write
	w.Columns, w.Returning = slices.Clone(w.Columns), slices.Clone(w.Returning)
	w.AcceptsWarnings = s.Settings.Warnings == query.Accept
	return &w
}

// parser reads a statement that writes.
type parser struct {
	*parse.Parser
	*statement
	table   schema.Writable // the table of an INSERT
	columns []parse.Ident   // the columns that an INSERT names
}

// read parses a statement, unless it is in the cache.
func read(text string) *statement {
	if s := recent.get(text); s != nil {
		return s
	}
	if called, start, ok := calledCommand(text); ok {
		return &statement{command: readCommand(called, start)}
	}
	p := &parser{Parser: parse.New(text, nil), statement: &statement{}}
	p.readAll()
	if p.statement.Statement = p.Parser.Statement; len(p.statement.Params) > 0 {
		recent.put(text, p.statement)
	}
	return p.statement
}

func (p *parser) readAll() {
	switch {
	case p.PeekAt(1).Kind == parse.TokenPiece:
		p.template = p.journalCommand()
	case p.IsWord(0, "call"):
		p.call = p.calls()
	default:
		p.insert()
	}
	p.End()
}

const (
	// longBytes is the length above which statements are parsed one at a time, and not cached.
	// Parsing takes about a hundred times the length of the text in memory, and there is no engine
	// here to count it.
	longBytes = 16 << 10
	// keptBytesMax bounds the texts of the statements that are kept.
	keptBytesMax = 64 << 10
)

var longWrite sync.Mutex

// parseAlone waits until a text may be parsed, and returns the function to call afterwards. Only a
// text longer than longBytes has to wait.
func parseAlone(text string) (done func()) {
	if len(text) <= longBytes {
		return func() {}
	}
	longWrite.Lock()
	return longWrite.Unlock
}

// cache keeps statements with parameters, which programs send again. It is emptied when it is full.
type cache struct {
	mu     sync.Mutex
	byText map[string]*statement
	bytes  int
}

var recent cache

func (c *cache) get(text string) *statement {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.byText[text]
}

func (c *cache) put(text string, s *statement) {
	if len(text) > longBytes {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.bytes += len(text); c.byText == nil || c.bytes > keptBytesMax {
		c.byText, c.bytes = map[string]*statement{}, len(text)
	}
	c.byText[text] = s
}
