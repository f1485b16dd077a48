package tidy

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// plainPackages lists the packages whose comments and unexported names must be free of jargon.
// Add a package once its source has been rewritten.
var plainPackages = []string{".", "snapshot", "verify", "verify/files", "wal"}

var (
	// coinedWord matches a whole word that has a standard replacement; jargon has further ones.
	coinedWord = word("(?i)(doubt(ed)?|judge[ds]?|patience|excuses?|merits?|lent|sieve|sift|" +
		"stretch(es)?|rooms?)")
	// missingNoun matches a phrase that leaves it to the reader to find the noun.
	missingNoun = word("(?i)(that|those) of")
	// quotation matches quoted text and the released name Mend, which cannot be reworded.
	quotation = regexp.MustCompile(`"[^"\n]*"|\bMend\b`)
	capital   = regexp.MustCompile(`[A-Z]`)
)

// TestJargonInSource checks the comments and the unexported names of plainPackages. Exported names
// are released, and so must stay.
func TestJargonInSource(t *testing.T) {
	seen := make(map[string]bool)
	for _, s := range readModule(t).sources {
		if s.Test || !slices.Contains(plainPackages, s.Package) {
			continue
		}
		seen[s.Package] = true
		check := func(at ast.Node, text string) {
			where := s.Fset.Position(at.Pos()).String()
			text = strings.Join(strings.Fields(text), " ")
			checkJargon(t, where, text)
			if found := coinedWord.FindString(text); found != "" {
				t.Errorf("%s: %q; fix: use the standard term for its meaning here", where, found)
			}
			if found := missingNoun.FindString(text); found != "" {
				t.Errorf("%s: %q; fix: name the noun", where, found)
			}
		}
		for _, comment := range s.AST.Comments {
			check(comment, quotation.ReplaceAllString(comment.Text(), "…"))
		}
		for node := range ast.Preorder(s.AST) {
			// Names may say "verb", as released ones such as juno.VerbTransfer do.
			if name, ok := node.(*ast.Ident); ok && !name.IsExported() &&
				!strings.Contains(strings.ToLower(name.Name), "verb") {
				check(name, capital.ReplaceAllString(name.Name, " $0"))
			}
		}
	}
	if len(seen) != len(plainPackages) {
		t.Errorf("found the packages %v, want all of %v", seen, plainPackages)
	}
}
