package regex

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// repeatsMax is the largest number in a bound such as {2,3}, as in PostgreSQL.
const repeatsMax = 255

// parser reads a pattern by recursive descent. rest is the text that remains. The options fold
// (ignore case), expanded (ignore white space and # comments) and literal (no character is special)
// are set by PostgreSQL's option letters; see option.
type parser struct {
	rest string
	err  error

	fold, expanded, literal bool
	posix                   bool // the basic or extended syntax
	lineDot, lineAnchors    bool // a newline is special to . and [^…], and to ^ and $

	groups, depth int
	usesClasses   bool
	looking       bool // within a lookaround constraint, where nothing is captured
}

// fail keeps the first error, and ends the input.
func (p *parser) fail(err error) {
	if p.rest = ""; p.err == nil {
		p.err = err
	}
}

func (p *parser) invalid(why string) {
	p.fail(types.Errorf("2201B", "invalid regular expression: %s", why))
}

func (p *parser) take(prefix string) (found bool) {
	p.rest, found = strings.CutPrefix(p.rest, prefix)
	return found
}

// next takes one character, which is 0 at the end.
func (p *parser) next() rune {
	r, size := utf8.DecodeRuneInString(p.rest)
	if p.rest = p.rest[size:]; size == 0 {
		return 0
	}
	return r
}

// option applies one of PostgreSQL's option letters, and reports whether it is valid.
func (p *parser) option(letter rune) bool {
	switch letter {
	case 'b', 'e':
		p.posix = true
	case 'c', 'i':
		p.fold = letter == 'i'
	// n and m make a newline special both to the dot and to the anchors. p makes it special only to
	// the dot, w only to the anchors, and s to neither.
	case 'm', 'n', 'p', 's', 'w':
		p.lineDot, p.lineAnchors = letter != 's' && letter != 'w', letter != 's' && letter != 'p'
	case 'q':
		p.literal = true
	case 't', 'x':
		p.expanded = letter == 'x'
	default:
		return false
	}
	return true
}

// prefixes reads what may begin a pattern: a director (***= or ***:) and embedded options such as
// (?i).
func (p *parser) prefixes() {
	switch {
	case p.literal && (p.expanded || p.lineDot || p.lineAnchors):
		p.invalid("the option q excludes the options for newlines and spaces")
	case p.literal || p.posix:
	case p.take("***="):
		p.literal = true
	default:
		p.take("***:")
		rest, found := strings.CutPrefix(p.rest, "(?")
		if first, _ := utf8.DecodeRuneInString(rest); !found || !isAlpha(first) {
			return
		}
		for p.rest = rest; p.err == nil && !p.take(")"); {
			if !p.option(p.next()) {
				p.invalid("invalid embedded option")
			}
		}
	}
}

func (p *parser) pattern() *node {
	if p.prefixes(); p.posix {
		p.fail(types.Unsupported("the regular expression option b or e"))
	}
	if p.literal {
		var chars []*node
		for _, r := range p.rest {
			chars = append(chars, p.char(r))
		}
		return newNode(sequence, 0, chars...)
	}
	n := p.branches()
	if p.rest != "" {
		p.invalid("parentheses () not balanced")
	}
	return n
}

// skipSpace passes over what the expanded syntax ignores.
func (p *parser) skipSpace() {
	for p.expanded {
		if p.rest = strings.TrimLeftFunc(p.rest, isSpace); !p.take("#") {
			return
		}
		_, p.rest, _ = strings.Cut(p.rest, "\n")
	}
}

// skip is skipSpace, but also skips comments of the form (?#…).
func (p *parser) skip() {
	for p.skipSpace(); p.take("(?#"); p.skipSpace() {
		_, p.rest, _ = strings.Cut(p.rest, ")")
	}
}

// branches reads alternatives that | separates, up to a closing parenthesis or the end.
func (p *parser) branches() *node {
	if p.depth++; p.depth > depthMax {
		p.fail(tooComplex())
	}
	var all []*node
	for more := true; more; more = p.take("|") {
		var atoms []*node
		for p.skip(); p.rest != "" && p.rest[0] != '|' && p.rest[0] != ')'; p.skip() {
			n := p.atom()
			if n.kind != constraint {
				n = p.quantified(n)
			}
			atoms = append(atoms, n)
		}
		all = append(all, newNode(sequence, 0, atoms...))
	}
	if p.depth--; len(all) == 1 {
		return all[0]
	}
	return newNode(alternation, longest, all...)
}

// bound consumes the brace that begins a bound such as {2,3}. A brace that no digit follows is left
// alone.
func (p *parser) bound() bool {
	start := p.rest
	if p.take("{") {
		if p.skipSpace(); p.rest != "" && isDigit(rune(p.rest[0])) {
			return true
		}
	}
	p.rest = start
	return false
}

// count reads a number in a bound, or returns unbounded if there is none.
func (p *parser) count() int {
	n := unbounded
	for p.skipSpace(); p.rest != "" && isDigit(rune(p.rest[0])); p.skipSpace() {
		if n = max(n, 0)*10 + int(p.next()-'0'); n > repeatsMax {
			p.invalid("invalid repetition count(s)")
		}
	}
	return n
}

// quantified reads the quantifier of n, if one is next. A ? after it prefers the shortest match. A
// fixed count such as {3} has no preference of its own.
func (p *parser) quantified(n *node) *node {
	least, most, prefers := 0, unbounded, longest
	switch p.skip(); {
	case p.take("*"):
	case p.take("+"):
		least = 1
	case p.take("?"):
		most = 1
	case p.bound():
		if least = p.count(); p.take(",") {
			most = p.count()
		} else {
			most, prefers = least, 0
		}
		if !p.take("}") || most != unbounded && most < least {
			p.invalid("invalid repetition count(s)")
		}
	default:
		return n
	}
	if p.take("?") && prefers != 0 {
		prefers = shortest
	}
	return repeated(n, least, most, prefers)
}

func (p *parser) char(r rune) *node { return oneOf(new(set).add(r, p.fold)) }

func oneOf(s *set) *node { return &node{kind: character, set: s} }

// where returns a constraint, which matches at a position; see node.test.
func (p *parser) where(test byte) *node {
	p.usesClasses = p.usesClasses || strings.IndexByte("mMyY", test) >= 0
	return &node{kind: constraint, test: test}
}

func (p *parser) atom() *node {
	switch {
	case p.bound() || p.take("*") || p.take("+") || p.take("?"):
		p.invalid("quantifier operand invalid")
	case p.take("("):
		return p.parentheses()
	case p.take("[[:<:]]"):
		return p.where('m')
	case p.take("[[:>:]]"):
		return p.where('M')
	case p.take("["):
		return p.brackets()
	case p.take("."):
		return p.complement(new(set))
	case p.lineAnchors && strings.Contains("^$", p.rest[:1]):
		return p.where(byte(p.next()))
	case p.take("^"):
		return p.where('A')
	case p.take("$"):
		return p.where('Z')
	case p.take(`\`):
		if p.rest != "" && strings.Contains("AZmMyY", p.rest[:1]) {
			return p.where(byte(p.next()))
		}
		if class := p.shorthand(); class != nil {
			return oneOf(p.addClass(new(set), class))
		}
		return p.char(p.escape())
	}
	return p.char(p.next())
}

func (p *parser) addClass(s *set, class func(rune) bool) *set {
	s.classes, p.usesClasses = append(s.classes, class), true
	return s
}

// complement returns the node for the characters that are not in s. With lineDot it does not match
// a newline either.
func (p *parser) complement(s *set) *node {
	if s.negated = true; p.lineDot {
		s.add('\n', false)
	}
	return oneOf(s)
}

// parentheses reads what follows an opening parenthesis: a lookahead or lookbehind constraint, a
// group that captures nothing, or a capture group.
func (p *parser) parentheses() (n *node) {
	start := p.rest
	switch {
	case p.take("?=") || p.take("?!") || p.take("?<=") || p.take("?<!"):
		n = p.where('>')
		if start[1] == '<' {
			n.test = '<'
		}
		outer := p.looking
		n.negated, p.looking = start[len(start)-len(p.rest)-1] == '!', true
		n.subs, p.looking = []*node{p.branches()}, outer
	case p.take("?:") || p.looking:
		n = p.branches()
	default:
		p.groups++
		number := p.groups
		n = newNode(group, 0, p.branches())
		n.number = number
	}
	if !p.take(")") {
		p.invalid("parentheses () not balanced")
	}
	return n
}

// shorthand takes the letter of \d, \s, \w or their complements.
func (p *parser) shorthand() func(rune) bool {
	for i, class := range []func(rune) bool{isDigit, isSpace, isWord} {
		if p.take("dsw"[i : i+1]) {
			return class
		}
		if p.take("DSW"[i : i+1]) {
			return func(r rune) bool { return !class(r) }
		}
	}
	return nil
}

// escape reads the character that follows a backslash.
func (p *parser) escape() rune {
	if p.rest == "" || p.rest == "c" {
		p.invalid(`invalid escape \ sequence`)
	}
	r := p.next()
	if i := strings.IndexRune("abBefnrtv", r); i >= 0 {
		return rune("\a\b\\\x1b\f\n\r\t\v"[i])
	}
	switch {
	case r == 'c':
		return p.next() & 0x1f
	case r == 'u':
		return p.digits(16, 4, 4)
	case r == 'U':
		return p.digits(16, 8, 8)
	case r == 'x':
		return p.digits(16, 1, 255)
	case r == '0':
		return p.digits(8, 0, 2)
	case isDigit(r):
		p.fail(types.Unsupported("a back reference in a regular expression"))
	case r < utf8.RuneSelf && isAlpha(r):
		p.invalid(`invalid escape \ sequence`)
	}
	return r
}

// digits reads the code of a character, which has from least to most digits in the given base.
func (p *parser) digits(base, least, most int) rune {
	n := 0
	for ; n < min(most, len(p.rest)); n++ {
		if _, err := strconv.ParseUint(p.rest[n:n+1], base, 8); err != nil {
			break
		}
	}
	code, err := strconv.ParseInt("0"+p.rest[:n], base, 32)
	switch p.rest = p.rest[n:]; {
	case n < least:
		p.invalid(`invalid escape \ sequence`)
	case err != nil || code > utf8.MaxRune:
		p.fail(types.Unsupported("a character beyond Unicode in a regular expression"))
	}
	return rune(code)
}

// brackets reads what follows the [ of a bracket expression. A ] or - in the first place is an
// ordinary character.
func (p *parser) brackets() *node {
	s, negated := &set{folded: p.fold}, p.take("^")
	for first := true; p.err == nil && (first || !p.take("]")); first = false {
		if !first && p.dash() {
			p.invalid("invalid character range")
		}
		low, class := p.member()
		switch {
		case class != nil:
			p.addClass(s, class)
		case p.dash():
			high, class := p.member()
			if s.ranges = append(s.ranges, [2]rune{low, high}); class != nil || high < low {
				p.invalid("invalid character range")
			}
		default:
			s.add(low, p.fold)
		}
	}
	if negated {
		return p.complement(s)
	}
	return oneOf(s)
}

// dash takes the hyphen of a range.
func (p *parser) dash() bool { return !strings.HasPrefix(p.rest, "-]") && p.take("-") }

// member reads a character or a class within brackets.
func (p *parser) member() (r rune, class func(rune) bool) {
	switch {
	case p.rest == "":
		p.invalid("brackets [] not balanced")
	case p.take("[.") || p.take("[="):
		p.fail(types.Unsupported("a collating element in a regular expression"))
	case p.take("[:"):
		var name string
		name, p.rest, _ = strings.Cut(p.rest, ":]")
		if p.fold && (name == "lower" || name == "upper") {
			name = "alpha"
		}
		if class = classes[name]; class == nil {
			p.invalid("invalid character class")
		}
	case p.take(`\`):
		if class = p.shorthand(); class == nil {
			r = p.escape()
		}
	default:
		r = p.next()
	}
	return r, class
}
