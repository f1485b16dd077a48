package sql

import (
	"math/rand"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

// Every rune that a dialect folds to an ASCII one is among its spellings.
func TestSpellings(t *testing.T) {
	for r := range unicode.MaxRune {
		for _, to := range []rune{foldUnicode.fold(r), unicode.ToLower(r)} {
			if to >= utf8.RuneSelf {
				continue
			}
			all := foldUnicode.appendSpellings(nil, to)
			if !slices.Contains(all, r) || !slices.IsSorted(all) || len(all) > spellingsMax {
				t.Errorf("%q folds to %q, whose spellings are %q", r, to, all)
			}
		}
	}
}

// follow agrees with a search in the list of all spellings.
func TestFollowPrefix(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	draw := func(n int, from ...string) (s string) {
		for range n {
			s += from[rng.Intn(len(from))]
		}
		return s
	}
	for range 3000 {
		p := keyPrefix{foldASCII + folding(rng.Intn(2)), draw(1+rng.Intn(3), "i", "k", "1", "é")}
		all := []string{""}
		for _, r := range p.text {
			var longer []string
			for _, s := range all {
				for _, spelling := range p.folding.appendSpellings(nil, r) {
					longer = append(longer, s+string(spelling))
				}
			}
			all = longer
		}
		key := draw(rng.Intn(4), "i", "I", "İ", "j", "K", "k", "\u212a", "1", "é", "\xc4", "\xff")
		has := slices.ContainsFunc(all, func(s string) bool { return strings.HasPrefix(key, s) })
		next := ""
		if i, _ := slices.BinarySearch(all, key); !has && i < len(all) {
			next = all[i]
		}
		if gotHas, gotNext := p.follow(key); gotHas != has || gotNext != next {
			t.Fatalf("%+v after %q: %v, %q; want %v, %q", p, key, gotHas, gotNext, has, next)
		}
	}
}
