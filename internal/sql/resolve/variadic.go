package resolve

import (
	"fmt"
	"slices"

	"juno/internal/sql/types"
)

// variadic returns the signature of a call whose last argument follows the keyword VARIADIC. That
// argument is an array of the arguments that the function repeats. For example, concat(VARIADIC
// ARRAY['a', 'b']) means concat('a', 'b').
func (r *resolver) variadic(name string, at int, args []value) *types.Signature {
	last, overloads := len(args)-1, sharedOverloads(name, len(args))
	i := slices.IndexFunc(overloads, func(s *types.Signature) bool {
		return s.Variadic && s.Scalar != nil && len(s.Args) == len(args)
	})
	switch {
	case !slices.ContainsFunc(overloads, func(s *types.Signature) bool { return s.Variadic }):
		return r.choose(name, at, args) // PostgreSQL then ignores the word
	case i < 0:
		r.fail(stateNoFunction, at, "", "%s does not exist with VARIADIC", shown(name, args))
	}
	// array is the type of the last argument. A function that takes any type accepts any array.
	s, array := overloads[i], args[last].Type
	if s.Args[last] != types.Any {
		array = s.Args[last].Array()
	} else if array.Element() == 0 {
		r.fail(stateMismatch, args[last].start(), "", "VARIADIC argument must be an array")
	}
	spread := r.signature(fmt.Sprint("variadic ", name, s.Args, array), func() *types.Signature {
		spread := *s
		spread.Args, spread.Variadic = append(slices.Clone(s.Args[:last]), array), false
		spread.Scalar = spreading(s)
		return &spread
	})
	if r.bestMatch(name, at, []*types.Signature{spread}, args) == nil {
		r.fail(stateNoFunction, at, "add explicit type casts", "%s does not exist",
			shown(name, args))
	}
	return spread
}

// spreading returns an implementation that calls s with the elements of its last argument, which is
// an array, as separate arguments.
func spreading(s *types.Signature) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		last := len(args) - 1
		if args[last].IsNull() && s.Name != "format" { // format reads NULL as an empty array
			return types.Value{}, nil
		}
		list, err := c.List(args[last])
		if err != nil {
			return types.Value{}, err
		}
		if err := c.Borrow(len(list.Items) * types.ItemBytes); err != nil {
			return types.Value{}, err
		}
		call := types.Call{Env: c.Env, Args: slices.Clone(c.Args[:last]), Result: c.Result}
		values := slices.Clone(args[:last])
		for _, item := range list.Items {
			if item.Value.IsNull() && s.Flags&types.TakesNull == 0 {
				return types.Value{}, nil
			}
			call.Args = append(call.Args, c.Args[last].Element())
			values = append(values, item.Value)
		}
		return s.Scalar(&call, values)
	}
}
