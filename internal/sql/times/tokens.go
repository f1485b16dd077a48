package times

import (
	"strings"

	"juno/internal/sql/types"
)

type tokenKind uint8

const (
	numberToken   tokenKind = iota + 1 // 12, 1.5, .5
	clockToken                         // 10:15:00.5
	signedToken                        // +02, -1:30, -1.5
	wordToken                          // march, -infinity
	compoundToken                      // 2026-03-05, 5-mar-2026, europe/berlin, utc+3
)

// token is a field of a date, time or interval, in lower case.
type token struct {
	kind tokenKind
	text string
}

const (
	tokensMax = 24
	// inputBytesMax limits the text of a date, time or interval. PostgreSQL accepts a longer one
	// only if it is padded, as with white space or punctuation between the fields, or if it is an
	// interval in the form of ISO 8601.
	inputBytesMax = 512
	// fieldBytesMax is the total length of fields that PostgreSQL accepts for every one of these
	// types, counting one extra byte for each field.
	fieldBytesMax = 128
)

func isDigit(c byte) bool  { return '0' <= c && c <= '9' }
func isLetter(c byte) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }
func isSpace(c byte) bool  { return c == ' ' || '\t' <= c && c <= '\r' }

// scanner is a position in a text.
type scanner struct {
	text string
	at   int
}

// peek returns the next byte, or 0 at the end.
func (s *scanner) peek() byte {
	if s.at < len(s.text) {
		return s.text[s.at]
	}
	return 0
}

// skip advances over the bytes that are in the class or in others, and returns them.
func (s *scanner) skip(class func(byte) bool, others string) string {
	start := s.at
	for s.at < len(s.text) && (class(s.peek()) || strings.IndexByte(others, s.peek()) >= 0) {
		s.at++
	}
	return s.text[start:s.at]
}

func (s *scanner) accept(c byte) bool {
	if s.at == len(s.text) || s.text[s.at] != c {
		return false
	}
	s.at++
	return true
}

func isAlphanumeric(c byte) bool { return isDigit(c) || isLetter(c) }

// tokenize appends the fields of a text, which white space and other punctuation separate.
func tokenize(tokens []token, text string) ([]token, problem) {
	if text = strings.Trim(text, " \t\n\v\f\r"); len(text) > inputBytesMax {
		return nil, malformed
	}
	if strings.ContainsFunc(text, func(r rune) bool { return r > '~' }) {
		return nil, malformed
	}
	bytes := 0
	for s := (scanner{text: strings.ToLower(text)}); s.at < len(s.text); {
		var t token
		switch c := s.peek(); {
		case isDigit(c) || c == '.':
			t = s.numeric(len(tokens) > 0 && tokens[len(tokens)-1].text == "t")
		case isLetter(c):
			t = s.word()
		case c == '+' || c == '-':
			t = s.signed()
		case c > ' ' || isSpace(c):
			// Other punctuation and white space only separate the fields. A control character
			// matches no case, and is refused below.
			s.at++
			continue
		}
		if t.kind == 0 {
			return nil, malformed
		}
		if bytes += len(t.text) + 1; bytes > fieldBytesMax || len(tokens) == tokensMax {
			return nil, unrecognized
		}
		tokens = append(tokens, t)
	}
	return tokens, none
}

// numeric reads a field that begins with a digit or a point. After the T of ISO 8601, a hyphen
// begins an offset.
func (s *scanner) numeric(afterT bool) token {
	start, kind := s.at, numberToken
	whole := s.skip(isDigit, "")
	switch c := s.peek(); {
	case whole == "":
		s.at++
		s.skip(isDigit, "")
	case c == ':':
		kind = clockToken
		s.skip(isDigit, ":.")
	case c == '-' && !afterT || c == '/' || c == '.':
		// With a single point between digits, as in 1.5, the field is a number. 1.5.2026 is a date.
		separator := s.text[s.at : s.at+1]
		if s.at++; !isDigit(s.peek()) {
			kind = compoundToken
			s.skip(isAlphanumeric, separator)
		} else if s.skip(isDigit, ""); c != '.' || s.peek() == c {
			kind = compoundToken
			s.skip(isDigit, separator)
		}
	}
	return token{kind, s.text[start:s.at]}
}

// word reads a field that begins with a letter. With punctuation or digits it is a compoundToken,
// unless a keyword stands before the digits or the plus sign, as in t1015.
func (s *scanner) word() token {
	start := s.at
	word := s.skip(isLetter, "")
	c := s.peek()
	if c == '-' || c == '/' || c == '.' || (c == '+' || isDigit(c)) && !isKeyword(word) {
		s.skip(isAlphanumeric, "+-/_.:")
		return token{compoundToken, s.text[start:s.at]}
	}
	return token{wordToken, word}
}

// signed reads a field that begins with a sign. It returns the zero token if neither a digit nor a
// letter follows, after any white space.
func (s *scanner) signed() token {
	sign := s.text[s.at : s.at+1]
	s.at++
	switch s.skip(isSpace, ""); {
	case isDigit(s.peek()):
		return token{signedToken, sign + s.skip(isDigit, ":.-")}
	case isLetter(s.peek()):
		return token{wordToken, sign + s.skip(isLetter, "")}
	}
	return token{}
}

// isKeyword reports whether a word other than a zone has a meaning in PostgreSQL's dates.
func isKeyword(word string) bool {
	switch word {
	case "t", "am", "pm", "ad", "bc", "at", "on", "dst", "now", "today", "tomorrow", "yesterday",
		"epoch", "infinity", "-infinity", "allballs", "y", "m", "d", "h", "mm", "s", "j", "jd",
		"julian", "dow", "doy", "isodow", "isoyear":
		return true
	}
	return monthOf(word) > 0 || isWeekday(word)
}

var (
	monthNames = strings.Fields("january february march april may june july august september " +
		"october november december")
	dayNames = strings.Fields("sunday monday tuesday wednesday thursday friday saturday")
)

// monthOf returns the number of a month name, or 0.
func monthOf(word string) int {
	for i, name := range monthNames {
		if word == name || word == name[:3] || word == "sept" && name == "september" {
			return i + 1
		}
	}
	return 0
}

func isWeekday(word string) bool {
	for _, name := range dayNames {
		if word == name || word == name[:3] {
			return true
		}
	}
	return word == "tues" || word == "weds" || word == "thur" || word == "thurs"
}

// problem is the reason why a text could not be parsed.
type problem uint8

const (
	none         problem = iota
	malformed            // PostgreSQL refuses it too
	unrecognized         // not supported here, though PostgreSQL may accept it
	// The remaining problems are a field out of range, an offset from UTC out of range, an unknown
	// time zone, a year outside 1 to 9999, and a word such as "today" while the time is not known.
	overflow
	offsetOverflow
	unknownZone
	otherYear
	needsClock
)

var examples = map[types.Type]string{
	types.Date: "'2026-03-31'", types.Time: "'23:59:59'",
	types.Timestamp:   "'2026-03-31' or '2026-03-31 23:59:59'",
	types.Timestamptz: "'2026-03-31' or '2026-03-31 23:59:59'",
	types.Interval:    "'1 month 2 days 03:00:00'",
}

// err returns the error of reading a text as a type.
func (p problem) err(t types.Type, text string) error {
	code, format := invalidFormat, "invalid input syntax for type "+t.String()+": %.64q"
	switch p {
	case none:
		return nil
	case needsClock:
		return types.ErrNeedsClock
	case otherYear:
		return errYear()
	case offsetOverflow:
		return types.Errorf(invalidOffset, "time zone displacement out of range: %.64q", text)
	case unknownZone:
		return types.Errorf(invalidParameter, "time zone not recognized in %.64q", text)
	case overflow:
		if t == types.Interval {
			return types.Errorf(intervalOverflow, "interval field value out of range: %.64q", text)
		}
		return types.Errorf(fieldOverflow, "date/time field value out of range: %.64q", text)
	case unrecognized:
		code = types.FeatureNotSupported
		format = "this input syntax for type " + t.String() + " is not supported: %.64q"
	}
	err := types.Errorf(code, format, text)
	err.Hint = "write " + examples[t]
	return err
}
