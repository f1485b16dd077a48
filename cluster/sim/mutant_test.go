//go:build mutant

package sim

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"juno/cluster/consensus"
)

// killers says with which seed to begin to look for the death of each mutant. The numbers
// come from TestHunt.
var killers = map[consensus.Mutant]uint64{
	consensus.MutantOneRound: 1, consensus.MutantAnyTerm: 1, consensus.MutantAmnesia: 5,
	consensus.MutantNaiveQuorum: 3, consensus.MutantNoTermMatch: 1, consensus.MutantAfterConfig: 7,
	consensus.MutantCountMessages: 1, consensus.MutantNoElection: 6, consensus.MutantLosePrepare: 1,
	consensus.MutantVoteAfterLeave: 2, consensus.MutantUnverifiedClaim: 110,
	consensus.MutantKeepHighQC: 1,
	consensus.MutantVoteEarly:  1, consensus.MutantAdoptUnchecked: 5,
	consensus.MutantAcceptAfter: 93,
	consensus.MutantLeaveAlone:  1, consensus.MutantUnthrottled: 8,
	consensus.MutantOpenGate: 121, consensus.MutantStay: 47, consensus.MutantAnyBase: 187,
	consensus.MutantLeadTwice: 73, consensus.MutantNewTermEarly: 10, consensus.MutantNoSeal: 279,
	consensus.MutantForgetMuted: 13, consensus.MutantAccuseAgain: 1,
	consensus.MutantClockAlone: 13, consensus.MutantTrustLog: 994,
	consensus.MutantTrustOldKeys: 1, consensus.MutantAnyEnd: 79, consensus.MutantVoteInherited: 1,
	consensus.MutantForgetMode: 11, consensus.MutantGoOn: 1,
	consensus.MutantDamageDiffers: 219, consensus.MutantOnePeer: 1,
	consensus.MutantTrustProof: 1, consensus.MutantForgetTail: 1, consensus.MutantTrustTail: 221,
}

// killersMax is how many seeds from there on may be needed: a change of the core or of the plans
// moves the runs that kill, and should not move them far.
const killersMax = 150

// rare are the mutants that take more seeds than make test has time for, with the scenario of
// cluster/consensus that kills each; TestMutants there plays them all.
var rare = map[consensus.Mutant]string{
	consensus.MutantMaxByIndex:   "f2_rank", // one of 720 seeds once, none of 1500 later
	consensus.MutantNewestOnly:   "f11_ring",
	consensus.MutantOverwrite:    "r6_too_many_liars", // two of 720 seeds once, none of 1200 later
	consensus.MutantAskHolders:   "y2_only_liar",      // once by seed 1,009,424
	consensus.MutantKeepStale:    "y2_stale_entries",  // once by seed 2,002,156
	consensus.MutantBaseOnly:     "n4_other_base",
	consensus.MutantLeadBehind:   "e8_far_behind",
	consensus.MutantDropPrepared: "y5_prepared",
	// A liar would have to lead one term for long, and be believed.
	consensus.MutantClockRunaway: "n12_runaway",
	// All clocks are set right in the end, and late entries break no invariant.
	consensus.MutantClockLag:      "n14_slow_leader",
	consensus.MutantClockStubborn: "n15_minority",
	// The tail would have to hold the only intact copy of an entry, or the only certificate.
	consensus.MutantDropTail:        "x4_only_copy",
	consensus.MutantInstallOverTail: "x4_state",
	// It only costs liveness, and a run that shows that takes minutes.
	consensus.MutantServeNothing: "x3_all_wait",
	// A needless state transfer costs history, and breaks no invariant.
	consensus.MutantFirstOffer: "y6_one_keeper",
}

// TestMutants shows that the simulator notices broken rules, and that it is quiet about the same
// seeds if none is broken.
func TestMutants(t *testing.T) {
	for _, m := range consensus.Mutants() {
		seed, kills := killers[m]
		if _, known := rare[m]; known == kills {
			t.Errorf("%s: want it in one of the two tables", m)
		}
		if !kills {
			continue
		}
		t.Run(m.String(), func(t *testing.T) {
			from, rule := seed, ""
			for ; rule == "" && seed < from+killersMax; seed++ {
				rule = mutate(seed, m, m)
			}
			if rule == "" {
				t.Fatalf("it survives the seeds %d to %d", from, seed-1)
			}
			if rule := mutate(seed-1, consensus.NoMutant, m); rule != "" {
				t.Errorf("seed %d breaks %s, and so it does without the mutant", seed-1, rule)
			}
			t.Logf("killed by seed %d: %s", seed-1, rule)
		})
	}
	for m, scenario := range rare {
		if _, err := os.Stat(filepath.Join("..", "consensus", "testdata",
			scenario+".txt")); err != nil {
			t.Errorf("%s: %v", m, err)
		}
	}
}

var huntFlag = flag.Int("hunt", 0, "count which of so many seeds kill each mutant")

// TestHunt counts kills. What it prints goes into the table of killers.
func TestHunt(t *testing.T) {
	if *huntFlag == 0 {
		t.Skip("no -hunt")
	}
	for _, m := range consensus.Mutants() {
		if *mutantFlag != "" && m.String() != *mutantFlag {
			continue
		}
		kills, first := 0, uint64(0)
		rules := make(map[string]int)
		for seed := *fromFlag; seed < *fromFlag+uint64(*huntFlag); seed++ {
			rule := mutate(seed, m, m)
			if rule == "" {
				continue
			}
			kills++
			rules[rule]++
			if first == 0 {
				first = seed
			}
		}
		t.Logf("%-18s %4d of %d seeds, first %d, %v", m, kills, *huntFlag, first, rules)
	}
}

// ofRecovery reports whether a mutant breaks rule D1: every seed has a disaster for it, and none
// for the others.
func ofRecovery(m consensus.Mutant) bool {
	return m >= consensus.MutantTrustOldKeys && m <= consensus.MutantGoOn
}

// ofDamage reports whether a mutant breaks one of the rules X1 to X5, for which logs are damaged.
func ofDamage(m consensus.Mutant) bool {
	return m >= consensus.MutantDamageDiffers && m <= consensus.MutantTrustTail
}

// mutate runs a seed with a broken rule, and returns the invariant that was broken, if one was.
// The faults are those that the mutant hunted needs.
func mutate(seed uint64, m, hunted consensus.Mutant) string {
	p := pinnedPlan(seed)
	p.Mutant, p.Disaster, p.rotEvery = Mutant{m}, nil, 0
	if ofRecovery(hunted) {
		p.fillDisaster(true)
	}
	if ofDamage(hunted) {
		p.rotAlways()
	}
	r := Run(p, false)
	switch {
	case r.Violation != nil:
		return r.Violation.Rule
	case checkHistory(r.History) != nil:
		return "linearizable"
	}
	return ""
}
