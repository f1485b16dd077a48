//go:build libzmq

package zmq

import (
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	zmq4 "github.com/pebbe/zmq4"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
	"juno/cluster/wire/wiretest"
	"juno/internal/test/testcluster"
)

// greeting is the ZMTP greeting of a CURVE client.
const greeting = "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x03\x00CURVE"

// builtin returns the protocol of a build without the tag libzmq.
func builtin() *stream.Protocol {
	p := *protocol
	p.Own = own
	return &p
}

func suite(p *stream.Protocol) wiretest.Transport {
	return wiretest.Transport{
		Listen: func(cfg wire.Config) (*wire.Endpoint, error) { return stream.Listen(p, cfg) },
		Dial:   func(cfg wire.DialConfig) (*wire.Conn, error) { return stream.Dial(p, cfg) },

		Connect: connect, Accept: accept, Greeting: greeting,
		Garbage: []string{
			strings.Replace(greeting, "CURVE", "NULL", 1) + strings.Repeat("\x00", 100),
		},
	}
}

// The two count the descriptors of the process, so make test-libzmq runs each in its own.
func TestConformance(t *testing.T)       { wiretest.Run(t, suite(builtin())) }
func TestLibzmqConformance(t *testing.T) { wiretest.Run(t, suite(protocol)) }

func BenchmarkBuiltin(b *testing.B) { wiretest.Bench(b, suite(builtin())) }
func BenchmarkLibzmq(b *testing.B)  { wiretest.Bench(b, suite(protocol)) }

// raw is a socket that may break every rule of the protocol.
type raw struct {
	*zmq4.Socket
	to string // a ROUTER's name for the other end; empty for a DEALER
}

// newRaw returns a socket in a context of its own. If server is nil, the socket is a CURVE server;
// it admits every key, because its context has no ZAP handler.
func newRaw(t testing.TB, kind zmq4.Type, key juno.PrivateKey, server *juno.PublicKey) *raw {
	t.Helper()
	ctx, err := zmq4.NewContext()
	if err != nil {
		t.Fatal(err)
	}
	s, err := ctx.NewSocket(kind)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = s.Close()
		_ = ctx.Term()
	})
	z85 := func(k curveKey) string { return zmq4.Z85encode(string(k[:])) }
	public, err := curvePublic(key.Public())
	if err != nil {
		t.Fatal(err)
	}
	const patience = time.Minute
	err = errors.Join(s.SetLinger(0), s.SetRcvtimeo(patience), s.SetReconnectIvl(-1),
		// The queue has no limit, so a send could only wait for a connection that has ended.
		s.SetSndhwm(0), s.SetSndtimeo(0),
		s.SetCurvePublickey(z85(public)), s.SetCurveSecretkey(z85(curveSecret(key))))
	if server == nil {
		err = errors.Join(err, s.SetCurveServer(1))
	} else {
		k, _ := curvePublic(*server)
		err = errors.Join(err, s.SetCurveServerkey(z85(k)))
	}
	if err != nil {
		t.Fatal(err)
	}
	return &raw{Socket: s}
}

func connect(
	t testing.TB, address string, server juno.PublicKey, key juno.PrivateKey,
) wiretest.Raw {
	t.Helper()
	r := newRaw(t, zmq4.DEALER, key, &server)
	if err := r.Connect("tcp://" + address); err != nil {
		t.Fatal(err)
	}
	return r
}

func accept(t testing.TB, key juno.PrivateKey) (string, func() (wiretest.Raw, []byte)) {
	t.Helper()
	r := newRaw(t, zmq4.ROUTER, key, nil)
	err := r.Bind("tcp://127.0.0.1:*")
	if err != nil {
		t.Fatal(err)
	}
	endpoint, err := r.GetLastEndpoint()
	if err != nil {
		t.Fatal(err)
	}
	return endpoint[len("tcp://"):], func() (wiretest.Raw, []byte) {
		t.Helper()
		parts, err := r.RecvMessageBytes(0)
		if err != nil {
			t.Fatal(err)
		}
		return &raw{r.Socket, string(parts[0])}, parts[1]
	}
}

func (r *raw) Send(frame []byte) error {
	if r.to != "" {
		_, err := r.SendMessage(r.to, frame)
		return err
	}
	_, err := r.SendMessage(frame)
	return err
}

// Receive implements wiretest.Raw. libzmq does not report that a connection has ended, but a DEALER
// that does not reconnect is no longer writable then.
func (r *raw) Receive() ([]byte, error) {
	poller := zmq4.NewPoller()
	poller.Add(r.Socket, zmq4.POLLIN)
	for end := time.Now().Add(time.Minute); time.Now().Before(end); {
		switch events, err := r.GetEvents(); {
		case err != nil:
			return nil, err
		case events&zmq4.POLLIN != 0:
			return r.RecvBytes(0)
		case events&zmq4.POLLOUT == 0:
			return nil, io.EOF
		}
		if _, err := poller.Poll(10 * time.Millisecond); err != nil {
			return nil, err
		}
	}
	return nil, os.ErrDeadlineExceeded
}

// A message of several parts is none of ours, and ends the connection on both sides.
func TestMessagesOfSeveralParts(t *testing.T) {
	testMessagesOfSeveralParts(t, builtin())
	testMessagesOfSeveralParts(t, protocol)
}

func testMessagesOfSeveralParts(t *testing.T, p *stream.Protocol) {
	refused := make(chan struct{}, 9)
	n, err := stream.Listen(p, wire.Config{
		ID: 1, Key: testKey(1), Listen: "127.0.0.1:0",
		Deliver: func(_ juno.NodeID, frame []byte) { t.Errorf("delivered %q", frame) },
		OnChange: func(s wire.PeerStatus) {
			if errors.Is(s.Problem, wire.ErrVersion) {
				refused <- struct{}{}
			}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	address, next := accept(t, testKey(2))
	peers := []wire.Peer{{ID: 2, Address: address, Key: testKey(2).Public()}}
	if err := n.SetPeers(peers); err != nil {
		t.Fatal(err)
	}
	fake, _ := next()
	if _, err := fake.(*raw).SendMessage(fake.(*raw).to, "a", "b"); err != nil {
		t.Fatal(err)
	}
	<-refused
	m := connect(t, n.Address(), testKey(1).Public(), testKey(2)).(*raw)
	hello := wire.Hello{Purpose: wire.PurposeBulk, From: 2, To: 1, Key: testKey(2).Public()}
	if _, err := m.SendMessage(wire.AppendHello(nil, &hello)); err != nil {
		t.Fatal(err)
	}
	if b, err := m.Receive(); err != nil {
		t.Fatal(err)
	} else if a, _, err := wire.ParseAnswer(b); err != nil || a.Code != wire.CodeOK {
		t.Fatalf("%+v, %v; want code 0", a, err)
	}
	before := n.Inbound().Frames
	if _, err := m.SendMessage("x", "forged"); err != nil {
		t.Fatal(err)
	}
	testcluster.Await(t, "the refusal of a message of two parts", func() bool {
		return n.Inbound().Frames != before
	})
}
