package caller

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"unicode"

	"juno"
	"juno/internal/access/scope"
)

// The prefixes of the words in a token file that limit a token to some accounts and to a client.
const (
	AccountsMark = "accounts="
	ClientMark   = "client="
)

// MonitorMark is the word in a token file that lets a token see and end all sessions. It stands
// where a limit would, because such a token cannot be limited.
const MonitorMark = "monitor"

// UntilMark begins the word with the time at which a token expires. Earlier releases refuse a line
// with this word, so none of them treats the token as permanent.
const UntilMark = "until="

// FormatLimit returns the words that stand for a scope in a token file: its prefixes, separated by
// commas, and its client if it has one. It is empty if the scope is unlimited.
func FormatLimit(s scope.Scope) string {
	if !s.Limited() {
		return ""
	}
	prefixes := s.Prefixes()
	for i := range prefixes {
		prefixes[i] = escape(prefixes[i])
	}
	words := AccountsMark + strings.Join(prefixes, ",")
	if s.Client() != "" {
		words += " " + ClientMark + escape(s.Client())
	}
	return words
}

// escape percent-encodes commas, percent signs and what is blank or invisible.
func escape(name string) string {
	var word strings.Builder
	for _, r := range name {
		if r == ',' || r == '%' || r == ' ' || !unicode.IsPrint(r) {
			word.WriteString(url.PathEscape(string(r)))
		} else {
			word.WriteRune(r)
		}
	}
	return word.String()
}

func unescape(word string) (string, error) {
	name, err := url.PathUnescape(word)
	if err != nil {
		return "", fmt.Errorf("%w: a percent sign is written %%25", err)
	}
	return name, nil
}

// ParseLimit reads what FormatLimit wrote.
func ParseLimit(text string) (s scope.Scope, err error) {
	if text == "" {
		return s, nil
	}
	first, second, two := strings.Cut(text, " ")
	accounts, hasAccounts := strings.CutPrefix(first, AccountsMark)
	client, hasClient := strings.CutPrefix(second, ClientMark)
	if !hasAccounts || two && (!hasClient || strings.Contains(client, " ")) {
		return s, errors.New("want accounts=PREFIX,… and then at most client=NAME before the " +
			"role; a space in a name is written %20")
	}
	prefixes := strings.Split(accounts, ",")
	for i := range prefixes {
		if prefixes[i], err = unescape(prefixes[i]); err != nil {
			return s, err
		}
	}
	if s, err = scope.New(prefixes); err != nil || !two {
		return s, err
	}
	if client, err = unescape(client); err == nil {
		err = juno.CheckName(client)
	}
	return s.For(client), err
}

// Within reports whether outer shows everything that inner shows.
func Within(inner, outer scope.Scope) bool { return inner.Intersect(outer) == inner }

// Guarded is a ledger that confines each call to the scope of its context. The ports admit limited
// tokens only to such a ledger. Another Go module cannot declare its method, because the parameter
// has an internal type.
type Guarded interface {
	// Guards does nothing.
	Guards(scope.Scope)
}

// ErrUnguarded refuses a limited token at a ledger that is not [Guarded], such as one that an
// application has written for a port that it embeds.
var ErrUnguarded = scope.Forbid("a server that another program has set up")

// CheckClient refuses a limited caller that acts as any client other than the one that its token
// names. The scope that the ledger gives this client is checked where the command is submitted.
func CheckClient(ctx context.Context, client string) error {
	return checkClient(scope.From(ctx), client)
}

// CheckSigner is CheckClient for the client as which a server signs. A token that names no client
// may use that one, because the server signs the token's scope into each command.
func CheckSigner(token scope.Scope, client string) error {
	if token.Client() == "" {
		return nil
	}
	return checkClient(token, client)
}

func checkClient(s scope.Scope, client string) error {
	if s.Owns(client) {
		return nil
	}
	message := "the token is limited to some accounts, and names no client"
	if s.Client() != "" {
		message = fmt.Sprintf("the token is limited to the commands of client %q", s.Client())
	}
	return Refusal(message, "A limited token needs --client CLIENT to send what that client has "+
		"signed, or to see its requests. A server signs for such a token only with --sign-as "+
		"CLIENT.")
}

// Refusal returns an error that wraps scope.ErrForbidden, with a hint.
func Refusal(message, hint string) error {
	return scope.Forbidden(&juno.QueryError{
		Message: message, Hint: hint, Offset: -1, Code: scope.StateForbidden,
	})
}
