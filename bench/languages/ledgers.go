package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

const ledgersHead = `
## Built-in commands and programs in a ledger

One node, from the client's signature to the disk. The same transfers run alternately as built-in
commands, "transfer(…)", and as programs, "(transfer! …)". "many" signs each command, and "batch"
signs thousands at once. In a batch, execution time dominates, and a program needs more: it is
parsed and type-checked, and its effects are recorded for the tables operations, events and diffs.

| | built-in | programs | share | goal |
|---|---|---|---|---|
`

// ledgers has juno measure whole ledgers, and adds the table.
func ledgers(ctx context.Context, b *strings.Builder, juno string) error {
	command := exec.CommandContext(ctx, juno, "bench", "programs", "--json")
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	var results []struct {
		Name    string
		Samples []float64
	}
	if err := json.Unmarshal(out, &results); err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	rate := make(map[string]float64)
	for _, r := range results {
		if slices.Sort(r.Samples); len(r.Samples) > 0 {
			rate[strings.TrimPrefix(r.Name, "juno/")] = r.Samples[len(r.Samples)/2]
		}
	}
	b.WriteString(ledgersHead)
	for _, name := range []string{"many", "batch"} {
		verbs, programs := rate[name], rate[name+"-programs"]
		if verbs == 0 {
			return fmt.Errorf("%s: no %s among the results", command, name)
		}
		fmt.Fprintf(b, "| %s | %.0f/s | %.0f/s | %.0f %% | 60 %% |\n", name, verbs, programs,
			100*programs/verbs)
	}
	return nil
}
