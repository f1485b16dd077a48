package cosign

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/client"
)

// refreshWithin bounds the wait for nodes that neither answer nor refuse the connection.
const refreshWithin = 3 * time.Second

// Refresh asks the cluster for newer memberships, and stores them as Learn does. A cluster that
// cannot be reached is no error, because changes can be signed offline.
func (p *Party) Refresh(ctx context.Context, o client.Options) error {
	if p.Members().Voters[0].Address == "" {
		return nil // an embedded ledger
	}
	// Try the keys of known administrators first. Another administrator's key may have come into
	// force in an epoch that is not known here yet, and a client's key is admitted too.
	var known, others []*heldKey
	for _, h := range p.admins {
		if p.administrates(h) {
			known = append(known, h)
		} else if !h.old {
			others = append(others, h)
		}
	}
	if name, err := p.Dir.DefaultClient(); err == nil {
		own, _ := heldKeys(p.Dir, juno.RoleClient, name) // a damaged one is not tried
		others = append(others, own...)
	}
	for i, h := range slices.Concat(known, others) {
		key, err := h.Key()
		if err != nil && i < len(known) {
			return err
		} else if err != nil {
			continue
		}
		o.Key = &key
		links, err := p.ask(ctx, o)
		if links.up > 0 {
			p.admitted = h
		}
		// Another key can help only if the nodes have refused this one.
		if err != nil || links.up > 0 || !links.refused {
			return err
		}
	}
	return nil
}

// Reached reports whether a node has answered Refresh.
func (p *Party) Reached() bool { return p.admitted != nil }

// links counts the voters by the state of their connections.
type links struct {
	up, down int
	refused  bool // a node does not admit the key
}

// ask connects with the key in o, waits up to refreshWithin until a quorum of voters is connected
// or all have been tried, and learns the epochs that the nodes prove.
func (p *Party) ask(ctx context.Context, o client.Options) (l links, err error) {
	ctx, cancel := context.WithTimeout(ctx, refreshWithin)
	defer cancel()
	proven, members := p.all.Newest(), p.Members()
	var mu sync.Mutex
	states, changed := map[juno.NodeID]error{}, make(chan struct{}, 1)
	o.OnChange = func(node juno.NodeID, problem error) {
		mu.Lock()
		defer mu.Unlock()
		// Once a node has been reached, a later failure does not count.
		if earlier, ok := states[node]; !ok || earlier != nil {
			states[node] = problem
		}
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	c, err := client.Connect(ctx, p.Dir.Path, o)
	if err != nil {
		return l, err
	}
	for !proven.Quorum(l.up) && l.up+l.down < len(members.Voters) && ctx.Err() == nil {
		select {
		case <-changed:
		case <-ctx.Done():
		}
		mu.Lock()
		l = countLinks(members, states)
		mu.Unlock()
	}
	// The errors of these waits are ignored, because the epochs that the client has verified
	// are valid however the wait ends.
	if proven.Quorum(l.up) {
		_ = c.Await(ctx)
	} else if l.up > 0 {
		_ = c.AwaitOne(ctx)
	}
	epochs := c.Epochs(0)
	c.Close()
	return l, p.Learn(epochs)
}

func countLinks(members *juno.EpochConfig, states map[juno.NodeID]error) (l links) {
	for _, v := range members.Voters {
		switch problem, known := states[v.ID]; {
		case known && problem == nil:
			l.up++
		case known:
			l.down++
			l.refused = l.refused || errors.Is(problem, client.ErrNotAdmitted)
		}
	}
	return l
}
