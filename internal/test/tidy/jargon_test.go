package tidy

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// coinedWord matches a whole word that has a standard replacement; jargon has further ones.
	coinedWord = word("(?i)(doubt(ed)?|judge[ds]?|patience|excuses?|merits?|lent|sieve|sift|" +
		"stretch(es)?|rooms?)")
	// missingNoun matches a phrase that leaves it to the reader to find the noun.
	missingNoun = word("(?i)(that|those) of")
	// quotation matches quoted text and the lines of a code block, which cannot be reworded.
	quotation = regexp.MustCompile(`(?m)"[^"\n]*"|^\t.*`)
	// verb is jargon only in the manual. In source it names a type, the first word of a command, or
	// a directive of printf.
	verb    = word("(?i)verbs?")
	capital = regexp.MustCompile(`[A-Z]`)
	// exportedName matches a word that may be an exported name.
	exportedName = regexp.MustCompile(`\b[A-Z]\w*`)
)

// TestJargonInSource checks the comments and the unexported names of product files. Exported names
// of public packages are released and must stay, so a comment may mention the exported names that
// its package declares or uses.
func TestJargonInSource(t *testing.T) {
	isTest := func(s *Source) bool { return s.Test }
	sources := slices.DeleteFunc(slices.Clone(readModule(t).sources), isTest)
	// A name is checked once in each package, because checking every use would be slow.
	names := make(map[[2]string]bool)
	for _, s := range sources {
		for node := range ast.Preorder(s.AST) {
			name, ok := node.(*ast.Ident)
			if !ok || names[[2]string{s.Package, name.Name}] {
				continue
			}
			names[[2]string{s.Package, name.Name}] = true
			if !name.IsExported() {
				checkSourceText(t, s, name, capital.ReplaceAllString(name.Name, " $0"))
			}
		}
	}
	for _, s := range sources {
		for _, comment := range s.AST.Comments {
			text := quotation.ReplaceAllString(comment.Text(), "…")
			text = exportedName.ReplaceAllStringFunc(text, func(name string) string {
				if names[[2]string{s.Package, name}] {
					return "…"
				}
				return name
			})
			checkSourceText(t, s, comment, text)
		}
	}
}

// checkSourceText reports the jargon in the text of a comment or a name.
func checkSourceText(t *testing.T, s *Source, at ast.Node, text string) {
	t.Helper()
	where := s.Fset.Position(at.Pos()).String()
	text = verb.ReplaceAllString(strings.Join(strings.Fields(text), " "), "…")
	checkJargon(t, where, text)
	if found := coinedWord.FindString(text); found != "" {
		t.Errorf("%s: %q; fix: use the standard term for its meaning here", where, found)
	}
	if found := missingNoun.FindString(text); found != "" {
		t.Errorf("%s: %q; fix: name the noun", where, found)
	}
}
