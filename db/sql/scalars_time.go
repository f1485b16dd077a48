package sql

import (
	"cmp"
	"fmt"

	"juno"
	"juno/internal/sql/types"
)

// instant reads the i-th argument as a time, given as a text or as milliseconds since 1970. NULL
// gives the zero instant.
func (a arguments) instant(i int) (instant, error) {
	switch a[i].Class {
	case types.Null:
		return instant{}, nil
	case types.Integer:
		if n := a[i].Int; n >= 0 && n <= millisMax {
			return instant{at: juno.Millis(n)}, nil
		}
	case types.String:
		if t, ok := parseInstant(a.text(i)); ok {
			return t, nil
		}
	}
	return instant{}, fmt.Errorf("%.40q is not a time", a.text(i))
}

// now returns the time of the transaction.
func (r *run) now() juno.Millis { return cmp.Or(r.clock.Transaction, r.statementTime()) }

// statementTime returns the current time, which is never before the time of the newest entry that
// the statement sees. Nodes that share a statement must all give the same result, so they do not
// read their own clocks. Without the caller's clock, as in a query receipt, they use the time of
// that entry.
func (r *run) statementTime() juno.Millis {
	if r.timed == 0 {
		r.timed = max(r.present().Time, r.clock.Statement)
		if r.clock.Statement == 0 && !r.shared {
			r.timed = max(r.timed, r.options.Now())
		}
	}
	return r.timed
}

// indexAtFunc is index_at(time), the last entry committed at or before that time.
func indexAtFunc(c *caller, a arguments, o *result) error {
	t, err := a.instant(0)
	if err != nil {
		return err
	}
	if a[0].IsNull() {
		o.null()
		return nil
	}
	at, err := c.run.indexAt(t.at)
	if err == nil {
		o.index(at)
	}
	return err
}

// lastIndexFunc is last_index(), the head of the statement.
func lastIndexFunc(c *caller, _ arguments, o *result) error {
	o.integer(int64(c.run.head.Index))
	return nil
}

// batchEndFunc is batch_end(index), which the resolver puts around the value in as_of = value. It
// maps an index inside an atomic batch to the batch's end, since that is what the column as_of
// shows. A value that names no state is returned unchanged, for the scan to refuse.
func batchEndFunc(c *caller, a arguments, o *result) error {
	o.Value = a[0]
	if n := a[0].Int; a[0].Class == types.Integer && int64(c.run.low) <= n &&
		n < int64(c.run.head.Index) {
		end, err := c.run.heldIndex(n)
		o.integer(int64(end))
		return err
	}
	return nil
}
