package client

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/test/testenv"
)

func adds(n int) []string {
	texts := make([]string, n)
	for i := range texts {
		texts[i] = "add 1"
	}
	return texts
}

// wantSums wants outcomes of n times "add 1", in any order, each executed once.
func wantSums(t *testing.T, outcomes []juno.Outcome, err error, n int) {
	t.Helper()
	if err != nil || len(outcomes) != n {
		t.Fatalf("%d outcomes, %v", len(outcomes), err)
	}
	seen := make(map[string]bool)
	for i, o := range outcomes {
		if o.Err != nil {
			t.Fatalf("command %d, request %d: %v", i, o.Request, o.Err)
		}
		if seen[o.Result.Value] {
			t.Fatalf("command %d: sum %s for the second time", i, o.Result.Value)
		}
		seen[o.Result.Value] = true
	}
	if !seen[strconv.Itoa(n)] {
		t.Fatalf("nobody has added up to %d", n)
	}
}

func wantNoEvidence(t *testing.T, c *Client) {
	t.Helper()
	for _, e := range c.Evidence() {
		t.Errorf("evidence against an honest node: %s", e)
	}
}

func wantEvidence(t *testing.T, c *Client, node juno.NodeID, f Fault) {
	t.Helper()
	found := false
	for _, e := range c.Evidence() {
		if e.Node != node {
			t.Errorf("evidence against an honest node: %s", e)
		}
		found = found || e.Fault == f
	}
	if !found {
		t.Errorf("no evidence of %q against %s: %v", f, node, c.Evidence())
	}
}

func TestSubmit(t *testing.T) {
	testenv.Slow(t)
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		for _, n := range []int{1, 3, 1000, 6000} {
			if testing.Short() && n > 1000 {
				continue
			}
			t.Run(fmt.Sprintf("mode %d, %d", mode, n), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w := newWorld(t, 4)
					c := w.open()
					last := 0
					outcomes, err := c.SubmitEach(context.Background(), adds(n), mode,
						func(done, _ int) { last = done })
					wantSums(t, outcomes, err, n)
					if last != n {
						t.Errorf("the last progress was %d of %d", last, n)
					}
					for i, o := range outcomes {
						if o.Request != juno.RequestID(i+1) || o.Replayed {
							t.Fatalf(
								"command %d: request %d, replayed %v",
								i,
								o.Request,
								o.Replayed,
							)
						}
					}
					if c.Name() != "alice" || c.Head().Index != juno.Index(n) {
						t.Errorf("%q at %d", c.Name(), c.Head().Index)
					}
					wantNoEvidence(t, c)
				})
			})
		}
	}
}

// TestSubmitGoesOn: a call without a deadline waits as long as outcomes come, and no longer.
func TestSubmitGoesOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.each = 3 * time.Second
		c := w.open()
		n := int(2 * DefaultTimeout / w.each)
		outcomes, err := c.SubmitEach(context.Background(), adds(n), juno.Single, nil)
		wantSums(t, outcomes, err, n)
		for i := range juno.NodeID(4) {
			w.change(i+1, func(n *fakeNode) { n.dead = true })
		}
		began := time.Now()
		outcomes, err = c.SubmitEach(context.Background(), adds(2), juno.Single, nil)
		took := time.Since(began)
		if err != nil || !errors.Is(outcomes[1].Err, juno.ErrUnknown) ||
			!errors.Is(outcomes[1].Err, context.DeadlineExceeded) || took > 2*DefaultTimeout {
			t.Errorf("nobody answers: %+v, %v after %s", outcomes, err, took)
		}
	})
}

// TestSubmitCancelled sends nothing where the caller does not wait any more.
func TestSubmitCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		outcomes, err := c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
		wantSums(t, outcomes, err, 1)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
			outcomes, err := c.SubmitEach(ctx, adds(3), mode, nil)
			if err != nil {
				t.Fatal(err)
			}
			for _, o := range outcomes {
				if !errors.Is(o.Err, context.Canceled) || errors.Is(o.Err, juno.ErrUnknown) {
					t.Errorf("mode %d: %v, want one that says that nothing was sent", mode, o.Err)
				}
			}
		}
		<-time.After(time.Minute)
		synctest.Wait()
		w.mu.Lock()
		defer w.mu.Unlock()
		if n := len(w.entries); n != 1 {
			t.Errorf("the log has %d entries, want 1", n)
		}
	})
}

// TestRefusalsOfTheFewAreNotFinal has a node that lags, and does not know a key yet, and a liar who
// says the same: together they are more than may lie, and the command is executed all the same.
// What a quorum refuses is refused.
func TestRefusalsOfTheFewAreNotFinal(t *testing.T) {
	for _, behind := range []juno.NodeID{2, 3} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 4)
			w.commit = 2 * time.Second // a busy leader
			for id := range behind {
				w.change(4-id, func(n *fakeNode) { n.behind = true })
			}
			c := w.open()
			outcomes, err := c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
			if behind == 2 {
				wantSums(t, outcomes, err, 1)
			} else if err != nil || !errors.Is(outcomes[0].Err, juno.ErrRefused) {
				t.Errorf("three of four refuse: %+v, %v", outcomes, err)
			}
		})
	}
}

// TestSubmitFaults runs thousands of pipelined commands while something is wrong with one node.
func TestSubmitFaults(t *testing.T) {
	testenv.Long(t)
	never := func(*world) {}
	for _, f := range []struct {
		name   string
		before func(*world)
		during func(*world)
		fault  Fault // of node3
	}{
		{"slow leader", func(w *world) {
			w.change(1, func(n *fakeNode) { n.delay = 3 * time.Second })
		}, never, ""},
		{"dead leader", func(w *world) {
			w.change(1, func(n *fakeNode) { n.dead = true })
		}, func(w *world) { w.elect(2) }, ""},
		{"leader dies in the middle", never, func(w *world) {
			w.change(1, func(n *fakeNode) { n.dead = true })
			w.elect(2)
		}, ""},
		{"leader changes in the middle", never, func(w *world) { w.elect(4) }, ""},
		{
			"nobody leads for a while", func(w *world) { w.mu.Lock(); w.leader = 0; w.mu.Unlock() },
			func(w *world) { w.elect(2) }, "",
		},
		{"busy", func(w *world) {
			w.change(1, func(n *fakeNode) { n.busy = 700 })
		}, never, ""},
		{"wrong result", func(w *world) {
			w.change(3, func(n *fakeNode) {
				n.lie = func(_ *juno.Entry, r *juno.Result) { r.Value = "7" }
			})
		}, never, contradiction},
		{"wrong index", func(w *world) {
			w.change(3, func(n *fakeNode) {
				n.lie = func(e *juno.Entry, _ *juno.Result) { e.Index++ }
			})
		}, never, contradiction},
		{"wrong index, and first", func(w *world) {
			w.change(3, func(n *fakeNode) {
				n.delay = 0
				n.lie = func(e *juno.Entry, _ *juno.Result) { e.Index++ }
			})
		}, never, contradiction},
	} {
		for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
			t.Run(fmt.Sprintf("%s, mode %d", f.name, mode), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w := newWorld(t, 4)
					f.before(w)
					c := w.open()
					const n = 1200
					time.AfterFunc(n*commandTime/2, func() { f.during(w) })
					outcomes, err := c.SubmitEach(context.Background(), adds(n), mode, nil)
					wantSums(t, outcomes, err, n)
					synctest.Wait()
					if f.fault == "" {
						wantNoEvidence(t, c)
					} else {
						wantEvidence(t, c, 3, f.fault)
					}
				})
			})
		}
	}
}

// TestQueue fills the queue of a leader that is busy and correct. Nobody else is asked: every copy
// would make the cluster busier.
func TestQueue(t *testing.T) {
	testenv.Long(t)
	if raceEnabled {
		t.Skip("other tests go the same ways with fewer commands")
	}
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.each = 250 * time.Microsecond // so that a whole window takes a second
		c := w.open()
		outcomes, err := c.SubmitEach(context.Background(), adds(12000), juno.Single, nil)
		wantSums(t, outcomes, err, 12000)
		w.wantAsked(0, 0, 2, 3, 4)
		w.wantAsked(12000, 12000, 1)
	})
}

// TestSilentLeader has a whole window at a leader that is correct and says nothing for longer than
// anybody is patient. Others are asked for a few of the commands only, and all have their outcome.
func TestSilentLeader(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.commit = hedgeMax + 700*time.Millisecond
		c := w.open()
		outcomes, err := c.SubmitEach(context.Background(), adds(4000), juno.Single, nil)
		wantSums(t, outcomes, err, 4000)
		w.wantAsked(1, 2*askedMax, 2, 3, 4)
	})
}

// TestNewLeader lets a leader die with a whole window: what it had goes to the next one, and not
// to everybody.
func TestNewLeader(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(1, func(n *fakeNode) { n.drops = 1 })
		c := w.open()
		time.AfterFunc(time.Second, func() {
			w.change(1, func(n *fakeNode) { n.dead = true })
			w.elect(2)
		})
		begin := time.Now()
		outcomes, err := c.SubmitEach(context.Background(), adds(4000), juno.Single, nil)
		wantSums(t, outcomes, err, 4000)
		if took := time.Since(begin); took > 5*time.Second {
			t.Errorf("it took %s", took)
		}
		w.wantAsked(0, 3*askedMax, 3, 4)
	})
}

// TestDrip has a leader that drops all that it is sent, and serves what its followers know of just
// before they complain. They have to know of everything in time.
func TestDrip(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(1, func(n *fakeNode) { n.drops = 1 })
		w.commit = 4800 * time.Millisecond
		c := w.open()
		outcomes, err := c.SubmitEach(context.Background(), adds(4000), juno.Single, nil)
		wantSums(t, outcomes, err, 4000)
	})
}

// TestLeaderOutOfReach has a leader that this client cannot reach, and others can.
func TestLeaderOutOfReach(t *testing.T) {
	testenv.Long(t)
	if raceEnabled {
		t.Skip("other tests go the same ways with fewer commands")
	}
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(1, func(n *fakeNode) { n.drops = 1 })
		w.commit = 700 * time.Millisecond
		c := w.open()
		begin := time.Now()
		outcomes, err := c.SubmitEach(context.Background(), adds(12000), juno.Single, nil)
		wantSums(t, outcomes, err, 12000)
		if took := time.Since(begin); took > 25*time.Second {
			t.Errorf("it took %s", took)
		}
	})
}

// TestBusyLiar has a follower that calls itself busy whatever it is asked, and a slow leader: the
// others are not asked for more because of that.
func TestBusyLiar(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(3, func(n *fakeNode) { n.busy = 1 << 30 })
		w.commit = hedgeMax + 700*time.Millisecond
		c := w.open()
		outcomes, err := c.SubmitEach(context.Background(), adds(4000), juno.Single, nil)
		wantSums(t, outcomes, err, 4000)
		w.wantAsked(0, 16*askedMax, 4)
	})
}

// TestCensor lets the leader drop every third command and answer the others: those are not queued
// behind anything, and everybody is asked for them soon.
func TestCensor(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(1, func(n *fakeNode) { n.drops = 3 })
		c := w.open()
		begin := time.Now()
		outcomes, err := c.SubmitEach(context.Background(), adds(1200), juno.Single, nil)
		if took := time.Since(begin); took > 2*latencyFirst+time.Second {
			t.Errorf("it took %s", took)
		}
		wantSums(t, outcomes, err, 1200)
	})
}

// TestAgain submits under numbers that were used for the same: the leader says so, and then all are
// asked at once, not when its timeout ends.
func TestAgain(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		for _, replayed := range []bool{false, true} {
			begin := time.Now()
			outcomes, err := c.SubmitEachAt(context.Background(), 1, adds(300), juno.Single, nil)
			wantSums(t, outcomes, err, 300)
			if took := time.Since(begin); took > hedgeMin/2 || outcomes[0].Replayed != replayed {
				t.Errorf("it took %s, replayed %v", took, outcomes[0].Replayed)
			}
		}
	})
}

// TestOneVoice lets node3 answer in the name of node4 as well, which is dead: two voices are not
// two nodes.
func TestOneVoice(t *testing.T) {
	for name, signs := range map[string]juno.NodeID{"its own key": 3, "no known key": 77} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, 4)
				for _, id := range []juno.NodeID{1, 2, 3} {
					w.change(id, func(n *fakeNode) { n.dead = id == 2 })
				}
				// At node4's place sits one that answers as node4, and signs otherwise.
				four := w.node(4)
				four.server.Close()
				four.server = rpcServer(w, four, 4, nodeKey(signs))
				w.change(3, func(n *fakeNode) {
					n.lie = func(_ *juno.Entry, r *juno.Result) { r.Value = "7" }
				})
				w.change(4, func(n *fakeNode) {
					n.lie = func(_ *juno.Entry, r *juno.Result) { r.Value = "7" }
				})
				c := w.open()
				ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
				defer cancel()
				outcomes, err := c.SubmitEachAt(ctx, 1, adds(1), juno.Single, nil)
				if err != nil || !errors.Is(outcomes[0].Err, juno.ErrUnknown) {
					t.Errorf("believed %+v, %v", outcomes, err)
				}
				wantEvidence(t, c, 4, badSignature)
			})
		})
	}
}

// TestUnknown loses an outcome, asks for it, and sends it again.
func TestUnknown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		ctx := context.Background()
		first, err := c.SubmitEach(ctx, adds(2), juno.Single, nil)
		wantSums(t, first, err, 2)

		w.mu.Lock()
		w.commit = time.Minute
		w.mu.Unlock()
		short, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		lost, err := c.SubmitEach(short, adds(1), juno.Single, nil)
		if err != nil || !errors.Is(lost[0].Err, juno.ErrUnknown) || lost[0].Request != 3 {
			t.Fatalf("%+v, %v", lost, err)
		}
		asked, err := c.Ask(ctx, 1, 3)
		if err != nil || asked[0].Err != nil || asked[0].Result.Value != "1" ||
			!errors.Is(asked[1].Err, juno.ErrMissing) {
			t.Errorf("%+v, %v", asked, err)
		}
		<-time.After(2 * time.Minute) // now it is there
		w.mu.Lock()
		w.commit = time.Millisecond
		w.mu.Unlock()
		if asked, err = c.Ask(ctx, 3); err != nil || asked[0].Result.Value != "3" {
			t.Errorf("%+v, %v", asked, err)
		}
		again, err := c.SubmitEachAt(ctx, 3, adds(1), juno.Batch, nil)
		if err != nil || again[0].Err != nil || again[0].Result.Value != "3" || !again[0].Replayed {
			t.Errorf("%+v, %v", again, err)
		}
		other, err := c.SubmitEachAt(ctx, 3, []string{"add 2"}, juno.Single, nil)
		if err != nil || !errors.Is(other[0].Err, juno.ErrReused) {
			t.Errorf("%+v, %v", other, err)
		}
		wantNoEvidence(t, c)
	})
}

// TestAskOfBusyNodes asks nodes that need ten seconds for the answers. To ask them again meanwhile
// would make them begin again, and leave them with work that nobody waits for.
func TestAskOfBusyNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const n = 2000
		w := newWorld(t, 4)
		c := w.open()
		outcomes, err := c.SubmitEach(t.Context(), adds(n), juno.Batch, nil)
		wantSums(t, outcomes, err, n)
		all := make([]juno.RequestID, n)
		for i := range all {
			all[i] = outcomes[i].Request
		}
		for _, v := range w.config.Voters {
			w.change(v.ID, func(n *fakeNode) { n.slow = 5 * time.Millisecond })
		}
		asked, err := c.Ask(t.Context(), all...)
		wantSums(t, asked, err, n)
		<-time.After(time.Minute)
		for _, v := range w.config.Voters {
			w.change(v.ID, func(f *fakeNode) {
				if f.looked > n {
					t.Errorf("%s has looked up %d requests, was asked for %d", v.ID, f.looked, n)
				}
			})
		}
	})
}

// TestNext wants a client that begins anew to use no number twice, whatever one node says, and
// not to begin without a quorum.
func TestNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		outcomes, err := c.SubmitEach(context.Background(), adds(7), juno.Batch, nil)
		wantSums(t, outcomes, err, 7)
		c.Close()
		w.change(2, func(n *fakeNode) { n.dead = true })
		again := w.open()
		if next, err := again.Next(context.Background()); next != 8 || err != nil {
			t.Errorf("begins at %d, %v", next, err)
		}
		again.Close()
		w.change(3, func(n *fakeNode) { n.dead = true })
		alone := w.open()
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_, err = alone.SubmitEach(ctx, adds(1), juno.Single, nil)
		if !errors.Is(err, ErrNoQuorum) {
			t.Errorf("two voters of four are enough: %v", err)
		}
	})
}
