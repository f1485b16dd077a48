package cometbft

import (
	"context"
	"errors"
	"testing"

	"juno"
	"juno/cluster"
	"juno/internal/health"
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
	want("without a certificate", executed, health.ErrRemovedInDoubt)
	want("in no block", waiting, health.ErrRemovedInDoubt)
	want("new", submit(a.command("CreateAccount c")), health.ErrRemoved)
	if got := d.Status().Stalled; got != health.Removed {
		t.Errorf("the removed node is stalled by %q", got)
	}
	a.nodes[0].decide(1000, tx)
	a.nodes[0].decide(2000, removal)
	if got := a.nodes[0].Status().Stalled; got != "" {
		t.Errorf("a member is stalled by %q", got)
	}
}
