package journal

import (
	"bytes"
	"testing"
)

func TestScopeBytes(t *testing.T) {
	for text, want := range map[string]string{
		`SetScope "bob" none`:        "\x01\x00",
		`SetScope "bob" "a\"" "b:c"`: "\x01\x0b" + `"a\"" "b:c"`,
	} {
		c, err := Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		got := AppendScope(nil, c.Statements[0].Scope)
		if string(got) != want || c.String() != text {
			t.Errorf("%s is %s, with the bytes %q, want %q", text, c, got, want)
		}
	}
}

func FuzzParseScope(f *testing.F) {
	for _, b := range []string{"\x01\x00", "\x01\x03\"a\"", "\x01\x07\"b\" \"a\"", "\x01\x01x"} {
		f.Add([]byte(b))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		if s, err := ParseScope(b); err == nil && !bytes.Equal(AppendScope(nil, s), b) {
			t.Fatalf("%q is %s, which has other bytes", b, s)
		}
	})
}
