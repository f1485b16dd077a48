package main

import (
	"fmt"
	"slices"
	"strings"

	"juno/internal/bench/stats"
)

// clusterGoals are the promises about a cluster.
var clusterGoals = []goal{
	rateGoal("many, 4 nodes", "juno/cluster-many", 4, burstClients, 18_000, signatureShare("many")),
	{
		text:  "many, 4 nodes, as a share of signing once and verifying at every node",
		value: ratio(burst("juno/cluster-many", 4), atNodes("juno/cluster-crypto", 4)),
		limit: 0.5, unit: "share", why: signatureShare("many"),
	},
	rateGoal("batch, 4 nodes", "juno/cluster-batch", 4, burstClients, 65_000,
		largestClasses("batch", 4)),
	rateGoal("many, 20 nodes", "juno/cluster-many", 20, burstClients, 2500, nil),
	rateGoal("batch, 20 nodes", "juno/cluster-batch", 20, burstClients, 8000, nil),
	{
		text:  "many against the prototype's larger figure, at its worst cluster size",
		value: againstPrototype("juno/cluster-many"), limit: 1, unit: "×",
		why: worstSize("juno/cluster-many"),
	},
	{
		text:  "batch against the prototype's larger figure, at its worst cluster size",
		value: againstPrototype("juno/cluster-batch"), limit: 1, unit: "×",
		why: worstSize("juno/cluster-batch"),
	},
	{
		text: "single-command latency, 4 nodes, p50", value: p50("juno/cluster-idle", 1),
		limit: 5000, most: true, unit: "µs", why: idleSteps,
	},
	{
		text: "single-command latency, 4 nodes, p99", value: p99("juno/cluster-idle"),
		limit: 12_000, most: true, unit: "µs", why: idleSteps,
	},
	{
		text: "the same over TLS, p50", value: p50("juno/alone-tls", 1),
		limit: 4000, most: true, unit: "µs", why: idleSteps,
	},
	{
		text: "the same over TLS, p99", value: p99("juno/alone-tls"),
		limit: 10_000, most: true, unit: "µs", why: idleSteps,
	},
	{
		text: "20 idle nodes", value: median("juno/rest"),
		limit: 0.25, most: true, unit: "cores",
		why: always("heartbeats of all connections, and the timers of 20 processes"),
	},
	rateGoal("64 commands in flight, 4 nodes", "juno/cluster-many", 4, 64, 4000, nil),
	cometGoal("cluster-many", 64),
	{
		text: "leader killed, to the first new commit, p50", value: median("juno/cluster-failover"),
		limit: 2, most: true, unit: "s",
		why: always("followers wait for 100 silent ticks of 10 ms before they stand for election"),
	},
	{
		text: "resident memory of a node, 4 nodes", value: atNodes("juno/cluster-memory", 4),
		limit: 300_000_000, most: true, unit: "bytes", why: always("after all loads of this page"),
	},
	{
		text: "memory of a node under sustained load, 4 nodes: peak of the second half, as a " +
			"multiple of the peak of the first", value: growth("juno/cluster-soak"),
		limit: 1.05, most: true, unit: "×", why: tenths("juno/cluster-soak"),
	},
}

// rateGoal is about commands a second. It tells the slowest and the fastest run as well.
func rateGoal(
	text, name string, nodes, clients int, limit float64, why func(results) string,
) goal {
	return goal{
		text: text, limit: limit, unit: "/s", why: why,
		value: rate(name, nodes, clients),
		runs: func(all results) []float64 {
			r, _ := find(all, name, nodes, clients)
			return r.Samples
		},
	}
}

// cometGoal compares with CometBFT, with so many commands in flight.
func cometGoal(name string, clients int) goal {
	juno, comet := "juno/"+name, "cometbft/"+name
	return goal{
		text:  fmt.Sprintf("the same with %d in flight, as a multiple of CometBFT's", clients),
		value: ratio(rate(juno, 4, clients), rate(comet, 4, clients)), limit: 2, unit: "×",
		why: func(all results) string {
			var texts []string
			for _, name := range []string{juno, comet} {
				if r, ok := find(all, name, 4, clients); ok {
					texts = append(texts, fmt.Sprintf("%s: %s/s at %s", r.System(),
						stats.Figure(r.Median()), latency(r.P50)))
				}
			}
			return strings.Join(texts, "; ")
		},
	}
}

// growth compares the largest sample of the second half of a run with that of the first.
func growth(name string) func(results) (float64, bool) {
	return func(all results) (float64, bool) {
		for _, r := range all {
			if n := len(r.Samples); r.Name == name && n > 1 {
				return slices.Max(r.Samples[n/2:]) / slices.Max(r.Samples[:n/2]), true
			}
		}
		return 0, false
	}
}

// tenths tells all samples in megabytes.
func tenths(name string) func(results) string {
	return func(all results) string {
		for _, r := range all {
			if r.Name == name {
				var texts []string
				for _, s := range r.Samples {
					texts = append(texts, fmt.Sprintf("%.0f", s/1e6))
				}
				return "MB in each tenth of the run: " + strings.Join(texts, " ")
			}
		}
		return ""
	}
}

func always(text string) func(results) string { return func(results) string { return text } }

// signatureShare says how much of the nodes' time went into signatures.
func signatureShare(load string) func(results) string {
	return func(all results) string {
		value, ok := share(load, classSignatures)(all)
		if !ok {
			return ""
		}
		return fmt.Sprintf("signatures are %.0f %% of the nodes' CPU time", 100*value)
	}
}

// idleSteps says what a command alone waits for.
func idleSteps(all results) string {
	return "a message to the leader, a sync there and at a quorum, two rounds of votes, results " +
		"from f+1 nodes; all nodes share the cores and one disk"
}

// worstSize names the cluster size at which the prototype comes closest.
func worstSize(name string) func(results) string {
	return func(all results) string {
		text, least, missing := "", 0.0, ""
		for _, row := range prototype {
			value, ok := burst(name, row.nodes)(all)
			if !ok {
				missing = "not all sizes were measured; of the others, "
			}
			if ratio := value / row.best(); ok && (text == "" || ratio < least) {
				text, least = fmt.Sprintf("%d nodes: %s/s against %.0f/s", row.nodes,
					stats.Figure(value), row.best()), ratio
			}
		}
		return missing + text
	}
}

// whyRow is the row of a goal with a cell about why.
func (g goal) whyRow(all results) string {
	text := ""
	if g.why != nil {
		text = g.why(all)
	}
	return fmt.Sprintf("%s %s |\n", strings.TrimSuffix(g.row(all), "\n"), text)
}

// burstClients is how many commands are given at once by the prototype's `many` and `batch`.
const burstClients = 8000

// find returns the result of a measure with samples.
func find(all results, name string, nodes, clients int) (stats.Result, bool) {
	for _, r := range all {
		if r.Name == name && r.Nodes == nodes && r.Clients == clients && len(r.Samples) > 0 {
			return r, true
		}
	}
	return stats.Result{}, false
}

// burst returns the median of the prototype's load at one cluster size.
func burst(name string, nodes int) func(results) (float64, bool) {
	return rate(name, nodes, burstClients)
}

// rate returns the median of a measure at one cluster size, with so many commands in flight.
func rate(name string, nodes, clients int) func(results) (float64, bool) {
	return func(all results) (float64, bool) {
		r, ok := find(all, name, nodes, clients)
		return r.Median(), ok
	}
}

// atNodes returns the largest median of a measure at one cluster size.
func atNodes(name string, nodes int) func(results) (float64, bool) {
	return func(all results) (value float64, ok bool) {
		for _, r := range all {
			if r.Name == name && r.Nodes == nodes && len(r.Samples) > 0 {
				value, ok = max(value, r.Median()), true
			}
		}
		return value, ok
	}
}

// p99 returns the p99 of the first result of a measure, in microseconds.
func p99(name string) func(results) (float64, bool) {
	return func(all results) (float64, bool) {
		for _, r := range all {
			if r.Name == name {
				return r.P99, r.P99 > 0
			}
		}
		return 0, false
	}
}

// againstPrototype returns the smallest ratio to the prototype over its cluster sizes; all of
// them must have been measured.
func againstPrototype(name string) func(results) (float64, bool) {
	return func(all results) (least float64, ok bool) {
		for i, row := range prototype {
			value, measured := burst(name, row.nodes)(all)
			if !measured {
				return 0, false
			}
			if ratio := value / row.best(); i == 0 || ratio < least {
				least = ratio
			}
		}
		return least, true
	}
}
