package sql

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/journal"
	"juno/internal/syntax"
)

// A CALL is written in one of two ways:
//
//	CALL hold.place!('room 7', 'bob', TIMESTAMP '2099-01-01', withdraw!('alice', 'USD', 50))
//	CALL (hold.place! "room 7" "bob" @2099-01-01 (withdraw! "alice" "USD" 50))
//
// The first is SQL, takes parameters, and becomes the second, which is a command as the ledger
// reads it. Every other command can stand after CALL, too.

// callNode is a call of a function, a word of the language, or a value.
type callNode struct {
	name string
	args []*callNode
	call bool
	expr *expr // of a value; nil for the others
}

// calledCommand returns the command after CALL, if it is written as the ledger reads it.
func calledCommand(text string) (command string, ok bool) {
	l := lexer{text: text}
	if t := l.next(); !strings.EqualFold(text[t.start:t.end], "CALL") {
		return "", false
	}
	command = strings.Trim(text[l.pos:], ";"+juno.Blanks)
	if t := l.next(); t.kind == tokenCommand {
		c, _ := syntax.Cut(text[t.start:])
		checkJournal(c.Text, t.start)
		for t = l.next(); t.kind != tokenEnd; t = l.next() {
			if text[t.start:t.end] != ";" {
				fail(t.start, "Group { …; … } makes one command of several",
					"syntax error near %.60q", text[t.start:t.end])
			}
		}
		return c.Text, true
	}
	return command, strings.HasPrefix(command, "(") ||
		command != "" && juno.CommandLanguage(command) != juno.LanguageHopper
}

// checkJournal refuses a journal command that does not parse. It begins at offset start.
func checkJournal(command string, start int) {
	_, err := journal.Parse(command)
	if err == nil || err.Code != juno.CodeSyntax { // the ledger refuses the others, with their code
		return
	}
	hint := ""
	if rest := command[err.Offset:]; rest != "" && strings.IndexByte("$?:'", rest[0]) >= 0 {
		hint = "a command takes texts in double quotes, and no parameters; INSERT takes them"
	}
	fail(start+err.Offset, hint, "syntax error: %s", err.Cause)
}

// calls reads CALL name(arguments).
func (p *writeParser) calls() *callNode {
	p.wantWord("CALL")
	top := p.callArgument()
	if !top.call {
		fail(p.prevEnd(), "CALL module.function!('text', 12.50)",
			"a bracket with arguments is missing")
	}
	return top
}

// callArgument reads a value, a word, or a call within a call.
func (p *writeParser) callArgument() *callNode {
	p.enter()
	defer p.leave()
	t := p.peek()
	if t.kind != tokenWord && t.kind != tokenQuoted || p.peekAt(1).kind == tokenString ||
		p.isWord(0, "CAST") || p.isWord(0, "TRUE") || p.isWord(0, "FALSE") || p.isWord(0, "NULL") {
		return &callNode{expr: p.binary(bindConcat)}
	}
	if t.kind == tokenQuoted && !p.isSymbol(1, "(") && !p.isSymbol(1, ".") {
		p.take() // there are no columns here, and in a program this is a text
		return &callNode{expr: p.node(&expr{op: opString, text: unquote(p.str(t))}, t.start)}
	}
	n := &callNode{name: p.callName()}
	for p.symbol(".") {
		n.name += "." + p.callName()
	}
	if !p.symbol("(") {
		return n
	}
	n.call = true
	for !p.isSymbol(0, ")") {
		if len(n.args) > 0 {
			p.wantSymbol(",")
		}
		n.args = append(n.args, p.callArgument())
	}
	p.wantSymbol(")")
	return n
}

// callName reads a part of the name of a function. Nothing in it can end the name.
func (p *writeParser) callName() string {
	t := p.take()
	name := unquote(p.str(t))
	for i := range len(name) {
		if !isWordByte(name[i]) && !isCallByte(name[i]) || name[i] >= 0x80 {
			fail(t.start, "", "%.60q is no name of a function", name)
		}
	}
	if name == "" || t.kind != tokenWord && t.kind != tokenQuoted {
		fail(t.start, "", "a name of a function is missing")
	}
	return name
}

// write writes the call as a program.
func (n *callNode) write(b *strings.Builder, args []juno.Arg) {
	switch {
	case n.expr != nil:
		v, ok := constant(n.expr, args)
		if !ok {
			fail(n.expr.start, "SELECT it first, and hand it over as a parameter",
				"an argument of CALL is a text, a number, a time, a parameter or another call")
		}
		text, err := programText(&v)
		if err != nil {
			fail(n.expr.start, "", "%v", err)
		}
		b.WriteString(text)
	case !n.call:
		b.WriteString(n.name)
	default:
		b.WriteString("(" + n.name)
		for _, a := range n.args {
			b.WriteByte(' ')
			a.write(b, args)
		}
		b.WriteByte(')')
	}
}

// programText writes a value as a program has it.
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

// quoteText writes a text in quotes. A # could make the mark that ends a memo, which is looked for
// before anything is read.
func quoteText(s string) string {
	return `"` + textQuoter.Replace(s) + `"`
}

var textQuoter = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "#", `\u{23}`)
