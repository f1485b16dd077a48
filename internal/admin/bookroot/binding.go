package bookroot

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/text/textfile"
)

// bindingMark begins the line that binds a token file to a ledger. To the parser of the tokens,
// the line is a comment.
const bindingMark = "# juno: tokens of ledger"

// Binding is the ledger hashes that a token file names, in lines such as
// "# juno: tokens of ledger 3f1a…". A file without such a line has an empty binding, which fits
// every ledger.
type Binding []string

// BindingLine returns the line that binds a token file to a ledger, with its line end.
func BindingLine(id juno.ClusterID) string { return fmt.Sprintf("%s %s\n", bindingMark, id) }

// ReadBinding returns the binding of a token file.
func ReadBinding(tokens []byte) (b Binding) {
	for _, line := range linesOf(tokens) {
		words := strings.Fields(strings.ToLower(line))
		if hash, found := strings.CutPrefix(strings.Join(words, " "), bindingMark); found {
			b = append(b, strings.TrimSpace(hash))
		}
	}
	return b
}

// Check fails unless every hash names the ledger or one of its predecessors. A recovered ledger has
// a new hash, and still belongs to the same tenant.
func (b Binding) Check(g *juno.Genesis, tokensPath string) error {
	var own []string
	for each := g; each != nil; each = each.Predecessor() {
		own = append(own, each.ID().String())
	}
	for _, hash := range b {
		if !slices.Contains(own, hash) {
			return fmt.Errorf("%s is for ledger %.64s, but the book has ledger %s: put the right "+
				"ledger or the right tokens there; if these tokens are meant for this ledger, "+
				"delete the line that begins with '%s'", tokensPath, juno.Clean(hash), g.ID(),
				bindingMark)
		}
	}
	return nil
}

// Bind returns a token file with a line that binds it to a ledger. A file that has a binding, or
// cannot be decoded, is returned unchanged.
func Bind(tokens []byte, id juno.ClusterID) []byte {
	text, err := textfile.Decode(tokens)
	if err != nil || len(ReadBinding(tokens)) > 0 {
		return tokens
	}
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return []byte(text + BindingLine(id))
}
