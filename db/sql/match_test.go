package sql

import (
	"fmt"
	"testing"

	"juno/internal/sql/types"

	"pgregory.net/rapid"
)

// TestMatches compares LIKE and GLOB with a slow and plain reading of their rules.
func TestMatches(t *testing.T) {
	letters := rapid.SampledFrom([]rune("aAbBéÉ%_*?[]^-\\"))
	texts := rapid.Custom(func(t *rapid.T) string {
		return string(rapid.SliceOfN(letters, 0, 8).Draw(t, "runes"))
	})
	rapid.Check(t, func(t *rapid.T) {
		pattern, text := texts.Draw(t, "pattern"), texts.Draw(t, "text")
		for _, f := range []folding{foldNone, foldASCII, foldUnicode} {
			w := &wildcards{pattern: pattern, folding: f}
			if f != foldNone {
				w.escape = '\\'
			}
			if err := w.compile(); err != nil {
				t.Fatal(err)
			}
			got, err := w.match(&types.Env{}, text)
			if want := plainMatch(w.elements, f, []rune(text)); err != nil || got != want {
				t.Fatalf("%q matches %q with folding %d: %t, want %t (%v)", pattern, text, f, got,
					want, err)
			}
		}
	})
}

func plainMatch(elements []wildcard, f folding, text []rune) bool {
	switch {
	case len(elements) == 0:
		return len(text) == 0
	case elements[0].many:
		return plainMatch(elements[1:], f, text) ||
			len(text) > 0 && plainMatch(elements, f, text[1:])
	}
	return len(text) > 0 && elements[0].matches(f.fold(text[0])) &&
		plainMatch(elements[1:], f, text[1:])
}

// TestPatterns has the answers of SQLite's own LIKE and GLOB, and what ILIKE adds.
func TestPatterns(t *testing.T) {
	e := newLedger().engine(t, Options{})
	for _, c := range []struct{ text, want string }{
		{"'abc' LIKE 'A%C'", "1"},
		{"'abc' LIKE 'a_'", "0"},
		{"'a%c' LIKE 'a\\%c' ESCAPE '\\'", "1"},
		{"'abc' LIKE 'a\\%c' ESCAPE '\\'", "0"},
		{"'É' LIKE 'é'", "0"},
		{"'É' ILIKE 'é'", "1"},
		{"'ABC' NOT ILIKE 'a%'", "0"},
		{"NOT 'ABC' ILIKE 'b%' AND 1", "1"},
		{"'a%' ILIKE 'A!%' ESCAPE '!'", "1"},
		{"NULL LIKE 'a'", "NULL"},
		{"'a' ILIKE NULL", "NULL"},
		{"'abc' GLOB 'A*'", "0"},
		{"'abc' GLOB 'a[^a]c'", "1"},
		{"'a-c' GLOB 'a[b-]c'", "1"},
		{"'a]' GLOB 'a[]]'", "1"},
		{"'abc' GLOB 'a[b-c]?'", "1"},
		{"'a' GLOB '['", "0"},
		{"'' LIKE '%'", "1"},
		{"'a' LIKE ''", "0"},
		{"123 LIKE '1%'", "1"},
		{"'x' LIKE 'x' ESCAPE 'x'", "0"},
	} {
		if got, err := ask(e, "SELECT "+c.text); got != c.want+"\n" || err != nil {
			t.Errorf("%s: %q, %v; want %s", c.text, got, err, c.want)
		}
	}
	_, err := ask(e, "SELECT 'a' LIKE 'a' ESCAPE 'ab'")
	if fmt.Sprint(err) != "like: ESCAPE wants a single character" {
		t.Errorf("got %v", err)
	}
}
