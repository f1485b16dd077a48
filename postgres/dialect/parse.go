package dialect

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
)

// Limits of a statement's shape.
const (
	statementBytesMax = 1 << 20
	nestingMax        = 250 // calls of the parser inside each other; a bracket takes two
	exprDepthMax      = 1000
	argsMax           = 100 // of a function
	partsMax          = 200 // tables, and SELECTs with UNION between them
	// translationBytesMax is for functions that stand there several times in the translation,
	// inside each other.
	translationBytesMax = 4 * statementBytesMax
	paramsMax           = juno.WriteArgsMax
)

// parser reads one statement of PostgreSQL. What it does not know it refuses: nothing reaches the
// ledger or the catalog that it has not understood.
type parser struct {
	dialect *Dialect
	text    string
	tokens  []token
	pos     int
	depth   int
	parts   int
	params  int
	types   []uint32 // of parameters that are cast
	// defaultsAt is the place of the VALUES of an INSERT, whose rows may say DEFAULT; 0: none.
	defaultsAt int
	locking    bool // a query has FOR UPDATE or FOR SHARE
}

// fail ends the parse, or the translation, with an Error.
func fail(state string, offset int, hint, format string, args ...any) {
	panic(&Error{state, &juno.QueryError{
		Message: fmt.Sprintf(format, args...), Offset: offset, Hint: hint,
	}})
}

// catch turns fail into an error, and a mistake of this package, too: whoever sends a text must not
// end the process with it.
func catch(err *error) {
	switch p := recover().(type) {
	case nil:
	case *Error:
		*err = p
	default:
		*err = &Error{StateInternal, &juno.QueryError{
			Message: fmt.Sprintf("the statement could not be translated: %v", p), Offset: -1,
			Hint: "This is a bug: please report the statement.",
		}}
	}
}

// newParser cuts a text into tokens.
func newParser(text string) *parser {
	if len(text) > statementBytesMax {
		fail(StateLimit, -1, "", "statement of %d bytes, at most %d", len(text), statementBytesMax)
	}
	if i := strings.IndexByte(text, 0); i >= 0 {
		fail(StateSyntax, i, "", "zero byte in the statement")
	}
	if !utf8.ValidString(text) {
		fail("22021", -1, "", "the statement is not UTF-8")
	}
	p := &parser{text: text}
	l := lexer{text: text}
	for {
		t := l.next()
		if l.fault != "" {
			fail(StateSyntax, l.faultAt, "", "%s", l.fault)
		}
		p.tokens = append(p.tokens, t)
		if t.kind == tokenEnd {
			return p
		}
	}
}

func (p *parser) peek() token { return p.tokens[p.pos] }

func (p *parser) peekAt(n int) token { return p.tokens[min(p.pos+n, len(p.tokens)-1)] }

func (p *parser) take() token {
	t := p.tokens[p.pos]
	if t.kind != tokenEnd {
		p.pos++
	}
	return t
}

// prevEnd is where the last taken token ends.
func (p *parser) prevEnd() int { return p.tokens[max(p.pos-1, 0)].end }

// isWord reports whether the token n places ahead is the keyword w, given in lower case.
func (p *parser) isWord(n int, w string) bool {
	t := p.peekAt(n)
	return t.kind == tokenWord && t.text == w
}

// isWords reports whether the next tokens are these keywords.
func (p *parser) isWords(words ...string) bool {
	for n, w := range words {
		if !p.isWord(n, w) {
			return false
		}
	}
	return true
}

func (p *parser) isSymbol(n int, s string) bool {
	t := p.peekAt(n)
	return t.kind == tokenSymbol && t.text == s
}

func (p *parser) isOperator(n int, s string) bool {
	t := p.peekAt(n)
	return t.kind == tokenOperator && t.text == s
}

// word takes these keywords if they are next.
func (p *parser) word(words ...string) bool {
	if !p.isWords(words...) {
		return false
	}
	p.pos += len(words)
	return true
}

func (p *parser) symbol(s string) bool {
	if p.isSymbol(0, s) {
		p.pos++
		return true
	}
	return false
}

func (p *parser) wantWord(w string) {
	if !p.word(w) {
		p.failHere(strings.ToUpper(w))
	}
}

func (p *parser) wantSymbol(s string) {
	if !p.symbol(s) {
		p.failHere(s)
	}
}

// failHere complains about the next token where want was expected.
func (p *parser) failHere(want string) {
	t := p.peek()
	if t.kind == tokenEnd {
		fail(StateSyntax, t.start, "", "syntax error at end of input: expected %s", want)
	}
	fail(StateSyntax, t.start, "", "syntax error at or near %q: expected %s",
		cut(p.text[t.start:t.end]), want)
}

// cut shortens a text for a message, between characters.
func cut(s string) string {
	const bytesMax = 60
	if len(s) <= bytesMax {
		return s
	}
	n := bytesMax
	for !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n] + "…"
}

// refuse ends with "not supported".
func refuse(at int, hint, format string, args ...any) {
	fail(StateUnsupported, at, hint, format, args...)
}

// enter counts nesting; the caller defers leave.
func (p *parser) enter() {
	if p.depth++; p.depth > nestingMax {
		fail(StateLimit, p.peek().start, "", "nested more than %d deep", nestingMax)
	}
}

func (p *parser) leave() { p.depth-- }

// part counts tables and SELECTs, of which every walk of the query makes a call inside the last.
func (p *parser) part() {
	if p.parts++; p.parts > partsMax {
		fail(StateLimit, p.peek().start, "", "more than %d tables or queries", partsMax)
	}
}

// reserved words cannot be names of columns without quotes, except after AS.
var reserved = wordSet(`all analyse analyze and any array as asc asymmetric both case cast
	collate column constraint create current_catalog current_date current_role current_time
	current_timestamp current_user default deferrable desc distinct do else end except false fetch
	for foreign from grant group having in initially intersect into lateral leading limit localtime
	localtimestamp not null offset on only or order placing primary references returning select
	session_user some symmetric table then to trailing true union unique user using variadic when
	where window with`)

// joining words can be names of functions, and of no table or alias without AS.
var joining = wordSet(`authorization binary collation concurrently cross current_schema freeze
	full ilike inner is isnull join left like natural notnull outer overlaps right similar
	tablesample verbose`)

// notLabels are words that cannot be the label of a column without AS.
var notLabels = wordSet(`as char character create day filter for from group having hour intersect
	into limit minute month nchar not notnull offset on order over overlaps precision second time
	to union varying where window with within without year except fetch returning isnull is in
	like ilike similar between and or collate at escape operator`)

// isName reports whether the token n places ahead can be the name of a column.
func (p *parser) isName(n int) bool {
	t := p.peekAt(n)
	return t.kind == tokenQuoted || t.kind == tokenWord && !reserved[t.text]
}

// isAlias reports whether the next token can name a table without AS.
func (p *parser) isAlias() bool {
	t := p.peek()
	return t.kind == tokenQuoted ||
		t.kind == tokenWord && !reserved[t.text] && !joining[t.text]
}

func identOf(t token) ident { return ident{t.text, t.start} }

func (p *parser) wantName(what string) ident {
	if !p.isName(0) {
		p.failHere(what)
	}
	return identOf(p.take())
}

// label reads a name after AS, where every word will do.
func (p *parser) label() *ident {
	t := p.peek()
	if t.kind != tokenWord && t.kind != tokenQuoted {
		p.failHere("a name")
	}
	n := identOf(p.take())
	return &n
}

// nameList reads names in brackets, the first of which has been taken.
func (p *parser) nameList() []ident {
	names := []ident{p.wantName("a name")}
	for p.symbol(",") {
		names = append(names, p.wantName("a name"))
	}
	p.wantSymbol(")")
	return names
}

// param notes a parameter.
func (p *parser) param(t token) *expr {
	n, err := strconv.Atoi(t.text)
	if err != nil || n < 1 || n > paramsMax {
		fail(StateParameter, t.start, "", "there is no parameter %s",
			cut(p.text[t.start:t.end]))
	}
	p.params = max(p.params, n)
	return &expr{op: opParam, number: n, start: t.start, end: t.end}
}

// paramType notes the type that a parameter is cast to, the first one if there are several.
func (p *parser) paramType(n int, t *typeName) {
	for len(p.types) < n {
		p.types = append(p.types, 0)
	}
	if p.types[n-1] == 0 {
		p.types[n-1] = t.oid()
	}
}

// end wants the end of the statement.
func (p *parser) end() {
	for p.symbol(";") {
	}
	if p.peek().kind != tokenEnd {
		p.failHere("the end of the statement")
	}
}
