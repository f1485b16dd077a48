package texts

import (
	"strings"
	"unicode/utf8"

	"juno/internal/sql/regex"
	"juno/internal/sql/types"
)

// matches returns the operators and functions that find, count and replace matches of a regular
// expression.
func matches() list {
	return all(
		predicate("~", matchOperator("", true)), predicate("!~", matchOperator("", false)),
		predicate("~*", matchOperator("i", true)), predicate("!~*", matchOperator("i", false)),
		function("regexp_like", "regexp_like(text, pattern [, flags])",
			"whether the pattern matches").
			upTo(1, types.Bool, matchOperator("", true), text, text, text),
		function("regexp_count", "regexp_count(text, pattern [, start [, flags]])",
			"how often the pattern matches").
			upTo(2, integer, regexpCount, text, text, integer, text),
		function("regexp_instr",
			"regexp_instr(text, pattern [, start [, n [, end [, flags [, group]]]]])",
			"where the n-th match begins or ends, or 0").
			upTo(5, integer, regexpInstr, text, text, integer, integer, integer, text, integer),
		function("regexp_replace", "regexp_replace(text, pattern, new [, start [, n]] [, flags])",
			`the text with the first, the n-th or (flag g) all matches replaced; \1 is a group`).
			upTo(1, text, regexpReplace, text, text, text, text).
			upTo(2, text, regexpReplace, text, text, text, integer, integer, text),
	)
}

// extractions returns the functions that return the text of matches, or the text between them.
func extractions() list {
	return all(
		function("regexp_match", "regexp_match(text, pattern [, flags])",
			"the groups of the first match").upTo(1, text.Array(), regexpMatch, text, text, text),
		function("regexp_matches", "regexp_matches(text, pattern [, flags])",
			"a row with the groups of the first match, or (flag g) of each").
			add(rows(text.Array(), regexpMatches, text, text, text), 1),
		function("regexp_substr",
			"regexp_substr(text, pattern [, start [, n [, flags [, group]]]])",
			"the n-th match").upTo(4, text, regexpSubstr, text, text, integer, integer, text,
			integer),
		function("regexp_split_to_array", "regexp_split_to_array(text, pattern [, flags])",
			"the fields between the matches, as an array").
			upTo(1, text.Array(), collected(regexpFields), text, text, text),
		function("regexp_split_to_table", "regexp_split_to_table(text, pattern [, flags])",
			"the fields between the matches, as rows").
			add(rows(text, regexpFields, text, text, text), 1),
	)
}

// scan iterates over the matches of a pattern in a text.
type scan struct {
	call       *types.Call
	expression *regex.Expression
	text       string
	at         int        // where the next search begins
	match      regex.Span // the latest match
	err        error
}

// newScan starts a scan of the text a[0] for the pattern a[1]. It caches the compiled pattern in
// the call for the next row, but only if it is small, because no budget counts that cache.
func newScan(c *types.Call, a []value, flags string) *scan {
	s := &scan{call: c, text: a[0].Text}
	s.expression, _ = c.Cache.(*regex.Expression)
	if s.expression == nil || !s.expression.Is(a[1].Text, flags) {
		c.Cache = nil
		if s.expression, s.err = regex.Compile(c.Env, a[1].Text, flags); s.err == nil {
			c.Cache = s.expression
		}
	}
	if s.err == nil && isASCII(c) && s.expression.UsesLocale() &&
		(strings.ContainsFunc(a[0].Text, beyondASCII) ||
			strings.ContainsFunc(a[1].Text, beyondASCII)) {
		s.err = types.Unsupported(`matching classes or cases outside ASCII in the collation "C"`)
	}
	s.forgetLarge()
	return s
}

// forgetLarge removes the expression from the call's cache if it has grown too large.
func (s *scan) forgetLarge() {
	const cachedBytesMax = 64 << 10
	if s.expression != nil && s.expression.Bytes() > cachedBytesMax {
		s.call.Cache = nil
	}
}

// from makes the search begin at a character position, counted from 1. The position right after the
// last character can still have an empty match. A later one finds nothing.
func (s *scan) from(position int64) *scan {
	s.at = advance(s.text, position-1)
	if s.at == len(s.text) && position-1 > int64(utf8.RuneCountInString(s.text)) {
		s.at++
	}
	return s
}

// next finds the next match. After an empty match it skips one character, so that it advances.
func (s *scan) next() (found bool) {
	if s.err != nil || s.at > len(s.text) {
		return false
	}
	s.match, s.err = s.expression.Find(s.call.Env, s.text, s.at)
	if s.forgetLarge(); s.err != nil || s.match == regex.None {
		s.at = len(s.text) + 1
		return false
	}
	if s.at = s.match.To; s.match.From == s.match.To {
		s.at += max(1, advance(s.text[s.at:], 1))
	}
	return true
}

// groups returns the last match and its groups, or nil after an error.
func (s *scan) groups() (spans []regex.Span) {
	if s.err == nil {
		spans, s.err = s.expression.Groups(s.call.Env, s.text, s.match)
		s.forgetLarge()
	}
	return spans
}

// group returns group n of the last match. Group 1 of a pattern without groups is the match.
func (s *scan) group(n int64) regex.Span {
	if n == 0 {
		return s.match
	}
	switch spans := s.groups(); {
	case n < int64(len(spans)):
		return spans[n]
	case n == 1 && len(spans) == 1:
		return s.match
	}
	return regex.None
}

func (s *scan) value(span regex.Span) value {
	if span == regex.None {
		return null
	}
	return types.Str(s.text[span.From:span.To])
}

// array returns the groups of the last match, or the match if the pattern has none.
func (s *scan) array() (value, error) {
	spans := s.groups()
	if len(spans) > 1 {
		spans = spans[1:]
	}
	items, size := make([]value, len(spans)), 0
	for i, span := range spans {
		items[i], size = s.value(span), min(size+span.To-span.From, types.TextBytesMax+1)
	}
	if s.err == nil {
		s.err = s.call.Reserve(size)
	}
	if s.err != nil {
		return null, s.err
	}
	return types.ArrayOf(text, items...), nil
}

// options reads the optional arguments of a function, and keeps the first error.
type options struct {
	args []value
	err  error
}

// number returns argument i, or standard if that is absent. A value below least is an error, and so
// is a value above 1 for the argument named end.
func (o *options) number(i int, name string, standard, least int64) int64 {
	if i >= len(o.args) {
		return standard
	}
	if n := o.args[i].Int; o.err == nil && (n < least || name == "end" && n > 1) {
		o.err = invalid("invalid value for parameter %q: %d", name, n)
	}
	return o.args[i].Int
}

// scan starts a scan with the flags in argument i, if there is one. The flag g is an error.
func (o *options) scan(c *types.Call, i int) *scan {
	flags := ""
	if i < len(o.args) {
		flags = o.args[i].Text
	}
	if o.err == nil && strings.Contains(flags, "g") {
		o.err = invalid(`the function does not support the "global" option`)
	}
	if o.err != nil {
		return &scan{err: o.err}
	}
	return newScan(c, o.args, flags)
}

// matchOperator returns a function that reports whether a pattern matches, or the opposite if want
// is false. A third argument, as regexp_like has it, replaces flags.
func matchOperator(flags string, want bool) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		var s *scan
		if len(a) > 2 {
			s = (&options{args: a}).scan(c, 2)
		} else {
			s = newScan(c, a, flags)
		}
		found := s.next()
		return types.Boolean(found == want), s.err
	}
}

func regexpCount(c *types.Call, a []value) (value, error) {
	o := options{args: a}
	start, n := o.number(2, "start", 1, 1), int64(0)
	s := o.scan(c, 3).from(start)
	for s.next() {
		n++
	}
	return types.Int(n), s.err
}

// nth finds the match that the arguments start and n select, and returns the span of the requested
// group. flags is the position of the flags argument, which the group argument follows.
func nth(c *types.Call, o *options, flags int) (*scan, regex.Span) {
	start, n := o.number(2, "start", 1, 1), o.number(3, "n", 1, 1)
	group := o.number(flags+1, "group", 0, 0)
	s := o.scan(c, flags).from(start)
	for s.next() {
		if n--; n == 0 {
			return s, s.group(group)
		}
	}
	return s, regex.None
}

func regexpInstr(c *types.Call, a []value) (value, error) {
	o := options{args: a}
	end := o.number(4, "end", 0, 0)
	s, span := nth(c, &o, 5)
	if span == regex.None {
		return types.Int(0), s.err
	}
	if end == 1 {
		span.From = span.To
	}
	return types.Int(int64(utf8.RuneCountInString(s.text[:span.From])) + 1), nil
}

func regexpSubstr(c *types.Call, a []value) (value, error) {
	s, span := nth(c, &options{args: a}, 4)
	return s.value(span), s.err
}

// substringByPattern implements substring(text FROM pattern). The result is the first group, or the
// whole match if the pattern has none.
func substringByPattern(c *types.Call, a []value) (value, error) {
	s := newScan(c, a, "")
	if !s.next() {
		return null, s.err
	}
	span := s.group(1)
	return s.value(span), s.err
}

// substringSimilar implements substring(text SIMILAR pattern ESCAPE escape).
func substringSimilar(c *types.Call, a []value) (value, error) {
	pattern, err := similarTo(c, a[1:])
	if err != nil {
		return null, err
	}
	return substringByPattern(c, []value{a[0], pattern})
}

func regexpMatch(c *types.Call, a []value) (value, error) {
	s := (&options{args: a}).scan(c, 2)
	if !s.next() {
		return null, s.err
	}
	return s.array()
}

func regexpMatches(c *types.Call, a []value) (types.Iterator, error) {
	flags, more := a[len(a)-1].Text, true
	if len(a) < 3 {
		flags = ""
	}
	s := newScan(c, a, flags)
	return func() ([]value, error) {
		if !more || !s.next() {
			return nil, s.err
		}
		more = strings.Contains(flags, "g")
		groups, err := s.array()
		return []value{groups}, err
	}, s.err
}

// regexpFields returns the fields of a text between the matches of a pattern. It ignores an empty
// match at either end of the text or directly after another match.
func regexpFields(c *types.Call, a []value) (types.Iterator, error) {
	// start is where the next field begins, or -1 after the last field.
	s, start := (&options{args: a}).scan(c, 2), 0
	return func() ([]value, error) {
		if start < 0 {
			return nil, nil
		}
		for previous := s.match.To; s.next(); previous = s.match.To {
			if s.match.From < len(s.text) && s.match.To > previous {
				field := s.text[start:s.match.From]
				start = s.match.To
				return []value{types.Str(field)}, nil
			}
		}
		field := s.text[start:]
		start = -1
		return []value{types.Str(field)}, s.err
	}, s.err
}

func regexpReplace(c *types.Call, a []value) (value, error) {
	o, flags := options{args: a}, ""
	// The flags are the last argument after the replacement, if that is a text. start and n are
	// integers.
	if last := len(a) - 1; last > 2 && c.Args[last] == text {
		flags, o.args = a[last].Text, a[:last]
	}
	start, n := o.number(3, "start", 1, 1), o.number(4, "n", 1, 0)
	if o.err != nil {
		return null, o.err
	}
	// n selects the match that is replaced, and 0 means all. An explicit n overrides the flag g.
	if len(o.args) < 5 && strings.Contains(flags, "g") {
		n = 0
	}
	s, b, copied := newScan(c, a, flags).from(start), builder{call: c}, 0
	for i := int64(1); (n == 0 || i <= n) && b.err == nil && s.next(); i++ {
		if i >= n {
			b.add(s.text[copied:s.match.From])
			s.expand(&b, a[2].Text)
			copied = s.match.To
		}
	}
	if b.add(s.text[copied:]); s.err != nil {
		return null, s.err
	}
	return b.value()
}

// expand writes a replacement, with \1 to \9 for the groups, \& for the match and \\ for a
// backslash. Any other backslash stays as it is.
func (s *scan) expand(b *builder, replacement string) {
	var spans []regex.Span
	if s.err == nil {
		s.err = s.call.Work(len(replacement))
	}
	for {
		before, rest, found := strings.Cut(replacement, `\`)
		if b.add(before); !found {
			return
		}
		switch next := rest[:min(1, len(rest))]; {
		case next == `\`:
			b.add(next)
		case next == "&":
			b.add(s.value(s.match).Text)
		case "1" <= next && next <= "9":
			if spans == nil {
				spans = s.groups()
			}
			if n := int(next[0] - '0'); n < len(spans) {
				b.add(s.value(spans[n]).Text)
			}
		default:
			b.add(`\`)
			replacement = rest
			continue
		}
		replacement = rest[1:]
	}
}
