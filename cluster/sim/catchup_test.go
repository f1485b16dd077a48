package sim

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/test/testenv"
)

// The log that a node has to fetch: client batches, each with its own commit certificate.
const (
	missedBatches = 64
	batchCommands = 4
)

// absence is what happens while a node is away, besides the entries that it misses.
type absence struct {
	name string
	end  func(w *World, away *node)
}

var absences = []absence{
	{"stopped", func(*World, *node) {}},
	{"another term", func(w *World, _ *node) {
		term := w.leader().seen.Term
		w.leader().core.Resign()
		w.await("no other leader", func() bool {
			return w.leader() != nil && w.leader().seen.Term > term
		})
	}},
	{"replaced", func(w *World, away *node) {
		w.loseDisk(away)
		away.crash(false)
		w.proposeEpoch()
		w.await("no other epoch", func() bool { return len(w.oracle.configs) > 1 })
	}},
}

// TestCatchUp lets a node fetch a log that is longer than the unproven entries that it may keep
// (Y2). Whatever the size of the entries, it must get there and receive each of them about once.
func TestCatchUp(t *testing.T) {
	testenv.Slow(t)
	for i, size := range []int{20, 300, 4 << 10, juno.CommandTextBytesMax} {
		for j, tenths := range []int{4, 25} {
			for k, a := range absences {
				if size == juno.CommandTextBytesMax && (j+k)%2 == 1 {
					continue // these runs take longest
				}
				name := fmt.Sprintf("%s/%d bytes/%d tenths of a batch", a.name, size, tenths)
				t.Run(name, func(t *testing.T) {
					plan := catchUpPlan(uint64(1+100*i+10*j+k), size, tenths)
					got, log, violation := catchUp(plan, size, a)
					if violation != nil {
						t.Fatal(violation)
					}
					t.Logf("received %.2f times the log", float64(got)/float64(log))
					if got < log || got > log*13/10 {
						t.Errorf("received %d bytes of entries for a log of %d, want 1 to 1.3 "+
							"times as many", got, log)
					}
				})
			}
		}
	}
}

// catchUpPlan returns a plan without faults in which a sync reply holds so many tenths of a client
// batch, and takes several heartbeats to come.
func catchUpPlan(seed uint64, size, tenths int) Plan {
	const entryOverhead = 80
	batch := batchCommands * (size + entryOverhead)
	limits := consensus.DefaultLimits()
	limits.SyncBytesMax = batch * tenths / 10
	limits.BatchBytesMax, limits.WindowBytesMax = batch, 8*batch
	limits.InFlightMax, limits.CacheEntriesMax = 1, 100
	return Plan{
		Seed: seed, Voters: 4, Limit: 120 * second, Limits: limits, CheckpointEvery: 1 << 40,
		Net:  Net{DelayMin: 20 * millisecond, DelayMax: 80 * millisecond},
		Disk: Disk{SyncMin: 50, SyncMax: millisecond},
	}
}

// catchUp returns the bytes of entries that a node received until it had executed the commands that
// it missed, and the bytes of these.
func catchUp(p Plan, size int, a absence) (received, missed int, violation *Violation) {
	defer func() {
		switch caught := recover().(type) {
		case nil:
		case *Violation:
			violation = caught
		default:
			panic(caught)
		}
	}()
	w := newWorld(p)
	for _, n := range w.nodes {
		n.start()
	}
	w.await("no first entry", func() bool { return w.executedByAll(1) })
	away := w.nodes[(int(w.leader().id)+2)%len(w.nodes)] // it does not lead the next term either
	away.crash(false)
	w.commitBatches(size)
	last := juno.Index(len(w.oracle.golden) - 1)
	for _, b := range w.oracle.golden[2:] {
		missed += juno.EntryBytes(&b.entry)
	}
	a.end(w, away)
	before := away.entryBytes
	away.start()
	w.await("it does not catch up", func() bool { return away.executed >= last })
	return away.entryBytes - before, missed, nil
}

// commitBatches commits client batches, one at a time, of commands with texts of a size.
func (w *World) commitBatches(size int) {
	const text = "ObserveAccount a"
	padded := text + strings.Repeat(" ", size-len(text))
	commands := make([]juno.Command, batchCommands)
	for i := range commands {
		commands[i] = juno.Command{Language: juno.DetectLanguage(text), Text: padded}
	}
	c := &client{w: w, seal: secretKeyOf(holderClient, 0)}
	for i := range missedBatches {
		entries := c.sign(juno.RequestID(1+i*batchCommands), commands)
		want := juno.Index(len(w.oracle.golden) - 1 + len(entries))
		w.requestFrom(w.leader().id, newRequest(entries...))
		w.await("a batch is not committed", func() bool { return w.executedByAll(want) })
	}
}

// await runs the cluster until done, and fails the run if that takes longer than the plan allows.
func (w *World) await(problem string, done func() bool) {
	if !w.runUntil(w.now+w.plan.Limit, done) {
		w.oracle.fail("live", "%s: %s", problem, w.stragglers())
	}
}

// executedByAll reports whether all nodes that run have executed an entry.
func (w *World) executedByAll(index juno.Index) bool {
	for _, n := range w.nodes {
		if n.up && n.executed < index {
			return false
		}
	}
	return true
}

// leader returns a running node that leads, or nil.
func (w *World) leader() *node {
	for _, n := range w.nodes {
		if n.up && n.seen.Role == consensus.Leader {
			return n
		}
	}
	return nil
}
