package shell

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// A value names its kind as in at:index=12; who=alice is a text. A statement gets the named values
// that it uses, and all positional values if it has a positional parameter.

// bindings holds the variables and the values for SQL parameters, from --arg, \bind, \set and
// \gset. They stay until they are replaced or cleared, and each statement takes the ones that it
// mentions.
type bindings struct {
	positions []juno.Value
	named     map[string]variable
	// unused has the names from --arg that no statement has used so far, and that \bind has not
	// replaced or cleared.
	unused map[string]bool
}

// kindsOf maps the names of kinds, as in n:int=1, to the kinds.
var kindsOf = map[string]juno.ValueKind{
	"int": juno.Integer, "integer": juno.Integer, "text": juno.Text, "amount": juno.Exact,
	"real": juno.Float, "bytes": juno.Blob, "bool": juno.Boolean, "boolean": juno.Boolean,
	"index": juno.LogIndex, "time": juno.Instant, "null": juno.Null,
}

// binding is one value and where it goes.
type binding struct {
	name     string // empty for a positional value
	position int    // counts from 1; 0 means the next one
	value    juno.Value
	origin   origin
}

// parseBinding parses NAME=VALUE, N=VALUE, NAME:KIND=VALUE and so on. target is the part before the
// first "=", and text the part after it.
func parseBinding(target, text string) (b binding, err error) {
	name, word, hasKind := strings.Cut(target, ":")
	kind := juno.Text
	b.origin = fromArgument
	if hasKind {
		b.origin = declared
		var known bool
		if kind, known = kindsOf[word]; !known {
			return b, fmt.Errorf("%s: no kind %s; there are %s", clip(target), clip(word),
				listed(slices.Sorted(maps.Keys(kindsOf))))
		}
	}
	if b.position, err = strconv.Atoi(name); err == nil {
		if b.position < 1 || b.position > juno.ArgsMax || strconv.Itoa(b.position) != name {
			return b, fmt.Errorf("%s: want a position from 1 to %d", clip(target), juno.ArgsMax)
		}
	} else if b.position, b.name = 0, name; name != "" {
		if err := juno.CheckArgName(name); err != nil {
			return b, err
		}
	}
	if b.value, err = juno.ParseValue(kind, text); err != nil {
		return b, fmt.Errorf("%s: %w", clip(target), err)
	}
	return b, nil
}

// parseArgs reads what --arg was given.
func (b *bindings) parseArgs(texts []string) error {
	for _, text := range texts {
		target, value, found := strings.Cut(text, "=")
		if !found || target == "" {
			return fmt.Errorf("--arg %s: want name=value, or 1=value for the first ?", clip(text))
		}
		one, err := parseBinding(target, value)
		if err != nil {
			return fmt.Errorf("--arg %w", err)
		}
		if one.name == "" && one.position == 0 {
			return fmt.Errorf("--arg %s: want a name or a number before the kind", clip(text))
		}
		b.set(one)
		if one.name != "" {
			b.unused[one.name] = true
		}
	}
	return b.gap()
}

func newBindings() *bindings {
	return &bindings{named: map[string]variable{}, unused: map[string]bool{}}
}

// set stores one value. Positions that it skips are filled with noValue, which gap reports unless a
// later call sets them.
func (b *bindings) set(one binding) {
	switch {
	case one.name != "":
		b.named[one.name] = variable{one.value, one.origin}
		delete(b.unused, one.name)
		return
	case one.position == 0:
		one.position = len(b.positions) + 1
	}
	for len(b.positions) < one.position {
		b.positions = append(b.positions, noValue)
	}
	b.positions[one.position-1] = one.value
}

// noValue marks a position that has no value. No real argument has its kind.
var noValue = juno.Value{Kind: ^juno.ValueKind(0)}

// gap returns an error if a position has no value although a later one has.
func (b *bindings) gap() error {
	for i := range b.positions {
		if b.positions[i].Kind == noValue.Kind {
			return fmt.Errorf("position %d has no value, and position %d has", i+1,
				len(b.positions))
		}
	}
	return nil
}

// forParameters returns the arguments for a statement with the given named parameters and number of
// positional ones. It returns the named values that the statement uses. If there is any positional
// parameter, it returns all positional values, so that a surplus one is not silently ignored.
func (b *bindings) forParameters(names []string, positions int) []juno.Arg {
	var args []juno.Arg
	if positions > 0 {
		args = juno.Args(b.positions...)
	}
	for _, name := range names {
		if v, ok := b.named[name]; ok {
			delete(b.unused, name)
			args = append(args, juno.Named(name, v.Value))
		}
	}
	return args
}

// arguments returns the bound values that a statement uses.
func (s *session) arguments(text string) []juno.Arg {
	return s.bindings.forParameters(s.ledger.Parameters(text))
}

// bind runs \bind. If the line has an error, nothing in it is bound.
func (s *session) bind(_ context.Context, args []string) error {
	rest := strings.Join(args, "")
	if rest == "" {
		s.bindings = newBindings()
		s.remark("nothing is bound")
		return nil
	}
	all, err := parseBindings(rest)
	if err != nil {
		return err
	}
	next := newBindings()
	maps.Copy(next.named, s.bindings.named)
	maps.Copy(next.unused, s.bindings.unused)
	// Values without a name or a number replace all positional values, starting at position 1.
	inOrder := func(b binding) bool { return b.name == "" && b.position == 0 }
	if !slices.ContainsFunc(all, inOrder) {
		next.positions = slices.Clone(s.bindings.positions)
	}
	for _, one := range all {
		next.set(one)
	}
	if err := next.gap(); err != nil {
		return err
	}
	s.bindings = next
	s.remark("bound " + next.String())
	return nil
}

// String lists what is bound, without the values.
func (b *bindings) String() string {
	words := slices.Sorted(maps.Keys(b.named))
	for i := range words {
		words[i] = ":" + words[i]
	}
	for i := range b.positions {
		words = append(words, "?"+strconv.Itoa(i+1))
	}
	return strings.Join(words, ", ")
}

// parseBindings parses the arguments of \bind: values that are separated by blanks, each optionally
// preceded by a name, a position or a kind. A quoted value may contain blanks and equals signs, and
// a doubled quote stands for a quote.
func parseBindings(text string) ([]binding, error) {
	var all []binding
	for {
		if text = strings.TrimLeft(text, " \t"); text == "" || text == ";" {
			return all, nil
		}
		target, rest := cutTarget(text)
		// psql would replace the variable.
		if m := mention().FindStringSubmatch(rest); m != nil && strings.HasPrefix(rest, ":") {
			return nil, fmt.Errorf(`\bind takes no variable; write %s in the statement, or put `+
				"the value in quotes", m[0])
		}
		value, rest, err := cutValue(rest)
		if err != nil {
			return nil, err
		}
		one, err := parseBinding(target, value)
		if err != nil {
			return nil, err
		}
		all, text = append(all, one), rest
	}
}

// cutTarget cuts off the text before an equals sign, if it can be a name, a position or a kind.
func cutTarget(text string) (target, rest string) {
	for i := range len(text) {
		switch c := text[i]; {
		case c == '=':
			return text[:i], text[i+1:]
		case c != ':' && !isNameByte(c):
			return "", text
		}
	}
	return "", text
}

// cutValue cuts off one value. A semicolon at the end of the line is dropped.
func cutValue(text string) (value, rest string, err error) {
	if text == "" || text[0] != '\'' && text[0] != '"' {
		value = strings.TrimSuffix(text, ";")
		if end := strings.IndexAny(text, " \t"); end >= 0 {
			value, rest = text[:end], text[end:]
		}
		if strings.Contains(value, "`") {
			return "", "", errBackquotes
		}
		return value, rest, nil
	}
	quote := text[0]
	var b strings.Builder
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] != quote:
			b.WriteByte(text[i])
		case i+1 < len(text) && text[i+1] == quote:
			b.WriteByte(quote)
			i++
		case i+1 < len(text) && strings.IndexByte(" \t;", text[i+1]) < 0:
			return "", "", fmt.Errorf("%s: a blank belongs after the quote", clip(text))
		default:
			return b.String(), text[i+1:], nil
		}
	}
	return "", "", fmt.Errorf("the quote in %s is not closed", clip(text))
}

// warnUnused warns of each named --arg that is still bound and that no statement has used, since it
// may be misspelled.
func (s *session) warnUnused() {
	for _, name := range slices.Sorted(maps.Keys(s.bindings.unused)) {
		s.note("--arg " + name + ": no statement had a parameter :" + name)
	}
}
