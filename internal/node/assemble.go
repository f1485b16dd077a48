package node

import (
	"context"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/archive/tier"
	"juno/internal/node/witness"
)

// assemble is the only function that makes a Ledger. It connects the parts that exist before
// anything is open, and changes no file. o must have its defaults.
//
// The log, the archive, the state and the node come later, and some of them can be replaced. So the
// parts get functions that return the current ones.
func assemble(dir *datadir.Directory, settings *datadir.Settings, o *Options) *Ledger {
	l := &Ledger{
		dir: dir, settings: *settings, cluster: dir.Genesis.ID(), warn: o.Warn, fsys: o.FS,
		segmentBytes: o.SegmentBytes, readOnly: o.ReadOnly,
		started: make(chan struct{}), defersDeadlines: o.DeferDeadlines, acceptsLoss: o.AcceptLoss,
		clients: make(map[string]*Client), undecided: make(map[string]*cluster.Ticket),
	}
	l.damage.prepare(o)
	l.derived.ctx, l.derived.cancel = context.WithCancel(context.Background())
	l.guard, l.coverage = l.newGuard(o.Lookup), l.newTracker()
	l.repairer = l.newRepairer()
	l.tail.prepare(o.intent)

	id := func() juno.NodeID { return l.id }
	node := func() Node { return l.node }
	log := func() *clusterLog { return l.log }
	l.check.checkNeeds = checkNeeds{
		dir: dir, fsys: l.fsys, cluster: l.cluster, warn: l.warn, fatal: l.fatal, spoil: o.spoil,
		started: l.started, watching: &l.watching, id: id, node: node, log: log, db: l.db,
		status: l.Status, membership: l.Membership, nodeKey: l.NodeKey, rejectState: l.rejectState,
	}
	l.backfill.backfillNeeds = backfillNeeds{
		dir: dir, fsys: l.fsys, settings: &l.settings, warn: l.warn, fatal: l.fatal,
		guard: l.guard, coverage: l.coverage,
		lifetime: l.derived.ctx, snapshotting: &l.snapshots.mu,
		wholePath: l.wholePath(), interimPath: l.interimPath(), markerPath: l.markerPath(),
		readOnly:  l.ReadOnly,
		isReader:  func() bool { return l.reader != nil },
		isStandby: func() bool { return l.tail.standby.Load() != nil },
		archive:   func() *tier.Tier { return l.archive },
		refusal:   l.refusal, log: log, history: l.history, dropped: l.Dropped,
		view: &l.view, db: l.db, statePath: l.statePath,
		openWhole: l.openWhole, replay: l.replay, promote: l.promote,
	}
	l.prover = prover{
		dir: dir, cluster: l.cluster, warn: l.warn, node: node, status: l.Status,
		log: log, history: l.history, queryHistory: l.queryHistory, dropped: l.Dropped,
		epochs: l.Epochs, witnessed: func() *witness.Ledger { return l.witnessed },
		tailProof: l.tailProof, certifyHead: l.certifyHead,
		db: l.db, head: l.Head, query: l.Query, membership: l.Membership,
		signs: l.signs, id: id, secret: l.secret,
		refusal: l.refusal, awaitEntry: l.backfill.awaitEntry, rebuilding: l.backfill.rebuilding,
		checkNotAbandoned: l.checkNotAbandoned, overdueHint: l.overdueHint,
	}
	return l
}
