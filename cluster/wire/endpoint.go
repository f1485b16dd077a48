package wire

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"juno"
)

// Transport is the interface through which an Endpoint or a Conn uses a transport.
type Transport interface {
	// Post makes the executor call f soon. It returns false, and f is not called, once Close was
	// called. The executor calls one function at a time, those that handle frames included.
	Post(f func()) bool
	// Connect returns the outbound connection for a link. It does not connect until Start is
	// called.
	Connect(l *Link) Outbound
	// Close ends all connections, and waits until all goroutines have ended.
	Close()
}

// Endpoint is a node's listener and its connections to peers. Its methods may be called from any
// goroutine, but Close must not be called from Deliver, Serve or OnChange.
type Endpoint struct {
	listener  *Listener
	transport Transport
	address   string

	setMu sync.Mutex // serializes SetPeers, SetClients and SetAdmins
	peers atomic.Pointer[map[juno.NodeID]*peer]
}

// NewEndpoint returns an endpoint that has begun to connect to its peers. The transport t must
// already listen on address for the listener l. The endpoint admits only peers until SetClients or
// SetAdmins is called. After an error the transport is closed.
func NewEndpoint(l *Listener, address string, t Transport) (*Endpoint, error) {
	n := &Endpoint{listener: l, transport: t, address: address}
	n.peers.Store(&map[juno.NodeID]*peer{})
	if err := n.SetPeers(l.cfg.Peers); err != nil {
		t.Close()
		return nil, err
	}
	return n, nil
}

// Address returns the "host:port" that the endpoint listens on, with the port that was selected.
func (n *Endpoint) Address() string { return n.address }

// Send queues a frame for a peer and returns at once. The frame must not change afterwards. Send
// returns false if there is no such peer, the frame is empty or too long, or the lane is full;
// the lane of votes drops its oldest frames instead. A frame that was queued may still be lost.
func (n *Endpoint) Send(to juno.NodeID, lane Lane, frame []byte) bool {
	p := (*n.peers.Load())[to]
	if p == nil || lane >= LaneCount || len(frame) == 0 ||
		len(frame) > n.listener.cfg.FrameBytesMax {
		return false
	}
	return p.link(lane).send(lane, frame)
}

// Incomplete returns how many bytes have arrived of a peer's next frame on the lanes of entries and
// commands, counted as they are on the wire. A caller can thus tell a peer whose long frame is
// still arriving from a silent one. Incomplete returns 0 if the transport does not report the
// number. It is cheap.
func (n *Endpoint) Incomplete(from juno.NodeID) uint64 {
	p := (*n.peers.Load())[from]
	if p == nil {
		return 0
	}
	if s := p.bulk.Load(); s != nil {
		return s.line.Incomplete()
	}
	return 0
}

// SetPeers replaces the peers. It connects to new peers, closes the connections to removed ones,
// and reconnects to those whose address or key has changed. The list may include this node, which
// is ignored. A peer whose key is unusable is left out, and the error of the first is returned.
func (n *Endpoint) SetPeers(peers []Peer) error {
	n.setMu.Lock()
	defer n.setMu.Unlock()
	self := n.listener.cfg.ID
	others := slices.DeleteFunc(slices.Clone(peers), func(p Peer) bool { return p.ID == self })
	err := n.listener.allowlist.setPeers(others)
	old, next := *n.peers.Load(), make(map[juno.NodeID]*peer, len(others))
	var added, removed []*peer
	for _, p := range others {
		switch before := old[p.ID]; {
		// The key is unusable, or another peer has the same key.
		case n.listener.allowlist.lookup(p.Key).node != p.ID:
			err = cmp.Or(err, fmt.Errorf(
				"set peers: %s has the key of another peer; expected one key each", p.ID))
		case next[p.ID] != nil:
			err = cmp.Or(err, fmt.Errorf("set peers: %s is in the list twice", p.ID))
		case before != nil && before.Peer == p:
			next[p.ID] = before
		default:
			next[p.ID] = n.newPeer(p)
			added = append(added, next[p.ID])
		}
	}
	for id, p := range old {
		if next[id] != p {
			removed = append(removed, p)
		}
	}
	n.peers.Store(&next)
	err = cmp.Or(err, n.listener.Gate.setPeers(len(next)))
	n.transport.Post(func() {
		n.listener.setPeers(maps.Clone(next))
		for _, p := range removed {
			p.close()
		}
		for _, p := range added {
			p.start()
		}
	})
	return err
}

// SetClients replaces the keys of the clients that may connect. Requests under a removed key are
// refused from then on. An unusable key is left out, and the error of the first is returned. A
// new key costs 80 µs, a key that was in the list before much less.
func (n *Endpoint) SetClients(keys []juno.PublicKey) error {
	n.setMu.Lock()
	defer n.setMu.Unlock()
	err := n.listener.allowlist.setClients(keys)
	n.transport.Post(n.listener.reauthorizeAll)
	return err
}

// SetAdmins replaces the keys of the administrators. They are served like clients, but have their
// own connection limit, which clients cannot use up. Unusable keys are handled as in SetClients.
func (n *Endpoint) SetAdmins(keys []juno.PublicKey) error {
	n.setMu.Lock()
	defer n.setMu.Unlock()
	err := n.listener.allowlist.setAdmins(keys)
	n.transport.Post(n.listener.reauthorizeAll)
	return err
}

// Status returns the status of every peer, sorted by ID.
func (n *Endpoint) Status() []PeerStatus {
	var all []PeerStatus
	for _, p := range *n.peers.Load() {
		all = append(all, p.status())
	}
	slices.SortFunc(all, func(a, b PeerStatus) int { return int(a.ID) - int(b.ID) })
	return all
}

// Inbound returns the numbers of inbound connections, their limits, and the counts of refusals.
func (n *Endpoint) Inbound() juno.InboundReport { return n.listener.Gate.inbound() }

// Close closes all connections and waits until all goroutines have ended. Queued frames are lost.
// No callback is called afterwards. The error is always nil.
func (n *Endpoint) Close() error {
	n.transport.Close()
	return nil
}
