package gateway

import (
	"github.com/prometheus/client_golang/prometheus"

	"juno"
)

// postgresCollector converts the statistics of the PostgreSQL port to metrics.
type postgresCollector struct{ report func() juno.PostgresReport }

var postgresGauges = []struct {
	name, help string
	kind       prometheus.ValueType
	value      func(r *juno.PostgresReport) float64
}{
	{
		"juno_postgres_connections", "Connections of clients of PostgreSQL.",
		prometheus.GaugeValue, func(r *juno.PostgresReport) float64 { return float64(r.Open) },
	},
	{
		"juno_postgres_accepted_total", "Connections to the port for clients of PostgreSQL.",
		prometheus.CounterValue,
		func(r *juno.PostgresReport) float64 { return float64(r.Accepted) },
	},
	{
		"juno_postgres_refused_total", "PostgreSQL connections that were refused.",
		prometheus.CounterValue, func(r *juno.PostgresReport) float64 { return float64(r.Refused) },
	},
	{
		"juno_postgres_statements_total", "Statements executed on the PostgreSQL port.",
		prometheus.CounterValue,
		func(r *juno.PostgresReport) float64 { return float64(r.Statements) },
	},
	{
		"juno_postgres_errors_total", "Errors sent to PostgreSQL clients.",
		prometheus.CounterValue, func(r *juno.PostgresReport) float64 { return float64(r.Errors) },
	},
	{
		"juno_postgres_received_bytes_total", "Bytes that clients of PostgreSQL have sent.",
		prometheus.CounterValue,
		func(r *juno.PostgresReport) float64 { return float64(r.Received) },
	},
	{
		"juno_postgres_sent_bytes_total", "Bytes that clients of PostgreSQL were sent.",
		prometheus.CounterValue, func(r *juno.PostgresReport) float64 { return float64(r.Sent) },
	},
}

// Describe implements prometheus.Collector.
func (c *postgresCollector) Describe(to chan<- *prometheus.Desc) {
	for _, g := range postgresGauges {
		to <- prometheus.NewDesc(g.name, g.help, nil, nil)
	}
}

// Collect implements prometheus.Collector.
func (c *postgresCollector) Collect(to chan<- prometheus.Metric) {
	r := c.report()
	for _, g := range postgresGauges {
		d := prometheus.NewDesc(g.name, g.help, nil, nil)
		to <- prometheus.MustNewConstMetric(d, g.kind, g.value(&r))
	}
}
