package tls

import (
	"bufio"
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"math/big"
	"net"
	"testing"
	"time"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func testKey(n byte) juno.PrivateKey { return juno.NewPrivateKey([juno.SeedBytes]byte{n}) }

// Whoever proves no ed25519 key with TLS 1.3 is refused, and so is a key that is not admitted.
func TestStrangers(t *testing.T) {
	n, err := Listen(wire.Config{
		ID: 1, Key: testKey(1), Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	other, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, other.Public(), other)
	if err != nil {
		t.Fatal(err)
	}
	stranger, err := newCertificate(testKey(2))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]*tls.Config{
		"no certificate": {},
		"another kind of key": {
			Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: other}},
		},
		"TLS 1.2":    {Certificates: []tls.Certificate{stranger}, MaxVersion: tls.VersionTLS12},
		"a stranger": {Certificates: []tls.Certificate{stranger}},
	} {
		before := n.Inbound().Handshakes
		c.InsecureSkipVerify = true
		conn, err := tls.Dial("tcp", n.Address(), c)
		if err == nil {
			_ = conn.SetDeadline(time.Now().Add(time.Minute))
			_, _ = conn.Write(make([]byte, 600)) // it may be closed already
			if _, err = conn.Read(make([]byte, 1)); err == nil {
				t.Errorf("%s: it was answered", name)
			}
			_ = conn.Close()
		}
		if remote := (*net.OpError)(nil); !errors.As(err, &remote) || remote.Op != "remote error" {
			t.Errorf("%s: got %v, want the alert that says why", name, err)
		}
		// The other end may have our reason before it is counted here.
		testcluster.Await(t, name+": one refused handshake", func() bool {
			return n.Inbound().Handshakes == before+1
		})
	}
}

// Frames of every length come as they were. One that is longer than allowed, or cut off, is an
// error, and takes no more memory than has arrived.
func TestFrames(t *testing.T) {
	testenv.Slow(t)
	var line bytes.Buffer
	s := &channel{out: bufio.NewWriter(&line)}
	var sent [][]byte
	for _, n := range []int{1, 2, readBytes, writeBytes + 1, 256 << 10, 256<<10 + 1, 5 << 20} {
		frame := make([]byte, n)
		_, _ = rand.Read(frame)
		sent = append(sent, frame)
		if err := errors.Join(s.Write(frame), s.Beat(), s.Flush()); err != nil {
			t.Fatal(err)
		}
	}
	all := line.Bytes()
	s.in = bufio.NewReader(&line)
	for _, want := range sent {
		if got, err := s.Read(len(want)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("a frame of %d bytes: got %d, %v", len(want), len(got), err)
		}
		if got, err := s.Read(0); err != nil || len(got) != 0 {
			t.Errorf("a heartbeat: got %d bytes, %v", len(got), err)
		}
	}
	s.in = bufio.NewReader(bytes.NewReader(all))
	if _, err := s.Read(0); !errors.As(err, new(*stream.FrameError)) {
		t.Errorf("got %v, want a frame that is too long", err)
	}
	claimed := testing.Benchmark(func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			s.in.Reset(bytes.NewReader([]byte{0x7f, 0xff, 0xff, 0xff, 1}))
			if _, err := s.Read(1 << 31); !errors.Is(err, io.ErrUnexpectedEOF) {
				b.Fatalf("got %v, want an unexpected end", err)
			}
		}
	})
	if n := claimed.AllocedBytesPerOp(); n > 1<<20 {
		t.Errorf("a frame of which one byte came has taken %d bytes", n)
	}
}
