package sql

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"juno/db/internal/vector"
	"juno/internal/sql/types"
)

// This file implements LIKE, ILIKE, GLOB and REGEXP. The time of each grows with the pattern times
// the text, so each counts its steps against the statement's budget.

// patterns holds the pattern that a call site compiled last. A statement mostly has one pattern for
// all rows.
type patterns struct {
	expression *regexp.Regexp
	// instructions is the most steps that one rune of a text costs.
	instructions int
	// literal is an ASCII text that every match has in upper or lower case; it may be empty.
	literal   string
	wildcards *wildcards
	// held is the memory of the pattern.
	held int
}

// hold records that the pattern of this call site now takes the given memory. It passes the
// difference from the previous pattern, which may be negative, to the statement's budget.
func (c *caller) hold(bytes int) error {
	bytes, c.patterns.held = bytes-c.patterns.held, bytes
	return c.env.Keep(bytes)
}

// instructionsMax bounds a compiled regular expression, to some hundred kilobytes. Go bounds
// repetitions of repetitions, but not a long body with one: a thousand bytes could make a million
// instructions, each of them visited for each rune.
const instructionsMax = 10_000

// regexpFunc is regexp(pattern, text), and text REGEXP pattern. Syntax: RE2.
func regexpFunc(c *caller, a arguments, o *result) error {
	if a[0].IsNull() || a[1].IsNull() {
		o.null()
		return nil
	}
	p := &c.patterns
	if pattern := a.text(0); p.expression == nil || p.expression.String() != pattern {
		if err := c.hold(expressionBytes(pattern)); err != nil {
			return err
		}
		if err := p.compile(strings.Clone(pattern)); err != nil {
			return err
		}
	}
	text := a.text(1)
	if int64(len(text))*int64(p.instructions) <= stepsPerLook {
		o.bool(p.matches(text)) // faster, and short enough to need no check for cancellation
		return nil
	}
	r := &watchedText{env: c.env, text: text, cost: p.instructions}
	matches := p.expression.MatchReader(r)
	if r.err == nil {
		o.bool(matches)
	}
	return r.err
}

// expressionBytes returns the most memory that parsing a regular expression takes: a node for each
// byte, and a table for each Unicode class.
func expressionBytes(pattern string) int {
	const nodeBytes, classBytes = 256, 32 << 10
	classes := strings.Count(pattern, `\p`) + strings.Count(pattern, `\P`)
	return len(pattern)*nodeBytes + classes*classBytes
}

// foldedRangesMax bounds the ranges that end beyond ASCII in an expression that ignores case. Go
// folds each rune of a range, which takes milliseconds and cannot be interrupted.
const foldedRangesMax = 100

var (
	ignoresCase = regexp.MustCompile(`\(\?[msU]*i`)
	wideRange   = regexp.MustCompile(`-(?:[^\x00-\x7f]|\\x\{)`)
)

func (p *patterns) compile(pattern string) error {
	if ignoresCase.MatchString(pattern) &&
		len(wideRange.FindAllStringIndex(pattern, foldedRangesMax+1)) > foldedRangesMax {
		return fmt.Errorf("the pattern ignores case in more than %d ranges of non-ASCII characters",
			foldedRangesMax)
	}
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return err
	}
	n := instructions(parsed)
	if n > instructionsMax {
		return fmt.Errorf("the pattern repeats too much: more than %d steps", instructionsMax)
	}
	compiled, err := regexp.Compile(pattern)
	if err == nil {
		p.expression, p.instructions, p.literal = compiled, n, foldedLiteral(parsed)
	}
	return err
}

// matches reports whether the expression matches a text. It first searches for the literal, because
// Go's regexp has no quick way to find the beginning of a match that ignores case.
func (p *patterns) matches(text string) bool {
	return (p.literal == "" || vector.MayContain(text, p.literal)) && p.expression.MatchString(text)
}

// foldedLiteral returns the leading ASCII characters of an expression that consists of one literal
// and ignores case, such as (?i)rent. For any other expression it returns "".
func foldedLiteral(re *syntax.Regexp) string {
	if re.Op != syntax.OpLiteral || re.Flags&syntax.FoldCase == 0 {
		return ""
	}
	end := slices.IndexFunc(re.Rune, func(r rune) bool { return r >= utf8.RuneSelf })
	if end < 0 {
		end = len(re.Rune)
	}
	return string(re.Rune[:end])
}

// instructions returns about how many instructions an expression compiles to; beyond
// instructionsMax it stops counting.
func instructions(re *syntax.Regexp) int {
	n := 1
	for _, sub := range re.Sub {
		if n += instructions(sub); n > instructionsMax {
			return n
		}
	}
	switch re.Op {
	case syntax.OpLiteral:
		n += len(re.Rune)
	case syntax.OpRepeat:
		n *= max(re.Min, re.Max, 1) // Max is -1 for none; at most 1000
	}
	return n
}

// watchedText yields the runes of a text until the statement must end.
type watchedText struct {
	env  *types.Env
	text string
	cost int // the steps that each rune counts as
	err  error
}

// ReadRune implements io.RuneReader.
func (t *watchedText) ReadRune() (rune, int, error) {
	if t.err == nil {
		t.err = t.env.Work(t.cost)
	}
	if t.err != nil || t.text == "" {
		return 0, 0, io.EOF
	}
	r, size := utf8.DecodeRuneInString(t.text)
	t.text = t.text[size:]
	return r, size, nil
}

// folding says how runes are compared. It also chooses the syntax of a pattern: foldNone stands for
// the wildcards of GLOB, and the others for the wildcards of LIKE.
type folding uint8

const (
	foldNone    folding = iota // GLOB
	foldCase                   // like_case: LIKE that tells upper from lower case
	foldASCII                  // LIKE, as SQLite has it
	foldUnicode                // ILIKE
)

func (f folding) fold(r rune) rune {
	switch {
	case f <= foldCase:
	case 'A' <= r && r <= 'Z':
		return r + 'a' - 'A'
	case f == foldUnicode && r >= utf8.RuneSelf:
		return unicode.ToLower(unicode.ToUpper(r)) // Σ, σ and ς are one
	}
	return r
}

// wildcards is a compiled pattern of LIKE, ILIKE or GLOB.
type wildcards struct {
	pattern  string
	escape   rune // 0: none
	folding  folding
	elements []wildcard
}

// wildcard is one element of a pattern. With many it matches any number of runes (% or *), and with
// any it matches one arbitrary rune (_ or ?). With a set it matches one rune in the set, or with
// invert one outside it. Otherwise it matches the rune r.
type wildcard struct {
	many   bool
	any    bool
	set    []runeRange // of GLOB; nil: literal
	invert bool
	r      rune
}

type runeRange struct{ low, high rune }

func (e *wildcard) matches(r rune) bool {
	if e.set == nil {
		return e.any || e.r == r
	}
	in := slices.ContainsFunc(e.set, func(s runeRange) bool { return s.low <= r && r <= s.high })
	return in != e.invert
}

// likeFunc returns LIKE, or NOT LIKE if want is false: % is any text, _ any character. patternAt
// says which of the first two arguments is the pattern; a third argument is the escape character.
func likeFunc(f folding, patternAt int, want bool) scalarFunc {
	return func(c *caller, a arguments, o *result) error {
		escape := rune(0)
		for i := range a {
			if a[i].IsNull() {
				o.null()
				return nil
			}
		}
		if len(a) > 2 {
			var size int
			escape, size = utf8.DecodeRuneInString(a.text(2))
			if size == 0 || size != len(a.text(2)) {
				return errors.New("ESCAPE wants a single character")
			}
		}
		matches, err := c.match(a.text(patternAt), a.text(1-patternAt), escape, f)
		o.bool(matches == want)
		return err
	}
}

// globFunc is glob(pattern, text): * is any text, ? any character, [a-z] and [^a-z] one of a set.
func globFunc(c *caller, a arguments, o *result) error {
	if a[0].IsNull() || a[1].IsNull() {
		o.null()
		return nil
	}
	matches, err := c.match(a.text(0), a.text(1), 0, foldNone)
	o.bool(matches)
	return err
}

// match matches a text against a pattern of LIKE, ILIKE or GLOB. It compiles the pattern unless
// this call site has just used it.
func (c *caller) match(pattern, text string, escape rune, f folding) (bool, error) {
	w := c.patterns.wildcards
	if w == nil || w.pattern != pattern || w.escape != escape || w.folding != f {
		if err := c.hold(wildcardBytes(pattern, f)); err != nil {
			return false, err
		}
		w = &wildcards{pattern: strings.Clone(pattern), escape: escape, folding: f}
		if err := w.compile(); err != nil {
			return false, err
		}
		c.patterns.wildcards = w
	}
	return w.match(c.env, text)
}

// wildcardBytes returns the most memory that a compiled pattern takes.
func wildcardBytes(pattern string, f folding) int {
	const elementBytes, rangeBytes = 64, 16
	n := min(len(pattern), wildcardsMax)*elementBytes + len(pattern)
	if f == foldNone {
		n += len(pattern) * rangeBytes
	}
	return n
}

// wildcardsMax bounds the elements of a pattern, and so what a call site keeps of one.
const wildcardsMax = 50_000

func (w *wildcards) compile() error {
	many, one := '%', '_'
	if w.folding == foldNone {
		many, one = '*', '?'
	}
	for rest := w.pattern; rest != ""; {
		c, size := utf8.DecodeRuneInString(rest)
		rest = rest[size:]
		e := wildcard{r: w.folding.fold(c)}
		switch {
		case w.escape != 0 && c == w.escape:
			if rest == "" {
				e = wildcard{set: []runeRange{}} // matches nothing
				break
			}
			c, size = utf8.DecodeRuneInString(rest)
			e.r, rest = w.folding.fold(c), rest[size:]
		case c == many:
			// Consecutive wildcards for any text mean the same as one.
			if n := len(w.elements); n > 0 && w.elements[n-1].many {
				continue
			}
			e = wildcard{many: true}
		case c == one:
			e = wildcard{any: true}
		case c == '[' && w.folding == foldNone:
			e, rest = runeSet(rest)
		}
		if w.elements = append(w.elements, e); len(w.elements) > wildcardsMax {
			return fmt.Errorf("pattern of more than %d characters", wildcardsMax)
		}
	}
	return nil
}

// runeSet reads a set of GLOB after its opening bracket. A set without a closing bracket matches
// nothing.
func runeSet(text string) (wildcard, string) {
	e := wildcard{set: []runeRange{}}
	if rest, found := strings.CutPrefix(text, "^"); found {
		e.invert, text = true, rest
	}
	for first := true; text != ""; first = false {
		c, size := utf8.DecodeRuneInString(text)
		text = text[size:]
		if c == ']' && !first {
			return e, text
		}
		// A '-' between two characters makes a range.
		if n := len(e.set); c == '-' && !first && text != "" && text[0] != ']' {
			c, size = utf8.DecodeRuneInString(text)
			e.set[n-1].high, text = c, text[size:]
			continue
		}
		e.set = append(e.set, runeRange{c, c})
	}
	return wildcard{set: []runeRange{}}, ""
}

// match reports whether the pattern matches a text. After a mismatch it backtracks to the last
// element that takes any number of runes, and lets that take one more. Earlier such elements never
// need to take more than they did.
func (w *wildcards) match(env *types.Env, text string) (bool, error) {
	i, at := 0, 0        // next element, next byte of the text
	retry, from := -1, 0 // the element after the last many, and where its text began
	for steps := 1; ; steps++ {
		if steps >= stepsPerLook {
			if err := env.Work(steps); err != nil {
				return false, err
			}
			steps = 0
		}
		if i < len(w.elements) && w.elements[i].many {
			if i++; i == len(w.elements) {
				return true, nil
			}
			retry, from = i, at
			continue
		}
		if at == len(text) {
			return i == len(w.elements), nil
		}
		c, size := utf8.DecodeRuneInString(text[at:])
		if i < len(w.elements) {
			if steps += len(w.elements[i].set); w.elements[i].matches(w.folding.fold(c)) {
				i, at = i+1, at+size
				continue
			}
		}
		if retry < 0 {
			return false, nil
		}
		_, size = utf8.DecodeRuneInString(text[from:])
		from += size
		i, at = retry, from
	}
}
