package main

import (
	"strings"
)

// writeGoals compare the gateway with the Go client.
var writeGoals = []goal{
	{
		text:  "p50 through the gateway, over the Go client's",
		value: ratio(p50("gateway/write", 1), p50("go-client/write", 1)),
		limit: 1.3, most: true, unit: "×",
	},
	{
		text: "the same with a slow follower",
		value: ratio(p50("gateway/write-slow-follower", 1),
			p50("go-client/write-slow-follower", 1)),
		limit: 1.3, most: true, unit: "×",
	},
}

// WritesMarkdown renders the section about writes.
func (p Page) WritesMarkdown() string {
	var b strings.Builder
	b.WriteString("One connection sends one transfer at a time to four nodes, " +
		"with the Go client and through `juno gateway --connect` in turns. All share the " +
		"machine, and the gateway runs throughout.\n")
	b.WriteString("\n| what | goal | measured | reached |\n|---|---|---|---|\n")
	for _, g := range writeGoals {
		b.WriteString(g.row(p.Results))
	}
	p.chapter(&b, chapter{"write", "Writes with four healthy nodes", ""})
	p.chapter(&b, chapter{
		"write-slow-follower", "Writes with a slow follower",
		"Each sync of one follower takes 300 ms longer. It runs in the process of the callers.",
	})
	return b.String()
}
