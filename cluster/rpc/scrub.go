package rpc

import "juno"

// Scrub asks the node to read all its files now and check them for damage, which is called a scrub.
// It has no body. The response comes at once, and is Facts with the single fact "scrubs". The scrub
// is complete when the node's status reports that many scrubs.
type Scrub struct{}

func (*Scrub) requestKind() RequestKind { return KindScrub }

func (*Scrub) appendTo(b []byte) []byte { return b }

func (h *requestHandler) scrub() error {
	scrubs, err := h.server.cfg.Ledger.StartScrub(h.ctx)
	if err != nil {
		return err
	}
	return h.send(&Facts{[]juno.Fact{juno.IntegerFact("scrubs", int64(scrubs))}})
}
