package arrays

import (
	"cmp"
	"strings"

	"juno/internal/sql/types"
)

// count returns an iterator over the given number of rows, each with the single column value(i).
func count(rows int, value func(i int) types.Value) types.Iterator {
	i, row := 0, make([]types.Value, 1)
	return func() ([]types.Value, error) {
		if i >= rows {
			return nil, nil
		}
		row[0] = value(i)
		i++
		return row, nil
	}
}

func unnest(c *types.Call, args []types.Value) (types.Iterator, error) {
	// The elements point into the text, which the iterator needs for longer than the argument
	// lasts.
	l, err := c.List(types.Str(strings.Clone(args[0].Text)))
	if err = cmp.Or(err, c.Keep(len(args[0].Text)+len(l.Items)*types.ItemBytes)); err != nil {
		return nil, err
	}
	return count(len(l.Items), func(i int) types.Value { return l.Items[i].Value }), nil
}

// subscripts implements generate_subscripts(array, dimension [, reverse]). Any dimension but 1
// gives no rows.
func subscripts(c *types.Call, args []types.Value) (types.Iterator, error) {
	l, err := c.List(args[0])
	if err != nil || args[1].Int != 1 {
		return count(0, nil), err
	}
	first, step := l.Lower, 1
	if len(args) > 2 && args[2].Int != 0 {
		first, step = upper(l), -1
	}
	subscript := func(i int) types.Value { return types.Int(int64(first + i*step)) }
	return count(len(l.Items), subscript), nil
}

// collector is the state of array_agg.
type collector struct {
	items []types.Item
	size  int
}

func (a *collector) Step(c *types.Call, args []types.Value) error {
	item := types.Item{Type: c.Args[0], Value: args[0]}
	if a.size += encodedSize(item); a.size > types.TextBytesMax {
		return c.Reserve(a.size)
	}
	a.items = append(a.items, item)
	return c.Keep(types.ItemBytes + len(item.Value.Text))
}

func (a *collector) Result(c *types.Call) (types.Value, error) {
	if err := c.Work(len(a.items)); err != nil || len(a.items) == 0 {
		return types.Value{}, err
	}
	return encode(c.Env, 1, a.items)
}
