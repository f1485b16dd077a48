package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"juno/internal/bench/stats"
)

const (
	pairedMeasure  = "cluster-paired"
	pairedInFlight = "512,2000"
	// Each system has pairedTurns turns, each with a new cluster and pairedSamples runs of a load.
	pairedTurns, pairedSamples = 4, 2
)

var pairedGoals = []goal{
	rateGoal("512 commands in flight, 4 nodes", "juno/"+pairedMeasure, 4, 512, 10_000, nil),
	cometGoal(pairedMeasure, 512),
	rateGoal("2000 commands in flight, 4 nodes", "juno/"+pairedMeasure, 4, 2000, 14_000, nil),
	cometGoal(pairedMeasure, 2000),
}

// PairedMarkdown renders the section of the turns.
func (p Page) PairedMarkdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "The closed loops of individually signed commands, with Juno and CometBFT "+
		"in %d turns each, so that changes in the machine's speed affect both.\n", pairedTurns)
	b.WriteString("\n| what | goal | measured | reached | why |\n|---|---|---|---|---|\n")
	for _, g := range pairedGoals {
		b.WriteString(g.whyRow(p.Results))
	}
	p.chapter(&b, chapter{
		pairedMeasure, "Runs in turns", "p50 and p99 are the means of those of the turns.",
	})
	return b.String()
}

// measurePaired runs four nodes of Juno and of CometBFT in turns.
func (s settings) measurePaired(dir string, page *Page) (err error) {
	comet := filepath.Join(dir, "comet")
	_, err = output(dir, noDeadline, "go", "-C", "bench/comet", "build", "-o", comet, ".")
	if err != nil {
		return err
	}
	load := []string{
		"-in-flight", pairedInFlight, "-samples", strconv.Itoa(pairedSamples),
		"-length", s.length.String(),
	}
	commands := [][]string{
		append([]string{s.juno, "bench", "cluster", "--json", "--nodes", "4"}, load...),
		append([]string{comet}, load...),
	}
	for range pairedTurns {
		for _, c := range commands {
			if err := page.measure(dir, peerMax, c[0], c[1:]...); err != nil {
				return err
			}
		}
		slices.Reverse(commands)
	}
	page.Runs = page.Runs[:len(commands)] // those of one turn
	page.Results, err = joinTurns(page.Results)
	return err
}

// joinTurns makes one result of those that the turns gave for the same system and load.
func joinTurns(turns []stats.Result) (all []stats.Result, err error) {
	for _, r := range turns {
		if r.Failure != "" {
			return nil, fmt.Errorf("%s: %s", r.Name, r.Failure)
		}
		r.Name, r.Uses = r.System()+"/"+pairedMeasure, nil
		i := slices.IndexFunc(all, func(o stats.Result) bool {
			return o.Name == r.Name && o.Clients == r.Clients
		})
		if i < 0 {
			all = append(all, r)
			continue
		}
		o := &all[i]
		o.Samples = append(o.Samples, r.Samples...)
		share := float64(len(r.Samples)) / float64(len(o.Samples))
		o.P50, o.P99 = o.P50+share*(r.P50-o.P50), o.P99+share*(r.P99-o.P99)
	}
	return all, nil
}
