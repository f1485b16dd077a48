package metamorphic

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"testing"
)

const (
	// chosenMin is how many seeds are chosen, unless the required pairs take more.
	chosenMin = 32
	// The choice is among candidatesMin seeds, and among more only if those lack a pair.
	candidatesMin, candidatesMax = 1000, 10_000
	// The rough CPU time of a run, in units of one event on one node.
	runCost, nodeCost = 4, 4
)

// candidate is a seed with the required pairs that it covers.
type candidate struct {
	seed   uint64
	blocks bool
	cost   int
	pairs  []int // indexes into the required ones
}

var chosenSeeds = sync.OnceValues(func() ([]candidate, error) {
	all, err := drawCandidates(*firstSeed, requiredPairs(), candidatesMax)
	return choose(all, chosenMin), err
})

// seedsOf returns n seeds in a row, or for 0 the chosen ones that run with or without blocks.
func seedsOf(t *testing.T, blocks bool, n int) (all []uint64) {
	if n > 0 || *seeds > 0 {
		return consecutive(n)
	}
	chosen, err := chosenSeeds()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range chosen {
		if c.blocks == blocks {
			all = append(all, c.seed)
		}
	}
	return all
}

// drawCandidates returns at most limit seeds in a row, which together cover the required pairs.
func drawCandidates(first uint64, required []pair, limit int) (all []candidate, _ error) {
	indexes, missing := map[pair]int{}, map[pair]bool{}
	for i, p := range required {
		indexes[p], missing[p] = i, true
	}
	for seed := first; len(all) < limit && (len(all) < candidatesMin || len(missing) > 0); seed++ {
		p := drawPlan(seed, "", nil)
		c := candidate{seed: seed, blocks: seed%5 == 0, cost: p.cost()}
		for _, met := range p.pairs(c.blocks) {
			if i, ok := indexes[met]; ok && !slices.Contains(c.pairs, i) {
				c.pairs = append(c.pairs, i)
				delete(missing, met)
			}
		}
		all = append(all, c)
	}
	if len(missing) > 0 {
		return nil, fmt.Errorf("none of %d seeds has the pairs %q: make the generators draw them, "+
			"or give a reason in impossiblePairs", limit,
			slices.DeleteFunc(slices.Clone(required), func(p pair) bool { return !missing[p] }))
	}
	return all, nil
}

func (p plan) cost() int {
	cost := nodeCost
	for _, st := range p.script {
		if st.event != nil || st.kill || st.held {
			cost++
		}
	}
	return runCost + cost*len(p.config.retention)
}

// choose returns at least n candidates that cover every pair of all. It is greedy: the next one has
// the most value for its cost. A rare pair is worth more, and a covered one a small part of what it
// was worth before, so that spare runs cover pairs a second time.
func choose(all []candidate, n int) (chosen []candidate) {
	const fullValue, repetitionShare = 1 << 30, 16
	missing, values := map[int]int{}, map[int]int64{}
	for _, c := range all {
		for _, p := range c.pairs {
			missing[p]++
		}
	}
	for p, count := range missing {
		values[p] = int64(fullValue / count)
	}
	all = slices.Clone(all)
	for len(all) > 0 && (len(chosen) < n || len(missing) > 0) {
		scores := map[uint64]int64{}
		for _, c := range all {
			if len(missing) > 0 &&
				!slices.ContainsFunc(c.pairs, func(p int) bool { return missing[p] > 0 }) {
				continue
			}
			for _, p := range c.pairs {
				scores[c.seed] += values[p] / int64(c.cost)
			}
		}
		best := slices.MaxFunc(all,
			func(a, b candidate) int { return cmp.Compare(scores[a.seed], scores[b.seed]) })
		for _, p := range best.pairs {
			values[p] /= repetitionShare
			delete(missing, p)
		}
		chosen = append(chosen, best)
		all = slices.DeleteFunc(all, func(c candidate) bool { return c.seed == best.seed })
	}
	return chosen
}

func TestChoiceCoversEveryPair(t *testing.T) {
	all := []candidate{
		{seed: 1, cost: 1, pairs: []int{0}},
		{seed: 2, cost: 1, pairs: []int{0, 1}},
		{seed: 3, cost: 1000, pairs: []int{2}},
	}
	for n, want := range map[int][]string{1: {"2", "3"}, 3: {"2", "3", "1"}} {
		got := namesOf(choose(all, n), func(c candidate) string { return fmt.Sprint(c.seed) })
		if !slices.Equal(got, want) {
			t.Errorf("at least %d seeds: got %v, want %v", n, got, want)
		}
	}
}

func TestALostPairFailsTheChoice(t *testing.T) {
	if _, err := drawCandidates(1, []pair{{killed, overdue}}, 10); err == nil {
		t.Error("got candidates for a pair that no seed has")
	}
}
