package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/loss"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/internal/recovery/repair"
	"juno/internal/recovery/salvage"
	"juno/wal"
)

// The consensus core repairs all damage that the log lists, whichever reader has found it: see X1
// to X5 in docs/internals/SPECIFICATION.md. On other engines the log is repaired only from sources,
// which are the archive and the copies in Options.RepairFrom (package repair).

// Gaps implements cluster.Log.
func (l *clusterLog) Gaps() []loss.Gap { return walport.Gaps(l.wal()) }

// Offer implements cluster.Log.
func (l *clusterLog) Offer(p loss.Patch) ([]juno.NodeID, error) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return walport.Offer(l.log, p)
}

// Repair implements cluster.Log. Unlike wal.Log.Repair alone, it never gives up an epoch
// record.
func (l *clusterLog) Repair(keep []juno.Record) error {
	ends, err := l.epochs()
	if err != nil {
		return err
	}
	l.mu.RLock()
	defer l.mu.RUnlock()
	repaired, err := l.log.Repair(slices.Concat(keep, epochRecords(ends))...)
	for _, d := range repaired {
		l.damage.noteRepair("", fmt.Sprintf("repaired the log: %s", d))
	}
	return err
}

// hidesEpochs reports whether a gap in the log may have contained epoch records.
func hidesEpochs(g loss.Gap) bool { return g.Kind == juno.RecordEpoch }

// offerEpochs offers the changes in the file of epochs to the log, as replacements for damaged
// records.
func (l *clusterLog) offerEpochs() error {
	noted, err := l.dir.Epochs()
	if err != nil || len(noted) == 0 {
		return err
	}
	_, err = walport.Offer(l.wal(), loss.Patch{Records: epochRecords(noted)})
	return err
}

func epochRecords(ends []juno.EpochChange) (all []juno.Record) {
	for _, e := range ends {
		all = append(all, salvage.RecordOf(&e))
	}
	return all
}

// readFailed handles the error of a read that the node has made. Juno's own core goes on without
// the data, so the error is only reported. Other engines cannot, so the node is stopped.
func (l *clusterLog) readFailed(err error) {
	switch text := err.Error(); {
	case !l.ownEngine:
		l.fatal(err)
	case errors.Is(err, wal.ErrCorrupt): // The log has reported it to logObserver.
	case l.lastFailure.Swap(text) != text:
		l.warn("read the log: " + text)
	}
}

// freshRepairWithin bounds the wait for entries that the node repairs from its memory.
const freshRepairWithin = 10 * time.Second

// repairedFresh handles the error of reading the entry at index. If the entry is damaged, and so
// recent that the node may still have it in memory, it waits for the node to repair it. It reports
// whether the entry can be read now. Execution reads such entries back from the log, and a failure
// there would stop the node.
func (l *Ledger) repairedFresh(err error, index juno.Index) bool {
	if !errors.Is(err, wal.ErrCorrupt) || !l.log.ownEngine {
		return false
	}
	select {
	case <-l.started:
	default:
		return false
	}
	if index < l.fresh.first || index+l.fresh.count < l.node.Status().Committed.Index {
		return false
	}
	ctx, cancel := context.WithTimeout(context.Background(), freshRepairWithin)
	defer cancel()
	return l.node.Watch(ctx, func(*cluster.Status) bool {
		log := l.log.wal()
		_, errPos := log.Pos(index)
		_, errEntry := log.Entry(index)
		return errPos == nil && errEntry == nil
	}) == nil
}

// fresh describes the committed entries that the node may have in memory: the newest count entries,
// but none before first, which is where the state was when the node started.
type fresh struct{ first, count juno.Index }

func (l *Ledger) newRepairer() *repair.Repairer {
	return &repair.Repairer{
		Dir: l.dir, Guard: l.guard, Warn: l.warn, Damaged: make(chan struct{}, 1),
		Log:    func() *wal.Log { return l.log.wal() },
		Commit: func() error { return l.log.Repair(nil) },
		Repaired: func(defect, result string) {
			l.damage.note("", defect)
			l.damage.noteRepair("", "repaired the log: "+defect+result)
		},
	}
}

// logObserver records the damage that the log finds, and wakes the repairer.
type logObserver struct{ *Ledger }

// Damaged implements wal.Options.Observer.
func (l logObserver) Damaged(d wal.Damage) {
	l.damage.note("", fmt.Sprintf("the log is damaged: %s", d))
	l.repairer.Wake()
}

// startRepaired calls start. As long as that fails because of damage in the log, it has the log
// repaired and tries again: first from the sources, and then by the other members (X3).
func (l *Ledger) startRepaired(o *Options) error {
	if err := l.checkTail(o); err != nil {
		return err
	}
	l.repairer.Peers = l.hasPeers(o)
	for {
		err := l.start(o)
		damage := l.log.wal().Damage()
		metDamage := errors.Is(err, wal.ErrCorrupt) || errors.Is(err, consensus.ErrDamaged)
		if len(damage) == 0 || !metDamage {
			return err
		}
		if !l.repairer.HasSources() && !l.repairer.Peers {
			return l.explainDamage(err, damage)
		}
		if failure := l.repairStart(o); failure != nil {
			return errors.Join(err, failure)
		}
		// If the sources have repaired anything, try again before asking the other members.
		if !slices.Equal(describeDamage(damage), describeDamage(l.log.wal().Damage())) {
			continue
		}
		err = l.explainDamage(err, damage)
		if !l.repairer.Peers {
			return err
		}
		l.warn(fmt.Sprintf("the start waits for a repair by the other nodes: %v", err))
		if failure := l.awaitRepair(o); failure != nil {
			return errors.Join(err, failure)
		}
	}
}

// explainDamage adds the damage, and the remedy, to the error of a start.
func (l *Ledger) explainDamage(err error, damage []wal.Damage) error {
	remedy := fmt.Sprintf("an archive, export or backup repairs it: juno scrub %s --from SOURCE",
		l.dir.Path)
	if !l.log.ownEngine {
		remedy += "; so do the setting archive, and juno-comet reset if other nodes vote"
	}
	damaged := joinDamage(describeDamage(damage))
	return &damageError{err, fmt.Sprintf("%v; damaged: %s; %s", err, damaged, remedy)}
}

// damageError is the error of a start that needs entries that the log has lost. It matches
// wal.ErrCorrupt, whichever part of the start has met the damage.
type damageError struct {
	cause error
	text  string
}

// Error implements error.
func (e *damageError) Error() string { return e.text }

// Unwrap returns the cause, and wal.ErrCorrupt.
func (e *damageError) Unwrap() []error { return []error{e.cause, wal.ErrCorrupt} }

// knownMembers returns the newest membership that the directory proves without its log. With an
// error, it returns the membership of the genesis.
func (l *Ledger) knownMembers() (*juno.EpochConfig, error) {
	m, err := l.dir.Memberships(l.cluster)
	if err != nil {
		return &l.dir.Genesis.Config, err
	}
	return m.Newest().Config(), nil
}

// hasPeers reports whether the node can ask others for entries.
func (l *Ledger) hasPeers(o *Options) bool {
	if o.Transport == nil || l.readOnly || l.settings.Engine != datadir.OwnEngine {
		return false
	}
	// startNode reports the error.
	config, _ := l.knownMembers()
	return slices.ContainsFunc(slices.Concat(config.Voters, config.Observers),
		func(m juno.Member) bool { return m.ID != l.id })
}

// checkTail refuses a log that may have lost its last entries, unless other voters can supply them
// (X5). A node that went on without them could contradict what it has acknowledged.
func (l *Ledger) checkTail(o *Options) error {
	if !l.log.wal().TailLost() {
		return nil
	}
	config, _ := l.knownMembers()
	others := slices.ContainsFunc(config.Voters, func(m juno.Member) bool { return m.ID != l.id })
	if others && l.hasPeers(o) {
		return nil
	}
	err := fmt.Errorf("%w: %s may have lost entries after %d", wal.ErrCorrupt, l.dir.LogPath(),
		l.log.wal().LastIndex())
	// alone is the remedy for a node that is not one voter among several.
	alone := l.tailRemedy() + "put the log back from a copy"
	if damage := l.log.wal().Damage(); len(damage) > 0 {
		alone = cmp.Or(damage[0].Remedy(), "put the log back from a copy")
		// Sources can settle the end of a log only for the only voter.
		if l.isOnlyVoter() {
			err, alone = l.explainDamage(err, damage), "or "+alone
		} else {
			err = fmt.Errorf("%w; damaged: %s", err, joinDamage(describeDamage(damage)))
		}
	}
	return l.advise(err, alone)
}

// repairStart closes the state that a failed start has opened, and asks the sources for the damaged
// parts of the log.
func (l *Ledger) repairStart(o *Options) error {
	if v := l.view.Swap(nil); v != nil {
		if err := errors.Join(v.engine.Close(), v.state.Close()); err != nil {
			return err
		}
	}
	if err := l.log.wal().Mend(); err != nil {
		return err
	}
	return l.repairer.Fill(cmp.Or(o.Context, context.Background()))
}

// awaitRepair asks the other members for the damaged parts of the log, and returns when another
// start is worth trying.
func (l *Ledger) awaitRepair(o *Options) error {
	stored, err := l.log.Stored()
	if err != nil {
		return err
	}
	known, _ := l.knownMembers()
	return cluster.Repair(cmp.Or(o.Context, context.Background()), cluster.Config{
		ID: l.id, Key: l.key, Keys: l.nextKeys, Cluster: l.cluster, Limits: limits(o),
		Stored: stored, Log: l.log, Connect: o.Transport, Known: known, Clock: o.Clock,
		Rand: rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64())),
	}, l.warn)
}
