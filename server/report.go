package server

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster/wire"
	"juno/internal/sys/inside"
	"juno/internal/sys/optional"
)

// Report returns what an operator wants to know of this node.
func (s *Server) Report(ctx context.Context) (*juno.NodeReport, error) {
	r, err := s.Ledger.Report(ctx)
	if err != nil {
		return nil, err
	}
	r.Version, r.Address = s.net.Software, s.Address()
	r.Alarms = append(r.Alarms, s.returned.report()...)
	e := s.net.Endpoint()
	if e == nil {
		return r, nil
	}
	r.Inbound = e.Inbound()
	r.Work.Signed += s.serving().Signed()
	links := make(map[juno.NodeID]wire.PeerStatus)
	for _, p := range e.Status() {
		links[p.ID] = p
	}
	engine, _ := s.Ledger.Internal(inside.Key{}).Node().(optional.LinkedNode)
	for i := range r.Peers {
		p := &r.Peers[i]
		link := links[p.Node]
		if !link.Twice.IsZero() {
			r.Alarms = append(r.Alarms, juno.AlarmReport{
				Time: juno.Millis(link.Twice.UnixMilli()), Text: runsTwice(p.Node),
			})
		}
		if p.Connected, p.Version = link.Connected, link.Software; link.Problem != nil {
			p.Problem = link.Problem.Error()
		}
		if engine != nil && p.Connected {
			p.Problem = engine.LinkProblem(p.Node)
			p.Connected = p.Problem == ""
		}
	}
	if waits := s.awaitsHistory(r.Last); waits != "" {
		r.Stalled = waits
	}
	if r.Stalled == "" && r.Reachable {
		r.Stalled = unheard(r, s.Ledger.Membership(), links)
	}
	return r, nil
}

// unheard returns why a node's messages reach no quorum, or "". Votes show only that a node hears
// the others: behind a one-way partition an idle node has no other sign that they do not hear it.
func unheard(
	r *juno.NodeReport, config *juno.EpochConfig, links map[juno.NodeID]wire.PeerStatus,
) string {
	reached := 0
	for _, m := range config.Voters {
		if m.ID == r.Node || links[m.ID].Connected {
			reached++
		}
	}
	if reached >= r.Quorum {
		return ""
	}
	return fmt.Sprintf("the node reaches %d of %d voters, %d are needed", reached, r.Voters,
		r.Quorum)
}
