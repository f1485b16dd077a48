package transaction

import (
	"cmp"
	"context"
	"time"

	"juno"
	"juno/internal/query"
)

// clock decides the value of now() in a transaction.
type clock struct {
	began juno.Millis // when the transaction began, by this machine's clock
	seen  juno.Head   // the head that Snapshot read last
	now   juno.Millis // 0 until a statement asks
	// before is the entry that the transaction was reading when now was chosen. Its commit time is
	// earlier than now.
	before juno.Index
}

func wallClock() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }

// Timed returns the context for a query, with the time of the statement and, in a block, the time
// of the transaction. It returns ctx unchanged if the query needs neither. implicit says that the
// statement is part of a larger transaction although no block is open.
func (s *Session) Timed(
	ctx context.Context, of Traits, args []juno.Arg, implicit bool,
) context.Context {
	// Buffered writes show the time too.
	if !of.namesClock && !query.ArgsNameClock(args) && s.buffer.count == 0 {
		return ctx
	}
	c := query.Clock{Statement: wallClock()}
	if s.state != Idle || implicit {
		c.Transaction = s.transactionTime(ctx)
	}
	return query.WithClock(ctx, c)
}

// transactionTime returns the value of now(), which is normally when the transaction began. The
// leader's clock may be ahead of this one, so the time is raised beyond the commit times of the
// entries that the transaction sees when it first asks. Otherwise a condition such as committed_at
// < now() would drop those entries.
func (s *Session) transactionTime(ctx context.Context) juno.Millis {
	if s.now != 0 {
		return s.now
	}
	seen := s.seen
	if seen.Index == 0 || seen.Index < s.snapshot || s.triedAhead { // writes move the snapshot
		seen, _ = s.head(ctx) // if the ledger cannot be read, the query reports that
	}
	s.now, s.before = max(s.began, seen.Time+1, s.time), cmp.Or(s.snapshot, seen.Index)
	// The rows of the buffered writes show a commit time one millisecond before now(). That must be
	// in the same minute, hour and day.
	if s.now%juno.Millis(time.Minute.Milliseconds()) == 0 {
		s.now++
	}
	return s.now
}
