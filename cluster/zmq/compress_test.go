package zmq

import (
	"net"
	"testing"

	"juno/cluster/stream"
	"juno/cluster/wire"
)

func TestCompressionFollowsTheOtherEndsOffer(t *testing.T) {
	current, _ := own(testKey(1))
	offers := map[stream.Handshaker]bool{current: true, newHandshaker(t, 1): false}
	for client := range offers {
		for server := range offers {
			a, b := connected(t)
			accepted := make(chan stream.Channel, 1)
			go func() {
				admit := func(wire.HandshakeKey) error { return nil }
				c, _, _ := server.Accept(t.Context(), b, nil, admit) // Connect fails with it
				accepted <- c
			}()
			dialed, err := client.Connect(t.Context(), a, nil, server.(*handshaker).public)
			if err != nil {
				t.Fatal(err)
			}
			if dialed.(*channel).Compresses() != offers[server] ||
				(<-accepted).(*channel).Compresses() != offers[client] {
				t.Errorf("the client offers %v and the server %v", offers[client], offers[server])
			}
		}
	}
}

// connected returns both ends of a TCP connection. The two greetings are sent at the same time,
// which net.Pipe cannot take, because it has no buffer.
func connected(t *testing.T) (client, server net.Conn) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if client, err = net.Dial("tcp", l.Addr().String()); err == nil {
		server, err = l.Accept()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = client.Close(), server.Close() })
	return client, server
}
