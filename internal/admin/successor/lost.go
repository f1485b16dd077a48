package successor

import (
	"context"

	"juno"
	"juno/snapshot/relay"
)

// Loss is a range of certified entries of a predecessor that its successor lacks. From is 0 if
// there are none.
type Loss struct {
	// HasHead says that the source's entries include the head of the recovery. Otherwise only the
	// terms of its entries tell which were kept, and that is uncertain: if all nodes were rolled
	// back, they may use a term a second time.
	HasHead bool
	// From and To are the first and the last lost entry.
	From, To juno.Index
	// Time is the time of the last lost entry, or 0 if only the source's snapshot includes it.
	Time juno.Millis
}

// Lost returns the entries that a source of the predecessor has certified, and that a recovery
// has not kept. These are the entries after the recovery's head, and the entries of a later
// term, which has abandoned a head that was only prepared. Entries whose loss does not matter
// (see changes) neither begin nor end the range.
func (s *Source) Lost(ctx context.Context, r *juno.Recovery) (loss Loss, err error) {
	err = s.history.ReadOwn(ctx, relay.Trace(func(at juno.Pos, e *juno.Entry) {
		if e == nil {
			return
		}
		loss.HasHead = loss.HasHead || r.Change.Head == at
		kept := e.Index <= r.Change.Head.Index && e.Term <= r.Term
		if e.Index <= s.Pos.Index && !kept && changes(e) {
			if loss.From == 0 {
				loss.From = e.Index
			}
			loss.To, loss.Time = e.Index, e.Time
		}
	}))
	// The source begins with a snapshot that includes lost entries, which the read did not show.
	if s.Start > r.Change.Head.Index { // its state holds the first of them
		loss.From, loss.To = r.Change.Head.Index+1, max(loss.To, s.Start)
	}
	return loss, err
}

// changes reports whether the loss of an entry matters. It does not for a term start or a permanent
// halt, which nodes add when they return and are fenced. A noop matters, because it is written only
// to settle pending entries. If a term start has settled pending entries, the successor's own first
// entries settle them again.
func changes(e *juno.Entry) bool {
	if e.Type == juno.EntryMode {
		m, err := juno.ParseModeChange(e.Payload)
		return err != nil || m.Nonce != juno.FinalNonce
	}
	return e.Type != juno.EntryTermStart
}
