package health

import (
	"errors"
	"testing"

	"juno"
	"juno/cluster/unfit"
)

func TestOfNode(t *testing.T) {
	type change = func(*juno.NodeReport, *Conditions)
	long := func(_ *juno.NodeReport, c *Conditions) { c.Outage = unfit.GracePeriod + 1 }
	short := func(_ *juno.NodeReport, c *Conditions) { c.Outage = unfit.GracePeriod }
	alone := func(r *juno.NodeReport, _ *Conditions) { r.Voters = 1 }
	cutOff := func(r *juno.NodeReport, _ *Conditions) { r.Reachable = false }
	stalled := func(text string) change {
		return func(r *juno.NodeReport, _ *Conditions) { r.Stalled = text }
	}
	wrongState := func(r *juno.NodeReport, _ *Conditions) { r.Quarantine = "differs" }
	left := func(r *juno.NodeReport, _ *Conditions) { r.Role = roleQuarantined }
	fence := errors.New("fenced")
	fenced := func(_ *juno.NodeReport, c *Conditions) { c.Fenced = fence }
	failed := func(_ *juno.NodeReport, c *Conditions) { c.StateFailed = true }
	rebuilding := stalled(unfit.Rebuilding)
	stopped := func(_ *juno.NodeReport, c *Conditions) { c.Stopped = true }
	for name, c := range map[string]struct {
		changes              []change
		reads, writes, unfit error
	}{
		"healthy":         {},
		"briefly cut off": {changes: []change{cutOff, short}},
		"cut off":         {[]change{cutOff, long}, nil, nil, unfit.ErrNotReady},
		"stalled alone":   {changes: []change{stalled("disk"), alone, long}},
		"removed": {
			[]change{stalled(unfit.Removed)},
			nil, unfit.ErrRemoved, unfit.ErrRemoved,
		},
		"key refused": {
			[]change{stalled(unfit.KeyRefused)},
			nil, unfit.ErrKeyRefused, unfit.ErrRemoved,
		},
		"wrong state": {
			[]change{wrongState},
			unfit.ErrQuarantined, unfit.ErrQuarantined, unfit.ErrQuarantined,
		},
		"wrong log": {
			[]change{wrongState, left},
			nil, unfit.ErrQuarantined, unfit.ErrQuarantined,
		},
		"rebuilding": {
			[]change{rebuilding},
			unfit.ErrRebuilding, unfit.ErrRebuilding, unfit.ErrRebuilding,
		},
		"rebuilding alone": {
			[]change{rebuilding, alone},
			unfit.ErrRebuilding, nil, unfit.ErrRebuilding,
		},
		"fenced": {[]change{fenced, alone}, nil, fence, fence},
		"state failed": {
			[]change{failed, alone},
			unfit.ErrStopped, unfit.ErrStopped, unfit.ErrStopped,
		},
		"stopped": {[]change{stopped, alone}, nil, unfit.ErrStopped, unfit.ErrStopped},
	} {
		r := &juno.NodeReport{Role: "follower", Voter: true, Voters: 4, Reachable: true}
		var conditions Conditions
		for _, change := range c.changes {
			change(r, &conditions)
		}
		v := OfNode(r, conditions)
		for _, e := range [][2]error{{v.Reads, c.reads}, {v.Writes, c.writes}, {v.Unfit, c.unfit}} {
			got, want := e[0], e[1]
			if !errors.Is(got, want) || errors.Is(got, unfit.ErrUnfit) != (want != nil) {
				t.Errorf("%s: got %v, want %v as an unfit.ErrUnfit, in %+v", name, got, want, v)
			}
		}
	}
}

// Voters without a usable state count for the quorum, as long as f+1 others can confirm a result.
func TestOfClusterCountsVotesAndAnswersApart(t *testing.T) {
	config := &juno.EpochConfig{Voters: make([]juno.Member, 4)}
	healthy := &juno.NodeReport{Role: "follower", Reachable: true}
	for name, silent := range map[string]*juno.NodeReport{
		"quarantined": {Role: "follower", Reachable: true, Quarantine: "differs"},
		"rebuilding":  {Role: "follower", Reachable: true, Stalled: unfit.Rebuilding},
	} {
		for _, c := range []struct {
			voters []*juno.NodeReport
			works  bool
		}{
			{[]*juno.NodeReport{silent, healthy, healthy}, true},
			{[]*juno.NodeReport{silent, silent, healthy, healthy}, true},
			{[]*juno.NodeReport{silent, silent, healthy}, false},
			{[]*juno.NodeReport{silent, healthy}, false},
		} {
			got := OfCluster(config, c.voters)
			if got.Quorum != c.works || (got.Stalled == "") != c.works {
				t.Errorf("%s, %d voters: %+v, want working: %t", name, len(c.voters), got, c.works)
			}
		}
	}
	if Votes(&juno.NodeReport{Role: "follower", Engine: "cometbft", Quarantine: "differs"}) {
		t.Error("a quarantined node on CometBFT stops, and does not vote")
	}
}
