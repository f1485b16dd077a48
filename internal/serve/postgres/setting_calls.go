package postgres

import (
	"slices"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// The ledger knows no sessions. So in a statement for the ledger, each call such as
// current_setting('app.tenant') is replaced by the value that the setting has in the session.

// inlined is a statement in which the calls of current_setting are replaced by constants.
type inlined struct {
	text  string
	calls []replacedCall
	// unknown is the error for a setting that does not exist. Its call is replaced by NULL, because
	// a statement may be prepared before the setting is set.
	unknown error
}

// replacedCall has the offsets of a constant in inlined.text, and of its call in the client's text.
type replacedCall struct{ start, end, clientStart, clientEnd int }

// clientOffset converts an offset in the text to one in the client's text.
func (in *inlined) clientOffset(at int) int {
	for _, c := range slices.Backward(in.calls) {
		if at >= c.end {
			return c.clientEnd + at - c.end
		}
		if at >= c.start {
			return c.clientStart
		}
	}
	return at
}

// inlineSettings replaces the calls of current_setting whose arguments are literals.
func (s *session) inlineSettings(text string) (in inlined) {
	if !strings.Contains(text, "_setting") && !strings.Contains(text, "_SETTING") {
		return in
	}
	var out strings.Builder
	done := 0
	for _, c := range settingCalls(text, types.ProfileOf(s.settings.dialect)) {
		constant, err := s.settingConstant(c.name)
		if !c.missingOK {
			in.unknown = firstOf(in.unknown, err)
		}
		if c.isColumn {
			constant += " AS current_setting"
		}
		out.WriteString(text[done:c.start])
		at := out.Len()
		in.calls = append(in.calls, replacedCall{at, at + len(constant), c.start, c.end})
		out.WriteString(constant)
		done = c.end
		// A value can be far longer than its call. The parser refuses a text of this length.
		if out.Len() > messageBytesMax {
			break
		}
	}
	in.text = out.String() + text[done:]
	return in
}

// settingConstant returns the value of a setting as SQL. After an error, that is NULL.
func (s *session) settingConstant(name string) (_ string, err error) {
	value := s.setting(name)
	_, isKnown := known[name]
	switch _, isChanged := s.settings.changed[name]; {
	case isKnown || isChanged:
	case strings.Contains(name, "."): // the catalog has no default for an application's setting
		err = unknownSetting(name)
	default:
		value, err = s.catalogSetting(name)
	}
	if err != nil {
		return "CAST(NULL AS text)", err
	}
	return "CAST('" + strings.ReplaceAll(value, "'", "''") + "' AS text)", nil
}

// settingCall is a call such as current_setting('app.tenant', true), at text[start:end].
type settingCall struct {
	start, end int
	name       string
	missingOK  bool
	isColumn   bool // the call is a whole result column without a name
}

func settingCalls(text string, profile *types.Profile) (calls []settingCall) {
	l := parse.NewLexer(text, 0, profile)
	var last [3]parse.Token // the tokens before t, the nearest first
	depth, inColumns := 0, false
	for t := l.Next(); t.Kind != parse.TokenEnd; t = l.Next() {
		switch {
		case t.Is(parse.TokenSymbol, "("):
			depth++
		case t.Is(parse.TokenSymbol, ")"):
			depth--
		case depth == 0 && (t.Is(parse.TokenWord, "select") || t.Is(parse.TokenWord, "from")):
			inColumns = t.Text == "select"
		case t.Is(parse.TokenWord, "current_setting"):
			before, start := last[0], t.Start
			if before.Is(parse.TokenSymbol, ".") && last[1].Is(parse.TokenWord, "pg_catalog") {
				before, start = last[2], last[1].Start
			}
			if c, after, ok := readSettingCall(*l); ok {
				c.start = start
				c.isColumn = depth == 0 && inColumns &&
					(before.Is(parse.TokenWord, "select") || before.Is(parse.TokenSymbol, ",")) &&
					(after.Is(parse.TokenWord, "from") || after.Is(parse.TokenSymbol, ","))
				calls = append(calls, c)
			}
		}
		last = [...]parse.Token{t, last[0], last[1]}
	}
	return calls
}

// readSettingCall reads the arguments of a call from a copy of the lexer, and the token after them.
func readSettingCall(l parse.Lexer) (c settingCall, after parse.Token, ok bool) {
	open, name, t := l.Next(), l.Next(), l.Next()
	ok = open.Is(parse.TokenSymbol, "(") && name.Kind == parse.TokenString
	if t.Is(parse.TokenSymbol, ",") {
		flag := l.Next()
		c.missingOK = flag.Is(parse.TokenWord, "true")
		ok = ok && (c.missingOK || flag.Is(parse.TokenWord, "false"))
		t = l.Next()
	}
	c.name, c.end = strings.ToLower(name.Text), t.End
	return c, l.Next(), ok && t.Is(parse.TokenSymbol, ")")
}
