package client

import (
	"context"
	"time"

	"juno"
	"juno/internal/query"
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
