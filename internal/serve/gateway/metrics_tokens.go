package gateway

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// NoteInvalid records whether the token file is missing, unreadable or has an invalid line, for the
// metric juno_token_file_invalid.
func (t *Tokens) NoteInvalid(invalid bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.invalid = invalid
}

// tokenCollector has the metrics of a token file.
type tokenCollector struct{ tokens *Tokens }

var (
	tokenExpiry = prometheus.NewDesc("juno_token_expiry_seconds",
		"Time until the next token expires; absent if none will.", nil, nil)
	tokensInvalid = prometheus.NewDesc("juno_token_file_invalid",
		"1 if the token file is missing, unreadable or has an invalid line.", nil, nil)
)

// Describe implements prometheus.Collector.
func (c tokenCollector) Describe(to chan<- *prometheus.Desc) {
	to <- tokenExpiry
	to <- tokensInvalid
}

// Collect implements prometheus.Collector.
func (c tokenCollector) Collect(to chan<- prometheus.Metric) {
	if c.tokens == nil {
		return
	}
	c.tokens.mu.Lock()
	invalid := c.tokens.invalid
	c.tokens.mu.Unlock()
	to <- prometheus.MustNewConstMetric(tokensInvalid, prometheus.GaugeValue, yes(invalid))
	if _, earliest := c.tokens.ValidLogins(); !earliest.IsZero() {
		to <- prometheus.MustNewConstMetric(tokenExpiry, prometheus.GaugeValue,
			time.Until(earliest).Seconds())
	}
}
