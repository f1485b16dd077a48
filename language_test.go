package juno

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// plainLanguages is DetectLanguage and CommandLanguage, written for clarity instead of speed.
func plainLanguages(text string) (detected, signed Language) {
	trimmed := strings.TrimLeft(text, Blanks)
	begins := func(ends string, words ...string) bool {
		return slices.Contains(words, trimmed[:strings.IndexAny(trimmed+" ", ends)])
	}
	marked := strings.Contains(trimmed, CodeMark)
	switch {
	case begins(Blanks, adminVerbs...):
		detected = LanguageAdmin
	case strings.HasPrefix(trimmed, VerbTransfer) || marked || hasPrimitive(trimmed):
		detected = LanguageHoplite
	default:
		detected = LanguageHopper
	}
	switch {
	case begins(Blanks+`"{`, "Open", "Post", "Reverse", "SetAccount", "CloseBooks", "SetQuota",
		"SetScope",
		"Group") && (!marked || marksAreText(trimmed, false)):
		return detected, LanguageJournal
	case marked && (trimmed[0] == '(' || trimmed[0] == ';') && marksAreText(trimmed, true):
		return detected, LanguageHopper
	}
	return detected, detected
}

// The language of a text is part of the rules: old logs must be read as they were.
func TestLanguagesOfRandomTexts(t *testing.T) {
	pieces := append([]string{
		" ", "\t", "\r", "\n", "\v", "\u00a0", `"`, "{", "(", ")", ";", "#", "s", "\\", "O", "\xff",
		CodeMark, VerbTransfer, "Open", "Post", "Reverse", "SetAccount", "CloseBooks", "SetQuota",
		"SetScope", "Group",
	}, adminVerbs...)
	rng := rand.New(rand.NewPCG(1, 2))
	for range 100_000 {
		text := ""
		for range rng.IntN(6) {
			text += pieces[rng.IntN(len(pieces))]
		}
		detected, signed := plainLanguages(text)
		if a, b := DetectLanguage(text), CommandLanguage(text); a != detected || b != signed {
			t.Fatalf("%q: got %d and %d, want %d and %d", text, a, b, detected, signed)
		}
	}
}
