package client

import (
	"context"
	"errors"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/restate"
)

// addClock writes the time into a request that may read the clock, so that all nodes use the same
// time. It takes the time from ctx, or else from this machine, except for a Local query without an
// index.
func addClock(ctx context.Context, q *query.Request, how Consistency) {
	clock := query.ClockFrom(ctx)
	// A statement that reads a transaction's uncommitted writes (Writes is set, but no Report of a
	// trial) needs the transaction's time even if its text names no clock.
	datesWrites := q.Writes != nil && q.Report == nil && clock.Transaction != 0
	if !datesWrites && !query.MayReadClock(q.Query) {
		return
	}
	if clock.Statement == 0 && (how != Local || q.At != 0) { // else one node reads its own clock
		clock.Statement = juno.Millis(time.Now().UnixMilli())
	}
	q.Default(clock.Settings())
}

// queryAnyRelease is like query, but rewrites the statement for nodes of an older release that
// refuse its settings. It does not remember their release, because nodes can be upgraded while the
// client runs.
func (c *Client) queryAnyRelease(
	ctx context.Context, q query.Request, how Consistency,
) (*Rows, error) {
	rows, err := c.query(ctx, q, how)
	// Settings, such as the time zone, travel as a prefix of the statement. Without that prefix
	// there is nothing to rewrite.
	if q.Statement() == q.Text {
		return rows, err
	}
	// Each refusal shows how old the node is. A higher restate.Node is an older release, so the
	// loop ends at the oldest.
	for node := restate.Current; restate.Refuser(err) > node; {
		node = restate.Refuser(err)
		older, refusal := restate.ForNode(q, node)
		if refusal != nil {
			return nil, refusal
		}
		rows, err = c.query(ctx, older, how)
		// The offset refers to the rewritten text, which the caller has not seen, so leave it out.
		if e, ok := errors.AsType[*juno.QueryError](err); ok && restate.Refuser(e) <= node {
			return nil, &juno.QueryError{Message: e.Message, Hint: e.Hint, Code: e.Code, Offset: -1}
		}
	}
	return rows, err
}
