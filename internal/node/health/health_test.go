package health

import (
	"strings"
	"testing"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/sys/vfs"
)

// TestOfCluster: a fault of one voter of four is no outage, and the same fault of two is one.
func TestOfCluster(t *testing.T) {
	config := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
	for name, fault := range map[string]func(r *juno.NodeReport){
		"restored":    func(r *juno.NodeReport) { r.Forgotten = true },
		"without key": func(r *juno.NodeReport) { r.Observing = true },
		"starting":    func(r *juno.NodeReport) { r.Recalling = true },
		"quarantined": func(r *juno.NodeReport) { r.Role, r.Quarantine = roleQuarantined, "H2" },
		"cut off":     func(r *juno.NodeReport) { r.Reachable = false },
		"stalled":     func(r *juno.NodeReport) { r.Stalled = "disk" },
		"fetching":    func(r *juno.NodeReport) { r.Fetching = 9 },
		"halted":      func(r *juno.NodeReport) { r.Halted = true },
	} {
		for faulty := range 3 {
			var voters []*juno.NodeReport
			for i := range 4 {
				voters = append(voters, &juno.NodeReport{Role: "follower", Reachable: true})
				if i < faulty {
					fault(voters[i])
				}
			}
			for down := range 2 {
				c, want := OfCluster(config, voters[:4-down]), faulty+down > 1
				if c.Halted != (want && name == "halted") || (c.Stalled != "" || c.Halted) != want {
					t.Errorf("%d %s, %d down: %+v", faulty, name, down, c)
				}
			}
		}
	}
}

// TestOfClusterAfterARemoval: two of three voters run on CometBFT, which needs all three. Whoever
// still knows the four of before is told so.
func TestOfClusterAfterARemoval(t *testing.T) {
	running := &juno.NodeReport{Role: "follower", Engine: "cometbft", Epoch: 1}
	removed := &juno.NodeReport{
		Role: "observer", Engine: "cometbft", Epoch: 1, Stalled: unfit.Removed,
	}
	after := &juno.EpochConfig{Epoch: 1, Voters: make([]juno.Member, 3)}
	got := OfCluster(after, []*juno.NodeReport{running, running})
	if want := "2 of 3 voters answer, 3 are needed"; got.Stalled != want || got.Quorum {
		t.Errorf("got %+v, want %q", got, want)
	}
	before := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
	got = OfCluster(before, []*juno.NodeReport{removed, running, running})
	if want := "the membership of epoch 0 has changed"; !strings.Contains(got.Stalled, want) {
		t.Errorf("got %+v, want %q", got, want)
	}
}

// TestLag: one peer that claims a high commit index does not make a node look behind.
func TestLag(t *testing.T) {
	r := &juno.NodeReport{
		Voters: 4, Quorum: 3, Committed: 10, Executed: 8,
		Peers: []juno.PeerReport{{Committed: 1 << 40}, {Committed: 15}, {Committed: 10}},
	}
	if got := Lag(r); got != 7 {
		t.Errorf("got %d, want 7", got)
	}
}

func TestRoundKeepsALongProblem(t *testing.T) {
	dir := t.TempDir()
	if got := Witness.Last(vfs.OS{}, dir); got != (Round{}) {
		t.Errorf("without a file: %+v", got)
	}
	for _, size := range []int{problemBytesMax, problemBytesMax + 1} {
		r := Round{Time: 5, Index: 7, Problem: strings.Repeat("<", size)} // six bytes each in JSON
		if err := Witness.Record(vfs.OS{}, dir, r); err != nil {
			t.Fatal(err)
		}
		r.Problem = r.Problem[:problemBytesMax]
		if got := Witness.Last(vfs.OS{}, dir); got != r {
			t.Errorf("%d bytes: got %+v", size, got)
		}
	}
}
