package wire

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"juno"
)

// Limits and times.
const (
	// FrameBytesDefault is the default limit for the size of a frame. The longest message of the
	// consensus core has 24 MiB.
	FrameBytesDefault = 25 << 20
	// RequestRateDefault is the default for Config.RequestRateMax, in bytes per second. It is
	// several times the rate that the fastest node can process.
	RequestRateDefault = 64 << 20

	// laneFramesMax bounds the number of frames in a lane, because a short frame takes more memory
	// than its bytes.
	laneFramesMax = 1 << 16
	// disconnectedBytesMax bounds a lane of a peer that is not connected. Most of its frames
	// are obsolete by the time the peer is back; the newest few may still be useful.
	disconnectedBytesMax = 256 << 10
	// replyBytesMax bounds the queued replies of one session. Replies beyond it are dropped.
	replyBytesMax = 16 << 20

	// All transports use these times.
	BackoffMin       = 10 * time.Millisecond // the first pause before a retry; it doubles
	BackoffMax       = time.Second
	ConnectTimeout   = 2 * time.Second // for the TCP connection, and for CheckTransport
	HandshakeTimeout = 5 * time.Second // from connect to the answer to the hello
	HeartbeatEvery   = 2 * time.Second // the interval between heartbeats
	HeartbeatTTL     = 5 * time.Second // either side closes after this much silence
)

// laneBytesDefault holds the default size limit of each lane. A vote has a few hundred bytes, a
// leader's frame of new entries has a few MiB, and the reply to a node that is catching up has up
// to about 16 MiB of entries.
var laneBytesDefault = [LaneCount]int{1 << 20, 8 << 20, 64 << 20, 32 << 20}

// Peer is another node of the cluster.
type Peer struct {
	ID      juno.NodeID
	Address string         // "host:port" that the node listens on
	Key     juno.PublicKey // the node's key
}

// Config describes an endpoint.
type Config struct {
	Cluster  juno.ClusterID
	ID       juno.NodeID
	Key      juno.PrivateKey // this node's key
	Software string          // name of this program for peers; at most SoftwareBytesMax bytes
	// Listen is "host:port". The host is an IP address, a name that resolves to an address of this
	// machine, a network interface, or empty for all IPv4 addresses. Port 0 selects a free port.
	Listen string
	Peers  []Peer // may include this node, which is ignored

	// Deliver is called with every frame of a peer, and must return soon. The executor makes the
	// calls, one at a time, but from several goroutines. Deliver owns the frame.
	Deliver func(from juno.NodeID, frame []byte)
	// Serve is called with every accepted request of a client, by the executor, like Deliver. reply
	// may be called from any goroutine, at any time, any number of times. It never blocks, and does
	// nothing once the client has disconnected. A response must not change afterwards. If Serve is
	// nil, clients are refused.
	Serve func(client juno.PublicKey, request []byte, reply func(response []byte))
	// OnChange, if not nil, is called when both connections to a peer are up, when
	// PeerStatus.Problem changes, and when two processes with the peer's key are noticed. The
	// executor calls it, like Deliver.
	OnChange func(PeerStatus)

	FrameBytesMax int // 0 means FrameBytesDefault; a longer frame ends its connection
	// RequestBytesMax is the same limit for the frames of clients. 0 means FrameBytesMax.
	RequestBytesMax int
	// RequestRateMax is how many bytes per second the clients of one key may send. A burst after a
	// pause may be up to twice as large. A connection that sends more is closed. 0 means
	// RequestRateDefault.
	RequestRateMax int
	LaneBytesMax   [LaneCount]int // 0 means the lane's default, from 1 to 64 MiB
}

// prepare checks a configuration, and replaces limits that are 0 by their defaults.
func (c *Config) prepare() error {
	switch {
	case c.ID == 0:
		return fmt.Errorf("listen: Config.ID is 0; expected a node ID")
	case c.Key.External():
		return errors.New("listen: Config.Key is held by an external signer; a node's key must " +
			"have a seed")
	case c.Deliver == nil:
		return fmt.Errorf("listen: Config.Deliver is nil")
	case c.FrameBytesMax < 0:
		return fmt.Errorf("listen: Config.FrameBytesMax is %d; expected 0 or more",
			c.FrameBytesMax)
	}
	c.FrameBytesMax, c.LaneBytesMax = withDefaults(c.FrameBytesMax, c.LaneBytesMax)
	c.RequestBytesMax = cmp.Or(c.RequestBytesMax, c.FrameBytesMax)
	c.RequestRateMax = cmp.Or(c.RequestRateMax, RequestRateDefault)
	return checkSoftware("listen", c.Software)
}

// checkSoftware checks a program's name for an operation.
func checkSoftware(operation, software string) error {
	if len(software) > SoftwareBytesMax {
		return fmt.Errorf("%s: software name has %d bytes; expected at most %d",
			operation, len(software), SoftwareBytesMax)
	}
	return nil
}

// withDefaults replaces limits that are 0 by their defaults.
func withDefaults(frame int, lanes [LaneCount]int) (int, [LaneCount]int) {
	if frame == 0 {
		frame = FrameBytesDefault
	}
	// The limit for a frame is never below the limit for a hello.
	frame = max(frame, HelloBytesMax)
	for i := range lanes {
		if lanes[i] == 0 {
			lanes[i] = laneBytesDefault[i]
		}
	}
	return frame, lanes
}

// These errors give the reason why there is no connection. The errors that wrap them name the peer
// and its address. Many also say what was expected, what was found, and what to do.
var (
	// ErrUnreachable: there is no TCP connection, or the remote end is not a Juno node.
	ErrUnreachable = errors.New("unreachable")
	// ErrWrongKey: the remote end does not hold the expected key.
	ErrWrongKey = errors.New("wrong key")
	// ErrNotAdmitted: the remote node does not admit the local key.
	ErrNotAdmitted = errors.New("not admitted")
	// ErrVersion: the remote node speaks another version of the protocol, its answer to the hello
	// is invalid, or a peer sent an invalid frame after that answer.
	ErrVersion = errors.New("other protocol version")
	// ErrCluster: the remote node belongs to another cluster.
	ErrCluster = errors.New("other cluster")
	// ErrIdentity: the remote node is not the expected one, or the local key is not the key that
	// the remote node expects of this node or client.
	ErrIdentity = errors.New("other identity")
	// ErrTooManyConns: the remote node has reached a limit of client connections, or the local key
	// has just exceeded its request rate.
	ErrTooManyConns = errors.New("too many connections")
	// ErrLost: a connection broke after its handshake.
	ErrLost = errors.New("connection lost")
	// ErrConnecting: the first attempt has not ended yet.
	ErrConnecting = errors.New("still connecting")
	// ErrClosed: the connection or the endpoint was closed.
	ErrClosed = errors.New("closed")
)

// DialConfig describes a client's connection to a node.
type DialConfig struct {
	Cluster  juno.ClusterID
	Address  string          // "host:port" of the node
	Server   juno.PublicKey  // the node's key
	Key      juno.PrivateKey // the client's key, which the node must admit (SetClients)
	Software string          // name of this program; at most SoftwareBytesMax bytes

	// Receive is called with every frame of the node, and must return soon. The executor makes the
	// calls, one at a time, but not always from the same goroutine. Receive owns the frame.
	Receive func(frame []byte)
	// OnChange, if not nil, is called with nil when the connection comes up, and with the reason
	// when it is down. The executor calls it, like Receive.
	OnChange func(problem error)

	FrameBytesMax int // 0 means FrameBytesDefault
	QueueBytesMax int // limits the queued requests; 0 means 32 MiB
}

// PeerStatus is the state of the connections to a peer. Its counts begin when SetPeers adds or
// changes the peer.
type PeerStatus struct {
	Peer
	Connected   bool      // both connections to the peer are up
	Since       time.Time // when Connected last changed
	Problem     error     // nil if Connected; wraps one of the errors of this package
	Software    string    // name of the peer's program; empty before its first answer
	Twice       time.Time // when two processes with its key were last noticed, or zero
	FramesOut   uint64    // handed to the connection
	BytesOut    uint64
	FramesIn    uint64
	BytesIn     uint64
	Dropped     uint64 // frames that a full lane refused or dropped, or a disconnect lost
	Queued      [LaneCount]int
	QueuedBytes [LaneCount]int
}
