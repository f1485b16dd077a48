package sim

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"juno"
	"juno/cluster/consensus"
)

// Plan is everything that is decided before a run begins. PlanOf derives it from a seed; a test may
// change it. A run is a function of its plan alone.
type Plan struct {
	Seed   uint64
	Mutant Mutant // the rule that every correct node breaks; usually NoMutant

	Voters    int // the initial number of voters
	Spares    int // the initial number of observers, which may become voters
	Byzantine int // the number of the adversary's nodes, all of which begin as voters
	Clients   int

	Chaos Micros // the time of the healing, at which the faults end
	Limit Micros // the time within which the cluster must then make progress

	Limits          consensus.Limits
	CheckpointEvery uint64
	Real            bool // ed25519 instead of the fast signatures
	WAL             bool // package wal on a disk in memory instead of the fast one
	Recall          bool // nodes ask what they have signed when they start (H3)
	Contracts       bool // clients also deploy and call a contract
	Credulous       bool // clients accept the first answer, which the checks must notice (B8)

	Net    Net
	Disk   Disk
	Faults Faults
	Moves  []string // the names of the adversary's moves
	Styles []style  // the style of each of the adversary's nodes
	// Disaster, if not nil, ends the run of this ledger before it heals.
	Disaster *Disaster

	atomic bool // clients also send atomic batches; it needs the rules that come with Contracts

	textBytesMax int // the length up to which clients pad their commands; 0 for none
	// rotEvery is the mean interval between two damages to the logs, which then use package wal. It
	// has no effect in some plans; see rots.
	rotEvery Micros
}

// Net configures the network.
type Net struct {
	DelayMin, DelayMax Micros
	SlowPermille       int    // how many messages in a thousand take up to SlowMax
	SlowMax            Micros // long enough that they are overtaken and arrive in later terms
	LossPermille       int
	DupPermille        int
	// CrowdPermille is how many messages in a thousand are not followed by a Ready at once, so that
	// the core processes several messages before the next Ready.
	CrowdPermille int

	bytesPerSecond int  // the rate at which a party can receive; 0 for no limit
	uplinks        bool // the limit is for what a party sends instead
	// stallPermille is how many segments in a thousand are lost under a limited bandwidth. After a
	// loss, a connection that has more to send pauses for a round trip.
	stallPermille int
}

// Disk configures the disks.
type Disk struct {
	SyncMin, SyncMax Micros
}

// Faults configures the faults of correct nodes. A field whose name ends in Every is a mean
// interval, and 0 means never.
type Faults struct {
	CrashEvery     Micros
	PartitionEvery Micros
	// CutPermille is how many times in a thousand the adversarial scheduler strikes when a node has
	// just entered a term, begun to lead, accepted, formed a certificate or committed.
	CutPermille int
	EpochEvery  Micros // changes of the membership
	HaltEvery   Micros // halts, and resumes
	FreezeEvery Micros // processes that get no CPU time for a while
	ClockSkew   Micros // the largest difference between the clocks of two nodes, without leaps
	LeapEvery   Micros // clocks that leap; all are right after healing
	Late        Micros // if not 0, one node starts only at this time
	// LoseDisk lets one correct node lose its disk. Corrupt lets one compute wrong states from some
	// moment on. Either node counts as faulty.
	LoseDisk, Corrupt bool
	// PutBack replaces the disk of a correct node by an older copy. Twin starts a second process on
	// such a copy.
	PutBack, Twin bool
}

// PlanOf derives a plan from a seed: the size of the cluster, the limits of the core, the faults
// and the adversary are all drawn at random.
func PlanOf(seed uint64) Plan { return PlanFor(seed, votersOf(seed)) }

// votersOf returns the size of the cluster of a seed. Most clusters have four to seven voters, and
// half have four.
func votersOf(seed uint64) int {
	sizes := []int{4, 4, 4, 4, 4, 4, 4, 4, 5, 5, 6, 6, 7, 7, 7, 10, 1, 4, 4, 7}
	return sizes[seed%uint64(len(sizes))]
}

// PlanFor is PlanOf for a cluster of n voters.
func PlanFor(seed uint64, n int) Plan {
	p := drawPlan(seed, n)
	p.fillNodeFault()
	return p
}

// drawPlan draws a plan for n voters, before fillNodeFault adjusts it.
func drawPlan(seed uint64, n int) Plan {
	rng := rand.New(rand.NewPCG(seed, 0x706c616e))
	p := Plan{Seed: seed, Limit: 60 * second}.fill(rng, n)
	p.fillBandwidth()
	if seed%disasterEvery == 0 {
		p.fillDisaster(true)
	}
	p.fillRot(false)
	return p
}

// fill draws the parameters that a ledger and a successor both have, for n voters.
func (p Plan) fill(rng *rand.Rand, n int) Plan {
	p.Voters, p.Clients = n, 2+rng.IntN(4)
	if rng.IntN(3) == 0 {
		p.Spares = 1 + rng.IntN(2)
	}
	p.Byzantine = juno.Faulty(n)
	if p.Byzantine > 0 && rng.IntN(3) == 0 {
		p.Byzantine = rng.IntN(p.Byzantine + 1)
	}
	p.Chaos = between(rng, 2*second, 5*second)
	if n > 7 {
		p.Chaos /= 2
	}
	p.Real = rng.IntN(100) == 0
	p.WAL = rng.IntN(8) == 0
	p.fillLimits(rng)
	p.fillNet(rng)
	p.fillFaults(rng)
	p.fillAdversary(rng)
	if rng.IntN(4) == 0 { // drawn after the fills above, so that it changes none of their draws
		p.Faults.FreezeEvery = between(rng, 200*millisecond, 2*second)
	}
	if rng.IntN(4) == 0 && p.Byzantine > 0 {
		p.Moves = append(p.Moves, confess)
	}
	if rng.IntN(4) == 0 {
		p.Faults.LeapEvery = between(rng, 300*millisecond, 3*second)
	}
	p.Recall = rng.IntN(4) > 0
	// If the adversary leaves space for one more faulty node, that may be a copied disk instead of
	// a lost disk or a wrong state. A copy needs recalls, which detect it, and the fast disk.
	if p.Byzantine < juno.Faulty(p.Voters) && rng.IntN(2) == 0 {
		p.Recall, p.WAL, p.Faults.LoseDisk, p.Faults.Corrupt = true, false, false, false
		p.Faults.PutBack = rng.IntN(2) == 0
		p.Faults.Twin = !p.Faults.PutBack
	}
	p.Contracts = rng.IntN(3) == 0
	p.atomic = rng.IntN(4) > 0
	return p
}

// fillLimits draws limits, many of them much smaller than the defaults, so that a short run reaches
// them.
func (p *Plan) fillLimits(rng *rand.Rand) {
	l := consensus.DefaultLimits()
	l.InFlightMax = 1 + rng.IntN(4)
	l.WindowEntriesMax = 32 << rng.IntN(4)
	l.BatchEntriesMax = 2 << rng.IntN(4)
	l.BatchBytesMax = 1 << (9 + rng.IntN(6))
	l.BatchTarget = 1 + rng.IntN(8)
	l.CacheEntriesMax = rng.IntN(4) * 16
	l.HeartbeatTicks = uint64(2 + rng.IntN(4))
	l.ElectionTicks = uint64(8 + rng.IntN(18))
	l.BackoffMax = 2 + rng.IntN(3)
	l.ForwardTicks = uint64(5 + rng.IntN(20))
	l.ComplainTicks = uint64(60 + rng.IntN(100))
	l.SyncTicks = uint64(1 + rng.IntN(4))
	l.RingVotes = 16 << rng.IntN(3)
	l.RingTerms = 2 + rng.IntN(3)
	l.BufferMax = 4 << rng.IntN(4)
	l.SyncBytesMax = 2 << (9 + rng.IntN(8))
	if rng.IntN(3) == 0 {
		l.ClockAheadMax = 100
	}
	if rng.IntN(6) == 0 {
		l.RotateEvery = uint64(10 + rng.IntN(40))
	}
	l.Revolution = rng.IntN(4) == 0
	l.DelayTicks = uint64(rng.IntN(4))
	// After a search for entries (Y6), a snapshot offer of the adversary is rarely taken. So half
	// of the seeds do without the search.
	if p.Seed%2 == 1 {
		l.SearchTimeouts = 0
	}
	p.Limits = l
	// In a third of the plans the interval is so long that there are no checkpoints. fillFaults and
	// fillNodeFault may shorten it afterwards.
	p.CheckpointEvery = 1 << 40
	if rng.IntN(3) > 0 {
		p.CheckpointEvery = uint64(4 << rng.IntN(4))
	}
}

func (p *Plan) fillNet(rng *rand.Rand) {
	p.Net = Net{DelayMin: 100, DelayMax: between(rng, millisecond, 15*millisecond)}
	if rng.IntN(2) == 0 {
		p.Net.LossPermille = rng.IntN(120)
	}
	if rng.IntN(2) == 0 {
		p.Net.DupPermille = rng.IntN(80)
	}
	if rng.IntN(2) == 0 {
		p.Net.SlowPermille = rng.IntN(100)
		p.Net.SlowMax = between(rng, 50*millisecond, 2*second)
	}
	if rng.IntN(3) == 0 {
		p.Net.CrowdPermille = 100 << rng.IntN(4)
	}
	p.Disk = Disk{SyncMin: 50, SyncMax: between(rng, 100, 8*millisecond)}
	if rng.IntN(5) == 0 {
		p.Disk.SyncMax *= 20
	}
}

func (p *Plan) fillFaults(rng *rand.Rand) {
	// sometimes draws a span in one of oneIn plans, and otherwise returns 0, which disables the
	// fault.
	sometimes := func(oneIn int, low, high Micros) Micros {
		if rng.IntN(oneIn) != 0 {
			return 0
		}
		return between(rng, low, high)
	}
	p.Faults = Faults{
		CrashEvery:     sometimes(2, 200*millisecond, 3*second),
		PartitionEvery: sometimes(2, 200*millisecond, 2*second),
		EpochEvery:     sometimes(3, 300*millisecond, 2*second),
		HaltEvery:      sometimes(12, 500*millisecond, 2*second),
		ClockSkew:      sometimes(3, millisecond, second),
		Late:           sometimes(4, p.Chaos/4, p.Chaos),
	}
	if rng.IntN(4) != 0 {
		p.Faults.CutPermille = 1 << rng.IntN(9)
	}
	// If the adversary has fewer than f nodes, one more node may be faulty.
	if p.Byzantine < juno.Faulty(p.Voters) {
		p.Faults.LoseDisk = rng.IntN(2) == 0
		p.Faults.Corrupt = !p.Faults.LoseDisk
		p.WAL = p.WAL || p.Faults.LoseDisk && rng.IntN(3) == 0 // some disks are damaged, not gone
		p.CheckpointEvery = min(p.CheckpointEvery, 32)         // so that a wrong state is detected
	}
}

func (p *Plan) fillAdversary(rng *rand.Rand) {
	for range p.Byzantine {
		p.Styles = append(p.Styles, style(rng.IntN(int(styleTrickling)))) // see fillBandwidth
	}
	all := moveNames()
	rng.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	switch {
	case p.Byzantine == 0:
	case rng.IntN(3) == 0: // the moves that build and support forks
		p.Moves = []string{"echo", "usurp", "fork", "seal", "invalid", "new-term"}
	default:
		p.Moves = all[:1+rng.IntN(len(all))]
	}
}

// between draws a span from low to high, both included.
func between(rng *rand.Rand, low, high Micros) Micros {
	return low + Micros(rng.Int64N(int64(high-low)+1))
}

// String describes the plan in a few lines.
func (p *Plan) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "seed %d: %d voters, %d spares, %d clients, %s of faults", p.Seed, p.Voters,
		p.Spares, p.Clients, p.Chaos)
	if p.Mutant != NoMutant {
		fmt.Fprintf(&b, ", mutant %s", p.Mutant)
	}
	fmt.Fprintf(&b, "\nnetwork %+v\ndisk %+v, wal %v, ed25519 %v\nfaults %+v\n", p.Net, p.Disk,
		p.WAL, p.Real, p.Faults)
	fmt.Fprintf(&b, "limits %+v, checkpoints every %d, recall %v, contracts %v\n", p.Limits,
		p.CheckpointEvery, p.Recall, p.Contracts)
	if p.rots() {
		fmt.Fprintf(&b, "logs damaged every %s\n", p.rotEvery)
	}
	fmt.Fprintf(&b, "adversary %v: %s", p.Styles, strings.Join(p.Moves, " "))
	if d := p.Disaster; d != nil {
		fmt.Fprintf(&b, "\ndisaster at %s, all lost %v, halted before %v, unnoticed %s; then\n%s",
			d.At, d.All, d.Halted, d.Unnoticed, d.Successor)
	}
	return b.String()
}

// String prints seconds with three decimals.
func (m Micros) String() string {
	if m < 0 { // before the recovery
		return "-" + (-m).String()
	}
	return fmt.Sprintf("%d.%03ds", m/second, m%second/millisecond)
}
