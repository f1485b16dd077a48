package tls

import (
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
	"juno/cluster/wire/wiretest"
	"juno/internal/test/testenv"
)

// greeting is how a ClientHello begins.
const greeting = "\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03"

var suite = wiretest.Transport{
	Listen: Listen, Dial: Dial, Connect: connect, Accept: accept, Greeting: greeting,
	Garbage: []string{greeting + strings.Repeat("\x00", 600)},
}

func TestConformance(t *testing.T) {
	testenv.Slow(t)
	wiretest.Run(t, suite)
}

func BenchmarkTransport(b *testing.B) { wiretest.Bench(b, suite) }

// raw is a channel that may break every rule of the protocol.
type raw struct {
	*channel
	conn net.Conn
}

func (r raw) Send(frame []byte) error { return errors.Join(r.Write(frame), r.Flush()) }
func (r raw) Close() error            { return r.conn.Close() }

func (r raw) Receive() (frame []byte, err error) {
	for len(frame) == 0 && err == nil { // it is a heartbeat
		frame, err = r.Read(wire.FrameBytesDefault)
	}
	return frame, err
}

// newRaw shakes hands on one side of a connection.
func newRaw(
	t testing.TB, conn net.Conn, side func(net.Conn, *tls.Config) *tls.Conn, key juno.PrivateKey,
) raw {
	t.Helper()
	t.Cleanup(func() { _ = conn.Close() })
	own, err := newCertificate(key)
	if err != nil {
		t.Fatal(err)
	}
	if err := conn.SetDeadline(time.Now().Add(time.Minute)); err != nil {
		t.Log(err)
	}
	c := side(conn, newConfig(own, func(wire.HandshakeKey) error { return nil }))
	if err := c.Handshake(); err != nil {
		t.Log(err) // as where there are too many
	}
	return raw{newChannel(c), conn}
}

func connect(
	t testing.TB, address string, _ juno.PublicKey, key juno.PrivateKey,
) wiretest.Raw {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	return newRaw(t, conn, tls.Client, key)
}

func accept(t testing.TB, key juno.PrivateKey) (string, func() (wiretest.Raw, []byte)) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l.Addr().String(), func() (wiretest.Raw, []byte) {
		t.Helper()
		conn, err := l.Accept()
		if err != nil {
			t.Fatal(err)
		}
		r := newRaw(t, conn, tls.Server, key)
		first, err := r.Receive()
		if err != nil {
			t.Fatal(err)
		}
		return r, first
	}
}
