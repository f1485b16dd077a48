// Package wiretest tests transports (package wire): every one of them runs the same tests.
//
// There are worlds of endpoints in one process, which exchange frames, restart, and change peers
// and keys; clients that are served and refused; and hostile peers: strangers, floods, half
// handshakes, wrong keys, frames that are too long, slow readers, two processes with one key. Close
// must leave no descriptor and no goroutine behind. The tests wait for events, never for a time.
package wiretest

import (
	"testing"

	"juno"
	"juno/cluster/wire"
)

// Transport is what is tested.
type Transport struct {
	Listen func(wire.Config) (*wire.Endpoint, error)
	Dial   func(wire.DialConfig) (*wire.Conn, error)
	// Connect connects to a node with a key, and says nothing yet. The test closes the connection.
	Connect func(t testing.TB, address string, server juno.PublicKey, key juno.PrivateKey) Raw
	// Accept listens with the key of a node, and admits everybody. next returns a connection that
	// was made, and its first frame.
	Accept func(t testing.TB, key juno.PrivateKey) (address string, next func() (Raw, []byte))
	// Greeting is how a connection begins, before anything is encrypted.
	Greeting string
	// Garbage are bytes that are nearly right.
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
