package embedded

import (
	"fmt"
	"time"

	"juno"
	"juno/internal/storage/held"
)

const heldName = held.Name

// heldPosition returns the remembered position, or zero.
func (l *Ledger) heldPosition() juno.Pos { return held.Read(l.fsys, l.dir.Path, l.cluster) }

// A running ledger remembers its position after so many entries, or after so long, which bounds
// what a start after a crash verifies.
const heldEveryEntries, heldEvery = 64 << 10, time.Minute

// heldNote is when the position was last remembered.
type heldNote struct {
	index juno.Index
	time  time.Time
}

// advanceHeldPosition remembers the position if that is due. A failure only makes a start slower.
func (l *Ledger) advanceHeldPosition(n *heldNote, now time.Time) {
	applied := l.db().Applied()
	if applied < n.index+heldEveryEntries && (applied <= n.index || now.Sub(n.time) < heldEvery) {
		return
	}
	*n = heldNote{applied, now}
	if err := l.writeHeldPosition(); err != nil {
		l.warn(fmt.Sprintf("note the position of the log: %v", err))
	}
}

// writeHeldPosition remembers the newest durable position that the state was computed to.
func (l *Ledger) writeHeldPosition() error {
	log := l.log.wal()
	pos, err := log.Pos(min(l.db().Applied(), log.Durable().Index))
	if err != nil {
		return nil // the log is not open any more; the next start verifies all of it
	}
	return held.Write(l.fsys, l.dir.Path, l.cluster, pos)
}
