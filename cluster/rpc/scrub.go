package rpc

import (
	"fmt"

	"juno"
	"juno/internal/sys/optional"
)

// Scrub asks the node to reread its files now. It has no body. The answer is Facts with the one
// fact "scrubs": the pass is complete when the node's report counts that many.
type Scrub struct{}

func (*Scrub) requestKind() RequestKind { return KindScrub }

func (*Scrub) appendTo(b []byte) []byte { return b }

func (h *requestHandler) scrub() error {
	l, ok := h.server.cfg.Ledger.(optional.ScrubbedLedger)
	if !ok {
		return fmt.Errorf("%w: scrubbing", ErrUnsupported)
	}
	scrubs, err := l.StartScrub(h.ctx)
	if err != nil {
		return err
	}
	return h.send(&Facts{[]juno.Fact{juno.IntegerFact("scrubs", int64(scrubs))}})
}
