package compat

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/bench/audit"
)

var mixedQueries = flag.Int("mixed-queries", 14, "generated queries for a mixed cluster")

// A receipt needs two signatures. So once only one node of each version runs, every receipt shows
// that both return the same rows in the same order.
func TestMixedClusterSignsAuditQueries(t *testing.T) {
	t.Parallel()
	old, now := release("64830f6").program(t), current(t)
	c, books := newCluster(t, old), audit.Books{Seed: 1, Entries: 4500, Holds: true}
	c.start(t, old, 1, 2)
	c.start(t, now, 3, 4)
	bank, err := client.Connect(t.Context(), c.dir, client.Options{Name: "bank"})
	if err != nil {
		t.Fatal(err)
	}
	defer bank.Close()
	if _, err := bank.Submit(t.Context(), books.Commands(), juno.Batch, nil); err != nil {
		t.Fatal(err)
	}
	everyday, _ := books.Everyday()
	sign := func(queries []audit.Query, flags ...string) {
		for _, q := range queries {
			if q.Shape == audit.Limited {
				q.Text = fmt.Sprintf("SET STATEMENT scope = '%q' FOR %s", audit.Scope, q.Text)
			}
			receipt := filepath.Join(t.TempDir(), "receipt.json")
			now.run(t, slices.Concat([]string{
				"receipt", "-o", receipt, "--dialect", juno.DialectPostgres, "--query", q.Text,
			}, c.as("bank"), flags)...)
			old.run(t, "verify", receipt)
		}
	}
	sign(everyday)
	c.stop(t, 2, 4)
	sign(append(everyday, books.Queries(1, *mixedQueries)...), "--at", "5000")
}
