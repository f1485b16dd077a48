package embedded

import (
	"fmt"
	"path/filepath"
	"time"

	"juno"
	"juno/vfs"
)

// The file "held" remembers a position whose history was verified while the ledger was open, so
// that the next start need not verify the whole log before it: only what came after. It is a
// hint. Its bytes are version (1), cluster (32), position (40), SHA-256 of those under a tag (32);
// a file that is not exactly that is not there. The full check is juno verify.
const heldName = "held"

const (
	heldVersion = 1
	heldBytes   = 1 + juno.HashBytes + 8 + juno.HashBytes + juno.HashBytes
	heldTag     = "juno1/held"
)

// heldPosition returns the remembered position, or zero.
func (l *Ledger) heldPosition() juno.Pos {
	b, err := vfs.ReadFile(l.fsys, filepath.Join(l.dir.Path, heldName), heldBytes)
	body, ok := juno.CutSum(b, heldTag)
	if err != nil || !ok {
		return juno.Pos{}
	}
	d := juno.NewDecoder(body)
	d.Version(heldVersion, "held position")
	cluster, pos := d.Hash(), d.Pos()
	if d.Done() != nil || cluster != l.cluster {
		return juno.Pos{}
	}
	return pos
}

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
	b := append([]byte{heldVersion}, l.cluster[:]...)
	b = juno.AppendSum(juno.AppendPos(b, pos), heldTag)
	return vfs.WriteFile(l.fsys, filepath.Join(l.dir.Path, heldName), b)
}
