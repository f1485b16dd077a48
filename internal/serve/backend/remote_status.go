package backend

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/client"
	"juno/internal/admin/diagnosis"
)

// Status implements Backend: one line for each node.
func (k *Remote) Status(ctx context.Context) ([]juno.Fact, error) {
	var facts []juno.Fact
	all := k.DistantNodes(ctx)
	for i := range all {
		facts = append(facts, juno.TextFact(all[i].Node.ID.String(), NodeLine(&all[i])))
	}
	return facts, nil
}

// NodeLine formats the status that a node has reported, in one line.
func NodeLine(n *client.NodeStatus) string {
	if n.Err != nil {
		return "no answer: " + n.Err.Error()
	}
	r := &n.Report
	text := fmt.Sprintf("%s of %s, committed %d, executed %d",
		r.Role, r.Term, r.Committed, r.Executed)
	if r.State != (juno.Hash{}) { // a limited client gets none
		text += fmt.Sprintf(", state %.8s at %d", r.State, r.StateAt)
	}
	if r.Quarantine != "" {
		text += "; QUARANTINED: " + r.Quarantine
	}
	return text
}

// Nodes asks all members for their status, and waits at most StatusWithin.
func (k *Remote) Nodes(ctx context.Context) []client.NodeStatus {
	ctx, cancel := context.WithTimeout(ctx, StatusWithin)
	defer cancel()
	return k.Client.Status(ctx)
}

// DistantNodes is Nodes for a new connection. If the reports of the other nodes suggest that a
// silent member is only far away, it asks again with a longer time limit.
func (k *Remote) DistantNodes(ctx context.Context) []client.NodeStatus {
	all := k.Nodes(ctx)
	needed := diagnosis.TimeToAnswer(all)
	if needed <= StatusWithin {
		return all
	}
	ctx, cancel := context.WithTimeout(ctx, min(needed, ConnectWithin))
	defer cancel()
	return k.Client.Status(ctx)
}

// Report implements Backend. It describes the cluster as a whole, and no particular node.
func (k *Remote) Report(ctx context.Context) (*juno.NodeReport, error) {
	nodes, head := k.recentNodes(ctx), k.Head()
	config := k.Members()
	r := &juno.NodeReport{
		Version: k.version, Role: "gateway", Leader: k.Leader(), Epoch: config.Epoch,
		Last: head.Index, Committed: head.Index, Executed: head.Index, ExecutedTime: head.Time,
		Clock: juno.Millis(time.Now().UnixMilli()), Evidence: len(k.Evidence()),
		DiskFreeBytes: -1, CosignedAgeMillis: -1, ArchivedAgeMillis: -1,
		Voters: len(config.Voters), Quorum: config.Quorum(),
	}
	for i := range nodes {
		n := &nodes[i]
		p := juno.PeerReport{
			Node: n.Node.ID, Connected: n.Err == nil, Version: n.Report.Version, HeardMillis: -1,
			Committed: n.Report.Committed,
		}
		if n.Err != nil {
			p.Problem = n.Err.Error()
		}
		r.Peers = append(r.Peers, p)
	}
	state := diagnosis.Health(config, nodes)
	r.Reachable, r.Halted, r.Stalled = state.Quorum, state.Halted, state.Stalled
	r.DeadlinesHeld = state.DeadlinesHeld
	// If the nodes refuse the gateway's key, they are reachable, and the key is why writes
	// stall.
	if _, err := k.SigningKey(); err != nil {
		r.Reachable, r.Stalled = true, err.Error()
	}
	return r, nil
}

// recentNodes returns the tracker's latest reports of the nodes. Without a tracker, it asks the
// nodes.
func (k *Remote) recentNodes(ctx context.Context) []client.NodeStatus {
	t := k.tracker
	if t == nil {
		return k.Nodes(ctx)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.nodes
}
