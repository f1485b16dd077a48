//go:build libzmq

package zmq

import (
	"testing"

	"juno"
	"juno/cluster/wire"
)

// TestLegacyClients: the requests of a client that uses libzmq, as release 5d3b088 does, go to
// ServeLegacy, and those of this package's clients to Serve.
func TestLegacyClients(t *testing.T) {
	answer := func(text string) func(juno.PublicKey, []byte, func([]byte)) {
		return func(_ juno.PublicKey, _ []byte, reply func([]byte)) { reply([]byte(text)) }
	}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	node, client := testKey(1), testKey(2)
	n, err := Listen(wire.Config{
		ID: 1, Key: node, Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
		Serve: answer("current"), ServeLegacy: answer("legacy"),
	})
	check(err)
	defer n.Close()
	check(n.SetClients([]juno.PublicKey{client.Public()}))

	old := connect(t, n.Address(), node.Public(), client)
	hello := wire.Hello{Purpose: wire.PurposeClient, Key: client.Public()}
	check(old.Send(wire.AppendHello(nil, &hello)))
	_, err = old.Receive()
	check(err)
	check(old.Send([]byte("request")))
	if got, err := old.Receive(); string(got) != "legacy" {
		t.Errorf("libzmq: got %q, %v", got, err)
	}

	replies := make(chan string, 1)
	conn, err := Dial(wire.DialConfig{
		Address: n.Address(), Server: node.Public(), Key: client,
		Receive: func(frame []byte) { replies <- string(frame) },
	})
	check(err)
	defer conn.Close()
	if !conn.Send([]byte("request")) {
		t.Fatal("the request was not queued")
	}
	if got := <-replies; got != "current" {
		t.Errorf("this package: got %q", got)
	}
}
