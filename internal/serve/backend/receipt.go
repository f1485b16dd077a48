package backend

import (
	"context"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/internal/node"
	"juno/verify"
)

// localReceipt returns the receipt that a ledger in this process can prove alone. With four or more
// voters, one node's signature does not prove a result. The result is then left out, and partial is
// true if the entry is a command.
func localReceipt(
	ctx context.Context, ledger *node.Ledger, index juno.Index,
) (text []byte, partial bool, err error) {
	r, err := ledger.Receipt(ctx, index)
	if err != nil {
		return nil, false, err
	}
	report, err := verify.ReceiptAnyResult(r, r.Genesis.ID())
	if err != nil {
		return nil, false, err
	}
	if !report.Verified() {
		r.Result, r.Answers = nil, nil
	}
	text, err = juno.FormatReceipt(r)
	return text, LacksResult(r), err
}

// LacksResult reports whether a receipt proves a command without its result.
func LacksResult(r *juno.Receipt) bool {
	return r.Entry.Type == juno.EntryCommand && r.Result == nil
}

// peerReceiptWithin is how long the gateway of a node waits for the other nodes' signatures.
const peerReceiptWithin = 5 * time.Second

// peers is a node's connection to the other nodes as a client of the cluster, for receipts. It
// needs a client's key in the directory.
type peers struct {
	path, software string // the node's directory, and this program's name and version

	mu     sync.Mutex
	client *client.Client // nil until it is needed
	closed bool
}

// Receipt implements Backend. If the node cannot prove a command's result alone, it asks the
// other nodes. If that fails, it returns the receipt without the result.
func (l *Local) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	text, partial, err := localReceipt(ctx, l.Ledger, index)
	if err != nil || !partial || l.peers == nil || len(l.Membership().Voters) == 1 {
		return text, err
	}
	ctx, cancel := context.WithTimeout(ctx, peerReceiptWithin)
	defer cancel()
	if peers := l.peers.connect(ctx); peers != nil && peers.Await(ctx) == nil {
		if whole, err := peers.Receipt(ctx, index); err == nil {
			return whole, nil
		}
	}
	return text, nil // the entry is proven all the same
}

// connect returns the client of the cluster, which it creates on the first use. It returns nil
// if that fails, typically because the directory has no client key, or if Disconnect came
// first.
func (p *peers) connect(ctx context.Context) *client.Client {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.client == nil && !p.closed {
		p.client, _ = client.Connect(ctx, p.path, client.Options{Software: p.software})
		if p.client != nil {
			p.client.FollowKey()
		}
	}
	return p.client
}

// Disconnect closes the connections to other nodes. The ledger stays open.
func (l *Local) Disconnect() {
	p := l.peers
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed = true; p.client != nil {
		p.client.Close()
	}
}
