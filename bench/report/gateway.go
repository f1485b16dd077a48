package main

import "strings"

// gatewayGoals are the promises to callers over HTTP.
var gatewayGoals = []goal{
	{text: "rows as NDJSON", value: best("juno/http-rows"), limit: 250_000, unit: "/s"},
	{
		text: "memory for that response", value: median("juno/http-rows-memory"),
		limit: 64 << 20, most: true, unit: "bytes",
	},
	{
		text: "`/metrics`, p50", value: p50("juno/http-metrics", 1),
		limit: 5000, most: true, unit: "µs",
	},
	{
		text: "web UI pages, p50", value: p50("juno/http-pages", 1),
		limit: 50_000, most: true, unit: "µs",
	},
	{
		text: "web UI pages, p99", value: p99("juno/http-pages"),
		limit: 50_000, most: true, unit: "µs",
	},
	{
		text: "idle gateway, CPU", value: median("juno/gateway-idle"),
		limit: 0.01, most: true, unit: "cores",
	},
	{
		text:  "batch throughput with ten change feed consumers, as a share of that with none",
		value: ratio(atClients("juno/feed", 10), atClients("juno/feed", 0)), limit: 0.9,
		unit: "share",
	},
}

// gatewayChapters are in the order of the page.
var gatewayChapters = []chapter{
	{"http-rows", "A result of a million rows", "From the request to the last line, read by a " +
		"caller on the same machine."},
	{"http-rows-memory", "Memory for that result", ""},
	{"http-pages", "Web UI pages", "On the ledger of 1M entries."},
	{"http-metrics", "Metrics", ""},
	{"feed", "Change feed consumers", "The consumers and the node share the cores."},
	{"gateway-idle", "Idle gateway", ""},
}

// GatewayMarkdown renders the section about callers over HTTP.
func (p Page) GatewayMarkdown() string {
	var b strings.Builder
	b.WriteString("The ledger has 1M entries. " + fewAccounts + "\n")
	b.WriteString("\n| what | goal | measured | reached |\n|---|---|---|---|\n")
	for _, g := range gatewayGoals {
		b.WriteString(g.row(p.Results))
	}
	for _, c := range gatewayChapters {
		p.chapter(&b, c)
	}
	return b.String()
}

// atClients returns the median of a measure with so many clients.
func atClients(name string, clients int) func(results) (float64, bool) {
	return func(all results) (float64, bool) {
		r, ok := find(all, name, 0, clients)
		return r.Median(), ok
	}
}
