package sql

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"juno/db/internal/vector"
	"juno/internal/sql/native"
	"juno/internal/sql/types"
)

// scalarFunc computes one value. An error ends the statement.
type scalarFunc func(c *caller, a arguments, o *result) error

// caller is the state of one call site of a native function in a statement.
type caller struct {
	run      *run
	env      *types.Env
	patterns patterns
}

type arguments []types.Value

func (a arguments) text(i int) string { return native.Text(a[i]) }

// scalars holds the native functions that are written in Go. Some replace SQLite's own: the time of
// its instr, like and glob grows with the product of their arguments' lengths, and they cannot be
// stopped.
var scalars = map[string]scalarFunc{
	"index_at": indexAtFunc, "last_index": lastIndexFunc, "mask_index": maskIndexFunc,
	"batch_end": batchEndFunc, "account_kind": accountKindFunc, "account_tags": accountTagsFunc,
	"balance": balanceFunc, "balance_currency": balanceCurrencyFunc, "fixed": fixedFunc,
	"currency_scale": currencyScaleFunc, "hopper": hopperFunc,
	"sha256": sha256Func, "ed25519_verify": verifySignatureFunc,
	"regexp": regexpFunc, "glob": globFunc, "instr": instrFunc, "||": concatFunc,
	"like": likeFunc(foldASCII, 0, true), "like_case": likeFunc(foldCase, 1, true),
	"is_like": likeFunc(foldASCII, 1, true), "is_not_like": likeFunc(foldASCII, 1, false),
	"is_ilike": likeFunc(foldUnicode, 1, true), "is_not_ilike": likeFunc(foldUnicode, 1, false),
}

func concatFunc(_ *caller, a arguments, o *result) error {
	o.null()
	if !a[0].IsNull() && !a[1].IsNull() {
		o.string(a.text(0) + a.text(1))
	}
	return nil
}

// Native implements execute.Database.
func (r *run) Native(name string) types.Scalar {
	f := scalars[name]
	if first, ok := firstModifiers[name]; ok {
		return stayingInMonth(r.liteFunction(name), first)
	}
	if f == nil {
		return r.liteFunction(name)
	}
	c, out, refusal := &caller{run: r}, &result{}, r.admit(name, functionAccess[name])
	return func(call *types.Call, args []types.Value) (none types.Value, _ error) {
		if refusal != nil {
			return none, refusal
		}
		c.env = call.Env
		err := f(c, args, out)
		return out.Value, err
	}
}

// Returned implements execute.Database.
func (r *run) Returned(name string, err error) error {
	r.giveBack()
	if ended := r.tick(); ended != nil || err == nil {
		return ended
	}
	return named(name, err)
}

// liteFunction returns a function or a binary operator of SQLite, which it calls through a
// statement such as SELECT f(?, json(?)). The text of that statement depends on which arguments are
// JSON, so it is rebuilt when that changes from one call to the next.
func (r *run) liteFunction(name string) types.Scalar {
	var text string
	var marks []bool
	return func(_ *types.Call, args []types.Value) (none types.Value, _ error) {
		if text == "" || !slices.EqualFunc(args, marks,
			func(v types.Value, mark bool) bool { return isJSON(v) == mark }) {
			text, marks = liteCall(name, args)
		}
		rows, err := r.conn.query(text, args)
		if err != nil {
			return none, err
		}
		defer rows.Close()
		if _, err := rows.Next(); err != nil {
			return none, err
		}
		return rows.Cell(0)
	}
}

func isJSON(v types.Value) bool { return v.Class == types.String && v.Int == types.JSONText }

// liteCall returns the statement for a call, and which arguments it takes as JSON.
func liteCall(name string, args []types.Value) (text string, marks []bool) {
	params := slices.Repeat([]string{"?"}, len(args))
	for i, v := range args {
		marks = append(marks, isJSON(v))
		if marks[i] {
			params[i] = "json(?)"
		}
	}
	// A name that does not begin with a letter is an operator.
	if name[0] < 'a' || name[0] > 'z' {
		return "SELECT " + strings.Join(params, name), marks
	}
	return "SELECT " + name + "(" + strings.Join(params, ", ") + ")", marks
}

// workBytes returns the memory of which the operators of a statement get their shares.
func (r *run) workBytes() int64 { return cmp.Or(r.limits.BytesMax, r.options.statementBytes()) }

// Vector implements execute.Database. It takes a free slot of the statement's lane for each worker
// after the first, and does not wait for any. release frees those slots.
func (r *run) Vector(workers int) (_ *vector.Host, release func()) {
	h := &vector.Host{
		Context: r.ctx, Env: r.env, Params: r.params, Native: r.sharedNative, Memory: r.memory,
		BytesMax: r.workBytes() / 4 * 3, Workers: 1,
	}
	// The workers share the statement's clock, which stores its time at the first use.
	locked := func(clock func() time.Time) func() time.Time {
		return func() time.Time {
			r.native.Lock()
			defer r.native.Unlock()
			return clock()
		}
	}
	h.Env.Now, h.Env.StatementTime = locked(r.env.Now), locked(r.env.StatementTime)
	for h.Workers < workers && r.turn.tryEnter() {
		h.Workers++
	}
	return h, func() {
		for range h.Workers - 1 {
			r.turn.leave()
		}
	}
}

// sharedNative is Native for one of several goroutines. It serializes the calls of functions that
// change the run. These are all functions of SQLite, which share one connection, and index_at,
// account_kind and account_tags. The other Go functions that package vector calls need no lock.
func (r *run) sharedNative(name string) types.Scalar {
	f := r.Native(name)
	if scalars[name] != nil && name != "index_at" && !strings.HasPrefix(name, "account_") {
		return f
	}
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		r.native.Lock()
		defer r.native.Unlock()
		return f(c, args)
	}
}
