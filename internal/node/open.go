package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db/executor"
	"juno/internal/access/budget"
	"juno/internal/directory/walport"
	"juno/internal/node/scrub"
	"juno/internal/node/witness"
	"juno/internal/recovery/logswap"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/uptime"
	"juno/internal/sys/vfs"
	"juno/verify"
	"juno/wal"
)

// Options are the options of Open and OpenReader. The zero value is valid.
type Options struct {
	// Lookup reads the environment variables that override settings. If it is nil, os.LookupEnv is
	// used.
	Lookup func(string) (string, bool)
	// Progress, if not nil, is called while the log is replayed.
	Progress juno.Progress
	// Warn, if not nil, receives warnings for the operator, about problems that stop nothing.
	Warn func(text string)
	// Damage, if not nil, is called instead of Warn when a file is found damaged, and when it has
	// been repaired. Any goroutine may call it.
	Damage func(text string, repaired bool)
	// RepairFrom names archives, exports, backups and directories of other nodes. They are searched
	// for damaged entries of the log, besides the archive in the settings. None of them is trusted.
	// The only voter of a ledger also appends the certified entries that they have after the end of
	// its log.
	RepairFrom []string
	// AcceptLoss replaces a missing or damaged state even if it had history that neither the log
	// nor an archive has. Without it, Open then fails with ErrHistoryLost.
	AcceptLoss bool
	// Transport connects the node to the other members. If it is nil, the node has no connections,
	// and in a cluster it waits for the other voters indefinitely.
	Transport cluster.Connector
	// Context, if not nil, can cancel the long steps of Open, such as the wait for other nodes to
	// repair the log.
	Context context.Context
	// Engine is the consensus engine. The zero value is Juno's own.
	Engine Engine
	// ClientKeys, if not nil, is called with the valid keys of clients at the start, and whenever
	// they have changed. Open makes the first call, and the node makes the later ones from another
	// goroutine.
	ClientKeys func(keys []juno.PublicKey)

	// FS is the file system of the log, but not of the state, and Clock returns the time. If they
	// are nil, the machine's are used. Tests use them to make disks slow and clocks wrong. FS must
	// keep its files in the real directory, so it cannot be a vfs.Mem. Package scratch has a
	// temporary ledger for the tests of applications.
	FS    vfs.FS
	Clock func() juno.Millis
	// SegmentBytes is the size of one file of the log; 0 means the default of package wal. Tests
	// make it smaller, so that a short log has several files, and can drop some.
	SegmentBytes int64

	// spoil, which only tests set, changes the state hashes that the node reports.
	spoil func(*juno.Hash)
	// elapsed measures the time against which leaps of Clock are detected. It is nil if the caller
	// has set Clock.
	elapsed func() time.Duration
	// keyless skips reading the node's key, so that it needs no passphrase.
	keyless bool
	// updates is true if a copy is opened to append the entries of a source.
	updates bool
	// imports is true if the unfinished directory of an import is opened.
	imports bool
	// intent tells the guard why the directory is opened, for example for a resume or a promotion.
	// The zero value stands for an ordinary start.
	intent takeover.Intent
	// checkpoints, unless nil, collects the state hashes at the checkpoints that are replayed.
	checkpoints *executor.Checkpoints
	// Limits are the constants of the protocol; nil stands for consensus.DefaultLimits.
	Limits *consensus.Limits
	// Answer, if not nil, is called with the executed entries and their results; see
	// cluster.Config.
	Answer func(term juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result)
	// ReadOnly makes Open start no node, so that no entry is signed. Unlike a ledger from
	// OpenReader, it locks the directory and can be scrubbed. With the node's key, it also repairs
	// damaged files.
	ReadOnly bool
	// Resume, if not nil, is an approved resume that Open logs before any pending entry ends at its
	// deadline. With HoldDeadlines, overdue entries stay pending. It needs juno.RulesHold and a
	// ledger of one voter.
	Resume *juno.ModeChange
	// DeferDeadlines keeps the node from ending pending entries at their deadlines. The next start
	// without it ends them. It is for a program that logs something urgent, and closes the ledger.
	DeferDeadlines bool
	// BeforeClaim, if not nil, is called before a primary claims the tail of its archive, when its
	// state is open. An error ends Open. A standby takes a claim for a sign of life, so a program
	// first opens here whatever else it needs.
	BeforeClaim func() error
}

// setDefaults fills in the options that are nil and have a default.
func (o *Options) setDefaults() {
	if o.FS == nil {
		o.FS = vfs.OS{}
	}
	if o.Clock == nil {
		o.Clock = func() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }
		o.elapsed = uptime.Start()
	}
	if o.Lookup == nil {
		o.Lookup = os.LookupEnv
	}
	if o.spoil == nil {
		o.spoil = func(*juno.Hash) {}
	}
	if o.Warn == nil {
		o.Warn = func(string) {}
	}
}

func limits(o *Options) consensus.Limits {
	if o.Limits != nil {
		return *o.Limits
	}
	return consensus.DefaultLimits()
}

// Open opens the ledger in a directory, replays the entries that the stored state lacks, and starts
// the node. The directory is locked until Close, so a second Open, in this or another process,
// returns datadir.ErrLocked. OpenReader needs no lock. An Open that fails may already have done
// some steps of a start, such as rebuilding the state or repairing the log.
//
// If the start needs entries that are damaged, Open waits until the other nodes have supplied them.
// If it cannot ask them, for example without a Transport, it fails with wal.ErrCorrupt, unless an
// archive or Options.RepairFrom has them.
//
// Open fails with [ErrReadOnly] for a copy of a single-node ledger, such as a backup or a restored
// directory, until juno promote has made it the primary. Use OpenReader to look at
// one. The backup of a cluster's voter opens read-only.
//
// A directory that was served with juno gateway --archive commits each entry in that archive first.
// Open then fails if the archive is out of reach, or if a standby has been promoted.
//
// A single node does not start, or stops, with [ErrClockLeap] if the machine's clock leaps ahead.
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
		o.intent |= takeover.Logs
	}
	if err := l.startAll(o); err != nil {
		return nil, err
	}
	if err := l.logResume(&o); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// startAll opens the log and the state, and starts the node and the background work. After an
// error, it closes everything and releases the directory.
//
// The start is a chain of calls. startComplete (log_tail.go) opens the log, and appends missing
// entries to it. startRepaired (log_repair.go) has its damage repaired. start opens the state, and
// startNode starts consensus.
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
	if err := cmp.Or(l.backfill.checkHistoryAgrees(), l.protectKeys()); err != nil {
		return err
	}
	if err := l.readIdentity(o.keyless); err != nil {
		return err
	}
	// Release 0.5.0 marked backups and restored copies alike, and a backup is recognized by the
	// lack of the file "held". The start may create that file, so the mark must first say that it
	// is a backup.
	if err := takeover.KeepBackup(l.fsys, l.dir.Path); err != nil {
		return err
	}
	if err := l.guard.MarkUnclosed(); err != nil {
		return err
	}
	// The backup of a cluster's voter has forgotten its later votes, and must not vote again.
	l.readOnly = l.readOnly || l.checkVoter() != nil
	l.repairer.Named = o.RepairFrom
	// The start may replace a damaged control file. The first check reports the damage, and the
	// second one the repair.
	l.checkControlFiles()
	if err := l.startComplete(&o); err != nil {
		return err
	}
	l.checkControlFiles()
	// ledgerIn has left this warning until the sources have been read.
	if len(o.RepairFrom) > 0 {
		l.warnIfStillOutdated(cmp.Or(o.Context, context.Background()))
	}
	l.ready = true
	// Report the repair, if the start has rebuilt a damaged state.
	l.noteRebuilt()
	if !l.readOnly {
		l.startBackground()
	}
	// Only a ledger without a node can fail here, and so nothing runs in the background yet.
	if err := l.backfill.begin(&o, l.networked); err != nil {
		return err
	}
	l.watching.Go(func() { l.repairer.Watch(l.derived.ctx) })
	l.scrubber = scrub.Start(l.scrubOptions())
	if l.derived.baseLost.Load() {
		// The state was rebuilt from the archive, because the shortened log has no usable snapshot.
		// The scrub writes a new one.
		l.scrubber.Request()
	}
	return nil
}

// startBackground starts the goroutines that run beside a node.
func (l *Ledger) startBackground() {
	close(l.started)
	if err := l.log.noteEpochs(); err != nil {
		l.warn(fmt.Sprintf("note the membership: %v", err))
	}
	l.snapshots.start()
	l.stopWatch = l.watchLog()
	l.watching.Go(func() { l.log.watchArchive(l.derived.ctx) })
	l.watching.Go(func() { l.guard.Watch(l.derived.ctx, l.warn) })
	l.watching.Go(func() { l.check.watchStates(l.derived.ctx) })
	l.entered()
}

// start opens the state on the open log, and starts the node unless the ledger is read-only.
func (l *Ledger) start(o *Options) error {
	if err := l.checkPromises(); err != nil {
		return err
	}
	if err := l.openStateFreeingSpace(); err != nil {
		return err
	}
	// Mend removes the log's torn tail. It comes after the state is opened, so that a log that the
	// state contradicts stays as it was.
	if l.repairs {
		if err := l.log.wal().Mend(); err != nil {
			return err
		}
	}
	if l.readOnly {
		return l.executeCommitted(o)
	}
	if err := cmp.Or(l.fenceForState(), l.certifyBase()); err != nil {
		return err
	}
	l.dropAtStart(l.db().Applied())
	l.snapshots.prepare(l)
	l.loadDenied()
	l.check.loadRejection()
	// Replay up to the newest checkpoint among the proven entries here. The engine replays the
	// rest, but makes no sync points while it does.
	k, _ := l.log.newestBefore(juno.RecordCheckpoint, l.proven()+1)
	if err := l.executeUpTo(k.Index, o); err != nil {
		return err
	}
	if err := l.claimTail(o); err != nil {
		return err
	}
	return l.startNode(o)
}

// readDirectory reads the genesis and the settings of a directory, and returns a ledger of which
// nothing is open yet. It changes no file.
func readDirectory(path string, o *Options) (*Ledger, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	return ledgerIn(dir, o)
}

// ledgerIn fills in the defaults of o, and returns a ledger of which nothing is open yet.
func ledgerIn(dir *datadir.Directory, o *Options) (*Ledger, error) {
	o.setDefaults()
	// The genesis of a recovered ledger includes its recoveries, which must be verified before they
	// are used.
	if len(dir.Genesis.Recoveries) > 0 {
		if _, err := verify.FromGenesis(dir.Genesis, juno.ClusterID{}); err != nil {
			return nil, fmt.Errorf("genesis of %s: %w", dir.Path, err)
		}
	}
	// An update or a repair warns of a fenced directory only after it has appended entries, which
	// may lift the fence. A standby lifts it too. So these get no warning here.
	if !o.updates && len(o.RepairFrom) == 0 && !o.intent.Has(takeover.Follow) {
		warnIfOutdated(o.FS, dir.Path, o.Warn)
	}
	settings, err := dir.Settings(o.Lookup)
	if err != nil {
		return nil, err
	}
	if err := budget.Confine(settings.MemoryBytes); err != nil {
		return nil, err
	}
	l := assemble(dir, &settings, o)
	l.shares, err = budget.Divide(settings.MemoryBytes, settings.CacheBytes)
	return l, err
}

// syncNames syncs the directory, so that the names in it are durable. The last process may have
// failed, or been killed, between a rename and its sync.
func (l *Ledger) syncNames() error {
	if err := vfs.MkdirAllSync(l.fsys, l.dir.Path); err != nil {
		return err
	}
	return l.fsys.SyncDir(l.dir.Path)
}

// openLog opens the log without removing its torn tail. It first finishes an interrupted
// replacement of the log, and creates a missing log if mayBeginLog allows that.
func (l *Ledger) openLog() error {
	if err := logswap.Finish(l.fsys, l.dir.LogPath()); err != nil {
		return err
	}
	o := l.logOptions()
	log, err := wal.OpenUnmended(o)
	// If the directory remembers a position, it once had a log, and a missing log is lost.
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
	// The warning gives no size, because most of the torn bytes may be space that was never
	// written.
	if log.Recovery().TornBytes > 0 {
		l.warn("the log ended in a write that was cut off: never acknowledged, and dropped")
	}
	return nil
}

// logOptions returns the options with which the log is opened. A tolerant log opens in spite of
// damage, and reports the damage to logObserver so that it can be repaired.
func (l *Ledger) logOptions() wal.Options {
	o := walport.Options(l.fsys, l.dir.LogPath(), l.dir.Genesis, l.heldPosition())
	o.SegmentBytes, o.Tolerant, o.Observer = l.segmentBytes, true, logObserver{l}
	return o
}

// useLog installs an open log in the ledger, and prepares the witnesses and the archive, which
// depend on it.
func (l *Ledger) useLog(log *wal.Log, o wal.Options) {
	l.log = l.newClusterLog(log, o)
	l.witnessed = witness.NewLedger(l.fsys, l.dir.WitnessesPath(), l.cluster,
		witnessedHistory{l})
	l.openArchive()
}

// newClusterLog adapts an open log to the node of this ledger.
func (l *Ledger) newClusterLog(log *wal.Log, o wal.Options) *clusterLog {
	return &clusterLog{
		log: log, options: o, dir: l.dir, settings: &l.settings,
		fatal: l.fatal, warn: l.warn, damage: &l.damage, commit: l.commit,
		ownEngine: l.settings.Engine == datadir.OwnEngine,
		readBack:  readBack{Ledger: l, requests: make(chan *confirmation, 1)},
	}
}

// startNode brings the validator up to the end of the log, and starts the consensus engine. With
// Juno's own engine, it then waits in awaitLead.
func (l *Ledger) startNode(o *Options) error {
	peers := l.hasPeers(o)
	prefix, unread, err := l.replayValidator(peers)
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
	// A refused clock must not leave a copy as the primary, so this precedes the guard.
	clock, err := l.watchClock(o)
	if err != nil {
		return err
	}
	if err := l.guard.Begin(l.log.wal().LastIndex()); err != nil {
		return err
	}
	stored, err := l.log.Stored()
	if err != nil {
		return err
	}
	if err := l.finishKeyChanges(prefix.Keyring(), l.finalIndex(stored, peers)); err != nil {
		return err
	}
	stored.Unread = unread
	l.fresh = fresh{l.db().Applied(), juno.Index(limits(o).CacheEntriesMax)}
	l.clock.start(l.fsys, l.dir.Path, clock)
	known, err := l.knownMembers()
	if err != nil {
		l.warn(err.Error())
	}
	config := cluster.Config{
		ID: l.id, Key: l.key, Keys: l.nextKeys, Cluster: l.cluster,
		Limits: limits(o), Stored: stored, Log: l.log,
		Machine: machine{l}, Validator: prefix, States: (*states)(l), Executed: l.db().Applied(),
		Connect: l.check.tap(o.Transport), Answer: l.check.withhold(o.Answer),
		ClientKeys: clientKeys(o.ClientKeys),
		Progress: func(done, total juno.Index) {
			if o.Progress != nil {
				o.Progress(int(done), int(total))
			}
		},
		Quarantine: l.check.noteQuarantine, Entered: l.entered, FindKey: l.findNodeKey,
		Denied: l.deny, Known: known,
		Clock: l.clock.now,
		Rand:  rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64())),
	}
	l.node, err = o.Engine.start(EngineOptions{
		config, prefix, l.StateHash, l.membershipAt, l.prover.proofFrom, l.listSnapshots,
		l.exportOnceStarted,
	})
	if err != nil {
		l.check.recordEngineRejection(err)
		return err
	}
	// Only Juno's own engine, which has no Start function, is waited for.
	if o.Engine.Start != nil {
		return nil
	}
	return l.awaitLead()
}

// clientKeys adapts Options.ClientKeys to the node's callback, which gets the whole keyring.
func clientKeys(notify func([]juno.PublicKey)) func(*juno.Keyring) {
	if notify == nil {
		return nil
	}
	return func(ring *juno.Keyring) {
		var keys []juno.PublicKey
		for _, r := range ring.Records() {
			if r.Until == 0 {
				keys = append(keys, r.Public)
			}
		}
		notify(keys)
	}
}
