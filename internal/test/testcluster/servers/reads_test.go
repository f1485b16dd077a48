package servers

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/client"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/node/server"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// One client pays, one payment at a time, while all front ends count the payments with their
// default settings. That history is linearizable if no count is below a payment or a count that had
// ended before the read began, nor above the payments that had begun when it ended.
func TestQuorumReadsAreLinearizable(t *testing.T) {
	eachSeed(t, func(r run) {
		h := newHistory(r)
		for _, i := range r.Perm(len(networkFaults)) {
			h.round(networkFaults[i])
		}
		h.Settle()
		for _, f := range h.fronts {
			if err := h.read(f); err != nil {
				r.Errorf("%s, after the faults: %v", f.name, err)
			}
		}
		r.Logf("%d payments; %d reads ended during a fault", h.begun.Load(), h.duringFaults.Load())
		if h.duringFaults.Load() == 0 {
			r.Error("no read has succeeded during a fault")
		}
	})
}

// networkFault gets the nodes in random order, and returns those that it leaves without a quorum.
type networkFault struct {
	name   string
	strike func(h *history, ids []juno.NodeID) (minority []juno.NodeID)
}

var networkFaults = []networkFault{
	{"one node is cut off", func(h *history, ids []juno.NodeID) []juno.NodeID {
		h.net.Partition(ids[:1], ids[1:])
		return ids[:1]
	}},
	{"the leader is cut off", func(h *history, ids []juno.NodeID) []juno.NodeID {
		leader := []juno.NodeID{h.Nodes[ids[0]-1].Ledger.Status().Leader}
		h.net.Partition(leader, ids)
		return leader
	}},
	{"two halves", func(h *history, ids []juno.NodeID) []juno.NodeID {
		h.net.Partition(ids[:2], ids[2:])
		return ids
	}},
	{"a node reaches only one other", func(h *history, ids []juno.NodeID) []juno.NodeID {
		h.net.Partition(ids[:1], ids[2:])
		return ids[:1]
	}},
	{"clients reach only some nodes", func(h *history, ids []juno.NodeID) []juno.NodeID {
		h.net.Partition(ids[:1], ids[1:])
		h.net.Partition([]juno.NodeID{testcluster.Clients}, ids[2+h.IntN(2):])
		return ids[:1]
	}},
	{"a node lags", func(h *history, ids []juno.NodeID) []juno.NodeID {
		for _, from := range ids[1+h.IntN(2):] {
			h.net.Delay(from, ids[0], h.upTo(2*time.Second))
		}
		return nil
	}},
	{"all links lag", func(h *history, ids []juno.NodeID) []juno.NodeID {
		ids = append(ids, testcluster.Clients)
		for _, from := range ids {
			for _, to := range ids {
				h.net.Delay(from, to, h.upTo(time.Second)>>h.IntN(6))
			}
		}
		return nil
	}},
}

// history is a cluster of four, and what its clients have seen.
type history struct {
	run
	*Cluster
	net    *testcluster.Network
	payer  *client.Client
	fronts []front

	begun, duringFaults atomic.Int64
	mu                  sync.Mutex
	seen                int64 // the most payments that a finished call has shown
}

// front is one way to count the payments, such as the HTTP port of node 2.
type front struct {
	name  string
	node  juno.NodeID // whose links to its peers it needs; 0 if it asks as a client
	count func(context.Context) (int64, error)
}

// newHistory starts a cluster. For an odd seed, one voter is Byzantine.
func newHistory(r run) *history {
	h, home := &history{run: r, net: testcluster.NetworkOf(r)}, filepath.Join(r.TempDir(), "home")
	byzantine := juno.NodeID(1 + r.IntN(4))
	ledger := datadir.Options{Home: home, Open: true, Clients: []string{"bank"}}
	paths := testcluster.Create(r, 4, ledger)
	h.Cluster = New(r, paths, func(id juno.NodeID, o *server.Options) {
		if id == byzantine && r.seed%2 == 1 {
			o.Transport = confirmAllReads
		}
	})
	h.StartAll()
	h.payer = h.connect(home)
	h.pay()
	reader := h.connect(home)
	h.fronts = []front{{"the Go client", 0, func(ctx context.Context) (int64, error) {
		return number(reader.Query(ctx, juno.Query{Text: countPayments}, client.Quorum))
	}}}
	gateway, err := backend.Connect(r.Context(), backend.Options{Err: io.Discard}, home, "bank")
	r.check(err)
	r.Cleanup(gateway.Close)
	gateway.Track()
	r.check(gateway.Meet(r.Context()))
	h.serve("a gateway", 0, gateway)
	for id, s := range h.Running() {
		node := backend.NewNode(backend.Options{}, s.Ledger, s.Report)
		r.Cleanup(node.Disconnect)
		h.serve(id.String(), id, node)
	}
	return h
}

func (h *history) connect(home string) *client.Client {
	c, err := client.Connect(h.Context(), home, client.Options{})
	h.check(err)
	h.Cleanup(c.Close)
	return c
}

// round pays, and reads twice from each front end, during one fault. It does not settle, so the
// next fault meets nodes that are behind, or in an election.
func (h *history) round(fault networkFault) {
	ids := []juno.NodeID{1, 2, 3, 4}
	h.Shuffle(len(ids), func(i, k int) { ids[i], ids[k] = ids[k], ids[i] })
	lasts, pause := 2*time.Second+h.upTo(12*time.Second), 100*time.Millisecond+h.upTo(time.Second)
	h.Logf("for %v, %s: %v", lasts, fault.name, ids)
	minority, heals := fault.strike(h, ids), time.Now().Add(lasts)
	var calls sync.WaitGroup
	calls.Go(func() {
		for ; time.Now().Before(heals); <-time.After(pause) {
			h.pay()
		}
	})
	for _, f := range slices.Concat(h.fronts, h.fronts) {
		due := time.After(h.upTo(lasts))
		calls.Go(func() {
			<-due
			if h.read(f) != nil || !time.Now().Before(heals) {
				return
			}
			h.duringFaults.Add(1)
			if f.node != 0 && slices.Contains(minority, f.node) {
				h.Errorf("%s answers without a quorum", f.name)
			}
		})
	}
	<-time.After(lasts)
	h.net.Heal()
	calls.Wait()
}

func (h *history) pay() {
	ctx, cancel := context.WithTimeout(h.Context(), testcluster.Timeout)
	defer cancel()
	n := h.begun.Add(1)
	if err := applied(h.payer.SubmitEach(ctx, []string{payment}, juno.Single, nil)); err != nil {
		h.Errorf("payment %d: %v", n, err)
	}
	h.see(n)
}

// read checks one count. A read may fail, but must not be wrong.
func (h *history) read(f front) error {
	ctx, cancel := context.WithTimeout(h.Context(), testcluster.Timeout)
	defer cancel()
	least := h.see(0)
	n, err := f.count(ctx)
	if err != nil {
		return err
	}
	if most := h.begun.Load(); n < least || n > most {
		h.Errorf("%s counts %d payments, want %d to %d", f.name, n, least, most)
	}
	h.see(n)
	return nil
}

func (h *history) see(payments int64) (most int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.seen = max(h.seen, payments)
	return h.seen
}

// serve adds the front ends of a node or a gateway.
func (h *history) serve(name string, node juno.NodeID, b backend.Backend) {
	s, err := serve.Start(b, serve.Options{
		HTTP: testcluster.Address(h, 1), Flags: serve.Flags{Postgres: testcluster.Address(h, 1)},
	})
	h.check(err)
	h.Cleanup(func() { h.check(s.Close()) })
	h.fronts = append(h.fronts,
		front{"HTTP of " + name, node, h.overHTTP(s.URL())},
		front{"SQL of " + name, node, h.overSQL(s.PostgresURL(), countPayments)},
		front{"a transaction of " + name, node, h.overSQL(s.PostgresURL(), "BEGIN", countPayments)})
}

func (h *history) overHTTP(address string) func(context.Context) (int64, error) {
	transport := &http.Transport{DialContext: testcluster.Dial, DisableKeepAlives: true}
	r, err := http.NewRequest(http.MethodGet,
		address+"/v1/query?sql="+url.QueryEscape(countPayments), nil)
	h.check(err)
	return func(ctx context.Context) (int64, error) {
		response, err := transport.RoundTrip(r.WithContext(ctx))
		if err != nil {
			return 0, err
		}
		defer response.Body.Close()
		var result struct{ Rows [][1]int64 }
		err = json.NewDecoder(response.Body).Decode(&result)
		if err != nil || len(result.Rows) != 1 {
			return 0, fmt.Errorf("%s, rows %v: %v", response.Status, result.Rows, err)
		}
		return result.Rows[0][0], nil
	}
}

func (h *history) overSQL(address string, texts ...string) func(context.Context) (int64, error) {
	config, err := pgconn.ParseConfig(address + "?user=bank&sslmode=disable")
	h.check(err)
	config.DialFunc = testcluster.Dial
	return func(ctx context.Context) (int64, error) {
		conn, err := pgconn.ConnectConfig(ctx, config)
		if err != nil {
			return 0, err
		}
		defer conn.Close(ctx)
		var results []*pgconn.Result
		for _, text := range texts {
			if results, err = conn.Exec(ctx, text).ReadAll(); err != nil {
				return 0, err
			}
		}
		return strconv.ParseInt(string(results[0].Rows[0][0]), 10, 64)
	}
}

// confirmAllReads makes a voter tell every reader that it knows of no entry. Among correct voters,
// less than a quorum would already show the newest one.
func confirmAllReads(connect cluster.Connector) cluster.Connector {
	return func(c cluster.TransportConfig) (cluster.Transport, error) {
		transport, err := connect(c)
		return zeroBounds{opaque{transport}}, err
	}
}

type zeroBounds struct{ opaque }

func (z zeroBounds) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	const echo, boundAt = 6, 17 // see cluster/probe.go
	if frame[0] == echo {
		frame = juno.AppendU64(slices.Clone(frame[:boundAt]), 0)
	}
	return z.Transport.Send(to, lane, frame)
}
