package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"juno"
	"juno/cluster"
	"juno/cluster/unfit"
	"juno/datadir"
	"juno/db"
	"juno/db/sql"
	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/archive/coverage"
	"juno/internal/archive/tier"
	"juno/internal/node/scrub"
	"juno/internal/node/witness"
	"juno/internal/recovery/repair"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// The source uses these terms, beside the ones of docs/GLOSSARY.md:
//
//   - A proposal is a signed command, batch or change that is submitted to the node. The node
//     returns a ticket, on which the caller waits for the outcome.
//   - The validator (state.Prefix) has the keys, members and request numbers at the end of the log,
//     and checks each entry before it is appended.
//   - The rules version of a ledger says how it executes commands. The genesis names the first one
//     in its field Contracts, and an entry of the log can raise it.
//   - The engine orders the commands. It is Juno's own, whose algorithm is called the core, or
//     another one such as CometBFT (engine.go).
//   - A sync point is an entry at which the state is durable, so that a snapshot can be made of it.
//   - Administrators sign orders that change the membership or the mode. A halt, which stops all
//     commands of clients, is a change of the mode, and so is the resume that ends it. Such an
//     order has a number, its nonce, which must increase. In a copy of the only voter's directory,
//     a resume also makes that copy the writer. A revolution is an order that deposes the leader.
//   - The node does not end a pending entry at its deadline while the ledger is halted, while a
//     resume has held the deadlines, or while the guard defers them.
//   - The guard (package takeover) compares the log with the archive, and decides whether the
//     directory may write. A directory is fenced, and writes nothing, once it has read in the
//     archive that another directory was promoted to be the writer. It is retired if a recovery has
//     continued the ledger under a new identity. The control files are the small files in which a
//     directory records such takeovers, its halt, and what it knows of the archive.
//   - The scope of a limited reader is in the context of its calls (scope.go).
//   - To find out whether the other voters contradict a node's state or history, nodes exchange
//     samples: positions with the state hash there. A state that the voters contradict is rejected.
//   - An answer in a receipt is a node's signature on the result of the entry.

// Ledger is an open ledger. All methods are safe for concurrent use.
type Ledger struct {
	dir *datadir.Directory
	// cluster is the ledger hash.
	cluster  juno.ClusterID
	settings datadir.Settings
	// shares divides the node's memory among its caches and queries.
	shares       budget.Shares
	warn         func(string)
	segmentBytes int64
	fsys         vfs.FS
	// lock is the lock on the directory. It is nil for a reader, and while an importer holds the
	// lock.
	lock io.Closer
	log  *clusterLog
	// archive reads the entries before the log. It is nil without an archive.
	archive *tier.Tier
	// guard decides whether the directory may write.
	guard *takeover.Guard
	// tail commits the entries of a single node in its archive, or follows them (tail.go).
	tail archiveTail
	// coverage knows whether the log and the archive together have every entry.
	coverage *coverage.Tracker
	// witnessed asks the witnesses, and keeps their cosignatures.
	witnessed *witness.Ledger
	// witnessLeads knows which witnesses have cosigned more entries than this node had.
	witnessLeads witnessLeads
	// view has the state and its SQL engine. It is replaced when the state is rebuilt, or fetched
	// from other nodes.
	view atomic.Pointer[view]
	// node is nil until it has started, and in a read-only ledger.
	node Node
	id   juno.NodeID
	key  juno.PrivateKey
	// nextKeys has the node's next key, if there is one. It may be in force already, or never be.
	nextKeys []juno.PrivateKey
	// networked is true if other nodes, or clients over the network, may be able to submit
	// commands.
	networked bool
	// readOnly is true if the ledger runs no node. That includes every reader.
	readOnly bool
	// repairs is true if the directory is locked and the node's key was read. Damaged states and
	// snapshots are then repaired, even if the ledger is readOnly.
	repairs bool
	// damagedKey is the error of a damaged key file of the node, or nil.
	damagedKey error
	temporary  *temporaryFiles
	// reader is nil unless the ledger comes from OpenReader or OpenLog.
	reader *reader
	// members is the membership in force after the head, for a ledger without a node.
	members atomic.Pointer[juno.EpochConfig]
	// ready is set when Open has opened the log and the state. Only then may Close update the file
	// "held".
	ready bool
	// resuming is set until Options.Resume is in the log.
	resuming atomic.Bool
	// defersDeadlines is Options.DeferDeadlines, and acceptsLoss is Options.AcceptLoss.
	defersDeadlines, acceptsLoss bool
	// clock is the clock of the node. It is set before the node starts.
	clock entryClock

	adopting sync.Mutex // held by adoptNodeKey
	// changing is held during a key change, so that there is one at a time. It is taken before any
	// other lock. It guards undecided, which has, by client name, the tickets of the key changes,
	// except revocations, whose callers stopped waiting for the outcome.
	changing  sync.Mutex
	undecided map[string]*cluster.Ticket

	// mu guards clients, which has the one Client for each name.
	mu      sync.Mutex
	clients map[string]*Client

	// started is closed when the node runs.
	started chan struct{}
	// stopWatch ends watchLog. It is nil without a node.
	stopWatch func()
	// checkpointer completes the node's checkpoints while execution goes on.
	checkpointer checkpointer
	// snapshots writes the automatic snapshots (snapshots_automatic.go).
	snapshots snapshotter
	// derived has the context of the background work, and the bookkeeping of a rebuild of the state
	// (state_repair.go).
	derived derivedRepairs
	// check compares the state with the voters' states, and holds the quarantine (state_check.go).
	check stateCheck
	// readiness is one of the inputs, like the quarantine, that decide whether the node serves
	// requests (state_verdict.go).
	readiness readiness
	// damage lists the damaged files (damage.go).
	damage damageRecord
	// repairer repairs the log from the sources.
	repairer *repair.Repairer
	// watching counts the goroutines that end with derived.ctx.
	watching sync.WaitGroup
	// scrubber is nil for a reader.
	scrubber *scrub.Scrubber
	// fresh says which entries the node may be able to repair from its memory (log_repair.go).
	fresh fresh
	// backfill rebuilds the history (backfill.go).
	backfill backfill
	// prover makes proofs and receipts (proofs.go).
	prover prover
	// denials has the commands that were refused before they reached the log (denied.go).
	denials denials
	// closeOnce runs Close once, and closeErr keeps its result.
	closeOnce sync.Once
	closeErr  error

	// registry lists the running queries of the client protocol; see internals.Registry.
	registry atomic.Pointer[activity.Registry]
}

// fatal stops the node because of err. It does nothing if no node runs.
func (l *Ledger) fatal(err error) {
	if l.node != nil {
		l.node.Fail(err)
	}
}

// Query starts one SQL statement. The statement sees every command that this ledger has
// acknowledged before the call. After a restore, a statement that needs the history waits until
// that is built.
func (l *Ledger) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if err := l.refusal(); err != nil {
		return nil, err
	}
	if err := l.backfill.awaitForQuery(ctx, q); err != nil {
		return nil, err
	}
	if l.reader != nil {
		return l.queryReader(ctx, q)
	}
	if err := l.checkLease(ctx); err != nil {
		return nil, err
	}
	v := l.view.Load()
	// Without this check, the query would fail with the damage, although a rebuild is under way.
	if v.damaged() && l.repairs && l.Err() == nil {
		return nil, fmt.Errorf("%w: %w", unfit.ErrRebuilding, damageOf(v.state.Err()))
	}
	return v.engine.Query(ctx, q)
}

// Engine returns the SQL engine, which knows its tables.
func (l *Ledger) Engine() *sql.Engine { return l.view.Load().engine }

// db returns the computed state.
func (l *Ledger) db() *db.Ledger { return l.view.Load().state }

// Directory returns the ledger's directory, with its genesis and keys.
func (l *Ledger) Directory() *datadir.Directory { return l.dir }

// Head returns the newest executed entry.
func (l *Ledger) Head() juno.Head {
	if l.logOnly() {
		return juno.Head{Pos: l.reader.head}
	}
	return l.db().Head()
}

// FirstEntry returns the first entry whose history can be queried. That is 1, or the entry after
// the snapshot with which the state begins. It becomes 1 when the earlier history has been rebuilt
// from the archive.
func (l *Ledger) FirstEntry() juno.Index {
	s := l.db()
	// The reads of a restored ledger wait for its history.
	if l.backfill.isRestored(s) {
		return 1
	}
	return s.FirstEntry()
}

// Close stops the node and the background work, makes the log and the state durable, and releases
// the directory. It returns the node's failure, if there was one. Further calls return the same
// result.
func (l *Ledger) Close() error {
	l.closeOnce.Do(func() {
		l.derived.cancel()
		defer l.tail.hurry().Stop()
		if l.scrubber != nil {
			l.scrubber.Stop()
		}
		l.watching.Wait()
		if l.stopWatch != nil {
			l.stopWatch()
		}
		failure := l.stopNode()
		l.clock.stop()
		l.check.dumping.Wait()
		l.backfill.control.Lock()
		l.backfill.stop()
		l.backfill.control.Unlock()
		l.closeErr = errors.Join(failure, l.release())
	})
	return l.closeErr
}

// release closes whatever is open, in the reverse order of opening. It also cleans up after a
// failed Open.
func (l *Ledger) release() error {
	var errs []error
	l.tail.close()
	l.checkpointer.await()
	l.backfill.retired.finish()
	if v := l.view.Load(); v != nil {
		errs = append(errs, v.engine.Close(), v.state.Close())
	}
	if l.archive != nil {
		// The archive is closed after the state, which may read it to finish an index block.
		l.archive.Close()
	}
	// If another directory has taken this one's path, its file "held" must not get a position that
	// its log lacks.
	if l.ready && l.reader == nil && l.log.checkPath() == nil {
		errs = append(errs, l.writeHeldPosition())
	}
	l.writeDenied()
	if l.log != nil {
		errs = append(errs, l.log.wal().Close())
	}
	if l.lock != nil {
		errs = append(errs, l.lock.Close())
	}
	if l.reader != nil {
		errs = append(errs, l.reader.close())
	}
	return errors.Join(errs...)
}

// Position returns the position of an entry in this ledger's history: its index and chain hash.
func (l *Ledger) Position(index juno.Index) (juno.Pos, error) {
	return l.history(context.Background()).Pos(index)
}

// Dropped returns the last entry that the log no longer holds; 0 if it begins with entry 1.
func (l *Ledger) Dropped() juno.Index { return l.log.wal().Start().Index }
