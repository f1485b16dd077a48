package gateway

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

func TestUnusableKeyIsRefused(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}, ParseWrite: sql.ParseWrite})
	send := func(route, body string, keys ...string) int {
		method, path, _ := strings.Cut(route, " ")
		r := httptest.NewRequest(method, "http://127.0.0.1:7180"+path, strings.NewReader(body))
		r.Header = http.Header{"Content-Type": {typeJSON}, "Idempotency-Key": keys}
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		return w.Code
	}
	before := s.ledger.Head().Index
	for _, write := range [][2]string{
		{"POST /v1/commands", `{"text":"` + payOne + `"}`},
		{"POST /v1/commands", `{"sql":"INSERT INTO accounts (name) VALUES ('c')"}`},
		{"POST /v1/commands", `{"command":"AAAA"}`},
		{"POST /v1/journal", `{` + oneDollar + `}`},
		{"POST /v1/journal/reversals", `{"reverses":"r"}`},
		{"POST /v1/accounts", `{"name":"d"}`},
		{"PATCH /v1/accounts/bob", `{"kind":"asset"}`},
	} {
		for _, keys := range [][]string{
			{""},
			{`""`},
			{" \t"},
			{`" "`},
			{"a", "b"},
			{"", "a"},
			{`"";v=1`},
			{`"a", "b"`},
			{`"a";v=1,b`},
			{`"a",`},
			{`"a", "a"`, `"b"`},
		} {
			if got := send(write[0], write[1], keys...); got != http.StatusBadRequest {
				t.Errorf("%s with the keys %q: status %d", write, keys, got)
			}
		}
	}
	if got := s.ledger.Head().Index; got != before {
		t.Errorf("the log grew from %d to %d", before, got)
	}
	if got := send("POST /v1/accounts", `{"name":"e"}`, "a", `"a"`); got != http.StatusOK {
		t.Errorf("one key twice: status %d", got)
	}
}

// sweep moves all of bob's money to the account that is its argument.
const sweep = "INSERT INTO transfers (source, target, amount, currency) " +
	"SELECT name, ?, balance, currency FROM accounts WHERE name = 'bob' AND balance > 0"

// keyedSQL posts a statement with an Idempotency-Key, and wants an HTTP status.
func (s *site) keyedSQL(status int, key, text string, args ...any) (a outcome) {
	s.t.Helper()
	body, _ := json.Marshal(map[string]any{"sql": text, "args": args})
	w := s.ask("POST", "/v1/commands", string(body), "Idempotency-Key: "+key)
	if w.Code != status {
		s.t.Errorf("%s %v: status %d, want %d: %s", text, args, w.Code, status, w.Body)
	} else if o, logged := loggedOutcomeIn(w); logged {
		return o
	}
	return a
}

func (s *site) newGateway() {
	s.Gateway = New(s.ledger, Options{Sign: s.alice, ParseWrite: sql.ParseWrite})
}

func TestRetryOfInsertSelect(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, Options{})
	s.newGateway()
	s.keyed("fund", payOne)
	first := s.keyedSQL(200, "k", sweep, "alice")
	if s.wantCell("0", bobBalance); first.Status != statusApplied || first.Replayed {
		t.Fatalf("%+v", first)
	}
	first.Replayed = true
	for _, rows := range []string{"no rows", "other rows"} {
		s.newGateway()
		if got := s.keyedSQL(200, "k", sweep, "alice"); got != first {
			t.Errorf("%s:\n got %+v\nwant %+v", rows, got, first)
		}
		s.keyedSQL(422, "k", sweep, "bob")
		s.keyedSQL(422, "k", sweep+" AND true", "alice")
		s.keyed(rows, payOne)
	}
	s.wantCell("2", bobBalance)
}

// An attempt that is still on its way must not pay once the caller was told "no rows".
func TestKeyWithoutRowsNeverPays(t *testing.T) {
	s := newSite(t, Options{})
	s.newGateway()
	s.keyedSQL(200, "first", sweep, "alice")
	s.keyedSQL(422, "k", sweep, "alice")
	s.keyedSQL(422, "k", sweep, "alice")
	s.keyed("fund", payOne)
	s.keyedSQL(422, "k", sweep, "alice")
	s.wantCell("1", bobBalance)
}

func TestKeyWithoutRowsSaysThatItIsUsed(t *testing.T) {
	s := newSite(t, Options{})
	s.newGateway()
	body, _ := json.Marshal(map[string]any{"sql": sweep + " AND false", "args": []string{"alice"}})
	s.expect("POST /v1/commands", string(body), 422, "Nothing was written")
	for range 2 {
		s.expect("POST /v1/commands", string(body), 422,
			`"hint":"No row was inserted, and entry 7 records that under the Idempotency-Key. `+
				`To try again, use a new key."`, "Idempotency-Key: k")
	}
	s.wantCell("1", "SELECT count(*) FROM commands WHERE log_index = 7 AND body IS NULL")
	s.expect("GET /v1/entries/7", "", 200, "E-SYNTAX")
}

func TestRetryGeneratesNothingNew(t *testing.T) {
	s := newSite(t, Options{})
	s.newGateway()
	s.expect("POST /v1/journal", `{"reference":"r",`+oneDollar+`}`, 200, isApplied)
	const transfers = `{"sql":"INSERT INTO transfers (source, target, amount, currency) VALUES `
	for _, write := range [][2]string{
		{"POST /v1/journal", `{"tags":{"a":"1","b":"2","c":"3"},` + oneDollar + `}`},
		{"POST /v1/journal/reversals", `{"reverses":"r"}`},
		{"POST /v1/accounts", `{"name":"d"}`},
		{"PATCH /v1/accounts/bob", `{"kind":"liability"}`},
		{"POST /v1/commands", transfers + `('alice','bob',1,'USD'), ('alice','d',1,'USD')"}`},
		{"POST /v1/commands", `{"sql":"INSERT INTO postings (account, side, amount, currency) ` +
			`VALUES ('alice','D',1,'USD'), ('bob','C',1,'USD') RETURNING replayed"}`},
	} {
		key := "Idempotency-Key: " + write[1]
		s.expect(write[0], write[1], 200, isApplied, key)
		s.expect(write[0], write[1], 200, `"replayed":true`, key)
	}
}

// While a node waits for its archive, reads of the history can be retried, and writes go on.
func TestEntriesThatAreBeingRebuilt(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	s.keyed("old", payOne)
	export, path := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "part")
	_, err := s.ledger.Export(t.Context(), export, false)
	must(t, err)
	_, err = node.Import(t.Context(), export, path,
		node.ImportOptions{Keys: s.ledger.Directory().Path})
	must(t, err)
	s.open(path)
	must(t, s.ledger.Close())
	t.Setenv("JUNO_ARCHIVE", t.TempDir())
	s.open(path)
	s.newGateway()
	for _, route := range []string{"/v1/entries?from=1", "/v1/entries/5", "/v1/entries/5/receipt"} {
		s.expect("GET "+route, "", 503, "being rebuilt")
	}
	s.expect("POST /v1/query", `{"sql":"SELECT count(*) FROM journal"}`, 503, "being rebuilt")
	for _, replayed := range []bool{false, true} {
		a, swept := s.keyed("new", payOne), s.keyedSQL(200, "sweep", sweep, "alice")
		if a.Index == 0 || a.Replayed != replayed || swept.Replayed != replayed {
			t.Errorf("%+v, %+v, want replayed %t", a, swept, replayed)
		}
		s.newGateway()
	}
}

func TestEntriesBeforeTheSnapshot(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	const tooMuch = "transfer(alice->bob, 500 USD)"
	s.keyed("k", tooMuch)
	s.newGateway()
	swept := s.keyedSQL(200, "sweep", sweep, "alice")
	export, path := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "part")
	_, err := s.ledger.Export(t.Context(), export, false)
	must(t, err)
	_, err = node.Import(t.Context(), export, path,
		node.ImportOptions{Keys: s.ledger.Directory().Path})
	must(t, err)
	s.open(path)
	s.newGateway()
	s.expect("GET /v1/entries/5", "", 410, "the setting archive")
	s.expect("GET /v1/entries?from=1", "", 410, "the setting archive")
	s.expect("GET /v1/entries/5/receipt", "", 410, "entries 1 to 8 are not held here")
	if a := s.keyed("k", tooMuch); !strings.HasSuffix(a.Message, "that holds that entry") {
		t.Errorf("%+v", a)
	}
	if a := s.keyedSQL(200, "sweep", sweep, "alice"); !a.Replayed || a.Index != swept.Index {
		t.Errorf("%+v, want a replay of %+v", a, swept)
	}
}
