package texts

import (
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

func joins() list {
	aggregate := func(t types.Type) types.Signature {
		return types.Signature{
			Args: []types.Type{t, t}, Result: t,
			Aggregate: func() types.Aggregator { return &stringAgg{} },
		}
	}
	return all(
		function("||", "", "").is(text, concatenate, text, text).
			is(bytea, concatenate, bytea, bytea).
			is(text, concatenate, text, types.AnyNonArray).
			is(text, concatenate, types.AnyNonArray, text),
		function("concat", "concat(value, ...)", "the values that are not NULL, joined").
			flags(types.TakesNull).is(text, concat(0), types.Any),
		function("concat_ws", "concat_ws(separator, value, ...)",
			"the values that are not NULL, with the separator between them").
			flags(types.TakesNull).is(text, concat(1), text, types.Any),
		function("string_agg", "string_agg(text, separator)", "the texts of a group, joined").
			flags(types.TakesNull).add(aggregate(text), 0).add(aggregate(bytea), 0),
		function("num_nulls", "num_nulls(value, ...)", "how many values are NULL").
			flags(types.TakesNull).is(integer, countNulls(true), types.Any),
		function("num_nonnulls", "num_nonnulls(value, ...)", "how many values are not NULL").
			flags(types.TakesNull).is(integer, countNulls(false), types.Any),
	)
}

// joined joins the pieces with a separator. It returns an error if the result would exceed the size
// limit of a value.
func joined(c *types.Call, separator string, pieces ...string) (value, error) {
	size := 0
	for _, p := range pieces {
		size += len(p)
	}
	if err := reserveTimes(c, int64(max(len(pieces)-1, 0)), len(separator), size); err != nil {
		return null, err
	}
	return result(c, strings.Join(pieces, separator))
}

// builder builds a text whose length is not known in advance. It stops with an error at the size
// limit of a value, or when the memory budget is exceeded.
type builder struct {
	call *types.Call
	text strings.Builder
	err  error
}

// add appends a text. It counts twice the length, because the buffer grows by doubling.
func (b *builder) add(s string) {
	if b.err != nil {
		return
	}
	if size := b.text.Len() + len(s); size > types.TextBytesMax {
		b.err = b.call.Reserve(size)
	} else if b.err = b.call.Borrow(2 * len(s)); b.err == nil {
		b.text.WriteString(s)
	}
}

func (b *builder) value() (value, error) { return types.Str(b.text.String()), b.err }

// asText returns argument i cast to text, which is not always its output form.
func asText(c *types.Call, a []value, i int) (string, error) {
	switch c.Args[i] {
	case text:
		return a[i].Text, nil
	case types.Bool:
		return strconv.FormatBool(a[i].Int != 0), nil
	case types.Bpchar:
		return unpadded(a[i].Text), nil
	}
	return c.Output(c.Args[i], a[i])
}

func concatenate(c *types.Call, a []value) (_ value, err error) {
	pieces := [2]string{a[0].Text, a[1].Text}
	for i := 0; i < 2 && err == nil && c.Result != bytea; i++ {
		pieces[i], err = asText(c, a, i)
	}
	if err != nil {
		return null, err
	}
	return joined(c, "", pieces[:]...)
}

// concat returns a SQL function that joins its arguments from position first on. If first is 1, the
// first argument is the separator, as in concat_ws.
func concat(first int) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		if first > 0 && a[0].IsNull() {
			return null, nil
		}
		b, separator := builder{call: c}, ""
		for i := first; i < len(a) && b.err == nil; i++ {
			if a[i].IsNull() {
				continue
			}
			s, err := c.Output(c.Args[i], a[i])
			if err != nil {
				return null, err
			}
			b.add(separator)
			b.add(s)
			if first > 0 {
				separator = a[0].Text
			}
		}
		return b.value()
	}
}

func countNulls(nulls bool) types.Scalar {
	return func(_ *types.Call, a []value) (value, error) {
		n := int64(0)
		for _, v := range a {
			if v.IsNull() == nulls {
				n++
			}
		}
		return types.Int(n), nil
	}
}

// stringAgg is the state of string_agg. started says that it has had a text, which may be empty.
type stringAgg struct {
	text    strings.Builder
	started bool
}

// Step implements types.Aggregator.
func (g *stringAgg) Step(c *types.Call, a []value) error {
	if a[0].IsNull() {
		return nil
	}
	separator := ""
	if g.started {
		separator = a[1].Text
	}
	added := len(separator) + len(a[0].Text)
	if size := g.text.Len() + added; size > types.TextBytesMax {
		return c.Reserve(size)
	}
	if err := c.Keep(2 * added); err != nil {
		return err
	}
	g.text.WriteString(separator)
	g.text.WriteString(a[0].Text)
	g.started = true
	return nil
}

// Result implements types.Aggregator.
func (g *stringAgg) Result(c *types.Call) (value, error) {
	if !g.started {
		return null, nil
	}
	return result(c, g.text.String())
}
