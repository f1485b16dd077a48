package cometbft

import (
	"math"
	"testing"

	"juno"
)

// A voter confirms a read only with a heartbeat that it has sent after the read began, and only
// once this node has the entries of that heartbeat.
func TestHeartbeatsThatConfirmARead(t *testing.T) {
	c := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
	p := newProgress(1, c)
	before := p.newStamp()
	r := &quorumRead{began: p.newStamp(), bounds: make(map[juno.NodeID]juno.Index)}
	after := p.newStamp()
	for _, step := range []struct {
		name     string
		from     juno.NodeID
		executed juno.Index
		echo     stamp
		want     int
	}{
		{"this node", 1, 5, 0, 1},
		{"a heartbeat from before the read", 2, 5, before, 1},
		{"a voter that has never heard this node", 2, 5, 0, 1},
		{"an echo to another process", 2, 5, math.MaxUint64, 1},
		{"an observer", 5, 5, after, 1},
		{"a voter that is behind", 3, 4, after, 2},
		{"a voter that is ahead", 2, 7, after, 2},
		{"a false claim", 4, 999, after, 2},
		{"a later write", 2, 8, after, 2},
		{"this node has caught up", 1, 7, 0, 3},
	} {
		p.hear(step.from, heartbeat{executed: step.executed, echo: step.echo}, c)
		if got := p.advance(r).confirming; got != step.want {
			t.Errorf("%s: %d voters confirm, want %d", step.name, got, step.want)
		}
	}
}
