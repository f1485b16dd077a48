package journal

import (
	"fmt"

	"juno"
	"juno/internal/access/scope"
)

// ScopePrefix begins the key of a client's scope; the client's name follows. A scope is a list of
// account prefixes to which the client is restricted.
const ScopePrefix = string(BooksKind) + "s"

const (
	scopeVersion = 1
	// scopeBytesMax bounds the text of a scope, in which every byte may be escaped.
	scopeBytesMax = scope.PrefixesMax * (2*juno.NameBytesMax + len(`"" `))
)

// AppendScope appends the canonical bytes of a scope: version (1), scope.Scope.Encode (text).
func AppendScope(b []byte, s scope.Scope) []byte {
	return juno.AppendText(append(b, scopeVersion), s.Encode())
}

// ParseScope reads what AppendScope wrote.
func ParseScope(value []byte) (scope.Scope, error) {
	d := juno.NewDecoder(value)
	d.Version(scopeVersion, "scope")
	text := d.Text(scopeBytesMax)
	s, err := scope.Decode(text)
	// The encoding must be canonical, and must name no client, which For("") would remove.
	if err != nil || s.For("").Encode() != text {
		d.Fail("scope %.80q", text)
	}
	if err := d.Done(); err != nil {
		return scope.Scope{}, fmt.Errorf("scope: %w", err)
	}
	return s, nil
}

// formatScope returns a scope as SetScope takes it.
func formatScope(s scope.Scope) string {
	if !s.Limited() {
		return "none"
	}
	var b []byte
	for _, p := range s.Prefixes() {
		b = appendClause(b, " ", p)
	}
	return string(b[min(1, len(b)):])
}

// scope takes "none", or account prefixes.
func (s *scanner) scope() scope.Scope {
	if s.takeWord("none") {
		return scope.Scope{}
	}
	var prefixes []string
	for s.err == nil && (prefixes == nil || !s.ended()) {
		prefixes = append(prefixes, s.name("an account prefix, or none"))
	}
	limit, err := scope.New(prefixes)
	if err != nil && s.err == nil {
		s.fail(juno.CodeName, "%v", err)
	}
	return limit
}
