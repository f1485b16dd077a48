package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"

	"juno/internal/bench/stats"
)

// auditRounds is how many sets of queries run, each from a new seed.
const auditRounds = 3

const auditText = `Queries of the shapes that auditors write are generated from a seed that is new for each run, so nobody
has tuned for them. Juno and PostgreSQL hold the same %d journal entries with the same indexes, and must return the same rows.
The ratios are Juno's CPU time over PostgreSQL's.

| what | goal | measured | reached |
|---|---|---|---|
`

var auditGoals = []struct {
	metric, text string
	most         float64
}{
	{"mean-ratio", "geometric mean", 0.7},
	{"worst-ratio", "the worst of those that take Juno 10 ms or more", 5},
}

// audit runs the benchmark of internal/bench/audit.
func audit(s settings, dir string, page *Page) (out section, err error) {
	entries, rounds := 2_000_000, auditRounds
	if s.trial {
		entries, rounds = 2000, 1
	}
	samples := make(map[string][]float64)
	for range rounds {
		text, err := page.run(dir, noDeadline, "go", strings.Fields(fmt.Sprintf("test -timeout 0 "+
			"-run ^$ -bench AgainstPostgres -benchtime 1x ./internal/bench/audit -entries %d "+
			"-seed %d",
			entries, rand.Uint32()))...)
		if err != nil {
			return out, err
		}
		for _, g := range auditGoals {
			found := regexp.MustCompile(`([\d.]+) ` + g.metric).FindStringSubmatch(text)
			if found == nil {
				return out, fmt.Errorf("no %s in: %s", g.metric, text)
			}
			value, err := strconv.ParseFloat(found[1], 64)
			if err != nil {
				return out, err
			}
			samples[g.metric] = append(samples[g.metric], value)
		}
	}
	out.text = fmt.Sprintf(auditText, entries)
	for _, g := range auditGoals {
		all := samples[g.metric]
		out.text += fmt.Sprintf("| %s | at most %v | %s | %s |\n", g.text, g.most,
			stats.Interval(all), stats.Reached(stats.Median(all) <= g.most))
	}
	out.raw, err = json.Marshal(samples)
	return out, err
}
