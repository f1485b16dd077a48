package syntax

import "strings"

// RelaxedVerb is Verb for a word in any case: it returns "Post" for "POST debit …".
func RelaxedVerb(text string) string {
	if end := strings.IndexAny(text, blanks+`"{`); end >= 0 {
		text = text[:end]
	}
	for _, verb := range verbs {
		if len(text) == len(verb) && strings.EqualFold(text, verb) {
			return verb
		}
	}
	return ""
}

// CutRelaxed is Cut for the shell, where keywords have any case and strings may have single quotes.
func CutRelaxed(source string) (c Command, ok bool) {
	s := cutter{source: source, relaxed: true}
	return s.cut(RelaxedVerb(source))
}

// CutString returns the value of the SQL string that a source begins with, and the text after it.
// A doubled quote stands for one, and a backslash for itself.
func CutString(source string) (value, rest string, closed bool) {
	for i := 1; i < len(source); i++ {
		if strings.HasPrefix(source[i:], "''") {
			i++
		} else if source[i] == '\'' {
			return strings.ReplaceAll(source[1:i], "''", "'"), source[i+1:], true
		}
	}
	return "", "", false
}

// relaxedWordLength returns the length of the keyword or bare name that a text begins with. It
// keeps names whole, so that credit-note is no keyword, and O'Brien opens no string.
func relaxedWordLength(text string) (n int) {
	for ; n < len(text); n++ {
		c, rest := text[n], text[n:]
		inName := isLetter(c) || c >= 0x80 || strings.IndexByte("0123456789_:.-/@'", c) >= 0
		if !inName || strings.HasPrefix(rest, "--") || strings.HasPrefix(rest, "/*") {
			break
		}
	}
	return n
}
