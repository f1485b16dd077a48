package bench

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"
)

// usage maps the names below to the amounts of resources that were used. A resource that the system
// does not report is left out.
type usage map[string]float64

// Names of what is used. Processor time is in µs.
const (
	nodesCPU       = "cpu of nodes"
	clientCPU      = "cpu of client"
	switches       = "switches of nodes" // context switches of threads that wait
	systemCalls    = "system calls of nodes"
	syncs          = "syncs"
	messages       = "messages"
	syncReplies    = "sync replies"
	signaturesMade = "signatures made"
	signaturesSeen = "signatures checked"
)

// statusWithin limits how long nodes may take to report their counters.
const statusWithin = 10 * time.Second

// usage returns what the nodes and this process, their client, have used so far.
func (c *processes) usage(ctx context.Context) (usage, error) {
	u := make(usage)
	within, cancel := context.WithTimeout(ctx, statusWithin)
	defer cancel()
	for _, s := range c.clients[0].Status(within) {
		if s.Err != nil {
			return nil, fmt.Errorf("status of %s: %w", s.Node.ID, s.Err)
		}
		w := &s.Report.Work
		u[syncs] += float64(w.Syncs)
		u[messages] += float64(w.Messages)
		u[syncReplies] += float64(w.SyncReplies)
		u[signaturesMade] += float64(w.Signed)
		u[signaturesSeen] += float64(w.Verified)
	}
	for _, n := range c.nodes {
		pid := n.Pid()
		if used, err := processTime(pid); err == nil {
			u[nodesCPU] += float64(used.Microseconds())
		}
		if waits, err := waitsOf(pid); err == nil {
			u[switches] += waits
		}
		if n.calls == nil {
			n.calls = countCalls(pid)
		}
		if calls, ok := n.calls.read(); ok {
			u[systemCalls] += calls
		}
	}
	u[clientCPU] = float64(cpuTime().Microseconds())
	return u, nil
}

// since adds to sum what was used between two readings.
func (u usage) since(before, sum usage) {
	for name, value := range u {
		sum[name] += value - before[name]
	}
}

// of returns the usage per unit, for the given number of units.
func (u usage) of(units float64) usage {
	each := make(usage, len(u))
	for name, value := range u {
		each[name] = value / units
	}
	return each
}

// names returns the names in u, in their order.
func (u usage) names() []string { return slices.Sorted(maps.Keys(u)) }
