package node

import (
	"errors"

	"juno"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/walport"
	"juno/internal/recovery/logswap"
	"juno/wal"
)

// replace swaps the log for a new one that begins after start. The node does that when it takes a
// state from its peers.
//
// The new log begins with one batch. It has the old log's records of memberships, checkpoints,
// evidence and consensus state, and then the contents of first. That order lets the core's newest
// records replace the old ones, which refer to positions that the new log does not have.
func (l *clusterLog) replace(start juno.Pos, first *wal.Batch) error {
	// Stop if damage hides a membership change, because the new log must have them all.
	if _, err := l.epochs(); err != nil {
		return err
	}
	if proof, found := l.newestBefore(juno.RecordProof, 0); found {
		l.anchor(proof.Index)
	}
	if err := l.Sync(); err != nil {
		return err
	}
	if err := l.retainIfNeeded(); err != nil {
		return err
	}
	// The state is replaced next, and a start must complete that after a crash.
	if err := statecopy.SetNeeded(l.options.FS, l.dir.Path, false); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	kept, err := nodeRecords(l.log, juno.RecordEpoch, juno.RecordCheckpoint, juno.RecordEvidence)
	if err != nil {
		return err
	}
	first.Records = append(kept, first.Records...)
	// The new log is written and synced under another name, and then swapped in. After a crash,
	// openLog calls logswap.Finish.
	o := l.options
	path := o.Dir
	o.Dir, o.Held, o.Fenced = path+logswap.NextSuffix, juno.Pos{}, l.log.Fenced()
	if err := logswap.Finish(o.FS, path); err != nil {
		return err
	}
	next, err := wal.Create(o, start)
	if err != nil {
		return err
	}
	if err = walport.FenceBefore(next, l.dir.Genesis, first.Entries); err == nil {
		err = next.AppendSync(first)
	}
	if err := errors.Join(err, next.Close(), l.log.Close()); err != nil {
		return err
	}
	if err := logswap.Swap(o.FS, path); err != nil {
		return err
	}
	o.Dir = path
	if l.log, err = wal.Open(o); err != nil {
		return err
	}
	return logswap.Finish(o.FS, path)
}

// nodeRecords returns the newest of each of the core's state records, followed by all history
// records of the given kinds.
func nodeRecords(log *wal.Log, kinds ...juno.RecordKind) ([]juno.Record, error) {
	var carried []juno.Record
	for _, k := range []juno.RecordKind{
		juno.RecordHardState, juno.RecordAccepted,
		juno.RecordHighQC, juno.RecordHeaders,
	} {
		if r, ok := log.Newest(k); ok {
			carried = append(carried, r)
		}
	}
	all, err := walport.Collect(log, 0, 0, kinds...)
	return append(carried, all...), err
}
