package main

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/node"
)

// keyedAnswer is the response to a command with an Idempotency-Key.
type keyedAnswer struct {
	HTTP     int `json:"-"`
	Index    int
	Code     string
	Replayed bool
}

// sendKeyed serves a ledger for as long as it takes to send pairs of a key and a text.
func sendKeyed(t *testing.T, path string, calls ...[2]string) (answers []keyedAnswer) {
	t.Helper()
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	server, err := serveNode(t, ledger, ledger.Report, "bank")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	for _, call := range calls {
		body, _ := json.Marshal(map[string]string{"text": call[1]})
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost,
			server.URL()+"/v1/commands", strings.NewReader(string(body)))
		r.Header = http.Header{"Content-Type": {"application/json"}, "Idempotency-Key": {call[0]}}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		a := keyedAnswer{HTTP: response.StatusCode}
		err = json.NewDecoder(response.Body).Decode(&a)
		if response.Body.Close(); err != nil {
			t.Fatal(err)
		}
		answers = append(answers, a)
	}
	return answers
}

func TestKeySurvivesRestore(t *testing.T) {
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	books := in("books")
	printed(t, "init", books, "--clients", "bank")
	printed(t, "shell", books, "-c", "CreateCurrency USD 2", "-c", "CreateAccount ann", "-c",
		"CreateAccount bob", "-c", "AdjustAccount ann 10 USD")
	paid := [2]string{"paid", "transfer(ann->bob, 1 USD)"}
	refused := [2]string{"refused", "transfer(ann->bob, 50 USD)"}
	first := sendKeyed(t, books, paid, refused, [2]string{"funds", "AdjustAccount ann 100 USD"})
	if first[0].Code != "" || first[1].Code != "E-FUNDS" || first[2].Code != "" {
		t.Fatalf("the first answers: %+v", first)
	}
	printed(t, "backup", books, in("backup"))
	printed(t, "snapshot", "create", books)
	printed(t, "snapshot", "export", books, in("books.juno"))
	printed(t, "snapshot", "import", in("books.juno"), in("imported"), "--keys", books)

	// Bob's balance, and the payments in the log: the import has the keys only in its snapshot.
	for path, want := range map[string]string{in("backup"): "1,1\n", in("imported"): "1,0\n"} {
		printed(t, "promote", path, "--accept-loss")
		got := sendKeyed(t, path, paid, refused, [2]string{paid[0], refused[1]})
		for i, want := range first[:2] {
			if want.Replayed = true; got[i] != want {
				t.Errorf("%s: got %+v, want %+v", path, got[i], want)
			}
		}
		if got[2].HTTP != http.StatusUnprocessableEntity {
			t.Errorf("%s: another text under a used key: %+v", path, got[2])
		}
		if got := printed(t, "shell", path, "--format", "csv", "-c", "SELECT balance, "+
			"(SELECT count(*) FROM transfers WHERE target = name) FROM accounts WHERE name = 'bob'",
		); !strings.HasSuffix(got, "\n"+want) {
			t.Errorf("%s: bob's balance and payments: %q, want %q", path, got, want)
		}
	}
}
