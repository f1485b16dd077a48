package cometbft

import (
	"context"
	"errors"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/internal/test/testcluster"
)

// TestAcknowledgement: an outcome waits, also for a retry, until a quorum has stored its
// certificate. A stop before that leaves it unknown.
func TestAcknowledgement(t *testing.T) {
	a := newAssembly(t)
	d, n := a.nodes[0], a.nodes[0].node.notary
	submit := func(tx []byte) *cluster.Ticket {
		parsed, err := parseTransaction(tx)
		if err != nil {
			t.Fatal(err)
		}
		d.node.enter(parsed.key, tx, parsed.proposal)
		return parsed.proposal.Ticket()
	}
	waiting := func() int {
		n.mu.Lock()
		defer n.mu.Unlock()
		return len(n.replies)
	}
	tx := a.command("CreateAccount a")
	first := submit(tx)
	d.decide(1000, tx)
	retry := submit(tx)
	testcluster.Await(t, "two outcomes and an answer", func() bool { return waiting() == 3 })

	tip, term := d.node.tip, d.Status().Term
	for _, other := range a.nodes[1:3] { // they have voted, and store nothing
		v := juno.SignVote(other.node.Secret(), a.home.Genesis.ID(), juno.Vote{
			Term: term, Node: other.NodeID(), Accepted: &tip, Prepared: &tip, Committed: tip,
		})
		n.deliver(v.Node, juno.AppendSignedVote([]byte{frameVersion, frameVote}, &v))
	}
	a.awaitProven(d, tip.Index)
	a.nodes[1].decide(1000, tx)
	testcluster.Await(t, "node2", func() bool { return n.progress.of(2).certified == tip.Index })
	if got := waiting(); got != 3 {
		t.Fatalf("%d replies wait while two of four have the certificate, want 3", got)
	}
	a.nodes[2].decide(1000, tx)
	for _, ticket := range []*cluster.Ticket{first, retry} {
		if out, err := ticket.Wait(t.Context()); err != nil || out[0].Index != tip.Index {
			t.Fatalf("got %+v, %v, want entry %d", out, err, tip.Index)
		}
	}

	tx = a.command("CreateAccount b")
	last := submit(tx)
	d.decide(2000, tx)
	if err := d.node.Stop(); err != nil {
		t.Fatal(err)
	}
	if _, err := last.Wait(t.Context()); !errors.Is(err, juno.ErrUnknown) {
		t.Errorf("without a certificate: %v, want %v", err, juno.ErrUnknown)
	}
}

// TestNumberInsideABatchIsUsed: the error is the one after which clients take new numbers.
func TestNumberInsideABatchIsUsed(t *testing.T) {
	_, path := newPair(t)
	ledger, _ := runAlone(t, path, nil)
	bank, err := ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		first juno.RequestID
		texts []string
		want  error
	}{
		{2, []string{"CreateAccount b"}, nil},
		{1, []string{"CreateAccount a", "CreateAccount other"}, juno.ErrReused},
		{1, []string{"CreateAccount a", "CreateAccount b"}, juno.ErrUnknown},
	} {
		got, err := bank.SubmitEachAt(t.Context(), c.first, c.texts, juno.Batch, nil)
		if err != nil || !errors.Is(got[0].Err, c.want) {
			t.Errorf("%q: %+v, %v, want %v", c.texts, got, err, c.want)
		}
	}
}

func TestExecutedEntryAwaitsItsCertificate(t *testing.T) {
	a := newAssembly(t)
	d := a.nodes[0]
	d.decide(1000, a.command("CreateAccount a")) // and no other voter has
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if d.node.AwaitCertified(ctx, d.Head().Index) == nil {
		t.Error("an entry that one node has executed counts as certified")
	}
}
