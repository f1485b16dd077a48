package diagnosis

import "juno/internal/node/health"

// checkHistory notes which entries a node retains. A node that is rebuilding its early entries
// counts as behind. Otherwise checkHistory warns if the node cannot query early entries and some
// node has an archive from which it could rebuild them, unless the node has log_kept = certified.
func (s *Cluster) checkHistory(n *Node) {
	h := &n.Report.History
	for _, f := range health.HistoryFacts(h) {
		s.note(n, "%s: %s", f.Name, f.Value.Text)
	}
	if h.Rebuild != "" && h.LogFrom == 1 {
		s.add(ExitBehind, n, "builds its history after a restore: %s", h.Rebuild)
		return
	}
	if h.Rebuild != "" {
		s.add(ExitBehind, n, "rebuilds entries 1 to %d from its archive: %s", h.From-1, h.Rebuild)
		return
	}
	// With log_kept = certified, the node's operator has chosen to give up the early entries.
	if h.From <= 1 || h.LogKept == "certified" {
		return
	}
	for _, other := range s.answering() {
		if archive := other.Report.History.Archive; archive != "" {
			s.add(ExitWarning, n, "cannot query entries 1 to %d: set archive in its juno.conf and "+
				"restart it; %s has archive = %s", h.From-1, other.Node.ID, archive)
			return
		}
	}
}
