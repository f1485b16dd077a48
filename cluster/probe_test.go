package cluster

import (
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// statusAmongFour returns the status of node 1, which has committed up to an index.
func statusAmongFour(committed juno.Index) *Status {
	s := &Status{Reachable: true}
	s.ID, s.Role, s.Committed.Index = 1, consensus.Follower, committed
	s.Config = &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
	s.Peers = []PeerStatus{
		{Node: 2, Voting: true}, {Node: 3, Voting: true}, {Node: 4, Voting: true}, {Node: 5},
	}
	return s
}

func TestWhichEchoesConfirmARead(t *testing.T) {
	p, s := newProber(), statusAmongFour(10)
	send := func() probe {
		for _, q := range p.peers {
			q.sent -= probeEvery
		}
		sent, _ := p.due(s)
		return sent
	}
	old := send()
	r := p.beginRead()
	first, second := send(), send()
	prepared, observing := statusAmongFour(10), statusAmongFour(10)
	prepared.HighPos.Index, observing.Observing = 11, true
	for _, c := range []struct {
		name             string
		from             juno.NodeID
		of               probe
		bound, committed juno.Index
		want             int
	}{
		{"a probe before the read", 2, old, 10, 10, 1},
		{"an earlier process", 2, probe{first.run + 1, first.stamp}, 10, 10, 1},
		{"a probe that was not sent", 2, probe{first.run, second.stamp + 1}, 10, 10, 1},
		{"an observer", 5, first, 10, 10, 1},
		{"a voter that has lost its promises", 3, first, observing.bound(), 10, 1},
		{"a liar", 4, first, 0, 10, 2},
		{"the same again", 4, second, 0, 10, 2},
		{"a voter that has prepared what another has committed", 2, first, prepared.bound(), 10, 2},
		{"later writes", 2, second, 99, 11, 3},
	} {
		p.take(c.from, juno.AppendU64(c.of.frame(frameEcho), uint64(c.bound)))
		if got := p.confirming(r, statusAmongFour(c.committed)); got != c.want {
			t.Errorf("%s: %d voters confirm, want %d", c.name, got, c.want)
		}
	}
}

func FuzzProbeFrames(f *testing.F) {
	const golden = "\x05\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x02"
	if got := string(probe{1, 2}.frame(frameProbe)); got != golden {
		f.Errorf("a probe is %q, want %q", got, golden)
	}
	for _, seed := range []string{golden, golden[:9], golden + "x", "\x06", ""} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, frame []byte) {
		n := &Node{prober: newProber(), inbox: newInbox()}
		n.deliver(2, frame)
		if of, ok := n.prober.takeAsked()[2]; ok && string(of.frame(frameProbe)) != string(frame) {
			t.Errorf("%x is taken for %v", frame, of)
		}
	})
}

func TestWhenANodeIsBehind(t *testing.T) {
	var p lagTracker
	for _, c := range []struct {
		name            string
		tick            uint64
		others, applied juno.Index
		want            bool
	}{
		{"at the start", 1, 50, 10, true},
		{"caught up", 10, 60, 50, false},
		{"following", 10 + behindTicks, 70, 59, false},
		{"stuck", 11 + behindTicks, 70, 59, true},
		{"slower than the others", 12 + behindTicks, 900, 60, true},
		{"caught up late", 5 * behindTicks, 900, 900, false},
	} {
		s := statusAmongFour(c.applied)
		s.Peers[0].Committed, s.Peers[1].Committed = 1<<40, c.others // the first one lies
		if got := p.behind(s, c.applied, c.tick); got != c.want {
			t.Errorf("%s: behind is %t", c.name, got)
		}
	}
}
