//go:build libzmq

package zmq

import (
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
	"juno/cluster/wire/wiretest"
)

// relayed returns the two ends of a connection: a relay on the given side, and this package's own
// channel, through which a test can send anything.
func relayed(t *testing.T, at side) (*relay, *channel) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer l.Close()
	var conns [2]net.Conn
	conns[clientSide], err = net.Dial("tcp", l.Addr().String())
	check(t, err)
	conns[serverSide], err = l.Accept()
	check(t, err)
	var ends [2]stream.Handshaker
	ends[at], err = implementation(testKey(1 + int(at)))
	check(t, err)
	ends[1-at] = newHandshaker(t, 2-int(at))
	for _, conn := range conns {
		t.Cleanup(func() { _ = conn.Close() })
		check(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	}
	var channels [2]stream.Channel
	accepted := make(chan error)
	go func() {
		var err error
		channels[serverSide], _, err = ends[serverSide].Accept(t.Context(), conns[serverSide],
			stream.NewWake(), func(curveKey) error { return nil })
		accepted <- err
	}()
	channels[clientSide], err = ends[clientSide].Connect(t.Context(), conns[clientSide],
		stream.NewWake(), newHandshaker(t, 2).public)
	check(t, errors.Join(err, <-accepted))
	r := channels[at].(*relay)
	t.Cleanup(func() { _ = r.Close() })
	return r, channels[1-at].(*channel)
}

// libzmq would answer heartbeats and collect the parts of a message without end.
func TestLibzmqFloods(t *testing.T) {
	for _, test := range []struct {
		name  string
		flags byte
		frame string
		idle  int // frames that have come before
		sent  int
	}{
		{"heartbeats", sealedCommand, ping + "\x00\x00", 0, unansweredMax + 1},
		{"short parts", flagMore, "x", 0, unansweredMax + 1},
		{"short parts for days", flagMore, "x", idleFramesMax - 1, 1},
		{"a long part", flagMore, strings.Repeat("x", heartbeatBytesMax+1), 0, 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel() // it waits
			r, other := relayed(t, serverSide)
			r.idle = test.idle
			for range test.sent {
				check(t, other.write(test.flags, []byte(test.frame)))
			}
			check(t, errors.Join(other.Write([]byte("the end")), other.Flush()))
			if got, err := r.Read(100); err == nil || !strings.Contains(err.Error(), "too many") {
				t.Errorf("got %q, %v", got, err)
			}
		})
	}
}

// On either side libzmq sends heartbeats by itself, and short messages count as none.
func TestLibzmqHeartbeats(t *testing.T) {
	for name, at := range map[string]side{"client": clientSide, "node": serverSide} {
		t.Run(name, func(t *testing.T) {
			t.Parallel() // it waits
			r, other := relayed(t, at)
			if got, err := other.Read(100); len(got) != 0 || err != nil {
				t.Fatalf("got %q, %v, want a heartbeat", got, err)
			}
			for range 3 * unansweredMax {
				check(t, other.Write([]byte("short")))
			}
			check(t, errors.Join(other.Beat(), other.Flush()))
			for range 3 * unansweredMax {
				if got, err := r.Read(100); string(got) != "short" {
					t.Fatalf("got %q, %v", got, err)
				}
			}
		})
	}
}

// libzmq aborts at some calls if the process has no descriptor left. A connection may lack any of
// its descriptors, at either end, and only fails.
func TestLibzmqWithoutDescriptors(t *testing.T) {
	node, client := testKey(1), testKey(2)
	n, err := Listen(wire.Config{
		ID: 1, Key: node, Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
		Serve: func(juno.PublicKey, []byte, func([]byte)) {},
	})
	check(t, err)
	defer n.Close()
	check(t, n.SetClients([]juno.PublicKey{client.Public()}))
	var before syscall.Rlimit
	check(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &before))
	low := syscall.Rlimit{Cur: uint64(wiretest.OpenFiles(t) + 100), Max: before.Max}
	check(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &low))
	defer func() { check(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &before)) }()
	var held []io.Closer
	for f, err := os.Open(os.DevNull); err == nil; f, err = os.Open(os.DevNull) {
		defer f.Close()
		held = append(held, f)
	}
	for free, f := range held {
		told := make(chan error, 99)
		conn, err := Dial(wire.DialConfig{
			Address: n.Address(), Server: node.Public(), Key: client, Receive: func([]byte) {},
			OnChange: func(problem error) { told <- problem },
		})
		check(t, err)
		problem := <-told
		check(t, errors.Join(conn.Close(), f.Close()))
		if t.Logf("%d descriptors: %v", free, problem); problem == nil {
			return
		}
	}
	t.Errorf("no connection with %d descriptors", len(held))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
