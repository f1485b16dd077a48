package embedded

import (
	"juno"
)

// backfillLog is the log of the state that is being rebuilt. Until that serves, it begins with the
// genesis and waits for the archive.
type backfillLog struct{ history }

// Start implements db.Log.
func (l *backfillLog) Start() juno.Pos {
	if l.serving.Load() {
		return l.Log.Start()
	}
	return juno.Pos{Hash: l.ledger.dir.Genesis.Origin()}
}
