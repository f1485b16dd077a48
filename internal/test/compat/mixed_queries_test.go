package compat

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/bench/audit"
)

var mixedQueries = flag.Int("mixed-queries", 14, "generated queries for a mixed cluster")

// A receipt needs only two signatures, so the rows of both versions are also compared directly.
func TestMixedClusterSignsAuditQueries(t *testing.T) { eachOf(t, withPayments, signAuditQueries) }

func signAuditQueries(t *testing.T, r release) {
	old, now := r.program(t), current(t)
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
	shell := []string{"shell", "--dialect", juno.DialectPostgres, "--format", "csv"}
	for _, q := range append(everyday, books.Queries(1, *mixedQueries)...) {
		if q.Shape == audit.Limited {
			q.Text = fmt.Sprintf("SET STATEMENT scope = '%q' FOR %s", audit.Scope, q.Text)
		}
		receipt := filepath.Join(t.TempDir(), "receipt.json")
		now.run(t, slices.Concat([]string{
			"receipt", "-o", receipt, "--dialect", juno.DialectPostgres, "--query", q.Text,
		}, c.as("bank"))...)
		old.run(t, "verify", receipt)
		if q.Shape == audit.Transaction {
			now.run(t, slices.Concat(shell[:3], c.as("bank"),
				[]string{"-c", "BEGIN; " + audit.Write + "; " + q.Text + "; ROLLBACK;"})...)
		}
		shell = append(shell, "-c", q.Text)
	}
	c.stop(t, 1, 2, 3, 4)
	want := strings.Split(old.run(t, append(shell, c.node(1))...), "\n")
	for i, got := range strings.Split(now.run(t, append(shell, c.node(3))...), "\n") {
		if line := want[min(i, len(want)-1)]; got != line {
			t.Fatalf("line %d is %q, want %q", i+1, got, line)
		}
	}
}
