package node

import (
	"juno"
)

// backfillLog is the log as the state that is being rebuilt sees it. Until that state serves
// requests, the log appears to begin at the genesis, and a read waits for the archive as long as
// its context lasts.
type backfillLog struct{ history }

// Start implements db.Log. The genesis is the position with index 0, before the first entry.
func (l *backfillLog) Start() juno.Pos {
	if l.serving.Load() {
		return l.Log.Start()
	}
	return juno.Pos{Hash: l.ledger.dir.Genesis.Origin()}
}
