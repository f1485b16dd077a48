package cometbft

import (
	"testing"
	"time"

	"github.com/cometbft/cometbft/p2p"

	"juno"
)

// TestStopClosesLateConnections connects a member between the two steps of CometBFT's shutdown,
// which stops the switch before it closes the listener.
func TestStopClosesLateConnections(t *testing.T) {
	_, path := newPair(t)
	l, n := runAlone(t, path, nil)
	filtered := make(chan error, 1)
	lines := n.comet.Switch().(*p2p.Switch)
	p2p.SwitchPeerFilters(func(peers p2p.IPeerSet, p p2p.Peer) error {
		err := n.admission.filter(peers, p)
		filtered <- err
		return err
	})(lines)
	if err := lines.Stop(); err != nil {
		t.Fatal(err)
	}
	answers := dial(t, n, func(id p2p.ID) string {
		return introduce(n.options.Cluster, 1, id, []juno.PrivateKey{n.Secret()})
	})
	if err := <-filtered; err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	select {
	case <-answers:
	case <-time.After(time.Minute): // An unanswered ping would close it after 105 seconds.
		t.Fatal("the member is still connected to the stopped node")
	}
}
