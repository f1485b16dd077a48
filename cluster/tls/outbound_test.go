package tls

import (
	"net"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// A node that cannot be reached for the same reason again and again is told of once.
func TestProblemsAreToldOnce(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	told := make(chan error, 99)
	n, err := Listen(wire.Config{
		ID: 1, Key: testKey(1), Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
		Peers:    []wire.Peer{{ID: 2, Address: l.Addr().String(), Key: testKey(2).Public()}},
		OnChange: func(s wire.PeerStatus) { told <- s.Problem },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	const attempts = 16
	for range attempts { // as a proxy does whose node is down
		conn, err := l.Accept()
		if err != nil {
			t.Fatal(err)
		}
		// Unread bytes would make some closes a reset, which is another problem.
		_, _ = conn.Read(make([]byte, 64<<10))
		_ = conn.Close()
	}
	if len(told) > 4 { // it may have been closed, or reset
		t.Errorf("%d attempts were told of %d times, first %v", attempts, len(told), <-told)
	}
}
