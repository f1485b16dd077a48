package node

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/statecheck"
	"juno/datadir"
	"juno/db"
	"juno/internal/directory/rejection"
	"juno/internal/sys/vfs"
)

const (
	// samplePeriod is the ledger time between two samples of a busy node. A sample is a position
	// with the hash of the state there.
	samplePeriod juno.Millis = 5000
	// compareEvery is how often a node sends its samples, and compares them with the voters'
	// samples.
	compareEvery = 2 * time.Second
)

// stateCheck exchanges state hashes with the other members (docs/internals/SPECIFICATION.md, H4).
// It shares the engine's transport, and so works on every engine. A frame is a message on that
// transport.
//
// A comparison may give a verdict: a sample of this node, beside the hash that enough voters have
// at the same position. The verdict confirms the state if the two hashes are equal, and otherwise
// contradicts it.
type stateCheck struct {
	checkNeeds

	// quarantine is the reason why the node refuses requests, or nil.
	quarantine atomic.Pointer[error]
	// generation counts the changes of quarantine; see health.Verdict.
	generation atomic.Uint64
	// incurable is true if the voters have contradicted the rebuilt state too.
	incurable atomic.Bool
	// checkpoint is a verdict that the engine has reached at a checkpoint, or nil. RebuildState
	// stores it here, and the next comparison takes it.
	checkpoint atomic.Pointer[statecheck.Verdict]
	// executedTime is the time of the newest entry that applySampling has executed with a
	// transport, or 0. backfill.executing guards it.
	executedTime juno.Millis
	// dumping counts the goroutines that write the details of a quarantine.
	dumping sync.WaitGroup

	// mu guards transport, and the contents of samples and received.
	mu        sync.Mutex
	transport cluster.Transport
	// samples has the samples of this node and of the voters. It is nil without a transport.
	samples statecheck.Table
	// received has the newest frame from each member, not verified yet.
	received map[juno.NodeID][]byte

	// Only the goroutine of watchStates uses the following fields, and Open if the engine fails to
	// start.
	//
	// opened has the last verified frame of each voter. An idle voter repeats its frame, which is
	// then not verified again.
	opened map[juno.NodeID][]byte
	// applied is the newest executed entry at the last comparison.
	applied juno.Index
	// confirmed is the newest entry after which the voters have confirmed the state in this run.
	confirmed juno.Index
	// rebuilt is the last entry of the newest rejected state. Verdicts from checkpoints up to there
	// are about that state, and are ignored.
	rebuilt juno.Index
	// disputed counts the comparisons in which another voter has contradicted the state and none
	// has confirmed it (state_dispute.go). It is reset when confirmed changes.
	disputed int
	// reported holds the outcomes of a rejected state until they are compared, or is nil.
	reported *rejection.Outcomes
}

// checkNeeds is all that the comparison of states uses of the rest of the ledger.
type checkNeeds struct {
	dir     *datadir.Directory
	fsys    vfs.FS
	cluster juno.ClusterID
	warn    func(string)
	fatal   func(error)
	// spoil is Options.spoil.
	spoil func(*juno.Hash)
	// started is closed when the node runs, and Close waits for the goroutines in watching.
	started  <-chan struct{}
	watching *sync.WaitGroup

	id         func() juno.NodeID
	node       func() Node
	log        func() *clusterLog
	db         func() *db.Ledger
	status     func() cluster.Status
	membership func() *juno.EpochConfig
	nodeKey    func(epoch uint32) (juno.PrivateKey, bool)
	// rejectState rebuilds the state, and returns its new hash after the disputed entry, or zero.
	rejectState func(ctx context.Context, disputed juno.Index, cause error) juno.Hash
}

// tap wraps a connector so that the check receives the frames with samples, and the engine all
// other frames.
func (c *stateCheck) tap(connect cluster.Connector) cluster.Connector {
	if connect == nil {
		return nil
	}
	c.samples = statecheck.Table{}
	c.received, c.opened = map[juno.NodeID][]byte{}, map[juno.NodeID][]byte{}
	return func(config cluster.TransportConfig) (cluster.Transport, error) {
		deliver := config.Deliver
		config.Deliver = func(from juno.NodeID, frame []byte) {
			if !statecheck.IsFrame(frame) {
				deliver(from, frame)
				return
			}
			c.mu.Lock()
			defer c.mu.Unlock()
			c.received[from] = frame
		}
		transport, err := connect(config)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.transport = transport
		return transport, err
	}
}

// applySampling calls db.Ledger.ApplySome, which executes at least the first of the entries. A
// sample is taken before an entry that begins a new samplePeriod, but only if that entry is the
// first of a call. So this call stops before the last such entry among the others, and the next
// call takes a sample there. A node that catches up on years of entries thus takes few samples.
func (c *stateCheck) applySampling(s *db.Ledger, entries []juno.Entry) ([]juno.Result, error) {
	if c.samples == nil || len(entries) == 0 {
		return s.ApplySome(entries)
	}
	if statecheck.BeginsPeriod(c.executedTime, &entries[0], samplePeriod) {
		s.Sample(c.noteSample)
	}
	for i := len(entries) - 1; i > 0; i-- {
		if statecheck.BeginsPeriod(entries[i-1].Time, &entries[i], samplePeriod) {
			entries = entries[:i]
			break
		}
	}
	results, err := s.ApplySome(entries)
	if err == nil {
		c.executedTime = entries[len(results)-1].Time
	}
	return results, err
}

func (c *stateCheck) noteSample(pos juno.Pos, hash juno.Hash) {
	c.spoil(&hash)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.samples.Add(c.id(), statecheck.Sample{Pos: pos, State: hash})
}

// watchStates compares states until ctx ends or the node fails.
func (c *stateCheck) watchStates(ctx context.Context) {
	if c.samples == nil {
		return
	}
	c.loadOutcomes()
	defer func() { c.recordEngineRejection(c.node().Err()) }()
	c.applied = c.db().Applied()
	// inherited is true if an earlier run has begun the quarantine.
	inherited := c.refusal() != nil
	for tick := time.Tick(compareEvery); ; {
		select {
		case <-tick:
		case <-ctx.Done():
			return
		case <-c.node().Failed():
			return
		}
		// The state of an inherited quarantine is rebuilt before the first comparison. That
		// comparison might otherwise confirm a later state whose history is still wrong.
		if inherited {
			inherited = false
			c.resumeQuarantine(ctx)
		}
		members := c.membership()
		c.sampleIfIdle(ctx)
		c.sendSamples(members)
		if verdict := c.compareSamples(members); verdict != nil {
			c.obeyVerdict(ctx, verdict)
		}
		c.settleDispute(ctx, members)
	}
}

// sampleIfIdle takes a sample if no entry was executed since the last comparison. An idle ledger
// begins no new period, so its newest state would otherwise not be compared.
func (c *stateCheck) sampleIfIdle(ctx context.Context) {
	before := c.applied
	c.applied = c.db().Applied()
	if c.applied != before {
		return
	}
	// A state that has failed is reported elsewhere.
	if pos, hash, err := c.db().Projected(ctx); err == nil {
		c.noteSample(pos, hash)
	}
}

// sendSamples sends this node's signed samples to all other members. It sends nothing unless the
// node is a voter, and the engine itself is not in quarantine.
func (c *stateCheck) sendSamples(members *juno.EpochConfig) {
	c.mu.Lock()
	report, transport := c.samples.Report(c.id()), c.transport
	c.mu.Unlock()
	key, inForce := c.nodeKey(members.Epoch)
	_, votes := members.Voter(c.id())
	if !votes || !inForce || transport == nil || c.node().Status().Quarantine != "" {
		return
	}
	frame := report.Seal(key, c.cluster)
	for _, m := range slices.Concat(members.Voters, members.Observers) {
		if m.ID != c.id() {
			transport.Send(m.ID, cluster.LaneVotes, frame)
		}
	}
}

// compareSamples returns the verdict on this node's state, or nil.
func (c *stateCheck) compareSamples(members *juno.EpochConfig) *statecheck.Verdict {
	if v := c.checkpoint.Swap(nil); v != nil && v.Own.Pos.Index > c.rebuilt {
		return v
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range members.Voters {
		frame := c.received[m.ID]
		if m.ID == c.id() || bytes.Equal(frame, c.opened[m.ID]) {
			continue
		}
		if report, ok := statecheck.Open(frame, m, c.cluster); ok {
			c.opened[m.ID] = frame
			c.samples.Add(m.ID, report.Samples...)
		}
	}
	return c.samples.Compare(c.id(), members)
}
