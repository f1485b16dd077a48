package zmq

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io"
	"net"
	"slices"
	"testing"

	"juno/cluster/stream"
)

// golden is all that a node with testKey(1) and a client with testKey(2) say to each other. The
// client's random bytes are ones, then twos; the node's are threes, fours and fives. The data was
// made with libsodium from the tables in RFC 37 and RFC 26 of ZeroMQ, without this package.
var golden = []struct{ name, hex string }{
	{"greeting of the client", "" +
		"ff00000000000000017f0301435552564500000000000000000000000000000000000000000000000000" +
		"00000000000000000000000000000000000000000000"},
	{"greeting of the server", "" +
		"ff00000000000000017f0301435552564500000000000000000000000000000001000000000000000000" +
		"00000000000000000000000000000000000000000000"},
	{"hello", "" +
		"04c80548454c4c4f01000000000000000000000000000000000000000000000000000000000000000000" +
		"00000000000000000000000000000000000000000000000000000000000000000000000000000000a4e0" +
		"9292b651c278b9772c569f5fa9bb13d906b46ab68c9df9dc2b4409f8a2090000000000000001a78aef22" +
		"f64bd9b66a4f3ab7a47c4bc8543450c822fd7357d499db8544487791947baf164e566a0b9519f88d5fce" +
		"ce2a5a30586acaed8be6b0750958bfa7affd02f61150bacf5e6a9d3e748cef9bfb77"},
	{"welcome", "" +
		"04a80757454c434f4d450505050505050505050505050505050518469b0361d44ea62b7d4ee66ec4dc7c" +
		"f9407e3c5884b0b944481e129acd54d997eeaeae3e1d314d08df89e54ac83d0a64807a7c43c33dcc75b6" +
		"5de4e26889a622cd8db1784cf95b0102cbf0a41b8fdd135190b76596e0746b4f1b7c952b62aa3e2df660" +
		"2b98097faa3a89dabfe97ecd0d799735fb3e7ac339377e02c0e8da360278888f988a7722bf19aee201c2" +
		"ebb3"},
	{"initiate", "" +
		"06000000000000012408494e495449415445040404040404040404040404040404040404040404040404" +
		"040404040404040404040404040404040404040404040404040404040404040404040404040404040404" +
		"040404040404040404040404040404040404040404040404040404040404000000000000000253d3849a" +
		"73a61064199fd66a7d9ca6ad82686563e8dac35bf691bf1eb9d11e6fea45f2c7ea8d2990791ab59caa78" +
		"d751f87fb4daec48c79575fc8a99dab20c88a53a44f40bf0cf336f866375ca1b3b0ebb52b52d78e830e5" +
		"8fad519c976e1e004faf7f58940d318321c8e06d2e59dad662f17af00e1c763f1ae846929e9d97f2c945" +
		"a5d10b469db023289dc43d094181f71c6ea371856d79b271c3607f1863d7bce5d8fa3b590f2dcd4d1984" +
		"0cb3bcea41640e"},
	{"ready", "" +
		"04410552454144590000000000000001fc765426fcc46d7aed6c4796da043c581e598d82f872c97782a6" +
		"b520c0e5074b1e5af2cdf89b35fc607d681b626b5b43deaeb3"},
	{"request", "" +
		"0028074d455353414745000000000000000302934d1e1bad8f43834a94173d9fca881aa2f32ec9928c5b"},
	{"ping", "" +
		"0028074d45535341474500000000000000040e9fb6c927706795cad5ad3a2165c76a22542d35df4c9833"},
	{"reply", "" +
		"0026074d4553534147450000000000000002ba948fcec5cd51f7f56f44440a953fa19b1368d8fa81"},
	{"pong", "" +
		"0026074d45535341474500000000000000039121e14a289747300fe74367e1435cdb32654ee214b1"},
}

var (
	ofClient = []string{"greeting of the client", "hello", "initiate", "request", "ping"}
	ofNode   = []string{"greeting of the server", "welcome", "ready", "reply", "pong"}
)

// said returns the bytes of some lines of golden.
func said(t testing.TB, names ...string) (all []byte) {
	t.Helper()
	for _, name := range names {
		i := slices.IndexFunc(golden, func(g struct{ name, hex string }) bool {
			return g.name == name
		})
		b, err := hex.DecodeString(golden[i].hex)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, b...)
	}
	return all
}

// series stands for randomness: it gives out bytes that are all the same, others each time.
type series byte

func (s *series) Read(b []byte) (int, error) {
	*s++
	copy(b, bytes.Repeat([]byte{byte(*s)}, len(b)))
	return len(b), nil
}

// script is a connection on which the other end says what was written down.
type script struct {
	net.Conn
	in  io.Reader
	out bytes.Buffer
}

func (s *script) Read(b []byte) (int, error)  { return s.in.Read(b) }
func (s *script) Write(b []byte) (int, error) { return s.out.Write(b) }

func newHandshaker(t testing.TB, n int) *handshaker {
	t.Helper()
	h, err := own(testKey(n))
	if err != nil {
		t.Fatal(err)
	}
	h.(*handshaker).offers = nil // the golden bytes have the properties of ZeroMQ alone
	return h.(*handshaker)
}

// withSeries calls f with random bytes that are known.
func withSeries(from series, f func()) {
	defer func(before io.Reader) { rand.Reader = before }(rand.Reader)
	rand.Reader = &from
	f()
}

// asNode shakes hands as the node of golden does, with a client that says what is given.
func asNode(t testing.TB, in []byte) (s *script, c stream.Channel, proof curveKey, err error) {
	t.Helper()
	s = &script{in: bytes.NewReader(in)}
	withSeries(2, func() {
		c, proof, err = newHandshaker(t, 1).Accept(t.Context(), s, stream.NewWake(),
			func(curveKey) error { return nil })
	})
	return s, c, proof, err
}

// asClient shakes hands as the client of golden does, with a node that says what is given.
func asClient(t testing.TB, in []byte) (s *script, c stream.Channel, err error) {
	t.Helper()
	s = &script{in: bytes.NewReader(in)}
	withSeries(0, func() {
		c, err = newHandshaker(t, 2).Connect(t.Context(), s, stream.NewWake(),
			newHandshaker(t, 1).public)
	})
	return s, c, err
}

// read returns the next frame that is no heartbeat.
func read(c stream.Channel) (frame []byte, err error) {
	for len(frame) == 0 && err == nil {
		frame, err = c.Read(1 << 20)
	}
	return frame, err
}

func TestGolden(t *testing.T) {
	s, node, proof, err := asNode(t, said(t, ofClient...))
	if err != nil {
		t.Fatal(err)
	}
	if want := newHandshaker(t, 2).public; proof != want {
		t.Errorf("the client has proven %x, want %x", proof, want)
	}
	got, err := read(node)
	if string(got) != "request" || err != nil {
		t.Errorf("got %q, %v, want the request", got, err)
	}
	if err := node.Write([]byte("reply")); err != nil {
		t.Error(err)
	}
	if _, err := read(node); !errors.Is(err, io.EOF) { // after the heartbeat
		t.Errorf("got %v, want the end", err)
	}
	if err := errors.Join(node.Flush(), node.Beat(), node.Flush()); err != nil {
		t.Error(err)
	}
	if got, want := s.out.Bytes(), said(t, ofNode...); !bytes.Equal(got, want) {
		t.Errorf("the node said\n%x, want\n%x", got, want)
	}
	// Nobody has asked since, so the node speaks by itself.
	before := s.out.Len()
	if err := errors.Join(node.Beat(), node.Flush()); err != nil || s.out.Len() == before {
		t.Errorf("the node said nothing, %v", err)
	}

	s, client, err := asClient(t, said(t, ofNode...))
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(client.Write([]byte("request")), client.Beat(), client.Flush())
	if err != nil {
		t.Error(err)
	}
	if got, want := s.out.Bytes(), said(t, ofClient...); !bytes.Equal(got, want) {
		t.Errorf("the client said\n%x, want\n%x", got, want)
	}
	if got, err = read(client); string(got) != "reply" || err != nil {
		t.Errorf("got %q, %v, want the reply", got, err)
	}
	if _, err := read(client); !errors.Is(err, io.EOF) { // after the heartbeat
		t.Errorf("got %v, want the end", err)
	}
}
