package embedded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db"
	"juno/db/sql"
	"juno/internal/access/activity"
	"juno/internal/health"
	"juno/internal/recovery/logswap"
	"juno/internal/recovery/repair"
	"juno/internal/storage/coverage"
	"juno/internal/storage/executor"
	"juno/internal/storage/scrub"
	"juno/internal/storage/takeover"
	"juno/internal/storage/tier"
	"juno/internal/storage/walport"
	"juno/internal/sys/budget"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
	"juno/witness"
)

// Options are how a ledger is opened. The zero value is fine.
type Options struct {
	// Lookup reads the environment for settings; nil is os.LookupEnv.
	Lookup func(string) (string, bool)
	// Progress, if not nil, is told while entries are executed again.
	Progress juno.Progress
	// Warn, if not nil, is told what an operator should know and that stops nothing.
	Warn func(text string)
	// Damage, if not nil, is told instead of Warn when a file is found damaged, and when it has
	// been repaired. Any goroutine may call it.
	Damage func(text string, repaired bool)
	// RepairFrom names archives, exports, backups and directories of other nodes. Damaged entries
	// of the log are looked for there, besides the archive of the settings. None is trusted.
	// The only voter of a ledger also appends the certified entries that they have after its log.
	RepairFrom []string
	// Transport connects the node to the other members; nil: it is alone, and where others vote
	// it waits for them without end.
	Transport cluster.Connector
	// Context, if not nil, ends the wait of Open for other nodes to repair the log.
	Context context.Context
	// Engine is what the nodes agree by on the order of commands.
	Engine Engine
	// ClientKeys, if not nil, is told at the start, and whenever it has changed, which keys of
	// clients are valid. It is called by one goroutine.
	ClientKeys func(keys []juno.PublicKey)

	// FS holds the log and the computed state, and Clock tells the time; nil is the machine's.
	// Tests make disks slow and clocks wrong with them. FS must keep its files in the directory,
	// so it is no vfs.Mem. Package scratch has a temporary ledger for the tests of applications.
	FS    vfs.FS
	Clock func() juno.Millis
	// SegmentBytes is the size of a file of the log; 0 is wal's own. Tests make it smaller, so that
	// a log has several, and can drop some.
	SegmentBytes int64

	spoil   func(*juno.Hash) // makes the node claim a wrong state, in a test
	keyless bool             // the node's key is not read, so it needs no passphrase
	updates bool             // a copy is opened to append the entries of a source
	intent  takeover.Intent
	// checkpoints, unless nil, is told the state hashes at the checkpoints that are executed.
	checkpoints *executor.Checkpoints
	// Limits are the constants of the protocol; nil stands for consensus.DefaultLimits.
	Limits *consensus.Limits
	// Answer, if not nil, is told what was executed: see cluster.Config.
	Answer func(term juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result)
	// ReadOnly makes Open start no node, so that no entry is signed. Unlike a ledger from
	// OpenReader, it locks the directory, can be scrubbed, and repairs damaged files.
	ReadOnly bool
	// Resume, if not nil, is an approved resume that Open logs before any pending entry ends at its
	// deadline. With HoldDeadlines, overdue entries stay pending. It needs juno.RulesHold and a
	// ledger of one voter.
	Resume *juno.ModeChange
}

func limits(o *Options) consensus.Limits {
	if o.Limits != nil {
		return *o.Limits
	}
	return consensus.DefaultLimits()
}

// Ledger is an open ledger. All methods are safe for concurrent use.
type Ledger struct {
	dir          *datadir.Directory
	cluster      juno.ClusterID
	settings     datadir.Settings
	shares       budget.Shares
	warn         func(string)
	segmentBytes int64
	fsys         vfs.FS
	lock         io.Closer
	log          *clusterLog
	archive      *tier.Tier // nil without the setting
	guard        *takeover.Guard
	coverage     *coverage.Tracker
	witnessed    *witness.Ledger
	// view is the computed state and what asks it. One that was fetched from others replaces it.
	view atomic.Pointer[view]
	node Node
	id   juno.NodeID
	key  juno.PrivateKey
	// spareKeys were drawn for the node, and may be in force, or never.
	spareKeys []juno.PrivateKey
	networked bool // other nodes, or clients over the network, can submit commands
	readOnly  bool // nothing can be added, and node is nil
	// repairs says that the directory is locked and the node's key was read, so damaged files are
	// repaired, even if the ledger is readOnly.
	repairs bool
	// damagedKey says which of the node's key files holds no key; nil if none does.
	damagedKey error
	temporary  *temporaryFiles
	// reader is set where the directory is only read, see OpenReader.
	reader *reader
	// members are in force after the head, for a ledger without a node.
	members atomic.Pointer[juno.EpochConfig]
	ready   bool // it was opened to the end
	// resuming is set until Options.Resume is in the log.
	resuming atomic.Bool

	adopting sync.Mutex // held by adoptNodeKey
	// changing is held while keys change, one change at a time, and is taken before any other
	// lock; it guards undecided, the key changes by name whose outcome nobody waited for.
	changing  sync.Mutex
	undecided map[string]*cluster.Ticket

	mu      sync.Mutex
	clients map[string]*Client

	spoil     func(*juno.Hash) // see Options
	started   chan struct{}    // closed when the node runs
	quitting  sync.WaitGroup   // what is written down in a quarantine
	stopWatch func()           // ends watchLog; nil without a node
	snapshots snapshotter
	derived   derivedRepairs
	check     stateCheck
	damage    damageRecord
	repairer  *repair.Repairer
	watching  sync.WaitGroup  // the goroutines that end with derived.ctx
	scrubber  *scrub.Scrubber // nil for a reader
	fresh     fresh
	backfill  backfill
	retired   retired
	denials   denials
	closeOnce sync.Once
	closeErr  error

	registry atomic.Pointer[activity.Registry]
}

// Open opens the ledger in a directory, executes again what the computed state lacks, and starts
// its node. The directory is locked until Close; a second Open, here or in another process, gives
// datadir.ErrLocked. OpenReader needs no lock. An Open that fails changes nothing but what can be
// computed again or was damaged. If the start needs entries that are damaged, Open waits until the
// other nodes have supplied them; without a Transport it fails with wal.ErrCorrupt.
//
// A backup takes over the ledger when Open starts its node; use OpenReader to look at one. The
// backup of a cluster's voter opens read-only.
func Open(path string, o Options) (*Ledger, error) {
	l, err := readDirectory(path, &o)
	if err != nil {
		return nil, err
	}
	if err := l.checkEngine(&o.Engine); err != nil && !o.ReadOnly {
		return nil, err
	}
	if l.lock, err = l.dir.Lock(); err != nil {
		return nil, err
	}
	return l.openLocked(o)
}

// openLocked is the rest of Open, once the directory is locked.
func (l *Ledger) openLocked(o Options) (*Ledger, error) {
	if o.Resume != nil {
		l.resuming.Store(true)
		o.intent |= takeover.Hold
	}
	if err := l.startAll(o); err != nil {
		return nil, err
	}
	if err := l.logResume(&o); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// startAll starts the ledger and its background work, or releases the directory.
func (l *Ledger) startAll(o Options) (err error) {
	l.networked = o.Transport != nil || o.Answer != nil || !l.alone()
	defer func() {
		if err != nil {
			_ = l.release()
		}
	}()
	if err := l.syncNames(); err != nil {
		return err
	}
	if err := l.warnOfSharedKeys(); err != nil {
		return err
	}
	if err := l.readIdentity(o.keyless); err != nil {
		return err
	}
	if err := takeover.KeepBackup(l.fsys, l.dir.Path); err != nil {
		return err
	}
	l.readOnly = l.readOnly || l.checkVoter() != nil
	l.repairer.Named = o.RepairFrom
	l.checkControlFiles() // before the start, which may replace a damaged one
	if err := l.startComplete(&o); err != nil {
		return err
	}
	l.checkControlFiles()
	if len(o.RepairFrom) > 0 {
		l.warnIfStillOutdated(cmp.Or(o.Context, context.Background()))
	}
	l.ready = true
	l.noteRebuilt()
	if !l.readOnly {
		l.startBackground()
	}
	l.beginBackfill(o.Progress)
	l.watching.Go(func() { l.repairer.Watch(l.derived.ctx) })
	l.scrubber = scrub.Start(l.scrubOptions())
	if l.derived.baseLost.Load() {
		l.scrubber.Request() // which writes the snapshots again
	}
	return nil
}

// startBackground starts what runs beside a node.
func (l *Ledger) startBackground() {
	close(l.started)
	if err := l.log.noteEpochs(); err != nil {
		l.warn(fmt.Sprintf("note the membership: %v", err))
	}
	l.snapshots.start()
	l.stopWatch = l.watchLog()
	l.watching.Go(func() { l.log.watchArchive(l.derived.ctx) })
	l.watching.Go(func() { l.guard.Watch(l.derived.ctx, l.warn) })
	l.watching.Go(func() { l.watchStates(l.derived.ctx) })
	l.entered()
}

// start opens the computed state on the open log, and starts the node if there is one.
func (l *Ledger) start(o *Options) error {
	if err := l.checkPromises(); err != nil {
		return err
	}
	if err := l.openStateMakingRoom(); err != nil {
		return err
	}
	if l.repairs {
		if err := l.log.wal().Mend(); err != nil {
			return err
		}
	}
	if l.readOnly {
		return l.readFinal(o)
	}
	if err := cmp.Or(l.fenceForState(), l.certifyBase()); err != nil {
		return err
	}
	l.dropAtStart(l.db().Applied())
	l.snapshots.prepare(l)
	l.loadDenied()
	l.loadRejection()
	return l.startNode(o)
}

// readDirectory reads what the directory says of itself, and touches nothing.
func readDirectory(path string, o *Options) (*Ledger, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	return ledgerIn(dir, o)
}

// ledgerIn completes the options, and returns a ledger of which nothing is open yet.
func ledgerIn(dir *datadir.Directory, o *Options) (_ *Ledger, err error) {
	if o.FS == nil {
		o.FS = vfs.OS{}
	}
	if o.Clock == nil {
		o.Clock = func() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }
	}
	if o.Lookup == nil {
		o.Lookup = os.LookupEnv
	}
	if o.Warn == nil {
		o.Warn = func(string) {}
	}
	if len(dir.Genesis.Recoveries) > 0 {
		if _, err := verify.FromGenesis(dir.Genesis, juno.ClusterID{}); err != nil {
			return nil, fmt.Errorf("genesis of %s: %w", dir.Path, err)
		}
	}
	l := &Ledger{
		dir: dir, cluster: dir.Genesis.ID(), warn: o.Warn, fsys: o.FS,
		segmentBytes: o.SegmentBytes, spoil: o.spoil, readOnly: o.ReadOnly,
		started: make(chan struct{}),
		clients: make(map[string]*Client), undecided: make(map[string]*cluster.Ticket),
	}
	// An update and a repair ask once they have appended entries, and a promotion ends the fence.
	if !o.updates && len(o.RepairFrom) == 0 && !o.intent.Has(takeover.Promote) {
		l.warnIfOutdated()
	}
	l.damage.prepare(o)
	l.derived.ctx, l.derived.cancel = context.WithCancel(context.Background())
	if l.settings, err = dir.Settings(o.Lookup); err != nil {
		return nil, err
	}
	l.guard, l.coverage = l.newGuard(o.Lookup), l.newTracker()
	l.repairer = l.newRepairer()
	if err := budget.Confine(l.settings.MemoryBytes); err != nil {
		return nil, err
	}
	l.shares, err = budget.Divide(l.settings.MemoryBytes, l.settings.CacheBytes)
	return l, err
}

// syncNames makes the directory and the names in it durable. The last process may have failed, or
// been killed, between a rename and its sync.
func (l *Ledger) syncNames() error {
	if err := vfs.MkdirAllSync(l.fsys, l.dir.Path); err != nil {
		return err
	}
	return l.fsys.SyncDir(l.dir.Path)
}

// warnOfSharedKeys names a key that others may read. Whether that matters is the operator's to
// know, so it stops nothing.
func (l *Ledger) warnOfSharedKeys() error {
	paths, err := l.dir.SharedKeys()
	if err != nil || len(paths) == 0 {
		return err
	}
	others := ""
	if n := len(paths) - 1; n > 0 {
		others = fmt.Sprintf(" and %d more", n)
	}
	l.warn(fmt.Sprintf("%s%s can be read by others than the owner, who can then sign with it; "+
		"chmod 600 it, and rotate the key if it may have been read", paths[0], others))
	return nil
}

// openLog opens the log, or makes it on the first start.
func (l *Ledger) openLog() error {
	if err := logswap.Finish(l.fsys, l.dir.LogPath()); err != nil {
		return err
	}
	o := l.logOptions()
	log, err := wal.OpenUnmended(o)
	if errors.Is(err, wal.ErrNoLog) && o.Held == (juno.Pos{}) {
		if err := l.mayBeginLog(); err != nil {
			return err
		}
		log, err = wal.Create(o, juno.Pos{Hash: o.Origin})
	}
	if err != nil {
		return l.explainLog(err, o.Held)
	}
	l.useLog(log, o)
	if log.Recovery().TornBytes > 0 { // most of them may be room that was never written
		l.warn("the log ended in a write that was cut off: never acknowledged, and dropped")
	}
	return nil
}

func (l *Ledger) logOptions() wal.Options {
	o := walport.Options(l.fsys, l.dir.LogPath(), l.dir.Genesis, l.heldPosition())
	o.SegmentBytes, o.Tolerant, o.Observer = l.segmentBytes, true, logObserver{l}
	return o
}

func (l *Ledger) useLog(log *wal.Log, o wal.Options) {
	l.log = &clusterLog{
		log: log, options: o, dir: l.dir, settings: &l.settings,
		fatal: l.fatal, warn: l.warn, damage: &l.damage,
		ownEngine: l.settings.Engine == datadir.OwnEngine,
		readBack:  readBack{Ledger: l, requests: make(chan *confirmation, 1)},
	}
	l.witnessed = witness.NewLedger(l.fsys, l.dir.WitnessesPath(), l.cluster,
		witnessedHistory{l})
	l.openArchive()
}

// startNode replays the log through the validator and starts the consensus on it.
func (l *Ledger) startNode(o *Options) error {
	// An engine executes the rest again, and makes no sync point in doing so.
	k, _ := l.log.newestBefore(juno.RecordCheckpoint, l.proven()+1)
	if err := l.executeUpTo(k.Index, o); err != nil {
		return err
	}
	prefix, unread, err := l.replayValidator(l.hasPeers(o))
	if err != nil {
		return err
	}
	if err := l.checkResume(o.Resume, prefix); err != nil {
		return err
	}
	if err := l.inheritHalt(prefix); err != nil {
		return err
	}
	for _, text := range l.guard.Warnings() {
		l.warn(text)
	}
	if err := l.guard.Begin(l.log.wal().LastIndex()); err != nil {
		return err
	}
	if err := l.finishKeyChanges(prefix.Keyring()); err != nil {
		return err
	}
	stored, err := l.log.Stored()
	if err != nil {
		return err
	}
	stored.Unread = unread
	l.fresh = fresh{l.db().Applied(), juno.Index(limits(o).CacheEntriesMax)}
	clock, err := l.watchClock(o.Clock)
	if err != nil {
		return err
	}
	known, err := l.knownMembers()
	if err != nil {
		l.warn(err.Error())
	}
	config := cluster.Config{
		ID: l.id, Key: l.key, Keys: l.spareKeys, Cluster: l.cluster,
		Limits: limits(o), Stored: stored, Log: l.log,
		Machine: machine{l}, Validator: prefix, States: (*states)(l), Executed: l.db().Applied(),
		Connect: l.check.tap(o.Transport), Answer: l.check.withhold(o.Answer),
		ClientKeys: clientKeys(o.ClientKeys),
		Progress: func(done, total juno.Index) {
			if o.Progress != nil {
				o.Progress(int(done), int(total))
			}
		},
		Quarantine: l.quarantine, Entered: l.entered, FindKey: l.findNodeKey, Denied: l.deny,
		Known: known,
		Clock: clock,
		Rand:  rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64())),
	}
	l.node, err = o.Engine.start(EngineOptions{
		config, prefix, l.StateHash, l.membershipAt, l.proofFrom, l.listSnapshots,
	})
	if err != nil {
		l.recordEngineRejection(err)
		return err
	}
	if o.Engine.Start != nil {
		return nil
	}
	return l.awaitLead()
}

// clientKeys hands on the keys that are valid.
func clientKeys(tell func([]juno.PublicKey)) func(*juno.Keyring) {
	if tell == nil {
		return nil
	}
	return func(ring *juno.Keyring) {
		var keys []juno.PublicKey
		for _, r := range ring.Records() {
			if r.Until == 0 {
				keys = append(keys, r.Public)
			}
		}
		tell(keys)
	}
}

// fatal is told what makes it impossible to go on.
func (l *Ledger) fatal(err error) {
	if l.node != nil {
		l.node.Fail(err)
	}
}

// Query starts one SQL statement. What was acknowledged before is seen by it.
func (l *Ledger) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if err := l.refusal(); err != nil {
		return nil, err
	}
	if l.reader != nil {
		return l.queryReader(ctx, q)
	}
	v := l.view.Load()
	if v.damaged() && l.repairs && l.Err() == nil {
		return nil, fmt.Errorf("%w: %w", health.ErrRebuilding, damageOf(v.state.Err()))
	}
	return v.engine.Query(ctx, q)
}

// Engine returns the SQL engine, which knows its tables.
func (l *Ledger) Engine() *sql.Engine { return l.view.Load().engine }

// db returns the computed state.
func (l *Ledger) db() *db.Ledger { return l.view.Load().state }

// Directory returns the ledger's identity.
func (l *Ledger) Directory() *datadir.Directory { return l.dir }

// Head returns the newest executed entry.
func (l *Ledger) Head() juno.Head {
	if l.logOnly() {
		return juno.Head{Pos: l.reader.final}
	}
	return l.db().Head()
}

// FirstEntry returns the first entry whose history can be queried: 1, or the one after the snapshot
// that the directory began with, unless the archive of the settings has provided the earlier ones.
func (l *Ledger) FirstEntry() juno.Index { return l.db().FirstEntry() }

// Close ends the ledger: what is in the log is executed and everything is made durable.
func (l *Ledger) Close() error {
	l.closeOnce.Do(func() {
		l.derived.cancel()
		if l.scrubber != nil {
			l.scrubber.Stop()
		}
		l.watching.Wait()
		if l.stopWatch != nil {
			l.stopWatch()
		}
		failure := l.stopNode()
		l.quitting.Wait()
		l.backfill.control.Lock()
		l.backfill.stop()
		l.backfill.control.Unlock()
		l.closeErr = errors.Join(failure, l.release())
	})
	return l.closeErr
}

// release closes what is open, in the reverse order.
func (l *Ledger) release() error {
	var errs []error
	l.retired.finish()
	if v := l.view.Load(); v != nil {
		errs = append(errs, v.engine.Close(), v.state.Close())
	}
	if l.archive != nil {
		l.archive.Close() // after the state, which may read it to finish an index block
	}
	// A directory that has taken this one's place must not be told of entries that it lacks.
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

// Position returns the place of an entry in this ledger's history: its index and chain hash.
func (l *Ledger) Position(index juno.Index) (juno.Pos, error) {
	return l.history(context.Background()).Pos(index)
}
