package server

import (
	"context"

	"juno"
	"juno/internal/node"
)

// Report returns the ledger's status report, completed with the node's version, address,
// connections and network alarms.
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
	links := linksOf(e)
	engine, _ := s.Ledger.Internal().Node().(node.LinkedNode)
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
		// A consensus engine with its own network must be connected too.
		if engine != nil && p.Connected {
			p.Problem = engine.LinkProblem(p.Node)
			p.Connected = p.Problem == ""
		}
	}
	s.observeReadiness(r, links)
	return r, nil
}
