package gateway

import (
	"github.com/prometheus/client_golang/prometheus"

	"juno/internal/access/budget"
)

// budgetCollector has the metrics of the limits that the books and tokens of a server share.
type budgetCollector struct {
	gateway *Gateway
	// process adds the size of the budget, which follows from the memory of the host.
	process bool
}

var (
	bufferBytes = prometheus.NewDesc("juno_buffered_bytes",
		"Memory reserved for transactions, request bodies, responses, prepared statements and "+
			"cursors.", nil, nil)
	bufferLimit = prometheus.NewDesc("juno_buffered_limit_bytes",
		"The limit of that memory, for all books together.", nil, nil)
	limitRefusals = prometheus.NewDesc("juno_limit_refusals_total",
		"Statements, requests and connections refused because of a shared limit.",
		[]string{"limit"}, nil)
	limitEvictions = prometheus.NewDesc("juno_limit_evictions_total",
		"Sessions, requests and connections ended so that another could go on.",
		[]string{"limit"}, nil)
)

// Describe implements prometheus.Collector.
func (c budgetCollector) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{bufferBytes, bufferLimit, limitRefusals, limitEvictions} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c budgetCollector) Collect(to chan<- prometheus.Metric) {
	b := c.gateway.budget
	if b == nil {
		return
	}
	send := func(d *prometheus.Desc, kind prometheus.ValueType, value int64, labels ...string) {
		to <- prometheus.MustNewConstMetric(d, kind, float64(value), labels...)
	}
	send(bufferBytes, prometheus.GaugeValue, b.BufferBytes.Load())
	if c.process {
		send(bufferLimit, prometheus.GaugeValue, budget.BufferBytesMax())
	}
	for limit := range budget.LimitCount {
		send(limitRefusals, prometheus.CounterValue, b.Refusals[limit].Load(), limit.String())
		send(limitEvictions, prometheus.CounterValue, b.Evictions[limit].Load(), limit.String())
	}
}
