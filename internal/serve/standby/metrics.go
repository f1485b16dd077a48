// Package standby serves the metrics of a standby that follows an archive.
//
// A standby runs no node, so it has no gateway whose metrics could show that it has fallen behind.
// The process juno restore --follow therefore records the outcome of each update in a [Metrics],
// and serves them on a port of their own. The port needs no token, because the metrics have only
// an index and ages.
package standby

import (
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"juno"
)

// requestMax keeps a stalled scraper from holding a connection open.
const requestMax = 30 * time.Second

var (
	lagDesc = prometheus.NewDesc("juno_standby_lag_seconds",
		"Time since the standby last had the whole archive, or since the start if it never had.",
		nil, nil)
	indexDesc = prometheus.NewDesc("juno_standby_index",
		"Newest entry of the standby, after its last successful update.", nil, nil)
	entryAgeDesc = prometheus.NewDesc("juno_standby_entry_age_seconds",
		"Time since that entry was committed. It also grows while the primary is idle.", nil, nil)
)

// Metrics is the prometheus.Collector of one standby. It is safe for concurrent use.
type Metrics struct {
	mu sync.Mutex
	// current is when the newest successful update began. Before the first, it is when NewMetrics
	// was called.
	current time.Time
	// last is the standby's newest entry after that update, or 0 before the first.
	last juno.Index
	// committed is when that entry was committed.
	committed time.Time
}

// NewMetrics returns the metrics of a standby whose lag begins now.
func NewMetrics() *Metrics { return &Metrics{current: time.Now()} }

// Updated records a successful update. Its lag counts from the time at which it began, because it
// may lack the files that were archived while it ran.
func (m *Metrics) Updated(began time.Time, last juno.Index, committed time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.current, m.last, m.committed = began, last, committed
}

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(to chan<- *prometheus.Desc) {
	to <- lagDesc
	to <- indexDesc
	to <- entryAgeDesc
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(to chan<- prometheus.Metric) {
	m.mu.Lock()
	defer m.mu.Unlock()
	gauge := func(d *prometheus.Desc, value float64) {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value)
	}
	gauge(lagDesc, time.Since(m.current).Seconds())
	if m.last > 0 {
		gauge(indexDesc, float64(m.last))
		gauge(entryAgeDesc, max(0, time.Since(m.committed).Seconds()))
	}
}

// Serve serves the metrics at an address such as 127.0.0.1:7181, until stop is called. It returns
// their URL.
func (m *Metrics) Serve(address string) (url string, stop func(), _ error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return "", nil, fmt.Errorf("serve the metrics: %w", err)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(m)
	routes := http.NewServeMux()
	routes.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	server := &http.Server{Handler: routes, ReadTimeout: requestMax, WriteTimeout: requestMax}
	// A port that fails must not end the updates. The alert for a silent standby reports it.
	go func() { _ = server.Serve(listener) }()
	return fmt.Sprintf("http://%s/metrics", listener.Addr()), func() { _ = server.Close() }, nil
}
