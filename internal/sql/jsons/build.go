package jsons

import (
	"cmp"
	"slices"

	"juno/internal/sql/types"
)

// builders returns the functions and aggregates that make a value of type t, which is json or
// jsonb, from SQL values. The spaces and line breaks in their results are PostgreSQL's.
func builders(t types.Type) []*types.Signature {
	prefix := t.Name()
	// A variadic signature takes at least one argument, so a second one serves the empty call.
	variadic := func(name string, f build, args, doc string) []*types.Signature {
		s := described(scalar(name, of(types.Any), t, builder(t, f)), args, doc)
		s.Variadic, s.Flags = true, types.TakesNull
		return []*types.Signature{s, scalar(name, nil, t, s.Scalar)}
	}
	aggregate := func(name string, args ...types.Type) *types.Signature {
		return &types.Signature{
			Name: name, Args: args, Result: t, Flags: types.TakesNull,
			Aggregate: func() types.Aggregator { return &collector{} },
		}
	}
	all := slices.Concat(
		variadic(prefix+"_build_array", buildArray, "x, ...", "an array of the arguments"),
		variadic(prefix+"_build_object", buildObject, "key, value, ...", "an object of the pairs"),
		[]*types.Signature{
			described(scalar("to_"+prefix, of(types.AnyElement), t, builder(t, convert)),
				"x", "any value as "+prefix),
			described(scalar(prefix+"_object", of(textArray), t, builder(t, fromTexts)),
				"keys_and_values | keys, values", "an object of strings, from arrays of texts"),
			scalar(prefix+"_object", of(textArray, textArray), t, builder(t, fromTexts)),
			described(aggregate(prefix+"_agg", types.AnyElement), "x", "all values as an array"),
			described(aggregate(prefix+"_object_agg", types.Any, types.Any),
				"key, value", "all pairs as an object"),
		})
	if t == types.JSONB {
		return all
	}
	f := builder(t, convert)
	return append(all,
		described(scalar("row_to_json", of(types.Record), t, f),
			"row [, pretty]", "a row as an object"),
		scalar("row_to_json", of(types.Record, types.Bool), t, f),
		described(scalar("array_to_json", of(types.AnyArray), t, f),
			"array [, pretty]", "an array as json"),
		scalar("array_to_json", of(types.AnyArray, types.Bool), t, f))
}

// build writes the result of a function as json.
type build func(w *writer, c *types.Call, args []types.Value)

// builder turns f into a SQL function whose result has the type t, which is json or jsonb.
func builder(t types.Type, f build) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		w := &writer{env: c.Env}
		f(w, c, args)
		return w.as(t)
	}
}

// as returns what has been written as json or jsonb.
func (w *writer) as(t types.Type) (types.Value, error) {
	text, err := w.result()
	if err == nil && t == types.JSONB {
		text, err = canonical(w.env, text)
	}
	return str(text, err)
}

// convert writes its first argument as JSON. The optional second one, pretty, puts each item of a
// row or array on its own line.
func convert(w *writer, c *types.Call, args []types.Value) {
	if len(args) > 1 && args[1].Int != 0 {
		w.list(c.Args[0], args[0], ",\n ")
	} else {
		w.value(c.Args[0], args[0])
	}
}

func buildArray(w *writer, c *types.Call, args []types.Value) {
	w.add("[")
	for i, v := range args {
		if i > 0 {
			w.add(", ")
		}
		w.value(c.Args[i], v)
	}
	w.add("]")
}

// pair writes a key and its value, whose types are t[0] and t[1]. nullCode is the SQLSTATE for a
// NULL key, which differs between functions.
func (w *writer) pair(t []types.Type, key, value types.Value, nullCode string) {
	if key.IsNull() {
		w.fail(types.Errorf(nullCode, "null value not allowed for object key"))
		return
	}
	w.key(t[0], key)
	w.add(" : ")
	w.value(t[1], value)
}

func buildObject(w *writer, c *types.Call, args []types.Value) {
	if len(args)%2 != 0 {
		w.fail(types.Errorf(invalidParameter, "argument list must have even number of elements"))
		return
	}
	w.add("{")
	for i := 0; i < len(args); i += 2 {
		if i > 0 {
			w.add(", ")
		}
		w.pair(c.Args[i:], args[i], args[i+1], invalidParameter)
	}
	w.add("}")
}

// fromTexts implements json_object. It takes one array in which keys and values alternate, or an
// array of keys and an array of values.
func fromTexts(w *writer, c *types.Call, args []types.Value) {
	keys, errKeys := elements(c, args[0])
	values, errValues := elements(c, args[len(args)-1])
	w.fail(cmp.Or(errKeys, errValues))
	shift := 2 - len(args) // the distance from a key to its value: 1 in a single array, else 0
	if len(keys) != len(values) || len(keys)%(1+shift) != 0 {
		w.fail(types.Errorf("2202E", "the numbers of keys and values differ"))
	}
	w.add("{")
	for i := 0; i < len(keys) && w.err == nil; i += 1 + shift {
		if i > 0 {
			w.add(", ")
		}
		w.pair(of(types.Text, types.Text), keys[i], values[i+shift], nullNotAllowed)
	}
	w.add("}")
}

// collector is the state of json_agg, json_object_agg and their jsonb versions: the items so far,
// as JSON text without the brackets.
type collector struct{ items writer }

func (a *collector) Step(c *types.Call, args []types.Value) error {
	w := &a.items
	before := w.b.Len()
	if w.env = c.Env; before > 0 {
		w.add(", ")
	}
	if len(args) == 2 {
		w.pair(c.Args, args[0], args[1], invalidParameter)
	} else {
		// PostgreSQL begins a new line before each further array or record.
		if before > 0 && isList(c.Args[0]) && !args[0].IsNull() {
			w.add("\n ")
		}
		w.value(c.Args[0], args[0])
	}
	return cmp.Or(w.err, c.Keep(w.b.Len()-before))
}

func (a *collector) Result(c *types.Call) (types.Value, error) {
	if a.items.b.Len() == 0 {
		return types.Value{}, nil
	}
	w, first, last := &writer{env: c.Env}, "[", "]"
	if len(c.Args) == 2 {
		first, last = "{ ", " }"
	}
	w.add(first)
	w.add(a.items.b.String())
	w.add(last)
	return w.as(c.Result)
}
