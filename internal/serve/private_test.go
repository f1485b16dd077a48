package serve

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/backend"
	"juno/internal/serve/explorer"
	"juno/internal/serve/feed"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/internal/write/submit"
)

// want checks that a response has all parts, and no secret.
func (w *world) want(response string, parts ...string) {
	w.Helper()
	for _, part := range parts {
		if !strings.Contains(response, part) {
			w.Errorf("want %q in %s", part, response[max(len(response)-1500, 0):])
		}
	}
	if reveals(response) {
		at := max(strings.Index(response, marker)-100, 0)
		w.Errorf("a secret is in %.80q: %.200s", response, response[at:])
	}
}

// requests returns reads of every route and page. Those of a query may name a secret of hiddenA,
// which is a guess that is right in one ledger only.
func (w *world) requests() []string {
	all := strings.Split(`GET /v1/head
GET /v1/genesis
GET /v1/epochs
GET /v1/status
GET /metrics
GET /livez
GET /readyz
GET /openapi.json
GET /v1/accounts
GET /v1/accounts?at=12
GET /v1/accounts/shop
GET /v1/accounts/zebraone
GET /v1/accounts/shop/history
GET /v1/accounts/zebraone/history
GET /v1/balances
GET /v1/balances?date=2026-01-31
GET /v1/balances?account=zebraone
GET /v1/journal?reference=inv-1
GET /v1/journal?reference=inv-1&client=bank
GET /v1/journal?reference=own-1
GET /v1/journal?reference=zebraone
GET /v1/pending
GET /v1/entries
GET /v1/entries?payload=1
GET /v1/entries?follow=1&limit=17
GET /v1/requests/shop/1
GET /v1/requests/bank/7
GET /v1/requests/zebraone/1
GET /v1/query?read=local&sql=SELECT+*+FROM+accounts
GET /v1/query?format=csv&sql=SELECT+*+FROM+transfers
GET /sql?format=csv&sql=SELECT+*+FROM+postings
POST /v1/query {"sql":"SELECT balance('zebraone', 'USD')"}
POST /v1/query {"sql":"SELECT * FROM zebraone.rows"}
POST /v1/query {"sql":"EXPLAIN CALL ObserveAccounts AS bank"}
POST /v1/query {"sql":"EXPLAIN CALL ObserveAccounts AS shop"}
POST /v1/query {"sql":"EXPLAIN CALL Post ref \"zebraone\" `+
		`debit \"shop\" 1 USD, credit \"shop:till\" 1 USD AS bank"}
GET /static/site.css
GET /
GET /?at=12
GET /entries
GET /transfers
GET /accounts
GET /account?name=shop
GET /account?name=zebraone
GET /currencies
GET /contracts
GET /contract?name=zebraone
GET /tree
GET /journal
GET /pending?state=all
GET /statement?account=Caf%C3%A9+Nord
GET /statement?account=zebraone
GET /trial-balance
GET /balance-sheet
GET /income-statement
GET /cash
GET /figure?report=tree&account=shop
GET /figure?report=tree&account=zebraone&subaccounts=without
GET /figure?report=income-statement&kind=income&convert=USD
GET /journal?sums=all&closing=without
GET /balance-sheet?format=csv
GET /journal?format=print
GET /imports
GET /open-items
GET /prices
GET /restatements
GET /sql
GET /sql?sql=SELECT+*+FROM+commands
GET /verify
GET /keys
GET /keys?client=bank
GET /nodes
GET /evidence
GET /find?q=zebraone
GET /chart?name=shop&currency=USD&from=6
GET /chart?name=zebraone&currency=USD&from=6
GET /chart?report=income-statement&currency=USD&from=2026-01-01&to=2026-01-09`, "\n")
	for _, name := range []string{"bank", "shop"} {
		c, err := w.ledger.Client(name)
		w.must(err)
		all = append(all, "GET /v1/keys/"+c.KeyID().String())
	}
	for i := w.ledger.Head().Index; i > 10; i-- {
		all = append(all, fmt.Sprint("GET /entries/", i), fmt.Sprint("GET /v1/entries/", i),
			fmt.Sprint("GET /v1/entries/", i, "/receipt"))
	}
	return all
}

// statements returns reads of every table, and of all else that the PostgreSQL port has.
func statements() []string {
	all := strings.Split(`SELECT table_schema FROM information_schema.tables ORDER BY 1
SELECT nspname FROM pg_namespace ORDER BY 1
SELECT count(*) FROM pg_attribute
SELECT * FROM zebraone.rows
SELECT nothing FROM zebraone.rows
DESCRIBE SELECT * FROM zebraone.rows
DESCRIBE SELECT 'zebraone.rows'::regclass
COPY transfers TO STDOUT
COPY (SELECT * FROM accounts) TO STDOUT (FORMAT csv)
BEGIN; DECLARE c CURSOR FOR SELECT name FROM accounts; FETCH ALL c; FETCH BACKWARD 2 c; COMMIT
BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM postings; COMMIT
PREPARE p AS SELECT name, balance FROM accounts WHERE name = $1; EXECUTE p('zebraone')
SET juno.as_of = 12; SELECT * FROM accounts; RESET juno.as_of
SET juno.read = local; SELECT * FROM accounts; RESET juno.read
SELECT * FROM statement('zebraone', 1, 17)
SELECT * FROM balance_sheet('2099-01-01')`, "\n")
	for _, table := range (backend.Languages{}).Schema().Tables {
		switch table.Name {
		case "keys": // which is in the order of key ids
			all = append(all, "SELECT * FROM keys ORDER BY subject")
		case "nodes": // which has the lag of the moment
			all = append(all, "SELECT node, address FROM nodes")
		default:
			all = append(all, "SELECT * FROM "+table.Name)
		}
	}
	return all
}

// transcript returns what a token is told of every read. An unlimited token goes first, to fill
// whatever is cached.
func (w *world) transcript(token string) (all [][2]string) {
	w.fetch("all", "GET /v1/entries?follow=1&limit=17")
	w.exec(w.session("all"), "SELECT count(*) FROM pg_attribute; SELECT * FROM zebraone.rows")
	note := func(request, response string) {
		if !reveals(request) {
			w.want(request + "\n" + response)
		}
		if strings.HasPrefix(response, "5") || strings.Contains(response, "XX000") {
			w.Errorf("%s: %q", request, response)
		}
		if request == "GET /metrics" { // those of a gateway with a limited key are of its process
			response = response[:len("200")]
		}
		all = append(all, [2]string{request, incidental.ReplaceAllString(response, "…")})
	}
	for _, request := range w.requests() {
		note(request, w.fetch(token, request))
	}
	session := w.session(token)
	for _, statement := range statements() {
		note(statement, w.exec(session, statement))
		w.exec(session, "ROLLBACK")
	}
	const proof = `POST /v1/query/receipt {"sql":"SELECT * FROM postings"}` // may add an entry
	w.want(w.fetch(token, proof), "200\n", "Lamp")
	return all
}

func wantSame(t *testing.T, token string, a, b *world) {
	t.Helper()
	first, second := a.transcript(token), b.transcript(token)
	for i := range first {
		if x, y := first[i][1], second[i][1]; x != y {
			at := 0
			for at < min(len(x), len(y)) && x[at] == y[at] {
				at++
			}
			at = max(at-100, 0)
			t.Errorf("%s, %s differs:\n%.300s\n%.300s", token, first[i][0], x[at:], y[at:])
		}
	}
	for _, path := range strings.Fields("/ /accounts /tree /journal /transfers /v1/entries") {
		a.want(a.fetch(token, "GET "+path), "200\n", "Café Nord")
	}
	a.want(a.fetch(token, "GET /statement?account=Caf%C3%A9+Nord"), "Lamp", "another account")
	a.want(a.fetch(token, "GET /v1/head"), `"hash":"`+juno.Hash{}.String())
}

func TestLimitedTokensCannotTellTwoLedgersApart(t *testing.T) {
	testenv.Slow(t)
	a := newPrivate(t, 0, hiddenA).served("shop", false)
	b := newPrivate(t, 0, hiddenB).served("shop", false)
	for _, token := range testenv.Size(t, []string{"till"}, []string{"reader", "till", "boss"}) {
		wantSame(t, token, a, b)
	}
	for _, path := range []string{"/v1/entries?payload=1", "/v1/entries/12/receipt", "/keys"} {
		if !reveals(a.fetch("all", "GET "+path)) {
			t.Errorf("an unlimited token finds no secret at %s", path)
		}
	}
	for _, path := range strings.Fields("/v1/status /metrics /nodes /evidence") {
		a.want(a.fetch("reader", "GET "+path), "403\n")
	}
	a.want(a.fetch("reader", "GET /v1/entries/12/receipt"), "403\n")
	a.want(a.fetch("till", "GET /v1/entries?payload=1&follow=1"), "403\n")
	a.want(a.fetch("reader", "GET /v1/journal?reference=inv-1"), `"credit":"5"`)
	a.want(a.fetch("reader", "GET /v1/journal?reference=inv-1"), `"client":null`)
	a.want(a.fetch("reader", "GET /v1/journal?reference=inv-1&client=bank"), "400\n", "omit client")
	a.want(a.fetch("reader", "GET /v1/journal?reference=unused&client=bank"), `"entries":[]`)
	a.want(a.fetch("till", "GET /v1/journal?reference=inv-1&client=shop"), `"entries":[]`)
	a.want(a.exec(a.session("reader"), "SELECT * FROM proofs"), "42501")

	// No route that reads may be missing from the comparison.
	var document struct{ Paths map[string]map[string]any }
	w := a.request("reader", "/openapi.json", nil)
	a.must(json.NewDecoder(w.Body).Decode(&document))
	patterns := explorer.Patterns()
	for path, methods := range document.Paths {
		// The managing routes belong to no ledger.
		if methods["get"] != nil && !strings.HasPrefix(path, "/-/") {
			patterns = append(patterns, path)
		}
	}
	mux := http.NewServeMux()
	for _, pattern := range patterns {
		mux.Handle(pattern, http.NotFoundHandler())
	}
	for _, request := range a.requests() {
		u, err := url.Parse(strings.Fields(request)[1])
		a.must(err)
		_, pattern := mux.Handler(&http.Request{URL: u})
		patterns = slices.DeleteFunc(patterns, func(p string) bool { return p == pattern })
	}
	if len(patterns) > 0 {
		t.Errorf("not compared: %v", patterns)
	}
}

func TestLimitsHoldThroughACluster(t *testing.T) {
	testenv.Long(t)
	testcluster.Run(t, testLimitsHoldThroughACluster)
}

func testLimitsHoldThroughACluster(t *testing.T) {
	a, b := newPrivate(t, 4, hiddenA), newPrivate(t, 4, hiddenB)
	unlimited := a.served("bank", true)
	other := b.served("bank", true)
	wantSame(t, "reader", unlimited, other)
	wantSame(t, "till", unlimited, other)
	head := unlimited.fetch("all", "GET /v1/head")
	if strings.Contains(head, juno.Hash{}.String()) {
		t.Errorf("a limited read has spoilt the head of the others: %s", head)
	}
	wantSame(t, "reader", a.served("shop", true), b.served("shop", true))
	checkWrites(a.served("shop", true), unlimited)
}

func TestUnlimitedTokenNeverGetsPartialRows(t *testing.T) {
	testcluster.Run(t, testUnlimitedTokenNeverGetsPartialRows)
}

func testUnlimitedTokenNeverGetsPartialRows(t *testing.T) {
	w := newPrivate(t, 1, hiddenA)
	s := w.served("shop", true)
	s.want(s.warnings.String(), "unlimited tokens cannot read here")
	const accounts = "GET /v1/query?sql=SELECT+name+FROM+accounts&read="
	check := func(status string) {
		t.Helper()
		for _, request := range []string{
			accounts + "quorum", accounts + "local", "GET /v1/accounts",
			`POST /v1/query?read=ordered {"sql":"SELECT name FROM accounts"}`,
			"GET /v1/entries", "GET /accounts", `POST /v1/query/receipt {"sql":"SELECT 1"}`,
		} {
			if got := s.fetch("all", request); !strings.HasPrefix(got, status) {
				t.Errorf("%s: want %s, got %.300s", request, status, got)
			}
		}
		s.want(s.fetch("reader", accounts+"quorum"), "200\n", "shop:till")
	}
	check("403")
	s.want(s.exec(s.session("all"), "SELECT name FROM accounts"), "42501", "--sign-as")
	s.want(s.fetch("till", `POST /v1/accounts {"name":"shop:new"}`), `"status":"applied"`)
	s.must(s.backend.AwaitExecuted(t.Context(), w.submit("bank", `SetScope "shop" none`).Index))
	check("200")
	s.must(s.backend.AwaitExecuted(t.Context(), w.submit("bank", `SetScope "shop" "shop"`).Index))
	check("403")
}

func TestGatewayWithoutTokensShowsTheScopeOfItsKey(t *testing.T) {
	testcluster.Run(t, testGatewayWithoutTokensShowsTheScopeOfItsKey)
}

func testGatewayWithoutTokensShowsTheScopeOfItsKey(t *testing.T) {
	s := newPrivate(t, 1, hiddenA).served("shop", true)
	open, err := Start(s.backend, Options{HTTP: testcluster.Address(t, 1)})
	s.must(err)
	defer func() { s.must(open.Close()) }()
	w := &world{T: t, Server: open}
	w.want(w.fetch("", "GET /"), "200\n", "limited to some accounts")
	page := w.fetch("", "GET /accounts")
	w.want(page, "200\n", "Café Nord")
	body := html.UnescapeString(receiptButton.FindStringSubmatch(page)[1])
	w.want(w.fetch("", "POST /v1/query/receipt "+body), "200\n", "shop:till")
}

var receiptButton = regexp.MustCompile(`value="([^"]*)" data-receipt`)

func TestReceiptButtonOfALimitedToken(t *testing.T) {
	s := newPrivate(t, 0, hiddenA).served("shop", false) // bank has signed the newest entry
	for token, pinned := range map[string]bool{"reader": false, "all": true} {
		page := s.fetch(token, "GET /accounts")
		body := html.UnescapeString(receiptButton.FindStringSubmatch(page)[1])
		got := s.fetch(token, "POST /v1/query/receipt "+body)
		if !strings.HasPrefix(got, "200") || strings.Contains(body, `"at"`) != pinned {
			t.Errorf("%s, %s: %.300s", token, body, got)
		}
	}
}

func TestLimitedTokensWriteOnlyAsAConfinedClient(t *testing.T) {
	w := newPrivate(t, 0, hiddenA)
	checkWrites(w.served("shop", false), w.served("bank", false))
}

// signed returns a request with a command that a client has signed.
func (w *world) signed(client, text string) string {
	key, err := w.ledger.Directory().ClientKey(client)
	w.must(err)
	_, next := w.ledger.ClientOf(key.Public().ID())
	c := juno.Command{Request: next + 50, Language: juno.CommandLanguage(text), Text: text}
	c.Sign(key, w.ledger.Directory().Genesis.ID())
	return `POST /v1/commands {"command":"` + base64.StdEncoding.EncodeToString(c.Payload()) + `"}`
}

// signedBatch returns a request with an atomic batch that a client has signed.
func (w *world) signedBatch(client string, texts ...string) string {
	key, err := w.ledger.Directory().ClientKey(client)
	w.must(err)
	_, next := w.ledger.ClientOf(key.Public().ID())
	commands, err := submit.Commands(texts)
	w.must(err)
	head, all := juno.SignAtomicBatch(key, w.ledger.Directory().Genesis.ID(), next+5000, commands)
	payload := head.Payload()
	for _, c := range all {
		payload = juno.AppendBytes(payload, c)
	}
	return `POST /v1/batches {"batch":"` + base64.StdEncoding.EncodeToString(payload) + `"}`
}

func TestSignedBatches(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testSignedBatches)
}

func testSignedBatches(t *testing.T) {
	const cent = `Post debit "shop" 0.01 USD, credit "Café Nord" 0.01 USD`
	const outside = `Post debit "zebraone" 1 USD, credit "shop" 1 USD`
	const balance = "GET /v1/accounts/shop"
	for _, voters := range []int{0, 4} {
		w := newPrivate(t, voters, hiddenA).served("bank", voters > 0)
		theirs := w.signedBatch("bank", cent, cent)
		for _, token := range []string{"reader", "till", "boss"} {
			w.want(w.fetch(token, theirs), "403\n")
		}
		refused := w.signedBatch("shop", cent, cent, outside)
		for _, replayed := range []string{"", `"replayed":true`} {
			answer := strings.ReplaceAll(w.fetch("till", refused), "zebraone", "")
			w.want(answer, `"code":"E-AUTH"`, `"message":"entries[2]: `, `"entry":2`, replayed)
		}
		w.want(w.fetch("till", balance), `"105"`)

		cents := slices.Repeat([]string{cent}, 5000)
		many, other := w.signedBatch("shop", cents...), w.signedBatch("shop", cent, outside)
		for _, replayed := range []string{"", `"replayed":true`} {
			w.want(w.fetch("till", many), `"status":"applied"`, `"client":"shop"`, replayed)
			w.want(w.fetch("till", balance), `"55"`)
		}
		w.want(w.fetch("till", other), "409\n")

		// The gateway's own key, in a batch that another program has signed.
		const adjust = "AdjustAccount shop 1 USD"
		w.want(w.fetch("all", w.signedBatch("bank", adjust, adjust)), `"status":"applied"`)
		w.want(w.fetch("till", balance), `"57"`)
	}
}

// checkWrites takes servers of one ledger that sign as shop and as bank.
func checkWrites(shop, bank *world) {
	const observe = `POST /v1/commands {"text":"ObserveAccounts"}`
	writes := []string{
		observe, `POST /v1/commands {"sql":"CALL ObserveAccounts"}`,
		`POST /v1/commands {"text":"ObserveAccounts","request":7}`,
		`POST /v1/accounts {"name":"shop:new"}`, `PATCH /v1/accounts/shop {"tags":{"a":"b"}}`,
		`POST /v1/journal {"reference":"r","postings":[` +
			`{"account":"shop","debit":"1","currency":"USD"},` +
			`{"account":"Café Nord","credit":"1","currency":"USD"}]}`,
		`POST /v1/journal/reversals {"reverses":"own-1"}`,
	}
	theirs := bank.signed("bank", "ObserveAccounts")
	if !reveals(bank.fetch("all", theirs)) {
		bank.Error("an unlimited token is limited")
	}
	before := bank.fetch("all", "GET /v1/query?sql=SELECT+count(*)+FROM+commands")
	for _, request := range append(writes, theirs) {
		bank.want(bank.fetch("till", request), "403\n", "--sign-as CLIENT")
	}
	for _, statement := range []string{
		"CALL ObserveAccounts", "BEGIN; INSERT INTO accounts (name) VALUES ('shop:x'); COMMIT",
		"SHOW juno.request",
	} {
		bank.want(bank.exec(bank.session("till"), statement), "42501")
	}
	// The ledger does not limit the client of boss, so it has only what the gateway signs for it.
	bank.want(bank.fetch("boss", theirs), "403\n", `SetScope \"bank\" \"Café Nord\" \"shop\"`)
	bank.want(bank.fetch("boss", writes[2]), "403\n")
	bank.want(bank.exec(bank.session("boss"), "SHOW juno.request"), "42501")
	_, rows, _ := strings.Cut(before, `"rows"`)
	bank.want(bank.fetch("all", "GET /v1/query?sql=SELECT+count(*)+FROM+commands"), rows)
	if answer := bank.fetch("boss", observe); reveals(answer) || !strings.Contains(answer, "Café") {
		bank.Errorf("a limited token of an unlimited client observes %s", answer)
	}

	for _, request := range writes {
		if !strings.Contains(request, `"request":7`) {
			shop.want(shop.fetch("till", request), `"status":"applied"`)
		}
	}
	shop.want(bank.fetch("till", bank.signed("shop", "ObserveAccounts")), "applied", "Café Nord")
	for _, text := range []string{"ObserveAccount zebraone", `(balance \"zebraone\" \"USD\")`} {
		answer := shop.fetch("till", `POST /v1/commands {"text":"`+text+`"}`)
		shop.want(strings.ReplaceAll(answer, "zebraone", ""), `"code":"E-AUTH"`)
	}
	session := shop.session("till")
	shop.want(shop.exec(session, "BEGIN ISOLATION LEVEL SERIALIZABLE; "+
		"SELECT count(*) FROM accounts; INSERT INTO accounts (name) VALUES ('shop:y'); "+
		"SELECT name FROM accounts"), "shop:y")
	shop.submit("bank", "CreateAccount zebratwo") // which changes nothing that the block has read
	shop.want(shop.exec(session, "COMMIT"), "[] COMMIT")

	// The client outgrows the token.
	o := shop.submit("bank", `SetScope "shop" none`)
	shop.must(shop.backend.AwaitExecuted(shop.Context(), o.Index))
	shop.submit("shop", "ObserveAccounts")
	shop.want(shop.fetch("till", shop.signed("shop", "ObserveAccounts")), "403\n")
	if reveals(shop.fetch("till", observe) + shop.exec(session, "CALL ObserveAccounts")) {
		shop.Error("the token has grown with its client")
	}
	shop.want(shop.exec(session, "SELECT * FROM commands"), "SELECT 0")
}

func TestNarrowedTokenStopsAtOnce(t *testing.T) {
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	tokens := []string{"all", "reader", "till", "boss"}
	var feeds []*http.Response
	var fetches []func() string
	for _, token := range tokens {
		session := w.session(token)
		w.wantSQL(session, "DECLARE c CURSOR WITH HOLD FOR SELECT name FROM accounts", "")
		feeds = append(feeds, w.request(token, "/v1/entries?follow=1", nil))
		fetches = append(fetches, func() string {
			_, err := session.Exec(t.Context(), "FETCH ALL c").ReadAll()
			return stateOf(err)
		})
	}
	w.reload("tokens", limitLines(map[string]string{
		"all": "accounts=shop client=shop submit", "reader": "accounts=shop read",
		"till": "accounts=shop,Café%20Nord client=bank submit", "boss": "submit",
	}), "reloaded")
	for i, token := range tokens[:3] {
		if _, err := io.ReadAll(feeds[i].Body); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("the feed of %s ends with %v", token, err)
		}
		if state := fetches[i](); state != "57P01" {
			t.Errorf("the cursor of %s: state %q", token, state)
		}
		w.want(w.exec(w.session(token), "SELECT name FROM accounts"), "shop:till")
	}
	if state := fetches[3](); state != "" {
		t.Errorf("the cursor of a token that has gained accounts: state %q", state)
	}
	w.submit("bank", "last##CODEtransfer(zebraone->shop, 1 USD)")
	lines := bufio.NewScanner(feeds[3].Body)
	for !strings.Contains(lines.Text(), `"memo":"last"`) {
		if !lines.Scan() {
			t.Fatalf("its feed has ended: %v", lines.Err())
		}
		w.want(lines.Text())
	}
}

// collector keeps the lines that a feed delivers.
type collector struct{ strings.Builder }

func (c *collector) Send(_ context.Context, m *feed.Message) error {
	_, err := c.Write(m.Lines)
	return err
}

func (*collector) Close() error { return nil }

func TestFeedOfALimitedToken(t *testing.T) {
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	deliver := func() string {
		var to collector
		w.must(feed.Run(t.Context(), feed.Options{
			Source: feed.Source{URL: w.URL(), Token: secret("reader"), Client: http.DefaultClient},
			To:     &to, Cursor: w.path("cursor"), Once: true,
		}))
		return to.String()
	}
	w.want(deliver(), `"reference":"inv-1","memo":"Lamp","postings":[{"account":"Café Nord",`+
		`"side":"credit","amount":"5","currency":"USD"}]`, `"amount":"7"`, `"amount":"100"`)
	w.submit("bank", "transfer(zebraone->shopzebraone, 1 USD)")
	w.submit("bank", "transfer(zebraone->shop, 3 USD)")
	later := deliver()
	if w.want(later, `"amount":"3"`); strings.Count(later, "\n") != 2 {
		t.Errorf("the cursor has not advanced:\n%s", later)
	}
}
