package cluster

import (
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster/consensus"
)

// TestStall shows a node one observation a second, after a healthy start at entry 10.
func TestStall(t *testing.T) {
	at := func(accepted, committed, base, applied juno.Index) observation {
		return observation{core: &consensus.Status{
			Accepted: &juno.Pos{Index: accepted}, Committed: juno.Pos{Index: committed},
			Base: juno.Pos{Index: base},
		}, applied: applied, quorum: true}
	}
	for _, c := range []struct {
		name string
		step func(i juno.Index) observation // nil: the loop hangs
		want string
	}{
		{"idle", func(juno.Index) observation { return at(10, 10, 0, 10) }, ""},
		{"overloaded", func(i juno.Index) observation {
			o := at(900+i, 100+i, 0, 10+i)
			o.overdue, o.quorum = true, false
			return o
		}, ""},
		{"idle without a quorum", func(juno.Index) observation {
			o := at(10, 10, 0, 10)
			o.quorum = false
			return o
		}, "no quorum has committed"},
		{"an entry does not commit", func(juno.Index) observation {
			return at(11, 10, 0, 10)
		}, "no quorum has committed"},
		{"elections commit only their own entries", func(i juno.Index) observation {
			o := at(10+i, 10+i, 9+i, 10+i)
			o.overdue = true
			return o
		}, "no quorum has committed"},
		{"the applier hangs", func(i juno.Index) observation {
			return at(20+i, 20+i, 0, 10)
		}, "has been executed"},
		{"a large batch is being sent", func(juno.Index) observation {
			o := at(100_000, 10, 0, 10)
			o.core.Excused = true
			return o
		}, ""},
		{"proposals wait for the execution of a batch", func(juno.Index) observation {
			o := at(100_000, 100_000, 0, 10)
			o.batch, o.overdue = true, true
			return o
		}, ""},
		{"the quorum is lost during a batch", func(juno.Index) observation {
			o := at(10, 10, 0, 5)
			o.batch, o.quorum = true, false
			return o
		}, "no quorum has committed"},
		{"the loop hangs", nil, "no quorum has committed"},
	} {
		start := time.Unix(1, 0)
		var p progress
		p.observe(start, at(10, 10, 0, 10))
		for i := range juno.Index(stallAfter / time.Second) {
			if c.step != nil {
				p.observe(start.Add(time.Duration(i+1)*time.Second), c.step(i+1))
			}
		}
		if got := p.stall(start.Add(stallAfter), stallAfter); got != "" {
			t.Errorf("%s: at the limit: %s", c.name, got)
		}
		late := start.Add(stallAfter + 1)
		got := p.stall(late, 0)
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
		if got := p.stall(late, stallAfter+1); !strings.Contains(got, "write to the log") {
			t.Errorf("%s, with a blocked disk: got %q", c.name, got)
		}
	}
}

// TestWhoCountsForTheQuorum: node 1 of 4 hears node 2, and node 3 as each case has it.
func TestWhoCountsForTheQuorum(t *testing.T) {
	config := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
	end := &juno.Pos{Index: 10}
	good := juno.Vote{Term: 5, Accepted: end}
	behind := juno.Vote{Term: 5, Accepted: &juno.Pos{Index: 9}}
	for _, c := range []struct {
		name               string
		role               consensus.Role
		votes              []juno.Vote
		age                uint64
		reachable, current bool
	}{
		{"all vote", consensus.Follower, []juno.Vote{good}, reachTicks, true, true},
		{"silence", consensus.Follower, []juno.Vote{good}, reachTicks + 1, false, false},
		{"the node does not vote", consensus.Observer, []juno.Vote{good}, 0, false, false},
		{"an election", consensus.Follower, []juno.Vote{{Term: 5}}, 0, true, false},
		{"another term", consensus.Follower, []juno.Vote{{Term: 4, Accepted: end}}, 0, true, false},
		{"a short log", consensus.Follower, []juno.Vote{behind}, 0, true, false},
		{"a replayed vote", consensus.Follower, []juno.Vote{good, behind}, 0, true, true},
	} {
		var p peers
		hear := func(id juno.NodeID, v juno.Vote) {
			v.Node = id
			p.voted(&consensus.Vote{SignedVote: juno.SignedVote{Vote: v}}, 0)
		}
		hear(2, good)
		for _, v := range c.votes {
			hear(3, v)
		}
		s := &Status{Status: consensus.Status{
			ID: 1, Role: c.role, Term: 5, Accepted: end, Committed: *end, Config: config,
		}}
		reachable, current := p.reachable(s, c.age), p.current(s, c.age)
		if reachable != c.reachable || current != c.current {
			t.Errorf("%s: reachable %t, current %t", c.name, reachable, current)
		}
	}
}

// TestOverdue: a change of administrators that no leader accepts is no sign of a stall.
func TestOverdue(t *testing.T) {
	tick := uint64(0)
	p := newPool(func() uint64 { return tick })
	tick = 10 * overdueTicks
	p.add(testProposal(2))
	if tick += overdueTicks - 1; p.overdue() {
		t.Error("overdue before a client has waited long enough")
	}
	if tick++; !p.overdue() {
		t.Error("a client's proposal is not overdue")
	}
}

// TestALargeBatchIsNoStall: but a machine that hangs in one is.
func TestALargeBatchIsNoStall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const commands = 5000
		h, _ := gatedHouse(t)
		if _, err := h.n.Submit(h.batchOf(true, commands, "x")); err != nil {
			t.Fatal(err)
		}
		<-time.After(stallAfter + commands*batchCommandTime - time.Second)
		if s := h.n.Status(); s.Stalled != "" || s.Committed.Index < commands {
			t.Errorf("committed up to %d, stalled: %q", s.Committed.Index, s.Stalled)
		}
		<-time.After(2 * time.Second)
		if got := h.n.Status().Stalled; !strings.Contains(got, "has been executed") {
			t.Errorf("after the time of the batch: stalled: %q", got)
		}
	})
}

// A node that was frozen remembers peers that seem recent, and must not trust them at once.
func TestPause(t *testing.T) {
	var p progress
	now := time.Unix(1_800_000_000, 0)
	run := func(d time.Duration) {
		for end := now.Add(d); now.Before(end); now = now.Add(100 * time.Millisecond) {
			p.observe(now, observation{core: &consensus.Status{}, quorum: true})
		}
	}
	want := func(paused bool, when string) {
		t.Helper()
		if p.paused(now) != paused {
			t.Errorf("%s: paused is not %v", when, paused)
		}
	}
	run(time.Second)
	want(false, "after the start")
	now = now.Add(2 * time.Second)
	run(time.Second)
	want(false, "after a short delay")
	now = now.Add(12 * time.Second)
	want(true, "before the loop runs again")
	run(4 * time.Second)
	want(true, "before a lag would show")
	run(4 * time.Second)
	want(false, "afterwards")
}

// A published Status shares the list of alarms, so a further alarm must leave that list alone.
func TestAlarmsLeavePublishedListsAlone(t *testing.T) {
	var a alarms
	for i := range alarmsMax {
		a.add(1, strconv.Itoa(i))
	}
	published := a.all
	a.add(2, "one more")
	if published[0].Text != "0" || a.all[0].Text != "1" || len(a.all) != alarmsMax {
		t.Errorf("the first alarm was %v, and is %v", published[0], a.all[0])
	}
}
