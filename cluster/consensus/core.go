package consensus

import (
	"errors"
	"fmt"

	"juno"
)

// The core follows these conventions:
//
//   - A method such as stepVote handles one kind of received message. Its error only says why the
//     message was dropped or postponed.
//   - Core.hard is the durable HardState, and Core.hard.Term is the current term. Core.out collects
//     the next Ready. A flag such as Core.out.dirtyHard asks that Ready to write the changed state,
//     and Core.out.dirtyVote asks it to send a new vote.
//   - Core.send sends a message without waiting for the disk, unless the gate is closed.
//     Core.sendAfter waits until the state so far is on disk. Its last argument says whether the
//     node itself receives the message too, which is how it counts its own votes.
//   - The gate is closed while every message must wait for a write to reach the disk, as after the
//     node has begun to lead or has entered an epoch.
//   - Core.votes has a ring for each voter and recent term: a ring buffer with the newest votes
//     that the node has received. The top of a vote is the highest index that it names.
//
// A quarantined node takes no part any more, because others contradict its log or state (H2). A
// recall is the question of a starting voter to its peers what it has signed before (H3). An alarm
// is a message for the operator.

// Ports are the interfaces through which the core calls its host.
type Ports struct {
	Validator Validator
	Pool      Pool
	Log       Log
	Rand      Rand
	// Repair is nil if the log cannot be repaired.
	Repair RepairPort
	// RebuildState is called when the voters have agreed on another state hash at a checkpoint than
	// this node's own. It returns at once, with false if a rebuild would not help. It is nil if the
	// host cannot replace a wrong state.
	RebuildState func(at juno.Pos, own, agreed juno.Hash) bool
}

// Core is the consensus state machine of one node. Its behaviour is a deterministic function of the
// calls of its methods and of the answers of its Ports. It is not safe for concurrent use.
type Core struct {
	id        juno.NodeID
	cluster   juno.ClusterID
	limits    Limits
	observe   bool // never vote, whatever the membership says
	validator Validator
	rebuild   func(at juno.Pos, own, agreed juno.Hash) bool // see Ports.RebuildState
	pool      Pool
	rand      Rand

	now    juno.Millis // the host's clock, which may jump in both directions
	ticks  uint64      // the number of calls of Tick; all timers count these
	offset offset      // the newest difference between an entry's time and now

	epoch *epoch              // the current epoch
	past  []*juno.EpochRecord // the records that ended all earlier epochs, oldest first
	// heritage describes the epochs inherited from a predecessor. It is empty unless the ledger was
	// created by a disaster recovery (D1).
	heritage heritage
	known    *juno.EpochConfig // see Config.Known

	// These fields are the durable state; see docs/internals/SPECIFICATION.md §3.4.
	hard         HardState
	accepted     Accepted // valid for the current term only if hasAccepted
	everAccepted bool     // accepted is set, for this term or an earlier one
	highQC       HighQC
	log          *chain
	tail         damagedTail // the unreadable end of the log on disk, if any (X4)
	tailLost     bool        // see Stored.TailLost

	role     Role
	prepared *juno.Pos // the position prepared in this term, or nil; highQC proves it
	term     termState

	// commit is the newest committed position. It never moves back.
	commit juno.Pos
	// newestProof is the newest commit certificate; it may be behind commit.
	newestProof *juno.QuorumCertificate
	delivered   juno.Index                // the newest index passed on in Ready.Committed
	proofs      []*juno.QuorumCertificate // commit certificates in (delivered, commit], ascending

	// requestedTerms, votes and reportedHalts have one element for each of epoch.voters.
	requestedTerms []juno.Term  // the highest term that each voter has asked for
	votes          []voterVotes // the recent votes of each voter
	leading        leading      // used only while this node leads
	timers         timers
	sync           syncing
	checkpoints    checkpointState
	lastHalt       *Halt               // the signed order of the halt in force, or nil
	reportedHalts  []uint64            // the highest halt number that each voter has reported
	accused        map[accusation]bool // the evidence kept in this epoch; never iterated
	recall         recall
	repair         repairing
	voteSchedule   voteSchedule
	out            outbox

	scratchIndices []juno.Index // a buffer for counting votes
}

// termState is the node's knowledge of the current term. It is reset when a term begins. Only
// headers survives a restart.
type termState struct {
	// known says that the base of the term is known. In round 0 it is known from the start, except
	// in an inherited epoch. In a later round it needs a valid election certificate. The entries of
	// the term follow base.
	known    bool
	base     juno.Pos
	election *ElectionCertificate // nil in round 0
	// endsEpoch says that this node leads, and that base is the config entry that ends the epoch.
	// The term can then only commit base, and can append nothing (N6).
	endsEpoch bool
	newTerms  []*NewTerm     // the messages received as candidate, sorted by node
	headers   []AppendHeader // the headers of accepted, uncommitted appends, in order
	buffered  []buffered     // appends that cannot be accepted yet
	commits   uint64         // the number of entries committed in this term (E7)
	exposed   bool           // evidence that ends this term was sent to the peers
	grace     gracePeriod
	clock     termClock
}

// New creates a core from the contents of a log. now is the time on the host's clock.
//
// The Validator must have been given exactly the entries of the log, or the entries before
// Stored.Unread.
func New(cfg Config, st *Stored, ports Ports, now juno.Millis) (*Core, error) {
	if err := cfg.Limits.Check(); err != nil {
		return nil, err
	}
	c := &Core{
		id: cfg.ID, cluster: cfg.Cluster, limits: cfg.Limits,
		observe: cfg.Observe || st.TailLost || cfg.RepairOnly, tailLost: st.TailLost,
		validator: ports.Validator, pool: ports.Pool, rand: ports.Rand, now: now,
		heritage: newHeritage(st.Ledger), known: cfg.Known, rebuild: ports.RebuildState,
		repair: repairing{
			port: ports.Repair, only: cfg.RepairOnly, genesis: st.Genesis, answered: make(throttle),
		},
	}
	if err := c.restore(st, ports.Log); err != nil {
		return nil, fmt.Errorf("start %s: %w", cfg.ID, err)
	}
	if cfg.HaltOrder != nil {
		c.adoptOrder(&Halt{Change: cfg.HaltOrder})
	}
	// A core that only repairs does not begin the protocol. It needs only its peers and the gaps.
	if cfg.RepairOnly {
		c.resetPeers()
		c.role = Observer
		c.noteGaps()
		return c, nil
	}
	c.begin(cfg.Recall)
	return c, nil
}

// Step processes a message from a peer, or a message of the core itself that the host has signed.
// The error says why a message was rejected; it is for traces and counters, and needs no action.
func (c *Core) Step(in Checked) error {
	if c.role == Quarantined {
		return errQuarantined
	}
	// Repair messages come first, because they are handled in all of the states below.
	if done, err := c.stepRepair(in.message); done {
		return err
	}
	// A node takes no part in the protocol if its ledger is halted permanently, if its log ends in
	// an inherited epoch, or during a recall. It then handles only a few kinds of messages.
	switch {
	case c.superseded():
		return c.stepSuperseded(in.message)
	case c.epoch.end != nil:
		return c.stepInherited(in.message)
	case c.recall.asking && !allowedDuringRecall(in.message.Kind()):
		return errRecalling
	}
	err := c.step(in.message)
	c.drainBuffered() // the message may have made a buffered append acceptable
	return err
}

var errQuarantined = errors.New("this node is quarantined and processes no messages")

// step passes a message to the handler of its kind.
func (c *Core) step(in Message) error {
	switch m := in.(type) {
	case *Vote:
		return c.stepVote(m)
	case *Append:
		return c.stepAppend(m)
	case *TermChange:
		return c.stepTermChange(m)
	case *NewTerm:
		return c.stepNewTerm(m)
	case *SyncRequest:
		return c.stepSyncRequest(m)
	case *SyncReply:
		return c.stepSyncReply(m)
	case *Checkpoint:
		return c.stepCheckpoint(m)
	case *Evidence:
		return c.stepEvidence(m)
	case *Leave:
		return c.stepLeave(m)
	case *Halt:
		return c.stepHalt(m)
	case *haltReport:
		return c.stepHaltReport(m)
	case *Revolution:
		return c.stepRevolution(m)
	case *notice:
		return c.stepNotice(m)
	}
	return fmt.Errorf("%s: unknown message", in.Kind())
}

// Tick advances the core by 10 ms. now is the clock of the host.
func (c *Core) Tick(now juno.Millis) {
	c.now = now
	c.ticks++
	if c.role == Quarantined {
		return
	}
	c.tickRepair()
	if c.repair.only {
		return
	}
	if c.superseded() {
		// A node whose ledger is halted permanently only passes that halt on; see supersede.go.
		if c.ticks%c.limits.ElectionTicks == 0 {
			c.spreadHalt(c.epoch.peers)
		}
		return
	}
	c.drainBuffered() // the time of a buffered entry may have come
	c.tickGrace()
	c.tickTimers()
	if c.ticks%c.limits.HeartbeatTicks == 0 {
		c.heartbeat()
	}
	// A halted voter reports its halt once in every Te; see halt_report.go.
	if c.ticks%c.limits.ElectionTicks == 0 {
		c.reportHalt(c.epoch.peers...)
	}
	c.tickSync()
	if c.ticks%c.limits.ElectionTicks == 0 {
		c.askProof()
	}
	c.propose()
}

// Propose makes a leader propose the entries in the pool, as far as rule N1 allows. The host calls
// it after adding entries, so that they need not wait for the next tick.
func (c *Core) Propose(now juno.Millis) {
	c.now = now
	c.propose()
}

// Status returns the present state of the core.
func (c *Core) Status() Status {
	s := Status{
		ID: c.id, Role: c.role, Term: c.hard.Term, Cause: c.timers.root,
		Leader: c.epoch.config.Leader(c.hard.Term), Last: c.log.tip(), Committed: c.commit,
		HighRank: c.highQC.Rank, HighPos: c.highQC.Pos, Halted: c.hard.Halted,
		ModeNonce: c.hard.ModeNonce,
		Config:    c.epoch.config, TermKnown: c.term.known, Base: c.term.base,
		Recalling: c.recall.asking,
		Forgotten: c.lostVote(c.epoch.config), Inherited: c.epoch.end != nil,
		Superseded: c.superseded(), Unread: c.unread(), Repaired: c.repaired(),
		Excused: c.inGrace(),
	}
	s.ClockAhead, s.ClockOffset = c.clockStatus()
	if c.epoch.votes() {
		s.RequestedTerm = c.requestedTerms[c.epoch.me]
	}
	if c.hasAccepted() {
		p := c.accepted.Pos
		s.Accepted = &p
	}
	if c.prepared != nil {
		p := *c.prepared
		s.Prepared = &p
	}
	return s
}

// alarm reports to the operator a condition that no correct node can repair by itself.
func (c *Core) alarm(format string, args ...any) {
	c.out.ready.Alarms = append(c.out.ready.Alarms, Alarm{Text: fmt.Sprintf(format, args...)})
}
