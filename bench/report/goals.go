package main

import (
	"fmt"
	"io"
	"slices"

	"juno/internal/bench/stats"
)

// goal is a limit for the samples of a result, or for their ratios to the samples of another.
type goal struct {
	text       string
	part       string
	of, over   string // keys of results; over may be empty
	bound      string
	limit      float64
	summarized func([]float64) float64 // nil: by the median
}

const atLeast, atMost = "at least", "at most"

var goals = []goal{
	{
		"Payments/s over TigerBeetle's, random ids, 100,000 accounts", "payments",
		"juno/100k-random", "tigerbeetle/100k-random", atLeast, 1.2, nil,
	},
	overTigerBeetle("The same, 1M accounts", "1m-random", 1.2),
	overTigerBeetle("The same, 5M accounts", "5m-random", 1.2),
	overTigerBeetle("With time-ordered ids, 100,000 accounts", "100k-ordered", 0.8),
	overTigerBeetle("The same, 1M accounts", "1m-ordered", 1),
	overTigerBeetle("The same, 5M accounts", "5m-ordered", 1),
	{
		"CPU time with a reference over without", "payments",
		"juno/100k-random/cpu", "juno/100k-none/cpu", atMost, 1.4, nil,
	},
	{"The applier's share of a node's CPU time, %", "payments", "juno/applier", "", atMost, 15, nil},
	{
		"Generated queries over PostgreSQL's CPU time, geometric mean", "queries",
		"juno/mean", "", atMost, 0.7, stats.GeometricMean,
	},
	{"The worst of those above 10 ms", "queries", "juno/worst", "", atMost, 10, greatest},
	{
		"Their growth for ten times the entries, over PostgreSQL's, worst", "queries",
		"juno/growth", "", atMost, growthNoise, greatest,
	},
	{
		"Repeated scans of history tables over PostgreSQL's CPU time, geometric mean", "queries",
		"scans/later", "", atMost, 0.9, stats.GeometricMean,
	},
	{
		"Their first scans over the latest release's, geometric mean", "queries",
		"scans/baseline", "", atMost, 1.1, stats.GeometricMean,
	},
	{"Generated queries that fail", "queries", "juno/failed", "", atMost, 0, sum},
	{
		"Twenty everyday queries over PostgreSQL's CPU time, geometric mean", "everyday",
		"juno/ratio", "", atMost, 2, stats.GeometricMean,
	},
	{
		"A limited token or a transaction over an ordinary reader, worst", "everyday",
		"juno/readers", "", atMost, 2, greatest,
	},
	{
		"Growth of a page or lookup for ten times the entries, worst", "everyday",
		"juno/growth", "", atMost, 2, greatest,
	},
	{
		"Pages of the web UI over the latest release, geometric mean", "pages",
		"juno/baseline", "", atMost, noSlower, stats.GeometricMean,
	},
	{"The worst of those", "pages", "juno/baseline-worst", "", atMost, noSlower, nil},
	{
		"Slowest page of the web UI over PostgreSQL's time for its query", "pages",
		"juno/1", "postgres/1", atMost, 5, nil,
	},
	{"Pages that fail", "pages", "juno/failed", "", atMost, 0, sum},
	ofRestore("The first payment after a restore, over `pg_restore`", "payment/pg_restore", 0.4),
	ofRestore("The first query of the past, over a restore that executes all", "past/restore", 1.3),
	ofRestore("A backup, over `pg_dump`", "backup/pg_dump", 1),
	ofRestore("A whole export, over the latest release", "export/baseline", noSlower),
	overRelease("CPU time of `accounts_history` with details, over that release", "history", 0.25),
	overRelease("The same, to export that table", "export", 0.35),
	overRelease("The same, for the feed with balances", "feed", 0.6),
	overRelease("The same, for single payments", "payments", noSlower),
	overRelease("The same, for payments in batches", "batches", noSlower),
	overRelease("The same, for an `INSERT … SELECT` of 100,000 rows", "payout", noSlower),
	overRelease("The same, for pages and lookups", "calls", noSlower),
	overRelease("The same, for everyday reports", "reports", noSlower),
	overRelease("The same, for a restart and one query", "restart", noSlower),
	onAgedBooks("The same, to verify the export of aged books", "export"),
	onAgedBooks("The same, to verify their directory", "directory"),
	onAgedBooks("The same, to restore them", "restore"),
	onAgedBooks("The same, for one more day of a restore", "update"),
	onAgedBooks("The same, for one more day of a dataset", "dataset"),
	onAgedBooks("The same, for last month's audit package", "package"),
	onAgedBooks("The same, for one receipt", "receipt"),
	{
		"CPU time of a query on an export over a restore and that query", "sources",
		"juno/export", "juno/restored", atMost, noSlower, nil,
	},
	{
		"CPU time of `juno diff --why` over an import, over `juno verify`", "sources",
		"juno/why", "juno/verify", atMost, 3, nil,
	},
	overComet("Commands/s of four nodes over CometBFT's, 512 in flight", 512),
	overComet("The same, 2,000 in flight", 2000),
	{
		"Peak memory up to 20M references over `memory_bytes`", "growth",
		"juno/stretch/memory", "juno/setting", atMost, 1, greatest,
	},
	{
		"Restart time at 20M references over 2M", "growth",
		"juno/long-clean", "juno/short-clean", atMost, restartGrowth, nil,
	},
	{
		"The same after `kill -9`", "growth",
		"juno/long-crash", "juno/short-crash", atMost, restartGrowth, nil,
	},
	{
		"CPU time of a pending entry and its capture over a `Post`'s", "holds",
		"juno/PendingCost/posts", "", atMost, 2.5, nil,
	},
	{
		"Wait of one payer in ms, if uploads to the archive take 30 ms", "archive",
		"juno/CommitInArchive/1-payer/wait-ms", "", atMost, 40, nil,
	},
	{
		"Payments/s of 512 payers with that archive over without", "archive",
		"juno/CommitInArchive/512-payers/of-rate", "", atLeast, 0.8, nil,
	},
	{
		"Current reads/s of a standby over local ones, 32 readers", "standby",
		"juno/StandbyReads/of-rate", "", atLeast, 0.5, nil,
	},
	{
		"Longest pause of payments in s after a failure of the primary", "standby",
		"juno/Takeover/paused-s", "", atMost, 25, nil,
	},
	{
		"Confirmed reads/s at one of four nodes over local ones, 32 readers", "reads",
		"juno/read-confirmed 4×32", "juno/read-local 4×32", atLeast, 0.5, nil,
	},
}

// Two runs differ, so these ratios still count as no change.
const (
	noSlower      = 1.1
	restartGrowth = 1.25
	// growthNoise is of four single measurements. A scan in the place of a lookup has up to 10.
	growthNoise = 3
)

func overTigerBeetle(text, id string, limit float64) goal {
	return goal{text, "accounts", "juno/" + id, "tigerbeetle/" + id, atLeast, limit, nil}
}

func ofRestore(text, metric string, limit float64) goal {
	return goal{text, "restore", "juno/Restore/" + metric, "", atMost, limit, nil}
}

func overRelease(text, id string, limit float64) goal {
	return goal{text, "release", "juno/" + id, "baseline/" + id, atMost, limit, nil}
}

func onAgedBooks(text, id string) goal {
	return goal{text, "history", "juno/" + id, "baseline/" + id, atMost, noSlower, nil}
}

func overComet(text string, inFlight int) goal {
	load := fmt.Sprint("/cluster-many 4×", inFlight)
	return goal{text, "comet", "juno" + load, "cometbft" + load, atLeast, 2, nil}
}

func greatest(samples []float64) float64 { return slices.Max(samples) }

func sum(samples []float64) (total float64) {
	for _, sample := range samples {
		total += sample
	}
	return total
}

// printGoals prints the table of goals, which includes the comparisons with the latest release.
func printGoals(out io.Writer, p page) {
	fmt.Fprintln(out, "| Measure | Measured | Goal | Result |\n|---|--:|--:|---|")
	for _, g := range goals {
		fmt.Fprintln(out, g.row(p))
	}
}

// row renders the goal as a row of the table.
func (g goal) row(p page) string {
	samples := p[g.part].Find(g.of).Samples
	if g.over != "" {
		samples = ratios(samples, p[g.part].Find(g.over).Samples)
	}
	measured, reached := stats.Missing, "not measured"
	if len(samples) > 0 {
		value := stats.Median(samples)
		if g.summarized != nil {
			value = g.summarized(samples)
		}
		measured, reached = stats.Within(value, samples), "**missed**"
		if g.limit == 0 { // a count has no interval
			measured = fmt.Sprint(value)
		}
		if g.bound == atLeast && value >= g.limit || g.bound == atMost && value <= g.limit {
			reached = "reached"
		}
	}
	return fmt.Sprintf("| %s | %s | %s %v | %s |", g.text, measured, g.bound, g.limit, reached)
}

// ratios divides the samples of the rounds that both sides have finished.
func ratios(a, b []float64) (all []float64) {
	for i := range min(len(a), len(b)) {
		all = append(all, a[i]/b[i])
	}
	return all
}
