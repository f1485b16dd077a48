package diagnosis

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/client"
)

// onlyFirstAnswers returns four voters, of which the caller reaches one.
func onlyFirstAnswers(report juno.NodeReport) []client.NodeStatus {
	all := []client.NodeStatus{{Node: client.Node{ID: 1}, Voter: true, Report: report}}
	for id := juno.NodeID(2); id <= 4; id++ {
		all = append(all, client.NodeStatus{
			Node: client.Node{ID: id}, Voter: true, Err: juno.ErrNoQuorum,
		})
	}
	return all
}

func TestCallerThatReachesOneNode(t *testing.T) {
	config := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
	for name, report := range map[string]juno.NodeReport{
		"healthy":     {Reachable: true, Quorum: 3},
		"cut off":     {Quorum: 3},
		"stalled":     {Reachable: true, Quorum: 3, Stalled: "disk"},
		"old release": {Reachable: true},
	} {
		s := New(juno.ClusterID{}, config, onlyFirstAnswers(report), 0)
		ownFault := strings.Contains(fmt.Sprint(s.Problems), "this machine reaches too few")
		if s.Code() != ExitNoQuorum || ownFault != (name == "healthy") {
			t.Errorf("%s: code %d, %v", name, s.Code(), s.Problems)
		}
	}
}

func TestOnlyADistantMemberIsWaitedFor(t *testing.T) {
	for peer, want := range map[juno.PeerReport]time.Duration{
		{Node: 2, Connected: true, RoundTripMicros: 600_000}: 9600 * time.Millisecond,
		{Node: 2, Connected: true, HeardMillis: 500}:         10560 * time.Millisecond,
		{Node: 2, Connected: true, HeardMillis: 9000}:        0,
		{Node: 2, RoundTripMicros: 600_000}:                  0,
	} {
		all := onlyFirstAnswers(juno.NodeReport{Peers: []juno.PeerReport{peer}})
		if got := TimeToAnswer(all); got != want {
			t.Errorf("%+v: %s, want %s", peer, got, want)
		}
	}
}
