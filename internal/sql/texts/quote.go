package texts

import (
	_ "embed" // for the keywords
	"math"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// Keywords lists the keywords of PostgreSQL, one on each line: the word, its category (U is
// unreserved), and t if it can be a column label without AS.
//
//go:embed keywords.txt
var Keywords string

// reserved has the keywords that must be quoted as names.
var reserved = sync.OnceValue(func() map[string]bool {
	words := map[string]bool{}
	for line := range strings.Lines(Keywords) {
		f := strings.Fields(line)
		words[f[0]] = f[1] != "U"
	}
	return words
})

func quotes() list {
	return all(
		function("quote_ident", "quote_ident(text)", "the text as a SQL name").
			is(text, func(c *types.Call, a []value) (value, error) {
				return joined(c, "", QuoteIdent(a[0].Text))
			}, text),
		function("quote_literal", "quote_literal(value)", "the value as a SQL literal").
			is(text, quoteValue, text).is(text, quoteValue, types.AnyElement),
		function("quote_nullable", "quote_nullable(value)", "the value as a SQL literal, or NULL").
			flags(types.TakesNull).is(text, quoteValue, text).
			is(text, quoteValue, types.AnyElement),
		function("format", "format(layout, value, ...)", "the layout with %s, %I and %L replaced").
			flags(types.TakesNull).upTo(1, text, format, text, types.Any),
	)
}

// QuoteIdent returns a name with quotes if it needs them.
func QuoteIdent(s string) string {
	const digits = "0123456789"
	if s != "" && !reserved()[s] && !strings.Contains(digits, s[:1]) &&
		strings.Trim(s, "abcdefghijklmnopqrstuvwxyz_"+digits) == "" {
		return s
	}
	return `"` + strings.ReplaceAll(s, `"`, `""`) + `"`
}

// quoteLiteral quotes a text. With a backslash in it, PostgreSQL writes the escape form E'…'.
func quoteLiteral(s string) string {
	s = "'" + strings.ReplaceAll(s, "'", "''") + "'"
	if strings.Contains(s, `\`) {
		return "E" + strings.ReplaceAll(s, `\`, `\\`)
	}
	return s
}

func quoteValue(c *types.Call, a []value) (value, error) {
	if a[0].IsNull() {
		return types.Str("NULL"), nil
	}
	s, err := asText(c, a, 0)
	if err != nil {
		return null, err
	}
	return joined(c, "", quoteLiteral(s))
}

// formatter is one call of format.
type formatter struct {
	builder
	args []value
	rest string // the part of the format string that is still to be read
	last int    // the position of the argument that was used last
}

func format(c *types.Call, a []value) (value, error) {
	if a[0].IsNull() {
		return null, nil
	}
	f := formatter{builder: builder{call: c}, args: a, rest: a[0].Text}
	for f.err == nil {
		before, rest, found := strings.Cut(f.rest, "%")
		f.add(before)
		if f.rest = rest; !found {
			break
		}
		if f.take("%") {
			f.add("%")
		} else {
			f.specifier()
		}
	}
	return f.value()
}

func (f *formatter) fail(err error) {
	if f.err == nil {
		f.err = err
	}
}

func (f *formatter) take(prefix string) (found bool) {
	f.rest, found = strings.CutPrefix(f.rest, prefix)
	return found
}

func (f *formatter) number() (n int, found bool) {
	rest := strings.TrimLeft(f.rest, "0123456789")
	digits := f.rest[:len(f.rest)-len(rest)]
	f.rest = rest
	n64, err := strconv.ParseInt(digits, 10, 32)
	if digits != "" && err != nil {
		f.fail(types.Errorf("22003", "number is out of range"))
	}
	return int(n64), digits != ""
}

// position reads an argument's position in the form n$. If something else comes next, it reads
// nothing and returns 0.
func (f *formatter) position() int {
	start := f.rest
	n, found := f.number()
	if !found || !f.take("$") {
		f.rest = start
		return 0
	}
	if n == 0 {
		f.fail(invalid("format specifies argument 0, but arguments are numbered from 1"))
	}
	return n
}

// argument returns the text of the argument at a position, or of the next argument if position is
// 0.
func (f *formatter) argument(position int) (s string, isNull bool) {
	if f.last++; position > 0 {
		f.last = position
	}
	if f.last < 0 || f.last >= len(f.args) {
		f.fail(invalid("too few arguments for format()"))
	}
	if f.err != nil || f.args[f.last].IsNull() {
		return "", true
	}
	s, f.err = f.call.Output(f.call.Args[f.last], f.args[f.last])
	return s, false
}

// specifier reads [position$][-][width | *[position$]] and a letter, and writes the argument.
func (f *formatter) specifier() {
	position, left := f.position(), false
	for f.take("-") {
		left = true
	}
	// With *, an argument gives the width. Until that is read below, width holds its position.
	indirect, width := f.take("*"), 0
	if indirect {
		width = f.position()
	} else {
		width, _ = f.number()
	}
	if f.rest == "" || !strings.Contains("sIL", f.rest[:1]) {
		f.fail(invalid("invalid format() type specifier: want %%s, %%I, %%L or %%%%"))
		return
	}
	letter := f.rest[0]
	if f.rest = f.rest[1:]; indirect {
		width = f.width(width)
	}
	s, isNull := f.argument(position)
	switch {
	case letter == 'I' && isNull:
		f.fail(types.Errorf("22004", "null values cannot be formatted as an SQL identifier"))
	case letter == 'I':
		s = QuoteIdent(s)
	case letter == 'L' && isNull:
		s = "NULL"
	case letter == 'L':
		s = quoteLiteral(s)
	}
	if width == math.MinInt32 {
		f.fail(types.Errorf("22003", "number is out of range"))
	}
	// A negative width aligns to the left. The limit keeps a huge width from allocating more than
	// is needed for add to report the error.
	missing := min(max(width, -width)-utf8.RuneCountInString(s), types.TextBytesMax+1)
	if fill := strings.Repeat(" ", max(missing, 0)); left || width < 0 {
		f.add(s + fill)
	} else {
		f.add(fill + s)
	}
}

// width returns the argument at a position as a width. NULL counts as 0.
func (f *formatter) width(position int) int {
	s, isNull := f.argument(position)
	if isNull {
		return 0
	}
	v, err := f.call.Input(integer, s)
	f.fail(err)
	return int(max(math.MinInt32, min(v.Int, math.MaxInt32)))
}
