package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/node"
	"juno/internal/write/typed"
)

func signingSite(t *testing.T) *site { return newSite(t, Options{Sign: &node.Client{}}) }

var instants = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+Z`)

// expect sends a request, and wants a status and a part of the answer, in which times are T.
func (s *site) expect(route, body string, status int, want string, headers ...string) {
	s.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	w := s.ask(method, path, body, headers...)
	got := instants.ReplaceAllString(w.Body.String(), "T")
	if w.Code != status || !strings.Contains(got, want) {
		s.t.Errorf("%s %.200s:\n got %d %.600s\nwant %d %s", route, body, w.Code, got, status, want)
	}
}

const (
	isApplied = `"status":"applied"`
	oneDollar = `"postings":[{"account":"alice","debit":"1","currency":"USD"},` +
		`{"account":"bob","credit":"1","currency":"USD"}]`
)

func TestTypedRoutes(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/accounts", `{"name":"cash","kind":"asset","floor":"none"}`, 200, isApplied)
	s.expect("POST /v1/accounts", `{"name":"sales","kind":"income","owner":"alice","floor":null,`+
		`"ceiling":{"USD":"200"},"tags":{"A":"1","a":"2"}}`, 200, isApplied)
	s.expect("POST /v1/accounts", `{"name":"cash"}`, 422, `"code":"E-ACCT-EXISTS"`)
	const postings = `"postings":[{"account":"cash","debit":"12.5","currency":"USD"},` +
		`{"account":"sales","credit":"12.5","currency":"USD"}]`
	const sale = `{"reference":"r","date":"2024-01-31","memo":"m","tags":{"k":"v"},` +
		postings + `}`
	s.expect("POST /v1/journal", sale, 200, isApplied+`,"index":10`)
	s.expect("POST /v1/journal", sale, 200, `"replayed":true`)
	s.expect("POST /v1/journal", `{"reference":"r",`+oneDollar+`}`, 422, `"code":"E-REFERENCE"`)
	s.expect("POST /v1/journal/reversals", `{"reverses":"r","reference":"s","date":"2024-02-01"}`,
		200, isApplied+`,"index":13`)
	s.expect("GET /v1/journal?reference=r&client=alice", "", 200, `{"index":13,"entries":[{`+
		`"index":10,"client":"alice","reference":"r","date":"2024-01-31","memo":"m",`+
		`"tags":{"k":"v"},"reverses":null,"reversed_by":13,"committed_at":"T",`+postings+
		`,"life":[{"event":"posted","index":10,`)
	s.expect("GET /v1/journal?reference=r&at=12", "", 200, `"reversed_by":null`)
	s.expect("GET /v1/journal?reference=s", "", 200, `"memo":null,"tags":null,"reverses":"r"`)
	s.expect("GET /v1/journal?reference=r&client=bob", "", 200, `{"index":13,"entries":[]}`)
	s.expect("GET /v1/journal?reference=r&at=9", "", 200, `{"index":9,"entries":[]}`)

	const cash = `"balances":[{"account":"cash","kind":"asset","currency":"USD",` +
		`"balance":"-12.5","book_balance":"12.5"`
	const funds = `,"pending_debits":"0","pending_credits":"0","available":"-12.5","version":1`
	const end = `}],"next":null,"total":{"USD":"12.5"}}`
	s.expect("GET /v1/balances?account=cash&date=2024-01-31", "", 200, `{"index":13,`+cash+end)
	s.expect("GET /v1/balances?account=cas&date=2024-01-31", "", 200, `"balances":[]`)
	s.expect("GET /v1/balances?account=cash&at=12", "", 200, `{"index":12,`+cash+funds+end)
	s.expect("GET /v1/balances?account=cash", "", 200, `"balance":"0"`)
	s.expect("GET /v1/balances?after=alice", "", 200, `"balances":[{"account":"bob","kind":null`)

	s.expect("PATCH /v1/accounts/bob", `{"ceiling":{"USD":"13"}}`, 200, isApplied)
	s.expect("POST /v1/journal", `{`+oneDollar+`}`, 422, `"code":"E-CEILING"`)
	s.expect("PATCH /v1/accounts/bob", `{"ceiling":"none","floor":"0"}`, 200, isApplied)
	s.expect("POST /v1/journal", `{`+oneDollar+`}`, 200, isApplied)
	s.expect("PATCH /v1/accounts/bob", `{"status":"frozen"}`, 200, isApplied)
	s.expect("POST /v1/journal", `{`+oneDollar+`}`, 422, `"code":"E-STATUS"`)
}

func TestTypedRetries(t *testing.T) {
	s := signingSite(t)
	for range 2 {
		s.expect("POST /v1/journal", `{`+oneDollar+`}`, 200, isApplied)
		s.expect("POST /v1/journal", `{`+oneDollar+`}`, 200, isApplied, "Idempotency-Key: pay")
		s.expect("POST /v1/accounts", `{"name":"c"}`, 200, isApplied, "Idempotency-Key: open")
	}
	s.expect("POST /v1/accounts", `{"name":"d"}`, 422, "", "Idempotency-Key: open")
	s.expect("GET /v1/balances?account=bob", "", 200, `"balance":"15.5"`)
	const nonces = "SELECT count(DISTINCT body) FROM commands WHERE body LIKE 'Post nonce %'"
	s.expect("GET /v1/query?sql="+url.QueryEscape(nonces), "", 200, `"rows":[[2]]`)

	s.options.Sign = silentSigner{s.alice}
	s.expect("POST /v1/journal", `{`+oneDollar+`}`, 504, "Only a request with a reference")
	s.options.Sign = nil
	s.expect("POST /v1/journal", `{`+oneDollar+`}`, 403, "signs nothing")
}

// silentSigner never learns an outcome.
type silentSigner struct{ Signer }

func (silentSigner) SubmitEach(context.Context, []string, juno.Mode, juno.Progress) (
	[]juno.Outcome, error,
) {
	return []juno.Outcome{{Request: 7, Err: juno.ErrUnknown}}, nil
}

func TestLookupHasIDs(t *testing.T) {
	s := signingSite(t)
	s.send("text", `Group ref "g" { Open "c"; Post debit "alice" 1 USD, credit "c" 1 USD; `+
		`Post id "x#y" ref "r" debit "alice" 2 USD, credit "bob" 1 USD, credit "c" 1 USD; `+
		`Reverse "r" id "back"; Post id "zero" debit "alice" 0 USD, credit "bob" 0 USD; `+
		`Post id "idle" run (now) }`)
	found, err := s.alice.LookupAll(t.Context(), "g")
	must(t, err)
	var ids []string
	for _, e := range found {
		ids = append(ids, e.ID)
	}
	if got, want := strings.Join(ids, ","), ",x#y,back,zero,idle"; got != want {
		t.Errorf("ids %q, want %q", got, want)
	}
	s.expect("GET /v1/journal?reference=r", "", 200, `],"id":"x#y","life":[`)
}

func TestLookupOfGroups(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/commands", `{"text":`+jsonText(`Group ref "g" { Open "c"; `+
		`Post ref "one" debit "alice" 1 USD, credit "c" 1 USD; `+
		`Do "transfer(alice->c, 2 USD)" }`)+`}`, 200, isApplied)
	for reference, want := range map[string]string{"g": "one:1 :2 ", "one": "one:1 "} {
		var answer struct{ Entries []postedJSON }
		w := s.ask("GET", "/v1/journal?reference="+reference, "")
		if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, e := range answer.Entries {
			if e.Reference != nil {
				got += *e.Reference
			}
			got += ":" + *e.Postings[0].Debit + " "
		}
		if got != want {
			t.Errorf("%s finds %q, want %q: %s", reference, got, want, w.Body)
		}
	}
}

func jsonText(text string) string {
	b, _ := json.Marshal(text)
	return string(b)
}

// TestTypedTextStaysText uses syntax of commands, SQL and URLs as names, references and memos.
func TestTypedTextStaysText(t *testing.T) {
	s := signingSite(t)
	for _, name := range []string{
		`a" floor none tag "x`, `a/b`, `a/history`, `back\`, `x"; Open "y" }`, `O'Neil; --`,
		"a?b#c%2F", "Müller & Söhne", "..", "<\ufffd>",
	} {
		text, memo := jsonText(name), jsonText(name+"\n\t\" debit \"bob\" 5 USD")
		s.expect("POST /v1/accounts", `{"name":`+text+`}`, 200, isApplied)
		path := strings.ReplaceAll(url.PathEscape(name), ".", "%2E")
		s.expect("PATCH /v1/accounts/"+path, `{"kind":"income"}`, 200, isApplied)
		postings := `"postings":[{"account":"alice","debit":"1","currency":"USD"},` +
			`{"account":` + text + `,"credit":"1","currency":"USD"}]`
		header := `"memo":` + memo + `,"tags":{` + text + `:` + memo + `},`
		s.expect("POST /v1/journal", `{"reference":`+text+`,`+header+postings+`}`, 200, isApplied)
		s.expect("GET /v1/journal?reference="+url.QueryEscape(name), "", 200, header)
		s.expect("GET /v1/balances?account="+url.QueryEscape(name), "", 200,
			`[{"account":`+text+`,"kind":"income","currency":"USD","balance":"1",`)
	}
}

func TestTypedMistakes(t *testing.T) {
	s := signingSite(t)
	head := s.ledger.Head().Index
	posting := func(fields string) string {
		return `{"postings":[{"account":"alice",` + fields + `}]}`
	}
	const post, open, set = "POST /v1/journal", "POST /v1/accounts", "PATCH /v1/accounts/bob"
	for _, c := range [][3]string{
		{post, `{"ref":"r",` + oneDollar + `}`, `unknown field \"ref\"`},
		{post, `{"Memo":"m",` + oneDollar + `}`, `unknown field \"Memo\"`},
		{post, `{"memo":"a","memo":"b",` + oneDollar + `}`, "given twice"},
		{post, `{"reference":"",` + oneDollar + `}`, "reference: it is empty"},
		{post, `{"reference":"a\nb",` + oneDollar + `}`, "reference: name"},
		{post, `{"reference":true,` + oneDollar + `}`, "reference: unexpected JSON bool"},
		{post, `{"postings":["alice"]}`, "postings.0: unexpected JSON string"},
		{post, `{"date":"2024-02-30",` + oneDollar + `}`, "date: "},
		{post, `{"memo":"\u0000",` + oneDollar + `}`, "memo: want UTF-8"},
		{post, `{"memo":"\ud800",` + oneDollar + `}`, "surrogate"},
		{post, "{\"memo\":\"\xff\"," + oneDollar + `}`, "invalid UTF-8"},
		{post, `{"tags":{"":"v"},` + oneDollar + `}`, "tags: name"},
		{post + "?reference=r", `{` + oneDollar + `}`, "no parameters"},
		{post, `{}`, "postings: an entry has at least one"},
		{post, `null`, "JSON object"},
		{post, `{} {}`, "something after"},
		{post, posting(`"debit":1.5,"currency":"USD"`), "not a number"},
		{post, posting(`"debit":"1e3","currency":"USD"`), "postings[0]: amount"},
		{post, posting(`"debit":"1,000","currency":"USD"`), "postings[0]: amount"},
		{post, posting(`"debit":"-1","currency":"USD"`), `"code":"E-AMOUNT"`},
		{post, posting(`"debit":"1","credit":"1","currency":"USD"`), "either debit or credit"},
		{post, posting(`"currency":"USD"`), "either debit or credit"},
		{post, posting(`"debit":"0"`), "postings[0].currency"},
		{post, posting(`"debit":"0","currency":"USD, debit \"bob\" 0 USD"`), "currency code"},
		{"POST /v1/journal/reversals", `{}`, "reverses: want the reference"},
		{"POST /v1/journal/reversals", `{"reverses":"r",` + oneDollar + `}`, "unknown field"},
		{open, `{}`, "name: name"},
		{open, `{"name":"a\nb"}`, "control character"},
		{open, `{"name":"a","status":"frozen"}`, "unknown field"},
		{open, `{"name":"a","kind":"assets"}`, "want one of asset, liability"},
		{open, `{"name":"a","owner":""}`, "owner: it is empty"},
		{open, `{"name":"a","floor":"-50"}`, "amounts by currency"},
		{open, `{"name":"a","floor":{}}`, "amounts by currency"},
		{open, `{"name":"a","floor":{"USD":-50}}`, "not a number"},
		{open, `{"name":"a","floor":{"USD":"-5e1"}}`, "floor: amount"},
		{open, `{"name":"a","floor":{"USD floor none":"0"}}`, "currency code"},
		{open, `{"name":"a","ceiling":"0"}`, "ceiling: want none"},
		{set, `{}`, "want a status"},
		{set, `{"owner":"bob"}`, "unknown field"},
		{set, `{"status":"gone"}`, "want one of open, frozen, closed"},
		{set, `{"tags":{"k":null}}`, "not null"},
		{"GET /v1/journal", "", "Want the parameter reference"},
		{"GET /v1/journal?reference=r&client=", "", "client is empty"},
		{"GET /v1/journal?reference=r&reference=s", "", "given twice"},
		{"GET /v1/balances?acount=bob", "", "no parameter"},
		{"GET /v1/balances?account=a;b", "", "cannot be read"},
		{"GET /v1/balances?date=yesterday", "", "not a date"},
		{"GET /v1/balances?at=999", "", "999"},
	} {
		s.expect(c[0], c[1], 400, c[2])
	}
	s.expect(post, posting(`"debit":"2","currency":"USD"`), 422,
		`debits exceed credits by 2 USD","code":"E-BALANCE"`)
	s.expect(post, `{"memo":"`+strings.Repeat("m", juno.CommandTextBytesMax)+`",`+oneDollar+`}`,
		413, "at most 65536")
	tag := func(bytes int) string { return `{"tags":{"k":"` + strings.Repeat("v", bytes) + `"}}` }
	s.expect(set, tag(journal.TagValueBytesMax+1), 400, `"code":"E-SIZE"`)
	if got := s.ledger.Head().Index; got != head {
		t.Errorf("invalid input was logged: the head is %d, was %d", got, head)
	}
	s.expect(set, tag(journal.TagValueBytesMax), 200, isApplied)
}

// TestBalancePageBoundary puts the end of a page between the two currencies of an account.
func TestBalancePageBoundary(t *testing.T) {
	s := signingSite(t)
	texts := []string{"CreateCurrency EUR 2"}
	for i := range typed.PageBalances + 1 {
		texts = append(texts, fmt.Sprintf(`Group { Open "x%04d"; `+
			`Post date 2024-01-31 debit "alice" 0.01 USD, credit "x%04[1]d" 0.01 USD }`, i))
	}
	texts = append(texts, "AdjustAccount x0999 1 EUR")
	if _, err := s.alice.SubmitEach(t.Context(), texts, juno.Batch, nil); err != nil {
		t.Fatal(err)
	}
	for parameters, want := range map[string]string{
		"after=x":                     "1001 to x0999 USD, next x0999",
		"after=x&date=9999-01-01":     "1001 to x0999 USD, next x0999",
		"after=x0000":                 "1000 to x0999 USD, next x0999",
		"after=x0001":                 "1000 to x1000 USD",
		"after=x0999&date=9999-01-01": "1 to x1000 USD",
	} {
		var page struct {
			Balances []balanceJSON
			Next     string
		}
		w := s.ask("GET", "/v1/balances?"+parameters, "")
		if err := json.Unmarshal(w.Body.Bytes(), &page); err != nil || len(page.Balances) == 0 {
			t.Fatalf("%s: %v: %s", parameters, err, w.Body)
		}
		last := page.Balances[len(page.Balances)-1]
		got := fmt.Sprintf("%d to %s %s", len(page.Balances), last.Account, last.Currency)
		if page.Next != "" {
			got += ", next " + page.Next
		}
		if got != want {
			t.Errorf("%s: %s, want %s", parameters, got, want)
		}
	}
	s.expect("GET /v1/accounts?after=x", "", 200, `"count":1001`)
}
