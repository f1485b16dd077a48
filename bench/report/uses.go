package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/internal/bench/stats"
)

// usesChapter says what Juno's clusters have used for one command, beside time; nothing if none of
// the results does.
func (p Page) usesChapter(b *strings.Builder) {
	names := make(map[string]bool)
	for _, r := range p.Results {
		for name := range r.Uses {
			names[name] = true
		}
	}
	if len(names) == 0 {
		return
	}
	columns := slices.Sorted(maps.Keys(names))
	b.WriteString("\n## Resource usage per command\n\nSummed over all nodes; CPU time (cpu) is " +
		"in µs. Switches are voluntary context switches. System calls are counted " +
		"where the kernel allows it.\n\n| measure | nodes | clients | " +
		strings.Join(columns, " | ") +
		" |\n|---|---:|---:|" + strings.Repeat("---:|", len(columns)) + "\n")
	for _, r := range p.Results {
		if len(r.Uses) == 0 {
			continue
		}
		fmt.Fprintf(b, "| %s | %d | %d |", r.Measure(), r.Nodes, r.Clients)
		for _, name := range columns {
			if value, ok := r.Uses[name]; ok {
				fmt.Fprintf(b, " %s |", stats.Figure(value))
			} else {
				b.WriteString(" |")
			}
		}
		b.WriteString("\n")
	}
}
