package cometbft

import (
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

func TestBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
		p := newProgress(1, c)
		queued := p.newStamp()
		<-time.After(time.Minute)
		for _, v := range c.Voters {
			p.hear(v.ID, heartbeat{executed: 5, echo: queued}, c)
		}
		for _, step := range []struct {
			name     string
			seconds  time.Duration
			executed []juno.Index // of the nodes that are heard
			want     bool
		}{
			{"a quorum only with old heartbeats", 0, []juno.Index{5, 5}, true},
			{"a start after missed entries", 1, []juno.Index{5, 9, 9}, true},
			{"caught up", 1, []juno.Index{9, 9, 9}, false},
			{"one false claim", 4, []juno.Index{9, 9, 9, 999}, false},
			{"a busy ledger", 1, []juno.Index{10, 11, 11, 11}, false},
			{"still busy", 1, []juno.Index{11, 12, 12, 12}, false},
			{"stuck", 4, []juno.Index{11, 20, 20, 20}, true},
			{"slowly catching up", 1, []juno.Index{13, 20, 20, 20}, true},
		} {
			<-time.After(step.seconds * time.Second)
			now := p.newStamp()
			for i, executed := range step.executed {
				p.hear(juno.NodeID(i+1), heartbeat{executed: executed, echo: now}, c)
			}
			if got := p.behind(); got != step.want {
				t.Errorf("%s: behind is %t", step.name, got)
			}
		}
	})
}

// A process that was paused, as by SIGSTOP, first gets the heartbeats that have waited for it. They
// must not make it seem up to date.
func TestBehindAfterAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
		p := newProgress(1, c)
		hear := func(echo stamp, executed ...juno.Index) {
			for i, index := range executed {
				p.hear(juno.NodeID(i+1), heartbeat{executed: index, echo: echo}, c)
			}
		}
		want := func(behind bool, when string) {
			t.Helper()
			if got := p.behind(); got != behind {
				t.Errorf("%s: behind is %t", when, got)
			}
		}
		paused := p.newStamp()
		hear(paused, 5, 5, 5, 5)
		want(false, "before the pause")
		<-time.After(12 * time.Second)
		want(true, "before the first heartbeat")
		hear(paused, 5, 5, 5, 5)
		want(true, "after the heartbeats that have waited")
		hear(p.newStamp(), 5, 9, 9, 9)
		want(true, "after new heartbeats")
		hear(p.newStamp(), 9, 9, 9, 9)
		want(false, "after catching up")
	})
}

func TestVotersAtOtherHeightsStallWrites(t *testing.T) {
	c := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
	for h, want := range map[[4]int64]bool{
		{50, 60, 60, 60}:  false,
		{50, 61, 61, 0}:   true,
		{0, 2, 2, 2}:      true,  // block sync
		{50, 50, 50, 900}: false, // one may lie
		{50, 50, 50, 0}:   false,
		{50, 50, 8, 0}:    true,
	} {
		got := apart(c, 1, map[juno.NodeID]int64{1: h[0], 2: h[1], 3: h[2], 4: h[3]})
		if (got != "") != want {
			t.Errorf("at heights %v: %q", h, got)
		}
	}
}
