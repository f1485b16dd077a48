package numbers

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// formatFunctions returns to_char and to_number, which print and read a number by one of
// PostgreSQL's templates, such as '9,999.00'. template.go parses the templates.
func formatFunctions() []*types.Signature {
	list := []*types.Signature{scalar("to_number", toNumber, numeric, types.Text, types.Text)}
	for _, t := range []types.Type{int4, int8, numeric, types.Float4, float8} {
		list = append(list, scalar("to_char", toChar, types.Text, t, types.Text))
	}
	return list
}

func toChar(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := templateOf(c, args[1].Text)
	if err != nil {
		return types.Value{}, err
	}
	// A bare point has no digit position after it, or none before it in a template with a sign.
	if t.point && (t.places == 0 || t.whole == 0 && t.sign != "") {
		return types.Value{}, types.Unsupported("a number template with a bare point")
	}
	text, err := rounded(c, args[0], t.places)
	if err != nil {
		return types.Value{}, err
	}
	if text, err = t.format(text); err != nil {
		return types.Value{}, err
	}
	return types.Str(text), c.Work(len(t.parts))
}

// rounded formats a number with the given number of decimal places.
func rounded(c *types.Call, v types.Value, places int) (string, error) {
	if c.Args[0] != types.Float4 && c.Args[0] != float8 {
		d, err := Of(c.Env, v)
		return d.Round(places).String(), err
	}
	// sure is the number of digits that the float type is guaranteed to hold.
	x, sure := floatOf(v), 15
	if c.Args[0] == types.Float4 {
		sure = 6
	}
	whole := strings.TrimPrefix(strconv.FormatFloat(x, 'f', 0, 64), "-")
	if infinite(x) || places > 0 && len(whole)+places > sure {
		err := types.Unsupported("to_char of type %s with more than %d digits", c.Args[0], sure)
		err.Hint = "cast the value to numeric"
		return "", err
	}
	return strconv.FormatFloat(x, 'f', places, 64), nil
}

// blank returns the padding of an empty position.
func (t *template) blank() string {
	if t.compact {
		return ""
	}
	return " "
}

// cells returns the text for each digit position and for the point of the template, and the index
// of the first one that is not padding. whole and places are the number's digits before and after
// the point. For example, 1.50 in '999.99' gives " ", " ", "1", ".", "5", "0" and the index 2.
func (t *template) cells(whole, places string) (cells []string, first int) {
	// With FM, trailing zeros are dropped, except in positions up to the last 0 of the template.
	if t.compact {
		places = places[:max(len(strings.TrimRight(places, "0")), t.lastZero-t.whole)]
	}
	// As in PostgreSQL, 0.5 is printed as .5 unless the template has a 0 before the point.
	if whole == "0" && places != "" {
		whole = ""
	}
	first = min(t.whole-len(whole), t.firstZero)
	digits := strings.Repeat("0", t.whole-len(whole)-first) + whole
	if t.point {
		digits += "." + places
	}
	cells = make([]string, t.whole+len(either(t.point, ".", ""))+t.places)
	for i := range first {
		cells[i] = t.blank()
	}
	for i := range len(digits) {
		cells[first+i] = digits[i : i+1]
	}
	return cells, first
}

// signs returns the sign texts that go directly before and after the digits. MI and SG are printed
// at their own position in the template instead.
func (t *template) signs(negative bool) (before, after string) {
	switch sign := either(negative, "-", "+"); {
	case t.sign == "S" && t.signFirst:
		return sign, ""
	case t.sign == "S":
		return "", sign
	case t.sign == "PR":
		return either(negative, "<", t.blank()), either(negative, ">", t.blank())
	case t.sign == "MI":
		return "", ""
	}
	return either(negative, "-", t.blank()), ""
}

func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

// format lays out a number that has been rounded to the places of the template.
func (t *template) format(number string) (string, error) {
	number, negative := strings.CutPrefix(number, "-")
	whole, places, _ := strings.Cut(number, ".")
	fits := len(whole) <= t.whole
	// As in PostgreSQL, a number that is too large is printed as ###.
	if !fits {
		whole, places = strings.Repeat("#", t.whole), strings.Repeat("#", t.places)
	}
	cells, first := t.cells(whole, places)
	before, after := t.signs(negative)
	var b strings.Builder
	// next is the index of the next cell. afterDigit says that the padding has ended, so that a
	// group separator is printed instead of a blank.
	next, afterDigit := 0, false
	for _, p := range t.parts {
		switch p.pattern {
		case "9", "0", ".":
			b.WriteString(either(next == first, before, "") + cells[next])
			b.WriteString(either(next == len(cells)-1, after, ""))
			afterDigit = next >= first
			next++
		case ",":
			if t.point && next >= t.whole {
				return "", types.Unsupported("a group separator beside or after the decimal point")
			}
			b.WriteString(either(afterDigit, ",", t.blank()))
		case "L":
			b.WriteByte(' ')
		case "MI":
			b.WriteString(either(negative, "-", t.blank()))
		case "PL":
			b.WriteString(either(negative, t.blank(), "+"))
		case "SG":
			b.WriteString(either(negative, "-", "+"))
		case "TH":
			if t.whole == 0 {
				return "", types.Unsupported("TH without a digit in a number template")
			}
			if suffix := ordinal(whole); fits && !negative && !t.point {
				b.WriteString(either(p.text == "th", suffix, strings.ToUpper(suffix)))
			}
		case "":
			b.WriteString(p.text)
		}
	}
	return b.String(), nil
}

// ordinal returns the English suffix of a whole number, such as "nd" for 22 and "th" for 12.
func ordinal(digits string) string {
	last := len(digits) - 1
	if i := strings.IndexByte("123", digits[last]); i >= 0 && (last == 0 || digits[last-1] != '1') {
		return []string{"st", "nd", "rd"}[i]
	}
	return "th"
}

func toNumber(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := templateOf(c, args[1].Text)
	if err != nil || t.source == "" {
		return types.Value{}, err
	}
	s := scanner{template: t, rest: args[0].Text}
	for _, p := range t.parts {
		s.read(p.pattern)
	}
	d, err := ParseText(s.signRead + s.digits)
	if err == nil && d.Sign() != 0 && d.wholeDigits() > t.whole {
		err = types.Errorf(outOfRange, "numeric field overflow")
	}
	return numericResult(c, "to_number", d, err)
}

// scanner parses a number by a template, for to_number. The parts of the template consume the input
// in turn, most of them one character. rest is the remaining input. signRead is the sign that was
// found, or "", and digits holds the digits and the point that were found.
type scanner struct {
	*template
	rest, signRead, digits string
}

// take consumes and returns the next character if it is one of those.
func (s *scanner) take(those string) (taken string) {
	if s.rest != "" && strings.IndexByte(those, s.rest[0]) >= 0 {
		taken, s.rest = s.rest[:1], s.rest[1:]
	}
	return taken
}

func (s *scanner) skip() {
	_, size := utf8.DecodeRuneInString(s.rest)
	s.rest = s.rest[size:]
}

// skipText skips a character that cannot belong to a number.
func (s *scanner) skipText() {
	if s.rest != "" && !strings.ContainsAny(s.rest[:1], "0123456789.,+-") {
		s.skip()
	}
}

// takeSign consumes the next character if it is one of those, and records it as the sign. Any
// character but + means minus, such as the < of the pattern PR.
func (s *scanner) takeSign(those string) bool {
	sign := s.take(those)
	if sign != "" {
		s.signRead = either(sign == "+", "+", "-")
	}
	return sign != ""
}

// read consumes the input for one part of the template. The pattern "" is a literal character.
func (s *scanner) read(pattern string) {
	switch pattern {
	case "9", "0", ".":
		s.readDigit(pattern)
	case ",":
		if !s.compact {
			s.take(",")
		}
	case "MI", "PL", "SG":
		// MI accepts only a minus, PL only a plus, and SG both.
		if !s.takeSign(either(pattern == "PL", "", "-") + either(pattern == "MI", "", "+")) {
			s.skipText()
		}
	case "L":
		s.skipText()
	case "TH":
		if !s.point {
			s.skipText()
			s.skipText()
		}
	case "":
		s.skip()
	}
}

// readDigit reads the input for a digit or the point of the template, with a sign before or after
// it. It drops the decimal places that the template lacks, and skips any other character.
func (s *scanner) readDigit(pattern string) {
	s.take(" ")
	whole, places, point := strings.Cut(s.digits, ".")
	if s.signRead == "" && whole+places == "" && pattern != "." {
		s.takeSign(either(s.sign == "PR", "+-<", "+-"))
	}
	if s.rest == "" {
		return
	}
	taken := s.take(either(s.point && !point, "0123456789.", "0123456789"))
	if taken != "" && point && len(places) == s.places {
		return
	}
	s.digits += taken
	// A trailing sign is accepted if there was none yet and a digit has been read. With S it
	// follows the digit directly. With MI, PL or SG it may stand in place of a digit.
	signMayFollow := s.signRead == "" && strings.Trim(s.digits, ".") != ""
	switch {
	case taken != "" && signMayFollow && s.sign == "S":
		s.takeSign("+-")
	case taken == "" && signMayFollow && (s.sign == "MI" || s.plus) && s.takeSign("+-"):
	case taken == "":
		s.rest = s.rest[1:]
	}
}
