package sql

import (
	"cmp"
	"errors"
	"math"
	"strconv"
	"time"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/schema"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// arguments converts the arguments of a statement to the types of its parameters.
func (p *plan) arguments(env *types.Env, args []juno.Arg) ([]types.Value, error) {
	values := make([]types.Value, min(len(args), len(p.params)))
	for i := range values {
		var err error
		if values[i], err = convertArgument(env, &args[i].Value, p.params[i]); err == nil {
			continue
		}
		q, ok := errors.AsType[*juno.QueryError](err)
		if !ok {
			return nil, err
		}
		// Name the parameter in the error, and point to its first use. A parameter that the
		// statement does not use has no position, and is called by its number.
		placed := *q
		first := cmp.Or(p.firstUses[i], &tree.Expr{Name: "$" + strconv.Itoa(i+1), Offset: -1})
		placed.Message, placed.Offset = "parameter "+first.Name+": "+q.Message, first.Offset
		return nil, &placed
	}
	return values, nil
}

// convertArgument converts an argument to a type. A text is read in PostgreSQL's input form.
func convertArgument(env *types.Env, arg *juno.Value, to types.Type) (v types.Value, err error) {
	switch arg.Kind {
	case juno.Null:
		return v, nil
	case juno.Text:
		if to == types.Text {
			return types.Str(arg.Text), nil
		}
		return env.Input(to, arg.Text)
	case juno.Exact:
		v = types.Str(arg.Text)
	case juno.Float:
		if v = types.Real(arg.Float); math.IsNaN(arg.Float) {
			return v, errNaN
		}
	case juno.Blob:
		v = types.Bytes(string(arg.Blob))
	case juno.Instant:
		v, err = times.FromTime(time.UnixMilli(arg.Integer))
	default:
		v = types.Int(arg.Integer)
	}
	from := schema.TypeOf(arg.Kind)
	if from == to || err != nil {
		return v, err
	}
	// The argument is converted through its text if there is no cast, or if the cast would round it
	// to an integer. Reading the text refuses a fraction instead.
	cast := builtin.Cast(env.Profile, from, to)
	if cast == nil || v.Class != types.Integer && schema.KindOf(to) == juno.Integer {
		text, err := env.Output(from, v)
		if err != nil {
			return v, err
		}
		return env.Input(to, text)
	}
	// A cast without a function leaves the representation as it is.
	if cast.Convert == nil {
		return v, nil
	}
	call := &types.Call{Env: env, Args: []types.Type{from}, Result: to}
	return cast.Convert(call, []types.Value{v})
}

// latestMoment returns the latest time that AS OF names by constants and arguments, or 0. A time
// that depends on the clock, or is invalid, is left to the execution.
func (p *plan) latestMoment(args []juno.Arg) (latest juno.Millis) {
	if len(p.times) == 0 {
		return 0
	}
	// The stand-in clock only records that an expression has read it.
	env, clock := *p.env, false
	env.Now = func() time.Time { clock = true; return time.Unix(0, 0) }
	values, err := p.arguments(&env, args)
	if err != nil || clock {
		return 0
	}
	for _, e := range p.times {
		v, err := constantValue(&env, e, values)
		if t, ok := parseInstant(v.Text); ok && err == nil && !clock {
			latest = max(latest, t.at)
		}
		clock = false
	}
	return latest
}
