package journal

import (
	"strconv"

	"juno"
)

// Placeholder stands for a value in the text of a Template.
const Placeholder = '$'

// Template is a command with values that are given apart from its text. A value becomes a field of
// the command, and is never read as syntax: it can be neither a verb nor the name of a clause.
type Template struct {
	Text string
	// Source is the command as the user wrote it, which errors quote. Each token has the same
	// offset in Source as in Text.
	Source string
}

// Use says what a value is used as.
type Use uint8

// The uses of values.
const (
	AsText    Use = iota // a name, a memo or the value of a tag
	AsWord               // a currency, a kind, a status, a unit, none or the floor 0
	AsDate               // YYYY-MM-DD
	AsAmount             // as juno.ParseAmount reads it
	AsCount              // digits
	AsProgram            // Hopper
	AsTime               // as ParseTime reads it
)

// Arguments gives the values of a Template by the offsets of their placeholders.
type Arguments interface {
	// Text returns a value in the form of a use. A text is UTF-8 without zero bytes.
	Text(offset int, as Use) string
	// IsNull reports whether there is no value, which omits an optional clause.
	IsNull(offset int) bool
}

// Omitted is an optional clause that was left out because its value is null.
type Omitted struct {
	Clause    string // its keyword, such as ref
	Offset    int    // of its placeholder
	Statement int    // its index in Command.Statements, or -1 for a clause of a group
}

// Bind returns the command with these values, under the newest rules, and the omitted clauses.
func (t Template) Bind(values Arguments) (*Command, []Omitted, *Error) {
	b := &binding{values: values}
	c, err := t.parse(b)
	return c, b.omitted, err
}

// Uses returns the use of each value by the offset of its placeholder.
func (t Template) Uses() (map[int]Use, *Error) {
	b := &binding{uses: map[int]Use{}}
	_, err := t.parse(b)
	return b.uses, err
}

// parse reads the template under the newest rules. b supplies the values, or collects their uses.
func (t Template) parse(b *binding) (*Command, *Error) {
	b.source, b.command = t.Source, new(Command)
	s := scanner{text: t.Text, rules: juno.RulesVersion(), binding: b}
	s.command(b.command, nil)
	if s.err != nil {
		return nil, s.err
	}
	return b.command, nil
}

// binding is the scanner's access to the placeholders of a Template. Either values is set and
// supplies their values, or uses is set and collects how each is used.
type binding struct {
	source string
	values Arguments
	uses   map[int]Use

	command *Command // as far as it has been read
	omitted []Omitted
}

// shown returns the text from the last token on, as it was written.
func (s *scanner) shown() string {
	if s.binding != nil {
		return s.binding.source[s.token:]
	}
	return s.text[s.token:]
}

// atValue reports whether a placeholder comes next.
func (s *scanner) atValue() bool { return s.binding != nil && s.peek() == Placeholder }

// value takes the placeholder that comes next, and returns its value. If the scanner only collects
// uses, there are no values; it then returns sample, which must be valid in this place.
func (s *scanner) value(as Use, sample string) string {
	s.at++
	if s.binding.values == nil {
		s.binding.uses[s.token] = as
		return sample
	}
	return s.binding.values.Text(s.token, as)
}

// distinctValue is value for texts and currencies. Its sample differs for each placeholder, because
// the parser refuses a tag key or a currency that is given twice.
func (s *scanner) distinctValue(as Use) string {
	return s.value(as, "SAMPLE"+strconv.Itoa(s.token))
}

// wordOrValue takes a word, or a value in its place.
func (s *scanner) wordOrValue(as Use, sample string) string {
	if s.atValue() {
		return s.value(as, sample)
	}
	if s.atString() {
		return s.singleQuoted("a value")
	}
	return s.exactWord()
}

// takeLimit is like takeWord, for a word that stands for a limit without an amount, such as none.
// It also takes a placeholder whose value is that word, unless a currency follows.
func (s *scanner) takeLimit(w string, as Use) bool {
	if !s.atValue() {
		return s.takeWord(w)
	}
	// In "floor $ USD", the value is an amount.
	ahead := *s
	if ahead.at++; ahead.atCurrency() {
		return false
	}
	// When only uses are collected, a count must not be mistaken for the word: the scanner has to
	// go on to the unit that may follow it.
	sample := w
	if as == AsCount {
		sample = "1"
	}
	if s.value(as, sample) == w {
		return true
	}
	s.at = s.token
	return false
}

// atCurrency reports whether a currency or a value comes next.
func (s scanner) atCurrency() bool {
	if s.atValue() || s.atString() {
		return true
	}
	word := s.exactWord()
	return juno.ValidCurrency(word) && (!s.relaxed() || !isKeyword(word))
}

// omits skips the next clause if it is one of the optional clauses listed below and its value is
// null. It reports whether it did.
func (s *scanner) omits() bool {
	if s.binding == nil || s.binding.values == nil {
		return false
	}
	ahead := *s
	switch clause := ahead.word(); clause {
	case "id", "ref", "date", "memo", "kind", "owner", "status", "of", "holder", "until":
		if ahead.atValue() && s.binding.values.IsNull(ahead.at) {
			s.binding.omitted = append(s.binding.omitted, Omitted{
				Clause: clause, Offset: ahead.at, Statement: len(s.binding.command.Statements) - 1,
			})
			s.at = ahead.at + 1
			return true
		}
	}
	return false
}
