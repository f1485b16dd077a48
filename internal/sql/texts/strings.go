package texts

import (
	"math"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"juno/internal/sql/regex"
	"juno/internal/sql/types"
)

// units says how a function measures its argument: in bytes if true, and in characters if false.
type units bool

func unitsOf(c *types.Call) units { return c.Args[0] == bytea }

func (u units) count(s string) int64 {
	if u {
		return int64(len(s))
	}
	return int64(utf8.RuneCountInString(s))
}

// offset returns the offset in s after n units, within its bounds.
func (u units) offset(s string, n int64) int {
	if u {
		return int(max(0, min(n, int64(len(s)))))
	}
	return advance(s, n)
}

func measures() list {
	const characters = "the number of characters"
	bytes := func(factor int64) types.Scalar {
		return func(_ *types.Call, a []value) (value, error) {
			return types.Int(factor * int64(len(a[0].Text))), nil
		}
	}
	counter := func(name string) *overloads {
		return function(name, name+"(text)", characters).
			is(integer, length, text).is(integer, length, types.Bpchar)
	}
	return all(
		counter("length").is(integer, length, bytea).is(integer, encodedLength, bytea, types.Name),
		counter("char_length"), counter("character_length"),
		function("octet_length", "octet_length(text)", "the number of bytes").
			is(integer, bytes(1), text).is(integer, bytes(1), types.Bpchar).
			is(integer, bytes(1), bytea),
		function("bit_length", "bit_length(text)", "the number of bits").
			is(integer, bytes(8), text).is(integer, bytes(8), bytea),
		function("position", "position(part IN text)", "where the part begins, from 1, or 0").
			is(integer, position, text, text).is(integer, position, bytea, bytea),
		function("strpos", "strpos(text, part)", "where the part begins, from 1, or 0").
			is(integer, position, text, text),
		function("starts_with", "starts_with(text, prefix)", "whether the text has the prefix").
			is(types.Bool, startsWith, text, text),
		function("^@", "", "").is(types.Bool, startsWith, text, text),
		function("ascii", "ascii(text)", "the code point of the first character").
			is(integer, codePoint, text),
	)
}

func parts() list {
	const doc = "count characters from position start, which begins at 1"
	sub := func(name, usage string) *overloads {
		return function(name, usage, doc).upTo(1, text, substring, text, integer, integer).
			upTo(1, bytea, substring, bytea, integer, integer)
	}
	trimmer := func(name, where string, left, right bool) *overloads {
		return function(name, name+"(text [, characters])",
			"the text without spaces, or these characters, at "+where).
			upTo(1, text, trim(left, right), text, text).is(bytea, trim(left, right), bytea, bytea)
	}
	return all(
		sub("substr", "substr(text, start [, count])"),
		sub("substring", "substring(text FROM start [FOR count])").
			is(text, substringByPattern, text, text).is(text, substringSimilar, text, text, text),
		function("left", "left(text, n)", "the first n characters, or all but the last -n").
			is(text, left, text, integer),
		function("right", "right(text, n)", "the last n characters, or all but the first -n").
			is(text, right, text, integer),
		trimmer("btrim", "both ends", true, true), trimmer("ltrim", "its start", true, false),
		trimmer("rtrim", "its end", false, true),
	)
}

func edits() list {
	return all(
		function("lower", "lower(text)", "the text in lower case").
			is(text, cased(strings.ToLower), text),
		function("upper", "upper(text)", "the text in upper case").
			is(text, cased(strings.ToUpper), text),
		function("initcap", "initcap(text)", "the text with each word capitalized").
			is(text, cased(initcap), text),
		function("reverse", "reverse(text)", "the characters in reverse order").
			is(text, mapped(reverse), text),
		function("overlay", "overlay(text PLACING new FROM start [FOR count])",
			"the text with count characters replaced").
			upTo(1, text, overlay, text, text, integer, integer).
			upTo(1, bytea, overlay, bytea, bytea, integer, integer),
		function("lpad", "lpad(text, length [, fill])", "the text filled on the left, or cut").
			upTo(1, text, pad(true), text, integer, text),
		function("rpad", "rpad(text, length [, fill])", "the text filled on the right, or cut").
			upTo(1, text, pad(false), text, integer, text),
		function("repeat", "repeat(text, n)", "the text n times").is(text, repeat, text, integer),
		function("replace", "replace(text, old, new)", "the text with every old replaced by new").
			is(text, replace, text, text, text),
		function("translate", "translate(text, from, to)",
			"the text with each character of from replaced by that of to").
			is(text, translate, text, text, text),
		function("chr", "chr(code)", "the character of a code point").is(text, character, integer),
		function("to_hex", "to_hex(integer)", "the number in hexadecimal").
			is(text, toHex, integer).is(text, toHex, types.Int8),
	)
}

func length(c *types.Call, a []value) (value, error) {
	if c.Args[0] == types.Bpchar {
		return types.Int(unitsOf(c).count(unpadded(a[0].Text))), nil
	}
	return types.Int(unitsOf(c).count(a[0].Text)), nil
}

func position(c *types.Call, a []value) (value, error) {
	before, _, found := strings.Cut(a[0].Text, a[1].Text)
	if !found {
		return types.Int(0), nil
	}
	return types.Int(unitsOf(c).count(before) + 1), nil
}

func startsWith(_ *types.Call, a []value) (value, error) {
	return types.Boolean(strings.HasPrefix(a[0].Text, a[1].Text)), nil
}

func codePoint(_ *types.Call, a []value) (value, error) {
	for _, r := range a[0].Text {
		return types.Int(int64(r)), nil
	}
	return types.Int(0), nil
}

func character(_ *types.Call, a []value) (value, error) {
	switch n := a[0].Int; {
	case n < 0:
		return null, invalid("character number must be positive")
	case n == 0 || n > unicode.MaxRune || !utf8.ValidRune(rune(n)):
		return null, types.Errorf("54000", "character number %d is not valid in a text", n)
	}
	return types.Str(string(rune(a[0].Int))), nil
}

func toHex(c *types.Call, a []value) (value, error) {
	n := uint64(a[0].Int)
	// A negative integer has 32 bits in two's complement, and a bigint 64.
	if c.Args[0] == integer && a[0].Int == int64(int32(n)) {
		n = uint64(uint32(n))
	}
	return types.Str(strconv.FormatUint(n, 16)), nil
}

// clamp limits a position so that sums of positions cannot overflow. PostgreSQL's positions have 32
// bits, but in Juno's own dialect every integer is a bigint.
func clamp(n int64) int64 { return max(math.MinInt64/4, min(n, math.MaxInt64/4)) }

func negativeLength() error {
	return types.Errorf("22011",
		"negative substring length not allowed")
}

func substring(c *types.Call, a []value) (value, error) {
	u, s, skip := unitsOf(c), a[0].Text, clamp(a[1].Int)-1
	if len(a) > 2 {
		if a[2].Int < 0 {
			return null, negativeLength()
		}
		s = s[:u.offset(s, skip+clamp(a[2].Int))]
	}
	return result(c, s[u.offset(s, skip):])
}

func left(c *types.Call, a []value) (value, error) {
	s, n := a[0].Text, a[1].Int
	if n < 0 {
		n += unitsOf(c).count(s)
	}
	return types.Str(s[:advance(s, n)]), nil
}

func right(c *types.Call, a []value) (value, error) {
	s, skip := a[0].Text, -clamp(a[1].Int)
	switch {
	case a[1].Int == math.MinInt32: // PostgreSQL's negation overflows
		return null, types.Unsupported("right() with the length %d", a[1].Int)
	case skip <= 0:
		skip += unitsOf(c).count(s)
	}
	return types.Str(s[advance(s, skip):]), nil
}

// trim returns ltrim, rtrim or btrim. left and right select the ends from which it removes
// characters.
func trim(left, right bool) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		s, set := a[0].Text, " "
		if len(a) > 1 {
			set = a[1].Text
		}
		// Each byte may be searched for in the set. Sixteen bytes of that search count as one step.
		if err := c.Work(len(s) * (len(set) / 16)); err != nil {
			return null, err
		}
		// A bytea is trimmed byte by byte.
		if unitsOf(c) {
			for left && s != "" && strings.IndexByte(set, s[0]) >= 0 {
				s = s[1:]
			}
			for right && s != "" && strings.IndexByte(set, s[len(s)-1]) >= 0 {
				s = s[:len(s)-1]
			}
			return types.Bytes(s), nil
		}
		if left {
			s = strings.TrimLeft(s, set)
		}
		if right {
			s = strings.TrimRight(s, set)
		}
		return types.Str(s), nil
	}
}

func initcap(s string) string {
	inWord := false
	return strings.Map(func(r rune) rune {
		if inWord {
			r = unicode.ToLower(r)
		} else {
			r = unicode.ToUpper(r)
		}
		inWord = regex.IsAlphanumeric(r)
		return r
	}, s)
}

func reverse(s string) string {
	out := make([]byte, 0, len(s))
	for s != "" {
		_, size := utf8.DecodeLastRuneInString(s)
		out, s = append(out, s[len(s)-size:]...), s[:len(s)-size]
	}
	return string(out)
}

func overlay(c *types.Call, a []value) (value, error) {
	u, s, start := unitsOf(c), a[0].Text, clamp(a[2].Int)
	end := start + u.count(a[1].Text)
	if len(a) > 3 {
		end = start + clamp(a[3].Int)
	}
	switch {
	case start <= 0:
		return null, negativeLength()
	case end > math.MaxInt32:
		return null, types.Errorf("22003", "integer out of range")
	}
	return joined(c, "", s[:u.offset(s, start-1)], a[1].Text, s[u.offset(s, end-1):])
}

// reserveTimes reserves memory for a result of n*size+extra bytes, without overflowing.
func reserveTimes(c *types.Call, n int64, size, extra int) error {
	return c.Reserve(int(min(min(n, types.TextBytesMax+1)*int64(size), math.MaxInt32/2)) + extra)
}

// pad returns lpad if left is set, and otherwise rpad.
func pad(left bool) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		u, s, n, fill := unitsOf(c), a[0].Text, clamp(a[1].Int), " "
		if len(a) > 2 {
			fill = a[2].Text
		}
		missing := n - u.count(s)
		if missing <= 0 || fill == "" {
			return types.Str(s[:advance(s, n)]), nil
		}
		times, rest := missing/u.count(fill), fill[:advance(fill, missing%u.count(fill))]
		if err := reserveTimes(c, times, len(fill), len(rest)+len(s)); err != nil {
			return null, err
		}
		if left {
			return types.Str(strings.Repeat(fill, int(times)) + rest + s), nil
		}
		return types.Str(s + strings.Repeat(fill, int(times)) + rest), nil
	}
}

func repeat(c *types.Call, a []value) (value, error) {
	n := max(0, min(a[1].Int, types.TextBytesMax+1))
	if err := reserveTimes(c, n, len(a[0].Text), 0); err != nil {
		return null, err
	}
	return types.Str(strings.Repeat(a[0].Text, int(n))), nil
}

func replace(c *types.Call, a []value) (value, error) {
	s, from, to := a[0].Text, a[1].Text, a[2].Text
	if from == "" {
		return types.Str(s), nil
	}
	n := strings.Count(s, from)
	if err := reserveTimes(c, int64(n), len(to), len(s)-n*len(from)); err != nil {
		return null, err
	}
	return types.Str(strings.ReplaceAll(s, from, to)), nil
}

func translate(c *types.Call, a []value) (value, error) {
	const entryBytes = 24
	if err := c.Borrow(len(a[1].Text)*entryBytes + len(a[0].Text)*utf8.UTFMax); err != nil {
		return null, err
	}
	// into maps a character to its replacement, or to -1, which makes strings.Map drop it.
	into, to := map[rune]rune{}, a[2].Text
	for _, from := range a[1].Text {
		r, size := utf8.DecodeRuneInString(to)
		if to = to[size:]; size == 0 {
			r = -1
		}
		if _, seen := into[from]; !seen {
			into[from] = r
		}
	}
	return joined(c, "", strings.Map(func(r rune) rune {
		if other, found := into[r]; found {
			return other
		}
		return r
	}, a[0].Text))
}
