package gateway

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// forgetful executes what it is sent, and does not hear of the outcome, as after a timeout.
type forgetful struct{ *node.Client }

func (f forgetful) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := f.Client.SubmitEach(ctx, texts, mode, progress)
	for i := range outcomes {
		outcomes[i] = juno.Outcome{Request: outcomes[i].Request, Err: juno.ErrUnknown}
	}
	return outcomes, err
}

// TestTextAgain: whoever does as an answer without an outcome advises pays once.
func TestTextAgain(t *testing.T) {
	s := newSite(t, Options{})
	s.Gateway = New(s.ledger, Options{Sign: forgetful{s.alice}})
	paid := func(amount string) int64 {
		t.Helper()
		rows, err := s.ledger.Query(t.Context(), juno.Query{
			Text: "SELECT count(*) FROM commands WHERE body LIKE '%, " + amount + " USD)'",
		})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		row, _ := rows.Next()
		return row[0].Integer
	}
	send := func(status int, want, body string, headers ...string) string {
		t.Helper()
		w := s.ask("POST", "/v1/commands", body, headers...)
		if w.Code != status || !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s: status %d, want %d with %s\n%s", body, w.Code, status, want, w.Body)
		}
		return w.Body.String()
	}

	// By the number that the answer names.
	var p problem
	body := send(504, `"request":"/v1/requests/alice/6"`, `{"text":"transfer(alice->bob, 1 USD)"}`)
	if err := json.Unmarshal([]byte(body), &p); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(p.Hint, `"request":6`) || strings.Contains(p.Hint, "same bytes") {
		t.Errorf("the hint is %q", p.Hint)
	}
	if w := s.ask("GET", p.Request, ""); w.Code != http.StatusOK {
		t.Errorf("%s: status %d: %s", p.Request, w.Code, w.Body)
	}
	send(200, `"replayed":true`, `{"text":"transfer(alice->bob, 1 USD)","request":6}`)
	send(409, "another command", `{"text":"transfer(alice->bob, 7 USD)","request":6}`)
	send(400, "number already", `{"command":"eHh4","request":6}`)
	if n := paid("1"); n != 1 {
		t.Errorf("paid %d times by number", n)
	}

	// By a key of the caller's own.
	const key = "Idempotency-Key: order 17"
	send(504, "alice/7", `{"text":"transfer(alice->bob, 2 USD)"}`, key)
	s.Gateway = New(s.ledger, Options{Sign: s.alice})
	send(200, `"replayed":true`, `{"text":"transfer(alice->bob, 2 USD)"}`, key)
	send(422, "another text", `{"text":"transfer(alice->bob, 3 USD)"}`, key)
	send(400, "not both", `{"text":"transfer(alice->bob, 2 USD)","request":7}`, key)
	if n := paid("2"); n != 1 {
		t.Errorf("paid %d times by key", n)
	}
	var all sync.WaitGroup
	for range 20 {
		all.Go(func() {
			s.ask("POST", "/v1/commands", `{"text":"transfer(alice->bob, 4 USD)"}`,
				"Idempotency-Key: order 18")
		})
	}
	all.Wait()
	if n := paid("4"); n != 1 {
		t.Errorf("paid %d times at once", n)
	}
}

// TestSQLIsSigned: values that callers send beside their text stay values.
func TestSQLIsSigned(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, Options{})
	s.Gateway = New(s.ledger, Options{Sign: s.alice, ParseWrite: sql.ParseWrite})
	const insert = `"sql":"INSERT INTO transfers (source, target, amount, currency, memo) ` +
		`VALUES ('alice', :to, :amount, 'USD', :memo)"`
	for _, c := range []struct {
		status     int
		body, want string
	}{
		{200, `{` + insert + `,"args":{"to":"bob","amount":0.25,"memo":"a \"b\""}}`, "applied"},
		{
			422, `{` + insert + `,"args":{"to":"bob, 1 USD)","amount":"0.25","memo":null}}`,
			"E-NOACCT",
		},
		{
			400, `{` + insert + `,"args":{"to":"bob","amount":1,` +
				`"memo":"a\u0000b"}}`,
			"is not UTF-8 without zero bytes",
		},
		{400, `{` + insert + `}`, "parameter :to has no value"},
		{400, `{"text":"transfer(alice->bob, 1 USD)","args":[1]}`, "args only with sql"},
		{400, `{"text":"transfer(alice->bob, 1 USD)",` + insert + `}`, "Want one of"},
		{422, `{"sql":"INSERT INTO accounts (name) SELECT 'x' WHERE 0"}`, "no rows"},
		{413, `{"sql":"INSERT INTO accounts (name) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL ` +
			`SELECT i + 1 FROM n) SELECT 'a' || i FROM n"}`, "rows exceed"},
		{400, `{"sql":"DELETE FROM accounts"}`, "DELETE"},
		{200, `{"sql":"CALL transfer!(?, ?, ?, ?)","args":["alice","bob","USD",0.5]}`, "applied"},
	} {
		w := s.ask("POST", "/v1/commands", c.body)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s: status %d, want %d with %s\n%s", c.body, w.Code, c.status, c.want, w.Body)
		}
	}
}
