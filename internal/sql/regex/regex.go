// Package regex implements the advanced regular expressions of PostgreSQL.
//
// Their matching rules differ from Go's regexp: a whole expression prefers either the longest or
// the shortest match, the capture groups divide that match afterwards, and words consist of Unicode
// letters. Without lookahead and lookbehind, finding a match takes time in proportion to the text
// times the size of the automaton. Every search charges the budget of the statement. Back
// references, collating elements and the older POSIX syntaxes are refused.
//
// [Compile] parses a pattern (parse.go) into a tree of nodes (node.go). [Expression.Find] simulates
// a nondeterministic automaton for the tree (match.go), and [Expression.Groups] then assigns parts
// of the match to the groups (groups.go).
//
// The preference of a node is what PostgreSQL's manual calls its greediness: a* prefers the longest
// match, a*? the shortest, and a plain character has no preference. A constraint matches the empty
// text at certain positions, as ^ and \m do. A thread is one of the states in which the automaton
// is at a position. A span is a range of the text.
package regex

import (
	"strings"

	"juno/internal/sql/types"
)

// The limits of an expression.
const (
	patternBytesMax = 32 << 10
	depthMax        = 100
	statesMax       = 50_000
)

// Expression is a compiled pattern. It is not safe for concurrent use.
type Expression struct {
	pattern, flags string
	root           *node
	groups         int
	usesLocale     bool
	states         int // the nodes compiled so far, as an estimate of the automata's states
}

// Span is a range of byte offsets in a text. To is exclusive.
type Span struct{ From, To int }

// None is the span of a pattern or group that did not match.
var None = Span{-1, -1}

// Compile parses a pattern. flags are the option letters of the regexp_* functions; the flag g is
// left to the caller and ignored here.
func Compile(e *types.Env, pattern, flags string) (*Expression, error) {
	if len(pattern) > patternBytesMax {
		return nil, tooComplex()
	}
	x := &Expression{pattern: strings.Clone(pattern), flags: strings.Clone(flags)}
	if err := e.Borrow(x.Bytes()); err != nil {
		return nil, err
	}
	p := parser{rest: x.pattern}
	for _, flag := range flags {
		if flag != 'g' && !p.option(flag) {
			return nil, types.Errorf("22023", "invalid regular expression option: %q", flag)
		}
	}
	x.root = p.pattern()
	x.groups, x.usesLocale = p.groups, p.fold || p.usesClasses
	if p.err != nil {
		return nil, p.err
	}
	return x, e.Work(len(pattern) * 32)
}

// Is reports whether x was compiled from this pattern and these flags.
func (x *Expression) Is(pattern, flags string) bool {
	return x.pattern == pattern && x.flags == flags
}

// UsesLocale reports whether x ignores case, or has character classes or word constraints. In
// PostgreSQL, the matches of such a pattern depend on the collation.
func (x *Expression) UsesLocale() bool { return x.usesLocale }

// Bytes returns about how much memory x holds. It grows when x is first used.
func (x *Expression) Bytes() int {
	const nodeBytes = 160
	return len(x.pattern)*nodeBytes + len(x.flags) + x.states*stateBytes
}

// Find returns the first match that begins at an offset or later, or None.
func (x *Expression) Find(e *types.Env, text string, offset int) (Span, error) {
	m := matcher{Expression: x, env: e, text: text}
	span := m.search(offset)
	return span, m.finish()
}

// Groups returns the match that Find returned, followed by the span of each capture group in it.
func (x *Expression) Groups(e *types.Env, text string, match Span) ([]Span, error) {
	m := matcher{Expression: x, env: e, text: text, spans: make([]Span, x.groups+1)}
	for i := range m.spans {
		m.spans[i] = None
	}
	m.spans[0] = match
	m.divide(x.root, match)
	if err := m.finish(); err != nil {
		return nil, err
	}
	return m.spans, nil
}

func tooComplex() error {
	return types.Unsupported("a regular expression of this size (at most %d KiB, %d levels and "+
		"%d states)", patternBytesMax>>10, depthMax, statesMax)
}
