package zmq

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"

	"golang.org/x/crypto/curve25519"
	"golang.org/x/crypto/nacl/box"

	"juno"
	"juno/cluster/stream"
	"juno/cluster/wire"
)

var protocol = &stream.Protocol{
	Name: juno.TransportZeroMQ, Identify: curvePublic, Own: implementation,
}

// Listen returns an endpoint that listens and has begun to connect to its peers. It admits only
// peers until SetClients.
func Listen(cfg wire.Config) (*wire.Endpoint, error) { return stream.Listen(protocol, cfg) }

// Dial begins to connect to a node and returns at once. Conn.Err returns the state.
func Dial(cfg wire.DialConfig) (*wire.Conn, error) { return stream.Dial(protocol, cfg) }

// The greeting of ZMTP 3.1, which both ends send (ZeroMQ RFC 37): a signature, the version, the
// mechanism in 20 bytes, whether this end is the server, and a filler.
const (
	greetingBytes = 64
	versionAt     = 10
	mechanismAt   = 12
	mechanismEnd  = 32
	serverAt      = mechanismEnd
)

// newGreeting returns the greeting of one end. server is 1 for the listening end, and otherwise 0.
// The first ten bytes are the signature: 0xff, eight bytes of padding, and 0x7f.
func newGreeting(server byte) (g [greetingBytes]byte) {
	g[0], g[8], g[9] = 0xff, 1, 0x7f
	g[versionAt], g[versionAt+1] = 3, 1
	copy(g[mechanismAt:], "CURVE")
	g[serverAt] = server
	return g
}

// errForeign reports a remote end that does not use ZeroMQ, or does not use CURVE.
var errForeign = errors.New("it does not speak ZeroMQ 4 with CURVE encryption")

// greet exchanges the greetings. Each end sends its whole greeting before it reads, because libzmq
// sends only its signature, and then waits for the other end's.
func (c *channel) greet(conn net.Conn) error {
	ours := newGreeting(0)
	if c.side == serverSide {
		ours = newGreeting(1)
	}
	if _, err := conn.Write(ours[:]); err != nil {
		return err
	}
	var theirs [greetingBytes]byte
	if _, err := io.ReadFull(conn, theirs[:1]); err != nil {
		return err
	}
	// Check the first byte alone, because a client of another protocol may send no more.
	if theirs[0] != ours[0] {
		return errForeign
	}
	if _, err := io.ReadFull(conn, theirs[1:]); err != nil {
		return err
	}
	// RFC 37 tells ZMTP 1.0 from later versions by the lowest bit of the signature's last byte.
	if theirs[9]&1 == 0 || theirs[versionAt] < 3 ||
		!bytes.Equal(theirs[mechanismAt:mechanismEnd], ours[mechanismAt:mechanismEnd]) {
		return errForeign
	}
	return nil
}

// These are the names of the handshake commands, each preceded by its length, and the sizes of the
// commands (ZeroMQ RFC 26). Their bodies are:
//
//	hello    | version 1.0, 72 zeros, C', nonce, Box[64 zeros](C'->S)
//	welcome  | long nonce, Box[S', cookie](S->C')
//	initiate | cookie, nonce, Box[C, long nonce, Box[C', S](C->S'), metadata](C'->S')
//	ready    | nonce, Box[metadata](S'->C')
//	error    | the length of a reason, and the reason
//
// C and S are the long-term keys of the client and the server. C' and S' are their transient keys
// for this connection.
const (
	commandHello    = "\x05HELLO"
	commandWelcome  = "\x07WELCOME"
	commandInitiate = "\x08INITIATE"
	commandReady    = "\x05READY"
	commandError    = "\x05ERROR"

	paddingBytes = 72
	cookieBytes  = 96
	shortNonce   = 8
	longNonce    = 16
	keyBytes     = len(curveKey{})
	vouchBytes   = longNonce + box.Overhead + 2*keyBytes

	helloBytes   = len(commandHello) + 2 + paddingBytes + keyBytes + shortNonce + box.Overhead + 64
	welcomeBytes = len(commandWelcome) + longNonce + box.Overhead + keyBytes + cookieBytes
	// initiateBytes and readyBytes do not include the metadata.
	initiateBytes = len(commandInitiate) + cookieBytes + shortNonce + box.Overhead + keyBytes +
		vouchBytes
	readyBytes = len(commandReady) + shortNonce + box.Overhead
	// commandBytesMax bounds a handshake command, including its metadata.
	commandBytesMax = 1024
)

// refusedReason is the status of the authentication (ZeroMQ RFC 27) for a key that is not admitted.
const refusedReason = "400"

// nonce is the nonce of a box. It is a text of 16 bytes followed by a counter of 8, or a text of 8
// bytes followed by 16 random ones.
type nonce = [24]byte

// numbered returns the nonce that consists of prefix and n.
func numbered(prefix string, n []byte) (all nonce) {
	copy(all[copy(all[:], prefix):], n)
	return all
}

func number(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func allZero(b []byte) bool { return bytes.Count(b, []byte{0}) == len(b) }

// random returns n random bytes.
func random(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b) // it never fails
	return b
}

// pair is the transient key pair of one connection.
type pair struct{ public, secret *curveKey }

func newPair() (pair, error) {
	public, secret, err := box.GenerateKey(rand.Reader)
	return pair{(*curveKey)(public), (*curveKey)(secret)}, err
}

// agree computes the key that two ends share. It returns an error if their public key has small
// order, because the shared key would then be public.
func agree(theirs, ours *curveKey) (shared curveKey, err error) {
	// box.Precompute would panic on such a key, which anybody can send.
	if _, err := curve25519.X25519(ours[:], theirs[:]); err != nil {
		return shared, errBox
	}
	box.Precompute((*[32]byte)(&shared), (*[32]byte)(theirs), (*[32]byte)(ours))
	return shared, nil
}

func seal(to, plain []byte, n nonce, shared *curveKey) []byte {
	return box.SealAfterPrecomputation(to, plain, &n, (*[32]byte)(shared))
}

func open(sealed []byte, n nonce, shared *curveKey) (plain []byte, ok bool) {
	return box.OpenAfterPrecomputation(nil, sealed, &n, (*[32]byte)(shared))
}

// sealNext appends this end's next nonce, and plain encrypted with it. A nonce must never be used
// twice with one key, so this is the only function that makes boxes with a counted nonce.
func (c *channel) sealNext(to, plain []byte, prefix string, shared *curveKey) []byte {
	c.sent++
	n := number(c.sent)
	return seal(append(to, n...), plain, numbered(prefix, n), shared)
}

// openNumbered decrypts the output of the other end's sealNext, and also returns its nonce.
func openNumbered(b []byte, prefix string, shared *curveKey) (plain []byte, n uint64, ok bool) {
	plain, ok = open(b[shortNonce:], numbered(prefix, b[:shortNonce]), shared)
	return plain, binary.BigEndian.Uint64(b), ok
}

// handshaker implements stream.Handshaker.
type handshaker struct {
	public, secret curveKey
	offers         [][2]string // the metadata properties to send in addition to ZeroMQ's own
}

// own returns this package's handshaker for a local key; see stream.Protocol.Own.
func own(key juno.PrivateKey) (stream.Handshaker, error) {
	public, err := curvePublic(key.Public())
	return &handshaker{public, curveSecret(key), [][2]string{compression}}, err
}

// errBox reports a command that was not encrypted for this end, or not by the key that it names. It
// also reports a key of small order, a wrong cookie, and another version of CURVE.
var errBox = errors.New("the encryption does not match the keys")

// Accept implements stream.Handshaker.
func (h *handshaker) Accept(
	_ context.Context, conn net.Conn, wake stream.Wake, admit func(wire.HandshakeKey) error,
) (stream.Channel, wire.HandshakeKey, error) {
	c := newChannel(conn, wake, serverSide)
	if err := c.greet(conn); err != nil {
		return nil, curveKey{}, err
	}
	hello, err := c.readCommand(commandHello, helloBytes, helloBytes)
	if err != nil {
		return nil, curveKey{}, err
	}
	theirs := curveKey(hello[2+paddingBytes:])
	shared, err := agree(&theirs, &h.secret)
	if err != nil {
		return nil, curveKey{}, err
	}
	plain, first, ok := openNumbered(hello[2+paddingBytes+keyBytes:], "CurveZMQHELLO---", &shared)
	// The first two bytes of a HELLO are the version of CURVE, 1.0.
	if !ok || hello[0] != 1 || hello[1] != 0 {
		return nil, curveKey{}, errBox
	}
	if !allZero(hello[2:][:paddingBytes]) || !allZero(plain) {
		return nil, curveKey{}, &stream.FrameError{Problem: "a HELLO that is not filled with zeros"}
	}
	c.received = first
	ours, err := newPair()
	if err != nil {
		return nil, curveKey{}, err
	}
	// In RFC 26 the cookie lets a server forget the handshake until the client answers. This server
	// keeps its state, so a random cookie is enough.
	cookie, n := random(cookieBytes), random(longNonce)
	welcome := seal(n, append(ours.public[:], cookie...), numbered("WELCOME-", n), &shared)
	if err := c.writeCommand(commandWelcome, welcome); err != nil {
		return nil, curveKey{}, err
	}
	proof, err := c.readInitiate(cookie, &theirs, h, &ours)
	if err != nil {
		return nil, curveKey{}, err
	}
	if err := admit(proof); err != nil {
		return nil, curveKey{}, errors.Join(err, c.refuse())
	}
	ready := c.sealNext(nil, metadata(router, h.offers...), "CurveZMQREADY---", &c.shared)
	return c, proof, c.writeCommand(commandReady, ready)
}

// readInitiate reads the command by which a client proves its long-term key, and returns that key.
// cookie is the one that the WELCOME contained. theirs is the client's transient key, and ours the
// server's.
func (c *channel) readInitiate(
	cookie []byte, theirs *curveKey, h *handshaker, ours *pair,
) (proof curveKey, err error) {
	initiate, err := c.readCommand(commandInitiate, initiateBytes, commandBytesMax)
	if err != nil {
		return curveKey{}, err
	}
	// Compute the shared key only now, so that an attacker who merely replays a recorded HELLO
	// causes less work.
	if c.shared, err = agree(theirs, ours.secret); err != nil {
		return curveKey{}, err
	}
	plain, n, ok := openNumbered(initiate[cookieBytes:], "CurveZMQINITIATE", &c.shared)
	if !ok || subtle.ConstantTimeCompare(initiate[:cookieBytes], cookie) != 1 {
		return curveKey{}, errBox
	}
	// The client's long-term key is followed by the vouch, the inner box of an INITIATE. A client
	// can make that box only with the secret of the key. The box names the client's transient key
	// and this server, so it is valid for no other connection.
	proof = curveKey(plain)
	vouch := plain[keyBytes:][:vouchBytes]
	shared, err := agree(&proof, ours.secret)
	if err != nil {
		return curveKey{}, err
	}
	inner, ok := open(vouch[longNonce:], numbered("VOUCH---", vouch[:longNonce]), &shared)
	if !ok || !bytes.Equal(inner, append(theirs[:len(theirs):len(theirs)], h.public[:]...)) {
		return curveKey{}, errBox
	}
	if n <= c.received {
		return curveKey{}, &stream.FrameError{Problem: "an INITIATE whose nonce does not rise"}
	}
	c.received = n
	return proof, c.checkMetadata(plain[keyBytes+vouchBytes:], router)
}

// Connect implements stream.Handshaker.
func (h *handshaker) Connect(
	_ context.Context, conn net.Conn, wake stream.Wake, server wire.HandshakeKey,
) (stream.Channel, error) {
	c := newChannel(conn, wake, clientSide)
	if err := c.greet(conn); err != nil {
		return nil, err
	}
	ours, err := newPair()
	if err != nil {
		return nil, err
	}
	shared, err := agree(&server, ours.secret)
	if err != nil {
		return nil, err
	}
	hello := append(make([]byte, 0, helloBytes), 1, 0)
	hello = append(append(hello, make([]byte, paddingBytes)...), ours.public[:]...)
	hello = c.sealNext(hello, make([]byte, 64), "CurveZMQHELLO---", &shared)
	if err := c.writeCommand(commandHello, hello); err != nil {
		return nil, err
	}
	welcome, err := c.readCommand(commandWelcome, welcomeBytes, welcomeBytes)
	if err != nil {
		return nil, wrongKey(err)
	}
	plain, ok := open(welcome[longNonce:], numbered("WELCOME-", welcome[:longNonce]), &shared)
	if !ok {
		return nil, wrongKey(errBox)
	}
	theirs, cookie := curveKey(plain), plain[keyBytes:]
	if c.shared, err = agree(&theirs, ours.secret); err != nil {
		return nil, wrongKey(err)
	}
	initiate, err := h.initiate(c, cookie, &ours, &theirs, &server)
	if err != nil {
		return nil, err
	}
	if err := c.writeCommand(commandInitiate, initiate); err != nil {
		return nil, err
	}
	ready, err := c.readCommand(commandReady, readyBytes, commandBytesMax)
	if err != nil {
		return nil, err
	}
	if plain, c.received, ok = openNumbered(ready, "CurveZMQREADY---", &c.shared); !ok {
		return nil, wrongKey(errBox)
	}
	if err := c.checkMetadata(plain, dealer); err != nil {
		return nil, err
	}
	return c, nil
}

// initiate returns the command by which a client proves its key. ours is the client's transient
// key, theirs the server's transient key, and server the server's long-term key.
func (h *handshaker) initiate(
	c *channel, cookie []byte, ours *pair, theirs, server *curveKey,
) ([]byte, error) {
	shared, err := agree(theirs, &h.secret)
	if err != nil {
		return nil, err
	}
	n := random(longNonce)
	plain := append(h.public[:len(h.public):len(h.public)], n...)
	plain = seal(plain, append(ours.public[:], server[:]...), numbered("VOUCH---", n), &shared)
	plain = append(plain, metadata(dealer, h.offers...)...)
	return c.sealNext(cookie, plain, "CurveZMQINITIATE", &c.shared), nil
}

// wrongKey returns the error for a server that has not proven the expected key. An EOF counts too,
// because a server that cannot decrypt the HELLO closes the connection.
func wrongKey(err error) error {
	if !errors.Is(err, errBox) && !errors.Is(err, io.EOF) {
		return err
	}
	return fmt.Errorf("%w: the remote end closed the connection during the handshake, or proved "+
		"another key; do address and key belong to the same node, is it a Juno node, and does it "+
		"accept connections?", wire.ErrWrongKey)
}
