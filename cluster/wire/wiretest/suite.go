// Package wiretest is the conformance test suite for transports; see package wire. Every transport
// runs the same tests, by calling Run.
//
// Read suite.go first, which lists the tests, and then world.go.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// The tests create worlds, which are groups of endpoints in one process. The endpoints exchange
// frames, restart, and change their peers and keys. Clients are served and refused. Hostile callers
// use unknown or wrong keys, flood the endpoint, abandon handshakes, send frames that are too long,
// read slowly, or run two processes with one key. Close must leave no descriptor and no goroutine
// behind. The tests wait for events, and not for a fixed time. Only the relay that imitates a slow
// link is paced by a clock.
//
// A frame is one message, and a lane is a send queue with a priority. After the handshake, the
// connecting side sends a hello, which the node accepts or refuses in an answer. A newcomer is an
// inbound connection whose hello has not been accepted yet. A client whose key is in an external
// signer performs the handshake with a guest key, which anybody can derive, and signs its hello
// instead. A problem is the error that an endpoint reports for a connection that is down.
package wiretest

import (
	"testing"

	"juno"
	"juno/cluster/wire"
)

// Transport describes the transport under test.
type Transport struct {
	Listen func(wire.Config) (*wire.Endpoint, error)
	Dial   func(wire.DialConfig) (*wire.Conn, error)
	// Connect connects to a node with a key, and sends no hello. The test closes the connection.
	Connect func(t testing.TB, address string, server juno.PublicKey, key juno.PrivateKey) Raw
	// Accept listens with the key of a node, and admits everybody. next returns a connection that
	// was made, and its first frame.
	Accept func(t testing.TB, key juno.PrivateKey) (address string, next func() (Raw, []byte))
	// Greeting holds the first, unencrypted bytes of a connection.
	Greeting string
	// Garbage holds byte strings that are nearly a valid beginning of a connection.
	Garbage []string
}

// Raw is a connection that may break every rule of the protocol.
type Raw interface {
	// Send sends a frame, whatever it is.
	Send(frame []byte) error
	// Receive returns the next frame of the other end, or an error once there can be none.
	Receive() ([]byte, error)
	// Close closes the connection.
	Close() error
}

// Run tests a transport.
func Run(t *testing.T, tr Transport) {
	for _, test := range []struct {
		name string
		run  func(*testing.T, Transport)
	}{
		{"NodesExchangeFrames", testNodesExchangeFrames},
		{"PeerRestarts", testPeerRestarts},
		{"ProblemsAreDistinct", testProblemsAreDistinct},
		{"ReplacedKeyIsRejected", testReplacedKeyIsRejected},
		{"ClientAsks", testClientAsks},
		{"AnEndedKeyGetsItsAnswer", testAnEndedKeyGetsItsAnswer},
		{"ClientSurvivesNode", testClientSurvivesNode},
		{"ClientIsRefused", testClientIsRefused},
		{"ExternalKey", testExternalKey},
		{"ExternalKeyIsRefused", testExternalKeyIsRefused},
		{"SignedHellos", testSignedHellos},
		{"ClientGetsTooMuch", testClientGetsTooMuch},
		{"CloseLeavesNothing", testCloseLeavesNothing},
		{"CloseFreesThePort", testCloseFreesThePort},
		{"ListenErrors", testListenErrors},
		{"PeerChangesItsKey", testPeerChangesItsKey},
		{"PeerLeavesAndReturns", testPeerLeavesAndReturns},
		{"SlowPeer", testSlowPeer},
		{"SilentPeer", testSilentPeer},
		{"SlowLink", testSlowLink},
		{"TwoProcesses", testTwoProcesses},
		{"RefusedHellos", testRefusedHellos},
		{"OversizeFrame", testOversizeFrame},
		{"GarbageOnTheWire", testGarbageOnTheWire},
		{"RefusedAnswers", testRefusedAnswers},
		{"FloodOfClients", testFloodOfClients},
		{"SilentClient", testSilentClient},
		{"ConnsOfOneKey", testConnsOfOneKey},
		{"FloodOfOneKey", testFloodOfOneKey},
		{"FloodOfHeartbeats", testFloodOfHeartbeats},
		{"HalfHandshakes", testHalfHandshakes},
		{"CutHandshakes", testCutHandshakes},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, tr) })
	}
}

// Bench measures a transport.
func Bench(b *testing.B, tr Transport) {
	b.Run("RoundTrip", func(b *testing.B) { benchRoundTrip(b, tr) })
	b.Run("Stream", func(b *testing.B) { benchStream(b, tr) })
}
