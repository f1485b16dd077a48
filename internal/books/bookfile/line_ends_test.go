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

// A Ctrl-Z within a row stays, because the row's reference is derived from its text.
func TestLineEndsAcrossChunks(t *testing.T) {
	for text, want := range map[string]string{
		"a\n\x1a": "a\n", "a\r\n\x1a": "a\n", "a\n\x1ab\n": "a\n\x1ab\n", "a\x1a": "a\x1a",
	} {
		got, err := io.ReadAll(newLineEnds(iotest.OneByteReader(strings.NewReader(text))))
		if string(got) != want || err != nil {
			t.Errorf("%q: got %q, %v, want %q", text, got, err, want)
		}
	}
}
