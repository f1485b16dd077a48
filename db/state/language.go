package state

import (
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// checkLanguage refuses a text that could be executed as something that its author did not mean. A
// signed command names its language, and a text may have a memo before the mark ##CODE. So it
// refuses a text whose memo would run, and a text that is signed with another language than it is
// written in. It also refuses an unknown first word, with a suggestion. These checks exist since
// juno.RulesAtomic.
func (r *run) checkLanguage(c *juno.Command) error {
	if !r.unified() {
		return nil
	}
	language, err := r.signedLanguage(c)
	if e, ok := errors.AsType[*juno.RefusalError](err); ok {
		return refusalOf(e)
	}
	switch text := syntax.SkipBlanks(c.Text); {
	// The parser refuses an empty text with a better message.
	case text == "":
	case language != c.Language:
		return refuseLanguage(language, c.Language)
	// A text that begins with no known word is classified as Hopper, although it is no program.
	case language == juno.LanguageHopper && !isProgram(text):
		return refuseWord(text)
	}
	return nil
}

// languageOf returns the language of a text under the rules of the ledger.
func (r *run) languageOf(text string) juno.Language {
	// A verb that later rules have added does not make the text a journal command here, because old
	// logs must replay to the same results.
	if !r.unified() && syntax.HasLaterVerb(text) {
		return juno.DetectLanguage(text)
	}
	return juno.CommandLanguage(text)
}

var verbsToSuggest = slices.Concat(syntax.Verbs(), []string{
	juno.VerbCreateAccount, juno.VerbCreateCurrency, juno.VerbAdjust, juno.VerbObserve,
	juno.VerbObserveAll, juno.VerbTransfer,
})

// refuseWord returns the refusal of a text whose first word is not a verb. If the word is one of
// verbsToSuggest with other capitals, that is a syntax error. Otherwise it is an error of language,
// because a later rules version may have the word.
func refuseWord(text string) *Refusal {
	word := text[:strings.IndexAny(text+" ", juno.Blanks+`"{(`)]
	for _, verb := range verbsToSuggest {
		// Equal lengths restrict the comparison to ASCII. The error code must not depend on a
		// version of Unicode.
		if bare := strings.TrimSuffix(verb, "("); len(word) == len(bare) &&
			strings.EqualFold(word, bare) {
			return refuse(juno.CodeSyntax, "%s is no command: did you mean %s", quoted(word), verb)
		}
	}
	return refuse(juno.CodeLanguage, "%s is no command of this ledger: want %s…), or a program in "+
		"parentheses", quoted(word), strings.Join(verbsToSuggest, ", "))
}
