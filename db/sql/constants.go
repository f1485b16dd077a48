package sql

import (
	"errors"

	"juno/internal/sql/arrays"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// constantValue computes an expression of constants, parameters and scalar functions in Go. It
// returns NULL for any other expression.
func constantValue(env *types.Env, e *tree.Expr, params []types.Value) (types.Value, error) {
	v, _, err := evaluate(env, e, params)
	return v, err
}

// evaluate is constantValue, but also reports whether the expression could be computed.
func evaluate(
	env *types.Env, e *tree.Expr, params []types.Value,
) (_ types.Value, known bool, err error) {
	switch e = unlabelled(e); {
	case e.Op == tree.OpConst:
		return e.Value, true, nil
	case e.Op == tree.OpParam && e.Index < len(params):
		return params[e.Index], true, nil
	// A comparison of numbers, such as 1 < 2, is turned into a call of the function that implements
	// it. Two letters select this case: a name that begins with 'I' is IS or IS NOT, which are left
	// out, and 'N' is PostgreSQL's category of the numeric types.
	case e.Op == tree.OpCompare && e.Name[0] != 'I' && e.Args[0].Type.Category() == 'N':
		test := *e
		test.Op, test.Func = tree.OpCall, arrays.Comparison(e.Name, e.Args[0].Type)
		return evaluate(env, &test, params)
	// Concatenation is a native function and has no Scalar, so it is computed here for texts.
	case e.Op == tree.OpCall && e.Func.Native == "||":
		a, errA := constantValue(env, e.Args[0], params)
		b, errB := constantValue(env, e.Args[1], params)
		err := errors.Join(errA, errB, env.Reserve(len(a.Text)+len(b.Text)))
		if err != nil || a.Class != types.String || b.Class != types.String {
			return types.Value{}, false, err
		}
		a.Text += b.Text
		return a, true, nil
	case e.Op != tree.OpCall || e.Func.Scalar == nil || e.Func.Flags&types.Volatile != 0:
		return types.Value{}, false, nil
	}
	args := make([]types.Value, len(e.Args))
	for i, a := range e.Args {
		if args[i], known, err = evaluate(env, a, params); !known || err != nil {
			return types.Value{}, false, err
		}
		if args[i].IsNull() && e.Func.Flags&types.TakesNull == 0 {
			return types.Value{}, true, nil
		}
	}
	v, err := e.Func.Scalar(&types.Call{Env: env, Args: typesOf(e.Args), Result: e.Type}, args)
	return v, err == nil, err
}

func typesOf(list []*tree.Expr) []types.Type {
	all := make([]types.Type, len(list))
	for i, e := range list {
		all[i] = e.Type
	}
	return all
}

// unlabelled strips the outer operations of e that change only its type or collation.
func unlabelled(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel || e.Op == tree.OpCollate {
		e = e.Args[0]
	}
	return e
}
