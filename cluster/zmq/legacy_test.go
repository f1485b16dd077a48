//go:build libzmq

package zmq

import (
	"testing"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
)

// TestLegacyClients: the requests of a client whose libzmq has the TCP connection, as in release
// 5d3b088, go to ServeLegacy, and requests from both kinds of this package's clients go to Serve.
func TestLegacyClients(t *testing.T) {
	kinds := map[string]*stream.Protocol{"builtin": builtin(), "libzmq": protocol}
	for name, kind := range kinds {
		t.Run(name+" node", func(t *testing.T) { testLegacyClients(t, kind, kinds) })
	}
}

func testLegacyClients(t *testing.T, kind *stream.Protocol, clients map[string]*stream.Protocol) {
	answer := func(text string) func(juno.PublicKey, []byte, func([]byte)) {
		return func(_ juno.PublicKey, _ []byte, reply func([]byte)) { reply([]byte(text)) }
	}
	node, client := testKey(1), testKey(2)
	n, err := stream.Listen(kind, wire.Config{
		ID: 1, Key: node, Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
		Serve: answer("current"), ServeLegacy: answer("legacy"),
	})
	check(t, err)
	defer n.Close()
	check(t, n.SetClients([]juno.PublicKey{client.Public()}))

	old := connect(t, n.Address(), node.Public(), client)
	hello := wire.Hello{Purpose: wire.PurposeClient, Key: client.Public()}
	check(t, old.Send(wire.AppendHello(nil, &hello)))
	_, err = old.Receive()
	check(t, err)
	check(t, old.Send([]byte("request")))
	if got, err := old.Receive(); string(got) != "legacy" {
		t.Errorf("client of 5d3b088: got %q, %v", got, err)
	}

	for name, kind := range clients {
		replies := make(chan string, 1)
		conn, err := stream.Dial(kind, wire.DialConfig{
			Address: n.Address(), Server: node.Public(), Key: client,
			Receive: func(frame []byte) { replies <- string(frame) },
		})
		check(t, err)
		defer conn.Close()
		if !conn.Send([]byte("request")) {
			t.Fatal("the request was not queued")
		}
		if got := <-replies; got != "current" {
			t.Errorf("%s client: got %q", name, got)
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
