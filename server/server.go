// Package server runs a ledger's node on the network: it opens the directory (package embedded),
// connects it to the other members and to clients over ZeroMQ or TLS (packages cluster/zmq and
// cluster/tls), and answers clients (package cluster/rpc).
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// It is separate from package embedded, because an embedded ledger needs no network.
//
// # Guarantees
//
// Those of package embedded, for this node's disk; those of package cluster, for the cluster. What
// a client is told, package cluster/rpc says.
//
// # What it does not do
//
// It holds no opinion on processes: who wants a server that goes on after a crash starts it again,
// and it resumes where it was.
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
	"juno/embedded"
	"juno/internal/serve/nodeport"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// Options are how a node is run. The zero value is fine.
type Options struct {
	// Listen is "host:port"; empty: the address that the membership gives the node.
	Listen string
	// Software names this program to peers.
	Software string
	// Log, if not nil, is told what happens to the node: see Event.
	Log *slog.Logger
	// Warn, if not nil, is told what an operator should know and that stops nothing, as Log is. It
	// is called from any goroutine.
	Warn func(text string)
	// Progress, if not nil, is told while entries are executed again.
	Progress juno.Progress
	// Context, if not nil, ends the wait of Open for other nodes to repair the log.
	Context context.Context
	// Engine is what the nodes agree by on the order of commands.
	Engine embedded.Engine
	// Transport, if not nil, puts another transport in the place of the node's, or between the node
	// and it. Tests break clusters with it (package chaos).
	Transport func(cluster.Connector) cluster.Connector
	// FS, Clock and SegmentBytes, if set, take the place of the machine's disk and clock, and of
	// the size of the log's files; see embedded.Options.
	FS           vfs.FS
	Clock        func() juno.Millis
	SegmentBytes int64
}

// Server is a running node.
type Server struct {
	Ledger *embedded.Ledger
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
		Listen: o.Listen, Software: o.Software, Serve: s.serve, ServeLegacy: s.serveLegacy,
		Warn:      warn,
		Addresses: settings.Addresses, Changed: connections.changed, Over: settings.Transport,
	}
	if former, replaced := nodeport.Replaced(dir); replaced {
		s.net.FormerAddress = former.Address
	}
	connect := s.net.Connect
	if o.Transport != nil {
		connect = o.Transport(connect)
	}
	ledger, err := embedded.Open(path, embedded.Options{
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

func whyReadOnly(ledger *embedded.Ledger) error {
	path := ledger.Directory().Path
	return cmp.Or(takeover.CheckVoter(vfs.OS{}, path, ledger.Membership(), ledger.NodeID()),
		fmt.Errorf("serve %s: it has no node key that it could use: %w", path, juno.ErrReadOnly))
}

// serve hands on the request of a client. Before the ledger is open there is nobody to answer it,
// and the client asks again.
func (s *Server) serve(client juno.PublicKey, request []byte, reply func([]byte)) {
	if r := s.serving(); r != nil {
		r.Serve(client, request, reply)
	}
}

func (s *Server) serveLegacy(client juno.PublicKey, request []byte, reply func([]byte)) {
	if r := s.serving(); r != nil {
		r.ServeLegacy(client, request, reply)
	}
}

// executed hands on what the node has executed, which clients wait for.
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

// Alive returns nil if the node does its work; it does not return while the node hangs. A disk that
// hangs does not count: a new process would wait for it, too.
func (s *Server) Alive(ctx context.Context) error { return s.Ledger.Alive(ctx) }

// Address returns "host:port" that the node listens on; empty once it is closed.
func (s *Server) Address() string {
	if e := s.net.Endpoint(); e != nil {
		return e.Address()
	}
	return ""
}

// Close ends the node: a leader gives its term back, what is in the log is executed, and
// everything is made durable.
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
