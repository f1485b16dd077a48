package backend

import (
	"context"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/cluster"
	"juno/internal/access/scope"
	"juno/internal/serve/nodeport"
	"juno/internal/serve/ownnode"
	"juno/internal/sys/optional"
)

const (
	// confirmWithin is how long a quorum read of a node waits for the other voters: longer than an
	// election.
	confirmWithin = 10 * time.Second
	// askAsClientAfter is how long it relies on probes alone, if enough voters answer those.
	askAsClientAfter = 2 * time.Second
)

var _, _ optional.Replica = (*Local)(nil), guard{}

// confirmedKey marks the context of a read that a quorum has confirmed.
type confirmedKey struct{}

// Query implements Backend.
func (l *Local) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	stale := l.Stale(ctx) // before the rows, since the node may catch up meanwhile
	rows, err := l.Ledger.Query(ctx, q)
	if err != nil {
		return nil, err
	}
	return nodeport.Warn(rows, stale), nil
}

// Stale implements optional.Replica.
func (l *Local) Stale(ctx context.Context) string {
	if l.peers == nil || ctx.Value(confirmedKey{}) != nil {
		return ""
	}
	return nodeport.Stale(l.Ledger)
}

// Confirm implements optional.Replica.
func (l *Local) Confirm(ctx context.Context) (context.Context, error) {
	if ctx.Value(confirmedKey{}) != nil || votesAlone(l.Membership(), l.NodeID()) {
		return ctx, nil
	}
	if l.peers == nil {
		return ctx, fmt.Errorf("%w: this process runs no node of the cluster", juno.ErrNoQuorum)
	}
	within, cancel := context.WithTimeout(scope.Lift(ctx), confirmWithin)
	defer cancel()
	index, err := l.readIndex(within)
	if err == nil && l.AwaitExecuted(within, index) != nil {
		err = fmt.Errorf("%w: %s has not executed entry %d yet", juno.ErrBusy, l.NodeID(), index)
	}
	if ctx.Err() != nil {
		return ctx, context.Cause(ctx)
	}
	if err != nil {
		return ctx, err
	}
	return context.WithValue(ctx, confirmedKey{}, true), nil
}

// readIndex returns an index at or after every acknowledged write. Nodes up to release 0.5.0 and
// those of other engines answer no probes, so they are asked as a client asks them.
func (l *Local) readIndex(ctx context.Context) (juno.Index, error) {
	node, probes := ownnode.Of(l.Ledger).(optional.QuorumNode)
	if !probes {
		return l.peers.readIndex(ctx)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	asClient := sync.OnceValues(func() (juno.Index, error) { return l.peers.readIndex(ctx) })
	delay := time.Duration(0)
	if s := l.Ledger.Status(); quorumAnswersProbes(&s) {
		delay = askAsClientAfter
	}
	timer := time.AfterFunc(delay, func() {
		if _, err := asClient(); err == nil {
			cancel()
		}
	})
	index, err := node.ReadIndex(ctx)
	if timer.Stop() || err == nil {
		return index, err
	}
	cancel()
	index, other := asClient()
	if other == nil {
		return index, nil
	}
	if s := l.Ledger.Status(); s.Reachable && !quorumAnswersProbes(&s) {
		return 0, fmt.Errorf("%w; voters of release 0.5.0 answer only clients (%w)", err, other)
	}
	return 0, err
}

func quorumAnswersProbes(s *cluster.Status) bool {
	answering := len(s.Config.Voters)
	for i := range s.Peers {
		if s.Peers[i].Voting && s.Peers[i].RoundTrip == 0 {
			answering--
		}
	}
	return answering >= s.Config.Quorum()
}

func (p *peers) readIndex(ctx context.Context) (juno.Index, error) {
	c := p.connect(ctx)
	if c == nil {
		return 0, fmt.Errorf("%w: the node's directory has no client key to ask the others with",
			juno.ErrNoQuorum)
	}
	head, err := c.Newest(ctx)
	return head.Index, err
}

// Confirm implements optional.Replica. Positions in the log are not private.
func (g guard) Confirm(ctx context.Context) (context.Context, error) {
	if replica, ok := g.backend.(optional.Replica); ok {
		return replica.Confirm(ctx)
	}
	return ctx, fmt.Errorf("%w: this server cannot ask other nodes", juno.ErrNoQuorum)
}

// Stale implements optional.Replica. The health of a node is not private.
func (g guard) Stale(ctx context.Context) string {
	if replica, ok := g.backend.(optional.Replica); ok {
		return replica.Stale(ctx)
	}
	return ""
}
