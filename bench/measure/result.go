// Package measure is what Juno's benchmark shares with the benchmarks of other systems, its peers:
// the workload, the closed loop that drives it, and the form of a result. Read loop.go first.
//
// # Workload
//
// There are Accounts accounts, each opened with Opening units. Client c draws pairs of accounts
// from a Pairs with seed c+1, and each transfer moves one unit: it reads and writes both balances
// and writes one record of the transfer, and it is durable before it is acknowledged. A client
// sends its next transfer when the last one is acknowledged (a closed loop).
//
// # Results
//
// A program prints one JSON array of Result on standard output. The name of a result is
// "system/measure".
//
// # What it does not do
//
// A closed loop hides the queueing that an open system would see. Its latencies are comparable
// between systems that ran the same loop, but promise nothing about a service.
package measure

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// Result is one measure of one system, as package juno/internal/bench/stats reads it.
type Result struct {
	Name    string    `json:"name"`             // "system/measure"
	Unit    string    `json:"unit"`             // of a sample, such as "transfers/s"
	Clients int       `json:"clients"`          // concurrent clients; 0 where that means nothing
	Nodes   int       `json:"nodes,omitempty"`  // of a cluster; 0: no cluster
	Samples []float64 `json:"samples"`          // one number for each run, in order
	P50     float64   `json:"p50_us"`           // latency of one operation, µs; 0 = not measured
	P99     float64   `json:"p99_us"`           // latency of one operation, µs; 0 = not measured
	CPU     float64   `json:"cpu_us,omitempty"` // of all cores, for one unit, µs; 0 = not measured
	// Uses has the resources that the nodes of a cluster have used for one unit, by name.
	Uses map[string]float64 `json:"uses,omitempty"`
	// Note has the conditions that a reader needs to interpret the result.
	Note string `json:"note"`
	// Failure says why there are no samples.
	Failure string `json:"failure,omitempty"`
}

// Write prints the results as one JSON array, one result to a line.
func Write(w io.Writer, results []Result) error {
	var b strings.Builder
	b.WriteString("[")
	for i, r := range results {
		line, err := json.Marshal(r)
		if err != nil {
			return fmt.Errorf("measure: encode %s: %w", r.Name, err)
		}
		if i > 0 {
			b.WriteString(",")
		}
		b.WriteString("\n")
		b.Write(line)
	}
	b.WriteString("\n]\n")
	_, err := io.WriteString(w, b.String())
	return err
}

// Percentile returns the smallest latency that at least the given share of all latencies do not
// exceed, in microseconds; 0 without latencies. It sorts its argument.
func Percentile(latencies []time.Duration, share float64) float64 {
	if len(latencies) == 0 {
		return 0
	}
	slices.Sort(latencies)
	at := min(int(share*float64(len(latencies))), len(latencies)-1)
	return float64(latencies[at].Nanoseconds()) / 1e3
}
