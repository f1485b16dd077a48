package sql

import (
	"strings"
	"unicode/utf8"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A condition that matches the ordered key of a table against a pattern narrows the scan to the
// keys with the pattern's prefix (scan_prefix.go).

// matcher describes a function that matches a text against a pattern.
type matcher struct {
	// textAt says which argument is the text, 0 or 1. The other one is the pattern.
	textAt int
	// prefix is the SQL function that computes the prefix of a pattern (see prefixFunction).
	prefix *types.Signature
	// folding and escape say how it reads a pattern with wildcards.
	folding folding
	escape  rune
}

func patternMatcher(textAt int, f folding, escape rune) matcher {
	return matcher{textAt, patternPrefix(f, escape), f, escape}
}

// matcherOf returns the matcher of a function, given the Name and Native of its signature.
func matcherOf(name, native string) (m matcher, ok bool) {
	if native == "" {
		m, ok = goMatchers[name]
	} else {
		m, ok = nativeMatchers[native]
	}
	return m, ok
}

// These are the matchers by name. nativeMatchers has the native functions. goMatchers has the
// functions that are not native: PostgreSQL's ~~ is LIKE, ~~* is ILIKE, and ^@ is starts_with.
var (
	nativeMatchers = map[string]matcher{
		"is_like":   patternMatcher(0, foldASCII, 0),
		"is_ilike":  patternMatcher(0, foldUnicode, 0),
		"like_case": patternMatcher(0, foldCase, 0),
		"like":      patternMatcher(1, foldASCII, 0),
		"glob":      patternMatcher(1, foldNone, 0),
	}
	goMatchers = map[string]matcher{
		"~~":          patternMatcher(0, foldCase, '\\'),
		"~~*":         patternMatcher(0, foldUnicode, '\\'),
		"starts_with": {prefix: literalPrefix},
		"^@":          {prefix: literalPrefix},
	}
)

// prefixBytesMax is how much of a pattern narrows a scan.
const prefixBytesMax = 512

// prefixFunction returns a SQL function that maps a pattern, and an optional escape character, to
// an encoded keyPrefix. It does not check its arguments, because the condition that it accompanies
// does.
func prefixFunction(of func(pattern string, rest []types.Value) keyPrefix) *types.Signature {
	return &types.Signature{
		Name: "prefix", Result: types.Text, Flags: types.TakesNull,
		Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
			var p keyPrefix
			if pattern := args[0].Text; args[0].Class == types.String {
				p = of(pattern[:min(len(pattern), prefixBytesMax)], args[1:])
			}
			return types.Str(p.encode()), nil
		},
	}
}

// literalPrefix is the prefix function of starts_with, whose pattern has no wildcards.
var literalPrefix = prefixFunction(func(text string, _ []types.Value) keyPrefix {
	// RuneError also stands for any invalid byte.
	if end := strings.IndexRune(text, utf8.RuneError); end >= 0 {
		text = text[:end]
	}
	return keyPrefix{foldCase, text}
})

// patternPrefix returns the prefix function for a pattern with wildcards. The prefix ends at the
// first wildcard: it is "inv-" for inv-%. An invalid escape character gives the empty prefix, which
// does not narrow the scan.
func patternPrefix(f folding, escape rune) *types.Signature {
	return prefixFunction(func(pattern string, rest []types.Value) keyPrefix {
		w := wildcards{pattern: pattern, escape: escape, folding: f}
		if len(rest) > 0 {
			if rest[0].Class != types.String || utf8.RuneCountInString(rest[0].Text) != 1 {
				return keyPrefix{}
			}
			w.escape, _ = utf8.DecodeRuneInString(rest[0].Text)
		}
		if w.compile() != nil {
			return keyPrefix{}
		}
		var b strings.Builder
		for _, e := range w.elements {
			// RuneError also matches invalid bytes, and beyond ASCII the dialects fold differently.
			if e.many || e.any || e.set != nil || e.r == utf8.RuneError ||
				f == foldUnicode && e.r >= utf8.RuneSelf {
				break
			}
			b.WriteRune(e.r)
		}
		return keyPrefix{f, b.String()}
	})
}

// Prefix implements execute.Database. For a call that matches a pattern, it returns the matched
// text and an expression for the encoded keyPrefix of the pattern. The prefix of a constant pattern
// without an escape argument is computed at once, and is nil if it is empty. Both results are nil
// for any other call.
func (r *run) Prefix(e *tree.Expr) (text, prefix *tree.Expr) {
	m, ok := matcherOf(e.Func.Name, e.Func.Native)
	if !ok {
		return nil, nil
	}
	args := append([]*tree.Expr{e.Args[1-m.textAt]}, e.Args[2:]...)
	if len(args) > 1 || args[0].Op != tree.OpConst {
		return e.Args[m.textAt], &tree.Expr{
			Op: tree.OpCall, Type: types.Text, Func: m.prefix, Args: args,
		}
	}
	value, _ := m.prefix.Scalar(nil, []types.Value{args[0].Value}) // it never fails
	if decodeKeyPrefix(value.Text).text == "" {
		return e.Args[m.textAt], nil
	}
	return e.Args[m.textAt], &tree.Expr{Type: types.Text, Value: value}
}
