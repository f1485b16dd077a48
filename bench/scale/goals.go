package main

import (
	"fmt"
	"math"
	"slices"

	"juno/internal/bench/stats"
)

// Bytes per transfer without snapshots, measured with the workload of this program at a commit
// before column blocks.
const (
	releasedCommit    = "ddd072e"
	releasedBytes100k = 134
	releasedBytes1m   = 137
)

// formula computes a ratio from one sample of each series. A missing sample is NaN.
type formula func(sample func(series string) float64) float64

// goal is a limit for a ratio of the results of one part.
type goal struct {
	part, text string
	value      formula
	bound      string
	limit      float64
}

const (
	atMost  = "at most"
	atLeast = "at least"
	below   = "below"
)

var goals = slices.Concat(paymentGoals(), otherGoals)

// paymentGoals are the same at each size, except that TigerBeetle gains most from time-ordered ids
// with few accounts.
func paymentGoals() (all []goal) {
	for _, size := range paymentSizes {
		at := fmt.Sprintf(", %s accounts", stats.Figure(float64(size.accounts)))
		random, ordered := size.id+"-random", size.id+"-ordered"
		all = append(all, goal{
			"payments", "rate over TigerBeetle's with random ids" + at, overTigerBeetle(random),
			atLeast, 1.2,
		}, goal{
			"payments", "rate over TigerBeetle's with time-ordered ids" + at,
			overTigerBeetle(ordered), atLeast, size.orderedGoal,
		}, goal{
			"payments", "CPU with a random reference over none" + at,
			over(random+"/cpu", size.id+"-none/cpu"), atMost, 1.4,
		})
	}
	return append(all, goal{
		"payments", "time of `juno verify` over `--state=false`",
		over("verify/true", "verify/false"), atMost, 2,
	})
}

var otherGoals = []goal{
	{"writes", "CPU per transfer, 1M accounts over 1,000", over("1m/cpu", "1k/cpu"), atMost, 2.5},
	{
		"writes", "CPU per transfer at 1,000 accounts, over the baseline commit's",
		over("1k/cpu", baselineID+"/cpu"), atMost, 1,
	},
	{"writes", "rate over TigerBeetle's, 1,000 accounts", overTigerBeetle("1k"), atLeast, 1},
	{"writes", "rate over TigerBeetle's, 100,000 accounts", overTigerBeetle("100k"), atLeast, 0.7},
	{"writes", "rate over TigerBeetle's, 1M accounts", overTigerBeetle("1m"), atLeast, 0.5},
	{"queries", "GROUP BY, over SQLite's CPU time", overPeer("2", "sqlite"), atMost, 0.25},
	{"queries", "top ten, over SQLite's CPU time", overPeer("3", "sqlite"), atMost, 0.25},
	{"queries", "the worst full scan, over PostgreSQL's CPU time", worstScan, below, 1},
	{"queries", "full scans over DuckDB's CPU time, geometric mean", meanScan, atMost, 2},
	{
		"queries", "join with `commands`, over PostgreSQL's CPU time",
		overPeer("14a", "postgres"), atMost, 2,
	},
	{"queries", "the same with request numbers", overPeer("14b", "postgres"), atMost, 2},
	{
		"growth", "`sum(balance)` after 10M transfers, over a fresh ledger's CPU time",
		over("sum/grown/cpu", "sum/fresh/cpu"), atMost, 1.5,
	},
	{"growth", "anonymous memory at 20M transfers over 2M", longOverShort("memory"), atMost, 1.2},
	{"growth", "restart at 20M transfers over 2M", longOverShort("clean"), atMost, 2},
	{"growth", "the same after `kill -9`", longOverShort("crash"), atMost, 2},
	{
		"writes", "disk per transfer at 1,000 accounts, over the baseline commit's",
		over("1k/disk", baselineID+"/disk"), atMost, 1.25,
	},
	diskGoal("100k", "100,000", releasedBytes100k),
	diskGoal("1m", "1M", releasedBytes1m),
}

func over(a, b string) formula {
	return func(sample func(string) float64) float64 { return sample(a) / sample(b) }
}

func overTigerBeetle(id string) formula { return over(id+"/tigerbeetle", id+"/wall") }
func overPeer(id, peer string) formula  { return over(id+"/juno/cpu", id+"/"+peer+"/cpu") }
func longOverShort(what string) formula { return over("long/"+what, "short/"+what) }

func diskGoal(id, accounts string, released float64) goal {
	return goal{
		"writes",
		fmt.Sprintf("disk per transfer at %s accounts, over the %.0f bytes of %s", accounts,
			released, releasedCommit),
		func(sample func(string) float64) float64 { return sample(id+"/disk") / released },
		atMost, 1.25,
	}
}

func scanRatios(sample func(string) float64, peer string) (ratios []float64) {
	for _, q := range queries {
		if q.scan {
			ratios = append(ratios, overPeer(q.id, peer)(sample))
		}
	}
	return ratios
}

func worstScan(sample func(string) float64) float64 {
	return slices.Max(scanRatios(sample, "postgres"))
}

func meanScan(sample func(string) float64) float64 {
	return stats.GeometricMean(scanRatios(sample, "duckdb"))
}

// rounds evaluates a formula for every round that has all its samples.
func (r *results) rounds(f formula) (values []float64) {
	for round := 0; r != nil; round++ {
		value := f(func(name string) float64 {
			if round >= len(r.Series[name]) {
				return math.NaN()
			}
			return r.Series[name][round]
		})
		if math.IsNaN(value) {
			break
		}
		values = append(values, value)
	}
	return values
}

// overall evaluates a formula for all rounds together. Unlike a median, this counts work that
// happens in only one of them.
func (r *results) overall(f formula) float64 {
	return f(func(name string) float64 { return stats.Mean(r.Series[name]) })
}

func (g goal) holds(value float64) bool {
	switch g.bound {
	case atLeast:
		return value >= g.limit
	case below:
		return value < g.limit
	}
	return value <= g.limit
}

// row returns the cells of the table of goals.
func (g goal) row(r *results) []string {
	cells := []string{g.text, fmt.Sprint(g.bound, " ", g.limit)}
	values := r.rounds(g.value)
	if len(values) == 0 {
		return append(cells, stats.Missing, stats.Missing, "not measured")
	}
	overall := r.overall(g.value)
	reached := stats.Reached(g.holds(stats.Median(values)) && g.holds(overall))
	return append(cells, stats.Interval(values), stats.Figure(overall), reached)
}
