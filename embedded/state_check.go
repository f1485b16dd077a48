package embedded

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/db"
	"juno/internal/health/statecheck"
	"juno/internal/storage/rejection"
	"juno/internal/sys/inside"
)

const (
	// samplePeriod is the ledger time between two samples of a busy node.
	samplePeriod juno.Millis = 5000
	// compareEvery is how often a node sends its samples, and compares those of the voters.
	compareEvery = 2 * time.Second
)

// stateCheck exchanges state hashes with the other members (docs/SPECIFICATION.md, H4). It shares
// the engine's transport, and so works on every engine.
type stateCheck struct {
	// quarantine is why the node answers nobody; nil if it does.
	quarantine atomic.Pointer[error]
	// generation counts the changes of quarantine; see health.Verdict.
	generation atomic.Uint64
	// incurable says that the rebuilt state is contradicted too.
	incurable atomic.Bool
	// checkpoint is a verdict of the consensus that waits for the next comparison.
	checkpoint atomic.Pointer[statecheck.Verdict]
	// executedTime is that of the newest executed entry. backfill.executing guards it.
	executedTime juno.Millis
	// readiness is the other input of the node's verdict, besides the quarantine.
	readiness readiness

	mu        sync.Mutex
	transport cluster.Transport
	samples   statecheck.Table       // nil without a transport
	received  map[juno.NodeID][]byte // each member's newest frame

	// Owned by the goroutine of watchStates.
	opened  map[juno.NodeID][]byte // an idle voter repeats its frame, which is verified once
	applied juno.Index             // at the last comparison
	// confirmed is the newest entry after which the voters have confirmed the state in this run.
	confirmed juno.Index
	rebuilt   juno.Index // where the newest rejected state ended
	// reported holds the outcomes of a rejected state until they are compared, or is nil.
	reported *rejection.Outcomes
}

// tap returns a connector whose engine gets every frame but the state reports.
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

// applySampling is db.Ledger.ApplySome, which also stops before the last period that the entries
// begin. A node that catches up on years of entries thus takes few samples.
func (l *Ledger) applySampling(s *db.Ledger, entries []juno.Entry) ([]juno.Result, error) {
	c := &l.check
	if c.samples == nil || len(entries) == 0 {
		return s.ApplySome(entries)
	}
	if statecheck.BeginsPeriod(c.executedTime, &entries[0], samplePeriod) {
		s.InternalSample(inside.Key{}, l.noteSample)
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

func (l *Ledger) noteSample(pos juno.Pos, hash juno.Hash) {
	if l.spoil != nil {
		l.spoil(&hash)
	}
	l.check.mu.Lock()
	defer l.check.mu.Unlock()
	l.check.samples.Add(l.id, statecheck.Sample{Pos: pos, State: hash})
}

// watchStates compares states until ctx ends or the node fails.
func (l *Ledger) watchStates(ctx context.Context) {
	if l.check.samples == nil {
		return
	}
	l.loadOutcomes()
	defer func() { l.recordEngineRejection(l.node.Err()) }()
	l.check.applied = l.db().Applied()
	inherited := l.check.refusal() != nil
	for tick := time.Tick(compareEvery); ; {
		select {
		case <-tick:
		case <-ctx.Done():
			return
		case <-l.node.Failed():
			return
		}
		// This comes before the first comparison, which might confirm a later state whose history
		// is still wrong.
		if inherited {
			inherited = false
			l.resumeQuarantine(ctx)
		}
		members := l.Membership()
		l.sampleIfIdle(ctx)
		l.sendSamples(members)
		if verdict := l.compareSamples(members); verdict != nil {
			l.obeyVerdict(ctx, verdict)
		}
	}
}

func (l *Ledger) sampleIfIdle(ctx context.Context) {
	before := l.check.applied
	l.check.applied = l.db().Applied()
	if l.check.applied != before {
		return
	}
	// A state that has failed is reported elsewhere.
	if pos, hash, err := l.db().Projected(ctx); err == nil {
		l.noteSample(pos, hash)
	}
}

func (l *Ledger) sendSamples(members *juno.EpochConfig) {
	c := &l.check
	c.mu.Lock()
	report, transport := c.samples.Report(l.id), c.transport
	c.mu.Unlock()
	key, inForce := l.NodeKey(members.Epoch)
	_, votes := members.Voter(l.id)
	if !votes || !inForce || transport == nil || l.node.Status().Quarantine != "" {
		return
	}
	frame := report.Seal(key, l.cluster)
	for _, m := range slices.Concat(members.Voters, members.Observers) {
		if m.ID != l.id {
			transport.Send(m.ID, cluster.LaneVotes, frame)
		}
	}
}

// compareSamples returns the verdict on this node's state, or nil.
func (l *Ledger) compareSamples(members *juno.EpochConfig) *statecheck.Verdict {
	c := &l.check
	if v := c.checkpoint.Swap(nil); v != nil && v.Own.Pos.Index > c.rebuilt {
		return v
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range members.Voters {
		frame := c.received[m.ID]
		if m.ID == l.id || bytes.Equal(frame, c.opened[m.ID]) {
			continue
		}
		if report, ok := statecheck.Open(frame, m, l.cluster); ok {
			c.opened[m.ID] = frame
			c.samples.Add(m.ID, report.Samples...)
		}
	}
	return c.samples.Compare(l.id, members)
}
