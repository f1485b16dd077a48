package native_test

import (
	"fmt"
	"testing"

	"juno/internal/sql/builtin"
	"juno/internal/sql/types"
)

// What the functions return is tested in db/sql, which has the executor.

func TestNoOverloadIsListedTwice(t *testing.T) {
	seen := map[string]bool{}
	for _, s := range builtin.Signatures() {
		key := fmt.Sprint(s.Name, s.Args, s.Variadic, s.Only)
		if seen[key] {
			t.Errorf("%s%v is listed twice", s.Name, s.Args)
		}
		seen[key] = true
	}
}

func TestLooseCasts(t *testing.T) {
	env := builtin.NewEnv(types.Juno)
	for _, c := range []struct {
		from, to  types.Type
		arg, want types.Value
	}{
		{types.Text, types.Int8, types.Str(" -12.9"), types.Int(-12)},
		{types.Text, types.Int8, types.Str("9223372036854775807.9"), types.Int(1<<63 - 1)},
		{types.Dynamic, types.Int8, types.Str("7%2"), types.Int(3)},
		{types.Dynamic, types.Int8, types.Real(-2.9), types.Int(-2)},
		{types.Text, types.Float8, types.Str("1.5e2"), types.Real(150)},
		{types.Text, types.Float8, types.Str("1%4"), types.Real(0.25)},
		{types.Text, types.Numeric, types.Str("12.50"), types.Str("12.5")},
		{types.Float8, types.Text, types.Real(1e16), types.Str("10000000000000000.0")},
		{types.Float8, types.Text, types.Real(1e-5), types.Str("1.0e-05")},
		{types.Int8, types.Timestamptz, types.Int(1), types.Str("1970-01-01T00:00:00.001Z")},
		{
			types.Timestamptz, types.Text, types.Str("2026-01-01T00:00:00.001Z002"),
			types.Str("2026-01-01T00:00:00.001002Z"),
		},
	} {
		call := &types.Call{Env: env, Args: []types.Type{c.from}, Result: c.to}
		got, err := builtin.Cast(types.Juno, c.from, c.to).Convert(call, []types.Value{c.arg})
		if got != c.want || err != nil {
			t.Errorf("%+v to %s: got %+v, %v; want %+v", c.arg, c.to, got, err, c.want)
		}
	}
}
