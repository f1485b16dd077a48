package compat

import (
	"errors"
	"flag"
	"fmt"
	"math/rand"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/bench/audit"
)

var (
	mixedQueries = flag.Int("mixed-queries", 14, "generated queries for a mixed cluster")
	mixedJoins   = flag.Int("mixed-joins", 40, "generated joins for a mixed cluster")
	mixedSeed    = flag.Int64("mixed-seed", 1, "seed of the generated joins and their ledger")
)

// A receipt needs only two signatures, so the rows of both versions are also compared directly.
func TestMixedClusterSignsAuditQueries(t *testing.T) { eachOf(t, withPayments, signAuditQueries) }

func signAuditQueries(t *testing.T, r release) {
	old, now := r.program(t), current(t)
	books := audit.Books{Seed: 1, Entries: 4500, Holds: true}
	c, _ := mixedBooks(t, old, now, books.Commands())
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

func TestMixedClusterAgreesOnJoins(t *testing.T) { eachOf(t, releases[4:], agreeOnJoins) }

func agreeOnJoins(t *testing.T, r release) {
	old, now := r.program(t), current(t)
	books := audit.Books{Seed: uint64(*mixedSeed), Entries: 50, Holds: true}
	c, bank := mixedBooks(t, old, now, append(books.Commands(), audit.JoinedCommands()...))
	rng, texts := rand.New(rand.NewSource(*mixedSeed)), make([]string, *mixedJoins)
	var at juno.Index // of the last answer, in case an election follows
	for i := range texts {
		texts[i] = audit.Join(rng)
		rows, err := bank.Query(t.Context(), juno.Query{Text: texts[i]}, client.Quorum)
		if err == nil {
			at = rows.Head().Index
			err = rows.Close()
		}
		if _, refused := errors.AsType[*juno.QueryError](err); err != nil && !refused {
			t.Errorf("%s: %v", texts[i], err)
		}
	}
	// The leader stops last, so no election lengthens one log: some indexes serve only the head,
	// and hide rows whose keys would fail.
	c.stop(t, 4, 3, 2, 1)
	ours, theirs := now.gateway(t, c.node(3)), old.gateway(t, c.node(1))
	failed := 0
	for _, text := range texts {
		ask := func(url string) string {
			question := string(encode(t, row{"sql": text, "at": at}))
			status, body := request(t, "POST", url+"/v1/query", question)
			if status != http.StatusOK {
				failed++
				return body
			}
			return string(encode(t, decodeAll[row](t, body)[0]["rows"]))
		}
		// Release 0.5.0 refuses most conditions on the tables of a parenthesized join.
		const unsupported = "a reference to this table from within a nested join"
		got, want := ask(ours), ask(theirs)
		if got != want && (r != "d5df7d8" || !strings.Contains(want, unsupported)) {
			t.Errorf("%s\n got %.500s\nwant %.500s", text, got, want)
		}
	}
	if failed > len(texts)/2 {
		t.Errorf("%d of %d requests failed", failed, 2*len(texts))
	}
}

// mixedBooks returns a cluster of two old and two new nodes that has applied some commands.
func mixedBooks(t *testing.T, old, now program, commands []string) (*cluster, *client.Client) {
	c := newCluster(t, old)
	c.start(t, old, 1, 2)
	c.start(t, now, 3, 4)
	bank, err := client.Connect(t.Context(), c.dir, client.Options{Name: "bank"})
	check(t, err)
	t.Cleanup(func() { bank.Close() })
	_, err = bank.Submit(t.Context(), commands, juno.Batch, nil)
	check(t, err)
	return c, bank
}
