package backend

import (
	"context"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/embedded"
	"juno/verify"
)

// localReceipt returns the receipt that a ledger in this process proves alone. With four or more
// voters its one signature does not prove a result; the result is then left out, and partial is
// true.
func localReceipt(
	ctx context.Context, ledger *embedded.Ledger, index juno.Index,
) (text []byte, partial bool, err error) {
	r, err := ledger.Receipt(ctx, index)
	if err != nil {
		return nil, false, err
	}
	report, err := verify.Receipt(r, r.Genesis.ID())
	if err != nil {
		return nil, false, err
	}
	if !report.Verified() {
		r.Result, r.Answers = nil, nil
	}
	text, err = juno.FormatReceipt(r)
	return text, LacksResult(r), err
}

func LacksResult(r *juno.Receipt) bool {
	return r.Entry.Type == juno.EntryCommand && r.Result == nil
}

// peerReceiptWithin is how long the gateway of a node waits for the other nodes' signatures.
const peerReceiptWithin = 5 * time.Second

// NodeGateway is a served ledger that asks the other nodes to sign the result in a receipt. Nodes
// answer only clients, so that needs a client's key in the directory; no command is signed with it.
type NodeGateway struct {
	*Served
	Version string

	mu     sync.Mutex
	peers  *client.Client // nil until it is needed
	closed bool
}

// Receipt implements gateway.Ledger.
func (n *NodeGateway) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	text, partial, err := localReceipt(ctx, n.Ledger, index)
	if err != nil || !partial || len(n.Membership().Voters) == 1 {
		return text, err
	}
	ctx, cancel := context.WithTimeout(ctx, peerReceiptWithin)
	defer cancel()
	if peers := n.connect(ctx); peers != nil && peers.Await(ctx) == nil {
		if whole, err := peers.Receipt(ctx, index); err == nil {
			return whole, nil
		}
	}
	return text, nil // the entry is proven all the same
}

// connect returns the client of the cluster; nil if there is no key for one.
func (n *NodeGateway) connect(ctx context.Context) *client.Client {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.peers == nil && !n.closed {
		n.peers, _ = client.Connect(ctx, n.Directory().Path,
			client.Options{Software: "juno " + n.Version})
	}
	return n.peers
}

func (n *NodeGateway) Disconnect() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed = true; n.peers != nil {
		n.peers.Close()
	}
}
