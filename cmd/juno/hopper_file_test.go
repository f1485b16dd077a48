package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestHopperFilesAsSaved(t *testing.T) {
	path := filepath.Join(t.TempDir(), "m.hop")
	const crlf = "(module m ; \"\r\n (defun f () \"a\r\nb\"))"
	wide := "\xff\xfe" + strings.Join(strings.Split(crlf, ""), "\x00") + "\x00"
	for _, c := range [][2]string{
		{"\ufeff; m\r\n" + crlf, crlf},
		{wide, crlf},
		{"; \"\r(module m\r (f \"a\\\"\rb\"))\r", "(module m\n (f \"a\\\"\rb\"))"},
		{"(module m)\n; n\r(module n)\n", "line 2: a carriage return hides"},
		{";\x00\n\x00", "zero bytes"},
	} {
		saved, want := c[0], c[1]
		if err := os.WriteFile(path, []byte(saved), 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := readModules([]string{path})
		if err != nil && !strings.Contains(err.Error(), want) || err == nil && got[0].text != want {
			t.Errorf("%q: got %+v, %v; want %q", saved, got, err, want)
		}
	}
}
