package cluster

import (
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// A follower does not verify votes that add nothing. But it is told of the newest one before a peer
// asks what it has signed: the peer may have lost it (H3).
func TestSkippedVotesAreRemembered(t *testing.T) {
	h := newHouse(t)
	if err := h.n.Stop(); err != nil {
		t.Fatal(err)
	}
	known := juno.Pos{Index: 9}
	h.n.status.Store(&Status{Status: consensus.Status{
		Role: consensus.Follower, Term: juno.TermOf(0, 0), Committed: known,
	}})
	c := &checker{node: h.n, out: make(chan incoming, 9)}
	v := h.n.newVerifier()
	say := func(m consensus.Message) {
		frame := messageFrame(consensus.Sign(m, h.n).Message())
		c.checkAll(v, []arrival{{1, frame}})
	}
	vote := func(accepted juno.Index) {
		m := &consensus.Vote{}
		m.Node, m.Accepted = 1, &juno.Pos{Index: accepted}
		say(m)
	}
	vote(3) // the first one is verified, as one now and then is
	vote(4)
	vote(5)
	say(&consensus.SyncRequest{Node: 1, Nonce: 7, From: 1})
	vote(10) // says more than this node knows
	say(&consensus.SyncRequest{Node: 1, Nonce: 8, From: 1})
	close(c.out)
	var got []any
	for in := range c.out {
		if in.refused != nil {
			t.Fatal(in.refused)
		}
		switch m := in.message.Message().(type) {
		case *consensus.Vote:
			got = append(got, m.Accepted.Index)
		case *consensus.SyncRequest:
			got = append(got, m.Kind())
		}
	}
	asked := consensus.KindSyncRequest
	want := []any{juno.Index(3), juno.Index(5), asked, juno.Index(10), asked}
	if len(got) != len(want) {
		t.Fatalf("got %v, want %v", got, want)
	}
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

// Signatures beyond one equation are all verified, and only the good ones are remembered.
func TestVerifyPartInChunks(t *testing.T) {
	h := newHouse(t)
	if err := h.n.Stop(); err != nil {
		t.Fatal(err)
	}
	key := juno.NewPrivateKey([juno.SeedBytes]byte{7})
	good := juno.Seal(key, h.n.cfg.Cluster, juno.KindCommand, []byte("signed"))
	bad := good
	bad.Body = []byte("not signed")
	checks := make([]check, clientChunkMax+1)
	for i := range checks {
		name := juno.Hash{byte(i), byte(i >> 8)}
		checks[i] = check{key.Public(), h.n.cfg.Cluster, &good, name, 0}
	}
	checks[len(checks)/2].envelope = &bad
	(&checker{node: h.n}).verifyPart(checks)
	for i, c := range checks {
		if got := h.n.seen.has(c.hash); got != (c.envelope == &good) {
			t.Errorf("signature %d is remembered: %v", i, got)
		}
	}
}
