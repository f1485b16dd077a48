package server

import (
	"errors"
	"testing"

	"juno"
	"juno/cluster/tls"
	"juno/cluster/wire"
	"juno/cluster/zmq"
)

// Nodes and clients of different transports say so, on both sides.
func TestMixedTransports(t *testing.T) {
	key := func(n int) juno.PrivateKey {
		return juno.NewPrivateKey([juno.SeedBytes]byte{byte(n)})
	}
	problems := [3]chan error{1: make(chan error, 99), 2: make(chan error, 99)}
	var nodes [3]*wire.Endpoint
	for id, transport := range []juno.Transport{1: juno.TransportZeroMQ, 2: juno.TransportTLS} {
		if id == 0 {
			continue
		}
		n, err := listeners[transport](wire.Config{
			ID: juno.NodeID(id), Key: key(id), Listen: "127.0.0.1:0",
			Deliver:  func(juno.NodeID, []byte) {},
			Serve:    func(juno.PublicKey, []byte, func([]byte)) {},
			OnChange: func(s wire.PeerStatus) { problems[id] <- s.Problem },
		})
		if err != nil {
			t.Fatal(err)
		}
		defer n.Close()
		nodes[id] = n
	}
	await := func(what string, problems <-chan error) {
		t.Helper()
		for problem := range problems {
			if errors.Is(problem, wire.ErrTransport) {
				t.Log(problem)
				return
			}
			t.Logf("%s: first %v", what, problem)
		}
	}
	for id := 1; id < 3; id++ {
		other := 3 - id
		peers := []wire.Peer{{
			ID: juno.NodeID(other), Address: nodes[other].Address(), Key: key(other).Public(),
		}}
		err := errors.Join(nodes[id].SetPeers(peers), nodes[id].SetClients(
			[]juno.PublicKey{key(9).Public()}))
		if err != nil {
			t.Fatal(err)
		}
		await("node", problems[id])
	}
	for id, dial := range []func(wire.DialConfig) (*wire.Conn, error){1: tls.Dial, 2: zmq.Dial} {
		if id == 0 {
			continue
		}
		problems := make(chan error, 99)
		c, err := dial(wire.DialConfig{
			Address: nodes[id].Address(), Server: key(id).Public(), Key: key(9),
			Receive: func([]byte) {}, OnChange: func(err error) { problems <- err },
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		await("client", problems)
	}
}
