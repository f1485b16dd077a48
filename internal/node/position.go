package node

import (
	"fmt"
	"time"

	"juno"
	"juno/internal/directory/held"
)

// heldName is the file that remembers a verified position of the log; see package held. A start
// verifies only the entries after it, and refuses a log that lacks it.
const heldName = held.Name

// heldPosition returns the position in the file "held", or zero.
func (l *Ledger) heldPosition() juno.Pos { return held.Read(l.fsys, l.dir.Path, l.cluster) }

// A running ledger updates the file after heldEveryEntries new entries, or after heldEvery if there
// are any. That limits how much a start after a crash has to verify.
const heldEveryEntries, heldEvery = 64 << 10, time.Minute

// heldNote is the index and the time of the last update of the file.
type heldNote struct {
	index juno.Index
	time  time.Time
}

// advanceHeldPosition updates the file if that is due. A failure is only a warning, because it
// merely makes the next start slower.
func (l *Ledger) advanceHeldPosition(n *heldNote, now time.Time) {
	applied := l.db().Applied()
	dueByCount := applied >= n.index+heldEveryEntries
	dueByTime := applied > n.index && now.Sub(n.time) >= heldEvery
	if !dueByCount && !dueByTime {
		return
	}
	*n = heldNote{applied, now}
	if err := l.writeHeldPosition(); err != nil {
		l.warn(fmt.Sprintf("note the position of the log: %v", err))
	}
}

// writeHeldPosition writes the newest position that is both executed and durable to the file.
func (l *Ledger) writeHeldPosition() error {
	log := l.log.wal()
	pos, err := log.Pos(min(l.db().Applied(), log.Durable().Index))
	if err != nil {
		// The position cannot be read, for example because the log is closed. The file stays as it
		// is, so the next start verifies more.
		return nil
	}
	return held.Write(l.fsys, l.dir.Path, l.cluster, pos)
}
