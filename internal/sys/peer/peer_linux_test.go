package peer

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"testing"

	"juno/internal/test/testenv"
)

func listen(t testing.TB, address string) net.Listener {
	l, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// connect returns both ends of a new connection.
func connect(t testing.TB, l net.Listener) (client *net.TCPConn, server net.Conn) {
	dialed, err := net.Dial("tcp", l.Addr().String())
	if err == nil {
		server, err = l.Accept()
	}
	if err != nil {
		t.Fatal(err)
	}
	return dialed.(*net.TCPConn), server
}

func TestUserOfAnOpenConnection(t *testing.T) {
	if err := Check(); err != nil {
		t.Fatal(err)
	}
	for _, host := range []string{"127.0.0.1", "127.0.0.2", "[::1]"} {
		t.Run(host, func(t *testing.T) {
			l, err := net.Listen("tcp", host+":0")
			if err != nil && host == "[::1]" {
				testenv.Privileged(t, "give loopback an IPv6 address", err)
			} else if err != nil {
				t.Fatal(err)
			}
			defer l.Close()
			client, server := connect(t, l)
			defer client.Close()
			defer server.Close()
			// A client may close its direction after the request, and wait for the response.
			for _, step := range []func() error{func() error { return nil }, client.CloseWrite} {
				errStep := step()
				if user, err := User(server); user != os.Geteuid() || errStep != nil {
					t.Errorf("the user is %d: %v, %v", user, err, errStep)
				}
			}
		})
	}
}

// The kernel reports a closed socket as root's, although its last request can still be read.
func TestClosedConnectionHasNoUser(t *testing.T) {
	l := listen(t, "127.0.0.1:0")
	for _, reset := range []bool{false, true} {
		client, server := connect(t, l)
		defer server.Close()
		if reset {
			if err := client.SetLinger(0); err != nil {
				t.Fatal(err)
			}
		}
		client.Close()
		_, _ = io.ReadAll(server) // it only waits for the end
		if user, err := User(server); !errors.Is(err, ErrUnknown) {
			t.Errorf("with reset %t, the user is %d: %v", reset, user, err)
		}
	}
}

// BenchmarkUser measures what the check adds to a new connection, beside other open connections.
func BenchmarkUser(b *testing.B) {
	for _, open := range []int{0, 10_000} {
		b.Run(fmt.Sprint("open=", open), func(b *testing.B) {
			// The other connections wait in the backlogs of their listeners. The kernel has both of
			// their sockets then, but the process needs only one descriptor for each.
			var l net.Listener
			for i := range open {
				if i%100 == 0 {
					l = listen(b, "127.0.0.1:0")
				}
				other, err := net.Dial("tcp", l.Addr().String())
				if err != nil {
					b.Fatal(err)
				}
				defer other.Close()
			}
			client, server := connect(b, listen(b, "127.0.0.1:0"))
			defer client.Close()
			defer server.Close()
			for b.Loop() {
				if _, err := User(server); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
