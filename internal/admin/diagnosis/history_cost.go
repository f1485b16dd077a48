package diagnosis

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/client"
	"juno/datadir"
)

// HistoryCost returns a warning if a node that the next membership removes or replaces may be the
// last one with some early entries, or "". A new node can begin from a snapshot, so replacing the
// nodes in quick succession would lose those entries. Like QuorumCost, it must not be used for the
// rotation of a running node's key.
func HistoryCost(before, next *juno.EpochConfig, nodes []client.NodeStatus) string {
	var leaving *client.NodeStatus
	var staying []*juno.NodeReport
	for i := range nodes {
		n := &nodes[i]
		old, _, _ := before.Member(n.Node.ID)
		if kept, _, _ := next.Member(n.Node.ID); kept.Public != old.Public {
			leaving = n
		} else if n.Err == nil {
			staying = append(staying, &n.Report)
		}
	}
	if leaving == nil || len(staying) == 0 {
		return ""
	}
	last := lastEndangered(leaving, staying)
	if last == 0 {
		return ""
	}
	return fmt.Sprintf("%s may be the last node with some of the entries up to %d, because the "+
		"other nodes that respond lack them. First start every node with the setting archive, "+
		"run juno archive on the directory of %[1]s, and wait for the history of the others with "+
		"juno status --connect DIR --wait 1h", leaving.Node.ID, last)
}

// lastEndangered returns the last entry that the staying nodes lack and the leaving node may have,
// or 0.
func lastEndangered(leaving *client.NodeStatus, staying []*juno.NodeReport) juno.Index {
	queried := firstHeld(staying, func(h *juno.HistoryReport) juno.Index { return h.From })
	if leaving.Err != nil {
		// Nothing is known of a silent node, so it counts unless the others do not want the early
		// entries.
		if queried > 1 && slices.ContainsFunc(staying, wantsHistory) {
			return queried - 1
		}
		return 0
	}
	own := &leaving.Report.History
	if own.From < queried && own.From > 0 {
		return queried - 1
	}
	// A node with the setting archive counts dropped entries as its own, even if none is archived.
	logged := firstHeld(staying, func(h *juno.HistoryReport) juno.Index { return h.LogFrom })
	archived := func(r *juno.NodeReport) bool {
		return max(r.Archived, r.History.Verified)+1 >= logged
	}
	if own.LogFrom < logged && own.LogFrom > 0 && wantsHistory(&leaving.Report) &&
		!archived(&leaving.Report) && !slices.ContainsFunc(staying, archived) {
		return logged - 1
	}
	return 0
}

// wantsHistory reports whether a node waits for its early entries, or is meant to keep them.
func wantsHistory(r *juno.NodeReport) bool {
	return r.History.Rebuild != "" || r.History.LogKept != string(datadir.KeepUncertified)
}

// firstHeld returns the entry from which on some nodes together have every entry. from returns the
// first entry of one node. A node that lags counts only if it reaches the entries of the others.
func firstHeld(reports []*juno.NodeReport, from func(*juno.HistoryReport) juno.Index) juno.Index {
	newestFirst := slices.SortedFunc(slices.Values(reports), func(a, b *juno.NodeReport) int {
		return cmp.Compare(b.Executed, a.Executed)
	})
	first := from(&newestFirst[0].History)
	for _, r := range newestFirst[1:] {
		if r.Executed+1 >= first {
			first = min(first, from(&r.History))
		}
	}
	return first
}
