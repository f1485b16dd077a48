package compare

import (
	"bytes"
	"cmp"

	"juno"
	"juno/db/internal/history"
)

// comparedEntries is the number of log entries whose changes of balances are compared at a time. It
// bounds the number of segments of the history that are open at once.
const comparedEntries = 1 << 19

// balances compares the history of balances in a stored ledger with the replay's history, from the
// later of their bases on.
//
// Package history stores the changes of balances in segments, each for a range of log entries. The
// log does not determine where segments end, so their records cannot be compared directly. Instead,
// balances compares the state at that base and the changes after it. Then it lets the stored
// history check that its records encode exactly those changes.
func (c *comparison) balances(l Ledger) error {
	want, got := c.replay.Store().Balances, l.Store().Balances
	cut := max(l.Base(), c.replay.Base())
	if err := c.changes(want.State(nil, nil, cut), got.State(nil, nil, cut), cut); err != nil {
		return err
	}
	for from := cut + 1; from <= c.to; from += comparedEntries {
		upto := min(from+comparedEntries-1, c.to)
		if err := c.changes(want.Changes(from, upto), got.Changes(from, upto), cut); err != nil {
			return err
		}
	}
	return got.Check(c.ctx)
}

// changes compares two cursors, which yield changes in order of key and log index. The state at a
// base does not record when its balances changed, so all indexes up to cut count as equal.
func (c *comparison) changes(replayed, stored *history.Cursor, cut juno.Index) error {
	for ; ; c.items++ {
		want, errWant := replayed.Next()
		got, err := stored.Next()
		if err = cmp.Or(errWant, err); err != nil || want == nil && got == nil {
			return err
		}
		if c.items%entriesPerLook == 0 && c.ctx.Err() != nil {
			return c.ctx.Err()
		}
		order := 0
		if want != nil && got != nil {
			order = cmp.Or(bytes.Compare(want.Key, got.Key),
				cmp.Compare(max(want.Index, cut), max(got.Index, cut)))
		}
		switch {
		case got == nil || order < 0:
			return differs(want.Key, want.Index, want.Value, nil)
		case want == nil || order > 0:
			return differs(got.Key, got.Index, nil, got.Value)
		case !bytes.Equal(want.Value, got.Value):
			return differs(want.Key, want.Index, want.Value, got.Value)
		}
	}
}
