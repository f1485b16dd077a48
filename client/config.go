package client

import (
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
)

// Node is where a node is reached.
type Node struct {
	ID      juno.NodeID
	Address string
	Key     juno.PublicKey
}

// nodeConn is a connection to one node. It reconnects by itself when it breaks.
type nodeConn interface {
	// Send hands over a frame, which must not change afterwards, and reports whether it is on its
	// way. It does not block.
	Send(frame []byte) bool
	// Close ends the connection. Nothing is received after it has returned.
	Close()
}

// dialFunc connects to a node. It does not wait for the node, and calls neither callback from the
// caller's goroutine.
//
// receive is called with every incoming frame, in order, from one goroutine at a time, and owns the
// frame. changed is called from any goroutine: with nil when the connection is up, and otherwise
// with the reason. The client treats a reason that wraps ErrNotAdmitted or wire.ErrWrongKey as a
// refusal rather than an outage.
type dialFunc func(
	node Node, receive func(frame []byte), changed func(problem error),
) (nodeConn, error)

// clientConfig configures a Client for openClient.
type clientConfig struct {
	// Cluster is the ledger's id. It is the only value that the client has to trust; everything
	// else is verified against it.
	Cluster juno.ClusterID
	// Genesis may be nil, in which case the client fetches it from the nodes.
	Genesis *juno.Genesis
	// Epochs are the epoch changes from the genesis on that are already known. They let the client
	// start without reaching the members of earlier epochs. They may be out of date or empty, and
	// they require Genesis.
	Epochs []juno.EpochChange
	// OnEpochs, if not nil, is called from any goroutine when the client has proven a new epoch
	// beyond Epochs. It gets all epoch changes from the genesis on.
	OnEpochs func([]juno.EpochChange)
	// Nodes are the nodes to contact first if Genesis is nil. The other members are reached at
	// their addresses in the membership. An address given here overrides the address in the
	// membership.
	Nodes []Node
	// Key signs commands; the nodes know the client by it.
	Key juno.PrivateKey
	// Dial connects to nodes.
	Dial dialFunc
	// KeyPending, if not nil, reports whether a new key was generated for the client, which may be
	// in force by now. Await then does not wait for nodes that refuse the present key.
	KeyPending func() bool
	// OnEvidence and OnChange are as in Options.
	OnEvidence func(Evidence)
	OnChange   func(node juno.NodeID, problem error)
	// Timeout is how long the client waits for a command if the context has no deadline; 0 means
	// DefaultTimeout. In a submission of many commands, it applies to each next outcome. A large
	// atomic batch can extend the wait.
	Timeout time.Duration
	// NumbersSpread bounds a random gap between the used request numbers and this client's first
	// one. The gap makes a collision unlikely if another program starts to act for the same client
	// at the same time. 0 means no gap.
	NumbersSpread juno.RequestID
	// Reserved allocates request numbers that no other program with the same directory gets. It may
	// be nil if there is no such program.
	Reserved *datadir.Reservations
	// Session identifies this run of the client to the nodes; 0 means a random value. Clients that
	// run at the same time need different sessions.
	Session uint64
}

// DefaultTimeout is how long the client waits for a command if the context has no deadline. It
// allows for a few changes of leader.
const DefaultTimeout = 30 * time.Second

func (c *clientConfig) check() error {
	switch {
	case c.Genesis != nil && c.Genesis.ID() != c.Cluster:
		return fmt.Errorf("the genesis is of ledger %s, want %s", c.Genesis.ID(), c.Cluster)
	case len(c.Nodes) == 0 && c.Genesis == nil:
		return errors.New("no node is named to begin with")
	case c.Dial == nil:
		return errors.New("a client needs Dial")
	}
	return nil
}

// ErrNoQuorum means that too few nodes respond, or agree, for a trustworthy result. A call to a
// single node, such as ExportAfter, also returns it if that node is unreachable.
var ErrNoQuorum = juno.ErrNoQuorum

var errClosed = errors.New("the client is closed")
