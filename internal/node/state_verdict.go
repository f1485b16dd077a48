package node

import (
	"sync/atomic"

	"juno"
	"juno/cluster"
	"juno/cluster/unfit"
	"juno/internal/directory/copymark"
	"juno/internal/node/health"
)

// readiness holds the results of the readiness checks, such as /readyz reports. The program that
// connects the node to the network makes them, and calls ObserveReadiness. An outage is the time
// for which they have been failing, so a ledger that nobody checks has none.
//
// The results are an input of the health.Verdict that this file computes, which tells the node's
// servers whether to serve reads and writes. That is not the statecheck.Verdict of state_check.go,
// which compares state hashes.
type readiness struct {
	outage health.Outage
	// keyRefused is true if the newest check has found that the other voters refuse this node's key
	// (unfit.KeyRefused).
	keyRefused atomic.Bool
}

// Verdict implements health.Source. The verdict on a ledger without a node refuses nothing in
// advance, because its user has chosen to read it.
func (i internals) Verdict() health.Verdict {
	l := i.l
	if l.node == nil {
		return health.Verdict{Copy: copymark.IsSet(l.fsys, l.dir.Path)}
	}
	status := l.Status()
	var r juno.NodeReport
	l.reportConsensus(&r, &status)
	// The finding of the newest check still counts, unless the node hears a quorum now, and so has
	// been admitted since. A known removal from the membership is the more precise cause.
	if l.readiness.keyRefused.Load() && !r.Reachable && r.Stalled != unfit.Removed {
		r.Stalled = unfit.KeyRefused
	}
	return health.OfNode(&r, health.Conditions{
		Behind: status.Behind, Stopped: l.Err() != nil, Fenced: l.guard.CheckWrite(),
		StateFailed: l.view.Load().failure() != nil,
		Outage:      l.readiness.outage.Duration(), Generation: l.check.generation.Load(),
	})
}

// ReadinessReport returns the fields of Ledger.Report that health.Ready reads. If the ledger has a
// node, it does not read the disk or query the state, so it returns while those hang. The exception
// is a log that is behind its archive, whose new entries the guard reads to compare them.
func (i internals) ReadinessReport() *juno.NodeReport {
	status, r := i.l.Status(), &juno.NodeReport{}
	i.l.reportConsensus(r, &status)
	r.Peers = peerReports(&status)
	return r
}

// ObserveReadiness records a report to which the caller has added the faults of the network.
func (i internals) ObserveReadiness(r *juno.NodeReport) {
	i.l.readiness.keyRefused.Store(r.Stalled == unfit.KeyRefused)
	// A node that is not ready has no outage of its own if no other node can commit entries either.
	// Its clients would gain nothing by leaving it.
	i.l.readiness.outage.Observe(health.Ready(r) || health.SharesOutage(r, i.l.Membership()))
}

// reportConsensus fills in the fields of a report that decide the node's verdict. Ledger.Report and
// the verdict both begin with it, so that /readyz and the ports start from the same facts.
func (l *Ledger) reportConsensus(r *juno.NodeReport, s *cluster.Status) {
	r.Node, r.Role, r.Engine = s.ID, s.Role.String(), l.settings.Engine
	r.Observing, r.Forgotten, r.Recalling = s.Observing, s.Forgotten, s.Recalling
	r.Last, r.Committed, r.Executed = s.Last.Index, s.Committed.Index, s.Applied.Index
	r.Reachable, r.Halted, r.Fetching = s.Reachable, s.Halted, s.Fetching
	r.Quarantine, r.Stalled = s.Quarantine, s.Stalled
	r.Voters, r.Quorum = len(s.Config.Voters), s.Config.Quorum()
	_, r.Voter = s.Config.Voter(s.ID)
	// If several of these causes hold, the first is reported.
	switch err := l.Err(); {
	case err != nil:
		r.Stalled = "the node has stopped: " + err.Error()
	case l.guard.Problem() != "":
		// The field Storage.Damage has the entries and the remedies.
		r.Stalled = l.guard.Last().Summary()
	case l.checkArchive() != nil:
		r.Stalled = unfit.ArchiveDown
	case l.repairs && l.view.Load().damaged():
		r.Stalled = unfit.Rebuilding
	}
}

func peerReports(s *cluster.Status) (all []juno.PeerReport) {
	for _, p := range s.Peers {
		all = append(all, juno.PeerReport{
			Node: p.Node, HeardMillis: p.Heard, Committed: p.Committed, Refused: p.Refused,
			Refusal: p.Refusal, RoundTripMicros: p.RoundTrip.Microseconds(),
		})
	}
	return all
}
