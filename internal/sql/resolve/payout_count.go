package resolve

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"juno/internal/sql/native"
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
			key = append(key, native.Text(v)...)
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

// payment has the columns of a written row that tell the uses of one row of the ledger apart.
type payment struct {
	payee    value // a key of the accounts, the currency and the date
	payer    value // the source of a transfer; NULL for any other row
	currency value
	side     value // the side of a posting; NULL for any other row
}

// noPayment is the payment of the rows of an aggregate, which all go into one result.
func noPayment() payment {
	none := null(types.Text, -1)
	return payment{none, none, none, none}
}

// currencyScale returns the decimal places of a currency, or NULL if they are not fixed. They never
// change, so the function lacks the flag ReadsLedger, with which a transaction would conflict with
// every other write.
var currencyScale = &types.Signature{
	Name: "currency_scale", Native: "currency_scale", Args: []types.Type{types.Text},
	Result: types.Int8,
}

// countUses returns a call of the aggregate useCounter. done is for the warning, as in "is paid".
// sorted is false for a window function, which cannot have an order of its own.
func (r *resolver) countUses(done string, u use, p payment, sorted bool) value {
	counter := useCounter{done: done, sorted: sorted, hasPayer: p.payer.Op != tree.OpConst}
	name := fmt.Sprint("count uses ", done, sorted, counter.hasPayer)
	signature := r.signature(name, func() *types.Signature {
		return &types.Signature{
			Name: "count_uses", Result: types.Bool, Flags: types.TakesNull,
			Aggregate: func() types.Aggregator { return new(counter) },
		}
	})
	args := []value{plain(u.key), plain(u.part), plain(u.whole), p.payee, p.side}
	if counter.hasPayer {
		args = append(args, p.payer, p.currency, apply(currencyScale, types.Int8, -1, p.currency),
			plain(u.currency), plain(u.rows), plain(u.digest))
	}
	call := apply(signature, types.Bool, -1, args...)
	call.Aggregate = &tree.Aggregate{}
	if sorted {
		call.Aggregate.Order = []tree.Order{{Expr: u.key}, {Expr: p.payee.Expr}}
	}
	return r.again(call)
}

// useCounter is an aggregate that warns of a row that is used twice for one payee, or whose parts
// add up to more than its amount. Its result is always true. Two uses for one payee count even if
// their amounts differ, because a list that has a seller twice often has two rates for her. Only a
// part with the opposite sign, such as a fee that is deducted, is no repetition.
type useCounter struct {
	done string
	// sorted says that the uses of one row for one payee arrive together, so that the earlier ones
	// can be forgotten. The executor's sort can spill to disk, which a map cannot.
	sorted bool
	// hasPayer says that the uses are transfers. Step then also gets the arguments of exceedsWhole.
	hasPayer      bool
	parts, wholes useSet
}

// useSet adds up the uses that an aggregate has seen, by a group and a member of it.
type useSet struct {
	seen  map[[2]string]numbers.Decimal
	group string // of the last use
	bytes int    // the memory that is counted for seen
}

// add adds an amount to the total of a member, and reports whether a second or later amount has
// left that total above a limit.
// With sorted, the set keeps only the newest group.
func (s *useSet) add(
	c *types.Call, sorted bool, group, member string, amount, limit numbers.Decimal,
) (exceeds bool, _ error) {
	key := [2]string{group, member}
	if total, ok := s.seen[key]; ok {
		total = total.Add(amount)
		s.seen[key] = total
		return total.Cmp(limit) > 0, nil
	}
	before := s.bytes
	if s.seen == nil {
		s.seen = map[[2]string]numbers.Decimal{}
	} else if sorted && group != s.group {
		clear(s.seen)
		s.bytes = 0
	}
	const useBytes = 128
	s.seen[key], s.group = amount, group
	s.bytes += useBytes + len(group) + len(member)
	return false, c.Keep(s.bytes - before)
}

// Step implements types.Aggregator. Its arguments are those that countUses passes.
func (u *useCounter) Step(c *types.Call, args []types.Value) error {
	key, part, whole, payee, side := args[0], args[1], args[2], args[3], args[4]
	if key.IsNull() || types.IsZero(&part) || whole.IsNull() {
		return nil
	}
	sign := strconv.FormatBool(part.Int < 0 || strings.HasPrefix(part.Text, "-"))
	once := numbers.NewDecimal(1, 0)
	isRepeat, err := u.parts.add(c, u.sorted, key.Text+payee.Text, sign, once, once)
	if isRepeat {
		u.warn(c, key.Text, side, u.done+repeatedAdvice)
	}
	if err != nil || isRepeat || !u.hasPayer {
		return err
	}
	exceeds, err := u.exceedsWhole(c, key.Text, part, whole, args[5:])
	if exceeds {
		u.warn(c, key.Text, side, exceededAdvice)
	}
	return err
}

// exceedsWhole reports whether the parts of a row that one account pays add up to more than the
// row's amount, even if each has been rounded up by half of the currency's smallest unit. Parts in
// another currency are not added, because only the query knows their rate. A flat fee has no whole.
func (u *useCounter) exceedsWhole(
	c *types.Call, key string, part, whole types.Value, args []types.Value,
) (bool, error) {
	payer, paidIn, scale := args[0], args[1], args[2]
	currency, rows, digest := args[3], args[4], args[5]
	if types.IsZero(&whole) || !currency.IsNull() && currency.Text != paidIn.Text {
		return false, nil
	}
	paid, errOfPart := numbers.Of(c.Env, part)
	all, errOfWhole := numbers.Of(c.Env, whole)
	roundings, errOfRows := numbers.Of(c.Env, rows)
	if err := cmp.Or(errOfPart, errOfWhole, errOfRows); err != nil {
		return false, err
	}
	paid = paid.Abs()
	if !scale.IsNull() {
		paid = paid.Sub(roundings.Mul(numbers.NewDecimal(5, int(scale.Int)+1)))
	}
	if paid.Sign() <= 0 {
		return false, nil
	}
	member := strings.Join([]string{payer.Text, paidIn.Text, digest.Text}, keySeparator)
	return u.wholes.add(c, u.sorted, key, member, paid, all.Abs())
}

// Result implements types.Aggregator.
func (*useCounter) Result(*types.Call) (types.Value, error) { return types.Boolean(true), nil }

// These texts end the two warnings.
const (
	repeatedAdvice = " twice, because a join or UNION ALL repeats it: add a condition that " +
		"leaves one match, join a SELECT DISTINCT of the other rows, or replace the join with " +
		"EXISTS"
	exceededAdvice = "is paid in parts that add up to more than its amount: add a condition " +
		"that leaves only its own payees, correct their shares, or pay what comes on top of it, " +
		"such as a bonus, with another INSERT"
)

// warn gives the warning for the first repeated row of a call.
//
// Postings must be repeated on both sides. A sale that is split in halves has two equal debits of
// the same account, whereas a repetition on one side alone leaves its entry out of balance.
func (u *useCounter) warn(c *types.Call, key string, side types.Value, fault string) {
	if c.Cache == nil && !side.IsNull() {
		c.Cache = side
	}
	if c.Cache == side || c.Cache == true {
		return
	}
	c.Cache = true
	parts := strings.Split(key, keySeparator)
	c.Warnings.Warn(fmt.Sprintf("%s = (%.200s) %s", parts[1], parts[0], fault))
}
