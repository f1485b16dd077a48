package compat

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/bench/audit"
	sqlquery "juno/internal/query"
	"juno/internal/sql/ties"
)

var (
	mixedQueries = flag.Int("mixed-queries", 14, "generated queries for a mixed cluster")
	mixedJoins   = flag.Int("mixed-joins", 40, "generated joins for a mixed cluster")
	mixedSeed    = flag.Int64("mixed-seed", 1, "seed of the generated joins and their ledger")
)

// A receipt needs only two signatures, so the rows of both versions are also compared directly.
func TestMixedClusterSignsAuditQueries(t *testing.T) {
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	books := audit.Books{Seed: 1, Entries: 4500, Holds: true}
	c, _ := mixedBooks(t, old, now, books.Commands())
	everyday, _ := books.Everyday()
	shell := []string{"shell", "--dialect", juno.DialectPostgres}
	var queries []juno.Query
	for _, q := range append(everyday, books.Queries(1, *mixedQueries)...) {
		if q.Shape == audit.Limited {
			q.Text = fmt.Sprintf("SET STATEMENT scope = '%q' FOR %s", audit.Scope, q.Text)
		}
		receipt := filepath.Join(t.TempDir(), "receipt.json")
		now.run(t, slices.Concat([]string{
			"receipt", "-o", receipt, "--dialect", juno.DialectPostgres, "--query", q.Text,
		}, c.as("bank"))...)
		old.run(t, "verify", receipt, pinTo(t, c.dir))
		if q.Shape == audit.Transaction {
			now.run(t, slices.Concat(shell, c.as("bank"),
				[]string{"-c", "BEGIN; " + audit.Write + "; " + q.Text + "; ROLLBACK;"})...)
		}
		request, err := sqlquery.Decode(juno.Query{Text: q.Text, Dialect: juno.DialectPostgres})
		check(t, err)
		request.Set(request.Settings())
		queries = append(queries, juno.Query{Text: request.Text})
	}
	c.stop(t, 1, 2, 3, 4)
	ours, theirs := now.gateway(t, c.node(3)), old.gateway(t, c.node(1))
	for _, q := range queries {
		if err := compareGateways(t, ours, theirs, q); err != nil {
			t.Errorf("%s: %v", q.Text, err)
		}
	}
}

func TestMixedClusterAgreesOnJoins(t *testing.T) {
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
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
	uncompared, planned := 0, 0
	isUncompared := func(err error) bool {
		return errors.Is(err, errBothRefuse) || errors.Is(err, errNewlyAnswered) ||
			errors.Is(err, ties.ErrUndecided)
	}
	compare := func(text string) error {
		return compareGateways(t, ours, theirs, juno.Query{Text: text, At: at})
	}
	for _, text := range texts {
		err := compare(text)
		if err != nil && !isUncompared(err) {
			planned++
			t.Logf("%s: %v", text, err)
			err = compare(audit.Determined(text))
		}
		switch {
		case err == nil:
		case isUncompared(err):
			uncompared++
			t.Logf("%s: %v", text, err)
		default:
			t.Errorf("%s: %v", text, err)
		}
	}
	if uncompared > len(texts)/4 {
		t.Errorf("%d of %d queries were not compared", uncompared, len(texts))
	}
	if planned > len(texts)/100 {
		t.Errorf("the plan decides the result of %d of %d queries", planned, len(texts))
	}
}

var (
	errBothRefuse    = errors.New("both gateways refuse it alike")
	errNewlyAnswered = errors.New("only the release refuses it")
)

// refusal is a gateway's answer to a failed query, without the hint, which may be reworded.
type refusal struct {
	Status, Offset  int
	Title, SQLState string
}

func (r refusal) Error() string {
	return fmt.Sprintf("%d, %s at offset %d: %s", r.Status, r.SQLState, r.Offset, r.Title)
}

// compareGateways requires the same result of two gateways, with tied rows as multisets.
func compareGateways(t *testing.T, ours, theirs string, q juno.Query) error {
	got, err := askGateway(t, ours, q)
	want, wantErr := askGateway(t, theirs, q)
	if err != nil && err.Error() == fmt.Sprint(wantErr) {
		return fmt.Errorf("%w: %w", errBothRefuse, err)
	} else if err == nil && wantErr != nil {
		return fmt.Errorf("%w: %w", errNewlyAnswered, wantErr)
	} else if err != nil {
		return fmt.Errorf("got error %v, want %v", err, wantErr)
	}
	run := func(q juno.Query) (juno.Rows, error) { return askGateway(t, ours, q) }
	verdict, err := ties.Compare(run, q, want.Cells)
	if err == nil && (verdict == ties.Different || !slices.Equal(got.Shape, want.Shape)) {
		err = fmt.Errorf("\n got %.900s\nwant %.900s", fmt.Sprint(got), fmt.Sprint(want))
	}
	return err
}

// askGateway returns a result whose cells are their JSON texts. The read is local, because the
// other nodes are stopped.
func askGateway(t *testing.T, url string, q juno.Query) (*juno.FixedRows, error) {
	fields := row{"sql": q.Text}
	if q.At != 0 {
		fields["at"] = q.At
	}
	status, body := request(t, "POST", url+"/v1/query?read=local", string(encode(t, fields)))
	if status != http.StatusOK {
		return nil, decodeAll[refusal](t, body)[0]
	}
	result := decodeAll[struct {
		Columns []struct{ Name string }
		Rows    [][]json.RawMessage
	}](t, body)[0]
	rows := &juno.FixedRows{Cells: make([][]juno.Value, len(result.Rows))}
	for _, c := range result.Columns {
		rows.Shape = append(rows.Shape, juno.Column{Name: c.Name})
	}
	for i, cells := range result.Rows {
		for _, cell := range cells {
			rows.Cells[i] = append(rows.Cells[i], juno.TextValue(string(cell)))
		}
	}
	return rows, nil
}

// mixedBooks returns a cluster of two old and two new nodes that has applied some commands.
func mixedBooks(t *testing.T, old, now program, commands []string) (*cluster, *client.Client) {
	c := newCluster(t, old)
	c.start(t, old, 1, 2)
	c.start(t, now, 3, 4)
	bank, err := client.Connect(t.Context(), c.dir, client.Options{Name: "bank"})
	check(t, err)
	t.Cleanup(func() { bank.Close() })
	_, err = bank.SubmitEach(t.Context(), commands, juno.Batch, nil)
	check(t, err)
	return c, bank
}
