package sim

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/test/testenv"
)

// cities is a cluster with the limits of production, round trips of 100 ms and 1 % loss, in which
// one member sends batches while another pays five times a second.
type cities struct {
	voters, kilobits   int // per second, of each uplink
	batches, kilobytes int // of each batch
	atomic             bool
	elections          juno.Term // at most
}

// TestProgressOnSlowLinks is the property of progress: while the links of a quorum deliver bytes,
// every admitted command commits, elections end, and traffic stops with the work.
func TestProgressOnSlowLinks(t *testing.T) {
	all := []cities{
		{voters: 4, kilobits: 3000, batches: 1, kilobytes: 640, atomic: true},
		{voters: 4, kilobits: 3000, batches: 1, kilobytes: 1020, atomic: true}, // nearly large
		{voters: 4, kilobits: 3000, batches: 1, kilobytes: 3200, atomic: true},
		{voters: 4, kilobits: 3000, batches: 8, kilobytes: 160},
		{voters: 7, kilobits: 20_000, batches: 1, kilobytes: 640, atomic: true},
		// These take longer than a first leader is given.
		{voters: 4, kilobits: 3000, batches: 1, kilobytes: 9000, atomic: true, elections: 2},
		{voters: 4, kilobits: 500, batches: 1, kilobytes: 400, atomic: true, elections: 4},
	}
	rng := rand.New(rand.NewPCG(1, 14))
	for range 12 {
		all = append(all, cities{
			voters: 4 + 3*rng.IntN(2), kilobits: 4000 << rng.IntN(4), batches: 1 + rng.IntN(5),
			kilobytes: 20 + rng.IntN(1500), atomic: rng.IntN(2) == 0,
		})
	}
	for i, c := range all[:testenv.Size(t, 1, len(all))] {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) { c.check(t, uint64(i+1)) })
	}
}

func (c cities) plan(seed uint64) Plan {
	return Plan{
		Seed: seed, Voters: c.voters, Clients: 1, Contracts: true, Limit: 400 * second,
		Limits: consensus.DefaultLimits(), CheckpointEvery: 1 << 40,
		Disk: Disk{SyncMin: 50, SyncMax: millisecond},
		Net: Net{
			DelayMin: 50 * millisecond, DelayMax: 50 * millisecond,
			bytesPerSecond: c.kilobits * 1000 / 8, uplinks: true, stallPermille: 10,
		},
	}
}

// startWithoutClients starts the nodes of a plan, and leaves all commands to the test.
func startWithoutClients(p Plan) *World {
	w := newEmptyWorld(p)
	w.book = newKeyBook(false)
	w.makeGenesis()
	w.oracle = newOracle(w, newTree(w.book.cluster))
	w.populate()
	w.adversary.reconnect()
	for _, n := range w.nodes {
		n.start()
	}
	w.sentAfter(second)
	return w
}

// admitEverywhere gives a request to every node, as a client does that gets no answer.
func (w *World) admitEverywhere(entries []juno.Entry) {
	for _, n := range w.nodes {
		n.admit(newRequest(entries...))
	}
}

func (w *World) poolsAreEmpty() bool {
	for _, n := range w.honest {
		if len(n.pool.known) > 0 {
			return false
		}
	}
	return true
}

// sentAfter lets time pass, and returns the bytes that have passed all links.
func (w *World) sentAfter(span Micros) (bytes int) {
	w.runUntil(w.now+span, func() bool { return false })
	for i := range w.links.bottlenecks {
		bytes += w.links.bottlenecks[i].bytes
	}
	return bytes
}

func failOnViolation(t *testing.T) {
	if caught := recover(); caught != nil {
		t.Fatal(caught)
	}
}

func (c cities) check(t *testing.T, seed uint64) {
	defer failOnViolation(t)
	w := startWithoutClients(c.plan(seed))
	bulk := &client{w: w, seal: secretKeyOf(holderClient, 0)}
	payer := &client{w: w, seal: secretKeyOf(holderClient+1, 0)}
	if c.atomic {
		bulk.op = &Operation{Verb: atomic}
	}
	for range c.batches {
		w.admitEverywhere(bulk.commands(c.kilobytes/10, 10_000))
	}
	for range 10 {
		w.admitEverywhere(payer.commands(1, 100))
		w.sentAfter(200 * millisecond)
	}
	w.await("commands do not commit", w.poolsAreEmpty)
	took, needed := w.now, c.batches*(c.kilobytes/10)*10_000
	if got, want := len(w.oracle.requests), int(bulk.next+payer.next); got < want {
		t.Errorf("%d commands are committed, want %d", got, want)
	}
	before := w.sentAfter(5*second + took) // a replaced leader still sends what it has queued
	if idle := (w.sentAfter(5*second) - before) / 5 / (c.voters * c.voters); idle > 500 {
		t.Errorf("%d bytes a second between two idle nodes", idle)
	}
	t.Logf("%s, term %s", took, w.nodes[0].seen.Term)
	for _, n := range w.nodes {
		if s := n.core.Status(); max(s.Term, s.RequestedTerm) > c.elections {
			t.Errorf("%s is in term %s, and asks for %s", n.id, s.Term, s.RequestedTerm)
		}
		if c.elections == 0 && n.entryBytes > needed*13/10 {
			t.Errorf("%s received %d bytes for %d, want at most 1.3 times", n.id, n.entryBytes,
				needed)
		}
	}
}

// Bytes that never make an append gain a leader no more than its notices would.
func TestALeaderThatTricklesIsReplaced(t *testing.T) {
	defer failOnViolation(t)
	for seed := uint64(1); ; seed++ {
		p := cities{voters: 4, kilobits: 3000}.plan(seed)
		p.Byzantine, p.Styles, p.Limit = 1, []style{styleTrickling}, 56*second
		if w := startWithoutClients(p); w.leader().party.byzantine {
			payer := &client{w: w, seal: secretKeyOf(holderClient, 0)}
			w.admitEverywhere(payer.commands(1, 100))
			w.await("the leader stays", func() bool { return w.honest[0].executed == 3 })
			return
		}
	}
}
