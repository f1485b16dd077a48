package textfile

import (
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"
)

func inUTF16(order binary.AppendByteOrder, text string) (data []byte) {
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return data
}

func inUTF32(order binary.AppendByteOrder, text string) (data []byte) {
	for _, r := range text {
		data = order.AppendUint32(data, uint32(r))
	}
	return data
}

func TestEverySavedFormHasTheSameLines(t *testing.T) {
	want := []string{"# Größe", "", "a = 😀"}
	for _, end := range []string{"\n", "\r\n", "\r"} {
		for _, last := range []string{"", end, end + " " + end} {
			text := strings.Join(want, end) + last
			marked := "\ufeff" + text
			for _, data := range [][]byte{
				[]byte(text), []byte(marked),
				inUTF16(binary.LittleEndian, marked), inUTF16(binary.BigEndian, marked),
			} {
				if got, err := Lines(data); err != nil || !slices.Equal(got, want) {
					t.Errorf("Lines(%q) = %q, %v", data, got, err)
				}
				if got, err := Decode(data); err != nil || got != text {
					t.Errorf("Decode(%q) = %q, %v", data, got, err)
				}
			}
		}
	}
	for data, want := range map[string]string{
		"": "", "\xff\xfe": "", "\xef\xbb": "\xef\xbb", "\ufeff\ufffd": "\ufffd",
	} {
		if got, err := Decode([]byte(data)); err != nil || got != want {
			t.Errorf("Decode(%q) = %q, %v", data, got, err)
		}
	}
}

func TestUnreadableTextIsRefused(t *testing.T) {
	for data, want := range map[string]string{
		"\xff\xfea\x00\n\x00b":                          "line 2: the text is damaged",
		"\xff\xfe\x3d\xd8a\x00\n\x00":                   "line 1: the text is damaged",
		"\xfe\xff\x00\n\xde\x00":                        "line 2: the text is damaged",
		"#\x00\n\x00":                                   "zero bytes",
		"a\n\xff\xfeb\x00":                              "line 2: the text has zero bytes",
		string(inUTF32(binary.LittleEndian, "\ufeffa")): "zero bytes",
		string(inUTF32(binary.BigEndian, "\ufeffa")):    "zero bytes",
	} {
		if _, err := Lines([]byte(data)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", data, err, want)
		}
		if text, err := Decode([]byte(data)); err == nil {
			t.Errorf("%q is decoded as %q", data, text)
		}
		if _, err := io.ReadAll(decoded(iotest.OneByteReader(strings.NewReader(data)))); errors.Is(
			err, ErrDamaged) != strings.Contains(want, "damaged") {
			t.Errorf("%q, byte by byte: %v", data, err)
		}
	}
}

func TestScannerDoesNotReadAhead(t *testing.T) {
	blocked := errors.New("would block")
	for _, text := range []string{"ab\n", "ab\r", "\xff\xfea\x00b\x00\n\x00"} {
		s := NewScanner(io.MultiReader(strings.NewReader(text), iotest.ErrReader(blocked)), 2)
		if line, err := s.Next(); line != "ab" || err != nil {
			t.Errorf("%q: %q, %v", text, line, err)
		}
		if _, err := s.Next(); !errors.Is(err, blocked) {
			t.Errorf("%q: then %v", text, err)
		}
	}
	if _, err := NewScanner(strings.NewReader("ab\n"), 1).Next(); err == nil {
		t.Error("a line above the limit was accepted")
	}
}

func TestSecret(t *testing.T) {
	const secret, random = "whsec_0123456789abcdef", "\xff\xfe\x93\x41\x00\x17"
	for data, want := range map[string]string{
		secret + "\r\n": secret, "\ufeff" + secret: secret, "\ufeffé\n": "é", " a b \n": " a b ",
		string(inUTF16(binary.LittleEndian, "\ufeff"+secret+"\r\n")): secret,
		string(inUTF16(binary.LittleEndian, secret)):                 "",
		string(inUTF32(binary.LittleEndian, "\ufeff"+secret)):        "",
		random: random, "\ufeffa\xff": "\ufeffa\xff", "\xff\xfeé": "\xff\xfeé",
	} {
		if got, err := Secret([]byte(data)); got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v", data, got, err)
		}
	}
}
