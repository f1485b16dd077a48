package node

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestSameRequestThroughEveryNode is a client that asks all nodes for the same at once, as one does
// that has lost patience: every node gives the same answer, and nothing is executed twice.
func TestSameRequestThroughEveryNode(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testSameRequestThroughEveryNode)
}

func testSameRequestThroughEveryNode(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	key, err := w.Nodes[0].dir.ClientKey("client1")
	if err != nil {
		t.Fatal(err)
	}
	const requests = 20
	for request := juno.RequestID(1); request <= requests; request++ {
		c := juno.Command{Request: request, Text: "transfer(a->b, 1%1)"}
		c.Sign(key, w.Nodes[0].cluster)
		at := make([]juno.Index, len(w.Nodes))
		var wg sync.WaitGroup
		for i, l := range w.Nodes {
			wg.Go(func() {
				p, err := cluster.NewProposal(juno.EntryCommand, c.Payload())
				if err != nil {
					t.Error(err)
					return
				}
				ticket, err := l.node.Submit(p)
				if err != nil {
					t.Error(err)
					return
				}
				outcomes, err := ticket.Wait(w.context())
				if err != nil {
					t.Error(err)
					return
				}
				at[i] = outcomes[0].Index
			})
		}
		wg.Wait()
		for i := range at {
			if at[i] != at[0] {
				t.Fatalf("request %d: places %v, want the same everywhere", request, at)
			}
		}
	}
	w.Settle()
	commands := query(t, w.Nodes[0], "SELECT count(*) FROM log WHERE kind = 'command'")
	if want := fmt.Sprintln(requests); commands != want {
		t.Errorf("%s entries for %s requests", commands, want)
	}
}

// TestRequestReusedThroughAnotherNode gives one number to two commands, at two nodes at once: one
// of them is refused, and nobody complains about the leader for ever.
func TestRequestReusedThroughAnotherNode(t *testing.T) {
	testcluster.Run(t, testRequestReusedThroughAnotherNode)
}

func testRequestReusedThroughAnotherNode(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	key, err := w.Nodes[0].dir.ClientKey("client1")
	if err != nil {
		t.Fatal(err)
	}
	lost := 0
	var mu sync.Mutex
	var wg sync.WaitGroup
	for i, text := range []string{"transfer(a->b, 1%1)", "transfer(a->c, 1%1)"} {
		wg.Go(func() {
			c := juno.Command{Request: 7, Text: text}
			c.Sign(key, w.Nodes[0].cluster)
			p, err := cluster.NewProposal(juno.EntryCommand, c.Payload())
			if err != nil {
				t.Error(err)
				return
			}
			ticket, err := w.Nodes[i+1].node.Submit(p)
			if err == nil {
				_, err = ticket.Wait(w.context())
			}
			mu.Lock()
			defer mu.Unlock()
			if errors.Is(err, juno.ErrReused) {
				lost++
			} else if err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if lost != 1 {
		t.Errorf("%d of two were refused, want one", lost)
	}
	w.Settle()
}

// TestAllRestart stops every node, and opens them again.
func TestAllRestart(t *testing.T) { testcluster.Run(t, testAllRestart) }

func testAllRestart(t *testing.T) {
	w := newTown(t, 4, datadir.Options{CheckpointEvery: 50})
	w.submit(1, 200, juno.Single)
	w.Settle()
	for round := range 2 {
		for id := juno.NodeID(1); id <= 4; id++ {
			w.Stop(id)
		}
		for id := juno.NodeID(1); id <= 4; id++ {
			w.Start(id)
		}
		w.submit(juno.NodeID(round+1), 50, juno.Batch)
		w.Settle()
	}
}

// TestNodesShowTheirStates asks one node in SQL for the states of the others.
func TestNodesShowTheirStates(t *testing.T) { testcluster.Run(t, testNodesShowTheirStates) }

func testNodesShowTheirStates(t *testing.T) {
	w := newTown(t, 4, datadir.Options{CheckpointEvery: 50})
	w.submit(1, 120, juno.Single)
	w.await(2, "three others with a state", func(s *cluster.Status) bool {
		return len(s.Peers) == 3 && !slices.ContainsFunc(s.Peers, func(p cluster.PeerStatus) bool {
			return p.StateAt != 100
		})
	})
	rows, err := w.Nodes[1].Query(t.Context(), juno.Query{
		Text: "SELECT count(state_hash), count(DISTINCT state_hash) FROM nodes " +
			"WHERE state_index = 100 AND node <> 'node2'",
	})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok || row[0].Integer != 3 || row[1].Integer != 1 {
		t.Errorf("states of the others: %v (%v), want three, all equal", row, rows.Err())
	}
}

// TestStateThatDiffersIsQuarantined corrupts what one node computes: it must leave, write down
// why, and the others must go on.
func TestStateThatDiffersIsQuarantined(t *testing.T) {
	testcluster.Run(t, testStateThatDiffersIsQuarantined)
}

func testStateThatDiffersIsQuarantined(t *testing.T) {
	const id = 4
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.tune = func(node juno.NodeID, o *Options) {
		if node == id {
			o.spoil = func(h *juno.Hash) { h[0] ^= 1 }
		}
	}
	w.build(4, datadir.Options{CheckpointEvery: 50})
	w.submit(1, 100, juno.Single)
	testcluster.Await(t, "a rebuild in vain", w.Nodes[id-1].check.incurable.Load)
	w.submit(1, 100, juno.Single)
	w.await(id, "quarantine", func(s *cluster.Status) bool {
		return s.Role == consensus.Quarantined && s.Quarantine != ""
	})
	w.submit(2, 50, juno.Single)
	w.Stop(id)
	reports, err := filepath.Glob(filepath.Join(w.Paths[id-1], quarantineName, "*",
		"report.txt"))
	if err != nil || len(reports) == 0 {
		t.Errorf("reports %v, %v, want some", reports, err)
	}
	w.Settle()
}
