package soundness

import (
	"os"
	"strings"
)

// pricesPage is the head of the page that TestPrices writes.
const pricesPage = `# Contract benchmarks

Written by "make prices"; do not edit. Times are CPU time, including garbage collection.

%s %s/%s, %s. Load average during the run: %s.

## Commands

Time to parse, type-check and execute a command against an in-memory state, without signatures, log
or store. Medians of nine runs, and their range. The prototype takes 120 µs for a Hoplite transfer;
the goal is a fifth of that.

| command | time | spread | goal |
|---|---|---|---|
%s
## Gas

CPU time per unit of gas for each operation, repeated within one command; the best of three runs.
The test fails if an operation takes more than ten times the median.

%d operations: median %.0f ns per unit of gas; the slowest takes %.1f times as long.

| ns per gas | operation | size |
|---|---|---|
`

// processor returns the name of the machine's processor.
func processor() string {
	info, _ := os.ReadFile("/proc/cpuinfo")
	_, rest, found := strings.Cut(string(info), "model name")
	if !found {
		return "an unknown processor"
	}
	name, _, _ := strings.Cut(rest, "\n")
	return strings.Trim(name, " \t:")
}

// load returns how many programs wanted to run: in the last minute, five, and fifteen.
func load() string {
	b, _ := os.ReadFile("/proc/loadavg")
	return strings.Join(strings.Fields(string(b))[:3], ", ")
}
