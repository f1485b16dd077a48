package client

import (
	"context"
	"errors"
	"time"

	"juno"
	"juno/internal/sql/restate"
	"juno/internal/sql/settings"
)

// withClock writes the time into a query that may read it, so that all nodes use the same one. It
// is that of ctx, or else this machine's. shift is as in settings.Fold.
func withClock(
	ctx context.Context, q juno.Query, how Consistency,
) (_ juno.Query, shift int, err error) {
	if !settings.MayReadClock(q) {
		return q, 0, nil
	}
	clock := settings.ClockFrom(ctx)
	if clock.Statement == 0 && (how != Local || q.At != 0) { // else one node reads its own clock
		clock.Statement = juno.Millis(time.Now().UnixMilli())
	}
	q.Text, shift, err = clock.Settings().Apply(q.Text)
	return q, shift, err
}

// queryAnyRelease is query, which words the statement anew for nodes that refuse its settings.
// Nothing is remembered of them: they are upgraded while the client runs.
func (c *Client) queryAnyRelease(
	ctx context.Context, q juno.Query, how Consistency,
) (*Rows, error) {
	rows, err := c.query(ctx, q, how)
	if _, start, _ := settings.Cut(q.Text); start == 0 {
		return rows, err
	}
	for node := restate.Current; restate.Refuser(err) > node; {
		node = restate.Refuser(err)
		older, refusal := restate.ForNode(q, node)
		if refusal != nil {
			return nil, refusal
		}
		rows, err = c.query(ctx, older, how)
		if e, ok := errors.AsType[*juno.QueryError](err); ok && restate.Refuser(e) <= node {
			return nil, &juno.QueryError{Message: e.Message, Hint: e.Hint, Code: e.Code, Offset: -1}
		}
	}
	return rows, err
}
