package main

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strings"

	"juno/bench/measure"
)

// writesHeading begins the last section of the gateway's page, which can be measured by itself.
const writesHeading = "\n## Writes to a cluster\n"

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
	b.WriteString(writesHeading + "\nOne connection sends one transfer at a time to four nodes, " +
		"with the Go client and through `juno gateway --connect` in turns. All share the " +
		"machine, and the gateway runs throughout. `make bench-writes` measures this section.\n\n")
	p.provenance(&b)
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

// measureWrites replaces the section about writes in the gateway's page, and its raw results.
func (s settings) measureWrites(dir string) error {
	page := Page{Machine: measure.ThisMachine(dir), Samples: s.samples}
	if err := s.measureJuno(dir, &page, "writes"); err != nil {
		return err
	}
	return s.replaceSection(writesHeading, page.WritesMarkdown(), page.Results)
}

// replaceSection replaces the last section of the page, from its heading on, and its raw results.
func (s settings) replaceSection(heading, section string, fresh []measure.Result) error {
	rawPath := strings.TrimSuffix(s.page, ".md") + ".json"
	text, errText := os.ReadFile(s.page)
	raw, errRaw := os.ReadFile(rawPath)
	if err := errors.Join(errText, errRaw); err != nil {
		return err
	}
	all, err := measure.Read(bytes.NewReader(raw))
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(old measure.Result) bool {
		return slices.ContainsFunc(fresh, func(r measure.Result) bool {
			return r.Name == old.Name
		})
	})
	var merged bytes.Buffer
	if err := measure.Write(&merged, append(all, fresh...)); err != nil {
		return err
	}
	rest, _, _ := strings.Cut(string(text), heading)
	return errors.Join(os.WriteFile(rawPath, merged.Bytes(), 0o644),
		os.WriteFile(s.page, []byte(rest+section), 0o644))
}
