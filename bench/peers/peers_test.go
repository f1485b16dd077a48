package main

import (
	"testing"
	"time"

	"juno/bench/measure"
)

// Every peer runs the whole of its measure once, in small: funded, driven by concurrent clients,
// closed, opened again, its books checked.
func TestPeers(t *testing.T) {
	plan := measure.Plan{Samples: 2, Length: 30 * time.Millisecond}
	for _, p := range peers {
		for _, l := range []load{
			{peer: p, plan: plan, clients: 1, measure: "transfer"},
			{peer: p, plan: plan, clients: 8, measure: "transfer"},
			{peer: p, plan: plan, clients: 2, measure: "batch", batch: 50},
		} {
			t.Run(p.name+"/"+l.measure, func(t *testing.T) {
				result, err := l.run(t.TempDir())
				if err != nil {
					t.Fatal(err)
				}
				if result.Name != p.name+"/"+l.measure || result.Samples[0] <= 0 {
					t.Errorf("got %+v, want a rate of %s", result, l.measure)
				}
			})
		}
	}
}
