// Package server runs a ledger's node on the network. It opens the data directory (package
// node), connects the node to the other members and to clients over ZeroMQ or TLS (packages
// cluster/zmq and cluster/tls), and answers clients (package cluster/rpc). It is separate from
// package node, because an embedded ledger needs no network.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read server.go first. The file transport.go keeps the connections in step with the membership,
// and watch.go logs the changes of the node's status.
//
// # Terms
//
// The membership lists the nodes of a cluster, its members, with their keys and addresses. A member
// is a voter or an observer, and a quorum is enough voters to commit an entry. Administrators hold
// the keys that approve a change of the membership or a halt of all writes. An epoch is the period
// in which one membership is in force, and a term is a period with one leader.
//
// An endpoint is the node's listener together with its connections to the other members. Each
// connection is authenticated by keys: a node admits a peer whose key it knows, and refuses any
// other. A rotation replaces the key of a member, by a change of the membership.
//
// A node is stalled if writes cannot complete there, and its readiness is what /readyz reports. It
// is quarantined if the other voters contradict its state or its history. A node that is too far
// behind fetches a snapshot instead of entries, which is a state transfer. A witness is a third
// party that cosigns the newest entry, in order to detect a fork of the history.
//
// The journal, in this package, is the operator's event log (see [Event]), and not the accounting
// journal. A recovery (juno recover) continues a ledger with new nodes, for example after the loss
// of a quorum. The ledger that it replaces is the predecessor of the recovered ledger.
//
// # Guarantees
//
// Package embedded states the guarantees for this node's disk, package cluster for the cluster, and
// package cluster/rpc for the responses to clients.
//
// # What it does not do
//
// It does not supervise processes. After a crash something else must start the server again, which
// then resumes from its directory.
package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"

	"juno"
	"juno/cluster"
	"juno/cluster/rpc"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/node/nodeport"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// Options configure a node. The zero value is valid.
type Options struct {
	// Listen is the "host:port" to listen on. If it is empty, the node uses its address from the
	// settings or, failing that, from the membership.
	Listen string
	// Software names this program to peers.
	Software string
	// Log, if not nil, receives the node's events: see Event.
	Log *slog.Logger
	// Warn, if not nil, receives warnings for the operator, which also go to Log. It is called from
	// any goroutine.
	Warn func(text string)
	// Progress, if not nil, is called while log entries are replayed.
	Progress juno.Progress
	// Context, if not nil, ends the wait of Open for other nodes to repair the log.
	Context context.Context
	// Engine selects the consensus engine, by which the nodes agree on the order of commands.
	Engine node.Engine
	// Transport, if not nil, replaces or wraps the node's transport. Tests inject network faults
	// with it (package chaos).
	Transport func(cluster.Connector) cluster.Connector
	// FS, Clock and SegmentBytes, if set, replace the file system, the clock and the size of the
	// log's files; see node.Options.
	FS           vfs.FS
	Clock        func() juno.Millis
	SegmentBytes int64
}

// Server is a running node.
type Server struct {
	Ledger *node.Ledger
	net    *transport
	journal
	watching sync.WaitGroup
	endWatch context.CancelFunc
	returned returned

	mu  sync.RWMutex
	rpc *rpc.Server // nil until the ledger is open
}

// Open opens the directory of a node and runs it. The node takes part in the cluster, and answers
// clients, until Close.
func Open(path string, o Options) (*Server, error) {
	s := &Server{journal: journal{o.Log}}
	s.info(EventStart, o.Software+" starts", "version", o.Software, "directory", path, "process",
		os.Getpid())
	warn := func(text string) {
		s.journal.warn(EventWarning, text)
		if o.Warn != nil {
			o.Warn(text)
		}
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return nil, err
	}
	damage := func(text string, repaired bool) {
		s.journal.damaged(text, repaired)
		if o.Warn != nil {
			o.Warn(text)
		}
	}
	connections := &links{journal: s.journal, starting: true}
	s.net = &transport{
		Listen: o.Listen, Software: o.Software, Serve: s.serve, Warn: warn,
		Addresses: settings.Addresses, Changed: connections.changed, Over: settings.Transport,
	}
	if former, replaced := nodeport.Replaced(dir); replaced {
		s.net.FormerAddress = former.Address
	}
	connect := s.net.Connect
	if o.Transport != nil {
		connect = o.Transport(connect)
	}
	ledger, err := node.Open(path, node.Options{
		Warn: warn, Progress: o.Progress, Transport: connect, FS: o.FS, Clock: o.Clock,
		ClientKeys: s.net.SetClients, Answer: s.executed, SegmentBytes: o.SegmentBytes,
		Engine: o.Engine, Context: o.Context, Damage: damage,
	})
	if err != nil {
		return nil, err
	}
	if ledger.ReadOnly() {
		return nil, errors.Join(whyReadOnly(ledger), ledger.Close())
	}
	s.Ledger = ledger
	port := nodeport.New(ledger, s.Report, s.complain)
	serving := rpc.NewServer(rpc.ServerConfig{
		Cluster: ledger.Directory().Genesis.ID(), Node: ledger.NodeID(), Key: ledger.NodeKey,
		Ledger: port, Admin: port.IsAdmin,
	})
	s.mu.Lock()
	s.rpc = serving
	s.mu.Unlock()
	s.info(EventReady, "the node takes part", "node", ledger.NodeID().String(), "ledger",
		ledger.Directory().Genesis.ID().String(), "address", s.Address(), "last_index",
		ledger.Head().Index)
	watching, end := context.WithCancel(context.Background())
	s.endWatch = end
	s.watching.Go(func() { s.watch(watching) })
	s.watching.Go(func() { connections.awaitPeers(watching) })
	s.watching.Go(func() { s.watchReadiness(watching) })
	s.watching.Go(func() { s.warnOfLoopback(watching) })
	s.watching.Go(func() { s.watchPredecessor(watching) })
	s.watching.Go(func() { ledger.KeepWitnessed(watching, s.witnessed) })
	return s, nil
}

// whyReadOnly returns the error for a directory that has opened read-only, and so cannot run a
// node.
func whyReadOnly(ledger *node.Ledger) error {
	path := ledger.Directory().Path
	return cmp.Or(takeover.CheckVoter(vfs.OS{}, path, ledger.Membership(), ledger.NodeID()),
		fmt.Errorf("serve %s: it has no node key that it could use: %w", path, juno.ErrReadOnly))
}

// serve passes a client's request to the RPC server. A request that arrives before the ledger is
// open is dropped, and the client retries.
func (s *Server) serve(client juno.PublicKey, request []byte, reply func([]byte)) {
	if r := s.serving(); r != nil {
		r.Serve(client, request, reply)
	}
}

// executed passes executed entries and their results to the RPC server, where clients wait for
// them.
func (s *Server) executed(
	term juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result,
) {
	if r := s.serving(); r != nil {
		r.Executed(term, upto, entries, results)
	}
}

func (s *Server) serving() *rpc.Server {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.rpc
}

func (s *Server) complain(err error) { s.net.complain(err) }

// Alive returns nil if the node is working, and blocks while the node hangs, until ctx ends. A
// hanging disk does not count as a hang, because a restarted process would wait for it too.
func (s *Server) Alive(ctx context.Context) error { return s.Ledger.Alive(ctx) }

// Address returns the "host:port" that the node listens on, or "" once it is closed.
func (s *Server) Address() string {
	if e := s.net.Endpoint(); e != nil {
		return e.Address()
	}
	return ""
}

// Close shuts the node down. A leader tries to hand over to another node, the committed entries are
// executed, and the log and the state are made durable.
func (s *Server) Close() error {
	if err := s.Ledger.Err(); err != nil {
		s.error(EventFailed, "the node has stopped", "why", err.Error())
	} else {
		s.info(EventStop, "the node ends")
	}
	s.endWatch()
	s.watching.Wait()
	s.rpc.Close()
	return s.Ledger.Close()
}

// Wait returns when the node has stopped by itself, with the reason, or when ctx ends, with nil.
func (s *Server) Wait(ctx context.Context) error {
	select {
	case <-s.Ledger.Failed():
		return s.Ledger.Err()
	case <-ctx.Done():
		return nil
	}
}
