package servers

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/cluster"
	"juno/cluster/statecheck"
	"juno/datadir"
	"juno/internal/node/server"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/serve/feed"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
)

const (
	gatewayID  juno.NodeID = 0 // stands for juno gateway --connect
	observerID juno.NodeID = 5
	oneDollar              = `Post debit "cash" 1 USD, credit "shop" 1 USD`
)

// otherThan returns another voter.
func otherThan(id juno.NodeID) juno.NodeID { return id%4 + 1 }

// fleet is four voters, an observer and a gateway, each with an HTTP and a PostgreSQL port.
type fleet struct {
	run
	*Cluster
	net   *testcluster.Network
	http  *http.Client
	id    juno.ClusterID
	admin juno.PrivateKey
	disks [observerID]*vfs.Fault
	// contradicted is the node that gets wrong state hashes from the others, or 0.
	contradicted atomic.Uint32

	home       string // the clients' directory
	flags      serve.Flags
	options    [observerID + 1]serve.Options // by node, so that a restart keeps the addresses
	closePorts [observerID + 1]func()
}

func newFleet(r run, writeTimeout bool) *fleet {
	f := &fleet{run: r, net: testcluster.NetworkOf(r)}
	f.http = &http.Client{
		Transport: &http.Transport{DialContext: testcluster.Dial, DisableKeepAlives: true},
	}
	if writeTimeout {
		f.flags.WriteTimeout = 10 * time.Second
	}
	o := datadir.Options{
		Home: r.TempDir(), Open: true, Admins: []string{"ann"}, Clients: []string{"bank"},
	}
	paths := testcluster.Create(r, int(observerID), o, testcluster.OwnClient,
		func(id juno.NodeID, p *datadir.Place) { p.Observer = id == observerID })
	var listen [observerID]string // The membership gives a removed node no address.
	f.Cluster = New(r, paths, func(id juno.NodeID, o *server.Options) {
		f.disks[id-1] = vfs.NewFault(vfs.OS{})
		o.FS, o.Transport, o.Listen = f.disks[id-1], f.contradict, listen[id-1]
	})
	f.StartAll()
	for id, s := range f.Running() {
		listen[id-1] = s.Address()
		f.serveNode(id)
	}
	home, err := datadir.Open(o.Home)
	r.check(err)
	f.id = home.Genesis.ID()
	f.admin, err = home.AdminKey("ann")
	r.check(err)
	f.home = o.Home
	f.connectGateway()
	for _, text := range []string{"CreateCurrency USD 2", `Open "cash" floor none`, `Open "shop"`} {
		f.wantStatus(gatewayID, "/v1/commands", text, http.StatusOK)
	}
	f.Settle()
	return f
}

func (f *fleet) connectGateway() {
	gateway, err := backend.Connect(f.Context(), backend.Options{Err: io.Discard}, f.home, "bank")
	f.check(err)
	gateway.Track()
	f.check(gateway.Meet(f.Context()))
	f.serve(gatewayID, "bank", gateway, gateway.Close)
}

func (f *fleet) serveNode(id juno.NodeID) {
	s := f.Nodes[id-1]
	node := backend.NewNode(backend.Options{Err: io.Discard}, s.Ledger, s.Report)
	f.serve(id, fmt.Sprint("client", int(id)), node, node.Disconnect)
}

func (f *fleet) serve(id juno.NodeID, signer string, b backend.Backend, closeBackend func()) {
	o := &f.options[id]
	if o.HTTP == "" {
		o.Flags, o.HTTP = f.flags, testcluster.Address(f, 1)
		o.Postgres, o.SignAs = testcluster.Address(f, 1), signer
		if id == gatewayID {
			o.WriteTimeout = 10 * time.Second // juno gateway --connect always has a limit.
		}
		f.Cleanup(func() { f.closePorts[id]() })
	}
	ports, err := serve.Start(b, *o)
	f.check(err)
	f.closePorts[id] = func() {
		f.closePorts[id] = func() {}
		f.check(ports.Close())
		closeBackend()
		if id != gatewayID && f.Nodes[id-1].Ledger.Err() != nil {
			// Cluster.Stop would fail the test with the failure that the test has caused.
			_ = f.Nodes[id-1].Close()
			f.Nodes[id-1] = nil
		}
	}
}

func (f *fleet) stop(id juno.NodeID) {
	f.closePorts[id]()
	f.Stop(id)
}

// changeMembers applies an edit that concerns one node, through another one.
func (f *fleet) changeMembers(id juno.NodeID, edit juno.ConfigEdit, newKeys ...juno.PrivateKey) {
	other := f.Nodes[otherThan(id)-1].Ledger
	change, err := other.Draft(edit)
	f.check(err)
	for _, key := range newKeys {
		change.Possess(key, f.id)
	}
	change.Approve(f.admin, f.id)
	_, err = other.Propose(f.Context(), juno.EntryConfig, change.Payload())
	f.check(err)
}

func (f *fleet) removeWhileStopped(id juno.NodeID) {
	f.stop(id)
	f.changeMembers(id, juno.RemoveMember(id))
	<-time.After(failoverWithin) // For a moment, members still tell a removed node of its removal.
	f.Start(id)
	f.serveNode(id)
}

func (f *fleet) cutOff(id juno.NodeID) {
	f.net.Partition([]juno.NodeID{id}, []juno.NodeID{1, 2, 3, 4, observerID})
}

// quarantine makes the voters contradict a node's state for good, so a rebuild does not help.
func (f *fleet) quarantine(id juno.NodeID) {
	f.contradicted.Store(uint32(id))
	f.pay(otherThan(id))
	testcluster.Await(f, "the quarantine", func() bool {
		return f.Nodes[id-1].Ledger.Status().Quarantine != ""
	})
}

// contradict wraps a node's transport, so that it sends other state hashes to f.contradicted.
func (f *fleet) contradict(connect cluster.Connector) cluster.Connector {
	return func(c cluster.TransportConfig) (cluster.Transport, error) {
		transport, err := connect(c)
		return contradicting{opaque{transport}, c, &f.contradicted}, err
	}
}

// opaque is a transport that tells its node nothing about its connections.
type opaque struct{ cluster.Transport }

func (opaque) Incomplete(juno.NodeID) uint64 { return 0 }
func (opaque) Connection(juno.NodeID) uint64 { return 0 }

type contradicting struct {
	opaque
	config cluster.TransportConfig
	victim *atomic.Uint32
}

// Send implements cluster.Transport.
func (c contradicting) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	if uint32(to) == c.victim.Load() && statecheck.IsFrame(frame) {
		me, _ := c.config.Config.Voter(c.config.ID)
		report, _ := statecheck.Open(frame, me, c.config.Cluster)
		for i := range report.Samples {
			report.Samples[i].State[0] ^= 1
		}
		frame = report.Seal(c.config.Keys()[0], c.config.Cluster)
	}
	return c.Transport.Send(to, lane, frame)
}

// request sends a GET, or a POST if there is the text of a command or a JSON object.
func (f *fleet) request(id juno.NodeID, path, command string) *http.Response {
	f.Helper()
	method, body := http.MethodGet, ""
	if strings.HasPrefix(command, "{") {
		method, body = http.MethodPost, command
	} else if command != "" {
		method, body = http.MethodPost, fmt.Sprintf(`{"text":%q}`, command)
	}
	ctx, cancel := context.WithCancel(f.Context())
	f.Cleanup(cancel)
	defer time.AfterFunc(failoverWithin, cancel).Stop()
	address := "http://" + f.options[id].HTTP + path
	request, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(body))
	f.check(err)
	request.Header.Set("Content-Type", "application/json")
	response, err := f.http.Do(request)
	f.check(err)
	return response
}

func (f *fleet) wantStatus(id juno.NodeID, path, command string, want int) {
	f.Helper()
	response := f.request(id, path, command)
	defer response.Body.Close()
	if response.StatusCode == want {
		return
	}
	var problem []byte
	if response.StatusCode != http.StatusOK { // The body of a feed has no end.
		problem, _ = io.ReadAll(response.Body)
	}
	f.Errorf("%s %s: %s %s, want %d", id, path, response.Status, problem, want)
}

// pay makes a payment at a node, and returns an index at or after its entry.
func (f *fleet) pay(id juno.NodeID) juno.Index {
	f.Helper()
	f.wantStatus(id, "/v1/commands", oneDollar, http.StatusOK)
	return f.Nodes[id-1].Ledger.Head().Index
}

// login connects with pgx, which chooses among the hosts as libpq does.
func (f *fleet) login(attributes string, hosts ...juno.NodeID) *pgconn.PgConn {
	f.Helper()
	var addresses []string
	for _, id := range hosts {
		addresses = append(addresses, f.options[id].Postgres)
	}
	config, err := pgconn.ParseConfig("postgres://app@" + strings.Join(addresses, ",") +
		"/juno?sslmode=disable&target_session_attrs=" + url.QueryEscape(attributes))
	f.check(err)
	config.DialFunc = testcluster.Dial
	conn, err := pgconn.ConnectConfig(f.Context(), config)
	f.check(err)
	return conn
}

// writableHost returns the host that a driver chooses for writes.
func (f *fleet) writableHost(first, second juno.NodeID) juno.NodeID {
	f.Helper()
	conn := f.login("read-write", first, second)
	defer conn.Close(f.Context())
	if conn.Conn().RemoteAddr().String() == f.options[first].Postgres {
		return first
	}
	return second
}

// follow runs juno feed with two addresses until the test ends. The result is the newest entry that
// it has delivered.
func (f *fleet) follow(first, second juno.NodeID) *atomic.Uint64 {
	source := func(id juno.NodeID) feed.Source {
		return feed.Source{URL: "http://" + f.options[id].HTTP, Client: f.http}
	}
	sink := &orderedSink{t: f.T}
	o := feed.Options{
		Source: source(first), To: sink, Cursor: filepath.Join(f.TempDir(), "cursor"),
		Warn: func(text string) { f.Log(text) },
	}
	ended, others := make(chan error), []feed.Source{source(second)}
	go func() { ended <- feed.RunWithSources(f.Context(), o, others) }()
	f.Cleanup(func() { f.check(<-ended) })
	return &sink.newest
}

func (f *fleet) awaitDelivery(delivered *atomic.Uint64, index juno.Index) {
	f.Helper()
	ctx, cancel := context.WithTimeout(f.Context(), failoverWithin)
	defer cancel()
	f.check(testcluster.Poll(ctx, func() error {
		if got := delivered.Load(); got < uint64(index) {
			return fmt.Errorf("the feed has delivered %d of %d entries", got, index)
		}
		return nil
	}))
}

// countEndedFeeds follows the log at some servers, and counts the feeds that end.
func (f *fleet) countEndedFeeds(ids ...juno.NodeID) *atomic.Int64 {
	ended := new(atomic.Int64)
	for _, id := range ids {
		body := f.request(id, "/v1/entries?from=1&follow=1", "").Body
		go func() {
			defer body.Close()
			_, _ = io.Copy(io.Discard, body)
			ended.Add(1)
		}()
	}
	return ended
}

// orderedSink fails the test if an entry is skipped or repeated.
type orderedSink struct {
	t      *testing.T
	newest atomic.Uint64
}

// Send implements feed.Sink.
func (s *orderedSink) Send(_ context.Context, m *feed.Message) error {
	for line := range bytes.Lines(m.Lines) {
		var entry struct{ Index uint64 }
		err := json.Unmarshal(line, &entry)
		if want := s.newest.Add(1); err != nil || entry.Index != want {
			s.t.Errorf("the feed delivers entry %d (%v), want %d", entry.Index, err, want)
		}
	}
	return nil
}

// Close implements feed.Sink.
func (*orderedSink) Close() error { return nil }
