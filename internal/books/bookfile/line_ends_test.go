package bookfile

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestCtrlZAfterTheLastLine(t *testing.T) {
	for text, options := range map[string]string{
		"!Type:Bank\nD03/14/2026\nT10\nPa\n^\n": "account a; currency EUR",
		"2026-03-14 x\n  a  1 EUR\n  b\n":       "",
	} {
		want := describe(t, []byte(text), options)
		if got := describe(t, []byte(text+"\x1a"), options); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// A Ctrl-Z within a row is read as ever, because the row's reference is derived from its text.
func TestLineEndsAcrossChunks(t *testing.T) {
	for text, want := range map[string]string{
		"a\n\x1a": "a\n", "a\r\n\x1a": "a\n", "a\n\x1ab\n": "a\n\x1ab\n", "a\x1a": "a\x1a",
		"a\r\nb\x1ac\r\r\n": "a\nbc\n\n",
	} {
		file := textFile{data: io.NewSectionReader(strings.NewReader(text), 0, int64(len(text)))}
		got, err := io.ReadAll(iotest.OneByteReader(file.open()))
		if string(got) != want || err != nil {
			t.Errorf("%q: got %q, %v, want %q", text, got, err, want)
		}
	}
}
