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
	"juno/internal/sys/optional"
)

// transport connects a node to the other members, and to clients: it makes the transport that
// package cluster wants of the endpoint that packages zmq and tls have. It follows the membership:
// it connects to the members, and if the node's own key was rotated it listens anew under the new
// one, also if that was while the node was down. It repeats nothing that was lost: the consensus
// does. The exported fields are set before Connect.
type transport struct {
	// Listen is "host:port"; see wire.Config. Empty stands for the address that the membership
	// gives the node.
	Listen   string
	Software string // of this program, shown to peers
	Over     juno.Transport
	// Addresses go before those of the membership.
	Addresses map[juno.NodeID]string
	// FormerAddress is the last address of a node that was replaced, and empty for any other.
	FormerAddress string
	// Changed, if not nil, is told how the connections to a member are.
	Changed func(wire.PeerStatus)
	// Serve gets the requests of clients; nil: no clients.
	Serve func(client juno.PublicKey, request []byte, reply func(response []byte))
	// ServeLegacy gets those of clients of release 5d3b088.
	ServeLegacy func(client juno.PublicKey, request []byte, reply func(response []byte))
	// Warn, if not nil, is told of peers that cannot be reached, and why.
	Warn func(text string)

	connections sync.Map // for each juno.NodeID the result of Connection
	// keyRefused is true while more voters than may be faulty refuse every key of the node.
	keyRefused atomic.Bool

	mu         sync.Mutex
	link       cluster.TransportConfig
	endpoint   *wire.Endpoint
	key        juno.PrivateKey // what the endpoint speaks under
	config     *juno.EpochConfig
	clients    []juno.PublicKey
	retired    []juno.PublicKey // of former administrators, for adminGrace
	address    string           // that was to be listened on
	closed     bool
	rechecking bool // it will be looked again whether the members know us
	tried      int  // how many keys were tried in vain
	warned     bool // that the members will not let us in by themselves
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

// Endpoint returns the endpoint of this moment. Another one takes its place when the node's key
// is rotated.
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

// keysMax is how many of its keys a node tries: the one in force, the one that may be next, and the
// one before.
const keysMax = 3

// keys returns the keys that members may know us by, the likeliest first: the one that the newest
// membership names, and then the others from the newest on. One that was drawn may be in force
// where we have not heard of that; and if we alone have heard that it is in force, the others know
// us by the one before, and we must tell them.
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
		Deliver: w.link.Deliver, Serve: w.Serve, ServeLegacy: w.ServeLegacy,
		RequestBytesMax: rpc.FrameBytesMax,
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

// ownAddress returns where the node is to listen. A node that was replaced stays where it was,
// because the membership's address is for its replacement. A new node starts at that address even
// if it has not yet heard of the membership with its key. The caller holds w.mu.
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

// moved reports whether the membership has moved the node to another address of this machine. One
// that is started anew elsewhere goes on listening here until then. The caller holds w.mu.
func (w *transport) moved() bool {
	to := w.ownAddress()
	if to == w.address || to == "" {
		return false
	}
	try, err := network.Listen(context.Background(), net.ListenConfig{}, "tcp", to)
	if err != nil {
		w.complain(fmt.Errorf("the membership has %s at %s, and this process listens on %s: start "+
			"the node there (%w)", w.link.ID, to, w.address, err))
		w.address = to // once is enough
		return false
	}
	return try.Close() == nil
}

// doubt is called when a member has another key than we know, or does not admit ours. If so many do
// that one of them is correct, memberships may have come into force that we have not heard of, or
// one that they have not heard of. It is seen again whether that stays so.
func (w *transport) noteRefusal() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.rechecking && w.refusals().Any() {
		w.rechecking = true
		time.AfterFunc(recheckAfter, w.resolve)
	}
}

// resolve tries the next of our keys, where there is one: whoever admits it tells us the rest, or
// hears it from us.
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
		// A proxy before nodes that are down looks the same.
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

// refusals counts the voters that do not admit us, or have another key than we know. The caller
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

// reopen makes the endpoint anew, and goes on trying where that fails. The caller holds w.mu.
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

// adminsOf returns the administrators' keys. They may connect, so that a ledger can be halted while
// somebody uses up what clients may have.
func adminsOf(config *juno.EpochConfig) []juno.PublicKey {
	var all []juno.PublicKey
	for _, a := range config.Admins {
		all = append(all, a.Public)
	}
	return all
}

// adminGrace is how long an administrator's key may still connect after a change has replaced or
// removed it, so that whoever submitted the change with that key gets the proof. It approves
// nothing meanwhile: approvals are judged by the membership.
const adminGrace = 10 * time.Second

// admins returns the keys that may connect as administrators. The caller holds w.mu.
func (w *transport) admins() []juno.PublicKey { return append(adminsOf(w.config), w.retired...) }

// retire begins the grace of the administrators that only the membership before has. The caller
// holds w.mu.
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

// outgoing is a transport as its node sees it.
type outgoing struct{ w *transport }

// Send implements cluster.Transport.
func (t outgoing) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	endpoint := t.w.Endpoint()
	return endpoint != nil && endpoint.Send(to, wire.Lane(lane), frame)
}

var _ optional.ProgressTransport = outgoing{}

// Incomplete implements optional.ProgressTransport.
func (t outgoing) Incomplete(from juno.NodeID) uint64 {
	if endpoint := t.w.Endpoint(); endpoint != nil {
		return endpoint.Incomplete(from)
	}
	return 0
}

var _ optional.ReconnectingTransport = outgoing{}

// Connection implements optional.ReconnectingTransport.
func (t outgoing) Connection(to juno.NodeID) uint64 {
	stored, _ := t.w.connections.Load(to)
	connection, _ := stored.(uint64)
	return connection
}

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

// SetMembers implements cluster.Transport. Where the node's own key is another one the endpoint
// is made anew under it, because the others believe no other any more.
func (t outgoing) SetMembers(config *juno.EpochConfig) {
	w := t.w
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed || config.Epoch < w.config.Epoch { // we had been told of a newer one
		return
	}
	before := w.config
	w.config = config
	if w.endpoint == nil {
		w.key = w.keys()[0]
		return
	}
	w.retire(before)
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

// renamed reports whether the membership gives us another key than the endpoint speaks under. The
// caller holds w.mu.
func (w *transport) renamed() bool {
	me, _, _ := w.config.Member(w.link.ID)
	_, ours := w.link.Secret(me.Public)
	return ours && me.Public != w.key.Public()
}

// keyGrace is how much longer a member is spoken to under the key before, and we speak under ours,
// when it has got another one: some may not have heard of that yet, and hear of it over no other
// connection. What is said is judged by the membership all the same.
const keyGrace = time.Second

// recheckAfter is how long members have to admit a key of ours: they hear of another one, their grace
// ends, and they try again.
const recheckAfter = 3 * keyGrace

// settle ends the grace for those that have another key.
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
