package texts

import (
	"encoding/hex"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

const (
	nameBytesMax = 63
	lengthMax    = 10 << 20 // the largest n of varchar(n) and char(n)
)

func codecs() []*types.Codec {
	same := func(s string) (types.Value, error) { return types.Str(s), nil }
	codec := func(t types.Type, input func(string) (types.Value, error)) *types.Codec {
		return &types.Codec{
			Type: t,
			Input: func(_ *types.Env, text string, _ types.Modifier) (types.Value, error) {
				return input(text)
			},
			Output: func(_ *types.Env, v types.Value) (string, error) { return v.Text, nil },
		}
	}
	varchar, bpchar := codec(types.Varchar, same), codec(types.Bpchar, same)
	varchar.Modify, bpchar.Modify = fitLength(false), fitLength(true)
	bpchar.Compare = func(_ *types.Env, a, b string) int {
		return strings.Compare(unpadded(a), unpadded(b))
	}
	bytea := codec(types.Bytea, readBytea)
	bytea.Output = func(e *types.Env, v types.Value) (string, error) {
		if err := e.Borrow(2 * len(v.Text)); err != nil {
			return "", err
		}
		return `\x` + hex.EncodeToString([]byte(v.Text)), nil
	}
	void := codec(types.Void, func(string) (types.Value, error) { return types.Str(""), nil })
	void.Unordered = true
	return []*types.Codec{
		codec(types.Text, same), varchar, bpchar, codec(types.Name, readName),
		codec(types.Char, readChar), bytea, codec(types.UUID, readUUID), void,
	}
}

func casts() []*types.Cast {
	by := func(read func(string) (types.Value, error)) types.Scalar {
		return func(_ *types.Call, a []types.Value) (types.Value, error) { return read(a[0].Text) }
	}
	trim := by(func(s string) (types.Value, error) { return types.Str(unpadded(s)), nil })
	trimName := by(func(s string) (types.Value, error) {
		v, err := readName(s)
		return types.Str(unpadded(v.Text)), err
	})
	cast := func(from, to types.Type, c types.Context, convert types.Scalar) *types.Cast {
		return &types.Cast{From: from, To: to, Context: c, Convert: convert}
	}
	return []*types.Cast{
		cast(types.Text, types.Varchar, types.Implicit, nil),
		cast(types.Text, types.Bpchar, types.Implicit, nil),
		cast(types.Text, types.Name, types.Implicit, by(readName)),
		cast(types.Text, types.Char, types.Explicit, by(readChar)),
		cast(types.Varchar, types.Text, types.Implicit, nil),
		cast(types.Varchar, types.Bpchar, types.Implicit, nil),
		cast(types.Varchar, types.Name, types.Implicit, by(readName)),
		cast(types.Varchar, types.Char, types.Explicit, by(readChar)),
		cast(types.Bpchar, types.Text, types.Implicit, trim),
		cast(types.Bpchar, types.Varchar, types.Implicit, trim),
		cast(types.Bpchar, types.Name, types.Implicit, trimName),
		cast(types.Bpchar, types.Char, types.Explicit, by(readChar)),
		cast(types.Name, types.Text, types.Implicit, nil),
		cast(types.Name, types.Varchar, types.Explicit, nil),
		cast(types.Name, types.Bpchar, types.Explicit, nil),
		cast(types.Char, types.Text, types.Implicit, nil),
		cast(types.Char, types.Varchar, types.Explicit, nil),
		cast(types.Char, types.Bpchar, types.Explicit, nil),
		cast(types.Char, types.Int4, types.Explicit, by(func(s string) (types.Value, error) {
			return types.Int(int64((s + "\x00")[0])), nil
		})),
		cast(types.Int4, types.Char, types.Explicit,
			func(_ *types.Call, a []types.Value) (types.Value, error) {
				if a[0].Int != int64(int8(a[0].Int)) {
					return types.Value{}, types.Errorf("22003", `"char" out of range`)
				}
				return charOf(byte(a[0].Int))
			}),
	}
}

func unpadded(s string) string { return strings.TrimRight(s, " ") }

// fitLength returns the Modify function of varchar(n), which cuts a text to n characters. If pad is
// set it returns the one of char(n), which also pads the text with spaces.
func fitLength(pad bool) func(*types.Env, types.Value, types.Modifier) (types.Value, error) {
	return func(e *types.Env, v types.Value, m types.Modifier) (types.Value, error) {
		if len(m.Args) == 0 {
			return v, nil
		}
		n := m.Args[0]
		if len(m.Args) > 1 || n < 1 || n > lengthMax {
			return v, types.Errorf("22023", "the length of a string type must be from 1 to %d",
				lengthMax)
		}
		s := v.Text[:advance(v.Text, int64(n))]
		if missing := n - utf8.RuneCountInString(s); pad && missing > 0 {
			if err := e.Reserve(len(s) + missing); err != nil {
				return v, err
			}
			s += strings.Repeat(" ", missing)
		}
		return types.Str(s), nil
	}
}

// advance returns the byte offset in s after n characters, or len(s) if s is shorter.
func advance(s string, n int64) int {
	for i := range s {
		if n <= 0 {
			return i
		}
		n--
	}
	return len(s)
}

// readName reads the type name, which cuts a text to nameBytesMax at the start of a character.
func readName(s string) (types.Value, error) {
	if len(s) > nameBytesMax {
		end := nameBytesMax
		for end > 0 && !utf8.RuneStart(s[end]) {
			end--
		}
		s = s[:end]
	}
	return types.Str(s), nil
}

// NameSubscript returns the signature of name[integer], which is one byte, counted from 0.
func NameSubscript() *types.Signature {
	return &types.Signature{
		Name: "subscript", Args: []types.Type{types.Name, types.Int4}, Result: types.Char,
		Scalar: func(_ *types.Call, a []types.Value) (types.Value, error) {
			switch s, i := a[0].Text, a[1].Int; {
			case i < 0 || i > nameBytesMax:
				return types.Value{}, nil
			case i < int64(len(s)):
				return charOf(s[i])
			}
			return charOf(0)
		},
	}
}

// readChar reads the type "char": an octal escape, or else the first byte.
func readChar(s string) (types.Value, error) {
	if b, ok := octalEscape(s, '7'); ok && len(s) == 4 {
		return charOf(b)
	}
	if s == "" {
		return charOf(0)
	}
	return charOf(s[0])
}

func charOf(b byte) (types.Value, error) {
	switch {
	case b == 0:
		return types.Str(""), nil
	case b >= utf8.RuneSelf:
		return types.Value{}, types.Unsupported(`a "char" outside ASCII`)
	}
	return types.Str(string(rune(b))), nil
}

// octalEscape reads a backslash and three octal digits, of which the first is at most top.
func octalEscape(s string, top byte) (b byte, ok bool) {
	if len(s) < 4 || s[0] != '\\' || s[1] > top {
		return 0, false
	}
	for _, digit := range []byte(s[1:4]) {
		if digit < '0' || digit > '7' {
			return 0, false
		}
		b = b<<3 | (digit - '0')
	}
	return b, true
}

func readBytea(s string) (types.Value, error) {
	if digits, ok := strings.CutPrefix(s, `\x`); ok {
		return decodeHex(digits)
	}
	return decodeEscape(s)
}

func decodeHex(s string) (types.Value, error) {
	out := make([]byte, 0, len(s)/2)
	for {
		if s = strings.TrimLeft(s, " \t\n\r"); s == "" {
			return types.Bytes(string(out)), nil
		}
		pair := s[:min(2, len(s))]
		var err error
		if out, err = hex.AppendDecode(out, []byte(pair)); err != nil {
			return types.Value{}, types.Errorf("22023", "invalid hexadecimal data: %+q", pair)
		}
		s = s[2:]
	}
}

// decodeEscape reads the escape format of bytea, in which a backslash begins three octal digits or
// is doubled.
func decodeEscape(s string) (types.Value, error) {
	out := make([]byte, 0, len(s))
	for s != "" {
		b, octal := octalEscape(s, '3')
		switch {
		case octal:
			out, s = append(out, b), s[4:]
		case strings.HasPrefix(s, `\\`):
			out, s = append(out, '\\'), s[2:]
		case s[0] == '\\':
			return types.Value{}, types.Errorf("22P02", "invalid input syntax for type bytea")
		default:
			out, s = append(out, s[0]), s[1:]
		}
	}
	return types.Bytes(string(out)), nil
}

// readUUID parses 32 hexadecimal digits, optionally in braces, and with an optional hyphen after
// any group of four but the last.
func readUUID(text string) (types.Value, error) {
	s := text
	if len(s) > 1 && s[0] == '{' && s[len(s)-1] == '}' {
		s = s[1 : len(s)-1]
	}
	var id [16]byte
	groups := 0
	for ; groups < 8 && len(s) >= 4; groups++ {
		if _, err := hex.Decode(id[2*groups:], []byte(s[:4])); err != nil {
			break
		}
		if s = s[4:]; groups < 7 {
			s = strings.TrimPrefix(s, "-")
		}
	}
	if groups < 8 || s != "" {
		return types.Value{}, types.Errorf("22P02", "invalid input syntax for type uuid: %.80q",
			text)
	}
	return uuidOf(id), nil
}

func uuidOf(id [16]byte) types.Value {
	s := hex.EncodeToString(id[:])
	return types.Str(s[:8] + "-" + s[8:12] + "-" + s[12:16] + "-" + s[16:20] + "-" + s[20:])
}
