package client

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
	"juno/internal/query/nearby"
)

const (
	trip     = 100 * time.Millisecond
	nearNode = juno.NodeID(3)
)

// distant is a client beside nearNode, a round trip from the other nodes. It has paid 1.
type distant struct {
	*world
	c *Client
}

func withDistant(t *testing.T, test func(*testing.T, distant)) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		for _, id := range []juno.NodeID{1, 2, 4} {
			w.change(id, func(n *fakeNode) { n.delay = trip / 2 })
		}
		d := distant{w, w.open()}
		d.pay(d.c)
		test(t, d)
	})
}

func (d distant) pay(c *Client) {
	d.t.Helper()
	o, err := c.SubmitEach(d.t.Context(), adds(1), juno.Single, nil)
	if err != nil || o[0].Err != nil || o[0].Replayed {
		d.t.Fatalf("%+v, %v", o, err)
	}
}

// wantTrips returns a function that checks how many round trips have passed.
func wantTrips(t *testing.T, want int) func() {
	began := time.Now()
	return func() {
		t.Helper()
		if got := int(time.Since(began).Round(trip) / trip); got != want {
			t.Errorf("%d round trips, want %d", got, want)
		}
	}
}

func (d distant) read(t *testing.T, how Consistency, want int64, trips int) Proof {
	t.Helper()
	defer wantTrips(t, trips)()
	r, err := d.c.Query(t.Context(), juno.Query{Text: "SELECT 3"}, how)
	if err != nil {
		t.Fatal(err)
	}
	if got := sum(t, r, 3); got != want {
		t.Errorf("read %d, want %d", got, want)
	}
	return r.Proof()
}

func TestDistantPaymentAfterPause(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		for range 4 {
			<-time.After(numbersIdle + 3*trip)
			check := wantTrips(t, 1)
			d.pay(d.c)
			check()
		}
		<-time.After(numbersIdle)
		d.pay(d.open()) // under the number that the last hellos gave as free
		d.pay(d.c)
		d.read(t, Quorum, 7, 1)
	})
}

func TestDistantRowsComeFromNearestNode(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		for _, id := range []juno.NodeID{1, 2, 4} {
			d.change(id, func(n *fakeNode) {
				n.bends = func(q *rpc.Query) {
					if !q.EndOnly {
						t.Errorf("%s is asked for rows", id)
					}
				}
			})
		}
		d.c.demote(d.c.byDistance()[0])
		<-time.After(laggedFor + time.Second)
		d.read(t, Local, 1, 0)
		d.read(t, Quorum, 1, 1)
	})
}

func TestDistantReadOfBusyLedger(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		other := d.open()
		for i := range int64(3) {
			d.pay(other)
			d.read(t, Quorum, 2+i, 2)
		}
		d.change(nearNode, func(n *fakeNode) {
			if n.ran != 4 {
				t.Errorf("%d statements for 3 reads, want one in vain", n.ran)
			}
		})
		d.read(t, Quorum, 4, 2)
		d.read(t, Quorum, 4, 1)
		defer wantTrips(t, 1)()
		if head, err := d.c.Newest(t.Context()); err != nil || head.Index != 4 {
			t.Errorf("Newest: %v, %v", head, err)
		}
	})
}

func TestDistantReadWithFaultyNearestNode(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		d.change(nearNode, func(n *fakeNode) { n.liesSQL = true })
		if p := d.read(t, Quorum, 1, 5); slices.Contains(p.Nodes, nearNode) {
			t.Errorf("signed by %v", p.Nodes)
		}
	})
	withDistant(t, func(t *testing.T, d distant) {
		d.change(nearNode, func(n *fakeNode) { n.stuck = true })
		d.pay(d.open())
		d.read(t, Quorum, 2, 5)
		d.read(t, Quorum, 2, 2)
	})
}

func TestDistantTrial(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		trial := func(r query.Report, oneNode, want bool) {
			t.Helper()
			hint := &nearby.Hint{OneNode: oneNode}
			writes := query.Writes{Client: "alice", Steps: []query.Step{{Command: "add 1"}}}
			rows, err := d.c.Query(nearby.With(t.Context(), hint), writes.Ask(&r, 0), Quorum)
			if err != nil {
				t.Fatal(err)
			}
			if p := rows.Proof(); hint.Unverified.Load() != want || !hint.Distant.Load() ||
				(p.Head == juno.Head{}) != want || (len(p.Nodes) == 1) != want {
				t.Errorf("%+v, want unverified: %t", p, want)
			}
		}
		check := wantTrips(t, 0)
		trial(query.Report{}, true, true)
		check()
		trial(query.Report{}, false, false)
		trial(query.Report{Keys: true, Keep: true}, true, false)
		d.change(nearNode, func(n *fakeNode) { n.stuck = true })
		d.pay(d.c)
		trial(query.Report{}, true, false)
	})
}

// The fake nodes' receipts are invalid, so every node has to answer.
func TestDistantWitnessesAreAskedAtOnce(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		defer wantTrips(t, 1)()
		if r, _ := d.c.askEntry(t.Context(), 1); r != nil || len(d.c.Evidence()) != 4 {
			t.Errorf("receipt %v, evidence against %d nodes", r, len(d.c.Evidence()))
		}
	})
}

// The head decides whether an outcome is Replayed, so one node must not be able to advance it.
func TestHeadIsNoClaimOfOneNode(t *testing.T) {
	withDistant(t, func(_ *testing.T, d distant) {
		k, item := &command{request: 99}, &juno.AnswerItem{Request: 99, Index: 2}
		d.pay(d.open())
		d.c.mu.Lock()
		for voter, upto := range []juno.Index{2, 1000} {
			sheet := &juno.AnswerSheet{Upto: juno.Pos{Index: upto}}
			d.c.hear(d.c.members, k, voter, item, sheet, nil)
		}
		d.c.mu.Unlock()
		d.pay(d.c)
	})
}

// A Byzantine voter that reports a plausible index must not choose the head's hash or time.
func TestHeadHasNoHashOfOneNode(t *testing.T) {
	withDistant(t, func(t *testing.T, d distant) {
		c := d.c
		c.mu.Lock()
		defer c.mu.Unlock()
		at := func(index juno.Index, hash byte, time juno.Millis) juno.Head {
			return juno.Head{Pos: juno.Pos{Index: index, Hash: juno.Hash{hash}}, Time: time}
		}
		k, item := &command{request: 99}, &juno.AnswerItem{Request: 99, Index: 10, Time: 100}
		for voter, upto := range []juno.Head{at(10, 66, 0), at(11, 11, 0)} {
			c.hear(c.members, k, voter, item, &juno.AnswerSheet{Upto: upto.Pos}, nil)
		}
		if got, want := c.head, at(10, 0, 100); got != want {
			t.Errorf("after two answers: got %+v, want %+v", got, want)
		}
		for _, step := range []struct {
			reports [4]juno.Head
			want    juno.Head
		}{
			{
				[4]juno.Head{at(20, 20, 200), at(20, 20, 200), at(21, 66, 999), at(22, 22, 220)},
				at(21, 0, 220),
			},
			{
				[4]juno.Head{at(30, 30, 300), at(30, 30, 300), at(30, 66, 999), at(29, 29, 290)},
				at(30, 30, 300),
			},
		} {
			for i, l := range c.voters() {
				l.info, l.informed = &rpc.Info{Head: step.reports[i]}, time.Now()
			}
			if c.findNext(time.Time{}); c.head != step.want {
				t.Errorf("after the reports %v: got %+v, want %+v", step.reports, c.head, step.want)
			}
		}
	})
}
