package texts

import (
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// isASCII reports whether a call uses the collation C, in which only ASCII characters have cases
// and classes. A first argument of the type name stands for that collation; see Collated.
func isASCII(c *types.Call) bool { return c.Args[0] == types.Name }

// DependsOnCollation reports whether the result of a function depends on the case or the class of
// characters, and so on the collation.
func DependsOnCollation(s *types.Signature) bool {
	// Overloads of one dialect and functions that the executor implements are never collated.
	if s.Only != nil || s.Native != "" || len(s.Args) == 0 || s.Args[0].Category() != 'S' {
		return false
	}
	switch s.Name {
	case "lower", "upper", "initcap", "~", "!~", "~*", "!~*", "~~*", "!~~*":
		return true
	case "substring":
		// Only substring(text FROM pattern) and substring(text SIMILAR pattern ESCAPE e) match a
		// pattern.
		return s.Args[1] == text
	}
	return strings.HasPrefix(s.Name, "regexp_")
}

// Collated returns a copy of s, a signature that depends on the collation, that runs under the
// collation C if ascii is set, and under the default collation otherwise.
func Collated(s *types.Signature, ascii bool) *types.Signature {
	first := text
	if ascii {
		first = types.Name
	}
	// The implementation learns the collation from the type of its first argument; see isASCII.
	collate := func(c *types.Call) *types.Call {
		if c.Args[0] != first {
			c.Args = slices.Concat([]types.Type{first}, c.Args[1:])
		}
		return c
	}
	collated := *s
	if s.Rows != nil {
		collated.Rows = func(c *types.Call, a []value) (types.Iterator, error) {
			return s.Rows(collate(c), a)
		}
	} else {
		collated.Scalar = func(c *types.Call, a []value) (value, error) {
			return s.Scalar(collate(c), a)
		}
	}
	return &collated
}

func beyondASCII(r rune) bool { return r >= utf8.RuneSelf }

// cased wraps a function that changes the case of letters as a SQL function. Under the collation C,
// f sees spaces in place of non-ASCII characters, which stay unchanged in the result.
func cased(f func(string) string) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		s := a[0].Text
		if !isASCII(c) {
			return types.Str(f(s)), nil
		}
		b := []byte(s)
		for i := range b {
			if b[i] >= utf8.RuneSelf {
				b[i] = ' '
			}
		}
		for i, changed := range []byte(f(string(b))) {
			if b[i] = changed; changed == ' ' {
				b[i] = s[i]
			}
		}
		return types.Str(string(b)), nil
	}
}
