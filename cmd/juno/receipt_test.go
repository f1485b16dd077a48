package main

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/internal/cli"
	"juno/internal/test/testenv"
)

func TestReceiptsPage(t *testing.T) {
	typeHere(t, filepath.Join("..", "..", "docs", "books", "RECEIPTS.md"))
}

// TestReceiptsOfCluster: every receipt that a cluster of four issues verifies, with its result
// wherever other nodes can be asked.
func TestReceiptsOfCluster(t *testing.T) {
	testenv.Slow(t)
	const refused, none = "proven: its result is refused E-NOACCT", "the receipt holds no result"
	v := newVillage(t, 4)
	k, err := connect(t.Context(), cli.Console{Err: t.Output()}, v.Paths[0], "alice")
	if err != nil {
		t.Fatal(err)
	}
	defer k.Close()
	outcomes, err := k.SubmitEach(t.Context(), []string{"transfer(a->b, 1%1)"}, juno.Single, nil)
	if err != nil {
		t.Fatal(err)
	}
	index := strconv.FormatUint(uint64(outcomes[0].Index), 10)
	file := filepath.Join(t.TempDir(), "receipt.json")
	wantOld(t, cli.ExitOK, "", "receipt", "--connect", v.Paths[0], index, "-o", file)
	wantOld(t, cli.ExitOK, refused, "verify", file, "--unpinned", "--any-result")

	// Only the first node has keys of clients.
	for node, want := range []string{refused, none} {
		s := v.Nodes[node]
		if err := s.Ledger.AwaitExecuted(t.Context(), outcomes[0].Index); err != nil {
			t.Fatal(err)
		}
		g, err := serveNode(t, s.Ledger, s.Report, "")
		if err != nil {
			t.Fatal(err)
		}
		v.url = g.URL()
		status, text, _ := v.ask("/v1/entries/"+index+"/receipt", "")
		_, proof, _ := v.ask("/v1/query/receipt", `{"sql":"SELECT count(*) FROM accounts"}`)
		if !strings.Contains(proof, []string{`"readings"`, "one node of a cluster"}[node]) {
			t.Errorf("the query receipt of node %d: %s", node+1, proof)
		}
		if err := g.Close(); err != nil || status != http.StatusOK {
			t.Fatalf("status %d, %v: %s", status, err, text)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		wantOld(t, cli.ExitOK, want, "verify", file, "--unpinned", "--any-result")
	}

	v.Stop(2)
	wantOld(t, cli.ExitOK, "--connect", "receipt", v.Paths[1], index, "-o", file)
	wantOld(t, cli.ExitVerify, "it has no result", "verify", file, "--unpinned")
	wantOld(t, cli.ExitOK, none, "verify", file, "--unpinned", "--any-result")
}
