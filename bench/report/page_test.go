package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/pprof/profile"

	"juno/internal/bench/stats"
)

// A run keeps the results of the other parts, and what a part has measured before it fails.
func TestPartsAreKept(t *testing.T) {
	dir := t.TempDir()
	s := settings{page: filepath.Join(dir, "page.md"), files: dir, dir: dir}
	giving := func(name string, err error, result string, samples ...float64) part {
		return part{Name: name, measure: func(j *job) error {
			j.add(stats.Result{Name: result, Samples: samples})
			return err
		}}
	}
	refused := errors.New("refused")
	first := []part{giving("payments", nil, "juno/applier", 9), giving("pages", nil, "juno/failed", 7)}
	if err := s.measure(t.Context(), io.Discard, first); err != nil {
		t.Fatal(err)
	}
	var printed strings.Builder
	err := s.measure(t.Context(), &printed, []part{
		giving("queries", refused, "juno/worst", 1, 31, 2), giving("pages", nil, "juno/failed", 0),
		giving("datasets", nil, "juno/write", 3), giving("history", nil, "juno/export", 4),
		giving("wallet", nil, "juno/wallet-large/cpu", 5),
	})
	if !errors.Is(err, refused) {
		t.Errorf("got %v, want the error of the part", err)
	}
	text, _ := os.ReadFile(s.page)
	for _, want := range []string{
		"CPU time, % | 9.00 | at most 15 | reached |",
		"above 10 ms | 31.0 (1.00–31.0) | at most 10 | **missed** |",
		"Pages that fail | 0 | at most 0 | reached |",
		"100,000 accounts | – | at least 1.2 | not measured |",
	} {
		if !strings.Contains(printed.String(), want) || strings.Contains(string(text), want) {
			t.Errorf("want %q printed, and not on the page; printed:\n%s", want, &printed)
		}
	}
	for _, want := range []string{
		"9.00 % of the node's", "above 10 ms | 31.0 |", "; 0 failed", "; – failed",
		"|---|--:|--:|--:|\n| `juno verify` of a whole export | – | 4.00 | – |\n|",
		"`queries` (0.0) **with a failure**", "| not measured | `comet` |",
		"### Datasets", "|\n| One node | 20,000 | – | 5.00 |\n|",
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	if strings.Contains(string(text), "### Contracts") {
		t.Error("a part without results has a section")
	}
}

func TestMetricsOfGoBenchmarks(t *testing.T) {
	const printed = "cpu: Xeon @ 2 GHz\nBenchmarkWait-2 \t 1\t 90 ns/op\t 1.5 wait-s\n" +
		"BenchmarkWait-2 \t 1\t 80 ns/op\t 2.5 wait-s\nPASS\n"
	var r record
	err := r.addMetrics("Wait", printed)
	if got, want := r.Interval("juno/Wait/wait-s"), "2.00 (1.50–2.50)"; got != want || err != nil {
		t.Errorf("got %s and %v, want %s", got, err, want)
	}
	if err := r.addMetrics("Renamed", printed); err == nil {
		t.Error("a benchmark that did not run gives no error")
	}
}

// Each round gives one ratio, and a round that only one side has finished gives none.
func TestRatiosOfRounds(t *testing.T) {
	var r record
	for _, turn := range []struct {
		system string
		rate   float64
	}{{"juno", 2}, {"cometbft", 2}, {"cometbft", 1}, {"juno", 6}, {"juno", 100}} {
		r.add(stats.Result{
			Name: turn.system + "/cluster-many", Nodes: 4, Clients: 512, Samples: []float64{turn.rate},
		})
	}
	got := overComet("x", 512).row(page{"comet": r})
	if want := "| x | 3.50 (1.00–6.00) | at least 2 | reached |"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestApplierShareLeavesOutClients(t *testing.T) {
	var p profile.Profile
	for function, count := range map[string]int64{
		applierFunction: 1, clientFunction + ".func1": 6, "runtime.gcBgMarkWorker": 3,
	} {
		at := &profile.Location{Line: []profile.Line{{Function: &profile.Function{Name: function}}}}
		p.Sample = append(p.Sample,
			&profile.Sample{Location: []*profile.Location{at}, Value: []int64{count}})
	}
	if got := applierShare(&p); got != 0.25 {
		t.Errorf("got %v, want 0.25", got)
	}
}
