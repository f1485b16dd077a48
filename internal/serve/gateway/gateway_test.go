package gateway

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/gorillamux"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/oldrules"
)

// books is a ledger in this process, with what a gateway wants to know of it.
type books struct{ *node.Ledger }

func (b books) Genesis() *juno.Genesis { return b.Directory().Genesis }

func (b books) ClientOf(_ context.Context, key juno.KeyID) (string, error) {
	name, _ := b.Ledger.ClientOf(key)
	return name, nil
}

func (b books) NextRequest(_ context.Context, key juno.KeyID) (juno.RequestID, error) {
	_, next := b.Ledger.ClientOf(key)
	return next, nil
}

func (books) ConfirmsByDefault() bool                              { return false }
func (books) Confirm(ctx context.Context) (context.Context, error) { return ctx, nil }
func (books) Stale(context.Context) string                         { return "" }
func (books) Writers() string                                      { return "" }

func (b books) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	return b.SubmitSigned(ctx, juno.EntryCommand, payload)
}

func (b books) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	r, err := b.Ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	return juno.FormatReceipt(r)
}

// site is a gateway that tests ask. Every answer is held against the OpenAPI document.
type site struct {
	t      *testing.T
	ledger books
	alice  *node.Client
	*Gateway
	document routers.Router
}

func init() {
	// Lines are no document: what is in them the tests look at themselves.
	for _, form := range []string{typeLines, typeSSE} {
		openapi3filter.RegisterBodyDecoder(form, openapi3filter.PlainBodyDecoder)
	}
}

func newSite(t *testing.T, o Options) *site {
	t.Helper()
	return newSiteUnder(t, juno.RulesVersion(), o)
}

func newSiteUnder(t *testing.T, rules uint8, o Options) *site {
	t.Helper()
	path := t.TempDir()
	_, err := oldrules.Create(path, datadir.Options{Clients: []string{"alice", "bob"}}, rules)
	if err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := ledger.Close(); err != nil {
			t.Error(err)
		}
	})
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	doc, err := openapi3.NewLoader().LoadFromData(document)
	if err != nil {
		t.Fatal(err)
	}
	if err := doc.Validate(t.Context()); err != nil {
		t.Fatal(err)
	}
	router, err := gorillamux.NewRouter(doc)
	if err != nil {
		t.Fatal(err)
	}
	s := &site{t: t, ledger: books{ledger}, alice: alice, document: router}
	if o.Sign != nil {
		o.Sign = alice
	}
	s.Gateway = New(s.ledger, o)
	for _, text := range []string{
		"CreateCurrency USD 2", "CreateAccount alice", "CreateAccount bob",
		"AdjustAccount alice 100 USD", "transfer(alice->bob, 12.50 USD)",
	} {
		outcomes, err := alice.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || outcomes[0].Result.Status != juno.StatusOK {
			t.Fatalf("%s: %+v, %v", text, outcomes, err)
		}
	}
	return s
}

// ask sends a request and returns the answer. Headers come as "Name: value".
func (s *site) ask(method, path, body string, headers ...string) *httptest.ResponseRecorder {
	s.t.Helper()
	r := httptest.NewRequest(method, "http://127.0.0.1:7180"+path, strings.NewReader(body))
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		if name == "Host" {
			r.Host = value
		}
		r.Header.Set(name, value)
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	s.check(r, w, body)
	return w
}

// check holds an answer against the document.
func (s *site) check(r *http.Request, w *httptest.ResponseRecorder, body string) {
	s.t.Helper()
	route, params, err := s.document.FindRoute(r)
	if err != nil {
		if w.Code != http.StatusNotFound && w.Code != http.StatusMethodNotAllowed {
			s.t.Errorf("%s %s is not in the document: %v", r.Method, r.URL, err)
		}
		return
	}
	r.Body = io.NopCloser(strings.NewReader(body))
	input := &openapi3filter.RequestValidationInput{
		Request: r, PathParams: params, Route: route,
		Options: &openapi3filter.Options{
			AuthenticationFunc:    openapi3filter.NoopAuthenticationFunc,
			IncludeResponseStatus: true,
		},
	}
	err = openapi3filter.ValidateResponse(s.t.Context(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: input, Status: w.Code, Header: w.Header(),
		Body: io.NopCloser(bytes.NewReader(w.Body.Bytes())), Options: input.Options,
	})
	if err != nil {
		s.t.Errorf("%s %s: status %d, %s\n%v", r.Method, r.URL, w.Code, w.Body, err)
	}
}

func TestReading(t *testing.T) {
	s := newSite(t, Options{})
	for _, c := range []struct {
		path   string
		accept string
		status int
		want   string
	}{
		{"/v1/head", "", 200, `"index":6`},
		{"/v1/genesis", "", 200, `"genesis":"`},
		{"/v1/epochs", "", 200, `{"epochs":[]}`},
		{"/v1/epochs?from=x", "", 400, "number of an epoch"},
		{"/v1/status", "", 200, `"role":"leader"`},
		{"/v1/accounts/bob", "", 200, `["bob","USD","12.5",null,"0","open",6,`},
		{"/v1/accounts/bob?at=5", "", 200, `"count":1`},
		{"/v1/accounts/bob?at=99", "", 400, "99"},
		{"/v1/accounts/bob?at=x", "", 400, "number of an entry"},
		{"/v1/accounts?after=alice", "", 200, `"count":2`},
		{"/v1/accounts/alice/history?from=6", "", 200, `"changed","-12.5","87.5","alice"]]`},
		{
			"/v1/query?sql=SELECT+balance+FROM+accounts+WHERE+name=:n&arg.n=bob", "text/csv", 200,
			"balance\n12.5\n",
		},
		{"/v1/query?sql=SELECT+balanc+FROM+accounts", "", 400, `"offset":7`},
		{"/v1/query?sql=SELECT+1&wat=2", "", 400, "wat"},
		{"/v1/query?sql=SELECT+1+AS+n&format=csv", "text/html,*/*", 200, "n\n1\n"},
		{"/v1/query?sql=SELECT+1&format=xls", "", 400, "ndjson"},
		{"/v1/query?sql=DELETE+FROM+accounts", "", 400, "DELETE is refused"},
		{"/v1/query?sql=SELECT+1", "image/png", 406, "text/csv"},
		{"/v1/entries?from=6", "", 200, `{"index":6,"time":"`},
		{"/v1/entries?from=7", "", 200, ""},
		{"/v1/entries?limit=2", "", 200, `"text":"CreateCurrency USD 2"`},
		{"/v1/entries?limit=1000001", "", 400, "at most"},
		{"/v1/entries/6", "", 200, `"text":"transfer(alice->bob, 12.50 USD)"`},
		{"/v1/entries/7", "", 404, "no entry 7 yet"},
		{"/v1/entries/0", "", 400, "from 1"},
		{"/v1/entries/5/receipt", "", 200, `"`},
		{"/v1/entries/9/receipt", "", 404, "no entry 9 yet"},
		{"/v1/requests/alice/5", "", 200, `"status":"applied","index":6`},
		{"/v1/requests/alice/77", "", 404, "no request 77"},
		{"/v1/keys/0000000000000000", "", 404, "no client"},
		{"/v1/keys/x", "", 400, "16 hexadecimal digits"},
		{"/livez", "", 200, `{"live":true}`},
		{"/readyz", "", 200, `{"ready":true,"reasons":[]}`},
		{"/metrics", "", 200, "juno_applied_index 6"},
		{"/openapi.json", "", 200, `"openapi": "3.0.3"`},
		{"/v2", "", 404, "/openapi.json"},
	} {
		var headers []string
		if c.accept != "" {
			headers = append(headers, "Accept: "+c.accept)
		}
		w := s.ask("GET", c.path, "", headers...)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s: status %d, want %d with %s\n%s", c.path, w.Code, c.status, c.want, w.Body)
		}
		if w.Code >= 400 && w.Header().Get("Content-Type") != "application/problem+json" {
			t.Errorf("%s: content type %q", c.path, w.Header().Get("Content-Type"))
		}
	}
}

func TestQueryJSON(t *testing.T) {
	s := newSite(t, Options{})
	for _, c := range []struct {
		body   string
		status int
		want   string
	}{
		{
			`{"sql":"SELECT ?, ?, ?, ?, ?","args":["it's",12.50,true,null,9007199254740993]}`, 200,
			`[["it's","12.5",true,null,"9007199254740993"]]`,
		},
		{
			`{"sql":"SELECT :a","args":{"a":{"type":"time","value":"2026-01-01T00:00:00.000Z"}}}`,
			200, `[["2026-01-01T00:00:00.000Z"]]`,
		},
		{`{"sql":"SELECT name FROM accounts","at":3,"rows_max":1}`, 400, "rows"},
		{`{"sql":"SELECT count(*) FROM accounts WHERE balance > 0","at":3}`, 200, `[[0]]`},
		{`{"sql":"SELECT ?","args":[{"type":"amount"}]}`, 400, "args[0]"},
		{`{"sql":"SELECT ?","args":[1e999]}`, 400, "exact"},
		{`{"sql":"SELECT 1","arguments":[]}`, 400, "arguments"},
		{`{"sql":"SELECT 1"} x`, 400, "after the JSON"},
		{`{`, 400, "body"},
		{`{"sql":"` + strings.Repeat(" ", bodyBytesMax) + `"}`, 413, "longer"},
	} {
		w := s.ask("POST", "/v1/query", c.body)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%.80s: status %d, want %d with %s\n%.300s", c.body, w.Code, c.status, c.want,
				w.Body)
		}
	}
	w := s.ask("POST", "/v1/query", `{"sql":"SELECT 1"}`, "Content-Type: text/plain")
	if w.Code != http.StatusUnsupportedMediaType {
		t.Errorf("a form of another site: status %d", w.Code)
	}
	w = s.ask("POST", "/v1/query", `{"sql":"SELECT value FROM generate_series(1, 3)"}`,
		"Accept: application/x-ndjson")
	lines := strings.Split(strings.TrimSpace(w.Body.String()), "\n")
	if len(lines) != 5 || lines[1] != "[1]" || lines[4] != `{"count":3}` {
		t.Errorf("lines: %q", lines)
	}
}

// TestCommands: the gateway carries what clients sign, once, and signs nothing itself.
func TestCommands(t *testing.T) {
	s := newSite(t, Options{})
	key, err := s.ledger.Directory().ClientKey("alice")
	if err != nil {
		t.Fatal(err)
	}
	id := key.Public().ID()
	var next struct {
		Client      string         `json:"client"`
		NextRequest juno.RequestID `json:"next_request"`
	}
	w := s.ask("GET", "/v1/keys/"+id.String(), "")
	if err := json.Unmarshal(w.Body.Bytes(), &next); err != nil || next.Client != "alice" ||
		next.NextRequest != 6 {
		t.Fatalf("%s: %v", w.Body, err)
	}
	send := func(text string, request juno.RequestID, spoil bool) *httptest.ResponseRecorder {
		c := juno.Command{
			Request: next.NextRequest + request, Language: juno.DetectLanguage(text), Text: text,
		}
		c.Sign(key, s.ledger.Genesis().ID())
		if spoil {
			c.Signature[3] ^= 1
		}
		return s.ask("POST", "/v1/commands",
			`{"command":"`+base64.StdEncoding.EncodeToString(c.Payload())+`"}`)
	}
	for _, c := range []struct {
		text    string
		request juno.RequestID
		spoil   bool
		status  int
		want    string
	}{
		{"transfer(alice->bob, 2.50 USD)", 0, false, 200, `"status":"applied","index":7`},
		{"transfer(alice->bob, 2.50 USD)", 0, false, 200, `"replayed":true`},
		{"transfer(alice->bob, 3 USD)", 0, false, 409, "another command"},
		{"transfer(alice->bob, 99 USD)", 1, false, 422, `"code":"E-FUNDS"`},
		{"transfer(alice->bob, 1 USD)", 2, true, 422, "signature"},
	} {
		w := send(c.text, c.request, c.spoil)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s: status %d, want %d with %s\n%s", c.text, w.Code, c.status, c.want, w.Body)
		}
	}
	for body, want := range map[string]int{
		`{"text":"transfer(alice->bob, 1 USD)"}`: 403, `{}`: 400, `{"command":"x"}`: 400,
		`{"command":"eHh4"}`: 422,
	} {
		if w := s.ask("POST", "/v1/commands", body); w.Code != want {
			t.Errorf("%s: status %d, want %d: %s", body, w.Code, want, w.Body)
		}
	}
}

// TestSigning: a gateway with a key signs for those who may submit, and says whose key it is.
func TestSigning(t *testing.T) {
	s := newSite(t, Options{Sign: &node.Client{}})
	w := s.ask("POST", "/v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`)
	if w.Code != 200 || !strings.Contains(w.Body.String(), `"client":"alice"`) {
		t.Errorf("status %d: %s", w.Code, w.Body)
	}
	w = s.ask("GET", "/v1/status", "")
	if !strings.Contains(w.Body.String(), `"signs_as":"alice"`) {
		t.Errorf("status: %s", w.Body)
	}
	w = httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://127.0.0.1:7180/", nil))
	if !strings.Contains(w.Body.String(), "has the key of alice") {
		t.Errorf("the first page does not say whose key the gateway has:\n%s", w.Body)
	}
	// A page of another site makes the browser of somebody beside the gateway send this.
	w = s.ask("POST", "/v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`,
		"Origin: https://evil.example", "Sec-Fetch-Site: cross-site")
	if w.Code != http.StatusForbidden {
		t.Errorf("from another site: status %d", w.Code)
	}
	w = s.ask("GET", "/v1/accounts/alice", "", "Host: evil.example")
	if w.Code != http.StatusMisdirectedRequest {
		t.Errorf("a name that points here: status %d", w.Code)
	}
}

const tokensFile = `# what programs may do
reader 2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b read
shop   9f735e0df9a1ddc702bf0a1a7b83033f9f7153a00c29de82cedadc9957289b05 submit
`

func TestTokens(t *testing.T) {
	tokens, err := ReadTokens(strings.NewReader(tokensFile))
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, Options{Tokens: tokens})
	for _, c := range []struct {
		token        string
		reads, sends int
	}{{"", 401, 401}, {"wrong", 401, 401}, {"secret", 200, 403}, {"testpassword", 200, 400}} {
		reads := s.ask("GET", "/v1/head", "", "Authorization: Bearer "+c.token)
		sends := s.ask("POST", "/v1/commands", "{}", "Authorization: bearer "+c.token) // any case
		if reads.Code != c.reads || sends.Code != c.sends {
			t.Errorf("token %q: reading %d, want %d; sending %d, want %d", c.token, reads.Code,
				c.reads, sends.Code, c.sends)
		}
	}
	if w := s.ask("GET", "/livez", ""); w.Code != 200 {
		t.Errorf("livez: %d", w.Code)
	}
	for _, bad := range []string{"a b", "a zz read", "a " + strings.Repeat("0", 64) + " none"} {
		if _, err := ReadTokens(strings.NewReader(bad)); err == nil {
			t.Errorf("%q was read", bad)
		}
	}
}

// TestDocument: the document names every route, and no other.
func TestDocument(t *testing.T) {
	doc, err := openapi3.NewLoader().LoadFromData(document)
	if err != nil {
		t.Fatal(err)
	}
	described := make(map[string]bool)
	for path, item := range doc.Paths.Map() {
		for method := range item.Operations() {
			described[method+" "+path] = true
		}
	}
	for _, r := range (&Gateway{metrics: &metrics{}}).routes() {
		if !described[r.pattern] {
			t.Errorf("%s is not in the document", r.pattern)
			continue
		}
		method, path, _ := strings.Cut(r.pattern, " ")
		success := doc.Paths.Value(path).GetOperation(method).Responses.Status(http.StatusOK)
		if _, marked := success.Value.Headers[unfitHeader]; marked != (r.role == RoleRead) {
			t.Errorf("%s has the header %s in the document: %t", r.pattern, unfitHeader, marked)
		}
		delete(described, r.pattern)
	}
	for _, r := range new(manager).routes() {
		if !described[r.pattern] && r.pattern != "/-/" {
			t.Errorf("%s is not in the document", r.pattern)
		}
		delete(described, r.pattern)
	}
	for pattern := range described {
		t.Errorf("%s is in the document only", pattern)
	}
}

// TestMetricNames holds the metrics against Prometheus' own rules.
func TestMetricNames(t *testing.T) {
	s := newSite(t, Options{Postgres: func() juno.PostgresReport {
		return juno.PostgresReport{Open: 7}
	}})
	s.ask("GET", "/v1/head", "")
	if w := s.ask("GET", "/metrics", ""); !strings.Contains(w.Body.String(),
		"\njuno_postgres_connections 7\n") {
		t.Errorf("the port for clients of PostgreSQL is missing:\n%s", w.Body)
	}
	problems, err := testutil.GatherAndLint(s.metrics.registry)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range problems {
		t.Errorf("%s: %s", p.Metric, p.Text)
	}
}

// TestWatching: the alerts and the dashboard in deploy name metrics that there are.
func TestWatching(t *testing.T) {
	m := newMetrics(&Gateway{})
	all := make(chan *prometheus.Desc, 100)
	for _, c := range []prometheus.Collector{
		m.requests, m.seconds, m.commands, &nodeCollector{}, &postgresCollector{},
		&queryCollector{},
		tokenCollector{},
		bookCollector{},
	} {
		c.Describe(all)
	}
	close(all)
	metrics := ""
	for d := range all {
		metrics += d.String()
	}
	for _, name := range []string{"alerts.yml", "alerts_test.yml", "grafana.json"} {
		rules, err := os.ReadFile(filepath.Join("..", "..", "..", "deploy", name))
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range regexp.MustCompile(`\bjuno_\w+`).FindAllString(string(rules), -1) {
			name = strings.TrimSuffix(name, "_bucket") // of a histogram
			if !strings.Contains(metrics, `"`+name+`"`) {
				t.Errorf("there is no metric %s", name)
			}
		}
	}
}
