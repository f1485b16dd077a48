package verify

import (
	"fmt"
	"regexp"
	"strings"
)

// A statement about "vat" with an invisible character, or with a Cyrillic "a", proves nothing about
// "vat". Reports therefore escape every character that is not known to be distinguishable. The
// characters are listed here, and not looked up in Unicode tables, so that the verifiers in Go,
// Python and TypeScript agree.
const (
	// plainCharacters are ASCII, signs, accented Latin letters, kana, ideographs and Hangul.
	plainCharacters = `\n -~£¥§°€À-ÖØ-öø-İĴ-ķĹ-ľŁ-ňŊ-žȘ-țぁ-ゖァ-ヺ一-鿿가-힣`
	// twinLetters are the Greek and Cyrillic letters, many of which look like Latin ones.
	// distinctLetters is a subset in which none does.
	twinLetters     = `ΆΈ-ΊΌΎ-ΡΣ-ώЀ-џҐґ`
	distinctLetters = "ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя"
)

var (
	// suspect matches a word of ASCII, Greek or Cyrillic letters, or one character that is not
	// plain.
	suspect = regexp.MustCompile(`[A-Za-z` + twinLetters + `]+|[^` + plainCharacters + `]`)
	// oneScript matches a word that has only Greek or Cyrillic letters.
	oneScript  = regexp.MustCompile(`^[` + twinLetters + `]+$`)
	notInASCII = regexp.MustCompile(`[^ -~]`)
)

// unmistakable escapes the characters that could be overlooked or taken for others. A Greek or
// Cyrillic word stays if it has no ASCII letter and cannot be read as a Latin one.
func unmistakable(text string) string {
	if !notInASCII.MatchString(text) {
		return text
	}
	return suspect.ReplaceAllStringFunc(text, func(word string) string {
		if oneScript.MatchString(word) && strings.ContainsAny(word, distinctLetters) {
			return word
		}
		return notInASCII.ReplaceAllStringFunc(word, func(c string) string {
			return strings.Trim(fmt.Sprintf("%+q", c), `"`)
		})
	})
}
