package sql

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A condition that matches the ordered key of a table against a pattern gets a second one beside
// it: match(prefix, key), where prefix is computed from the pattern. That is always true, but
// SQLite offers it to the scan, which then leaves out the keys without the prefix (scan_prefix.go).

// prefixHint is the function match.
var prefixHint = &types.Signature{
	Name: vector.Hint, Native: vector.Hint, Result: types.Bool,
	Args: []types.Type{types.Text, types.Text},
}

func prefixHintFunc(_ *conn, _ *arguments, o *result) error {
	o.bool(true)
	return nil
}

// matcher describes a function that matches a text against a pattern.
type matcher struct {
	textAt int // 0 or 1; the pattern is the other one, and an escape character follows both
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

// The matchers that are native functions, and those in Go, by name.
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

// prefixFunction returns a function from a pattern, and maybe an escape character, to an encoded
// keyPrefix. Its arguments are checked by the condition that it stands beside.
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

var literalPrefix = prefixFunction(func(text string, _ []types.Value) keyPrefix {
	if end := strings.IndexRune(text, utf8.RuneError); end >= 0 { // or any invalid byte
		text = text[:end]
	}
	return keyPrefix{foldCase, text}
})

func patternPrefix(f folding, escape rune) *types.Signature {
	return prefixFunction(func(pattern string, rest []types.Value) keyPrefix {
		w := wildcards{pattern: pattern, escape: escape, folding: f}
		if len(rest) > 0 {
			if rest[0].Class != types.String || utf8.RuneCountInString(rest[0].Text) != 1 {
				return keyPrefix{}
			}
			w.escape, _ = utf8.DecodeRuneInString(rest[0].Text)
		}
		if w.compile(nil) != nil {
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

// prefixRewriter adds the hints.
type prefixRewriter struct {
	contracts map[string]*tableInfo
	done      map[*tree.Expr]*tree.Expr
	// alternatives counts the enclosing ORs. A table of the log gets no hint there, or SQLite would
	// read it once for each operand.
	alternatives int
}

func (r *prefixRewriter) joins(s *tree.Source) {
	if s != nil && s.Join != nil {
		s.Join.On = r.condition(s.Join.On)
		r.joins(s.Join.Left)
		r.joins(s.Join.Right)
	}
}

// condition returns a condition with its hints. It changes no expression, as they may be shared.
func (r *prefixRewriter) condition(e *tree.Expr) *tree.Expr {
	switch {
	case e == nil:
	case e.Op == tree.OpCall:
		if hint := r.hint(e); hint != nil {
			return conjunction([]*tree.Expr{e, hint})
		}
	case e.Op == tree.OpAnd || e.Op == tree.OpOr:
		if r.done[e] == nil {
			c := *e
			c.Args = make([]*tree.Expr, len(e.Args))
			if e.Op == tree.OpOr {
				r.alternatives++
				defer func() { r.alternatives-- }()
			}
			for i, operand := range e.Args {
				c.Args[i] = r.condition(operand)
			}
			if r.done[e] = &c; slices.Equal(c.Args, e.Args) {
				r.done[e] = e
			}
		}
		return r.done[e]
	}
	return e
}

// hint returns the hint for a call, nil if it has none.
func (r *prefixRewriter) hint(e *tree.Expr) *tree.Expr {
	m, ok := matcherOf(e.Func.Name, e.Func.Native)
	if !ok {
		return nil
	}
	key := unlabelled(e.Args[m.textAt])
	args := append([]*tree.Expr{e.Args[1-m.textAt]}, e.Args[2:]...)
	nodes := patternNodesMax
	if !r.isOrderedKey(key) || !isRepeatable(args, key.Source, &nodes) {
		return nil
	}
	prefix := &tree.Expr{Op: tree.OpCall, Type: types.Text, Func: m.prefix, Args: args}
	if len(args) == 1 && args[0].Op == tree.OpConst {
		value, _ := m.prefix.Scalar(nil, []types.Value{args[0].Value}) // it never fails
		if decodeKeyPrefix(value.Text).text == "" {
			return nil
		}
		prefix = &tree.Expr{Type: types.Text, Value: value}
	}
	return &tree.Expr{
		Op: tree.OpCall, Type: types.Bool, Offset: e.Offset, Func: prefixHint,
		Args: []*tree.Expr{prefix, key},
	}
}

// conjunction returns the AND of some conditions, nil for none.
func conjunction(all []*tree.Expr) *tree.Expr {
	switch len(all) {
	case 0:
		return nil
	case 1:
		return all[0]
	}
	return &tree.Expr{Op: tree.OpAnd, Type: types.Bool, Offset: all[0].Offset, Args: all}
}

// unlabelled returns an expression without what only changes its type or collation.
func unlabelled(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel || e.Op == tree.OpCollate {
		e = e.Args[0]
	}
	return e
}

// isOrderedKey reports whether an expression is a text whose prefix narrows the scan of a
// table, also through subqueries, which SQLite may merge into their parents.
func (r *prefixRewriter) isOrderedKey(e *tree.Expr) bool {
	if e.Op != tree.OpColumn {
		return false
	}
	s := e.Source
	if s.Table != nil {
		t := cmp.Or(r.contracts[s.Table.Name], findTable(s.Table.Name))
		return t != nil && !s.Table.Catalog &&
			(t.isOrderedKey(e.Index) || r.alternatives == 0 && t.takesPrefix(e.Index))
	}
	result := resultOf(e)
	return result != nil && r.isOrderedKey(result)
}

// patternNodesMax bounds the expression of a pattern, which a hint computes once more.
const patternNodesMax = 32

// isRepeatable reports whether expressions of at most some nodes can be computed before a table
// is read, with the same values as afterwards.
func isRepeatable(list []*tree.Expr, table *tree.Source, nodes *int) bool {
	for _, e := range list {
		*nodes--
		if *nodes < 0 || e.Query != nil || e.Aggregate != nil || e.Source == table ||
			e.Func != nil && e.Func.Flags&types.Volatile != 0 ||
			!isRepeatable(e.Args, table, nodes) {
			return false
		}
	}
	return true
}
