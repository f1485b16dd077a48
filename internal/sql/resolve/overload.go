package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/builtin"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// overloads returns the signatures that the statement's dialect has for a name and a number of
// arguments.
func (r *resolver) overloads(name string, args int) []*types.Signature {
	return builtin.Overloads(r.Profile, name, args)
}

// sharedOverloads returns the overloads that have PostgreSQL's meaning.
func sharedOverloads(name string, args int) []*types.Signature {
	return builtin.Overloads(types.Postgres, name, args)
}

// parameterType returns the declared type of argument i.
func parameterType(s *types.Signature, i int) types.Type { return s.Args[min(i, len(s.Args)-1)] }

func isPolymorphic(t types.Type) bool {
	return t == types.AnyArray || t == types.AnyElement || t == types.AnyNonArray ||
		t == types.AnyCompatible || t == types.AnyCompatibleArray
}

// binding has the types that the polymorphic types of a call stand for, or 0 where they are
// unknown. element is for anyelement and anyarray, whose arguments must agree exactly. compatible
// is for the anycompatible types, whose arguments are converted to a common type.
type binding struct{ element, compatible types.Type }

// of returns the actual type of a declared one.
func (b binding) of(t types.Type) types.Type {
	switch t {
	case types.AnyElement, types.AnyNonArray:
		return b.element
	case types.AnyArray:
		return b.element.Array()
	case types.AnyCompatible:
		return b.compatible
	case types.AnyCompatibleArray:
		return b.compatible.Array()
	}
	return t
}

// bind finds the polymorphic types of a call, and reports whether the arguments agree on them.
func (r *resolver) bind(s *types.Signature, args []value) (b binding, ok bool) {
	var compatible []value
	for i, a := range args {
		declared, t := parameterType(s, i), a.Type
		// The first switch finds the type t that the argument asks for, which for an array is the
		// type of its elements. The second one records it.
		switch {
		case !isPolymorphic(declared):
			continue
		case a.unknown() && declared == types.AnyCompatibleArray:
			a = null(types.Unknown, a.Offset)
		case a.unknown():
		case declared == types.AnyArray, declared == types.AnyCompatibleArray:
			t = t.Element()
			a = placeholder(a, t, a.Offset)
		case declared == types.AnyNonArray && t.Element() != 0:
			return b, false
		}
		switch {
		case t == 0:
			return b, false
		case declared == types.AnyCompatible, declared == types.AnyCompatibleArray:
			compatible = append(compatible, a)
		case t == types.Unknown:
		case b.element != 0 && b.element != t:
			return b, false
		default:
			b.element = t
		}
	}
	if compatible == nil {
		return b, true
	}
	usesArray := slices.Contains(s.Args, types.AnyCompatibleArray)
	if r.LooseTypes && !usesArray {
		b.compatible = r.common(compatible, s.Name).Type
		return b, true
	}
	t, bad := r.commonType(compatible)
	b.compatible = t
	return b, bad < 0 && (!usesArray || t.Element() == 0)
}

// accepts reports whether arguments convert implicitly to the parameter types of a signature.
func (r *resolver) accepts(s *types.Signature, args []value) bool {
	for i, a := range args {
		if t := parameterType(s, i); t != types.Any && !isPolymorphic(t) &&
			!r.isImplicit(a.Type, t) {
			return false
		}
	}
	_, ok := r.bind(s, args)
	return ok
}

// bestMatch chooses an overload by the rules in the chapter "Type Conversion" of PostgreSQL's
// manual, or returns nil if none fits. An exact match wins. Otherwise it keeps the candidates that
// accept the arguments, then those with the most exact matches, then those with the most preferred
// types, and finally lets the literals decide.
func (r *resolver) bestMatch(
	name string, at int, candidates []*types.Signature, args []value,
) *types.Signature {
	r.step(at, len(candidates)*(1+len(args)))
	actual := func(i int) types.Type { // an operator's literal first gets the other operand's type
		if args[i].unknown() && len(args) == 2 && isOperator(name) {
			return args[1-i].Type
		}
		return args[i].Type
	}
	exact := best(candidates, args, func(i int, t types.Type) bool { return t == actual(i) })
	if len(exact) > 0 && matches(exact[0], args, func(i int, t types.Type) bool {
		return t == actual(i)
	}) == len(args) {
		return exact[0]
	}
	left := slices.DeleteFunc(slices.Clone(candidates), func(s *types.Signature) bool {
		return !r.accepts(s, args)
	})
	left = best(left, args, func(i int, t types.Type) bool { return t == args[i].Type })
	left = best(left, args, func(i int, t types.Type) bool {
		return t == args[i].Type || t.Preferred() && t.Category() == args[i].Type.Category()
	})
	if len(left) > 1 {
		left = r.byKnownType(byCategory(left, args), args)
	}
	switch {
	case len(left) == 0:
		return nil
	case len(left) > 1 && !r.LooseTypes:
		r.fail(stateAmbiguousCall, at, castHint, "%s is not unique",
			shown(name, args))
	}
	return left[0]
}

// matches counts the arguments for whose declared type f holds.
func matches(s *types.Signature, args []value, f func(i int, t types.Type) bool) (n int) {
	for i := range args {
		if f(i, parameterType(s, i)) {
			n++
		}
	}
	return n
}

// best returns the candidates with the most matches.
func best(
	candidates []*types.Signature, args []value, f func(i int, t types.Type) bool,
) (kept []*types.Signature) {
	most := 0
	for _, s := range candidates {
		n := matches(s, args, f)
		if n > most {
			most, kept = n, kept[:0]
		}
		if n == most {
			kept = append(kept, s)
		}
	}
	return kept
}

// byCategory narrows the candidates by the arguments without a type, as PostgreSQL does. For each,
// it keeps the candidates that take a string, or else the only possible category. Of those it keeps
// the ones that take the category's preferred type, if there are any.
func byCategory(candidates []*types.Signature, args []value) []*types.Signature {
	kept := slices.Clone(candidates)
	for i, a := range args {
		if !a.unknown() {
			continue
		}
		has := func(f func(types.Type) bool) bool {
			return slices.ContainsFunc(candidates, func(s *types.Signature) bool {
				return f(parameterType(s, i))
			})
		}
		category := parameterType(candidates[0], i).Category()
		if has(func(t types.Type) bool { return t.Category() == 'S' }) {
			category = 'S'
		} else if has(func(t types.Type) bool { return t.Category() != category }) {
			return candidates
		}
		preferred := has(func(t types.Type) bool {
			return t.Category() == category &&
				t.Preferred()
		})
		kept = slices.DeleteFunc(kept, func(s *types.Signature) bool {
			t := parameterType(s, i)
			return t.Category() != category || preferred && !t.Preferred()
		})
	}
	if len(kept) == 0 {
		return candidates
	}
	return kept
}

// byKnownType returns the one candidate that fits if the literals have the type of all other
// arguments, or else all candidates.
func (r *resolver) byKnownType(candidates []*types.Signature, args []value) []*types.Signature {
	known := slices.IndexFunc(args, func(a value) bool { return !a.unknown() })
	if known < 0 {
		return candidates
	}
	assumed := make([]value, len(args))
	for i, a := range args {
		if assumed[i] = args[known]; !a.unknown() && a.Type != args[known].Type {
			return candidates
		}
	}
	kept := slices.DeleteFunc(slices.Clone(candidates), func(s *types.Signature) bool {
		return !r.accepts(s, assumed)
	})
	if len(kept) == 1 {
		return kept
	}
	return candidates
}

func isOperator(name string) bool {
	return name != "" && strings.IndexByte("+-*/<>=~!@#%^&|`?", name[0]) >= 0 || name == "IS" ||
		name == "IS NOT"
}

// shown describes a call in a message.
func shown(name string, args []value) string {
	var names []string
	for _, a := range args[:min(len(args), 20)] {
		names = append(names, a.Type.String())
	}
	if !isOperator(name) {
		return "function " + clip(name) + "(" + strings.Join(names, ", ") + ")"
	}
	// IS and IS NOT need the operator =.
	if name[0] == 'I' {
		name = "="
	}
	return "operator " + strings.Join(slices.Insert(names, len(names)-1, clip(name)), " ")
}

func isPostgresFunction(name string, args int) bool {
	return schema.PostgresHasFunction(name, args)
}

// failCall reports a call that no overload fits.
func (r *resolver) failCall(name string, at int, args []value) {
	hint := castHint
	switch {
	case name == "balance" && len(args) > 1 && args[1].Type.Category() == 'D':
		hint = "the second argument is a log index: write index_at(" + r.written(args[1].src) + ")"
	case hasType(args, types.Interval) && isComparison(name):
		hint = "the difference of two times is an interval: compare it with one, such as " +
			"interval '30 days', or subtract dates, as in x::date - y::date, for a number of days"
	}
	named, n := builtin.Named(name), len(args)
	hasName := slices.ContainsFunc(named, func(s *types.Signature) bool {
		return s.Only == nil || s.Only == r.Profile
	})
	// A function that PostgreSQL has and Juno lacks is "not supported". In all other cases the call
	// is wrong, and in Juno's dialect the message says whether its types, its number of arguments
	// or its name is.
	switch {
	case isOperator(name) && (hasName || isComparison(name) || !isPostgresFunction(name, n)):
		r.fail(stateNoFunction, at, hint, "operator does not exist: %s",
			strings.TrimPrefix(shown(name, args), "operator "))
	case len(r.overloads(name, n)) > 0:
		r.fail(stateNoFunction, at, hint, "%s does not exist", shown(name, args))
	case isPostgresFunction(name, n),
		n == 1 && types.Named(name) == 0 && schema.PostgresHasType(name):
		r.unsupported(at, "", "%s", shown(name, args))
	case hasName && r.LooseNames:
		r.fail(stateNoFunction, at+len(name), "", "wrong number of arguments for %s: %d", name, n)
	case hasName:
		r.fail(stateNoFunction, at, "", "%s does not exist", shown(name, args))
	case r.LooseNames:
		r.fail(stateNoFunction, at, r.nearestFunction(name), "no such function: %.80s", name)
	}
	r.fail(stateNoFunction, at, r.nearestFunction(name), "%s does not exist", shown(name, args))
}

// checkRefused refuses an overload that PostgreSQL has and Juno does not.
func (r *resolver) checkRefused(s *types.Signature, at int) {
	if s.Refused == "" {
		return
	}
	args := make([]value, len(s.Args))
	for i, t := range s.Args {
		args[i] = null(t, at)
	}
	r.unsupported(at, s.Refused, "%s", shown(s.Name, args))
}
