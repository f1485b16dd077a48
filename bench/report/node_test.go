package main

import (
	"strings"
	"testing"

	"juno/internal/bench/stats"
)

func TestLatency(t *testing.T) {
	for us, want := range map[float64]string{
		0: "", 2.5: "2.50 µs", 812: "812 µs", 1500: "1.50 ms", 2_000_000: "2.00 s",
	} {
		if got := latency(us); got != want {
			t.Errorf("latency(%v): got %q, want %q", us, got, want)
		}
	}
}

func sample(name, unit string, clients int, p50 float64, samples ...float64) stats.Result {
	return stats.Result{Name: name, Unit: unit, Clients: clients, P50: p50, Samples: samples}
}

func TestGoals(t *testing.T) {
	all := results{
		sample("juno/transfer", "transfers/s", 1, 500, 2000),
		sample("juno/many", "transfers/s", 1, 4000, 9000, 10_000, 11_000),
		sample("juno/crypto", "commands/s", 0, 0, 16_000),
		sample("juno/batch", "transfers/s", 1, 0, 249_999),
		sample("disk/fsync", "syncs/s", 1, 200, 5000),
		sample("juno/bytes", "bytes", 0, 0, 312),
	}
	var page strings.Builder
	for _, g := range goals {
		page.WriteString(g.row(all))
	}
	for _, want := range []string{
		"| at least 50 % | 62 % | yes |",
		"| at least 250,000/s | 250,000/s | **no** |",
		"| at most 3.00 × | 2.50 × | yes |",
		"| at most 400 bytes | 312 bytes | yes |",
		"| restart of 1M entries | at most 2.00 s | not measured | |",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("no %q in\n%s", want, page.String())
		}
	}
}

func TestMarkdown(t *testing.T) {
	immudb := sample("immudb/transfer", "transfers/s", 16, 900, 3000, 5000, 4000)
	immudb.Note = "v1, its default options"
	page := Page{
		Samples: 3,
		Results: results{
			sample("juno/transfer", "transfers/s", 16, 800, 10_000), immudb, immudb,
			sample("juno/surprise", "things/s", 0, 0, 7),
		},
	}.Markdown()
	for _, want := range []string{
		"| juno | 16 | 10,000 | 0 % | 1 | 800 µs |  |\n",
		"| immudb | 16 | 4,000 | 50 % | 3 | 900 µs |  |\n",
		"\n- immudb: v1, its default options\n",
		"## surprise\n\n| system | clients | things/s |",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("no %q in\n%s", want, page)
		}
	}
	if n := strings.Count(page, "its default options"); n != 1 {
		t.Errorf("the note stands there %d times, want once", n)
	}
	if strings.Contains(page, "The last ten rows") {
		t.Errorf("a chapter without results in\n%s", page)
	}
}
