// Package scope limits a reader to the accounts under some prefixes (docs/PRIVACY.md).
//
// A front end puts the scope of its caller into the context with [With]. Every read of
// embedded.Ledger, db, db/sql and client.Client takes it from there, and either filters its answer
// or fails with an error that wraps [ErrForbidden].
package scope

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"juno"
)

// PrefixesMax bounds the prefixes that a scope is made of. Each is at most [juno.NameBytesMax]
// long. The intersection of two scopes can have twice as many.
const PrefixesMax = 32

// Separator divides the name of an account into components.
const Separator = ":"

// ErrForbidden is wrapped by the error of a read that a limited reader may not make.
var ErrForbidden = errors.New("not permitted for a reader that is limited to some accounts")

// Forbid returns the error for what a limited reader may not read.
func Forbid(what string) error { return fmt.Errorf("%s: %w", what, ErrForbidden) }

// Scope is a set of accounts. The zero value is unlimited. Equal scopes compare equal with ==.
type Scope struct {
	// text is empty if the scope is unlimited. Otherwise it is a line end, and then each prefix
	// with a line end, in byte order. No prefix covers another.
	text string
}

// New returns the scope of 1 to PrefixesMax prefixes. A prefix matches whole components of a name:
// alice covers alice and alice:savings, but not alice2. An empty list is an error, so that a
// missing value never lifts a limit.
func New(prefixes []string) (Scope, error) {
	if len(prefixes) == 0 || len(prefixes) > PrefixesMax {
		return Scope{}, fmt.Errorf("a scope has 1 to %d account prefixes, not %d",
			PrefixesMax, len(prefixes))
	}
	for _, p := range prefixes {
		if err := checkPrefix(p); err != nil {
			return Scope{}, err
		}
	}
	return of(prefixes), nil
}

func checkPrefix(p string) error {
	if err := juno.CheckName(p); err != nil {
		return fmt.Errorf("account prefix: %w", err)
	}
	if strings.HasSuffix(p, Separator) || strings.HasSuffix(p, "*") {
		return fmt.Errorf("account prefix %q ends in %q: a prefix is a name, such as alice, and "+
			"covers the accounts below it, such as alice:savings", p, p[len(p)-1:])
	}
	return nil
}

// of returns the limited scope of valid prefixes, which may be none.
func of(prefixes []string) Scope {
	sorted := slices.Compact(slices.Sorted(slices.Values(prefixes)))
	text := "\n"
	for i, p := range sorted {
		if !slices.ContainsFunc(sorted[:i], func(above string) bool { return covers(above, p) }) {
			text += p + "\n"
		}
	}
	return Scope{text}
}

func covers(prefix, account string) bool {
	rest, ok := strings.CutPrefix(account, prefix)
	return ok && (rest == "" || rest[0] == Separator[0])
}

// Limited reports whether there are accounts that s does not cover.
func (s Scope) Limited() bool { return s.text != "" }

func (s Scope) all() iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := strings.TrimPrefix(s.text, "\n"); rest != ""; {
			var p string
			if p, rest, _ = strings.Cut(rest, "\n"); !yield(p) {
				return
			}
		}
	}
}

// Prefixes returns the prefixes in byte order, without those that another covers. There are none
// if s is unlimited, and none if it is an intersection that covers nothing: ask Limited.
func (s Scope) Prefixes() []string { return slices.Collect(s.all()) }

// Covers reports whether an account is in the scope.
func (s Scope) Covers(account string) bool {
	for p := range s.all() {
		if covers(p, account) {
			return true
		}
	}
	return !s.Limited()
}

// Intersect returns the scope of the accounts that both cover.
func (s Scope) Intersect(other Scope) Scope {
	switch {
	case !s.Limited():
		return other
	case !other.Limited(), s == other:
		return s
	}
	outside := func(of Scope) func(string) bool {
		return func(p string) bool { return !of.Covers(p) }
	}
	return of(append(slices.DeleteFunc(s.Prefixes(), outside(other)),
		slices.DeleteFunc(other.Prefixes(), outside(s))...))
}

// String returns the prefixes for people, each in quotes.
func (s Scope) String() string {
	switch prefixes := s.Prefixes(); {
	case !s.Limited():
		return "all accounts"
	case len(prefixes) == 0:
		return "no account"
	default:
		return strings.TrimSuffix(fmt.Sprintf("%q", prefixes)[1:], "]")
	}
}

// Encode returns the canonical form of s, which is empty if s is unlimited.
func (s Scope) Encode() string { return s.text }

// Decode reads what Encode wrote, and nothing else.
func Decode(text string) (Scope, error) {
	if text == "" {
		return Scope{}, nil
	}
	if n := strings.Count(text, "\n") - 1; n > 2*PrefixesMax {
		return Scope{}, fmt.Errorf("scope: %d prefixes, want at most %d", n, 2*PrefixesMax)
	}
	prefixes := Scope{text}.Prefixes()
	for _, p := range prefixes {
		if err := checkPrefix(p); err != nil {
			return Scope{}, fmt.Errorf("scope: %w", err)
		}
	}
	if s := of(prefixes); s.text == text {
		return s, nil
	}
	return Scope{}, errors.New("scope: not in canonical form")
}
