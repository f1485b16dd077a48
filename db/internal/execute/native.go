package execute

import (
	"slices"
	"strings"

	"juno/internal/sql/native"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Native functions have their meaning from SQLite, apart from Juno's own, such as balance. This
// file implements some that depend on more than the values of their arguments: on a collation, or
// on other rows.

// extremeArgument compiles the scalar min or max of several arguments, which is NULL if any
// argument is. Of equal arguments, min returns the last and max the first.
func (c *compiler) extremeArgument(e *tree.Expr) eval {
	o, operands, isMax := c.collationOf(e.Args...), c.exprs(e.Args), e.Func.Native == "max"
	args := make([]value, len(operands))
	return func() value {
		fill(args, operands)
		if slices.Contains(args, value{}) {
			return value{}
		}
		best := args[0]
		for _, v := range args[1:] {
			if (o.compare(v, best) > 0) == isMax {
				best = v
			}
		}
		return best
	}
}

// concatenation is the state of group_concat.
type concatenation struct {
	joined  strings.Builder
	started bool
}

func (s *concatenation) add(c *types.Call, separator, item string) error {
	before := s.joined.Cap()
	checkLength(s.joined.Len() + len(item))
	if s.started {
		s.joined.WriteString(separator)
	}
	s.started = true
	s.joined.WriteString(item)
	return c.Keep(s.joined.Cap() - before)
}

// Step implements types.Aggregator.
func (s *concatenation) Step(c *types.Call, args []types.Value) error {
	switch {
	case args[0].IsNull():
		return nil
	case len(args) > 1:
		return s.add(c, native.Text(args[1]), native.Text(args[0]))
	}
	return s.add(c, ",", native.Text(args[0]))
}

// Result implements types.Aggregator.
func (s *concatenation) Result(*types.Call) (types.Value, error) {
	if !s.started {
		return types.Value{}, nil
	}
	return types.Str(s.joined.String()), nil
}

// jsonGroup is the state of json_group_array, json_group_object and their binary forms. For each
// row it builds an array or object with a single member, strips the brackets, and appends the rest.
type jsonGroup struct {
	concatenation
	brackets         string
	single, toBinary types.Scalar
}

// Step implements types.Aggregator.
func (s *jsonGroup) Step(c *types.Call, args []types.Value) error {
	// Two arguments are the key and the value of a member of an object. A NULL key skips the row.
	if len(args) > 1 {
		if args[0].IsNull() {
			return nil
		}
		args[0] = types.Str(native.Text(args[0]))
	}
	v, err := s.single(c, args)
	if err != nil {
		return err
	}
	return s.add(c, ",", v.Text[1:len(v.Text)-1])
}

// Result implements types.Aggregator.
func (s *jsonGroup) Result(c *types.Call) (types.Value, error) {
	v := types.Str(s.brackets[:1] + s.joined.String() + s.brackets[1:])
	if c.Result == types.Bytea {
		return s.toBinary(c, []types.Value{v})
	}
	v.Int = types.JSONText
	return v, nil
}

// aggregatorOf returns the function that makes the states of an aggregate.
func (c *compiler) aggregatorOf(e *tree.Expr) func() types.Aggregator {
	switch {
	case e.Func.Native == "group_concat":
		return func() types.Aggregator { return new(concatenation) }
	case !strings.HasPrefix(e.Func.Native, "json"):
		return e.Func.Aggregate
	}
	brackets, single, toBinary := "[]", c.Native("json_array"), c.Native("jsonb")
	if len(e.Args) > 1 {
		brackets, single = "{}", c.Native("json_object")
	}
	return func() types.Aggregator {
		return &jsonGroup{brackets: brackets, single: single, toBinary: toBinary}
	}
}
