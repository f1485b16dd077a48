package main

import (
	"fmt"
	"strings"

	"juno/internal/bench/stats"
)

// clusterChapters are in the order of the page.
var clusterChapters = []chapter{
	{"cluster-many", "Individually signed commands", "Each command is signed by its client, " +
		"verified by every node, and synced to disk by a quorum before f+1 nodes acknowledge " +
		"it. Clients is the number of commands in flight: each client sends its next command " +
		"when the last is acknowledged. p50 and p99 are per command. Juno's rows with 8000 are " +
		"consecutive bursts, as in `many test:8000`."},
	{"cluster-batch", "Commands in batches", "Juno: `batch test:8000`, one signature over many " +
		"commands. " +
		"etcd: many puts in one transaction. CometBFT's kvstore has no batches."},
	{"cluster-idle", "Single-command latency", "One client, which sends its next command when " +
		"the " +
		"last one is acknowledged."},
	{"alone-tls", "Single-command latency, over TLS", "The same, with nodes and client " +
		"connected over " +
		"TLS instead of ZeroMQ."},
	{"rest", "Idle cluster", "CPU time of all nodes of a cluster without client requests."},
	{"cluster-failover", "Leader failover", "From SIGKILL to the first new commit; each run is " +
		"one kill. The load continues throughout."},
	{"cluster-memory", "Memory", "Resident memory of the largest node after the runs."},
	{"cluster-soak", "Memory under sustained load", "Resident memory of the largest node; each " +
		"run is the peak in one tenth of the time, listed in order in BENCHMARKS.json."},
	{"cluster-crypto", "Signing once and verifying at every node", "No network, no disk: the " +
		"upper bound for individually signed commands, on the cores that all nodes share."},
}

// fairness says what is compared and what is not.
const fairness = `## What is compared

All clusters run on loopback on one machine, so all nodes and all clients share its cores and its
disk, and there is no network latency. Every system syncs its log to the same disk as it does by
default.

- Juno and CometBFT tolerate one Byzantine node of four. etcd tolerates one crashed node of three,
  and trusts its peers, so it needs no signatures.
- Juno's commands are signed by clients, and every node checks every signature. Transactions of
  CometBFT's kvstore and of etcd are not signed. CometBFT signs votes and proposals.
- Juno executes a transfer: two balances, the totals, a record, a signed result. The others store
  the record of a transfer and read no balance.
- Juno's clients are in one process and use juno's Go package client over ZeroMQ, encrypted. They
  accept a result when f+1 nodes have signed it.
- Juno's nodes are separate processes. The peers' nodes are in one process with their clients,
  which saves them context switches, and CometBFT is called without RPC.
- Juno's nodes get a share of the cores each, at least one (GOMAXPROCS), as an operator would
  set it where nodes share a machine.
- Juno clusters of 8 or more nodes run many and batch only, twice each and without a warm-up, so
  that the whole run takes less than twenty minutes on two cores.
- The prototype's table is what its authors published, on their machine: 4 cores, nothing on disk,
  and a majority of the nodes as quorum. It was not measured in this run.

`

// ClusterMarkdown renders the section about clusters; plot is the name of its picture.
func (p Page) ClusterMarkdown(plot string) string {
	var b strings.Builder
	b.WriteString(fewAccounts + " Bursts and failovers use two accounts.\n")
	fmt.Fprintf(&b, "\nEach figure is the median of its runs (%d unless a row says otherwise); "+
		"the spread is the range of the runs divided by the median. "+
		"Parentheses give the slowest and the fastest run. p50 and p99 are latencies of one "+
		"acknowledged operation.\n\n", p.Samples)
	p.failures(&b)
	b.WriteString(fairness)
	b.WriteString("| what | goal | measured | reached | why |\n|---|---|---|---|---|\n")
	for _, g := range clusterGoals {
		b.WriteString(g.whyRow(p.Results))
	}
	fmt.Fprintf(
		&b,
		"\n## Throughput against cluster size\n\n![Throughput against cluster size](%s)"+
			"\n\nCommands per second; the prototype's figures are those of\n<%s>.\n\n",
		plot,
		prototypeSource,
	)
	b.WriteString("| nodes | Juno `batch` | prototype, client batching | Juno `many` " +
		"| prototype, leader batching |\n|---:|---:|---:|---:|---:|\n")
	for _, row := range prototype {
		fmt.Fprintf(&b, "| %d | %s | %.0f | %s | %.0f |\n", row.nodes,
			p.cell("juno/cluster-batch", row.nodes), row.clientBatching,
			p.cell("juno/cluster-many", row.nodes), row.leaderBatching)
	}
	for _, c := range clusterChapters {
		p.chapter(&b, c)
	}
	p.usesChapter(&b)
	p.profileChapter(&b)
	return b.String()
}

// failures tells what did not work; nothing if all did.
func (p Page) failures(b *strings.Builder) {
	var lines []string
	for _, r := range p.Results {
		if r.Failure != "" {
			lines = append(lines, fmt.Sprintf("- %s, %d nodes: %s\n", r.Name, r.Nodes,
				strings.Join(strings.Fields(r.Failure), " ")))
		}
	}
	lines = append(lines, p.Failed...)
	if len(lines) > 0 {
		b.WriteString("## What failed\n\n" + strings.Join(lines, "") + "\n")
	}
}

// cell prints the median of the prototype's load at one cluster size.
func (p Page) cell(name string, nodes int) string {
	if value, ok := burst(name, nodes)(p.Results); ok {
		return stats.Figure(value)
	}
	for _, r := range p.Results {
		if r.Failure != "" && r.Nodes == nodes {
			return "failed"
		}
	}
	return "not measured"
}
