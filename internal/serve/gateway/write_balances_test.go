package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client/api"
	"juno/internal/test/testenv"
)

// withBalances is an outcome or a line of the feed.
type withBalances struct {
	Index    juno.Index
	Balances []balanceJSON
	Warnings []string
	Outcomes []withBalances
}

// String returns the balances as in "alice 86.5/85.5 v3": the balance, the available amount and the
// version.
func (w withBalances) String() string {
	var all []string
	for _, b := range w.Balances {
		all = append(all,
			fmt.Sprintf("%s %s/%s v%d", b.Account, b.Balance, b.Available, *b.Version))
	}
	for _, o := range w.Outcomes {
		all = append(all, "["+o.String()+"]")
	}
	return strings.Join(all, ", ")
}

// leaves sends a request with balances=1, and wants these balances in the response.
func (s *site) leaves(want, route, body string, headers ...string) (got withBalances) {
	s.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	w := s.ask(method, path+"?balances=1", body, headers...)
	must(s.t, json.Unmarshal(w.Body.Bytes(), &got))
	if w.Code != 200 || got.String() != want {
		s.t.Errorf("%s %.200s:\n got %.300s\nwant %s\n%.600s", route, body, got, want, w.Body)
	}
	return got
}

func TestWritesAndTheFeedHaveTheBalancesThatAnEntryLeft(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/accounts?balances=1", `{"name":"new"}`, 200, `"balances":[]`)
	toNew := strings.Replace(oneDollar, "bob", "new", 1)
	const half = `"amount":"0.5","currency":"USD"`
	writes := []struct{ path, body, want string }{
		{
			"/v1/journal", `{"reference":"p",` + oneDollar + `}`,
			"alice 86.5/86.5 v3, bob 13.5/13.5 v2",
		},
		{
			"/v1/pending", paying("h", ofAlice(`"available_min":"0"`)),
			"alice 86.5/85.5 v3, bob 13.5/13.5 v2",
		},
		{
			"/v1/pending/captures", `{"reference":"c","entry":"h",` + half + `}`,
			"alice 86/86 v4, bob 14/14 v3",
		},
		{
			"/v1/journal/refunds", `{"reference":"r","entry":"p",` + half + `}`,
			"alice 86.5/86.5 v5, bob 13.5/13.5 v4",
		},
		{"/v1/pending", `{"reference":"n",` + toNew + `}`, "alice 86.5/85.5 v5, new 0/0 v0"},
		{"/v1/pending/voids", `{"reference":"v","entry":"n"}`, "alice 86.5/86.5 v5, new 0/0 v0"},
		{
			"/v1/commands", `{"text":"Post ref \"t\" run (transfer! \"bob\" \"new\" \"USD\" 1)"}`,
			"bob 12.5/12.5 v5, new 1/1 v1",
		},
	}
	var indexes []juno.Index
	for _, w := range writes {
		indexes = append(indexes, s.leaves(w.want, "POST "+w.path, w.body).Index)
	}
	for i, w := range writes {
		key := fmt.Sprint("Idempotency-Key: ", i)
		s.leaves(w.want, "POST "+w.path, w.body)
		s.leaves(w.want, "POST "+w.path, w.body, key)
		s.leaves(w.want, "POST "+w.path, w.body, key)
		s.leaves(w.want, fmt.Sprint("GET /v1/entries/", indexes[i]), "")
	}
	refused := s.outcomeOf("POST", "/v1/journal?balances=1", paying("x", ofAlice(`"version":0`)))
	if refused.Status != statusRefused || refused.Balances != nil {
		t.Errorf("got %+v, want a refusal without balances", refused)
	}

	// Replays and refusals have no balances in the feed.
	feed := s.ask("GET", fmt.Sprint("/v1/entries?balances=1&from=", indexes[0]), "")
	for i, text := range strings.Split(strings.TrimSpace(feed.Body.String()), "\n") {
		var line withBalances
		must(t, json.Unmarshal([]byte(text), &line))
		want := ""
		if i < len(writes) {
			want = writes[i].want
		}
		if line.String() != want {
			t.Errorf("entry %d has %q, want %q", line.Index, line, want)
		}
	}
	plain := s.ask("GET", "/v1/entries", "")
	if feed.Header().Get("Juno-Balances") != "1" || plain.Header().Get("Juno-Balances") != "" ||
		strings.Contains(plain.Body.String(), `"balances"`) {
		t.Errorf("the headers are %v and %v", feed.Header(), plain.Header())
	}
}

func TestBalancesOfBatches(t *testing.T) {
	s := signingSite(t)
	batch := func(name string) string {
		return `{"entries":[{"type":"open_account","name":"` + name + `"},` +
			`{"reference":"1` + name + `",` + oneDollar + `},` +
			`{"reference":"2` + name + `",` + strings.Replace(oneDollar, "bob", name, 1) + `}]}`
	}
	const atomic = "alice 85.5/85.5 v4, bob 13.5/13.5 v2, c 1/1 v1"
	const each = "[], [alice 84.5/84.5 v5, bob 14.5/14.5 v3], [alice 83.5/83.5 v6, d 1/1 v1]"
	first := s.leaves(atomic, "POST /v1/batches", batch("c"), "Idempotency-Key: c")
	for range 2 {
		s.leaves(each, "POST /v1/batches/each", batch("d"), "Idempotency-Key: d")
	}
	s.leaves(atomic, "POST /v1/batches", batch("c"), "Idempotency-Key: c")
	s.leaves(atomic, "POST /v1/batches", batch("c"))
	// No reader sees a part of an atomic batch.
	s.leaves("alice 85.5/85.5 v4, bob 13.5/13.5 v2",
		fmt.Sprint("GET /v1/entries/", first.Index+1), "")
}

func TestBalancesStayWithinTheScope(t *testing.T) {
	s := signingSite(t).asLimitedBob()
	for range 2 {
		s.leaves("till 6/6 v2", "POST /v1/journal", `{"reference":"p",`+fromTill+`}`, withSecret)
		s.leaves("till 6/5 v2", "POST /v1/pending", `{"reference":"h",`+fromTill+`}`, withSecret)
	}
	feed := s.ask("GET", "/v1/entries?balances=1", "", withSecret).Body.String()
	if strings.Count(feed, `"book_balance"`) != 3 || strings.Contains(feed, `"account":"alice"`) {
		t.Errorf("want the three balances of till:\n%s", feed)
	}
}

func TestTheParameterBalances(t *testing.T) {
	s := signingSite(t)
	head, body := s.ledger.Head(), `{`+oneDollar+`}`
	for _, query := range []string{"balances=yes", "balances", "balances=1&balances=0"} {
		s.expect("POST /v1/journal?"+query, body, 400, "balances: want 1 or 0")
		s.expect("POST /v1/batches?"+query, `{"entries":[`+body+`]}`, 400, "want 1 or 0")
		s.expect("POST /v1/commands?"+query, `{"text":"(now)"}`, 400, "want 1 or 0")
		s.expect("GET /v1/entries?"+query, "", 400, "balances")
	}
	s.expect("POST /v1/journal?balances=1&reference=r", body, 400, "no parameters")
	if got := s.ledger.Head(); got != head {
		t.Errorf("the log has grown to %v", got)
	}
	if w := s.ask("POST", "/v1/journal?balances=0", body); w.Code != 200 ||
		strings.Contains(w.Body.String(), "balances") {
		t.Errorf("balances=0: %s", w.Body)
	}
}

// withoutHistory is a ledger that cannot read at an index.
type withoutHistory struct{ books }

func (l withoutHistory) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if q.At != 0 {
		return nil, errors.New("the entry is not retained")
	}
	return l.books.Query(ctx, q)
}

func TestAnAppliedWriteIsNoErrorWithoutItsBalances(t *testing.T) {
	s := signingSite(t)
	s.Gateway = New(withoutHistory{s.ledger}, Options{Sign: s.alice})
	got := s.leaves("", "POST /v1/journal", `{`+oneDollar+`}`)
	if got.Balances != nil || !strings.Contains(fmt.Sprint(got.Warnings), "7 was applied") {
		t.Errorf("%#v", got)
	}
}

func TestTheMostBalancesOfAResponse(t *testing.T) {
	testenv.Slow(t)
	s := signingSite(t)
	var opens []api.Command
	var payments []string
	for i := range responseBalancesMax { // each is paid by the account bank
		name := fmt.Sprint("a", i)
		opens = append(opens, api.OpenAccount(name, juno.AccountSettings{}))
		payments = append(payments,
			"{"+strings.NewReplacer("alice", "bank", "bob", name).Replace(oneDollar)+"}")
	}
	_, err := s.alice.ApplyAll(t.Context(), append(opens, api.Text(`Open "bank" floor none`)))
	must(t, err)
	for skipped, want := range []int{0, responseBalancesMax} {
		var got withBalances
		body := `{"entries":[` + strings.Join(payments[skipped:], ",") + `]}`
		must(t, json.Unmarshal(s.ask("POST", "/v1/batches?balances=1", body).Body.Bytes(), &got))
		if got.Index == 0 || len(got.Balances) != want || (got.Warnings != nil) != (want == 0) {
			t.Errorf("%d balances, want %d; %q", len(got.Balances), want, got.Warnings)
		}
	}
}

func TestClientsGetBalances(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l, wanted := d.open(s, s, signs), named{"balances": true}
			post := func(reference string) []any {
				return []any{"post", []any{pay("alice", "bob", "1")}, named{"reference": reference}}
			}
			var one, again, all, plain withBalances
			var each, lines []withBalances
			l.get(&one, "with_options", post("a"), wanted)
			l.get(&all, "with_options", []any{"apply_all", []any{post("b")}, named{}}, wanted)
			l.get(&each, "with_options", []any{"apply_each", []any{post("c")}, named{}}, wanted)
			l.get(&again, "with_options", post("a"), wanted)
			l.get(&plain, "post", pay("alice", "bob", "1"))
			l.get(&lines, "follow", one.Index, 1, named{"balances": true})
			const first = "alice 86.5/86.5 v3, bob 13.5/13.5 v2"
			want := first + " alice 85.5/85.5 v4, bob 14.5/14.5 v3 " +
				"[alice 84.5/84.5 v5, bob 15.5/15.5 v4] " + first + " [" + first + "] "
			if got := fmt.Sprint(one, all, each, again, lines, plain); got != want {
				t.Errorf("\n got %s\nwant %s", got, want)
			}
		}
	})
}
