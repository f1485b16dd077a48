package gateway

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// A caller that reads only the HTTP status must learn of every refusal, also of a stored one.
func TestRefusalHasStatus422(t *testing.T) {
	s := newSigningSite(t)
	car := strings.ReplaceAll(oneDollar, `"1"`, `"500"`)
	const insert = `{"sql":"INSERT INTO transfers (source, target, currency, amount) ` +
		`VALUES ('alice', 'bob', 'USD', 500)"}`
	for i, c := range []struct{ route, body, code string }{
		{"POST /v1/journal", "{" + car + "}", "E-FUNDS"},
		{"POST /v1/journal/reversals", `{"reverses":"x"}`, "E-NOENTRY"},
		{"POST /v1/journal/refunds", `{"entry":"x","amount":"1","currency":"USD"}`, "E-NOENTRY"},
		{"POST /v1/journal/tags", `{"entry":"x","key":"k","value":"v"}`, "E-NOENTRY"},
		{"POST /v1/pending", `{"reference":"h",` + car + "}", "E-FUNDS"},
		{"POST /v1/pending/captures", `{"entry":"x"}`, "E-NOENTRY"},
		{"POST /v1/pending/adjustments", `{"entry":"x","for":"1 day"}`, "E-NOENTRY"},
		{"POST /v1/pending/voids", `{"entry":"x"}`, "E-NOENTRY"},
		{"POST /v1/accounts", `{"name":"bob"}`, "E-ACCT-EXISTS"},
		{"PATCH /v1/accounts/nobody", `{"status":"frozen"}`, "E-NOACCT"},
		{"POST /v1/batches", batchOf("{"+oneDollar+"}", "{"+car+"}"), "E-FUNDS"},
		{"POST /v1/commands", `{"text":"transfer(alice->bob, 500 USD)"}`, "E-FUNDS"},
		{"POST /v1/commands", insert, "E-FUNDS"},
	} {
		key := "Idempotency-Key: " + string(rune('a'+i))
		method, path, _ := strings.Cut(c.route, " ")
		for attempt, headers := range [][]string{nil, {key}, {key}} {
			w := s.ask(method, path, c.body, headers...)
			got := w.Body.String()
			if w.Code != http.StatusUnprocessableEntity ||
				w.Header().Get("Content-Type") != "application/problem+json" ||
				!strings.Contains(got, `"code":"`+c.code+`"`) ||
				!strings.Contains(got, `"index":`) ||
				strings.Contains(got, `"replayed":true`) != (attempt == 2) {
				t.Errorf("%s, attempt %d: %d %s", c.route, attempt, w.Code, got)
			}
		}
	}
	s.wantCell("12.5", bobBalance)

	// These two routes are asked for outcomes, so they succeed.
	s.expect(eachRoute, batchOf("{"+car+"}"), 200, `"status":"refused"`)
	s.expect("POST /v1/commands", `{"text":"Void \"x\"","request":4000}`, 422, "E-NOENTRY")
	s.expect("GET /v1/requests/alice/4000", "", 200, `"status":"refused"`)
}

func TestNullNeverWidensAWrite(t *testing.T) {
	s := signingSite(t)
	entry := func(fields string) string { return "{" + fields + oneDollar + "}" }
	const part, pay = `"amount":"1","currency":"USD"`, `{"text":"transfer(alice->bob, 1 USD)"`
	null := entry(`"reference":null,`)
	before := s.count(logLength)
	for _, c := range []struct{ path, body, want string }{
		{"/v1/journal", null, "reference: it is null"},
		{"/v1/journal", entry(`"id":null,`), "id: it is null"},
		{"/v1/journal", entry(`"reference":"r","expect":null,`), "expect: it is null"},
		{"/v1/batches", batchOf(entry(""), null), "entries[1]: reference"},
		{"/v1/batches/each", batchOf(null, entry("")), "entries[0]: reference"},
		{"/v1/journal/refunds", `{"entry":"r","reference":null,` + part + "}", "reference"},
		{"/v1/journal/refunds", `{"entry":"r","amount":null,"currency":"USD"}`, "send a reversal"},
		{"/v1/pending/captures", `{"entry":"h","keep":true,"id":null,` + part + "}", "id"},
		{"/v1/pending/captures", `{"entry":"h","force":true,"reference":null}`, "reference"},
		{"/v1/pending", entry(`"reference":"h","until":null,`), "until: it is null"},
		{"/v1/pending", entry(`"reference":"h","for":null,`), "for: it is null"},
		{"/v1/accounts", `{"name":"a","ceiling":null}`, "ceiling: it is null"},
		{"/v1/accounts", `{"name":"a","currencies":null}`, "currencies: it is null"},
		{"/v1/commands", pay + `,"request":null}`, "request: it is null"},
		{"/v1/commands?dry_run=1", pay + "}", "dry_run"},
	} {
		s.expect("POST "+c.path, c.body, 400, c.want)
	}
	if got := s.count(logLength); got != before {
		t.Errorf("the log has %d entries, want %d", got, before)
	}

	// In these writes a null takes nothing away.
	for _, c := range []struct{ route, body, key string }{
		{"POST /v1/journal", entry(`"memo":null,"date":null,"expect":[],`), ""},
		{"POST /v1/journal", entry(`"reference":null,"id":"p",`), ""},
		{"POST /v1/journal", entry(`"reference":"r","id":null,`), ""},
		{"POST /v1/journal", null, "k1"},
		{"POST /v1/batches", batchOf(null), "k2"},
		{"POST /v1/batches/each", batchOf(null), "k3"},
		{"POST /v1/commands", pay + `,"request":null}`, "k4"},
		{"POST /v1/journal/reversals", `{"reverses":"r","reference":null}`, ""},
		{"POST /v1/pending", entry(`"reference":"h","until":null,"for":"1 day",`), ""},
		{"POST /v1/pending/adjustments", `{"entry":"h","until":null,` + part + "}", ""},
		{"POST /v1/pending/captures", `{"entry":"h","reference":null}`, ""},
		{"PATCH /v1/accounts/bob", `{"kind":"income","ceiling":null,"currencies":null}`, ""},
	} {
		var headers []string
		if c.key != "" {
			headers = []string{"Idempotency-Key: " + c.key}
		}
		s.expect(c.route, c.body, 200, isApplied, headers...)
	}
}

func TestReferenceTwiceInABatchNamesNoEntry(t *testing.T) {
	entry := func(memo string) string {
		return `{"reference":"r","memo":"` + memo + `",` + oneDollar + "}"
	}
	signingSite(t).expect("POST /v1/batches", batchOf(entry("a"), entry("b")), 422, "is used twice")
}

// statusWith returns the HTTP status with which a route gives a response that contains a text.
func statusWith(path, text string) int {
	if strings.HasPrefix(text, `"E-`) && path != "/v1/batches/each" {
		return http.StatusUnprocessableEntity
	}
	return http.StatusOK
}

// loggedOutcomeIn returns the outcome in the response to a write, if the ledger has logged it.
func loggedOutcomeIn(w *httptest.ResponseRecorder) (o outcome, logged bool) {
	var into any = &o
	if w.Code == http.StatusUnprocessableEntity {
		o.Status = statusRefused
		into = &refusal{outcome: &o}
	}
	err := json.Unmarshal(w.Body.Bytes(), into)
	return o, err == nil && o.Index != 0
}
