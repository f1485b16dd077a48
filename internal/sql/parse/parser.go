package parse

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/types"
)

// Limits of a statement's shape. They bound the recursion of the parser and of everything that
// walks the tree.
const (
	StatementBytesMax = 1 << 20
	NestingMax        = 300 // calls of the parser inside each other; a bracket takes two
	ExprDepthMax      = 200
	WithTermsMax      = 100
	ChainMax          = 500 // tables in one join, and SELECTs in one set operation
	argsMax           = 100 // the arguments of a function of PostgreSQL
)

// FilePrefix begins the name of a WITH query that has the rows of a client's file.
const FilePrefix = "caller's file "

// FileHint is the hint for the syntax with which other databases read a file.
const FileHint = "in juno shell, read_csv('FILE') reads a file"

// Package expand sends the rows of a client's file as a string literal, which is the first argument
// of a call of DataFunction. It is one token however long it is. So these literals may have
// DataBytesMax bytes in total, in addition to StatementBytesMax.
const (
	DataFunction = "string_to_table"
	DataBytesMax = 16 << 20
)

// tokenBytes estimates the memory of a token, together with its node of the syntax tree.
const tokenBytes = 256

// Parser reads the tokens of one statement. It parses queries itself; other packages parse other
// statements with its methods. These methods panic on an error: see Catch.
type Parser struct {
	// Statement has what has been read so far, but no Query.
	Statement
	sqlite bool
	tokens []Token
	pos    int
	depth  int
	// defaultsAt is the offset of the query of an INSERT, or 0. If that query is a VALUES, its rows
	// may contain DEFAULT.
	defaultsAt int
}

// New returns a parser for a text with its settings prefix. The meter may be nil.
func New(text string, meter Meter) *Parser {
	s, start, err := query.Cut(text)
	if err != nil {
		Abort(err)
	}
	return NewWith(text, start, s, meter)
}

// NewWith returns a parser for text[start:], which has no prefix.
func NewWith(text string, start int, s query.Settings, meter Meter) *Parser {
	profile := types.ProfileOf(s.Dialect)
	checkLength(text, start, profile, meter)
	if i := strings.IndexByte(text, 0); i >= 0 {
		Fail(SyntaxError, i, "", "zero byte in the statement")
	}
	if !profile.SQLiteTokens && !utf8.ValidString(text) {
		Fail("22021", -1, "", "the statement is not UTF-8")
	}
	p := &Parser{
		Statement: Statement{Text: text, Start: start, Settings: s, Profile: profile},
		sqlite:    profile.SQLiteTokens,
		tokens:    make([]Token, 0, min(len(text)-start, 256)/4+1),
	}
	p.scan(NewLexer(text, start, profile), meter)
	return p
}

// checkLength refuses a statement or a prefix that is too long.
func checkLength(text string, start int, profile *types.Profile, meter Meter) {
	n, data := len(text)-start, 0
	if n > StatementBytesMax && n <= StatementBytesMax+DataBytesMax {
		data = dataBytes(NewLexer(text, start, profile))
	}
	if n-min(data, DataBytesMax) > StatementBytesMax || start > StatementBytesMax {
		Fail(TooComplex, -1, "", "statement of %d bytes, at most %d", max(n, start),
			StatementBytesMax)
	}
	if meter == nil || data == 0 {
		return
	}
	if err := meter.Spend(data); err != nil {
		Abort(err)
	}
}

// dataBytes returns the length of the literals that are the first argument of DataFunction.
func dataBytes(l *Lexer) (n int) {
	var name, open, literal Token
	for t := l.Next(); t.Kind != TokenEnd; t = l.Next() {
		if name.Is(TokenWord, DataFunction) && open.Is(TokenSymbol, "(") &&
			literal.Kind == TokenString && t.Is(TokenSymbol, ",") {
			n += literal.End - literal.Start
		}
		name, open, literal = open, literal, t
	}
	return n
}

// scan reads all tokens, and pairs the parentheses.
func (p *Parser) scan(l *Lexer, meter Meter) {
	var open []int
	for {
		t := l.Next()
		if l.fault != "" {
			Fail(SyntaxError, l.faultAt, l.hint, "%s", l.fault)
		}
		if meter != nil {
			if err := meter.Spend(tokenBytes); err != nil {
				Abort(err)
			}
		}
		if t.Is(TokenSymbol, "(") {
			open = append(open, len(p.tokens))
		} else if n := len(open) - 1; n >= 0 && t.Is(TokenSymbol, ")") {
			p.tokens[open[n]].close, open = int32(len(p.tokens)), open[:n]
		}
		if p.tokens = append(p.tokens, t); t.Kind == TokenEnd {
			return
		}
	}
}

// Peek returns the next token.
func (p *Parser) Peek() Token { return p.tokens[p.pos] }

// PeekAt returns the token n places ahead; -1 is the last one taken.
func (p *Parser) PeekAt(n int) Token { return p.tokens[max(min(p.pos+n, len(p.tokens)-1), 0)] }

// Take returns the next token and moves past it.
func (p *Parser) Take() Token {
	t := p.tokens[p.pos]
	if t.Kind != TokenEnd {
		p.pos++
	}
	return t
}

// Source returns a token as it is written.
func (p *Parser) Source(t Token) string { return p.Text[t.Start:t.End] }

// PrevEnd is where the last taken token ends.
func (p *Parser) PrevEnd() int { return p.PeekAt(-1).End }

// IsWord reports whether the token n places ahead is the keyword w, given in lower case.
func (p *Parser) IsWord(n int, w string) bool { return p.PeekAt(n).Is(TokenWord, w) }

// IsWords reports whether the next tokens are these keywords.
func (p *Parser) IsWords(words ...string) bool {
	for n, w := range words {
		if !p.IsWord(n, w) {
			return false
		}
	}
	return true
}

// IsSymbol reports whether the token n places ahead is a symbol.
func (p *Parser) IsSymbol(n int, s string) bool { return p.PeekAt(n).Is(TokenSymbol, s) }

// IsOperator reports whether the token n places ahead is an operator.
func (p *Parser) IsOperator(n int, s string) bool { return p.PeekAt(n).Is(TokenOperator, s) }

// Word takes these keywords if they are next.
func (p *Parser) Word(words ...string) bool { return p.IsWords(words...) && p.skip(len(words)) }

// Symbol takes a symbol if it is next.
func (p *Parser) Symbol(s string) bool { return p.IsSymbol(0, s) && p.skip(1) }

// Operator takes an operator if it is next.
func (p *Parser) Operator(s string) bool { return p.IsOperator(0, s) && p.skip(1) }

// opens takes a keyword and the parenthesis after it, if they are next.
func (p *Parser) opens(w string) bool { return p.IsWord(0, w) && p.IsSymbol(1, "(") && p.skip(2) }

// skip takes n tokens. It always returns true, so that it can end a chain of conditions.
func (p *Parser) skip(n int) bool {
	p.pos += n
	return true
}

// WantWord takes a keyword, or fails.
func (p *Parser) WantWord(w string) {
	if !p.Word(w) {
		p.FailHere(strings.ToUpper(w))
	}
}

// WantSymbol takes a symbol, or fails.
func (p *Parser) WantSymbol(s string) {
	if !p.Symbol(s) {
		p.FailHere(s)
	}
}

// Enter counts nesting; the caller defers Leave.
func (p *Parser) Enter() {
	if p.depth++; p.depth > NestingMax {
		Fail(TooComplex, p.Peek().Start, "", "nested more than %d deep", NestingMax)
	}
}

// Leave ends what Enter has begun.
func (p *Parser) Leave() { p.depth-- }

// chain fails if a join or a set operation has too many items, since each deepens the tree. n is
// their number so far, and what names them in the message.
func (p *Parser) chain(n int, what string) {
	if n > ChainMax {
		Fail(TooComplex, p.Peek().Start, "", "too many %s: at most %d", what, ChainMax)
	}
}

// Param takes a parameter.
func (p *Parser) Param() *Expr {
	t := p.Take()
	e := p.node(&Expr{Op: OpParam, Text: t.Text}, t.Start)
	_, e.Number = readParam(t, p.sqlite)
	p.Params = append(p.Params, e)
	return e
}

// Param returns the name or the number of a parameter; ? has neither. It panics on an error.
func (l *Lexer) Param(t Token) (name string, number int) { return readParam(t, l.sqlite) }

// readParam returns the name or the number of a parameter token, and fails if it is invalid.
func readParam(t Token, sqlite bool) (name string, number int) {
	rest := t.Text[1:]
	if rest == "" {
		return "", 0
	}
	if t.Text[0] != '?' && (t.Text[0] != '$' || !isDigit(rest[0])) {
		if err := juno.CheckArgName(rest); err != nil {
			Fail(SyntaxError, t.Start, "?1 and $1 go by position", "%v", err)
		}
		return rest, 0
	}
	n, err := strconv.Atoi(rest)
	valid := err == nil && n >= 1 && n <= juno.WriteArgsMax
	if sqlite && (!valid || strconv.Itoa(n) != rest) {
		Fail(NoParameter, t.Start, "", "parameter %.40s: want a number from 1 to %d", t.Text,
			juno.WriteArgsMax)
	} else if !valid {
		Fail(NoParameter, t.Start, "", "there is no parameter %s", cut(t.Text))
	}
	return "", n
}

// End takes any semicolons, and fails unless the text ends there.
func (p *Parser) End() {
	semicolon := p.Peek()
	for p.Symbol(";") {
	}
	switch t := p.Peek(); {
	case t.Kind == TokenEnd:
	case p.IsWords("as", "of"):
		Fail(SyntaxError, t.Start, "FROM accounts AS OF 4 WHERE …",
			"syntax error: AS OF must follow the name of a table")
	case !p.sqlite:
		p.FailHere("the end of the statement")
	case t != semicolon:
		Fail(SyntaxError, semicolon.Start, "", "one statement at a time")
	default:
		Fail(SyntaxError, t.Start, p.foreignSyntaxHint(), "syntax error near %.60q", p.Source(t))
	}
}
