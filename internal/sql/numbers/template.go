package numbers

import (
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// templateBytesMax bounds the template of to_char and to_number.
const templateBytesMax = 1000

// template is the parsed format of to_char or to_number, such as 'FM9,990.00'. 9 and 0 are digit
// positions, FM (compact) drops the padding, and S, MI, PL, SG and PR place the sign. The locale is
// C: G is a comma, D a point and L a space.
type template struct {
	source        string
	parts         []part
	whole, places int // digits before and after the point
	// firstZero is the number of digit positions before the first 0, and lastZero the number up to
	// and including the last 0.
	firstZero, lastZero int
	point, compact      bool
	// sign is the pattern that shows the sign: "S", "PR", "MI" (also for SG), or none.
	sign      string
	signFirst bool // S stands before a digit of the whole part
	plus      bool // there is a PL or SG
}

// part is one element of a template. pattern is in upper case, or empty for a literal character;
// text is the element as it was written.
type part struct{ pattern, text string }

// patterns lists the elements of a template. The first match is taken, so SG and SP precede S.
var patterns = strings.Fields("9 0 . , D G L FM MI PL PR SG SP S TH V B C RN EEEE")

// templateOf parses a template. It caches the result in the call, because the template is usually
// the same for every row.
func templateOf(c *types.Call, source string) (*template, error) {
	if t, ok := c.Cache.(*template); ok && t.source == source {
		return t, nil
	}
	if len(source) > templateBytesMax {
		return nil, types.Unsupported("a number template of more than %d bytes", templateBytesMax)
	}
	t := &template{source: strings.Clone(source), firstZero: len(source)}
	t.split()
	for _, p := range t.parts {
		if err := t.note(p.pattern); err != nil {
			return nil, err
		}
	}
	c.Cache = t
	return t, nil
}

// split cuts the source into parts. Text in double quotes is literal.
func (t *template) split() {
	quoted := false
	for rest := t.source; rest != ""; {
		i := slices.IndexFunc(patterns, func(p string) bool {
			return strings.HasPrefix(rest, p) || strings.HasPrefix(rest, strings.ToLower(p))
		})
		pattern, size := "", 0
		switch {
		case rest[0] == '"':
			quoted, rest = !quoted, rest[1:]
			continue
		case rest[0] == '\\' && len(rest) > 1 && (quoted || rest[1] == '"'):
			rest = rest[1:]
		case i >= 0 && !quoted:
			pattern, size = patterns[i], len(patterns[i])
		}
		switch pattern {
		case "":
			_, size = utf8.DecodeRuneInString(rest)
		case "D":
			pattern = "."
		case "G":
			pattern = ","
		}
		t.parts, rest = append(t.parts, part{pattern, rest[:size]}), rest[size:]
	}
}

func badTemplate(format string, args ...any) error { return types.Errorf("42601", format, args...) }

// note records a pattern in the fields of the template, and refuses an invalid combination.
func (t *template) note(pattern string) error {
	switch pattern {
	case "9", "0":
		return t.noteDigit(pattern)
	case ".":
		if t.point {
			return badTemplate("multiple decimal points")
		}
		t.point = true
	case "FM":
		t.compact = true
	case "S", "PR", "MI", "PL", "SG":
		return t.noteSign(pattern)
	case "V", "B", "C", "SP", "RN", "EEEE":
		return types.Unsupported("the pattern %s in a number template", pattern)
	}
	return nil
}

func (t *template) noteDigit(pattern string) error {
	if t.sign == "PR" {
		return badTemplate(`%q must be ahead of "PR"`, pattern)
	}
	if n := t.whole + t.places; pattern == "0" {
		t.firstZero, t.lastZero = min(t.firstZero, n), n+1
	}
	if t.point {
		t.places++
	} else {
		t.whole++
		t.signFirst = t.sign == "S"
	}
	return nil
}

// noteSign records a sign pattern. S cannot be combined with any other sign, and PR cannot follow
// one. MI, PL and SG can be combined with each other.
func (t *template) noteSign(pattern string) error {
	switch {
	case t.sign == "S" || (pattern == "S" || pattern == "PR" && t.sign != "PR") &&
		(t.sign != "" || t.plus):
		return badTemplate("cannot use %q together with another sign", pattern)
	case t.sign == "PR":
		return types.Unsupported("a sign after PR in a number template")
	case pattern == "PL":
		t.plus = true
	case pattern == "SG":
		t.sign, t.plus = "MI", true
	default:
		t.sign = pattern
	}
	return nil
}
