package hopper

import (
	"crypto/sha256"
	"strings"
	"unicode/utf8"
)

// textFunctions are the built-in functions on texts and bytes.
var textFunctions = []builtIn{
	{
		"(concat (s Text)) Text repeated", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			n := 0
			for _, a := range args {
				n += len(a.(Text))
			}
			m.checkText(pos, n)
			m.charge(pos, int64(n)/16)
			var b strings.Builder
			b.Grow(n)
			for _, a := range args {
				b.WriteString(string(a.(Text)))
			}
			return Text(b.String())
		}, "the texts, one after the other",
	},
	{"(text-len (s Text)) Nat", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.charge(pos, int64(len(args[0].(Text)))/16)
		return NewInt(int64(utf8.RuneCountInString(string(args[0].(Text)))))
	}, "the number of characters"},
	{
		"(substr (s Text) (from Nat) (count Nat)) Text", 2, substr,
		"count characters; the first one has the number 0",
	},
	{
		"(starts-with? (s Text) (prefix Text)) Bool", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			m.charge(pos, int64(len(args[1].(Text)))/64)
			return Bool(strings.HasPrefix(string(args[0].(Text)), string(args[1].(Text))))
		}, "whether s begins with prefix",
	},
	{"(upper (s Text)) Text", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		return m.mapASCII(pos, args[0].(Text), 'a', 'z')
	}, "with the letters a to z as capitals"},
	{"(lower (s Text)) Text", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		return m.mapASCII(pos, args[0].(Text), 'A', 'Z')
	}, "with the letters A to Z as small ones"},
	{
		"(to-text (x t)) Text", 8, toText,
		"a number, key, time, truth value or bytes as text; a Rat as 25%2",
	},
	{
		"(text->int (s Text)) (Option Int)", 24,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			if n, ok := m.parseNumber(pos, args[0].(Text)).(Int); ok {
				return Option{Some: n}
			}
			return Option{}
		}, "the whole number that s is",
	},
	{
		"(text->rat (s Text)) (Option Rat)", 24,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			switch n := m.parseNumber(pos, args[0].(Text)).(type) {
			case Int:
				return Option{Some: ratOfInt(n)}
			case Rat:
				return Option{Some: n}
			}
			return Option{}
		}, "the number that s is: 5, 12.50 or 1%3",
	},
	{"(hash (x t)) Bytes", 20, func(m *machine, pos Pos, _ context, args []Value) Value {
		var s string
		switch v := args[0].(type) {
		case Text:
			s = string(v)
		case Bytes:
			s = string(v)
		default:
			m.fail(pos, CodeType, "only a Text or Bytes has a hash; to-text makes one")
		}
		m.charge(pos, int64(len(s))/16)
		sum := sha256.Sum256([]byte(s))
		return Bytes(sum[:])
	}, "the SHA-256 of a text or of bytes"},
	{"(bytes-len (b Bytes)) Nat", 2, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return NewInt(int64(len(args[0].(Bytes))))
	}, "the number of bytes"},
}

// checkText fails for a text of n bytes that would be too long, and charges for one that is not.
func (m *machine) checkText(pos Pos, n int) {
	if n > textBytesMax {
		m.fail(pos, CodeTextSize, "a text of %d bytes, at most %d", n, textBytesMax)
	}
	m.allocate(pos, int64(n))
}

// substr implements the built-in function of that name. It counts characters, not bytes.
func substr(m *machine, pos Pos, _ context, args []Value) Value {
	s := string(args[0].(Text))
	m.charge(pos, int64(len(s))/16)
	from, ok1 := args[1].(Int).Int64()
	n, ok2 := args[2].(Int).Int64()
	length := int64(utf8.RuneCountInString(s))
	if !ok1 || !ok2 || from > length || n > length-from {
		m.fail(pos, CodeRange, "%s characters from number %s on, of a text of %d", args[2].(Int),
			args[1].(Int), length)
	}
	skip := func(s string, n int64) int {
		at := 0
		for range n {
			_, size := utf8.DecodeRuneInString(s[at:])
			at += size
		}
		return at
	}
	s = s[skip(s, from):]
	return Text(s[:skip(s, n)])
}

// mapASCII flips the case of the ASCII letters in the range from..to. It leaves all other
// characters alone, because the case tables of Unicode change between versions.
func (m *machine) mapASCII(pos Pos, s Text, from, to byte) Value {
	m.checkText(pos, len(s))
	m.charge(pos, int64(len(s))/32)
	b := []byte(s)
	for i, c := range b {
		if from <= c && c <= to {
			b[i] = c ^ 0x20
		}
	}
	return Text(b)
}

// toText implements to-text.
func toText(m *machine, pos Pos, _ context, args []Value) Value {
	n := size(args[0])
	m.charge(pos, n*n/512) // decimal digits cost the square of their number
	var s string
	switch v := args[0].(type) {
	case Text:
		return v
	case Int:
		s = v.String()
	case Rat:
		s = v.String()
	case Key:
		s = v.String()
	case Time:
		s = v.String()
	default:
		s = Format(v)
	}
	m.checkText(pos, len(s))
	return Text(s)
}

// parseNumber returns the Int or Rat that s spells, the Bytes for a literal that begins with 0h, or
// nil. A text that is not a number costs no more than the longest number.
func (m *machine) parseNumber(pos Pos, s Text) Value {
	n := min(int64(len(s)), 2*numberBitsMax) // a longer number is refused without being parsed
	m.charge(pos, n*n/256)
	if s == "" || s[0] != '+' && s[0] != '-' && (s[0] < '0' || s[0] > '9') {
		return nil
	}
	v, _, _ := literal(string(s))
	return v
}
