package zmq

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"juno/cluster/stream"
)

// framed returns a command of the handshake as it is sent.
func framed(t *testing.T, name string, b []byte) []byte {
	t.Helper()
	s := &script{}
	if err := newChannel(s, nil, clientSide).writeCommand(name, b); err != nil {
		t.Fatal(err)
	}
	return s.out.Bytes()
}

// Both ends refuse metadata that is malformed or names a socket that they cannot talk to.
func TestMetadata(t *testing.T) {
	shared := ofConnection(t)
	initiate := said(t, "initiate")[9+len(commandInitiate)+cookieBytes:]
	plain, _, _ := openNumbered(initiate, "CurveZMQINITIATE", &shared)
	for _, test := range []struct {
		metadata     string
		node, client bool // accepts it
	}{
		{string(metadata(dealer)), true, true},
		{string(metadata(router)), true, true},
		{string(metadata("REQ")), true, false},
		{string(metadata("REP")), false, true},
		{string(metadata("PUB")), false, false},
		{"", true, true},
		{"\x03X-A\x00\x00\x00\x01b", true, true},
		{"\x0bsocket-type\x00\x00\x00\x03PUB", false, false},
		{"\x00\x00\x00\x00\x00", false, false},
		{"\x03X-A\x00\x00\x00", false, false},
		{"\x03X-A\xff\xff\xff\xffb", false, false},
	} {
		sealed := slices.Concat(plain[:keyBytes+vouchBytes], []byte(test.metadata))
		_, _, _, err := asNode(t, claim(t, sealed))
		if errors.As(err, new(*stream.FrameError)) == test.node || (err == nil) != test.node {
			t.Errorf("%q: the node says %v", test.metadata, err)
		}
		ready := seal(number(1), []byte(test.metadata), numbered("CurveZMQREADY---", number(1)),
			&shared)
		_, _, err = asClient(t, append(said(t, "greeting of the server", "welcome"),
			framed(t, commandReady, ready)...))
		if errors.As(err, new(*stream.FrameError)) == test.client || (err == nil) != test.client {
			t.Errorf("%q: the client says %v", test.metadata, err)
		}
	}
}

// HELLO's padding and box are zeros, and its nonce is below INITIATE's nonce, which is 2.
func TestHello(t *testing.T) {
	var client pair
	withSeries(0, func() { client, _ = newPair() })
	shared, err := agree(&newHandshaker(t, 1).public, client.secret)
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		padding, box byte
		nonce        uint64
		good         bool
	}{{0, 0, 1, true}, {1, 0, 1, false}, {0, 1, 1, false}, {0, 0, 2, false}, {0, 0, 3, false}} {
		n := number(test.nonce)
		hello := slices.Concat([]byte{1, 0}, make([]byte, paddingBytes-1), []byte{test.padding},
			client.public[:], n)
		hello = seal(hello, append(bytes.Repeat([]byte{0}, 63), test.box),
			numbered("CurveZMQHELLO---", n), &shared)
		_, _, _, err := asNode(t, slices.Concat(said(t, "greeting of the client"),
			framed(t, commandHello, hello), said(t, "initiate")))
		if (err == nil) != test.good {
			t.Errorf("%+v: %v", test, err)
		}
	}
}
