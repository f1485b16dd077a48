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
			a, b := net.Pipe()
			accepted := make(chan stream.Channel, 1)
			go func() {
				admit := func(wire.HandshakeKey) error { return nil }
				c, _, _ := server.Accept(t.Context(), b, nil, admit) // Connect fails with it
				accepted <- c
			}()
			connected, err := client.Connect(t.Context(), a, nil, server.(*handshaker).public)
			if err != nil {
				t.Fatal(err)
			}
			if connected.(*channel).Compresses() != offers[server] ||
				(<-accepted).(*channel).Compresses() != offers[client] {
				t.Errorf("the client offers %v and the server %v", offers[client], offers[server])
			}
		}
	}
}
