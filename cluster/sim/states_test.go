package sim

import "testing"

// Every run checks that the adversary quarantines nobody. Here it also cannot hide a wrong state,
// although no checkpoint comes.
func TestWrongStateIsFoundBesideAByzantineNode(t *testing.T) {
	for seed, runs := uint64(1), 0; runs < 2; seed++ {
		p := PlanFor(seed, 7)
		if p.Byzantine != 1 || p.Disaster != nil || p.rots() || p.Real {
			continue
		}
		runs++
		p.Faults, p.CheckpointEvery = Faults{Corrupt: true}, 1<<30
		w := newWorld(p)
		w.queue.plan(p.Chaos-1, func() { w.corrupt(w.honest[0]) })
		w.run()
		found := 0
		for _, n := range w.honest {
			if n.states.found != (n.corrupt != 0) {
				t.Errorf("seed %d: %s is wrong from %d, found: %v", seed, n.id, n.corrupt,
					n.states.found)
			}
			if n.states.found {
				found++
			}
		}
		if found == 0 {
			t.Errorf("seed %d: no wrong state was found", seed)
		}
	}
}
