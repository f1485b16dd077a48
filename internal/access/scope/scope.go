// Package scope limits a reader to the accounts under some prefixes (docs/operate/PRIVACY.md).
//
// Read scope.go first, and then context.go.
//
// A front end puts the scope of its caller into the context with [With]. Every read of
// node.Ledger, db, db/sql and client.Client that has a context takes the scope from there, and
// either filters its answer or fails with an error that wraps [ErrForbidden]. A dry run (the table
// trial, the writes of a transaction) is such a read. A reader is limited if its scope is not the
// zero [Scope]. The head that a limited reader gets with an answer has no chain hash.
//
// A context does not limit commands: the ledger executes them in the scope of the client that
// signs. So a limited caller's commands must have the clause "within", or be signed by a client
// that the ledger limits as well.
package scope

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"juno"
)

// PrefixesMax limits the prefixes of a scope. Each has at most [juno.NameBytesMax] bytes. The
// intersection of two scopes can have almost twice as many prefixes.
const PrefixesMax = 32

const (
	// separator divides the name of an account into components.
	separator = ':'
	// A vault is an account in which a module of contracts keeps money. Its name consists of
	// vaults, the module, vaultSeparator and a suffix, as in v:escrow/7.
	vaults, vaultSeparator = "v:", '/'
)

// ErrForbidden is wrapped by the error of a read that a limited reader may not make.
var ErrForbidden = errors.New("not permitted for a reader that is limited to some accounts")

// StateForbidden is the SQLSTATE of ErrForbidden.
const StateForbidden = "42501"

// Forbid returns the error for something that a limited reader may not read; what names it. The
// error wraps a *juno.QueryError and ErrForbidden.
func Forbid(what string) error {
	return Forbidden(&juno.QueryError{
		Message: what + ": " + ErrForbidden.Error(), Offset: -1, Code: StateForbidden,
	})
}

// Forbidden returns an error that reads like q, and wraps both q and ErrForbidden.
func Forbidden(q *juno.QueryError) error { return forbidden{q} }

type forbidden struct{ query *juno.QueryError }

func (f forbidden) Error() string   { return f.query.Error() }
func (f forbidden) Unwrap() []error { return []error{f.query, ErrForbidden} }

// Scope is a set of accounts, and optionally the client that is limited to them. The zero value is
// unlimited. Equal scopes compare equal with ==.
type Scope struct {
	// text is empty if the scope is unlimited. Otherwise it is a line end, and then each prefix
	// with a line end, in byte order. No prefix covers another.
	text   string
	client string
	// shared says that others write as the client too; see Sharing.
	shared bool
}

// New returns the scope of 1 to PrefixesMax prefixes. A prefix matches whole components of a name:
// alice covers alice and alice:savings, but not alice2. An empty list is an error, so that a
// missing value never lifts a limit.
func New(prefixes []string) (Scope, error) {
	if len(prefixes) == 0 || len(prefixes) > PrefixesMax {
		return Scope{}, fmt.Errorf("a scope has 1 to %d account prefixes, not %d",
			PrefixesMax, len(prefixes))
	}
	return checked(prefixes)
}

// Nothing returns the scope that covers no account.
func Nothing() Scope { return of(nil) }

// checked validates prefixes and returns their limited scope. It does not check their number.
func checked(prefixes []string) (Scope, error) {
	for _, p := range prefixes {
		if err := juno.CheckName(p); err != nil {
			return Scope{}, fmt.Errorf("account prefix: %w", err)
		}
		if last := p[len(p)-1]; last == separator || last == '*' {
			return Scope{}, fmt.Errorf("account prefix %q ends in %q: a prefix is a name, such as "+
				"alice, and covers the accounts below it, such as alice:savings", p, p[len(p)-1:])
		}
	}
	return of(prefixes), nil
}

// of returns the limited scope of valid prefixes, which may be none.
func of(prefixes []string) Scope {
	sorted := slices.Compact(slices.Sorted(slices.Values(prefixes)))
	text := []byte{'\n'}
	for i, p := range sorted {
		if !slices.ContainsFunc(sorted[:i], func(above string) bool { return covers(above, p) }) {
			text = append(append(text, p...), '\n')
		}
	}
	return Scope{text: string(text)}
}

// covers reports whether an account is the prefix itself, or is below it. The prefix of a module,
// such as v:escrow, also covers its vaults.
func covers(prefix, account string) bool {
	rest, ok := strings.CutPrefix(account, prefix)
	return ok && (rest == "" || rest[0] == separator ||
		rest[0] == vaultSeparator && strings.HasPrefix(prefix, vaults))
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

// Prefixes returns the prefixes in byte order, without any that another one covers. The result is
// empty both if s is unlimited and if it covers nothing; Limited distinguishes the two.
func (s Scope) Prefixes() []string { return slices.Collect(s.all()) }

// Covers reports whether an account is in the scope.
func (s Scope) Covers(account string) bool { return s.text == "" || s.lists(account) }

// lists reports whether one of the prefixes of s covers an account. It is false for an unlimited
// scope, which has no prefixes.
func (s Scope) lists(account string) bool {
	for p := range s.all() {
		if covers(p, account) {
			return true
		}
	}
	return false
}

// ModulePrefix returns the prefix that covers a module of contracts: its code, tables and vaults.
func ModulePrefix(module string) string { return vaults + strings.ReplaceAll(module, "/", ".") }

// CoversModule reports whether a module is in the scope.
func (s Scope) CoversModule(module string) bool {
	return s.text == "" || s.lists(ModulePrefix(module))
}

// Range is the names [From, To) in byte order. An empty To is no bound.
type Range struct{ From, To string }

// Ranges returns the names that s covers, as disjoint ranges in byte order.
func (s Scope) Ranges() (all []Range) {
	if !s.Limited() {
		return []Range{{}}
	}
	for p := range s.all() {
		// The first range is the name p alone, and the second the names that begin with "p:".
		all = append(all, Range{p, p + "\x00"},
			Range{p + string(separator), p + string(separator+1)})
		if strings.HasPrefix(p, vaults) {
			all = append(all, Range{p + string(vaultSeparator), p + string(vaultSeparator+1)})
		}
	}
	slices.SortFunc(all, func(a, b Range) int { return strings.Compare(a.From, b.From) })
	return all
}

// For returns a limited scope with its client set; an unlimited scope is returned unchanged. The
// reader then also sees everything that this client has signed: commands, results, receipts and
// references. So such a scope suits a token only if nobody else writes as that client. A limited
// reader without a client sees no command.
func (s Scope) For(client string) Scope {
	if s.Limited() {
		s.client, s.shared = client, false
	}
	return s
}

// Sharing is like For, for a reader that is only one of those who write as the client, such as a
// token of a gateway. The reader may try commands as that client, but owns none of its commands.
func (s Scope) Sharing(client string) Scope {
	s = s.For(client)
	s.shared = s.client != ""
	return s
}

// Client returns the client that For has set, or "".
func (s Scope) Client() string {
	if s.shared {
		return ""
	}
	return s.client
}

// Owns reports whether the reader sees what a client has signed. An unlimited reader sees that for
// every client, and a limited one only for the client that For has set.
func (s Scope) Owns(client string) bool { return !s.shared && s.MayTry(client) }

// MayTry reports whether the reader may make dry runs in the name of a client.
func (s Scope) MayTry(client string) bool {
	return s.text == "" || client != "" && client == s.client
}

// Intersect returns the scope that shows only what both show.
func (s Scope) Intersect(other Scope) Scope {
	switch {
	case !s.Limited():
		return other
	case !other.Limited(), s == other:
		return s
	}
	// A prefix is in the intersection if the other scope covers it. For example, alice and
	// alice:savings have alice:savings in common.
	both := of(append(
		slices.DeleteFunc(s.Prefixes(), func(p string) bool { return !other.Covers(p) }),
		slices.DeleteFunc(other.Prefixes(), func(p string) bool { return !s.Covers(p) })...))
	if s.client == other.client {
		both.client, both.shared = s.client, s.shared || other.shared
	}
	return both
}
