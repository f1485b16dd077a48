package cometbft

import (
	"testing"

	"juno"
	"juno/cluster"
	"juno/internal/node"
)

// installedLog is a log that begins after a state which was fetched from other nodes.
type installedLog struct{ cluster.Log }

func (installedLog) First() juno.Index { return 1001 }

// countingTransport counts the frames that it is asked to send.
type countingTransport struct {
	cluster.Transport
	sent int
}

func (c *countingTransport) Send(juno.NodeID, cluster.Lane, []byte) bool {
	c.sent++
	return true
}

// A node that has installed a state is ahead of a member that asks for help, but has no certificate
// until it stores its first one.
func TestNodeWithoutACertificateSendsNoHelp(t *testing.T) {
	transport := &countingTransport{}
	n := &notary{
		options:   &node.EngineOptions{Config: cluster.Config{Log: installedLog{}}},
		transport: transport,
	}
	n.help(2, 0, 5)
	if transport.sent != 0 {
		t.Errorf("it sent %d frames, want none", transport.sent)
	}
}
