package shell

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
	"juno/internal/sql/writes"
	"juno/internal/text/lazy"
)

// psql pastes the value of a bare :name into a statement, whatever it contains. The shell pastes
// only one literal, so that no value can add a condition or a statement. It refuses a value that
// psql would read as other SQL.

var (
	// numeral matches every number of SQL, and plainNumeral those that PostgreSQL prints as they
	// are written, unless they are a negative zero.
	numeral      = lazy.Regexp(`^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$`)
	plainNumeral = lazy.Regexp(`^-?(0|[1-9]\d*)(\.\d+)?$`)
	leadingZero  = lazy.Regexp(`^[+-]?0\d`)
	// nullOrString and boolean match the other literals.
	nullOrString = lazy.Regexp(`^((?i:null)|'([^']|'')*')$`)
	boolean      = lazy.Regexp(`^(?i:true|false)$`)
	// digitCode matches a date, a time or an id that begins with a digit, such as 2026-03-31. psql
	// would subtract its parts.
	digitCode = lazy.Regexp(`^(\d[\w:.@-]*|\d{4}-\d\d-\d\d[ T][\d:.+Z-]+)$`)
	// leadingName matches the first word of a value. The second group is not empty if that word
	// begins a function call or a typed literal, as in now() or date '2026-03-31'.
	leadingName = lazy.Regexp(`^([\pL_][\pL\w]*)([\w.\s]*[('])?`)
)

// interpolate returns a statement with the values of its variables written into it. A variable that
// is sent as a parameter stays in the text.
func (s *session) interpolate(text string) (string, error) {
	if !strings.ContainsAny(text, ":@$") {
		return text, nil
	}
	if writes.IsCommand(text) {
		return text, s.bindings.checkCommand(text[len(callPrefix().FindString(text)):])
	}
	// Only the lexer of the dialect juno finds the parameters of a journal command.
	dialect, isCall := juno.DialectJuno, callPrefix().MatchString(text)
	if folded, err := s.withSettings(text); err == nil && !isCall {
		dialect = folded.Settings().Dialect
	}
	tokens := variableTokens(text, types.ProfileOf(dialect))
	var out strings.Builder
	done := 0
	for _, r := range references(text, tokens, isCall) {
		literal, err := s.literal(r, tokens)
		if err != nil {
			return "", &failedStatement{text, err}
		}
		if literal == "" {
			continue
		}
		out.WriteString(text[done:r.start])
		out.WriteString(separated(text[:r.start], literal, text[r.end:]))
		done = r.end
	}
	return out.String() + text[done:], nil
}

// literal returns what replaces a reference, or "" if the reference stays as a parameter.
func (s *session) literal(r reference, tokens []parse.Token) (string, error) {
	v, isSet := s.bindings.named[r.name]
	delete(s.bindings.unused, r.name)
	switch {
	case !isSet && r.quote != 0:
		return "", r.refuse(`set it with \set or --arg; \gset unsets a variable for NULL`,
			"is not set")
	case r.quote == '"' && r.inCall:
		return "", r.refuse(r.asTextHint(), "cannot be a name in CALL")
	case r.quote != 0:
		return quoted(v.text(), r.quote), nil
	// The ledger reports a parameter without a value.
	case !isSet, v.origin == declared:
		return "", nil
	case v.origin == fromArgument:
		return r.argumentLiteral(v.Text)
	}
	value := strings.TrimSpace(v.Text)
	switch {
	case nullOrString().MatchString(value), boolean().MatchString(value) && r.slot != slotField:
		return value, nil
	case r.slot == slotField:
	case numeral().MatchString(value):
		return r.number(value)
	case digitCode().MatchString(value) && r.takesCode:
	case !s.isUnknownName(value, r, tokens):
		return "", r.refuse(r.asTextHint(), "is %q, which psql would read as SQL; "+
			"only a literal can replace :%s", clip(v.Text), r.name)
	}
	return quoted(v.Text, '\''), nil
}

// argumentLiteral is literal for an untyped value of --arg or \bind. Such a value is a text, unless
// it is a number in a slot that gives it no type. As texts, 100 would be less than 9.
func (r reference) argumentLiteral(value string) (string, error) {
	switch {
	case r.slot == slotField || r.inCall || !numeral().MatchString(value):
		return "", nil
	case r.slot == slotOpen:
		return r.number(value)
	}
	// A parameter would keep the type of its first use in the dialect postgres.
	return quoted(value, '\''), nil
}

// number returns the literal for a value that is a numeral. In a slot that has a type, a string
// means the same as the number does in psql, and also fits an account that is named 4400.
func (r reference) number(value string) (string, error) {
	isNegativeZero := value[0] == '-' && strings.Trim(value, "-0.") == ""
	isPlain := plainNumeral().MatchString(value) && !isNegativeZero
	switch {
	case r.slot == slotEqual, r.slot == slotCopied && isPlain:
		return quoted(value, '\''), nil
	case leadingZero().MatchString(value):
		return "", r.refuse(fmt.Sprintf("write :'%s' for the text, or :'%[1]s'::numeric for the "+
			"number", r.name), "is %s, which would lose its leading zeros as a number", clip(value))
	}
	return value, nil
}

// isUnknownName reports whether a value begins with a name that means nothing in a statement, as
// alice and inv-17 do. psql has no meaning for such a value, so it can only be a text.
func (s *session) isUnknownName(value string, r reference, tokens []parse.Token) bool {
	m := leadingName().FindStringSubmatch(value)
	if m == nil || m[2] != "" {
		return false
	}
	name := m[1]
	has := func(name string) bool {
		return slices.ContainsFunc(tokens, func(t parse.Token) bool {
			return (t.Kind == parse.TokenWord || t.Kind == parse.TokenQuoted) &&
				strings.EqualFold(t.Text, name)
		})
	}
	isKeyword := !parse.NewWith(name, 0, postgresSettings, nil).IsName(0)
	// The columns of a file are not known yet.
	if isKeyword || has(name) || has("read_csv") && r.slot != slotEqual {
		return false
	}
	isNamed := func(c juno.ColumnInfo) bool { return strings.EqualFold(c.Name, name) }
	return !slices.ContainsFunc(s.schema().Tables, func(t juno.TableInfo) bool {
		return has(t.Name) && slices.ContainsFunc(t.Columns, isNamed)
	})
}

func (r reference) asTextHint() string {
	return fmt.Sprintf("write :'%s' for its value as a text", r.name)
}

func (r reference) refuse(hint, format string, args ...any) error {
	return &juno.QueryError{
		Message: "the variable " + r.name + " " + fmt.Sprintf(format, args...),
		Offset:  r.start, Hint: hint,
	}
}

// quoted returns a text as a string or a name of SQL.
func quoted(text string, quote byte) string {
	q := string(quote)
	return q + strings.ReplaceAll(text, q, q+q) + q
}

// separated adds spaces to a literal where it would form one token with its neighbor. After an E,
// for example, a string would get other rules for its quotes, and 10--5 would end in a comment.
func separated(before, literal, after string) string {
	joins := func(c byte) bool { return isNameByte(c) || strings.IndexByte(`'".&$:`, c) >= 0 }
	if before != "" && (joins(before[len(before)-1]) || literal[0] == '-') {
		literal = " " + literal
	}
	if after != "" && joins(after[0]) && !strings.HasPrefix(after, "::") {
		literal += " "
	}
	return literal
}

// checkCommand refuses a ledger command that mentions a variable outside its strings, because the
// ledger would take :who as a name.
func (b *bindings) checkCommand(text string) error {
	if !strings.Contains(text, ":") {
		return nil
	}
	var quotes quoteState
	for _, m := range mention().FindAllStringSubmatchIndex(text, -1) {
		colon, name := m[3], strings.Trim(text[m[4]:m[5]], `'"`)
		quotes.scan(text[:colon], syntaxJournal)
		_, isSet := b.named[name]
		// Programs and memos have colons of their own, as in {"a":b}.
		isFree := quotes.depth > 0 || strings.Contains(text, juno.CodeMark)
		if quotes.closer != "" || juno.CheckArgName(name) != nil ||
			isFree && (!isSet || text[m[2]:m[3]] == `"`) {
			continue
		}
		return &failedStatement{text, &juno.QueryError{
			Message: "this command cannot take the variable " + name, Offset: colon,
			Hint: fmt.Sprintf("journal commands take variables after CALL, as in CALL Open :'%s'; "+
				"a name that begins with a colon needs double quotes", name),
		}}
	}
	return nil
}
