package main

import (
	"strings"
	"testing"

	"juno/internal/bench/stats"
)

func TestPairedSection(t *testing.T) {
	turn := func(system string, p50 float64, samples ...float64) stats.Result {
		return stats.Result{
			Name: system + "/cluster-many", Unit: "commands/s", Nodes: 4, Clients: 512,
			P50: p50, Samples: samples,
		}
	}
	turns := []stats.Result{
		turn("juno", 10_000, 10_000, 11_000), turn("cometbft", 70_000, 5000, 6000),
		turn("cometbft", 90_000, 6000, 7000), turn("juno", 30_000, 13_000, 14_000),
	}
	all, err := joinTurns(turns)
	if err != nil {
		t.Fatal(err)
	}
	want := "| 2.00 × | yes | juno: 12,000/s at 20.0 ms; cometbft: 6,000/s at 80.0 ms |"
	if text := (Page{Results: all}).PairedMarkdown(); !strings.Contains(text, want) {
		t.Errorf("no %q in:\n%s", want, text)
	}
	if _, err := joinTurns(append(turns, stats.Result{Failure: "no leader"})); err == nil {
		t.Error("a turn that failed was left out")
	}
}
