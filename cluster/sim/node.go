package sim

import (
	"errors"
	"fmt"
	"math/rand/v2"

	"juno"
	"juno/cluster/consensus"
	"juno/cluster/statecheck"
	"juno/db/state"
	"juno/internal/directory/recovery"
)

// party is an identity: a member of the cluster, correct or not. hosts are its processes. A correct
// party has one, unless its disk is copied (see copies.go). One of the adversary's has none, one or
// two, according to its style.
type party struct {
	id        juno.NodeID
	byzantine bool
	hosts     []*node
}

// node is one simulated process: a core, the parts of package cluster around it, and its own disk.
type node struct {
	w      *World
	party  *party
	id     juno.NodeID
	twin   int // its index in party.hosts
	rng    *rand.Rand
	mutant Mutant
	skew   Micros // the constant error of its clock
	drift  Micros // how much longer each of its ticks takes
	leap   Micros // the additional error from a jump of its clock; it may be negative

	entryBytes int // the size of all entries that it has received, useful or not

	// These fields survive a crash.
	disk disk
	// snapshots holds the states of its checkpoints, and results the result of each executed
	// command.
	snapshots []*snapshot
	results   map[juno.Index]juno.Result
	observe   bool       // it lost its disk and may not vote under its key
	corrupt   juno.Index // its states are wrong from this entry on; 0 for never
	copied    bool       // its disk was replaced by an older copy, or a copy of it is running
	// lostKey is the key that it had when it lost its disk. loseDisk also sets it if it then spares
	// the node because the cluster cannot bear the fault.
	lostKey juno.PublicKey
	lostIn  uint32 // newest epoch in which it may have made a promise that it lost
	spread  bool   // it has passed on the permanent halt
	// backup is what a recovery may find of it if its disk is lost.
	backup *recovery.Source

	// These fields describe the running process. A start resets most of them.
	up   bool
	life int // number of the incarnation, so that events of older ones are ignored
	core *consensus.Core
	// durable tracks what is on disk, to check that no message is sent too early (I6).
	durable *consensus.Durable
	// prefix validates entries against the log before them. The node uses it to implement the
	// core's Validator.
	prefix     *state.Prefix
	app        *app
	pool       *pool
	verifier   *verifier
	config     *juno.EpochConfig
	ticks      uint64
	executed   juno.Index
	certified  juno.Index
	wrongAt    juno.Index // its first wrong checkpoint after healing that was not certified yet
	wrongSince Micros     // when it reached that checkpoint
	// wanted is the core's request for the state that is being fetched, or nil.
	wanted    *consensus.SnapshotRequest
	pending   []consensus.Ready // the Readies that wait for a sync
	installed bool              // its log began after a snapshot at least once
	written   int               // the groups that were written and are not synced yet
	// syncing says that a sync is running, and advancing that advance is.
	syncing   bool
	advancing bool
	repairing bool      // its start waits for a repair
	frozen    bool      // it gets no CPU time; see freeze.go
	inbox     []*packet // the messages that arrived while it was frozen
	postponed []func()  // the other events that became due while it was frozen
	rate      rate
	states    stateCheck
	seen      consensus.Status // the status after the last input
}

// newNode returns a process that is not running.
func (w *World) newNode(p *party, twin int) *node {
	n := &node{
		w: w, party: p, id: p.id, twin: twin, mutant: w.plan.Mutant,
		results: make(map[juno.Index]juno.Result),
		rng:     rand.New(rand.NewPCG(w.plan.Seed, uint64(p.id)<<8|uint64(twin))),
	}
	if p.byzantine {
		n.mutant = NoMutant
	}
	if skew := w.plan.Faults.ClockSkew; skew > 0 {
		n.skew = between(w.rng, 0, skew)
		n.drift = between(w.rng, 0, tickEvery/20)
	}
	n.disk = w.newDisk(n)
	return n
}

// clock returns the time as the node sees it.
func (n *node) clock() juno.Millis {
	t := n.w.began + juno.Millis((n.w.now+n.skew+n.leap)/millisecond)
	if !n.party.byzantine {
		n.w.latest = max(n.w.latest, t)
	}
	return t
}

// base returns the snapshot of the state after which the log begins.
func (n *node) base() *snapshot {
	first := n.disk.First() - 1
	if first == 0 {
		return n.w.initial
	}
	s := n.snapshotAt(first)
	if s == nil {
		panic(fmt.Sprintf("%s: the log begins after %d, and there is no state of it", n.id, first))
	}
	return s
}

func (n *node) snapshotAt(i juno.Index) *snapshot {
	for _, s := range n.snapshots {
		if s.pos.Index == i {
			return s
		}
	}
	return nil
}

// start starts the process from the contents of its disk.
func (n *node) start() {
	n.up, n.life = true, n.life+1
	st := n.disk.stored(&n.w.genesis.Config)
	st.Ledger = n.w.genesis
	n.states = stateCheck{samples: statecheck.Table{}}
	n.pool = newPool(&n.ticks)
	n.ticks, n.pending, n.written, n.syncing = 0, nil, 0, false
	n.certified, n.wanted, n.wrongAt = 0, nil, 0
	n.frozen, n.inbox, n.postponed = false, nil, nil
	n.verifier = &verifier{book: n.w.book, configs: []*juno.EpochConfig{&n.w.genesis.Config}}
	for i := range st.Records {
		if r := &st.Records[i]; r.Kind == juno.RecordEpoch {
			e, err := juno.ParseEpochRecord(r.Bytes)
			n.check(err)
			n.verifier.add(e.Next)
		}
	}
	n.config = n.verifier.configs[len(n.verifier.configs)-1]
	// Load a snapshot, and give the validator all entries after it.
	base := n.startBase(st)
	n.loadPrefix(base.view)
	entries := n.read(base.pos.Index+1, n.disk.tip().Index+1)
	for i := range entries {
		n.check(n.prefix.Append(&entries[i]))
	}
	// If damage has cut the reading short, tell the core where (X4).
	if next := base.pos.Index + 1 + juno.Index(len(entries)); next <= n.disk.tip().Index {
		st.Unread = next
	}
	n.makeCore(st)
	n.app, n.executed = newApp(base, n.results), base.pos.Index
	// Replay the committed entries, without answering clients again.
	if final := n.seen.Committed.Index; !n.repairing {
		n.execute(entries[:final-base.pos.Index], false)
		n.prefix.Committed(final)
	}
	n.w.note(n, "start", "log to %s, committed %s", n.seen.Last, n.seen.Committed)
	n.tickLater(between(n.w.rng, 1, tickEvery))
	n.advance()
}

// makeCore makes the core, or one that only repairs if the log is too damaged for that (X3).
func (n *node) makeCore(st *consensus.Stored) {
	var err error
	n.durable, err = consensus.NewDurable(n.id, st)
	n.check(err)
	cfg := consensus.Config{
		ID: n.id, Cluster: n.w.book.cluster, Limits: n.w.plan.Limits,
		// If the end of its log is lost, the core must stop voting without being asked to (X5).
		Observe: n.observe && !st.TailLost, Recall: n.w.plan.Recall,
	}
	ports := consensus.Ports{Validator: n, Pool: n.pool, Log: n.disk, Rand: n.rng}
	if d, ok := n.disk.(*walDisk); ok {
		ports.Repair = d
	}
	n.core, err = newCore(n.mutant, cfg, st, ports, n.clock())
	n.repairing = errors.Is(err, consensus.ErrDamaged) && n.w.plan.rots()
	if n.repairing {
		n.w.count(waits)
		n.w.note(n, "wait", "%v", err)
		cfg.RepairOnly = true
		n.core, err = newCore(n.mutant, cfg, st, ports, n.clock())
	}
	n.check(err)
	n.seen = n.core.Status()
	if n.seen.Unread != 0 {
		n.w.count(tailsDamaged)
	}
}

// check panics if err is not nil. It is for errors that a correct process can never meet.
func (n *node) check(err error) {
	if err != nil {
		panic(fmt.Sprintf("%s: %v", n.id, err))
	}
}

// loadPrefix creates the validator from a state.
func (n *node) loadPrefix(view *elements) {
	var err error
	n.prefix, err = state.LoadPrefix(view)
	n.check(err)
	n.prefix.Inherit(n.w.genesis)
}

// read returns the entries [lo, hi) of the disk, or those before damage.
func (n *node) read(lo, hi juno.Index) []juno.Entry {
	var all []juno.Entry
	for lo < hi {
		more := n.disk.Entries(lo, hi, 1<<20)
		if len(more) == 0 {
			break
		}
		all = append(all, more...)
		lo += juno.Index(len(more))
	}
	return all
}

// crash ends the process at once. If power is set, its machine loses power too, and unsynced writes
// may be lost.
func (n *node) crash(power bool) {
	if !n.up {
		return
	}
	n.w.note(n, "crash", "power lost: %v", power)
	if power && n.written > 0 {
		n.w.count(WritesLost)
	}
	n.up, n.life = false, n.life+1
	n.core, n.advancing = nil, false
	n.disk = n.disk.crash(n.w.rng, power)
}

// later runs a function after a while, unless the process ended meanwhile.
func (n *node) later(after Micros, run func()) {
	life := n.life
	n.w.queue.plan(n.w.now+after, func() {
		if n.up && n.life == life {
			n.awake(func() { n.guard(run) })
		}
	})
}

// guard runs a function of a process. If the process is the adversary's, guard catches a panic,
// because a core that breaks rules may well panic.
func (n *node) guard(run func()) {
	if n.party.byzantine {
		defer func() {
			if caught := recover(); caught != nil {
				n.broke(caught)
			}
		}()
	}
	run()
}

// broke handles a panic in a process of the adversary. The process loses its disk, and restarts
// after a second.
func (n *node) broke(why any) {
	if v, ok := why.(*Violation); ok {
		panic(v) // a violation that the oracle has found must still fail the run
	}
	n.w.note(n, "broke", "%v", why)
	n.up, n.life, n.advancing = false, n.life+1, false
	n.disk, n.snapshots = n.w.newDisk(n), nil
	n.results = make(map[juno.Index]juno.Result)
	n.w.queue.plan(n.w.now+second, func() {
		if !n.up {
			n.guard(n.start)
		}
	})
}

// tickLater schedules the node's next tick, which schedules the one after it. A new start has ticks
// of its own.
func (n *node) tickLater(after Micros) {
	n.later(after, func() {
		n.ticks++
		n.compareStates()
		n.core.Tick(n.clock())
		n.advance()
		if n.up && !n.retryStart() {
			n.tickLater(tickEvery + n.drift)
		}
	})
}

// Append implements consensus.Validator. If the plan has real signatures, it first checks the
// client's signature, as package cluster does.
func (n *node) Append(e *juno.Entry) error {
	if n.w.plan.Real {
		if err := n.prefix.Verify([]juno.Entry{*e}); err != nil {
			return err
		}
	}
	return n.prefix.Append(e)
}

// TruncateTo implements consensus.Validator.
func (n *node) TruncateTo(index juno.Index) { n.prefix.TruncateTo(index) }

// Halted tells the core the mode, as package cluster does.
func (n *node) Halted() (halted bool, nonce uint64) { return n.prefix.Halted() }

// signer returns the key that the node signs with: the one in its newest membership that is not
// inherited.
func (n *node) signer() signer {
	config := n.config
	if int(config.Epoch) < n.w.founded {
		config = n.w.oracle.configs[n.w.founded]
	}
	m, _, ok := config.Member(n.id)
	if !ok {
		panic(fmt.Sprintf("%s is no member of epoch %d", n.id, n.config.Epoch))
	}
	return signer{n.w.book, n.w.book.byID[m.Public.ID()]}
}
