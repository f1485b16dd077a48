package metamorphic

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/access/budget"
	"juno/internal/node"
	"juno/internal/node/server"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/sql/eager"
	"juno/internal/sys/ports"
	"juno/internal/test/oldrules"
)

// Segments and checkpoints are small, so that a few hundred entries make a node drop some.
const (
	segmentBytes    = 4 << 10
	checkpointEvery = 200
)

// world is a running ledger in one configuration, beside its model. Its nodes are not in a
// testcluster.Cluster, which fails the test and lasts as long: minimizing a script takes many
// worlds that fail.
type world struct {
	config
	ctx    context.Context
	rand   *rand.Rand // of the current step
	model  *model
	tables juno.Schema // see schema

	temp  string // has all files of the run
	paths int    // how many names in temp are taken
	home  string // the directory with the clients' keys
	nodes []*instance
	// happened counts the events.
	happened int
	// shortened says that the operator has allowed a loss of history, so that a result may say
	// that it lacks entries.
	shortened bool
	// archived is whether a node has written an archive for a restore, which it remembers.
	archived bool
	// paused is the time at which the clock of an embedded ledger stands; 0 while it runs.
	paused atomic.Int64
	// outage is how far that clock is ahead of the real one.
	outage time.Duration
	// lost are the newest steps, as far back as they can be sent again to a restored copy.
	lost []lostStep

	remotes  map[string]*backend.Remote // by client
	gateways map[string]*serve.Server
}

// instance is an embedded ledger or a node of a cluster.
type instance struct {
	*node.Ledger    // nil while it is stopped
	path, retention string
	address, spare  string      // spare is for another engine
	lostState       bool        // so it has reason to report a repair
	cutOff          atomic.Bool // it exchanges no frames with other nodes; clients still reach it
	close           func() error
}

func (w *world) isCluster() bool { return len(w.nodes) > 1 }

// newPath returns an unused path.
func (w *world) newPath(name string) string {
	w.paths++
	return filepath.Join(w.temp, fmt.Sprint(name, w.paths))
}

func (w *world) archivePath() string { return filepath.Join(w.temp, "archive") }

// create makes the ledger, and starts its nodes.
func (w *world) create() {
	w.home, w.shortened = w.newPath("books"), slices.Contains(w.retention, "certified")
	o := datadir.Options{
		Clients: append(slices.Clip(clients), guest), CheckpointEvery: checkpointEvery,
	}
	if count := len(w.retention); count == 1 {
		w.nodes = []*instance{{path: w.home, retention: w.retention[0]}}
	} else {
		// The same commands must have the same results on one node, which has no protection.
		o.Home, o.Admins, o.Unprotected = w.home, []string{"admin"}, true
		host, port, _ := net.SplitHostPort(must(ports.Free(2 * count)))
		first := must(strconv.Atoi(port))
		for i, retention := range w.retention {
			w.nodes = append(w.nodes, &instance{
				path: filepath.Join(w.home, fmt.Sprint("node", i+1)), retention: retention,
				address: fmt.Sprint(host, ":", first+i),
				spare:   fmt.Sprint(host, ":", first+count+i),
			})
		}
	}
	var places []datadir.Place
	for _, n := range w.nodes {
		places = append(places, datadir.Place{Path: n.path, Address: n.address})
	}
	must(datadir.CreateCluster(places, o))
	check(oldrules.Set(w.home, w.rules))
	if w.engine != nil {
		check(w.engine.Init(w.home, len(w.nodes)))
	}
	for _, n := range w.nodes {
		w.configure(n)
		w.start(n)
	}
}

// configure writes the settings of a new node.
func (w *world) configure(n *instance) {
	path := filepath.Join(n.path, "juno.conf")
	text := fmt.Appendf(must(os.ReadFile(path)), "log_kept = %s\n", n.retention)
	if n.retention == "archived" {
		text = fmt.Appendf(text, "archive = %s\n", w.archivePath())
	}
	if w.evicts {
		eager.TinyCache.Store(true) // it stays, because ledgers with other sizes ignore it
		text = fmt.Appendf(text, "cache_bytes = %d\n", budget.CacheBytesMin)
	}
	check(os.WriteFile(path, text, 0o600))
}

func (w *world) now() juno.Millis {
	if paused := w.paused.Load(); paused != 0 {
		return juno.Millis(paused)
	}
	return juno.Millis(time.Now().Add(w.outage).UnixMilli())
}

func (w *world) start(n *instance) {
	if w.isCluster() {
		o := server.Options{Listen: n.address, SegmentBytes: segmentBytes}
		if w.engine != nil {
			o.Engine = w.engine.Open(n.path, must(datadir.Open(n.path)).Genesis)
		}
		o.Transport = w.dropCutOff(n)
		s := must(server.Open(n.path, o))
		n.Ledger, n.close = s.Ledger, s.Close
		return
	}
	l := must(node.Open(n.path, node.Options{Clock: w.now, SegmentBytes: segmentBytes}))
	n.Ledger, n.close = l, l.Close
	unshare := must(backend.Share(l, func(error) {}))
	n.close = func() error {
		unshare()
		return errors.Join(w.disconnect(), l.Close())
	}
}

// dropCutOff makes the transport of a node obey node.cutOff.
func (w *world) dropCutOff(n *instance) func(cluster.Connector) cluster.Connector {
	return func(connect cluster.Connector) cluster.Connector {
		return func(c cluster.TransportConfig) (cluster.Transport, error) {
			deliver, nodes := c.Deliver, w.nodes
			c.Deliver = func(from juno.NodeID, frame []byte) {
				if !n.cutOff.Load() && !nodes[from-1].cutOff.Load() {
					deliver(from, frame)
				}
			}
			return connect(c)
		}
	}
}

func (w *world) stop(n *instance) {
	n.Ledger = nil
	check(n.close())
}

// whileStopped calls f between a node's stop and its next start.
func (w *world) whileStopped(n *instance, f func()) {
	// A node in CometBFT's block sync does not vote, so the stop would be a second fault. It also
	// drops the blocks of a peer that leaves, and asks for them again only after 30 seconds.
	for _, other := range w.running() {
		if w.engine != nil && other != n {
			await(other.path+" to vote", func() bool { return !other.Status().Recalling })
		}
	}
	w.stop(n)
	f()
	w.start(n)
}

func (w *world) running() []*instance {
	return slices.DeleteFunc(slices.Clone(w.nodes),
		func(n *instance) bool { return n.Ledger == nil })
}

// catchUp waits until all running nodes have executed every acknowledged command. Unlike certify it
// makes no node write a certificate, so that events also meet a log with an uncertified end.
func (w *world) catchUp() (head juno.Index) {
	for _, n := range w.running() {
		head = max(head, n.Head().Index)
	}
	for _, n := range w.running() {
		await(fmt.Sprintf("%s to execute entry %d", n.path, head), func() bool {
			check(n.Err())
			return n.Head().Index >= head
		})
	}
	return head
}

// backend returns the ledger as a client reaches it.
func (w *world) backend(client string) backend.Backend {
	if !w.isCluster() {
		return backend.NewLocal(w.nodes[0].Ledger)
	}
	if w.remotes[client] == nil {
		k := must(backend.Connect(w.ctx, backend.Options{Err: io.Discard}, w.home, client))
		w.remotes[client] = k
		await("a quorum", func() bool { return k.AwaitQuorum(w.ctx) == nil })
		k.Track()
		check(k.Meet(w.ctx))
	}
	return w.remotes[client]
}

// gateway returns the HTTP and PostgreSQL ports that sign for a client.
func (w *world) gateway(client string) *serve.Server {
	if w.gateways[client] == nil {
		w.gateways[client] = must(serve.Start(w.backend(client), serve.Options{
			HTTP: "127.0.0.1:0", Flags: w.gatewayFlags(client),
		}))
	}
	return w.gateways[client]
}

func (w *world) disconnect() (err error) {
	for _, g := range w.gateways {
		err = errors.Join(err, g.Close())
	}
	for _, k := range w.remotes {
		k.Close()
	}
	w.remotes, w.gateways = map[string]*backend.Remote{}, map[string]*serve.Server{}
	return err
}

func (w *world) close() error {
	err := w.disconnect()
	for _, n := range w.running() {
		err = errors.Join(err, n.close())
	}
	return errors.Join(err, os.RemoveAll(w.temp))
}

// target returns the argument that names the ledger to a subcommand.
func (w *world) target() string {
	if w.isCluster() {
		return "--connect=" + w.home
	}
	return w.home
}

// execute runs a program, and returns its standard output.
func (w *world) execute(program string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(w.ctx, program, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s %q: %w\n%s%s", filepath.Base(program), args, err, out, &stderr)
	}
	return out, err
}

// juno runs a subcommand that must succeed.
func (w *world) juno(args ...string) []byte { return must(w.execute(w.program, args...)) }
