package embedded

import (
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/recovery/salvage"
)

// Certified implements cluster.Log.
func (l *clusterLog) Certified(index juno.Index) error {
	l.certified.Store(uint64(index))
	return l.drop()
}

// openStateMakingRoom is openState, which drops entries first if a full disk prevents it.
func (l *Ledger) openStateMakingRoom() error {
	err := l.openState()
	if !errors.Is(err, db.ErrFull) || l.readOnly || l.settings.LogKept == datadir.KeepAll {
		return err
	}
	if failure := l.log.wal().Mend(); failure != nil {
		return errors.Join(err, failure)
	}
	l.log.consultArchive(l.derived.ctx)
	l.dropAtStart(l.log.wal().LastIndex()) // a state is durable at each of its checkpoints
	return l.openState()
}

// dropAtStart drops what the last run could have dropped: the entries before the second-newest
// certified checkpoint, as far as they are executed. A failure only keeps them.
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
	l.log.Committed(needless)
	if err := l.log.Certified(needless); err != nil {
		l.warn(fmt.Sprintf("drop entries (log_kept = %s): %v", l.settings.LogKept, err))
	}
}

// Idle implements cluster.Log. An archive may have got further since the last checkpoint.
func (l *clusterLog) Idle() error {
	if l.settings.LogKept == datadir.KeepUnarchived {
		if err := l.drop(); err != nil {
			return err
		}
	}
	return l.wal().MarkDurable()
}

// deletable returns the last entry that may be deleted, of those up to one that the node does not
// need; 0 for none. Retention, state transfer and Reset delete no entry without asking it.
func (l *clusterLog) deletable(needless juno.Index) juno.Index {
	switch l.settings.LogKept {
	case datadir.KeepAll:
		return 0
	case datadir.KeepUnarchived:
		if l.readBack.coverage.Last().Distrusted() {
			return 0
		}
		return min(needless, l.archived())
	}
	return needless
}

// mustRetain reports whether the log has entries that may not be deleted with it.
func (l *clusterLog) mustRetain() bool {
	last := l.wal().LastIndex()
	if l.settings.LogKept == datadir.KeepUnarchived {
		last = l.lastProven() // an archive takes no others
	}
	return last > max(l.deletable(last), l.Start().Index)
}

// lastProven returns the newest entry that has a certificate in the log, or else the log's start.
func (l *clusterLog) lastProven() juno.Index {
	proof, _ := l.newestBefore(juno.RecordProof, 0)
	return max(proof.Index, l.Start().Index)
}

// drop drops the entries that nobody needs here and that are not to be kept.
func (l *clusterLog) drop() error {
	index := l.deletable(juno.Index(l.certified.Load()))
	if index <= max(l.dropped, l.Start().Index+db.LogBehind) {
		return nil
	}
	// The log must not be the only one to know of an epoch that it drops.
	if err := l.noteEpochs(); err != nil {
		return err
	}
	// The snapshot may still be on its way to the disk. Without a proven one in the log,
	// neither the state could be computed again nor the directory be verified.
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
	if index = min(index, held); index <= db.LogBehind {
		return nil
	}
	if index = l.confirmed(index-db.LogBehind) + db.LogBehind; index == db.LogBehind {
		return nil
	}
	// The snapshot and the epochs can be read even if the sync of their names has failed.
	for _, dir := range []string{l.dir.SnapshotsPath(), l.dir.Path} {
		if err := l.options.FS.SyncDir(dir); err != nil {
			return err
		}
	}
	l.anchor(index)
	if err := l.wal().Drop(index + 1 - db.LogBehind); err != nil {
		return err
	}
	l.dropped = index
	return nil
}
