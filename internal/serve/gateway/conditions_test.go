package gateway

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"juno/client/api"
	"juno/datadir"
	"juno/internal/node"
)

// ofAlice returns the field expect with one condition on alice's dollars. She begins with 87.50 at
// version 2, and bob with 12.50.
func ofAlice(fields string) string {
	return `"expect":[{"account":"alice","currency":"USD",` + fields + `}]`
}

// paying returns the body of a payment of one dollar from alice to bob.
func paying(reference, more string) string {
	return `{"reference":"` + reference + `",` + oneDollar + `,` + more + `}`
}

func TestConditions(t *testing.T) {
	s := signingSite(t)
	const post = "POST /v1/journal"
	s.expect("GET /v1/balances?account=alice", "", 200, `"available":"87.5","version":2}`)
	s.expect(post, paying("a", ofAlice(`"version":1`)), 422,
		`"E-CONFLICT","message":"the balance of alice in USD has version 2, not 1"`)
	s.expect(post, paying("a", ofAlice(`"balance_min":"86.51"`)), 422,
		`expect[0].balance_min: alice would have less than 86.51 USD`)
	s.expect(post, paying("a", `"expect":[{"account":"alice","currency":"USD","version":2},`+
		`{"account":"bob","currency":"USD","balance_min":"-1%3","balance_max":"13.49"}]`), 422,
		`expect[1].balance_max: bob would have more than 13.49 USD`)
	exact := `"balance_min":"86.5","balance_max":"86.5","available_min":"86.5"`
	s.expect(post, paying("a", ofAlice(`"version":2,`+exact)), 200, isApplied+`,"index":10`)

	// A payment without a reference gets a nonce, and must keep its conditions then.
	s.expect(post, `{`+oneDollar+`,`+ofAlice(`"version":2`)+`}`, 422, `"E-CONFLICT"`)
	s.expect(post, `{`+oneDollar+`,`+ofAlice(`"balance_min":"86"`)+`}`, 422, `"E-REQUIRE"`)
	keyed := `{` + oneDollar + `,` + ofAlice(`"version":3,"balance_min":"85.5"`) + `}`
	s.expect(post, keyed, 200, isApplied, "Idempotency-Key: k")

	for _, retry := range []string{
		ofAlice(`"version":2,` + exact), ofAlice(`"version":4,` + exact), `"expect":[]`,
	} {
		s.expect(post, paying("a", retry), 200, isApplied+`,"index":10`)
	}
	s.expect(post, keyed, 200, `"replayed":true`, "Idempotency-Key: k")
	s.expect(post, paying("a", ofAlice(`"balance_min":"0"`)), 422, `"E-REFERENCE"`)
	s.expect("GET /v1/balances?account=alice", "", 200, `"available":"85.5","version":4}`)
	s.expect("GET /v1/journal?reference=a", "", 200, `"index":10,"client":"alice"`)
	if got, want := s.count("SELECT count(*) FROM journal WHERE log_index > 6"), 2; got != want {
		t.Errorf("%d journal entries, want %d: a bound is no entry", got, want)
	}

	// A misspelled name must not read as a balance of zero.
	s.expect(post, paying("b", `"expect":[{"account":"bop","currency":"USD","balance_max":"5"}]`),
		422, `"E-NOACCT"`)
	s.expect(post, paying("b", `"expect":[{"account":"bob","currency":"UDS","balance_max":"5"}]`),
		422, `"E-CURRENCY"`)
}

func TestConditionsOnEveryWrite(t *testing.T) {
	const part = `"amount":"0.5","currency":"USD"`
	writes := []struct{ route, kind, fields, available string }{
		{"/v1/journal", "post", oneDollar, "86.5"},
		{"/v1/pending", "post_pending", oneDollar, "85.5"},
		{"/v1/pending/adjustments", "adjust", `"entry":"1","amount":"2","currency":"USD"`, "84.5"},
		{"/v1/pending/captures", "capture", `"entry":"1","keep":true,` + part, "84.5"},
		{"/v1/pending/voids", "void", `"entry":"1"`, "86.0"},
		{"/v1/journal/refunds", "refund", `"entry":"0",` + part, "86.5"},
		{"/v1/journal/reversals", "reverse", `"reverses":"0"`, "87.0"},
	}
	for _, batch := range []string{"", "/v1/batches", "/v1/batches/each"} {
		s := signingSite(t)
		send := func(i int, condition, want string) {
			t.Helper()
			w := writes[i]
			fields := fmt.Sprintf(`"reference":"%d",%s,%s`, i, w.fields, ofAlice(condition))
			if batch == "" {
				s.expect("POST "+w.route, `{`+fields+`}`, statusWith(w.route, want), want)
				return
			}
			s.expect("POST "+batch, `{"entries":[{"type":"`+w.kind+`",`+fields+`}]}`,
				statusWith(batch, want), want)
		}
		for i, w := range writes {
			send(i, `"version":99`, `"E-CONFLICT"`)
			send(i, `"available_min":"`+w.available+`1"`, `"E-REQUIRE"`)
			send(i, `"available_min":"`+w.available+`"`, isApplied)
		}
		for i, w := range writes {
			send(i, `"available_min":"`+w.available+`"`, `"replayed":true`)
		}
	}
}

func TestAConditionSeesTheEarlierEntriesOfItsBatch(t *testing.T) {
	s := signingSite(t)
	batch := func(least string) string {
		return `{"entries":[` + paying("a", ofAlice(`"version":2`)) + `,` +
			paying("b", ofAlice(`"version":3,"balance_min":"`+least+`"`)) + `]}`
	}
	s.expect("POST /v1/batches", batch("86"), 422, `"E-REQUIRE","message":"entries[1]: `)
	s.expect("GET /v1/balances?account=alice", "", 200, `"available":"87.5","version":2}`)
	s.expect("POST /v1/batches", batch("85.5"), 200, isApplied, "Idempotency-Key: k")
	s.expect("POST /v1/batches", batch("85.5"), 200, `"replayed":true`, "Idempotency-Key: k")
	s.expect("POST /v1/batches", batch("85.5"), 200, `"replayed":true`)
	s.expect("GET /v1/balances?account=alice", "", 200, `"available":"85.5","version":4}`)
}

func TestMalformedConditionsAreNotLogged(t *testing.T) {
	s := signingSite(t)
	head := s.ledger.Head()
	for _, c := range []struct{ expect, want string }{
		{ofAlice(`"version":"2"`), "expect[0].version: want a whole number"},
		{ofAlice(`"version":-1`), "expect[0].version"},
		{ofAlice(`"version":2.5`), "expect[0].version"},
		{ofAlice(`"version":9223372036854775808`), "expect[0].version"},
		{ofAlice(`"version":null,"balance_min":"1"`), "expect[0].version"},
		{ofAlice(`"version":2,"balance_min":null`), "expect[0].balance_min: want an amount"},
		{ofAlice(`"balance_max":5`), "want a string, not a number"},
		{ofAlice(`"available_min":""`), "expect[0].available_min"},
		{ofAlice(`"balance_min":"1) (now"`), "expect[0].balance_min"},
		{ofAlice(`"balance_min":"1","balance_min":"2"`), "given twice"},
		{ofAlice(`"available_max":"1"`), "unknown field"},
		{`"expect":[{"account":"alice","currency":"USD"}]`, "expect[0]: want version"},
		{`"expect":[{"account":"alice","version":2}]`, "expect[0].currency"},
		{`"expect":[null]`, "expect: it is null"},
		{`"expect":{"account":"alice","currency":"USD","version":2}`, "expect"},
	} {
		body := paying("a", c.expect)
		s.expect("POST /v1/journal", body, 400, c.want)
		s.expect("POST /v1/batches", `{"entries":[`+body+`]}`, 400, c.want)
	}
	s.expect("POST /v1/accounts", `{"name":"c",`+ofAlice(`"version":2`)+`}`, 400, "unknown field")
	if got := s.ledger.Head(); got != head {
		t.Errorf("the log has grown to %v", got)
	}
}

// asLimitedBob serves a site's ledger to a token that sees only the account till, and signs as bob.
func (s *site) asLimitedBob() *site {
	s.t.Helper()
	_, err := s.alice.Apply(s.t.Context(), api.Text(`Group { SetScope "bob" "till"; `+
		`Open "till" owner "bob"; Post debit "alice" 7 USD, credit "till" 7 USD }`))
	must(s.t, err)
	tokens, err := ReadTokens(strings.NewReader(
		"shop " + hashOfSecret + " accounts=till client=bob submit"))
	must(s.t, err)
	bob, err := s.ledger.Client("bob")
	must(s.t, err)
	limited := *s
	limited.Gateway = New(guardedBooks{s.ledger}, Options{Tokens: tokens, Sign: bob})
	return &limited
}

const (
	withSecret = "Authorization: Bearer secret"
	fromTill   = `"postings":[{"account":"till","debit":"1","currency":"USD"},` +
		`{"account":"alice","credit":"1","currency":"USD"}]`
)

func TestConditionsRevealNothingOutsideTheScope(t *testing.T) {
	s := signingSite(t).asLimitedBob()
	// The refusal is the same whether or not the condition holds.
	for _, condition := range []string{
		`"version":3`, `"version":4`, `"balance_min":"1"`, `"balance_max":"1"`,
		`"available_min":"1"`, `"available_min":"1000"`,
	} {
		s.expect("POST /v1/journal", `{`+fromTill+`,`+ofAlice(condition)+`}`, 422, `"E-AUTH"`,
			withSecret)
	}
	s.expect("POST /v1/journal", `{`+fromTill+`,"expect":[{"account":"till","currency":"USD",`+
		`"version":1,"available_min":"6"}]}`, 200, isApplied, withSecret)
}

func TestNamesInConditionsStayText(t *testing.T) {
	s, r := signingSite(t), rand.New(rand.NewPCG(1, 4))
	names := []string{`a" "USD") 0) "x") (require (>= (balance "bob`, `(#x) ; ')(`, "a%sb"}
	for range 20 {
		names = append(names, strings.ReplaceAll(hostileText(r, true), "CODE", "-"))
	}
	for i, name := range names {
		name += fmt.Sprint(" ", i)
		s.expect("POST /v1/accounts", asJSON(named{"name": name}), 200, isApplied)
		for version, want := range []string{isApplied, `"E-REQUIRE"`} {
			s.expect("POST /v1/journal", asJSON(named{
				"postings": []named{
					{"account": "alice", "debit": "1", "currency": "USD"},
					{"account": name, "credit": "1", "currency": "USD"},
				},
				"expect": []named{
					{"account": name, "currency": "USD", "version": version, "balance_max": "1"},
				},
			}), statusWith("/v1/journal", want), want)
		}
	}
}

// BenchmarkConditions compares payments with a condition and without one. Each of the concurrent
// payers has its own wallet, so that it knows the version.
func BenchmarkConditions(b *testing.B) {
	for _, kind := range []string{"plain", "version", "balance_min"} {
		b.Run(kind, func(b *testing.B) {
			send := benchmarkGateway(b)
			var payers atomic.Int64
			b.SetParallelism(16)
			b.ReportAllocs()
			b.ResetTimer()
			b.RunParallel(func(pb *testing.PB) {
				wallet := fmt.Sprint("wallet", payers.Add(1))
				send("/v1/accounts", `{"name":"`+wallet+`","floor":"none"}`)
				postings := strings.Replace(oneDollar, "alice", wallet, 1)
				head := `,"expect":[{"account":"` + wallet + `","currency":"USD",`
				for i, expect := 0, ""; pb.Next(); i++ {
					switch kind {
					case "version":
						expect = fmt.Sprintf(`%s"version":%d}]`, head, i)
					case "balance_min":
						expect = head + `"balance_min":"-1000000000"}]`
					}
					send("/v1/journal",
						fmt.Sprintf(`{"reference":"%s-%d",%s%s}`, wallet, i, postings, expect))
				}
			})
		})
	}
}

// benchmarkGateway returns a function that sends a write to a new ledger, and wants it applied.
func benchmarkGateway(b *testing.B) func(path, body string) {
	path := b.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"alice"}}); err != nil {
		b.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = ledger.Close() })
	alice, err := ledger.Client("alice")
	if err != nil {
		b.Fatal(err)
	}
	g := New(books{ledger}, Options{Sign: alice})
	send := func(path, body string) {
		w := httptest.NewRecorder()
		r := httptest.NewRequest(http.MethodPost, "http://127.0.0.1"+path, strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		if g.ServeHTTP(w, r); !strings.Contains(w.Body.String(), isApplied) {
			b.Errorf("%s: %s", body, w.Body)
		}
	}
	send("/v1/commands", `{"text":"CreateCurrency USD 2"}`)
	send("/v1/accounts", `{"name":"bob"}`)
	return send
}
