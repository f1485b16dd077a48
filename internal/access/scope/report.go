package scope

import "juno"

// Report returns what the reader sees of a node's status report. A limited reader gets the log
// positions and the health of the node, and no hashes, sizes, counts of work or alarms.
func (s Scope) Report(r *juno.NodeReport) *juno.NodeReport {
	if !s.Limited() {
		return r
	}
	// Only the listed fields are copied, so a new field is hidden by default. In the fields that
	// are set to -1, that value means unknown or none, whereas 0 would be a measurement.
	shown := &juno.NodeReport{
		Node: r.Node, Version: r.Version, Address: r.Address, Role: r.Role, Term: r.Term,
		Leader: r.Leader, Epoch: r.Epoch, Observing: r.Observing, Forgotten: r.Forgotten,
		Recalling: r.Recalling, Last: r.Last, Committed: r.Committed, Executed: r.Executed,
		ExecutedTime: r.ExecutedTime, Clock: r.Clock, Certified: r.Certified, Fetching: r.Fetching,
		Reachable: r.Reachable, Halted: r.Halted, ModeChange: r.ModeChange, DiskFreeBytes: -1,
		DiskWaitMillis: r.DiskWaitMillis, Rules: r.Rules, RulesMax: r.RulesMax, Voter: r.Voter,
		Voters: r.Voters, Quorum: r.Quorum, CosignedAgeMillis: -1, ArchivedAgeMillis: -1,
		Storage: juno.StorageReport{ScrubAgeMillis: -1}, DeadlinesHeld: r.DeadlinesHeld,
	}
	const hidden = "the reason is not shown to a limited reader"
	if r.Quarantine != "" {
		shown.Quarantine = hidden
	}
	if r.Stalled != "" {
		shown.Stalled = hidden
	}
	for _, p := range r.Peers {
		shown.Peers = append(shown.Peers, juno.PeerReport{
			Node: p.Node, Connected: p.Connected, Problem: p.Problem, Version: p.Version,
			HeardMillis: p.HeardMillis, Committed: p.Committed,
		})
	}
	return shown
}
