package gateway

import (
	"context"
	"net/http"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"juno"
	"juno/internal/node/health"
)

// metrics holds the gateway's Prometheus metrics. Names that begin with juno_ are stable, because
// users' alerts depend on them. Labels have few values, and never name an account or a client.
type metrics struct {
	gateway *Gateway
	// registry has the metrics as the operator of the process sees them.
	registry *prometheus.Registry

	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	commands *prometheus.CounterVec
}

func newMetrics(g *Gateway) *metrics {
	m := &metrics{
		gateway: g,
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "juno_http_requests_total", Help: "Requests served, by route and status.",
		}, []string{"route", "status"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "juno_http_request_duration_seconds", Help: "How long requests took, by route.",
			Buckets: prometheus.ExponentialBuckets(0.001, 4, 9),
		}, []string{"route"}),
		commands: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "juno_gateway_commands_total",
			Help: "Commands handed on by this gateway, by what became of them.",
		}, []string{"outcome", "code"}),
	}
	m.registry = m.newRegistry(context.Background(), true)
	return m
}

// newRegistry returns the metrics of a caller with a context, which decides what the node's report
// shows. operator says that the caller runs the process.
func (m *metrics) newRegistry(ctx context.Context, operator bool) *prometheus.Registry {
	g, registry := m.gateway, prometheus.NewRegistry()
	var own prometheus.Registerer = registry
	if g.book == "" {
		own.MustRegister(runtimeCollectors()...)
	} else { // the figures of the process would tell a tenant about the others
		own = prometheus.WrapRegistererWith(prometheus.Labels{"book": g.book}, own)
	}
	own.MustRegister(m.requests, m.seconds, m.commands, &nodeCollector{g, ctx},
		budgetCollector{gateway: g, process: operator},
		&queryCollector{gateway: g, process: g.book == ""}, tokenCollector{g.options.Tokens})
	if g.options.Postgres != nil {
		own.MustRegister(&postgresCollector{g.options.Postgres})
	}
	return registry
}

func runtimeCollectors() []prometheus.Collector {
	return []prometheus.Collector{
		collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
	}
}

func (m *metrics) serve(w http.ResponseWriter, r *http.Request) error {
	registry := m.registry
	if m.gateway.book != "" { // the caller is a tenant
		registry = m.newRegistry(r.Context(), false)
	}
	promhttp.HandlerFor(registry, promhttp.HandlerOpts{}).ServeHTTP(w, r)
	return nil
}

// served counts one request. The duration of a feed is not recorded, because its caller decides it.
func (m *metrics) served(pattern string, status int, took time.Duration) {
	m.requests.WithLabelValues(pattern, strconv.Itoa(status)).Inc()
	if pattern != "GET /v1/entries" {
		m.seconds.WithLabelValues(pattern).Observe(took.Seconds())
	}
}

// command counts the outcome of a command. The label code has few values, because a contract can
// only choose among the error codes of the language.
func (m *metrics) command(outcome, code string) {
	m.commands.WithLabelValues(outcome, code).Inc()
}

// nodeCollector converts the node's report to metrics at each scrape.
type nodeCollector struct {
	gateway *Gateway
	ctx     context.Context // of the caller for whom the report is made
}

// gauge is one metric that is computed from a report. It is exported as a counter if counter is
// set.
type gauge struct {
	name, help string
	value      func(r *juno.NodeReport) float64
	counter    bool
}

func yes(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// gauges are the figures without labels.
var gauges = []gauge{
	{
		"juno_head_index", "Newest entry of the log.",
		func(r *juno.NodeReport) float64 { return float64(r.Last) }, false,
	},
	{
		"juno_commit_index", "Newest entry that is committed.",
		func(r *juno.NodeReport) float64 { return float64(r.Committed) }, false,
	},
	{
		"juno_applied_index", "Newest entry that is executed.",
		func(r *juno.NodeReport) float64 { return float64(r.Executed) }, false,
	},
	{
		"juno_epoch", "Number of the membership in force.",
		func(r *juno.NodeReport) float64 { return float64(r.Epoch) }, false,
	},
	{
		"juno_has_quorum", "1 if this node hears from a quorum of voters.",
		func(r *juno.NodeReport) float64 { return yes(r.Reachable) }, false,
	},
	{
		"juno_halted", "1 if administrators have halted the ledger.",
		func(r *juno.NodeReport) float64 { return yes(r.Halted) }, false,
	},
	{
		"juno_deadlines_held", "1 if no pending entry expires or is captured by time.",
		func(r *juno.NodeReport) float64 { return yes(r.DeadlinesHeld) }, false,
	},
	{
		"juno_evidence_total", "Proofs of misbehaviour of other nodes found since the start.",
		func(r *juno.NodeReport) float64 { return float64(r.Evidence) }, true,
	},
}

// nodeGauges exist if the report is about one node, and not about a cluster as a whole.
var nodeGauges = []gauge{
	{
		"juno_snapshot_last_index", "Newest snapshot that a quorum has signed.",
		func(r *juno.NodeReport) float64 { return float64(r.Certified) }, false,
	},
	{
		"juno_is_leader", "1 if this node leads.",
		func(r *juno.NodeReport) float64 { return yes(r.Leader == r.Node && r.Role == "leader") },
		false,
	},
	{
		"juno_quarantined", "1 if this node is quarantined because its state is wrong.",
		func(r *juno.NodeReport) float64 { return yes(r.Quarantine != "") }, false,
	},
	{
		"juno_commands_waiting", "Commands that wait for their outcome.",
		func(r *juno.NodeReport) float64 { return float64(r.CommandsWaiting) }, false,
	},
	{
		"juno_wal_size_bytes", "Size of the log on the disk.",
		func(r *juno.NodeReport) float64 { return float64(r.LogBytes) }, false,
	},
	{
		"juno_state_size_bytes", "Size of the tables on the disk.",
		func(r *juno.NodeReport) float64 { return float64(r.StateBytes) }, false,
	},
	{
		"juno_snapshots_size_bytes", "Size of the snapshots on the disk.",
		func(r *juno.NodeReport) float64 { return float64(r.SnapshotBytes) }, false,
	},
	{
		"juno_disk_free_bytes", "Free space on the disk; -1: not known.",
		func(r *juno.NodeReport) float64 { return float64(r.DiskFreeBytes) }, false,
	},
	{
		"juno_disk_inodes_low", "1 if the disk has few inodes left.",
		func(r *juno.NodeReport) float64 { return yes(r.InodesLow) }, false,
	},
	{
		"juno_clock_offset_seconds", "How far the time of new entries is ahead of this clock.",
		func(r *juno.NodeReport) float64 { return float64(r.ClockOffsetMillis) / 1000 }, false,
	},
	{
		"juno_disk_wait_seconds", "How long the write or sync that is under way has taken.",
		func(r *juno.NodeReport) float64 { return float64(r.DiskWaitMillis) / 1000 }, false,
	},
	{
		"juno_transport_dropped_total", "Frames to other nodes that were dropped.",
		func(r *juno.NodeReport) float64 { return float64(r.FramesDropped) }, true,
	},
	{
		"juno_syncs_total", "Syncs of the log.",
		func(r *juno.NodeReport) float64 { return float64(r.Work.Syncs) }, true,
	},
	{
		"juno_messages_sent_total", "Messages to other nodes.",
		func(r *juno.NodeReport) float64 { return float64(r.Work.Messages) }, true,
	},
	{
		"juno_sync_replies_sent_total", "Messages with entries that another node had asked for.",
		func(r *juno.NodeReport) float64 { return float64(r.Work.SyncReplies) }, true,
	},
	{
		"juno_signatures_made_total", "Signatures made.",
		func(r *juno.NodeReport) float64 { return float64(r.Work.Signed) }, true,
	},
	{
		"juno_signatures_checked_total", "Signatures checked.",
		func(r *juno.NodeReport) float64 { return float64(r.Work.Verified) }, true,
	},
	{
		"juno_inbound_refused_total", "Connections and frames refused at the node's port.",
		func(r *juno.NodeReport) float64 { return float64(r.Inbound.Refused()) }, true,
	},
	{
		"juno_commit_latency_seconds",
		"Median time from submission at this node to the result, of the last 32; -1: none.",
		func(r *juno.NodeReport) float64 { return measuredSeconds(r.CommitLatencyMicros) }, false,
	},
	{
		"juno_clients_connected", "Connections of clients.",
		func(r *juno.NodeReport) float64 { return float64(r.Inbound.Clients) }, false,
	},
	{
		"juno_clients_connected_max", "How many connections of clients there may be.",
		func(r *juno.NodeReport) float64 { return float64(r.Inbound.ClientsMax) }, false,
	},
}

// Figures with labels.
var (
	buildInfo = prometheus.NewDesc("juno_build_info", "1; the version is in the labels.",
		[]string{"version", "go"}, nil)
	peerConnected = prometheus.NewDesc("juno_peer_connected", "1 if this node reaches the other.",
		[]string{"node"}, nil)
	peerLag = prometheus.NewDesc("juno_peer_lag_entries",
		"Committed entries that the other node had not seen at its newest vote.",
		[]string{"node"}, nil)
	peerHeard = prometheus.NewDesc("juno_peer_last_vote_seconds",
		"Age of the other node's newest vote; -1: none since the start.", []string{"node"}, nil)
	peerRoundTrip = prometheus.NewDesc("juno_peer_round_trip_seconds",
		"Round trip to the other node; -1: it has not answered lately.", []string{"node"}, nil)
)

// Describe implements prometheus.Collector.
func (c *nodeCollector) Describe(to chan<- *prometheus.Desc) {
	for _, g := range slices.Concat(gauges, nodeGauges, voterGauges, storageGauges, witnessGauges,
		archiveSettingGauges, archiveGauges, primaryGauges, standbyGauges) {
		to <- prometheus.NewDesc(g.name, g.help, nil, nil)
	}
	for _, d := range []*prometheus.Desc{
		writable, buildInfo, peerConnected, peerLag, peerHeard, peerRoundTrip,
	} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c *nodeCollector) Collect(to chan<- prometheus.Metric) {
	one := func(d *prometheus.Desc, kind prometheus.ValueType, value float64, labels ...string) {
		to <- prometheus.MustNewConstMetric(d, kind, value, labels...)
	}
	version := strings.ToValidUTF8(c.gateway.options.Version, "?")
	one(buildInfo, prometheus.GaugeValue, 1, version, runtime.Version())
	r, err := c.gateway.report(c.ctx)
	// juno_writable is sent even if the node gives no report, because it then matters most.
	commits := err == nil && len(health.Obstacles(r)) == 0 && !r.History.Standby
	one(writable, prometheus.GaugeValue, yes(commits && c.gateway.checkSigner(c.ctx) == nil))
	if err != nil {
		return
	}
	figures := slices.Clone(gauges)
	// The node is 0 in a report about a whole cluster.
	if r.Node != 0 {
		figures = slices.Concat(figures, nodeGauges, voterGauges, storageGauges)
	}
	if r.Witnesses > 0 {
		figures = append(figures, witnessGauges...)
	}
	if r.History.Archive != "" && !r.History.Standby {
		figures = append(figures, archiveSettingGauges...)
	}
	if r.History.Primary {
		figures = append(figures, primaryGauges...)
	}
	// ArchivedAgeMillis is -1 if nothing was ever archived. A standby runs no rounds.
	if r.History.Standby {
		figures = append(figures, standbyGauges...)
	} else if r.Archived > 0 || r.ArchivedAgeMillis > 0 {
		figures = append(figures, archiveGauges...)
	}
	for _, g := range figures {
		kind := prometheus.GaugeValue
		if g.counter {
			kind = prometheus.CounterValue
		}
		one(prometheus.NewDesc(g.name, g.help, nil, nil), kind, g.value(r))
	}
	for i := range r.Peers {
		p := &r.Peers[i]
		node := p.Node.String()
		one(peerConnected, prometheus.GaugeValue, yes(p.Connected), node)
		one(peerLag, prometheus.GaugeValue,
			float64(r.Committed-min(r.Committed, p.Committed)), node)
		one(peerHeard, prometheus.GaugeValue, seconds(p.HeardMillis), node)
		one(peerRoundTrip, prometheus.GaugeValue, measuredSeconds(p.RoundTripMicros), node)
	}
}
