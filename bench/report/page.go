package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"juno/internal/bench/stats"
)

const pageHead = `# Benchmarks

Written by ` + "`make bench`" + `; do not edit. Each section ends with its commit, machine and commands. A figure is the median
of its runs, and parentheses give the least and the greatest.
`

const pageEnd = `
## Growing past one cluster

This is on paper: it is neither built nor measured. Every node repeats all work, so only several ledgers add throughput. Give each
its own account prefixes. A payment between two debits the payer into a clearing account. The other ledger checks the
[receipt](RECEIPTS.md) of that entry and credits the payee, under a reference that names the first ledger and the entry, and
therefore once. With S ledgers and a share x of such payments, the capacity is that of S/(1+x) ledgers. Such a payment is not
atomic, and the ledgers have no common ` + "`AS OF`" + `.
`

const notMeasured = "Not measured.\n"

// section is the text of a part below its heading, and its samples as JSON, if it keeps any.
type section struct {
	text string
	raw  json.RawMessage
}

// document is the page: the sections by the names of their parts.
type document map[string]section

func rawPath(page string) string { return strings.TrimSuffix(page, ".md") + ".json" }

// readPage returns the sections that an earlier run wrote.
func readPage(path string) (document, error) {
	d := document{}
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !bytes.Contains(text, []byte(missedHeading)) {
		return d, nil
	}
	raw, errRaw := os.ReadFile(rawPath(path))
	if err := cmp.Or(err, errRaw); err != nil {
		return nil, err
	}
	var samples map[string]json.RawMessage
	if err := json.Unmarshal(raw, &samples); err != nil {
		return nil, fmt.Errorf("%s: %w", rawPath(path), err)
	}
	for _, p := range parts {
		if _, rest, found := strings.Cut(string(text), p.heading()); found {
			body, _, _ := strings.Cut(rest, "\n## ")
			d[p.name] = section{body, samples[p.name]}
		}
	}
	return d, nil
}

func (p part) heading() string { return "\n## " + p.title + "\n\n" }

// write writes the page, and beside it the samples, a part to a line.
func (d document) write(path string) error {
	var samples []string
	for _, p := range parts {
		if raw := d[p.name].raw; raw != nil {
			samples = append(samples, fmt.Sprintf("%q: %s", p.name, raw))
		}
	}
	raw := "{\n" + strings.Join(samples, ",\n") + "\n}\n"
	return errors.Join(os.WriteFile(rawPath(path), []byte(raw), 0o644),
		os.WriteFile(path, []byte(d.markdown()), 0o644))
}

// markdown renders the headline, the goals that are missed, and then the other sections.
func (d document) markdown() string {
	var b strings.Builder
	b.WriteString(pageHead)
	for i, p := range parts {
		b.WriteString(p.heading() + cmp.Or(d[p.name].text, notMeasured))
		if i == 0 {
			b.WriteString(missedHeading + cmp.Or(d.missed(), "None of those that were measured.\n"))
		}
	}
	return b.String() + pageEnd
}

const missedHeading = "\n## Missed goals\n\n"

// missed lists the rows of all tables that say so, by their first cells.
func (d document) missed() (list string) {
	for _, p := range parts {
		var goals []string
		for row := range strings.Lines(d[p.name].text) {
			if strings.Contains(row, "| "+stats.Missed+" |") {
				goals = append(goals, strings.TrimSpace(strings.Split(row, "|")[1]))
			}
		}
		if len(goals) > 0 {
			anchor := strings.ReplaceAll(strings.ToLower(p.title), " ", "-")
			list += fmt.Sprintf("- [%s](#%s): %s\n", p.title, anchor, strings.Join(goals, "; "))
		}
	}
	return list
}
