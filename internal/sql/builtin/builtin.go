// Package builtin is the one list of SQL types, casts and function signatures.
//
// It joins the families, which are the lists of packages such as numbers and arrays. It answers
// which of their entries a profile (the rules of one dialect) has. An entry belongs to all profiles
// unless its field Only names one. A codec converts one type from and to text and orders its
// values, and a signature is one overload of a function or operator.
//
// The resolver refuses a function that is not listed here, apart from the forms that it builds
// itself, such as coalesce and the comparisons. The list is built when it is first used, and never
// changes afterwards, so all its functions are safe for concurrent use and their results must not
// be modified.
package builtin

import (
	"slices"
	"sync"
	"time"

	"juno/internal/sql/arrays"
	"juno/internal/sql/jsons"
	"juno/internal/sql/native"
	"juno/internal/sql/numbers"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/texts"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

type castKey struct {
	from, to types.Type
	only     *types.Profile
}

type list struct {
	codecs     map[types.Type]*types.Codec
	casts      map[castKey]*types.Cast
	signatures []*types.Signature
	byName     map[string][]*types.Signature
}

var (
	listOnce sync.Once
	listed   *list
)

// all returns the list. It is not a sync.OnceValue, because the initializer of that would link
// every SQL function into each program that imports package client.
func all() *list {
	listOnce.Do(func() { listed = newList() })
	return listed
}

func newList() *list {
	l := &list{
		codecs: map[types.Type]*types.Codec{}, casts: map[castKey]*types.Cast{},
		byName: map[string][]*types.Signature{},
	}
	add := func(f types.Family) {
		for _, c := range f.Codecs {
			l.codecs[c.Type] = c
		}
		for _, c := range f.Casts {
			l.casts[castKey{c.From, c.To, c.Only}] = c
		}
		for _, s := range f.Signatures {
			l.byName[s.Name] = append(l.byName[s.Name], s)
		}
		l.signatures = append(l.signatures, f.Signatures...)
	}
	for _, f := range []types.Family{
		numbers.Family(), texts.Family(), times.Family(), jsons.Family(), arrays.Family(),
		pgcatalog.Family(),
	} {
		add(f)
	}
	// This family comes last, because it derives some of its signatures from those above.
	add(native.Family(l.signatures))
	return l
}

// Codec returns the codec of a type, or nil.
func Codec(t types.Type) *types.Codec { return all().codecs[t] }

// Cast returns the listed cast between two types, or nil. A cast of the profile p takes precedence
// over one that all profiles share.
func Cast(p *types.Profile, from, to types.Type) *types.Cast {
	if c := all().casts[castKey{from, to, p}]; c != nil {
		return c
	}
	return all().casts[castKey{from, to, nil}]
}

// Signatures returns the whole list.
func Signatures() []*types.Signature { return all().signatures }

// Named returns the signatures of a name, in all profiles.
func Named(name string) []*types.Signature { return all().byName[name] }

// Overloads returns the signatures of a name that take the given number of arguments in a profile.
// If the profile has such signatures of its own, they hide those that all profiles share.
func Overloads(p *types.Profile, name string, args int) []*types.Signature {
	var own, shared []*types.Signature
	for _, s := range Named(name) {
		switch {
		// A signature with another number of arguments is skipped. A variadic one also takes more.
		case len(s.Args) != args && (!s.Variadic || len(s.Args) > args):
		case s.Only == p:
			own = append(own, s)
		case s.Only == nil:
			shared = append(shared, s)
		}
	}
	if own != nil {
		return slices.Clip(own)
	}
	return slices.Clip(shared)
}

// NewEnv returns the environment of a statement in UTC, without a clock.
func NewEnv(p *types.Profile) *types.Env {
	return &types.Env{Profile: p, ExactQuotients: p.ExactNumbers, Zone: time.UTC, Codec: Codec}
}
