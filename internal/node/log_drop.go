package node

import (
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/directory/interim"
	"juno/internal/recovery/salvage"
)

// Certified implements cluster.Log. The node no longer needs the entries up to index, so they are
// dropped as far as log_kept allows.
func (l *clusterLog) Certified(index juno.Index) error {
	l.certified.Store(uint64(index))
	return l.drop()
}

// openStateFreeingSpace calls openState. If that fails because the disk is full, it drops the
// entries that log_kept allows it to drop, and tries once more, unless the ledger is read-only or
// log_kept is "all".
func (l *Ledger) openStateFreeingSpace() error {
	err := l.openState()
	if !errors.Is(err, db.ErrFull) || l.readOnly || l.settings.LogKept == datadir.KeepAll {
		return err
	}
	if failure := l.log.wal().Mend(); failure != nil {
		return errors.Join(err, failure)
	}
	l.log.consultArchive(l.derived.ctx)
	// The state is not open, but it is known to be durable at each of its checkpoints.
	l.dropAtStart(l.log.wal().LastIndex())
	return l.openState()
}

// dropAtStart drops the entries that the last run could have dropped: the ones before the
// second-newest certified checkpoint (docs/internals/SPECIFICATION.md, Y4). It keeps the entries
// after the index executed, which the state still needs. It drops nothing from a damaged log. A
// failure is only a warning, because it merely keeps the entries.
func (l *Ledger) dropAtStart(executed juno.Index) {
	if l.settings.LogKept == datadir.KeepAll || len(l.log.wal().Damage()) > 0 {
		return
	}
	newest, found := l.log.newestBefore(juno.RecordCheckpoint, 0)
	if !found {
		return
	}
	before, _ := l.log.newestBefore(juno.RecordCheckpoint, newest.Index)
	needless := min(before.Index, executed)
	// The log drops only entries that it knows to be committed, and forgets that when it is closed.
	l.log.Committed(needless)
	if err := l.log.Certified(needless); err != nil {
		l.warn(fmt.Sprintf("drop entries (log_kept = %s): %v", l.settings.LogKept, err))
	}
}

// Idle implements cluster.Log. It tries to drop entries again, because the archive may have got
// further since the last checkpoint. It then records how far the log is synced.
func (l *clusterLog) Idle() error {
	if l.settings.LogKept == datadir.KeepUnarchived {
		if err := l.drop(); err != nil {
			return err
		}
	}
	return l.wal().MarkDurable()
}

// deletable returns the last entry that the setting log_kept allows to be deleted, or 0 for none.
// The result is at most needless, the last entry that the node does not need. Retention, state
// transfer and Reset all ask it before they delete entries.
func (l *clusterLog) deletable(needless juno.Index) juno.Index {
	switch kept := l.settings.LogKept; {
	case kept == datadir.KeepAll:
		return 0
	// The backfill of a restored ledger has yet to execute the log.
	case l.Start().Index == 0 && interim.IsSet(l.options.FS, l.dir.Path):
		return 0
	case kept == datadir.KeepUnarchived:
		// The archive has lost entries or was begun again, or the record of its contents is
		// damaged.
		if l.readBack.coverage.Last().Distrusted() {
			return 0
		}
		return min(needless, l.archived())
	}
	return needless
}

// mustRetain reports whether the log has entries that log_kept does not allow to be deleted.
func (l *clusterLog) mustRetain() bool {
	last := l.wal().LastIndex()
	if l.settings.LogKept == datadir.KeepUnarchived {
		// An archive takes only entries that a certificate covers.
		last = l.lastProven()
	}
	return last > max(l.deletable(last), l.Start().Index)
}

// lastProven returns the newest entry that has a certificate in the log, or else the index before
// the log's first entry.
func (l *clusterLog) lastProven() juno.Index {
	proof, _ := l.newestBefore(juno.RecordProof, 0)
	return max(proof.Index, l.Start().Index)
}

// drop deletes the segments whose entries the node does not need and log_kept does not protect. It
// keeps the last db.LogKeptMin of those entries, because opening a state reads them again.
func (l *clusterLog) drop() error {
	index := l.deletable(juno.Index(l.certified.Load()))
	if index <= max(l.dropped, l.Start().Index+db.LogKeptMin) {
		return nil
	}
	// The file of epochs must have every membership change before the log drops it.
	if err := l.noteEpochs(); err != nil {
		return err
	}
	// Drop only up to the newest proven snapshot on disk: the checkpoint's snapshot may not be
	// written yet. Without such a snapshot, the state could not be rebuilt, and the directory could
	// not be verified.
	all, err := salvage.Bases(l.dir, l.wal(), l.dir.SnapshotsPath(), nil)
	if err != nil {
		return err
	}
	held := juno.Index(0)
	for _, s := range all {
		if s.Err == nil && s.Proven {
			held = s.Index
		}
	}
	if index = min(index, held); index <= db.LogKeptMin {
		return nil
	}
	// The last db.LogKeptMin entries stay in the log, so they need no confirmation. A result of 0
	// means that nothing is confirmed yet.
	if index = l.confirmed(index-db.LogKeptMin) + db.LogKeptMin; index == db.LogKeptMin {
		return nil
	}
	// The snapshot and the file of epochs can be read even if the sync of their folder has failed.
	// Their names must be durable before the entries are deleted.
	for _, dir := range []string{l.dir.SnapshotsPath(), l.dir.Path} {
		if err := l.options.FS.SyncDir(dir); err != nil {
			return err
		}
	}
	l.anchor(index)
	if err := l.wal().Drop(index + 1 - db.LogKeptMin); err != nil {
		return err
	}
	l.dropped = index
	l.readBack.noteStateNeeded()
	return nil
}
