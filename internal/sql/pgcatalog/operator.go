package pgcatalog

import "juno/internal/sql/types"

// psql's \dAo casts a column of pg_amop to regoperator. The catalog lists no operators, so the only
// value of that type is 0, which stands for none. Any other is refused, since it has no name here.

func operatorCodec() *types.Codec {
	return &types.Codec{
		Type: types.Regoperator,
		Input: func(_ *types.Env, text string, _ types.Modifier) (value, error) {
			if text != "0" {
				return null, types.Unsupported("the regoperator %.80q", text)
			}
			return types.Int(0), nil
		},
		Output: func(e *types.Env, v value) (string, error) { return e.Output(types.Oid, v) },
	}
}

func operatorCasts() []*types.Cast {
	all := []*types.Cast{{From: types.Regoperator, To: types.Oid, Context: types.Implicit}}
	for _, from := range []types.Type{types.Oid, types.Int2, types.Int4, types.Int8} {
		all = append(all, &types.Cast{
			From: from, To: types.Regoperator, Context: types.Implicit,
			Convert: func(_ *types.Call, a []value) (value, error) {
				if a[0].Int != 0 {
					return null, types.Unsupported("the regoperator %d", a[0].Int)
				}
				return a[0], nil
			},
		})
	}
	return all
}
