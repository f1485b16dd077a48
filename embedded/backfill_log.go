package embedded

import (
	"context"
	"iter"
	"sync/atomic"

	"juno"
	"juno/db"
	"juno/internal/sys/optional"
)

// backfillLog is the log of the state that is being rebuilt. Until that serves, it begins with the
// genesis and waits for the archive.
type backfillLog struct {
	atomic.Pointer[history]
	serving atomic.Bool
}

var (
	_ db.Log               = (*backfillLog)(nil)
	_ optional.ArchivedLog = (*backfillLog)(nil)
)

func (l *Ledger) newBackfillLog(ctx context.Context) *backfillLog {
	log := &backfillLog{}
	log.Store(new(l.history(ctx)))
	return log
}

// serve makes it the log of a state that answers queries.
func (l *backfillLog) serve() {
	l.Store(new(l.Load().impatient()))
	l.serving.Store(true)
}

// Start implements db.Log.
func (l *backfillLog) Start() juno.Pos {
	h := l.Load()
	if l.serving.Load() {
		return h.Start()
	}
	return juno.Pos{Hash: h.ledger.dir.Genesis.Origin()}
}

// Archived implements optional.ArchivedLog.
func (*backfillLog) Archived() bool { return true }

// LastIndex implements db.Log.
func (l *backfillLog) LastIndex() juno.Index { return l.Load().LastIndex() }

// Entry implements db.Log.
func (l *backfillLog) Entry(index juno.Index) (juno.Entry, error) { return l.Load().Entry(index) }

// Pos implements db.Log.
func (l *backfillLog) Pos(index juno.Index) (juno.Pos, error) { return l.Load().Pos(index) }

// Entries implements db.Log.
func (l *backfillLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return l.Load().Entries(from, to)
}

// Chain implements db.Log.
func (l *backfillLog) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	return l.Load().Chain(from, to)
}

// Certificates implements db.Log.
func (l *backfillLog) Certificates(from, to juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return l.Load().Certificates(from, to)
}

// Epochs implements db.Log.
func (l *backfillLog) Epochs() ([]juno.EpochChange, error) { return l.Load().Epochs() }
