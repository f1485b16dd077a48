package sim

import (
	"slices"

	"juno"
)

// Count is a kind of event that runs count, so that a campaign of many runs can show which faults
// it has covered.
type Count int

// These are the events that are counted in Stats.Counts.
const (
	Events Count = iota
	Messages
	Commits        // entries of the committed history
	Terms          // terms with a correct node's new-term message, or enough votes to prepare
	Epochs         // epochs after the first
	MembersChanged // epochs with other voters than the one before
	KeysChanged    // epochs in which a node has another key than in the one before
	Kills          // processes that were killed while their machine kept running
	PowerFailures  // power failures of a machine
	WritesLost     // power failures amid a write: what was not synced may be gone
	DisksLost      // disks that were lost entirely
	BitsFlipped    // bits flipped in a log, which a strict open must detect
	StatesDamaged  // nodes that executed wrongly from some entry on
	Reborn         // nodes that lost a disk and got another key
	Quarantines    // nodes that found themselves contradicted
	Partitions     // partitions and cut links
	Strikes        // strikes of the adversarial scheduler
	Halted         // nodes that a halt reached
	Resumed        // nodes that went on after that
	Certified      // certified checkpoints, once for each node
	Dropped        // logs cut below a checkpoint
	Installed      // states that a node took from another one
	Freezes        // processes that got no CPU time for a while
	Leaps          // jumps of clocks
	PutBacks       // voters whose disk was replaced by an older copy
	Twins          // processes that were started on a copy of a voter's disk
	Crowds         // messages that came while more were waiting
	Lies           // messages that one of the adversary's nodes made up
	Convictions    // pieces of evidence that correct nodes found
	Answers        // results that a client accepted
	Batches        // client batches that are not atomic
	KeyOps         // key rotations of clients
	Observed       // entries that nodes without a vote executed
	Deployed       // contract modules that were deployed
	Upgraded       // modules that were upgraded to another version
	Called         // calls of module functions that only read
	Placed         // holds that were placed
	Captured       // holds that were captured, mostly in part
	Voided         // holds that were voided
	Failed         // programs that failed after they had moved money
	Exhausted      // programs that ran out of gas after they had moved money
	TwinRuns       // runs with two processes that share a key
	WALRuns        // runs on package wal
	RealRuns       // runs with ed25519
	recoveries     // recoveries after the loss of a quorum
	entriesLost    // committed entries that recoveries have lost
	seededStates   // nodes of a successor that began with an inherited state
	joiners        // nodes of a successor that began with an empty log
	misleads       // answers of the adversary to nodes in an inherited epoch
	retries        // requests that were sent to a ledger and to its successor
	atomicApplied  // applied atomic batches, at each execution on a correct node
	atomicRefused  // refused atomic batches, at each execution on a correct node
	rotRuns        // runs in which logs are damaged
	rotFlipped     // flipped bits
	rotZeroed      // zeroed runs of sectors
	rotCut         // truncated files
	rotMisdirected // misdirected runs of sectors
	stoppedDamaged // damage to a node that was not running
	tailsLost      // logs that lost their end and the promises
	waits          // starts that waited for a repair
	tailsDamaged   // starts with damage above the commit index
	patches        // repair data that peers sent
	byzantineNamed // Byzantine nodes that a repair has named
	repairs        // damaged places in files that were repaired
	statesFound    // wrong states that the comparison has found
	counts
)

var countNames = [counts]string{
	Events: "events", Messages: "messages", Commits: "commits", Terms: "terms",
	Epochs: "epochs", MembersChanged: "epochs with other voters",
	KeysChanged: "epochs with another node key", Kills: "processes killed",
	PowerFailures: "power failures", WritesLost: "power failures amid a write",
	DisksLost: "disks lost", BitsFlipped: "bits flipped in a log", StatesDamaged: "states damaged",
	Reborn: "nodes back under another key", Quarantines: "quarantines", Partitions: "partitions",
	Strikes: "strikes at a bad moment", Halted: "nodes halted", Resumed: "nodes resumed",
	Certified: "checkpoints certified", Dropped: "logs dropped", Installed: "states transferred",
	Freezes: "processes frozen", Leaps: "clocks that leapt",
	PutBacks: "backups put back", Twins: "copies started beside a voter",
	Crowds: "messages in a full inbox",
	Lies:   "Byzantine acts", Convictions: "evidence", Answers: "answers believed",
	Batches: "client batches", KeyOps: "client keys changed",
	Observed: "entries of observers", Deployed: "modules deployed", Upgraded: "modules upgraded",
	Called: "modules asked", Placed: "holds placed", Captured: "holds captured",
	Voided: "holds voided", Failed: "programs that failed", Exhausted: "programs out of gas",
	TwinRuns: "runs with twins", WALRuns: "runs on the real log",
	RealRuns:   "runs with ed25519",
	recoveries: "recoveries", entriesLost: "committed entries lost with a quorum",
	seededStates: "nodes seeded with a state", joiners: "empty nodes of a successor",
	misleads: "lies about an inherited history", retries: "requests retried after a recovery",
	atomicApplied: "atomic batches applied", atomicRefused: "atomic batches refused",
	rotRuns: "runs with damaged logs", rotFlipped: "damage: bits flipped",
	rotZeroed: "damage: sectors zeroed", rotCut: "damage: files truncated",
	rotMisdirected: "damage: sectors misdirected", stoppedDamaged: "damage to stopped nodes",
	tailsLost: "ends of logs lost", waits: "starts that waited for a repair",
	tailsDamaged: "starts with a damaged tail", patches: "patches from peers",
	byzantineNamed: "liars named by a repair", repairs: "places repaired",
	statesFound: "wrong states found",
}

// String says what is counted.
func (c Count) String() string { return countNames[c] }

// Stats is what happened in a run, or in many.
type Stats struct {
	Counts [counts]int
	Healed Micros // how long it took to make progress after healing
	End    Micros // how long the run was
}

// Add adds the counts of o to s, and keeps the longer of each duration.
func (s *Stats) Add(o *Stats) {
	for c := range counts {
		s.Counts[c] += o.Counts[c]
	}
	s.Healed, s.End = max(s.Healed, o.Healed), max(s.End, o.End)
}

// count notes that something happened.
func (w *World) count(c Count) { w.Stats.Counts[c]++ }

// sum fills in the statistics that are known only at the end of a run. It leaves out the entries
// and epochs that the ledger has inherited.
func (w *World) sum() {
	s := &w.Stats
	s.Healed, s.End = w.now-w.plan.Chaos, w.now
	o := w.oracle
	s.Counts[Commits] = len(o.golden) - 1 - int(o.bases[w.founded].Index)
	s.Counts[Terms] = len(o.terms)
	s.Counts[Epochs] = len(o.configs) - 1 - w.founded
	for i := w.founded + 1; i < len(o.configs); i++ {
		before, now := o.configs[i-1], o.configs[i]
		if !sameVoters(before, now) {
			w.count(MembersChanged)
		}
		if rekeyed(before, now) {
			w.count(KeysChanged)
		}
	}
	for _, style := range w.plan.Styles {
		if style == styleTwins {
			s.Counts[TwinRuns] = 1
		}
	}
	if w.plan.WAL || w.plan.rots() {
		s.Counts[WALRuns] = 1
	}
	if w.plan.Real {
		s.Counts[RealRuns] = 1
	}
}

func sameVoters(a, b *juno.EpochConfig) bool { return slices.Equal(voters(a), voters(b)) }

// rekeyed reports whether a node has one key in a and another one in b.
func rekeyed(a, b *juno.EpochConfig) bool {
	for _, m := range slices.Concat(b.Voters, b.Observers) {
		if old, _, ok := a.Member(m.ID); ok && old.Public != m.Public {
			return true
		}
	}
	return false
}
