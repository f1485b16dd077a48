package successor

import (
	"context"

	"juno"
	"juno/internal/storage/relay"
)

// Loss is a range of certified entries of a predecessor that its successor lacks. From is 0 if
// there are none.
type Loss struct {
	// HasHead says that the source goes through the head of the recovery. Otherwise only its terms
	// tell which entries were kept, and nodes that were all rolled back use a term twice.
	HasHead  bool
	From, To juno.Index
	Time     juno.Millis // of the last one
}

// Lost returns what a source of the predecessor has certified, and a recovery has not kept: the
// entries after its head, and those of a later term, which has abandoned a head that was only
// prepared.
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
	if s.Start > r.Change.Head.Index { // its state holds the first of them
		loss.From, loss.To = r.Change.Head.Index+1, max(loss.To, s.Start)
	}
	return loss, err
}

// changes reports whether somebody would miss an entry. Nodes that return and are fenced add only
// others. A noop is written only to settle pending entries; what a term-start has settled, the
// successor's own first entries settle again.
func changes(e *juno.Entry) bool {
	if e.Type == juno.EntryMode {
		m, err := juno.ParseModeChange(e.Payload)
		return err != nil || m.Nonce != juno.FinalNonce
	}
	return e.Type != juno.EntryTermStart
}
