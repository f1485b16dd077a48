package resolve

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// keySeparator stands between the values of a key and its label.
const keySeparator = "\x00"

// keyOf returns a text that identifies a row by its amount and other values. It is NULL if the
// amount is, as in a row that an outer join has added. The text has the values and then the label.
func (r *resolver) keyOf(label string, amount *tree.Expr, others ...*tree.Expr) *tree.Expr {
	args := append([]value{plain(amount)}, plains(others)...)
	args = append(args, constant(types.Text, types.Str(label), -1))
	return r.scalar("key of row", formatKey, types.TakesNull, types.Text, -1, args...).Expr
}

func formatKey(c *types.Call, args []types.Value) (types.Value, error) {
	if args[0].IsNull() {
		return args[0], nil
	}
	last := len(args) - 1
	key := make([]byte, 0, 128)
	for i, v := range args[:last] {
		if i > 0 {
			key = append(key, ", "...)
		}
		switch {
		case v.IsNull():
			key = append(key, "NULL"...)
		case v.Class == types.Integer:
			key = strconv.AppendInt(key, v.Int, 10)
		case v.Class == types.Float:
			key = fmt.Append(key, v.Float)
		case c.Args[i] == types.Numeric:
			key = append(key, v.Text...)
		default:
			key = append(append(key, '\''), strings.ReplaceAll(v.Text, "'", "''")...)
			key = append(key, '\'')
		}
	}
	return types.Str(string(key) + keySeparator + args[last].Text), nil
}

// bothKeys returns the key of a combination of two rows, either of which may be missing.
func (r *resolver) bothKeys(a, b *tree.Expr) *tree.Expr {
	join := func(_ *types.Call, args []types.Value) (types.Value, error) {
		if args[0].IsNull() {
			return args[1], nil
		}
		return types.Str(args[0].Text + keySeparator + args[1].Text), nil
	}
	return r.scalar("keys of rows", join, types.TakesNull, types.Text, -1, plain(a), plain(b)).Expr
}

// countUses returns a call of the aggregate useCounter. done is for the warning, as in "is paid".
// side is the side of a posting, and NULL for any other row. sorted is false for a window function,
// which cannot have an order of its own.
func (r *resolver) countUses(done string, u use, payee, side value, sorted bool) value {
	signature := r.signature(fmt.Sprint("count uses ", done, sorted), func() *types.Signature {
		return &types.Signature{
			Name: "count_uses", Result: types.Bool, Flags: types.TakesNull,
			Aggregate: func() types.Aggregator { return &useCounter{done: done, sorted: sorted} },
		}
	})
	call := apply(signature, types.Bool, -1,
		plain(u.key), payee, plain(u.part), plain(u.whole), side)
	call.Aggregate = &tree.Aggregate{}
	if sorted {
		call.Aggregate.Order = []tree.Order{{Expr: u.key}, {Expr: payee.Expr}}
	}
	return r.again(call)
}

// useCounter is an aggregate that warns of a row that is used twice for one payee. Its result is
// always true. It allows different parts of a row that do not exceed its amount together, such as a
// fee of 2 and a tax of 1 from a sale of 30. Negative parts are added up by themselves.
type useCounter struct {
	done string
	// sorted says that the uses of one row for one payee arrive together, so that the earlier rows
	// can be forgotten. The executor's sort can spill to disk, which the map cannot.
	sorted bool
	rows   map[[2]string]usedRow // by key and payee
	bytes  int                   // the memory that is counted for rows
}

// usedRow has the parts of a row so far. Most rows have only one, which is then never parsed.
type usedRow struct {
	first types.Value
	parts *usedParts // nil before the second part
}

// usedParts has the parts of a row that is used several times.
type usedParts struct {
	seen   map[string]bool
	totals [2]numbers.Decimal // of the negative and of the positive parts
}

// add adds a part that is not zero, and reports whether the parts still split the whole.
func (p *usedParts) add(e *types.Env, part, whole types.Value) (splits bool, _ error) {
	d, err := numbers.Of(e, part)
	limit, errOfWhole := numbers.Of(e, whole)
	if err := cmp.Or(err, errOfWhole); err != nil {
		return false, err
	}
	text, total := d.Trim().String(), &p.totals[(d.Sign()+1)/2]
	*total = total.Add(d.Abs())
	splits = !p.seen[text] && total.Cmp(limit.Abs()) <= 0
	p.seen[text] = true
	return splits, nil
}

// Step implements types.Aggregator. Its arguments are those that countUses passes.
func (u *useCounter) Step(c *types.Call, args []types.Value) error {
	key, part, whole, side := [2]string{args[0].Text, args[1].Text}, args[2], args[3], args[4]
	if args[0].IsNull() || types.IsZero(&part) || whole.IsNull() {
		return nil
	}
	row, isRepeat := u.rows[key]
	before := u.bytes
	switch {
	case u.rows == nil:
		u.rows = map[[2]string]usedRow{}
	case u.sorted && !isRepeat:
		clear(u.rows)
		u.bytes = 0
	}
	const useBytes = 192
	u.bytes += useBytes + len(key[0]) + len(key[1]) + len(part.Text)
	if err := c.Keep(u.bytes - before); err != nil || !isRepeat {
		u.rows[key] = usedRow{first: part}
		return err
	}
	if row.parts == nil {
		row.parts = &usedParts{seen: map[string]bool{}}
		u.rows[key] = row
		if _, err := row.parts.add(c.Env, row.first, whole); err != nil {
			return err
		}
	}
	splits, err := row.parts.add(c.Env, part, whole)
	if err == nil && !splits {
		u.warn(c, key[0], side)
	}
	return err
}

// Result implements types.Aggregator.
func (*useCounter) Result(*types.Call) (types.Value, error) { return types.Boolean(true), nil }

// warn gives the warning for the first repeated row of a call.
//
// Postings must be repeated on both sides. A sale that is split in halves has two equal debits of
// the same account, whereas a repetition on one side alone leaves its entry out of balance.
func (u *useCounter) warn(c *types.Call, key string, side types.Value) {
	if c.Cache == nil && !side.IsNull() {
		c.Cache = side
	}
	if c.Cache == side || c.Cache == true {
		return
	}
	c.Cache = true
	parts := strings.Split(key, keySeparator)
	c.Warnings.Warn(fmt.Sprintf("%s = (%.200s) %s twice, because a join or UNION ALL repeats it: "+
		"add a condition that leaves one match, join a SELECT DISTINCT of the other rows, or "+
		"replace the join with EXISTS", parts[1], parts[0], u.done))
}
