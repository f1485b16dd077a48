package cluster

import "juno"

// Lane is the priority of a frame. Frames on a lower lane are sent first.
type Lane uint8

// These are the lanes. Votes come first because they commit entries, and evidence next because it
// ends the term of a faulty leader. Forwarded commands come last, because they can always be sent
// again.
const (
	LaneVotes    Lane = 0
	LaneEvidence Lane = 1
	LaneEntries  Lane = 2
	LaneCommands Lane = 3
)

// Transport carries frames to the other members. It authenticates them: a frame that it passes to
// TransportConfig.Deliver came from the member that it names.
type Transport interface {
	// Send hands a frame over for a member, and never blocks. Neither side may change the frame
	// afterwards. It returns false if the frame was dropped; the protocol repeats messages that
	// matter.
	Send(to juno.NodeID, lane Lane, frame []byte) bool
	// SetMembers sets the members, at the start and whenever an epoch begins.
	SetMembers(config *juno.EpochConfig)
	// Incomplete returns how many bytes of a peer's next frame have arrived on the lanes for
	// entries and commands. It is cheap, and any goroutine may call it.
	Incomplete(from juno.NodeID) uint64
	// Connection identifies the present connection for entries and commands to a peer, so that a
	// change reveals that frames may have been lost; 0: there is none. It is cheap, and any
	// goroutine may call it.
	Connection(to juno.NodeID) uint64
	// Close closes the transport. Nothing is delivered afterwards.
	Close() error
}

// TransportConfig configures a transport.
type TransportConfig struct {
	ID      juno.NodeID
	Cluster juno.ClusterID
	// Config is the newest known membership, perhaps newer than those in the log.
	Config *juno.EpochConfig
	// Secret returns the node's secret key for a public key, if the node has it. The membership
	// determines which key is in force, and that changes when the key is rotated.
	Secret func(juno.PublicKey) (juno.PrivateKey, bool)
	// Keys returns all keys of the node, beginning with the newest.
	Keys func() []juno.PrivateKey
	// Deliver takes a frame from an authenticated member. It may be called from any goroutine, and
	// returns soon.
	Deliver func(from juno.NodeID, frame []byte)
}

// Connector makes the transport of a node.
type Connector func(TransportConfig) (Transport, error)
