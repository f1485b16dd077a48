package node

import (
	"strings"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
)

// keySigner signs as a node does.
type keySigner struct {
	cluster juno.ClusterID
	key     juno.PrivateKey
}

func (s keySigner) Sign(kind juno.Kind, body []byte) (juno.KeyID, juno.Signature) {
	e := juno.Seal(s.key, s.cluster, kind, body)
	return e.Key, e.Signature
}

// frameOf is a message of the consensus as it is on the wire.
func frameOf(m consensus.Message) []byte { return append([]byte{1}, consensus.Encode(m)...) }

// TestEvidenceTable has node 4 vote for two chains, in many terms: SQL shows one row, on every node
// that heard of it, and after a restart.
func TestEvidenceTable(t *testing.T) { testcluster.Run(t, testEvidenceTable) }

func testEvidenceTable(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	ctx := t.Context()
	for _, l := range w.Nodes { // a node that asks what it has signed takes no evidence yet
		knows := func(s *cluster.Status) bool { return !s.Recalling }
		if err := l.Watch(ctx, knows); err != nil {
			t.Fatal(err)
		}
	}
	liar := w.Nodes[3]
	signer := keySigner{liar.cluster, liar.key}
	for term := range juno.Term(50) {
		e := &consensus.Evidence{What: consensus.EvidenceTwoVotes}
		for i := range byte(2) {
			v := &consensus.Vote{}
			v.Term, v.Node, v.Accepted = 7+term, 4, &juno.Pos{Index: 1, Hash: juno.Hash{i}}
			consensus.Sign(v, signer)
			e.Votes = append(e.Votes, v.SignedVote)
		}
		w.Nodes[0].node.(*cluster.Node).Receive(4, frameOf(e))
	}
	const ask = "SELECT kind, node, statement_a <> statement_b, found_at IS NOT NULL FROM evidence"
	const want = "votes for two chains in one term node4 1 1"
	for _, l := range w.Nodes[:3] {
		if err := l.Watch(ctx, func(s *cluster.Status) bool { return s.Evidence > 0 }); err != nil {
			t.Fatal(err)
		}
		if err := l.node.Flush(ctx); err != nil {
			t.Fatal(err)
		}
		if got := strings.TrimSpace(query(t, l, ask)); got != want {
			t.Errorf("%s shows %q, want %q", l.id, got, want)
		}
	}
	w.Stop(1)
	w.Start(1)
	if got := strings.TrimSpace(query(t, w.Nodes[0], ask)); got != want {
		t.Errorf("after a restart: %q, want %q", got, want)
	}
	if n := w.Nodes[0].Status().Evidence; n != 1 {
		t.Errorf("after a restart the status counts %d, want 1", n)
	}
}
