package cometbft

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/unfit"
)

// TestRemovedNodeEndsItsWrites: no outcome reaches a removed node, so the writes that it has handed
// on end as unknown, and new ones as not sent.
func TestRemovedNodeEndsItsWrites(t *testing.T) {
	a := newAssembly(t)
	d := a.nodes[2]
	submit := func(tx []byte) *cluster.Ticket {
		parsed, err := parseTransaction(tx)
		if err != nil {
			t.Fatal(err)
		}
		d.node.enter(parsed.key, tx, parsed.proposal)
		return parsed.proposal.Ticket()
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	want := func(what string, ticket *cluster.Ticket, want error) {
		t.Helper()
		if _, err := ticket.Wait(ended); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", what, err, want)
		}
	}
	tx := a.command("CreateAccount a")
	executed, waiting := submit(tx), submit(a.command("CreateAccount b"))
	d.decide(1000, tx)
	removal := a.change(juno.RemoveMember(d.NodeID()))
	d.decide(2000, removal)
	want("without a certificate", executed, unfit.ErrRemovedOutcomeUnknown)
	want("in no block", waiting, unfit.ErrRemovedOutcomeUnknown)
	want("new", submit(a.command("CreateAccount c")), unfit.ErrRemoved)
	if got := d.Status().Stalled; got != unfit.Removed {
		t.Errorf("the removed node is stalled by %q", got)
	}
	a.nodes[0].decide(1000, tx)
	a.nodes[0].decide(2000, removal)
	if got := a.nodes[0].Status().Stalled; got != "" {
		t.Errorf("a member is stalled by %q", got)
	}
}

// membersOnly is a transport that, like the real ones, takes frames only from the members.
type membersOnly struct {
	cluster.Transport
	members atomic.Pointer[juno.EpochConfig]
}

func (m *membersOnly) SetMembers(config *juno.EpochConfig) { m.members.Store(config) }

func (m *membersOnly) admits(id juno.NodeID) bool {
	_, _, member := m.members.Load().Member(id)
	return member
}

func (a *assembly) connect(c cluster.TransportConfig) (_ cluster.Transport, err error) {
	m, deliver := new(membersOnly), c.Deliver
	m.SetMembers(c.Config)
	c.Deliver = func(from juno.NodeID, frame []byte) {
		if m.admits(from) {
			deliver(from, frame)
		}
	}
	m.Transport, err = a.lines.Connect(c)
	return m, err
}

// With one voter of four down, the end of the epoch needs the vote of the removed one, which here
// executes the change last.
func TestRemovedVoterCertifiesItsRemoval(t *testing.T) {
	a := newAssembly(t)
	if err := a.nodes[3].Close(); err != nil {
		t.Fatal(err)
	}
	removed := a.nodes[2].NodeID()
	removal := a.change(juno.RemoveMember(removed))
	for _, d := range a.nodes[:3] {
		d.decide(1000, removal)
	}
	for i, d := range a.nodes[:2] {
		a.wantProof(i, 2, true)
		d.node.notary.mu.Lock() // the end of the epoch is noted under it
		if d.node.notary.transport.(*membersOnly).admits(removed) {
			t.Errorf("node%d still admits the removed voter", i+1)
		}
		d.node.notary.mu.Unlock()
	}
}
