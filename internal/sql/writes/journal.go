package writes

import (
	"bytes"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// template is a journal command that contains SQL values, which are bound as its fields:
//
//	CALL Post ref $1 memo 'room 7' run hold.place!($2, 'bob', $3, withdraw!($4, 'USD', 50))
type template struct {
	journal.Template
	values map[int]*callNode // by offset
	start  int
}

// journalCommand reads CALL and a journal command with values. The text of the template keeps every
// token at its offset in the statement. Each value is replaced by a placeholder, and CALL and the
// comments by blanks.
func (p *parser) journalCommand() *template {
	p.WantWord("call")
	t := &template{values: map[int]*callNode{}, start: p.Peek().Start}
	text := bytes.Repeat([]byte{' '}, len(p.Parser.Text))
	for next := p.Peek(); next.Kind != parse.TokenEnd && !p.IsSymbol(0, ";"); next = p.Peek() {
		if n := p.commandValue(); n != nil {
			text[next.Start], t.values[next.Start] = journal.Placeholder, n
		} else {
			copy(text[next.Start:], p.Source(p.Take()))
		}
	}
	end := p.PrevEnd()
	t.Text, t.Source = string(text[:end]), p.Parser.Text[:end]
	return t
}

// commandValue reads a SQL value, or the call after the keyword run. It returns nil if neither
// comes next. A word belongs to the command, unless it begins one of these values: NULL, CAST(…),
// DATE '…' in capitals, a TIMESTAMP or TIMESTAMPTZ literal after until, or to_timestamp(…).
func (p *parser) commandValue() *callNode {
	switch t := p.Peek(); {
	case t.Kind == parse.TokenPiece:
		return nil
	case t.Kind != parse.TokenWord, p.IsWord(0, "null"), p.IsWord(0, "cast") && p.IsSymbol(1, "("),
		p.Source(t) == "DATE" && p.PeekAt(1).Kind == parse.TokenString,
		p.IsWord(-1, "until") && (p.IsWord(0, "timestamp") || p.IsWord(0, "timestamptz")),
		!p.IsWord(-1, "run") && p.IsWord(0, toTimestamp) && p.IsSymbol(1, "("):
		return &callNode{expr: p.ReadOperand()}
	case p.IsWord(-1, "run"):
		return p.callArgument()
	}
	return nil
}

// bind returns the command with the values of its parameters.
func (t *template) bind(c *constants) command.Parsed {
	fields, omitted, invalid := t.Bind(boundValues{t, c})
	if invalid != nil {
		failInvalid(invalid)
	}
	checkOmitted(fields, omitted)
	// The command is parsed again, so that only a text that the ledger will read as these fields
	// gets signed. A program may be written in a way that makes the text a memo, and NULL may have
	// omitted every clause.
	bound := readCommand(fields.String(), t.start)
	switch {
	case bound.Journal == nil:
		fail(t.start, "", "the program has %s outside of its strings", juno.CodeMark)
	case bound.HasKey():
		fail(t.start, "", "%v", command.ErrKeyed)
	case len(bound.Text) > juno.CommandTextBytesMax:
		parse.Fail("54000", t.start, "", "the command has %d bytes, at most %d", len(bound.Text),
			juno.CommandTextBytesMax)
	}
	return bound
}

func failInvalid(e *journal.Error) {
	if e.Code == juno.CodeSyntax {
		fail(e.Offset, "", "syntax error: %s", e.Cause)
	}
	parse.Fail("22023", e.Offset, "", "%s %s", e.Code, e.Cause)
}

// useKinds gives the kinds that are reported to drivers for parameters. A date is a text, as in an
// INSERT.
var useKinds = map[journal.Use]juno.ValueKind{
	journal.AsText: juno.Text, journal.AsWord: juno.Text, journal.AsDate: juno.Text,
	journal.AsAmount: juno.Exact, journal.AsCount: juno.Integer, journal.AsTime: juno.Instant,
}

// noteKinds adds to kinds the kind that each value of the template is used as.
func (t *template) noteKinds(kinds map[*parse.Expr]juno.ValueKind) {
	uses, invalid := t.Uses()
	if invalid != nil {
		failInvalid(invalid)
	}
	for offset, use := range uses { // order: each has its own key
		e := t.values[offset].expr
		if seconds := secondsOf(e); seconds != nil {
			kinds[seconds] = juno.Exact
		} else {
			kinds[e] = useKinds[use]
		}
	}
}

// boundValues implements journal.Arguments.
type boundValues struct {
	*template
	constants *constants
}

// IsNull implements journal.Arguments.
func (b boundValues) IsNull(offset int) bool { return b.value(offset).Kind == juno.Null }

// Text implements journal.Arguments.
func (b boundValues) Text(offset int, as journal.Use) string {
	if as == journal.AsProgram {
		return b.program(offset)
	}
	if as == journal.AsTime {
		return b.time(offset)
	}
	v := b.value(offset)
	switch {
	case v.Kind == juno.Null:
		parse.Fail("22004", offset, "", "NULL where a value is wanted")
	case as == journal.AsDate:
		return dateText(&v, offset)
	// A text can serve for any of the remaining uses, and an exact number for any of them but
	// AsText.
	case v.Kind == juno.Text:
	case as == journal.AsText:
		fail(offset, "CAST(x AS TEXT)", "want a text, not %s", v.Kind)
	case v.Kind == juno.Integer || v.Kind == juno.LogIndex:
		return strconv.FormatInt(v.Integer, 10)
	case v.Kind != juno.Exact:
		fail(offset, "", "want a text or an exact number, not %s", v.Kind)
	}
	checkText(v.Text, offset)
	// A number is passed on in its plain form, unless it is used as a text.
	if plain, err := syntax.PlainNumber(v.Text); err == nil && as != journal.AsText {
		return plain
	}
	return v.Text
}

// time returns the text of a deadline, which must have a zone. It reads the text under a cast
// itself, because the cast would put a time without a zone into the session's zone, and turn a date
// into its midnight.
func (b boundValues) time(offset int) string {
	e := b.values[offset].expr
	other := false // a cast to a type that is neither a time nor a text
	for ; e != nil && e.Op == parse.OpCast && !e.Type.Array; e = e.Args[0] {
		t := types.Named(e.Type.Name)
		kind := castKinds[t]
		other = other || lacksZone(t) || kind != juno.Instant && kind != juno.Text
	}
	b.value(offset) // refuses what is no constant
	v, _ := b.constant(e)
	switch {
	// These have no zone or are no times, and are refused below.
	case other || lacksZone(b.constants.declared(e)):
	case v.Kind == juno.Instant:
		return juno.Millis(v.Integer).String()
	case v.Kind == juno.Text:
		if _, err := journal.ParseTime(v.Text); err != nil {
			parse.Fail("22007", offset, "", "%v", err)
		}
		return v.Text
	}
	parse.Fail("22007", offset, "", "want a time with its zone, such as '2027-01-08T12:00:00Z'")
	return ""
}

func lacksZone(t types.Type) bool { return t == types.Date || t == types.Timestamp }

// program returns the call after run as the text of a program.
func (b boundValues) program(offset int) string {
	n := b.values[offset]
	if !n.call {
		fail(offset, "run module.function!($1, 12.50)", "run takes a call, and no value")
	}
	var text strings.Builder
	n.program(&text, b.constants)
	checkText(text.String(), offset)
	return text.String()
}

func checkText(text string, offset int) {
	if !utf8.ValidString(text) || strings.IndexByte(text, 0) >= 0 {
		parse.Fail("22021", offset, "", "want UTF-8 without zero bytes")
	}
}

// value returns the value at an offset, and refuses anything that is not a constant.
func (b boundValues) value(offset int) juno.Value {
	e := b.values[offset].expr
	if e == nil {
		fail(offset, "", "a call can only follow run")
	}
	isUUID := e.Op == parse.OpCast && !e.Type.Array && types.Named(e.Type.Name) == types.UUID
	if isUUID {
		e = e.Args[0]
	}
	v, ok := b.constant(e)
	if !ok {
		fail(offset, "SELECT it first, and hand it over as a parameter",
			"a value in a command is a literal or a parameter, which may have a cast")
	}
	if isUUID && v.Kind == juno.Text {
		v.Text = uuidText(builtin.NewEnv(b.constants.Profile), v.Text)
	}
	return v
}

// uuidText returns the canonical form of a UUID, so that a reference is the same whether a driver
// sends it as a parameter or writes it as a literal.
func uuidText(env *types.Env, text string) string {
	v, err := env.Input(types.UUID, text)
	if err == nil {
		text, err = env.Output(types.UUID, v)
	}
	if err != nil {
		parse.Fail("22P02", -1, "", "%v", err)
	}
	return text
}

// dateText returns the text of a day, from a value that is a text or a time.
func dateText(v *juno.Value, offset int) string {
	text := v.Text
	if v.Kind == juno.Instant {
		text = juno.Millis(v.Integer).String()
	} else if v.Kind != juno.Text {
		fail(offset, "", "want a date such as '2026-01-31', not %s", v.Kind)
	}
	day, err := syntax.Day(text)
	if err != nil {
		fail(offset, "", "%v", err)
	}
	return day
}
