package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/rpc"
	"juno/cluster/tls"
	"juno/cluster/wire"
	"juno/cluster/zmq"
	"juno/internal/sys/network"
)

// transport connects a node to the other members and to clients. It adapts an endpoint of package
// zmq or tls to the interface that package cluster needs, and follows the membership: it connects
// to the current members, and listens again under the new key if the node's key is rotated, even if
// that happened while the node was down. It does not resend lost messages; the consensus does. The
// exported fields must be set before Connect.
type transport struct {
	// Listen is "host:port"; see wire.Config. If it is empty, ownAddress chooses the address.
	Listen   string
	Software string // of this program, shown to peers
	Over     juno.Transport
	// Addresses override the addresses in the membership.
	Addresses map[juno.NodeID]string
	// FormerAddress is the last address of a node that was replaced, and empty for any other.
	FormerAddress string
	// Changed, if not nil, is called when the status of the connection to a member changes.
	Changed func(wire.PeerStatus)
	// Serve handles the requests of clients. If it is nil, no clients are served.
	Serve func(client juno.PublicKey, request []byte, reply func(response []byte))
	// Warn, if not nil, receives the transport's errors and warnings.
	Warn func(text string)

	// connections maps the juno.NodeID of each connected member to the result of Connection.
	connections sync.Map
	// keyRefused is true while the node has tried all its keys in vain. A key counts as refused if
	// more voters refuse it than may be faulty.
	keyRefused atomic.Bool

	mu       sync.Mutex
	link     cluster.TransportConfig
	endpoint *wire.Endpoint
	// key is the key with which the endpoint authenticates.
	key     juno.PrivateKey
	config  *juno.EpochConfig
	clients []juno.PublicKey
	// retired holds the keys of former administrators, oldest first, during adminGrace.
	retired []juno.PublicKey
	// address is where the node last listened, or a newer address that moved could not listen on.
	address string
	closed  bool
	// rechecking is true while a call of resolve is scheduled.
	rechecking bool
	// tried counts the attempts with a key that the members have refused, since the refusals began.
	tried int
	// warned is true once the operator has been warned of the current refusals.
	warned bool
}

// listeners are the functions that open an endpoint.
var listeners = map[juno.Transport]func(wire.Config) (*wire.Endpoint, error){
	juno.TransportZeroMQ: zmq.Listen, juno.TransportTLS: tls.Listen,
}

// Connect is a cluster.Connector.
func (w *transport) Connect(link cluster.TransportConfig) (cluster.Transport, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.link, w.config, w.closed = link, link.Config, false
	w.key = w.keys()[0]
	if err := w.listen(); err != nil {
		return nil, err
	}
	return outgoing{w}, nil
}

// Endpoint returns the current endpoint, or nil if there is none. The endpoint is replaced when the
// node's key or address changes.
func (w *transport) Endpoint() *wire.Endpoint {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.endpoint
}

// SetClients says which clients may connect.
func (w *transport) SetClients(keys []juno.PublicKey) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.clients = keys
	if w.endpoint != nil {
		w.complain(w.endpoint.SetClients(keys))
	}
}

// keysMax is how many of its keys a node tries: the current one, the next and the previous one.
const keysMax = 3

// keys returns the keys by which the members may know this node, the likeliest first: the key in
// the newest known membership, and then the others from newest to oldest. A newly generated key may
// have come into force without this node's knowledge. Conversely, if only this node knows of a
// rotation, the others still expect the previous key, and must learn of the rotation over it.
func (w *transport) keys() []juno.PrivateKey {
	var all []juno.PrivateKey
	me, _, _ := w.config.Member(w.link.ID)
	if key, ok := w.link.Secret(me.Public); ok {
		all = append(all, key)
	}
	for _, key := range w.link.Keys() {
		if key.Public() != me.Public && len(all) < keysMax {
			all = append(all, key)
		}
	}
	return all
}

// listen opens the endpoint. The caller holds w.mu.
func (w *transport) listen() error {
	listen := w.ownAddress()
	endpoint, err := listeners[w.Over](wire.Config{
		Cluster: w.link.Cluster, ID: w.link.ID, Key: w.key, Software: w.Software, Listen: listen,
		Deliver: w.link.Deliver, Serve: w.Serve, RequestBytesMax: rpc.FrameBytesMax,
		OnChange: func(s wire.PeerStatus) {
			w.noteConnection(&s)
			if w.Changed != nil {
				w.Changed(s)
			}
			if errors.Is(s.Problem, wire.ErrNotAdmitted) || errors.Is(s.Problem, wire.ErrWrongKey) {
				go w.noteRefusal()
			}
		},
	})
	if err != nil {
		return w.explainListen(listen, err)
	}
	w.endpoint, w.address = endpoint, listen
	w.complain(errors.Join(endpoint.SetPeers(w.peersOf(w.config)), endpoint.SetClients(w.clients),
		endpoint.SetAdmins(w.admins())))
	return nil
}

// explainListen adds advice to the failure to listen on the address in the membership.
func (w *transport) explainListen(address string, err error) error {
	if address == "" {
		if _, _, member := w.config.Member(w.link.ID); !member {
			return fmt.Errorf("%w; this node is not in the newest membership that it knows. If it "+
				"was removed, leave it stopped; if it is new, add --listen HOST:PORT", err)
		}
		return fmt.Errorf("%w; the membership gives this node no address: add --listen HOST:PORT, "+
			"or serve the directory with juno gateway", err)
	}
	_, port, bad := net.SplitHostPort(address)
	if bad != nil || w.Listen != "" || errors.Is(err, syscall.EADDRINUSE) {
		return err
	}
	return fmt.Errorf("%w; if the address in the membership is not one of this machine, as "+
		"behind NAT, add --listen 0.0.0.0:%s", err, port)
}

// ownAddress returns where the node is to listen: an address from the flags or the settings, or
// else its address in the membership. If the membership names a key that this node lacks, the node
// may have been replaced, and that address may be its replacement's. It then stays where it last
// listened. A new node has no such earlier address, and so starts at the membership's even if it
// has not yet learned of the membership with its own key. The caller holds w.mu.
func (w *transport) ownAddress() string {
	if w.Listen != "" {
		return w.Listen
	}
	if a := w.Addresses[w.link.ID]; a != "" {
		return a
	}
	me, _, _ := w.config.Member(w.link.ID)
	if _, ours := w.link.Secret(me.Public); !ours {
		return cmp.Or(w.address, w.FormerAddress, me.Address)
	}
	return me.Address
}

// moved reports whether the membership has moved the node to another address of this machine. If
// the new address cannot be listened on, it warns, and the node keeps listening where it is. The
// caller holds w.mu.
func (w *transport) moved() bool {
	to := w.ownAddress()
	if to == w.address || to == "" {
		return false
	}
	try, err := network.Listen(context.Background(), net.ListenConfig{}, "tcp", to)
	if err != nil {
		w.complain(fmt.Errorf("the membership has %s at %s, and this process listens on %s: start "+
			"the node there (%w)", w.link.ID, to, w.address, err))
		// Warn only once about this address.
		w.address = to
		return false
	}
	return try.Close() == nil
}

// noteRefusal is called when a member has an unexpected key, or does not admit this node's key. If
// so many members do that at least one of them is correct, either side may have missed a change of
// the membership. It then schedules resolve, to see whether the refusals last.
func (w *transport) noteRefusal() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.rechecking && w.refusals().Any() {
		w.rechecking = true
		time.AfterFunc(recheckAfter, w.resolve)
	}
}

// resolve runs every recheckAfter while the refusals last. If this node's key is refused, it tries
// the next one of keys. Once a member admits a key, the side that is behind learns the newer
// memberships over that connection. resolve warns the operator if every key has been tried, or if
// the other members have unexpected keys.
func (w *transport) resolve() {
	w.mu.Lock()
	defer w.mu.Unlock()
	r := w.refusals()
	if !r.KeyRefused() {
		w.keyRefused.Store(false)
	}
	if !r.Any() {
		w.rechecking, w.tried, w.warned = false, 0, false
		return
	}
	time.AfterFunc(recheckAfter, w.resolve)
	keys := w.keys()
	if r.KeyRefused() {
		at := slices.IndexFunc(keys, func(k juno.PrivateKey) bool {
			return k.Public() == w.key.Public()
		})
		w.key = keys[(at+1)%len(keys)]
		if len(keys) > 1 {
			w.reopen()
		}
		if w.tried++; w.tried < len(keys) {
			return
		}
		w.keyRefused.Store(true)
	}
	if r.MembersChanged() {
		// A proxy in front of nodes that are down looks the same.
		w.warnOnce("%d members have other keys than in epoch %d, the newest that %s knows, or "+
			"something before them closes connections: if they run, copy the file epochs of "+
			"another node's directory into its own, and start it again",
			r.WrongKey, w.config.Epoch, w.link.ID)
	} else {
		w.warnOnce("%d members do not admit key %s of %s: no membership in force names it. If "+
			"this node was removed or replaced, stop it. If it is new, its administrators have "+
			"yet to complete juno node add or juno node recover. If its key was rotated, restart "+
			"it; if keys/node-next.key is lost, run juno node recover CLIENTDIR NEWDIR %d",
			r.NotAdmitted, w.key.Public().ID(), w.link.ID, uint32(w.link.ID))
	}
}

// refusals counts the voters that do not admit this node, or have an unexpected key. The caller
// holds w.mu.
func (w *transport) refusals() wire.Refusals {
	problems := make(map[juno.NodeID]error)
	if !w.closed && w.endpoint != nil {
		for _, p := range w.endpoint.Status() {
			problems[p.ID] = p.Problem
		}
	}
	return wire.CountRefusals(w.config, func(id juno.NodeID) error { return problems[id] })
}

// reopen replaces the endpoint, and retries after keyGrace if listening fails. The caller holds
// w.mu.
func (w *transport) reopen() {
	if w.endpoint != nil {
		w.complain(w.endpoint.Close())
		w.endpoint = nil
	}
	err := w.listen()
	if err == nil {
		return
	}
	w.complain(err)
	time.AfterFunc(keyGrace, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if !w.closed && w.endpoint == nil {
			w.reopen()
		}
	})
}

func (w *transport) warnOnce(format string, args ...any) {
	if !w.warned {
		w.warned = true
		w.complain(fmt.Errorf(format, args...))
	}
}

func (w *transport) complain(err error) {
	if err != nil && w.Warn != nil {
		w.Warn(err.Error())
	}
}

func (w *transport) peersOf(config *juno.EpochConfig) []wire.Peer {
	var all []wire.Peer
	for _, m := range slices.Concat(config.Voters, config.Observers) {
		if a := w.Addresses[m.ID]; a != "" {
			m.Address = a
		}
		if m.Address != "" {
			all = append(all, wire.Peer{ID: m.ID, Address: m.Address, Key: m.Public})
		}
	}
	return all
}

// adminsOf returns the administrators' keys. They are admitted apart from clients, so that a ledger
// can be halted while somebody exhausts the limits for clients.
func adminsOf(config *juno.EpochConfig) []juno.PublicKey {
	var all []juno.PublicKey
	for _, a := range config.Admins {
		all = append(all, a.Public)
	}
	return all
}

// adminGrace is how long an administrator's key may still connect after a change has replaced or
// removed it, so that whoever submitted the change with that key gets the proof. The key can
// approve nothing meanwhile, because approvals are validated against the membership.
const adminGrace = 10 * time.Second

// admins returns the keys that may connect as administrators. The caller holds w.mu.
func (w *transport) admins() []juno.PublicKey { return append(adminsOf(w.config), w.retired...) }

// retire starts adminGrace for the administrators of the previous membership that the current one
// lacks. The caller holds w.mu.
func (w *transport) retire(before *juno.EpochConfig) {
	for _, key := range adminsOf(before) {
		if slices.Contains(w.admins(), key) {
			continue
		}
		w.retired = append(w.retired, key)
		time.AfterFunc(adminGrace, func() {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.retired = w.retired[1:] // all have the same grace, so they end in order
			if w.endpoint != nil {
				w.complain(w.endpoint.SetAdmins(w.admins()))
			}
		})
	}
}

// outgoing is the cluster.Transport that Connect hands to the node.
type outgoing struct{ w *transport }

// Send implements cluster.Transport.
func (t outgoing) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	endpoint := t.w.Endpoint()
	return endpoint != nil && endpoint.Send(to, wire.Lane(lane), frame)
}

// Incomplete implements cluster.Transport.
func (t outgoing) Incomplete(from juno.NodeID) uint64 {
	if endpoint := t.w.Endpoint(); endpoint != nil {
		return endpoint.Incomplete(from)
	}
	return 0
}

// Connection implements cluster.Transport.
func (t outgoing) Connection(to juno.NodeID) uint64 {
	stored, _ := t.w.connections.Load(to)
	connection, _ := stored.(uint64)
	return connection
}

// noteConnection updates w.connections. The time at which a connection began identifies it.
func (w *transport) noteConnection(s *wire.PeerStatus) {
	if s.Connected {
		w.connections.Store(s.ID, uint64(s.Since.UnixNano()))
	} else {
		w.connections.Delete(s.ID)
	}
}

// Address returns where a member is dialled, or where this node listens. An engine with a network
// of its own takes the hosts from here.
func (t outgoing) Address(id juno.NodeID) string {
	t.w.mu.Lock()
	defer t.w.mu.Unlock()
	if id == t.w.link.ID {
		return t.w.ownAddress()
	}
	m, _, _ := t.w.config.Member(id)
	return cmp.Or(t.w.Addresses[id], m.Address)
}

// SetMembers implements cluster.Transport. Changed keys and a changed address of this node take
// effect after keyGrace, in settle. If the node's own key has changed, the endpoint is then
// reopened with the new key, because the others no longer accept the old one.
func (t outgoing) SetMembers(config *juno.EpochConfig) {
	w := t.w
	w.mu.Lock()
	defer w.mu.Unlock()
	// Ignore a membership that is older than the one already known.
	if w.closed || config.Epoch < w.config.Epoch {
		return
	}
	before := w.config
	w.config = config
	if w.endpoint == nil {
		w.key = w.keys()[0]
		return
	}
	w.retire(before)
	// Apply added and removed members and new addresses now, but keep the previous keys until
	// settle.
	now := w.peersOf(config)
	kept := slices.Clone(now)
	for i := range kept {
		if m, _, ok := before.Member(kept[i].ID); ok {
			kept[i].Key = m.Public
		}
	}
	w.complain(errors.Join(w.endpoint.SetPeers(kept), w.endpoint.SetAdmins(w.admins())))
	if !slices.Equal(kept, now) || w.renamed() || w.ownAddress() != w.address {
		time.AfterFunc(keyGrace, func() { t.settle(config) })
	}
}

// renamed reports whether the membership gives this node a key that it has, but that the endpoint
// does not use yet. The caller holds w.mu.
func (w *transport) renamed() bool {
	me, _, _ := w.config.Member(w.link.ID)
	_, ours := w.link.Secret(me.Public)
	return ours && me.Public != w.key.Public()
}

// keyGrace is how long connections keep using the previous key of a member, or of this node, after
// a rotation. Some members may not know of the rotation yet, and have no other connection to learn
// of it. Messages are validated against the membership all the same.
const keyGrace = time.Second

// recheckAfter is how long the members get to admit a key of this node. They must learn of the key,
// wait for keyGrace, and connect again.
const recheckAfter = 3 * keyGrace

// settle applies the new keys and the new address of a membership after keyGrace, unless a newer
// membership has replaced it.
func (t outgoing) settle(config *juno.EpochConfig) {
	w := t.w
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.closed || w.config != config || w.endpoint == nil:
	case w.renamed():
		w.key = w.keys()[0]
		w.reopen()
	case w.moved():
		w.reopen()
	default:
		w.complain(w.endpoint.SetPeers(w.peersOf(config)))
	}
}

// Close implements cluster.Transport.
func (t outgoing) Close() error {
	w := t.w
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closed = true
	if w.endpoint == nil {
		return nil
	}
	err := w.endpoint.Close()
	w.endpoint = nil
	return err
}
