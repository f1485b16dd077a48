package plaintext

import (
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

func TestBoundaries(t *testing.T) {
	// The file n includes the file n-1, and the file 1 nothing.
	load := func(name string) (string, error) {
		if n, _ := strconv.Atoi(name); n > 1 {
			return "include " + strconv.Itoa(n-1), nil
		}
		return "", nil
	}
	read := func(text string) error {
		_, err := Read(text, Options{Folder: fstest.MapFS{}, Name: "main", Load: load})
		return err
	}
	for _, b := range []struct {
		limit int
		want  string
		try   func(n int) error
	}{
		{16, "16 deep", func(n int) error { return read("include " + strconv.Itoa(n)) }},
		{1000, "1000 files", func(n int) error { return read(strings.Repeat("include 1\n", n)) }},
		{1000, "1000 aliases", func(n int) error { return read(strings.Repeat("alias a=b\n", n)) }},
		{2_000_000, "2000000 postings", func(n int) error {
			p := &parser{Journal: &Journal{}, postings: n - 1}
			return p.readFile("2026-03-14\n  a  0", scope{})
		}},
	} {
		at, above := b.try(b.limit), b.try(b.limit+1)
		if at != nil || above == nil || !strings.Contains(above.Error(), b.want) {
			t.Errorf("%q: at %d: %v; above: %v", b.want, b.limit, at, above)
		}
	}
}
