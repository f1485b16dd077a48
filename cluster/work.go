package cluster

import (
	"sync/atomic"

	"juno"
)

// work counts what a node has done since it started, for its status. juno.WorkReport describes the
// counters.
type work struct {
	syncs, messages, syncReplies, signed, verified atomic.Uint64
}

func (w *work) report() juno.WorkReport {
	return juno.WorkReport{
		Syncs: w.syncs.Load(), Messages: w.messages.Load(), SyncReplies: w.syncReplies.Load(),
		Signed: w.signed.Load(), Verified: w.verified.Load(),
	}
}
