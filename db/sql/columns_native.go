package sql

import (
	"strings"
	"sync"
	"time"

	"juno/db/internal/vector"
	"juno/internal/sql/emit"
	"juno/internal/sql/types"

	lite "modernc.org/sqlite/lib"
)

// nativeCalls lets the workers of a fragment call SQLite's functions, one at a time, on the
// connection of their statement, which is idle or waits for a row meanwhile.
type nativeCalls struct {
	mu   sync.Mutex
	conn *conn
}

// locked returns a clock of the statement that several workers may read.
func (n *nativeCalls) locked(clock func() time.Time) func() time.Time {
	return func() time.Time {
		n.mu.Lock()
		defer n.mu.Unlock()
		return clock()
	}
}

// function implements vector.Host.Native.
func (n *nativeCalls) function(name string, args int) types.Scalar {
	if op, ok := likeOperators[name]; ok && args == 2 {
		return op.scalar(&run{ctx: n.conn.run.ctx})
	}
	switch {
	case name == vector.Hint:
		return func(*types.Call, []types.Value) (types.Value, error) {
			return types.Boolean(true), nil
		}
	case name == "regexp" && args == 2:
		return regexpScalar()
	}
	text := emit.NativeQuery(name, args)
	return func(_ *types.Call, args []types.Value) (types.Value, error) {
		n.mu.Lock()
		defer n.mu.Unlock()
		return n.conn.selectValue(text, args)
	}
}

// selectValue runs a statement that returns one value.
func (c *conn) selectValue(text string, args []types.Value) (v types.Value, _ error) {
	// The program may be running, and must not be evicted.
	c.prepared.get(preparedKey{c.run.plan.program.Text, c.magnitude()})
	p, _, err := c.prepare(text)
	if err != nil {
		return v, err
	}
	defer c.reset(p)
	for i := range args {
		if err := c.bindTyped(p, int32(i+1), &args[i]); err != nil {
			return v, err
		}
	}
	if _, err := c.step(p); err != nil {
		return v, err
	}
	if !readValue(c.tls, lite.Xsqlite3_column_value(c.tls, p.handle, 0), &v) {
		return v, c.account.Refusal()
	}
	v.Text = strings.Clone(v.Text)
	return v, nil
}

// regexpScalar returns regexp as a function that needs no connection. It leaves long texts to
// regexpFunc, which can be interrupted.
func regexpScalar() types.Scalar {
	var p patterns
	charged := 0
	return func(c *types.Call, args []types.Value) (none types.Value, _ error) {
		pattern, text := &args[0], &args[1]
		if text.IsNull() || pattern.IsNull() {
			return none, nil
		}
		if p.expression == nil || p.expression.String() != pattern.Text {
			n := expressionBytes(pattern.Text)
			if err := c.Keep(n - charged); err != nil {
				return none, err
			}
			charged = n
			if err := p.compile(strings.Clone(pattern.Text)); err != nil {
				return none, err
			}
		}
		steps := len(text.Text) * p.instructions
		if text.Class != types.String || pattern.Class != types.String || steps > 16*stepsPerLook {
			return none, errNoColumns
		}
		return types.Boolean(p.matches(text.Text)), c.Work(steps)
	}
}

// likeOperator is LIKE or ILIKE, or without want their negation.
type likeOperator struct {
	folding folding
	want    bool
}

var likeOperators = map[string]likeOperator{
	"is_like": {foldASCII, true}, "is_not_like": {foldASCII, false},
	"is_ilike": {foldUnicode, true}, "is_not_ilike": {foldUnicode, false},
}

// scalar returns the operator as a function that needs no connection.
func (op likeOperator) scalar(r *run) types.Scalar {
	var w *wildcards
	charged := 0
	return func(c *types.Call, args []types.Value) (none types.Value, _ error) {
		text, pattern := &args[0], &args[1]
		if text.IsNull() || pattern.IsNull() {
			return none, nil
		}
		if text.Class != types.String || pattern.Class != types.String {
			return none, errNoColumns
		}
		if w == nil || w.pattern != pattern.Text {
			n := wildcardBytes(pattern.Text, op.folding)
			if err := c.Keep(n - charged); err != nil {
				return none, err
			}
			w, charged = &wildcards{pattern: strings.Clone(pattern.Text), folding: op.folding}, n
			if err := w.compile(r); err != nil {
				return none, err
			}
		}
		matches, err := w.match(r, text.Text)
		return types.Boolean(matches == op.want), err
	}
}
