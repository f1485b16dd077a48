package rpc

import (
	"fmt"

	"juno"
	"juno/internal/sys/optional"
)

// Scrub asks the node to read and check its files now. It has no body. The response is Facts with
// the single fact "scrubs". The pass is complete when the node's status reports that many scrubs.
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
