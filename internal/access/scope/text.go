package scope

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno"
)

const wordNothing, wordClient, wordShared = "nothing", "as ", "shared"

var escaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

// Encode returns the canonical text of s, such as `"bob" "shared:bob" as "bob"`: the prefixes in
// byte order or the word nothing, and then the client if there is one, with the word shared after
// Sharing. Only \ and " are escaped. It is empty if s is unlimited.
func (s Scope) Encode() string {
	var words []string
	for p := range s.all() {
		words = append(words, `"`+escaper.Replace(p)+`"`)
	}
	if s.Limited() && words == nil {
		words = []string{wordNothing}
	}
	if s.client != "" {
		words = append(words, wordClient+`"`+escaper.Replace(s.client)+`"`)
	}
	if s.shared {
		words = append(words, wordShared)
	}
	return strings.Join(words, " ")
}

// String returns the scope for people.
func (s Scope) String() string {
	if !s.Limited() {
		return "all accounts"
	}
	return s.Encode()
}

// Decode reads what Encode wrote. The prefixes may be in any order.
func Decode(text string) (s Scope, err error) {
	if text == "" {
		return Scope{}, nil
	}
	var prefixes []string
	rest, nothing := strings.CutPrefix(text, wordNothing)
	// Without the word nothing, the text must have at least one prefix. An intersection of two
	// scopes can have almost twice PrefixesMax.
	for !nothing && (prefixes == nil || strings.HasPrefix(rest, ` "`)) {
		var p string
		if p, rest, err = cutQuoted(strings.TrimPrefix(rest, " ")); err != nil {
			return Scope{}, err
		}
		if prefixes = append(prefixes, p); len(prefixes) > 2*PrefixesMax {
			return Scope{}, fmt.Errorf("scope: more than %d prefixes", 2*PrefixesMax)
		}
	}
	if s, err = checked(prefixes); err != nil {
		return Scope{}, fmt.Errorf("scope: %w", err)
	}
	if quoted, named := strings.CutPrefix(rest, " "+wordClient); named {
		if s.client, rest, err = cutQuoted(quoted); err != nil || juno.CheckName(s.client) != nil {
			return Scope{}, errSyntax
		}
		rest, s.shared = strings.CutPrefix(rest, " "+wordShared)
	}
	if rest != "" {
		return Scope{}, errSyntax
	}
	return s, nil
}

var errSyntax = errors.New(`scope: want account prefixes in double quotes, with one blank ` +
	`between them, such as "bob" "shared:bob"`)

// cutQuoted returns the content of the double-quoted string that text begins with, and the rest.
func cutQuoted(text string) (value, rest string, err error) {
	quoted, err := strconv.QuotedPrefix(text)
	if err != nil || quoted[0] != '"' {
		return "", "", errSyntax
	}
	value, err = strconv.Unquote(quoted)
	return value, text[len(quoted):], err
}
