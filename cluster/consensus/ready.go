package consensus

import "juno"

// Ready lists what the host must do next. The host must keep this order:
//
//  1. write Truncate, Append and Records to the log as one group, of which recovery keeps
//     everything or nothing;
//  2. sign and send Now, and hand Committed to execution, both at any time;
//  3. if Sync, sync the log, and call Core.Persisted(Seq); without Sync call Persisted at once;
//  4. sign and send After, and pass messages with Out.Self to Core.Step.
//
// Readies must be written and persisted in the order of Seq. The next one may be written before
// this one is synced, and one sync may serve several, because Persisted(seq) covers all Readies up
// to seq. A Ready belongs to the host, but its entries and payloads are shared and must not be
// changed.
type Ready struct {
	// Seq numbers the Readies of a core, from 1.
	Seq uint64
	// Truncate, if not nil, is the last index of the log on disk to keep.
	Truncate *juno.Index
	// TruncateHash is the chain hash there, which a damaged log may not know.
	TruncateHash juno.Hash
	// Append holds the entries to append after the truncation.
	Append []juno.Entry
	// Tip is the end of the chain after Truncate and Append. It is zero while the log on disk
	// continues in a damaged tail (X4). Such a Ready has neither Truncate nor Append.
	Tip juno.Pos
	// Records are hard state and certificates, to be written after the entries.
	Records []juno.Record
	// Sync says that messages wait until this group is on disk. Without it the records, if any, may
	// be written lazily, with the next group.
	Sync bool
	// After holds the messages that must not be sent before this group and all earlier ones are on
	// disk.
	After []Out
	// Now holds the messages that may be sent at once.
	Now []Out
	// Committed holds the newly committed entries, in order. All of them are already on this node's
	// disk.
	Committed []Committed
	// Forward, if not 0, is the leader to which requests older than Limits.ForwardTicks are
	// forwarded.
	Forward juno.NodeID
	// Epochs are the memberships that came into force, in order; the last one is in force now. A
	// host that checks signatures must know all of them.
	Epochs []*juno.EpochConfig
	// Certified, if not nil, proves the newest checkpoint; it is in Records too. Peers then no
	// longer need the entries up to the previous checkpoint in order to catch up (Y4).
	Certified *juno.CheckpointCertificate
	// Snapshot, if not nil, asks the host to fetch a state, because the peers no longer have the
	// entries that this node needs (Y5).
	Snapshot *SnapshotRequest
	// Reset, if not nil, makes the log drop all its entries and begin anew after this position,
	// before anything else of this Ready: a snapshot was installed (Y5).
	Reset *juno.Pos
	// Evidence holds new proofs of misbehaviour. They are in Records too.
	Evidence []*Evidence
	// Alarms are conditions that an operator must see.
	Alarms []Alarm
	// Role, if not nil, is the new role of the node.
	Role *RoleChange
}

// Out is a message to be signed (see Sign) and sent.
type Out struct {
	To      []juno.NodeID // recipients, sorted, without this node; shared, do not change
	Self    bool          // pass it to Core.Step once it is signed
	Message Message
}

// Committed is a run of consecutive committed entries.
type Committed struct {
	Entries []juno.Entry
	Pos     juno.Pos // the position of the last entry
	// Certificate proves Pos, and so all entries before it. It is nil if the node has committed Pos
	// without one, usually because f+1 voters report it as committed (N9c). The certificate of a
	// later run then proves these entries too.
	Certificate *juno.QuorumCertificate
}

// Role is what a node does in the present term.
type Role uint8

// The roles of a node (docs/internals/SPECIFICATION.md §3.1).
const (
	Follower    Role = 1 // follows the leader of the term and votes
	Candidate   Role = 2 // designated leader of the term, without an election certificate yet
	Leader      Role = 3 // proposes
	Observer    Role = 4 // follows and never votes
	Quarantined Role = 5 // others contradict its log or its state; it takes no part any more
)

var roleNames = [...]string{
	Follower: "follower", Candidate: "candidate", Leader: "leader",
	Observer: "observer", Quarantined: "quarantined",
}

// String returns the role in lower case.
func (r Role) String() string {
	if int(r) < len(roleNames) && roleNames[r] != "" {
		return roleNames[r]
	}
	return "role(?)"
}

// RoleChange is the new role of the node, with the term and its leader.
type RoleChange struct {
	Role   Role
	Term   juno.Term
	Leader juno.NodeID
}

// Alarm is a condition that no correct node can repair by itself.
type Alarm struct {
	// Text names the rule, the object, the expected and the actual value.
	Text string
}

// Status is the state of the core for operators and tests.
type Status struct {
	ID            juno.NodeID
	Role          Role
	Term          juno.Term
	Leader        juno.NodeID
	Cause         Cause     // why a term change was last asked for in this epoch, or 0
	RequestedTerm juno.Term // the highest term that this node has asked for
	Last          juno.Pos  // the end of the log
	Accepted      *juno.Pos // the position accepted in this term, or nil
	Prepared      *juno.Pos // the position prepared in this term, or nil
	Committed     juno.Pos
	HighRank      juno.Rank // the rank of the highest prepare certificate
	HighPos       juno.Pos  // the position of that certificate
	TermKnown     bool      // the base of the term is known
	Base          juno.Pos  // where the chain of the term begins, if TermKnown
	Halted        bool
	ModeNonce     uint64 // the number of the newest mode change that was obeyed
	Config        *juno.EpochConfig
	// ClockAhead is how far the leader's newest entries are ahead of this node's clock, if they are
	// so far ahead that they must wait (N12). Otherwise it is 0.
	ClockAhead juno.Millis
	// Recalling says that the node has just started or become a voter, and is asking its peers what
	// it has signed. It signs no votes until enough of them have answered (H3).
	Recalling bool
	// Forgotten says that the node's key may have signed votes of which its log has no record. The
	// node does not vote until a membership gives it another key (H3).
	Forgotten bool
	// Inherited says that the log ends in an epoch of the ledger's predecessor: the node only
	// fetches (D1).
	Inherited bool
	// Superseded says that the ledger is halted permanently: the node votes and commits no more,
	// and its host installs no state (D1).
	Superseded bool
	// ClockOffset is how far the time of the newest measured entry was ahead of this node's clock
	// when it arrived; negative if it was behind. It is 0 if no entry was measured for a minute.
	ClockOffset juno.Millis
	// Unread, if not 0, is the index of a damaged entry above the commit index. Last is the entry
	// before it. The node does not vote in the term in which it accepted the damaged entry (X4).
	Unread juno.Index
	// Repaired says that a core with Config.RepairOnly has recovered some lost data, so that the
	// start is worth another attempt.
	Repaired bool
	// Excused says that the leader is sending a slow batch or another long message, and is within
	// its grace period, during which the election timers are paused (N13).
	Excused bool
}

// outbox collects the contents of the next Ready, and tracks which Readies are on disk.
type outbox struct {
	seq       uint64 // the Seq of the newest Ready
	persisted uint64 // the highest Seq that Persisted has reported
	// gate is the Seq of a Ready that must be on disk before any further message is sent, because
	// it records that the node leads the term or that an epoch has ended
	// (docs/internals/SPECIFICATION.md §3.4). While persisted < gate, the gate is closed and no
	// message is added to Ready.Now.
	gate  uint64
	gated int // the number of calls of send while the gate was closed

	handed  juno.Index // the entries up to this index were passed on in Ready.Append
	durable juno.Index // the entries up to this index are on disk
	written []written  // the Readies with Sync that are not on disk yet

	truncate     *juno.Index // the Truncate of the next Ready
	truncateHash juno.Hash
	// These flags say that a record must be written in the next Ready.
	dirtyHard, dirtyAccepted, dirtyHighQC bool
	// These flags say that a vote or a new-term message must be sent in the next Ready.
	dirtyVote, dirtyNewTerm bool
	// dirtyHeaders and lazyHard ask for records that need no sync.
	dirtyHeaders bool
	lazyHard     bool // only the hint HardState.Committed has changed

	critical bool // the next Ready needs a sync, because messages may depend on its records
	records  []juno.Record
	ready    Ready
	role     *RoleChange
}

// written is a Ready on its way to the disk.
type written struct {
	seq  uint64
	last juno.Index // the newest entry that is durable once this Ready is
}

// send puts a message into Now, or into After while the gate is closed.
func (c *Core) send(to []juno.NodeID, m Message) {
	if c.out.persisted < c.out.gate {
		if c.out.gated++; c.out.gated <= gatedMax {
			c.sendAfter(to, m, false)
		}
		return
	}
	c.out.gated = 0
	c.out.ready.Now = append(c.out.ready.Now, Out{To: to, Message: m})
}

// gatedMax bounds the messages that send queues behind a closed gate, where a slow disk could let
// them pile up. Further messages are dropped, which is safe because the protocol repeats those that
// matter.
const gatedMax = 64

// sendAfter puts a message into After: it leaves only when everything that changed so far is on
// disk. If self is set, the host also passes the signed message back to Step.
func (c *Core) sendAfter(to []juno.NodeID, m Message, self bool) {
	c.out.ready.After = append(c.out.ready.After, Out{To: to, Self: self, Message: m})
}

// closeGate holds all further messages back until everything that changed so far is on disk.
func (c *Core) closeGate() { c.out.gate = c.out.seq + 1 }

// writeSynced adds a record to the next Ready, and makes that Ready ask for a sync.
func (c *Core) writeSynced(r juno.Record) {
	c.out.records = append(c.out.records, r)
	c.out.critical = true
}

// writeLazily adds a record on which no message depends, so it causes no sync.
func (c *Core) writeLazily(r juno.Record) { c.out.records = append(c.out.records, r) }

// Ready returns the host's next task, or false if there is none. After every input, the host calls
// it until it returns false.
func (c *Core) Ready() (Ready, bool) {
	c.commitOffered()
	// The new-term message and the vote are built only now, so that they agree with the records
	// that this Ready writes before they are sent.
	c.sendNewTerm()
	c.vote()
	c.deliver()
	o := &c.out
	r := o.ready
	tip := c.log.tip()
	r.Truncate = o.truncate
	// With a damaged tail, the log on disk does not end at the tip in memory; see Ready.Tip.
	if !c.tail.exists() {
		r.Tip = tip
	}
	if o.truncate != nil {
		r.TruncateHash = o.truncateHash
	}
	if tip.Index > o.handed {
		r.Append = c.log.slice(o.handed+1, tip.Index+1)
	}
	c.stateRecords()
	r.Records, r.Role = o.records, o.role
	r.Sync = o.critical || r.Truncate != nil || len(r.Append) > 0
	if !r.Sync && len(r.Records) == 0 && r.isEmpty() {
		return Ready{}, false
	}
	o.seq++
	r.Seq = o.seq
	o.handed = tip.Index
	if r.Sync {
		o.written = append(o.written, written{seq: r.Seq, last: tip.Index})
	}
	o.truncate, o.records, o.role, o.ready, o.critical = nil, nil, nil, Ready{}, false
	return r, true
}

// isEmpty reports whether a Ready holds nothing but writes to the log: a truncation, entries or
// records.
func (r *Ready) isEmpty() bool {
	return len(r.After) == 0 && len(r.Now) == 0 && len(r.Committed) == 0 && r.Forward == 0 &&
		len(r.Epochs) == 0 && r.Snapshot == nil && len(r.Evidence) == 0 && len(r.Alarms) == 0 &&
		r.Certified == nil && r.Reset == nil && r.Role == nil
}

// stateRecords adds a record for each part of the durable state that has changed.
func (c *Core) stateRecords() {
	o := &c.out
	o.critical = o.critical || o.dirtyHard || o.dirtyAccepted || o.dirtyHighQC
	if o.dirtyHard || o.lazyHard {
		c.hard.Committed = c.commit
		// The hint must not name an entry that a crash could lose.
		if c.commit.Index > o.durable {
			c.hard.Committed, _ = c.posAt(o.durable)
		}
		o.records = append(o.records, c.hard.Record())
	}
	if o.dirtyAccepted {
		o.records = append(o.records, c.accepted.record())
	}
	if o.dirtyHighQC {
		o.records = append(o.records, c.highQC.record())
	}
	if o.dirtyHeaders {
		o.records = append(o.records, headersRecord(c.term.headers, c.commit.Index))
	}
	o.dirtyHeaders = false
	o.dirtyHard, o.lazyHard, o.dirtyAccepted, o.dirtyHighQC = false, false, false, false
}

// posAt returns the position at an index of the log. The second result is false if the hash there
// is unknown.
func (c *Core) posAt(index juno.Index) (juno.Pos, bool) {
	h, ok := c.log.HashAt(index)
	return juno.Pos{Index: index, Hash: h}, ok
}

// Persisted reports that the Ready seq, and every one before it, is on disk. It sends nothing: the
// host must then send the messages in Ready.After, and pass the core's own ones to Step.
func (c *Core) Persisted(seq uint64) {
	o := &c.out
	o.persisted = max(o.persisted, seq)
	for len(o.written) > 0 && o.written[0].seq <= seq {
		o.durable = max(o.durable, o.written[0].last)
		o.written = o.written[1:]
	}
}
