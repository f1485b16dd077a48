package zmq

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"juno/cluster/stream"
	"juno/cluster/wire"
)

// Whoever is between a client and a node can repeat, leave out, exchange and turn around messages.
// None of that is taken for a message.
func TestMessagesOutOfOrder(t *testing.T) {
	for _, test := range []struct {
		name string
		then []string
		want string // what is read first
	}{
		{"as they were sent", []string{"request", "ping"}, "request"},
		{"repeated", []string{"request", "request"}, "request"},
		{"exchanged", []string{"ping", "request"}, ""},
		{"turned around", []string{"pong"}, ""},
		{"of the handshake", []string{"initiate"}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			in := said(t, append(slices.Clone(ofClient[:3]), test.then...)...)
			_, node, _, err := asNode(t, in)
			if err != nil {
				t.Fatal(err)
			}
			if test.want != "" {
				got, err := read(node)
				if string(got) != test.want || err != nil {
					t.Fatalf("got %q, %v, want %q", got, err, test.want)
				}
			}
			got, err := read(node)
			if good := test.name == "as they were sent"; good != errors.Is(err, io.EOF) ||
				!good && !errors.As(err, new(*stream.FrameError)) {
				t.Errorf("got %q, %v", got, err)
			}
		})
	}
}

// With a point of small order in the place of a key, everybody knows what two ends share.
func TestPointsOfSmallOrder(t *testing.T) {
	var order4, order8 curveKey
	order4[0] = 1
	copy(order8[:], "\xe0\xeb\x7a\x7c\x3b\x41\xb8\xae\x16\x56\xe3\xfa\xf1\x9f\xc4\x6a"+
		"\xda\x09\x8d\xeb\x9c\x32\xb1\xfd\x86\x62\x05\x16\x5f\x49\xb8\x00")
	node, client := newHandshaker(t, 1), newHandshaker(t, 2)
	// Every secret key multiplies such a point to zero, and this is HSalsa20 of zero.
	var known curveKey
	copy(known[:], "\x35\x1f\x86\xfa\xa3\xb9\x88\x46\x8a\x85\x01\x22\xb6\x5b\x0a\xce"+
		"\xce\x9c\x48\x26\x80\x6a\xee\xe6\x3d\xe9\xc0\xda\x2b\xd7\xf9\x1e")
	for _, weak := range []curveKey{{}, order4, order8} {
		if _, err := agree(&weak, &client.secret); !errors.Is(err, errBox) {
			t.Fatalf("%x, a point of small order, gives %v", weak, err)
		}

		hello := append(make([]byte, 2+paddingBytes), weak[:]...)
		hello[0] = 1
		hello = seal(append(hello, number(1)...), make([]byte, 64),
			numbered("CurveZMQHELLO---", number(1)), &known)
		var in bytes.Buffer
		in.Write(said(t, "greeting of the client"))
		writer := newChannel(&script{}, nil, clientSide)
		writer.out.Reset(&in)
		if err := writer.writeCommand(commandHello, hello); err != nil {
			t.Fatal(err)
		}
		if s, _, _, err := asNode(t, in.Bytes()); !errors.Is(err, errBox) ||
			s.out.Len() != greetingBytes {
			t.Errorf("client %x: the node said %d bytes, and then: %v", weak, s.out.Len(), err)
		}

		in.Reset()
		in.Write(said(t, "greeting of the server"))
		ofClient := curveKey(said(t, "hello")[2+len(commandHello)+2+paddingBytes:])
		shared, err := agree(&ofClient, &node.secret)
		if err != nil {
			t.Fatal(err)
		}
		n := random(longNonce)
		welcome := seal(n, append(weak[:], make([]byte, cookieBytes)...), numbered("WELCOME-", n),
			&shared)
		if err := writer.writeCommand(commandWelcome, welcome); err != nil {
			t.Fatal(err)
		}
		if s, _, err := asClient(t, in.Bytes()); !errors.Is(err, wire.ErrWrongKey) ||
			s.out.Len() != len(said(t, "greeting of the client", "hello")) {
			t.Errorf("node %x: the client said %d bytes, and then: %v", weak, s.out.Len(), err)
		}
	}
}

// Frames of every length come as they were. One that is longer than allowed, or cut off, is an
// error, and takes no more memory than has arrived.
func TestFrames(t *testing.T) {
	var line bytes.Buffer
	from := newChannel(&script{}, nil, clientSide)
	from.out.Reset(&line)
	to := newChannel(&script{in: &line}, stream.NewWake(), serverSide)
	for _, n := range []int{
		1, 2, 255 - overheadBytes, 256 - overheadBytes, readBytes, writeBytes + 1,
		keptBytes - overheadBytes, keptBytes - overheadBytes + 1, 256 << 10, 5 << 20, 3,
	} {
		frame := random(n)
		if err := errors.Join(from.Write(frame), from.Beat(), from.Flush()); err != nil {
			t.Fatal(err)
		}
		if got, err := to.Read(max(n, wire.HelloBytesMax)); err != nil || !bytes.Equal(got, frame) {
			t.Errorf("a frame of %d bytes: got %d, %v", n, len(got), err)
		}
		if got, err := to.Read(wire.HelloBytesMax); err != nil || len(got) != 0 {
			t.Errorf("a heartbeat: got %d bytes, %v", len(got), err)
		}
	}
	if err := errors.Join(from.Write(make([]byte, 1001)), from.Flush()); err != nil {
		t.Fatal(err)
	}
	if _, err := to.Read(1000); !errors.As(err, new(*stream.FrameError)) {
		t.Errorf("got %v, want a frame that is too long", err)
	}
	claimed := testing.Benchmark(func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			to.in.Reset(strings.NewReader("\x02\x00\x00\x00\x00\x7f\xff\xff\xffx"))
			if _, err := to.Read(1 << 31); !errors.Is(err, io.ErrUnexpectedEOF) {
				b.Fatalf("got %v, want an unexpected end", err)
			}
		}
	})
	if n := claimed.AllocedBytesPerOp(); n > 1<<20 {
		t.Errorf("a frame of which one byte came has taken %d bytes", n)
	}
}
