package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/recovery/salvage"
)

// Epochs returns the proofs of the membership changes that ended epoch from and all later epochs,
// in order.
func (l *Ledger) Epochs(from uint32) ([]juno.EpochChange, error) {
	all, err := l.log.epochs()
	if err != nil {
		return nil, err
	}
	// The genesis of a recovered ledger has the changes of its predecessors.
	if len(l.dir.Genesis.Recoveries) > 0 {
		all = l.dir.Genesis.Epochs(all)
	}
	// A change is certified in the epoch that it ends. The file of epochs may lack the first ones,
	// so the position in the slice does not tell the epoch.
	for len(all) > 0 && all[0].Certificate.Term.Epoch() < from {
		all = all[1:]
	}
	return all, nil
}

// epochs returns the changes that ended all epochs. If one was lost to damage in the log and is not
// in the file of epochs either, it returns the changes before that one, and consensus.ErrDamaged.
func (l *clusterLog) epochs() ([]juno.EpochChange, error) {
	// The hard state shows which epoch the node has entered, and so how many changes there must be.
	entered := uint32(0)
	if r, ok := l.wal().Newest(juno.RecordHardState); ok {
		hard, _ := consensus.ParseHardState(r.Bytes) // the core reports a bad one
		entered = hard.Term.Epoch()
	}
	all, err := l.readEpochs()
	if err != nil || !slices.ContainsFunc(l.Gaps(), hidesEpochs) {
		return all, err
	}
	// Damage may hide epoch records. Offer the log the file's copies, and then count how many
	// changes follow each other from epoch 0 on.
	if err := l.offerEpochs(); err != nil {
		return nil, err
	}
	if all, err = l.readEpochs(); err != nil {
		return nil, err
	}
	n := uint32(0)
	for int(n) < len(all) && all[n].Certificate.Term.Epoch() == n {
		n++
	}
	if int(n) < len(all) || n < entered {
		return all[:n], fmt.Errorf("the end of epoch %d: %w", n, consensus.ErrDamaged)
	}
	return all, nil
}

// readEpochs returns the membership changes that the log has dropped, from the file of epochs,
// followed by the changes in the log. It takes from the file only the changes up to the start of
// the log, and before the log's own first change. The file may have later ones, and may even be
// ahead of this log if it was copied from another node.
func (l *clusterLog) readEpochs() ([]juno.EpochChange, error) {
	all, err := salvage.LoggedEpochs(l.wal())
	start := l.wal().Start().Index
	if err != nil || start == 0 {
		return all, err
	}
	dropped, err := l.dir.Epochs()
	if err != nil {
		return nil, err
	}
	for i := range dropped {
		at := dropped[i].Entry.Index
		if at > start || len(all) > 0 && at >= all[0].Entry.Index {
			return append(dropped[:i:i], all...), nil
		}
	}
	return append(dropped, all...), nil
}

// noteEpochs brings the file of epochs up to date with the log.
func (l *clusterLog) noteEpochs() error {
	l.noting.Lock()
	defer l.noting.Unlock()
	all, err := l.epochs()
	if err != nil || len(all) == l.noted {
		return err
	}
	if err = l.dir.NoteEpochs(all); err == nil {
		l.noted = len(all)
	}
	return err
}

// entered is called when the node has started, and whenever a new membership comes into force. It
// updates the directory's files in the background.
func (l *Ledger) entered() {
	// The update may wait long for a quorum, so the job only starts a goroutine for it.
	l.snapshots.put(func(ctx context.Context) {
		l.snapshots.beside.Go(func() {
			err := l.updateMembershipFiles(ctx)
			if err != nil && ctx.Err() == nil && !errors.Is(err, cluster.ErrStopped) {
				l.warn(fmt.Sprintf("note the membership: %v", err))
			}
		})
	})
}

// updateMembershipFiles updates the two files that depend on the membership. It writes the file of
// epochs at once, and replaces the node's key file only when a quorum knows of the membership.
func (l *Ledger) updateMembershipFiles(ctx context.Context) error {
	if err := errors.Join(l.node.Flush(ctx), l.log.noteEpochs()); err != nil {
		return err
	}
	if err := l.node.Watch(ctx, hasCommittedInEpoch); err != nil {
		return err
	}
	return l.adoptNodeKey()
}
