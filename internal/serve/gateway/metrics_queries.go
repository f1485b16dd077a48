package gateway

import (
	"github.com/prometheus/client_golang/prometheus"

	"juno/internal/access/budget"
)

// queryCollector has the metrics of the running statements and requests, and of the memory and the
// temporary files of all queries in the process.
type queryCollector struct {
	// gateway supplies the registry of sessions. If it is nil, those metrics are left out.
	gateway *Gateway
	// process adds the metrics of the budgets that all queries of the process share.
	process bool
}

var (
	queryDuration = prometheus.NewDesc("juno_query_duration_seconds",
		"How long statements and HTTP requests took.", nil, nil)
	queryRunning = prometheus.NewDesc("juno_query_running",
		"Active statements and HTTP requests, including those that wait.", nil, nil)
	queryOldest = prometheus.NewDesc("juno_query_oldest_seconds",
		"Age of the oldest active statement or HTTP request.", nil, nil)
	queryWaiting = prometheus.NewDesc("juno_query_waiting",
		"Statements that wait for a lock or a slot.", []string{"reason"}, nil)
	queryMemory = prometheus.NewDesc("juno_query_memory_bytes",
		"Memory of queries, for execution or for buffered results.", []string{"use"}, nil)
	querySpills = prometheus.NewDesc("juno_query_spills_total",
		"Temporary files created for queries.", nil, nil)
	querySpilled = prometheus.NewDesc("juno_query_spilled_bytes_total",
		"Bytes written to temporary files of queries.", nil, nil)
)

// Describe implements prometheus.Collector.
func (c *queryCollector) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{
		queryDuration, queryRunning, queryOldest, queryWaiting, queryMemory, querySpills,
		querySpilled,
	} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c *queryCollector) Collect(to chan<- prometheus.Metric) {
	gauge := func(d *prometheus.Desc, value float64, labels ...string) {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
	}
	counter := func(d *prometheus.Desc, value int64) {
		to <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(value))
	}
	if c.gateway != nil {
		s := c.gateway.registry.Summary()
		to <- prometheus.MustNewConstHistogram(queryDuration, s.Ended, s.Seconds, s.Within)
		gauge(queryRunning, float64(s.Running))
		gauge(queryOldest, s.Oldest.Seconds())
		gauge(queryWaiting, float64(s.AwaitingLock), "lock")
	}
	if c.process {
		gauge(queryWaiting, float64(budget.Waiting.Load()), "slot")
		gauge(queryMemory, float64(budget.Used()), "execution")
		gauge(queryMemory, float64(budget.ResultBytes.Load()), "results")
		counter(querySpills, budget.Spills.Load())
		counter(querySpilled, budget.SpilledBytes.Load())
	}
}
