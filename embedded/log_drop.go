package embedded

import (
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/snapshot"
	"juno/wal"
)

// Certified implements cluster.Log.
func (l *clusterLog) Certified(index juno.Index) error {
	l.certified = index
	return l.drop()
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
	proof, _ := l.newestHistory(juno.RecordProof)
	return max(proof.Index, l.Start().Index)
}

// drop drops the entries that nobody needs here and that are not to be kept.
func (l *clusterLog) drop() error {
	index := l.deletable(l.certified)
	if index <= max(l.dropped, l.Start().Index+db.LogBehind) {
		return nil
	}
	// The log must not be the only one to know of an epoch that it drops.
	if err := l.noteEpochs(); err != nil {
		return err
	}
	// The snapshot may still be on its way to the disk. Without one after the start of the log,
	// neither the state could be computed again nor the directory be verified.
	all, err := snapshot.List(l.dir.SnapshotsPath(), nil)
	if err != nil {
		return err
	}
	held := juno.Index(0)
	for _, s := range all {
		if s.Err == nil {
			held = s.Index
		}
	}
	if index = min(index, held); index <= db.LogBehind {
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

// archived returns the last entry up to which an archive was found to have everything that the log
// holds; 0 if nothing proves that. What says so is a file that anything may have happened to: it
// counts only for the very entry that the log has at that index.
func (l *clusterLog) archived() juno.Index {
	found, err := l.dir.Archived()
	if err != nil {
		l.warn(fmt.Sprintf("%v; until then no entry is dropped", err))
		return 0
	}
	if found.To.Index == 0 || found.After > l.Start().Index {
		return 0 // nothing is archived yet, or the archive begins later than the log
	}
	here, err := l.wal().Pos(found.To.Index)
	switch {
	case errors.Is(err, wal.ErrOutOfRange):
		return 0 // dropped before, or not here yet
	case err != nil:
		l.readFailed(err)
		return 0
	case here != found.To:
		l.warn(fmt.Sprintf("the archive has another history than this ledger: entry %d is %s "+
			"there, and %s here; no entry is dropped", here.Index, found.To.Hash, here.Hash))
		return 0
	}
	return here.Index
}
