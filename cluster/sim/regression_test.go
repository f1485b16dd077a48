package sim

import (
	"testing"

	"juno/internal/test/testenv"
)

// regressions are seeds that once found a bug that no scenario of cluster/consensus showed then.
// Most bugs that the simulator found became scenarios there, which do not depend on how plans are
// made.
var regressions = []struct {
	seed uint64
	bug  string
}{
	{884, "a certificate in the middle of a client batch: no term could begin there"},
	{1_009_424, "only a liar was asked for the chain to the base of the term"},
	{2_002_156, "entries of a term that was over stood in the way of what is final"},
	{
		2_004_324,
		"of the simulator: a liar led with two elections, and what the term had decided counts",
	},
	{2_011_912, "of the simulator: a damaged node came late to a checkpoint and heard no other"},
	{1_005_497, "of the simulator: a node that lost its disk voted in an epoch of before"},
	{1_019_239, "the same, with a key that was older than the lost one"},
	{
		5_006_827,
		"a leader did not ask for the end of its epoch, which was another entry than its own; " +
			"what it could not read made it want to ask, and its next heartbeat forget",
	},
	{6_006_485, "the same, and it asked a liar alone"},
	{5_016_990, "of the simulator: a state was installed after a newer one had been offered"},
	{
		7_013_105,
		"a node that had executed and archived more than it had accepted did not start again",
	},
	{13_010_655, "of the simulator: it waited for a vote of a node that had left the term alone"},
	{14_001_438, "of the simulator: an old disk was put back into one of two voters"},
}

// pinnedPlan returns the plan of a seed that was chosen for its schedule, which a search for
// entries (Y6) would change.
func pinnedPlan(seed uint64) Plan {
	p := drawPlan(seed, votersOf(seed))
	p.Limits.SearchTimeouts = 0
	return p
}

// TestRegressions runs the seeds again.
func TestRegressions(t *testing.T) {
	testenv.Slow(t)
	for _, r := range regressions {
		p := pinnedPlan(r.seed)
		if r.seed < 13_000_000 {
			p.Contracts = false // clients had none then
		}
		p.Disaster, p.atomic, p.rotEvery = nil, false, 0 // nor were there any
		p.Net.bytesPerSecond, p.textBytesMax = 0, 0
		result := Run(p, false)
		if err := result.check(); err != nil {
			t.Errorf("seed %d, once %s: %v", r.seed, r.bug, err)
		}
	}
}

// TestRegressionsOfDamage runs seeds again that found a bug when their logs were damaged.
func TestRegressionsOfDamage(t *testing.T) {
	testenv.Slow(t)
	for seed, bug := range map[uint64]string{
		207:  "a node with a damaged tail executed half an atomic batch",
		285:  "a gap of committed entries ended in entries that the others had dropped",
		307:  "a gap of committed entries ended in an entry that nobody else ever had",
		496:  "a single voter that had lost its newest certificate never led again",
		2404: "a correct peer was blamed for an entry that a lost truncate had replaced",
		3677: "a rewrite found more damage by itself, and gave up the end of an epoch",
		4983: "a rewrite gave up the end of an epoch that was offered before more damage was found",
		6029: "of the simulator: the only resume was sent while every node waited for a repair",
	} {
		p := pinnedPlan(seed)
		p.rotAlways()
		result := Run(p, false)
		if err := result.check(); err != nil {
			t.Errorf("seed %d, once %s: %v", seed, bug, err)
		}
	}
}

// TestRegressionsOfPlannedDamage runs seeds again whose own plans damage logs, and found a bug.
func TestRegressionsOfPlannedDamage(t *testing.T) {
	testenv.Slow(t)
	for seed, bug := range map[uint64]string{
		323: "a node that had lost its accepted entries with the end of its log did not start",
		972: "the same, where another chain had begun to replace them",
		749: "a node whose hard state was older than a repaired epoch record did not start",
		871: "a node that had lost its newest certificates wrote older ones, which the log refused",
	} {
		result := Run(pinnedPlan(seed), false)
		if err := result.check(); err != nil {
			t.Errorf("seed %d, once %s: %v", seed, bug, err)
		}
	}
}

// A log is cut between the certificate that ends an epoch and the record of that end.
func TestLogCutAtEndOfEpoch(t *testing.T) {
	testenv.Slow(t)
	r := Run(PlanOf(7051), false)
	if err := r.check(); err != nil || r.Stats.Counts[tailsLost] == 0 {
		t.Errorf("%d logs were cut: %v", r.Stats.Counts[tailsLost], err)
	}
}

// In this seed a state transfer mutes the voter whose disk is copied. It has promised no more than
// the copy knows, so nobody could tell the two apart yet (H3).
func TestCopyOfMutedVoter(t *testing.T) {
	testenv.Slow(t)
	result := Run(PlanOf(9744), false)
	if err := result.check(); err != nil {
		t.Error(err)
	}
}
