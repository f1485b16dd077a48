package hopper

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
)

// Limits of a source text. A parsed form takes about 120 bytes of memory, besides the value of a
// literal.
const (
	CommandBytesMax = 64 << 10  // the size of a command that deploys no module
	ModuleBytesMax  = 256 << 10 // the size of a command that deploys a module
	nestingMax      = 200       // the depth of forms; bounds the stack of recursive code
	formsMax        = 50_000
	nameBytesMax    = 128
)

// Read parses a text. source is the name of the text in positions. The error is an *Error.
func Read(source, text string) ([]*Form, error) { return readInto(nil, source, text) }

// readInto is Read, but stores the first forms in free instead of allocating them.
func readInto(free []Form, source, text string) ([]*Form, error) {
	r := reader{source: source, text: text, line: 1, free: free}
	if len(text) > ModuleBytesMax {
		return nil, r.fail(CodeSize, "the text has %d bytes, at most %d", len(text), ModuleBytesMax)
	}
	if !utf8.ValidString(text) {
		return nil, r.fail(CodeSyntax, "the text is not UTF-8")
	}
	return r.all()
}

// ReadScript parses a file of any number of commands. It is lenient: it applies few of the limits
// of a command, and reads a malformed literal as a name. Such errors are reported when Read parses
// the command itself.
func ReadScript(source, text string) ([]*Form, error) {
	r := reader{source: source, text: text, line: 1, lenient: true}
	return r.all()
}

// Unclosed returns the number of lists and quoted texts that are still open at the end of text. An
// interactive shell keeps reading while it is not 0.
func Unclosed(text string) int {
	open, quoted, comment := 0, 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case comment:
			comment = c != '\n'
		case quoted > 0 && c == '\\':
			i++
		case c == '"':
			quoted = 1 - quoted
		case quoted > 0:
		case c == ';':
			comment = true
		case c == '(', c == '{':
			open++
		case c == ')', c == '}':
			open--
		}
	}
	return max(open, 0) + quoted
}

// reader is the parser. at is its byte offset in text, and begin is the offset of the current line.
type reader struct {
	source    string
	text      string
	at        int
	line      int
	begin     int
	formsRead int
	lenient   bool    // set by ReadScript
	free      []Form  // forms that are allocated but not used yet
	open      []*Form // the parts read so far of the lists that are still open
}

// made returns a pointer to a copy of f. Forms are allocated in batches, which start small because
// most texts are short.
func (r *reader) made(f Form) *Form {
	if len(r.free) == 0 {
		r.free = make([]Form, min(8+r.formsRead, 256))
	}
	made := &r.free[0]
	r.free = r.free[1:]
	*made = f
	return made
}

func (r *reader) pos() Pos {
	return Pos{Source: r.source, Line: r.line, Column: r.at - r.begin + 1}
}

func (r *reader) fail(code juno.Code, format string, args ...any) error {
	return failure(r.pos(), code, format, args...)
}

// all reads the forms of the text.
func (r *reader) all() (all []*Form, err error) {
	r.open = make([]*Form, 0, 16)
	for {
		r.blanks()
		if r.at == len(r.text) {
			return all, nil
		}
		f, err := r.form(0)
		if err != nil {
			var e *Error
			if errors.As(err, &e) {
				e.Line = lineOf(r.text, e.Pos)
			}
			return nil, err
		}
		all = append(all, f)
	}
}

// lineOf returns the line of a text that a position is in.
func lineOf(text string, pos Pos) string {
	lines := strings.SplitN(text, "\n", pos.Line+1)
	if pos.Line < 1 || pos.Line > len(lines) {
		return ""
	}
	return lines[pos.Line-1]
}

// blanks skips blanks and comments.
func (r *reader) blanks() {
	for r.at < len(r.text) {
		switch r.text[r.at] {
		case '\n':
			r.line, r.begin = r.line+1, r.at+1
		case ' ', '\t', '\r':
		case ';':
			for r.at+1 < len(r.text) && r.text[r.at+1] != '\n' {
				r.at++
			}
		default:
			return
		}
		r.at++
	}
}

// form reads one form. The text is at its first byte.
func (r *reader) form(depth int) (*Form, error) {
	from := r.at
	f, err := r.any(depth)
	if err == nil {
		f.From, f.To = from, r.at
	}
	return f, err
}

// any reads one form of any kind. depth is the number of lists around it.
func (r *reader) any(depth int) (*Form, error) {
	if r.formsRead++; r.formsRead > formsMax && !r.lenient {
		return nil, r.fail(CodeSize, "more than %d forms", formsMax)
	}
	pos := r.pos()
	switch c := r.text[r.at]; c {
	case '(', '{':
		// A lenient reader still needs a bound on its recursion. It uses CommandBytesMax, because a
		// command of that many bytes cannot be nested more deeply.
		if depth == nestingMax && !r.lenient || depth == CommandBytesMax {
			return nil, r.fail(CodeNest, "more than %d forms within each other", nestingMax)
		}
		return r.list(c, depth)
	case ')', '}':
		return nil, r.fail(CodeSyntax, "%q closes nothing", c)
	case '"':
		text, err := r.quoted()
		if err != nil {
			return nil, err
		}
		return r.made(Form{Kind: FormLiteral, Pos: pos, Value: Text(text)}), nil
	}
	return r.atom(pos)
}

// list reads a list in parentheses or braces. open is its first byte.
func (r *reader) list(open byte, depth int) (*Form, error) {
	f := r.made(Form{Kind: FormList, Pos: r.pos()})
	first, end := len(r.open), byte(')')
	if open == '{' {
		f.Kind, end = FormBraces, '}'
	}
	r.at++
	for {
		r.blanks()
		if r.at == len(r.text) {
			return nil, failure(f.Pos, CodeSyntax, "%q is not closed", open)
		}
		if c := r.text[r.at]; c == end {
			r.at++
			f.List = slices.Clone(r.open[first:])
			r.open = r.open[:first]
			if r.lenient {
				return f, nil
			}
			return ratio(f)
		}
		part, err := r.form(depth + 1)
		if err != nil {
			return nil, err
		}
		r.open = append(r.open, part)
	}
}

// ratio turns the form (% 1 3) into a Rat literal. It returns a form that does not begin with %
// unchanged.
func ratio(f *Form) (*Form, error) {
	if f.head() != "%" {
		return f, nil
	}
	if len(f.List) == 3 {
		n, ok1 := f.List[1].Value.(Int)
		d, ok2 := f.List[2].Value.(Int)
		if ok1 && ok2 {
			v, ok := newRat(n, d)
			if !ok {
				return nil, failure(f.Pos, CodeLiteral, "the denominator is zero")
			}
			return &Form{Kind: FormLiteral, Pos: f.Pos, Value: v}, nil
		}
	}
	return nil, failure(f.Pos, CodeLiteral, "want (%% NUMERATOR DENOMINATOR), two integers")
}

// quoted reads a text in double quotes.
func (r *reader) quoted() (string, error) {
	var b strings.Builder
	start := r.pos()
	for r.at++; r.at < len(r.text); r.at++ {
		switch c := r.text[r.at]; c {
		case '"':
			r.at++
			if b.Len() > textBytesMax {
				return "", failure(start, CodeTextSize, "a text of more than %d bytes",
					textBytesMax)
			}
			return b.String(), nil
		case '\\':
			if err := r.escape(&b); err != nil {
				return "", err
			}
		case '\n':
			r.line, r.begin = r.line+1, r.at+1
			b.WriteByte(c)
		default:
			b.WriteByte(c)
		}
	}
	return "", failure(start, CodeSyntax, "the text is not closed: a \" is missing")
}

// escape reads an escape sequence. It begins at the backslash and leaves r.at at the last byte of
// the sequence.
func (r *reader) escape(b *strings.Builder) error {
	r.at++
	rest := r.text[r.at:]
	switch {
	case rest == "":
		return nil // quoted reports that the text is not closed
	case rest[0] == 'n':
		b.WriteByte('\n')
	case rest[0] == 't':
		b.WriteByte('\t')
	case rest[0] == '"' || rest[0] == '\\':
		b.WriteByte(rest[0])
	case strings.HasPrefix(rest, "u{"):
		digits, _, closed := strings.Cut(rest[2:min(len(rest), 10)], "}")
		n, ok := parseHex(digits)
		if !closed || !ok || !utf8.ValidRune(rune(n)) {
			return r.fail(CodeSyntax, `want \u{HEX} with the number of a character`)
		}
		b.WriteRune(rune(n))
		r.at += len(digits) + 2
	default:
		return r.fail(CodeSyntax, `unknown escape \%.1s, want \n, \t, \", \\ or \u{HEX}`, rest)
	}
	return nil
}

// parseHex parses one to six hexadecimal digits.
func parseHex(s string) (n uint32, ok bool) {
	for i := range len(s) {
		// Setting the bit 0x20 turns capitals into small letters. It also turns some control
		// characters into digits, which the second condition refuses.
		d := strings.IndexByte("0123456789abcdef", s[i]|0x20)
		if d < 0 || (s[i] < '0') {
			return 0, false
		}
		n = n<<4 | uint32(d)
	}
	return n, 0 < len(s) && len(s) <= 6
}

// atomByte reports whether c may be in a name or a number.
func atomByte(c byte) bool {
	switch {
	case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9':
		return true
	}
	return strings.IndexByte("+-*/<>=!?_.%:&$@~^#|", c) >= 0
}

// atom reads a name or a literal that is written without quotes.
func (r *reader) atom(pos Pos) (*Form, error) {
	start := r.at
	for r.at < len(r.text) && atomByte(r.text[r.at]) {
		r.at++
	}
	s := r.text[start:r.at]
	if s == "" {
		c, _ := utf8.DecodeRuneInString(r.text[r.at:])
		why := "it belongs into a text or a comment"
		switch c {
		case '\'', '‘', '’', '“', '”', '„', '`':
			why = `a text stands between two "`
		case ',':
			why = "blanks separate values, and a point the decimals of a number"
		}
		return nil, r.fail(CodeSyntax, "%c cannot stand here: %s", c, why)
	}
	v, code, message := literal(s)
	switch {
	case r.lenient && v == nil:
		return r.made(Form{Kind: FormName, Pos: pos, Name: s}), nil
	case message != "":
		return nil, failure(pos, code, "%s", message)
	case v != nil:
		return r.made(Form{Kind: FormLiteral, Pos: pos, Value: v}), nil
	case s[0] == '#':
		return nil, failure(pos, CodeReserved, "%.80s: names with # are those of Hoplite", s)
	case len(s) > nameBytesMax:
		return nil, failure(pos, CodeSize, "a name of %d bytes, at most %d", len(s), nameBytesMax)
	}
	return r.made(Form{Kind: FormName, Pos: pos, Name: s}), nil
}
