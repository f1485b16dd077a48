package texts

import (
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// likes returns the operators LIKE (~~) and ILIKE (~~*), their negations, and the functions that
// convert patterns.
func likes() list {
	return all(
		predicate("~~", likeOperator(false, true)).
			is(types.Bool, likeOperator(false, true), bytea, bytea),
		predicate("!~~", likeOperator(false, false)).
			is(types.Bool, likeOperator(false, false), bytea, bytea),
		predicate("~~*", likeOperator(true, true)), predicate("!~~*", likeOperator(true, false)),
		function("like_escape", "like_escape(pattern, escape)",
			"a LIKE pattern with the backslash as its escape character").
			is(text, likeEscape, text, text).is(bytea, likeEscape, bytea, bytea),
		function("similar_to_escape", "similar_to_escape(pattern [, escape])",
			"the regular expression of a SIMILAR TO pattern").upTo(1, text, similarTo, text, text),
	)
}

// predicate returns the overloads of an operator that matches a string against a pattern.
func predicate(symbol string, f types.Scalar) *overloads {
	return function(symbol, "", "").is(types.Bool, f, text, text).
		is(types.Bool, f, types.Name, text).is(types.Bool, f, types.Bpchar, text)
}

// likeOperator returns LIKE, or ILIKE if fold is set. If want is false, it returns the negation.
func likeOperator(fold, want bool) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		s, pattern := a[0].Text, a[1].Text
		if fold && isASCII(c) {
			s, pattern = lowerASCII(s), lowerASCII(pattern)
		} else if fold {
			s, pattern = strings.ToLower(s), strings.ToLower(pattern)
		}
		matches, err := like(c, s, pattern)
		return types.Boolean(matches == want), err
	}
}

// lowerASCII converts to lower case as the collation C does, which changes only ASCII letters.
func lowerASCII(s string) string {
	return strings.Map(func(r rune) rune {
		if 'A' <= r && r <= 'Z' {
			r += 'a' - 'A'
		}
		return r
	}, s)
}

func badEscape(message string) error { return types.Errorf("22025", "%s", message) }

// like reports whether s matches a LIKE pattern. It backtracks only to the last %, so its time is
// at most the product of the two lengths.
func like(c *types.Call, s, pattern string) (bool, error) {
	const batch = 1024
	u := unitsOf(c)
	var retryText, retryPattern string // where matching resumes after the last %
	for steps := 1; s != ""; steps++ {
		if steps%batch == 0 {
			if err := c.Work(batch); err != nil {
				return false, err
			}
		}
		if strings.HasPrefix(pattern, "%") {
			// In a run of % and _, each _ takes one character, and the % signs act as one.
			rest := strings.TrimLeft(pattern, "%_")
			for range strings.Count(pattern[:len(pattern)-len(rest)], "_") {
				if s == "" {
					return false, nil
				}
				s = s[u.offset(s, 1):]
			}
			if rest == "" {
				return true, nil
			}
			// The rest needs a character. A lone backslash is not a mismatch, but the error below.
			if pattern, retryText, retryPattern = rest, s, rest; s == "" && rest != `\` {
				return false, nil
			}
		}
		switch literal := strings.TrimPrefix(pattern, `\`); {
		case pattern == `\`:
			return false, badEscape("LIKE pattern must not end with escape character")
		case pattern != "" && pattern[0] == '_':
			s, pattern = s[u.offset(s, 1):], pattern[1:]
		case pattern != "" && literal[0] == s[0]:
			s, pattern = s[1:], literal[1:]
		case retryPattern == "":
			return false, nil
		default:
			// After a mismatch, the last % takes one more character.
			retryText = retryText[u.offset(retryText, 1):]
			s, pattern = retryText, retryPattern
		}
	}
	return strings.Trim(pattern, "%") == "", nil
}

const longEscape = "invalid escape string: it must be empty or one character"

// likeEscape rewrites a pattern with the escape character a[1] as one with the backslash.
func likeEscape(c *types.Call, a []value) (value, error) {
	u, pattern, escape := unitsOf(c), a[0].Text, a[1].Text
	if u.count(escape) > 1 {
		return null, badEscape(longEscape)
	}
	b := builder{call: c}
	// escaped says that the previous character was the escape character. That character becomes a
	// backslash, and a backslash that is not escaped is doubled, so that it matches itself.
	for escaped := false; pattern != ""; {
		one := pattern[:u.offset(pattern, 1)]
		pattern = pattern[len(one):]
		if !escaped && (one == escape || one == `\`) {
			b.add(`\`)
		}
		if escaped = !escaped && one == escape; !escaped {
			b.add(one)
		}
	}
	if b.err != nil {
		return null, b.err
	}
	return result(c, b.text.String())
}

// similarTo translates a SIMILAR TO pattern to a regular expression. The part between two escaped
// quotation marks becomes the only capture group, and what precedes it matches as little as
// possible.
func similarTo(c *types.Call, a []value) (value, error) {
	pattern, escape := a[0].Text, `\`
	if len(a) > 1 {
		escape = a[1].Text
	}
	if utf8.RuneCountInString(escape) > 1 {
		return null, badEscape(longEscape)
	}
	// marks are the translations of the first and the second escaped quotation mark.
	b, marks, set := builder{call: c}, []string{"){1,1}?(", "){1,1}(?:"}, brackets{}
	b.add("^(?:")
	for escaped := false; pattern != ""; {
		one := pattern[:advance(pattern, 1)]
		pattern = pattern[len(one):]
		switch {
		case escaped && one == `"` && set.depth == 0:
			if len(marks) == 0 {
				return null, types.Errorf("2200C",
					"a SIMILAR pattern has more than two escape-double-quote separators")
			}
			one, marks, escaped = marks[0], marks[1:], false
		case escaped:
			// An escaped character is a member of any open bracket expression; see brackets.read.
			one, escaped, set.read = `\`+one, false, "x"
		case one == escape:
			one, escaped = "", true
		case set.depth > 0 || one == "[":
			one = set.step(one)
		case similarWildcards[one] != "":
			one = similarWildcards[one]
		}
		b.add(one)
	}
	b.add(")$")
	return b.value()
}

// similarWildcards translates the wildcards of SIMILAR TO, and escapes the characters that are
// special only in a regular expression. A parenthesis must not begin a capture group.
var similarWildcards = map[string]string{
	"%": ".*", "_": ".", "(": "(?:", `\`: `\\`, ".": `\.`, "^": `\^`, "$": `\$`,
}

// brackets tracks the bracket expressions, such as [a-z], while a SIMILAR TO pattern is translated.
type brackets struct {
	// depth is the number of open brackets. It is 2 inside the class name in [[:alpha:]].
	depth int
	// read is "[" or "[^" if that is all that has been read of the bracket expression. A closing
	// bracket is then a member, as in []a]. After the first member, read is "x".
	read string
}

// step takes the next character of a bracket expression, and returns its translation.
func (b *brackets) step(one string) string {
	switch {
	case b.depth == 0:
		b.depth, b.read = 1, one
		return one
	case one == "^" && b.read == "[":
		b.read = "[^"
		return one
	case one == "]" && b.read == "x":
		b.depth--
	case one == "[":
		b.depth++
	case one == `\`:
		one = `\\`
	}
	b.read = "x"
	return one
}
