package writes

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/sql/parse"
)

// A CALL is written in one of two ways:
//
//	CALL hold.place!('room 7', 'bob', TIMESTAMP '2099-01-01', withdraw!('alice', 'USD', 50))
//	CALL (hold.place! "room 7" "bob" @2099-01-01 (withdraw! "alice" "USD" 50))
//
// The first is SQL, takes parameters, and becomes the second, which is a command as the ledger
// reads it. Every other command can stand after CALL, too; see template for those with values.

// callNode is a call of a function, a word of the language, or a value.
type callNode struct {
	name string
	args []*callNode
	call bool
	expr *parse.Expr // set for a value; nil for a call or a word
}

// IsCommand reports whether a statement is a CALL of a command, valid or not, that is written as
// the ledger reads it.
func IsCommand(text string) (is bool) {
	defer parse.Catch(new(error))
	is = true // the result if calledCommand panics with a syntax error
	_, _, is = calledCommand(text)
	return is
}

// calledCommand returns the command of such a CALL, and its offset. SQL's rules for quotes and
// comments do not apply to the command. ok is false if the statement is left to the SQL parser.
func calledCommand(text string) (called string, start int, ok bool) {
	l := parse.Tokens(text)
	if !l.Next().Is(parse.TokenWord, "call") {
		return "", 0, false
	}
	t := l.Next()
	// A journal command with values is a template.
	if t.Kind == parse.TokenPiece {
		return "", 0, false
	}
	// The lexer has recognized a whole command. Only semicolons may follow it.
	if t.Kind == parse.TokenCommand {
		for rest := l.Next(); rest.Kind != parse.TokenEnd; rest = l.Next() {
			if !rest.Is(parse.TokenSymbol, ";") {
				fail(rest.Start, "Group { …; … } makes one command of several",
					"syntax error near %.60q", text[rest.Start:rest.End])
			}
		}
		return t.Text, t.Start, true
	}
	// Anything else is a command if its text looks like one.
	start = t.Start
	called = strings.Trim(text[start:], ";"+juno.Blanks)
	if strings.Contains(called, juno.CodeMark) && checkCall(text) == nil {
		return "", 0, false // the mark is in a SQL string or comment
	}
	// CommandLanguage takes CALL name(arguments) for Hopper, the language of contracts. So Hopper
	// counts as a command only if it begins with a parenthesis.
	return called, start + strings.Index(text[start:], called), strings.HasPrefix(called, "(") ||
		called != "" && juno.CommandLanguage(called) != juno.LanguageHopper
}

// checkCall returns why a text is not CALL name(arguments).
func checkCall(text string) (err error) {
	defer parse.Catch(&err)
	p := &parser{Parser: parse.New(text, nil)}
	p.calls()
	p.End()
	return nil
}

// readCommand parses a command. It refuses a command after a memo, a name in single quotes, a text
// whose language is ambiguous, and a journal command with a syntax error. The text begins at offset
// start of the statement.
func readCommand(text string, start int) command.Parsed {
	// What looks like a memo may be a statement with an unclosed quote or comment, and what follows
	// the mark may be a text that a third party wrote.
	if command.HasMemo(text) {
		fail(start+strings.Index(text, juno.CodeMark),
			"close the quote or comment before it, or write CALL Post memo '…' debit …",
			"syntax error: after CALL, %s is allowed only inside a string or a comment",
			juno.CodeMark)
	}
	if err := command.CheckName(text); err != nil {
		fail(start, "", "%v", err)
	}
	c, err := command.Read(text)
	if err != nil {
		fail(start, "", "%v", err)
	}
	// Errors other than syntax errors are left to the ledger.
	if c.Invalid == nil || c.Invalid.Code != juno.CodeSyntax {
		return c
	}
	fail(start+c.Invalid.Offset, "", "syntax error: %s", c.Invalid.Cause)
	return c
}

// calls reads CALL name(arguments).
func (p *parser) calls() *callNode {
	p.WantWord("call")
	top := p.callArgument()
	if !top.call {
		fail(p.PrevEnd(), "CALL module.function!('text', 12.50)",
			"a bracket with arguments is missing")
	}
	return top
}

// callArgument reads a value, a word, or a call within a call.
func (p *parser) callArgument() *callNode {
	p.Enter()
	defer p.Leave()
	t := p.Peek()
	// A word begins a value if it is CAST, TRUE, FALSE or NULL, or a type as in TIMESTAMP '…' and
	// TIMESTAMP WITH TIME ZONE '…'. Any other word is a name.
	if t.Kind != parse.TokenWord && t.Kind != parse.TokenQuoted ||
		p.PeekAt(1).Kind == parse.TokenString ||
		p.IsWord(0, "cast") || p.IsWord(0, "true") || p.IsWord(0, "false") || p.IsWord(0, "null") ||
		p.IsWord(1, "with") || p.IsWord(1, "without") {
		return &callNode{expr: p.ReadOperand()}
	}
	if t.Kind == parse.TokenQuoted && !p.IsSymbol(1, "(") && !p.IsSymbol(1, ".") {
		// A name in double quotes cannot be a column here. It is read as a text, as in a program.
		p.Take()
		return &callNode{expr: &parse.Expr{Op: parse.OpString, Text: t.Text, Start: t.Start}}
	}
	n := &callNode{name: p.callName()}
	for p.Symbol(".") {
		n.name += "." + p.callName()
	}
	if !p.Symbol("(") {
		return n
	}
	n.call = true
	for !p.IsSymbol(0, ")") {
		if len(n.args) > 0 {
			p.WantSymbol(",")
		}
		n.args = append(n.args, p.callArgument())
	}
	p.WantSymbol(")")
	return n
}

// callName reads one part of the name of a function. It refuses any character that could end the
// name in a program.
func (p *parser) callName() string {
	t := p.Take()
	name := t.Text
	if t.Kind != parse.TokenQuoted {
		name = p.Source(t)
	}
	for i := range len(name) {
		if !parse.IsCallByte(name[i]) || name[i] >= 0x80 {
			fail(t.Start, "", "%.60q is no name of a function", name)
		}
	}
	if name == "" || t.Kind != parse.TokenWord && t.Kind != parse.TokenQuoted {
		fail(t.Start, "", "a name of a function is missing")
	}
	return name
}

// program writes the call as a program.
func (n *callNode) program(b *strings.Builder, c *constants) {
	arguments := *c
	arguments.inProgram = true
	n.write(b, &arguments)
}

func (n *callNode) write(b *strings.Builder, c *constants) {
	switch {
	case n.expr != nil:
		v, ok := c.value(n.expr)
		if !ok {
			fail(n.expr.Start, "SELECT it first, and hand it over as a parameter",
				"an argument of CALL is a text, a number, a time, a parameter or another call")
		}
		text, err := programText(&v)
		if err != nil {
			fail(n.expr.Start, "", "%v", err)
		}
		b.WriteString(text)
	case !n.call:
		b.WriteString(n.name)
	default:
		b.WriteString("(" + n.name)
		for _, a := range n.args {
			b.WriteByte(' ')
			a.write(b, c)
		}
		b.WriteByte(')')
	}
}

// programText writes a value as a literal of a program.
func programText(v *juno.Value) (string, error) {
	switch v.Kind {
	case juno.Null:
		return "none", nil
	case juno.Integer, juno.LogIndex:
		return fmt.Sprint(v.Integer), nil
	case juno.Boolean:
		return fmt.Sprint(v.Integer != 0), nil
	case juno.Exact:
		a, err := juno.ParseAmount(v.Text)
		return a.String(), err
	case juno.Instant:
		return "@" + juno.Millis(v.Integer).String(), nil
	case juno.Blob:
		return "0h" + hex.EncodeToString(v.Blob), nil
	case juno.Text:
		return quoteText(v.Text), nil
	}
	return "", errors.New("a floating-point number is no argument: want an exact one")
}

// quoteText writes a text in quotes. It escapes #, which could otherwise form the mark that ends a
// memo (juno.CodeMark); the ledger looks for that mark before it parses anything.
func quoteText(s string) string {
	return `"` + textQuoter.Replace(s) + `"`
}

var textQuoter = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "#", `\u{23}`)
