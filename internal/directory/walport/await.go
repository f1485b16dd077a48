package walport

import (
	"time"

	"juno"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// proofWithin is the time in which a running node writes the certificate of a new entry, with a
// margin.
const proofWithin = 1500 * time.Millisecond

// AwaitProof refreshes a read-only log until the entry that was last at the call has a certificate,
// or until that entry is proofWithin old. A running node writes the certificate shortly after the
// entry, and a copy of the ledger that is made in between would lack an acknowledged command. It
// returns the newest certified entry, or the start of the log. held is as in wal.Log.Refresh.
func AwaitProof(log *wal.Log, held juno.Pos) (proven juno.Index, err error) {
	last, began := log.LastIndex(), time.Now().UnixMilli()
	e, _ := log.Entry(last) // one that cannot be read has the time 0, and is not waited for
	deadline := time.UnixMilli(min(int64(e.Time), began)).Add(proofWithin)
	for {
		proof, _, err := Newest(log, juno.RecordProof, 0)
		proven = max(proof.Index, log.Start().Index)
		if err != nil || proven >= last || time.Now().After(deadline) {
			return proven, err
		}
		<-time.After(proofWithin / 30)
		if _, err := log.Refresh(held); err != nil {
			return proven, err
		}
	}
}

// OpenUnverified opens a log for reading without hashing the entries before its last segment. It
// passes the log's own last position as wal.Options.Held, since an earlier segment is verified only
// if it ends after that position.
func OpenUnverified(fsys vfs.FS, dir string, g *juno.Genesis) (*wal.Log, error) {
	r, err := wal.OpenReader(fsys, dir, g.ID())
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return wal.OpenReadOnly(Options(fsys, dir, g, r.Tip()))
}
