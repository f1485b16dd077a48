package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"juno/internal/bench/stats"
)

// fewAccounts says which of the benchmarks these are.
const fewAccounts = "Unless a row says otherwise, these are plain transfers between 1,000 accounts."

// Page is what one part has measured.
type Page struct {
	Samples int
	Runs    []Run
	Results results
	Failed  []string // programs that failed, as lines of a list
}

// Run is one program that was run for the page.
type Run struct {
	Command string
	Took    time.Duration
}

// chapter is one measure with a heading of its own.
type chapter struct{ measure, title, text string }

// chapters are in the order of the page; measures without a chapter come last.
var chapters = []chapter{
	{"transfer", "Durable transfers: throughput, p50 and p99 latency", "Each transfer is a " +
		"separate " +
		"transaction, on disk before it is acknowledged. Juno's are signed by the client as well."},
	{
		"many",
		"Durable transfers, pipelined, one signature each",
		"As the shell's `many` does: " +
			"one client signs and submits thousands without waiting for each, and waits for all.",
	},
	{"batch", "Durable transfers in batches", "Many transfers in one transaction, or under one " +
		"signature. Each of Juno's is still a separate entry, with its own proof."},
	{"batch-large", "Durable transfers in the largest batches", "The most commands that one " +
		"signature can cover."},
	{"many" + oneCore, "One signature each, on one core", "The client is on the same core."},
	{"batch" + oneCore, "Batches, on one core", "The same."},
	{"bytes", "Bytes on disk", "Growth of the directory for each transfer, after closing: " +
		"blocks that the file system has allocated."},
	{"fsync", "Disk sync latency", "Append 8 KiB to a file and make it durable: the lower bound " +
		"for every write latency above."},
	{"crypto", "Signing and verifying alone", "No disk: the upper bound for individually signed " +
		"commands."},
	{"crypto-verify", "Batch verification alone", "No disk: the upper bound for verify with " +
		"signatures."},
	{"asof", "Historical balance, from the store", "A random account at a random point in time."},
	{"asof-sql", "Historical balance, through SQL", "The same with AS OF."},
	{"log-tail-sql", "The last ten rows of the log, through SQL", "On a ledger of 1M entries."},
	{"scan-sql", "Scan through SQL", "Over 1M transfers."},
	{"group-sql", "GROUP BY through SQL", "Over 1M transfers."},
	{"verify-hash", "Verify, hashes only", "The chain is recomputed from the first entry."},
	{"verify-signatures", "Verify with signatures", "Also checks every signature, on all cores."},
	{
		"verify-all",
		"Verify everything",
		"Also replays all commands, and compares states and balances.",
	},
	{"restart", "Restart", "From opening the directory to the first query result."},
	{"restart-killed", "Restart after a kill", "The end of the log is verified, and the entries " +
		"after the last sync point are replayed."},
	{"memory", "Memory", "Resident memory of the process."},
}

// Markdown renders the section about one node.
func (p Page) Markdown() string {
	var b strings.Builder
	b.WriteString("The workload is described in `bench/measure`. " + fewAccounts + "\n")
	fmt.Fprintf(&b, "\nEach figure is the median of its runs (peers: %d); the spread is the "+
		"range of the runs divided by the median. p50 and p99 are latencies "+
		"of one acknowledged operation, over all runs.\n", p.Samples)
	b.WriteString("\n| what | goal | measured | reached |\n|---|---|---|---|\n")
	for _, g := range goals {
		b.WriteString(g.row(p.Results))
	}
	told := make(map[string]bool)
	for _, c := range chapters {
		told[c.measure] = true
		p.chapter(&b, c)
	}
	for _, r := range p.Results {
		if m := r.Measure(); !told[m] {
			told[m] = true
			p.chapter(&b, chapter{measure: m, title: m})
		}
	}
	return b.String()
}

// chapter renders one measure of all systems, if anybody measured it.
func (p Page) chapter(b *strings.Builder, c chapter) {
	rows := slices.DeleteFunc(slices.Clone(p.Results), func(r stats.Result) bool {
		return r.Measure() != c.measure || len(r.Samples) == 0
	})
	if len(rows) == 0 {
		return
	}
	fmt.Fprintf(b, "\n## %s\n\n", c.title)
	if c.text != "" {
		fmt.Fprintf(b, "%s\n\n", c.text)
	}
	nodes, line := "", ""
	if slices.ContainsFunc(rows, func(r stats.Result) bool { return r.Nodes > 0 }) {
		nodes, line = " nodes |", "---:|"
	}
	fmt.Fprintf(b, "| system |%s clients | %s | spread | runs | p50 | p99 |\n",
		nodes, rows[0].Unit)
	fmt.Fprintf(b, "|---|%s---:|---:|---:|---:|---:|---:|\n", line)
	for _, r := range rows {
		if nodes != "" {
			nodes = fmt.Sprintf(" %s |", orBlank(r.Nodes))
		}
		fmt.Fprintf(
			b,
			"| %s |%s %s | %s | %.0f %% | %d | %s | %s |\n",
			r.System(),
			nodes,
			orBlank(r.Clients),
			stats.Figure(r.Median()),
			100*r.Spread(),
			len(r.Samples),
			latency(r.P50),
			latency(r.P99),
		)
	}
	notes(b, rows)
}

// notes lists what the rows say about themselves, each note once.
func notes(b *strings.Builder, rows []stats.Result) {
	said := make(map[string]bool)
	for _, r := range rows {
		text := fmt.Sprintf("- %s: %s\n", r.System(), r.Note)
		if r.Note == "" || said[text] {
			continue
		}
		if len(said) == 0 {
			b.WriteString("\n")
		}
		said[text] = true
		b.WriteString(text)
	}
}

func orBlank(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprint(n)
}

// latency prints microseconds in a unit that reads well; nothing where none was measured.
func latency(us float64) string {
	switch {
	case us == 0:
		return ""
	case us >= 1e6:
		return stats.Figure(us/1e6) + " s"
	case us >= 1e3:
		return stats.Figure(us/1e3) + " ms"
	}
	return stats.Figure(us) + " µs"
}
