package gateway

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
)

func anonymous(t *testing.T, header string) scopedKey {
	t.Helper()
	key, err := scopeKey("", header)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// keyed posts a text with an Idempotency-Key, and returns the outcome, which has only the HTTP
// status if the command was not logged.
func (s *site) keyed(key, text string, headers ...string) outcome {
	s.t.Helper()
	body, _ := json.Marshal(map[string]string{"text": text})
	w := s.ask("POST", "/v1/commands", string(body), append(headers, "Idempotency-Key: "+key)...)
	a, logged := loggedOutcomeIn(w)
	if !logged {
		return outcome{Status: fmt.Sprint(w.Code)}
	}
	return a
}

func (s *site) wantReplay(first outcome, key, text string, headers ...string) {
	s.t.Helper()
	first.Replayed = true
	if got := s.keyed(key, text, headers...); got != first {
		s.t.Errorf("%s again:\n got %+v\nwant %+v", text, got, first)
	}
}

func (s *site) wantCell(want, query string) {
	s.t.Helper()
	row, _, err := s.row(httptest.NewRequest("GET", "/", nil), query)
	if err != nil || len(row) == 0 || cellText(&row[0]) != want {
		s.t.Errorf("%s: %v, %v, want %s", query, row, err, want)
	}
}

const (
	payOne     = "rent##CODEtransfer(alice->bob, 1 USD)"
	bobBalance = "SELECT balance FROM accounts WHERE name = 'bob'"
)

// reopen closes the ledger of a site and serves it anew.
func (s *site) reopen() {
	s.t.Helper()
	path := s.ledger.Directory().Path
	if err := s.ledger.Close(); err != nil {
		s.t.Fatal(err)
	}
	s.open(path)
}

func (s *site) open(path string) {
	s.t.Helper()
	// The intent lets an import take over, and changes nothing for any other directory.
	ledger, err := node.OpenFor(takeover.Promote, path, node.Options{})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { ledger.Close() })
	if s.alice, err = ledger.Client("alice"); err != nil {
		s.t.Fatal(err)
	}
	s.ledger = books{ledger}
	s.Gateway = New(s.ledger, Options{Sign: s.alice})
}

func TestKeySurvivesRestart(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	texts := []string{
		payOne, "ObserveAccount bob", `(do (transfer! "alice" "bob" "USD" 2) 7)`, "CreateAccount c",
		"transfer(alice->bob, 500 USD)", `(transfer! "alice" "bob" "USD" 500)`, "Open c", "what?",
		`Post debit "alice" 4 USD, credit "bob" 4 USD`, `Group { Open "d"; Do "(+ 1 2)" }`,
	}
	var first []outcome
	for i, text := range texts {
		first = append(first, s.keyed(fmt.Sprint(i), text))
		a, refused := first[i], 4 <= i && i < 8
		if a.Replayed || (a.Code != "") != refused || a.Index == 0 {
			t.Errorf("%s: %+v", text, a)
		}
	}
	s.keyed("more", "AdjustAccount alice 1000 USD") // the refused payments would apply now
	s.reopen()
	for i, text := range texts {
		s.wantReplay(first[i], fmt.Sprint(i), text)
		if got := s.keyed(fmt.Sprint(i), "transfer(alice->bob, 9 USD)"); got.Status != "422" {
			t.Errorf("another text after %s: %+v", text, got)
		}
	}
	s.wantCell("19.5", bobBalance)
	s.wantCell("1", "SELECT count(*) FROM commands WHERE kind = 'transfer' AND body = '"+payOne+"'")
	s.wantCell("rent", fmt.Sprint("SELECT memo FROM transfers WHERE log_index = ", first[0].Index))
	s.wantCell("0", "SELECT count(*) FROM entry_references")
}

func TestKeyAtTwoGatewaysAtOnce(t *testing.T) {
	one := newSite(t, Options{Sign: forgetful{}})
	two := *one
	two.Gateway = New(one.ledger, Options{Sign: one.alice})
	var all sync.WaitGroup
	answers := make([]outcome, 16)
	for i := range answers {
		all.Go(func() { answers[i] = []*site{one, &two}[i%2].keyed("k", payOne) })
	}
	all.Wait()
	executed := 0
	for _, a := range answers {
		if a.Status != statusApplied || a.Index != answers[0].Index {
			t.Errorf("%+v beside %+v", a, answers[0])
		}
		if !a.Replayed {
			executed++
		}
	}
	if one.wantCell("13.5", bobBalance); executed != 1 {
		t.Errorf("%d answers are not replayed", executed)
	}
}

// delayed keeps what it is sent, as a slow network does.
type delayed struct {
	*node.Client
	texts  *[]string
	result juno.Result
}

func (d delayed) SubmitEach(
	_ context.Context, texts []string, _ juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	if *d.texts = append(*d.texts, texts...); d.result.Code != "" {
		return []juno.Outcome{{Request: 99, Result: d.result}}, nil
	}
	return []juno.Outcome{{Request: 99, Err: juno.ErrUnknown}}, nil
}

func TestRefusedKeyNeverPays(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	slow, texts := *s, []string{}
	slow.Gateway = New(s.ledger, Options{Sign: delayed{Client: s.alice, texts: &texts}})
	const text = "transfer(alice->bob, 500 USD)"
	if a := slow.keyed("k", text); a.Status != "504" {
		t.Fatal(a)
	}
	refused := s.keyed("k", text)
	s.keyed("more", "AdjustAccount alice 1000 USD")
	late, err := s.alice.SubmitEach(t.Context(), texts, juno.Single, nil)
	if err != nil || refused.Code != juno.CodeFunds {
		t.Fatal(refused, err)
	}
	s.wantCell("12.5", bobBalance)

	var got outcome
	path := requestPath("alice", late[0].Request)
	refused.Request, refused.Replayed = path, true
	err = json.Unmarshal(s.ask("GET", path, "").Body.Bytes(), &got)
	if err != nil || got != refused {
		t.Errorf("%s: %+v, %v, want %+v", path, got, err, refused)
	}

	w := s.ask("GET", fmt.Sprintf("/v1/entries/%d/receipt", refused.Index+2), "")
	if _, err := juno.ParseReceipt(w.Body.Bytes()); err != nil {
		t.Errorf("receipt of the replay: %v: %s", err, w.Body)
	}

	// A refusal that comes before the key is read says nothing about other attempts.
	batch := juno.Result{Status: juno.StatusRefused, Code: juno.CodeBatch, Message: "not executed"}
	slow.Gateway = New(s.ledger, Options{Sign: delayed{s.alice, &texts, batch}})
	if a := slow.keyed("k", text); a.Status != "503" {
		t.Errorf("%+v, want 503", a)
	}
}

// withTokens serves the site for the tokens "1" and "2" of shop, and "3" of shop1.
func (s *site) withTokens() {
	file := ""
	for i, name := range []string{"shop", "shop", "shop1"} {
		file += fmt.Sprintf("%s %x submit\n", name, sha256.Sum256(fmt.Append(nil, i+1)))
	}
	tokens, err := ReadTokens(strings.NewReader(file))
	if err != nil {
		s.t.Fatal(err)
	}
	s.Gateway = New(s.ledger, Options{Sign: s.alice, Tokens: tokens, ParseWrite: sql.ParseWrite})
}

const bearer = "Authorization: Bearer "

func TestKeysAreScopedByToken(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	s.withTokens()
	s.wantReplay(s.keyed("17", payOne, bearer+"1"), "17", payOne, bearer+"2")
	s.keyed("17", payOne, bearer+"3")
	s.keyed("7", payOne, bearer+"3") // shop1 and 7 is not shop and 17
	s.wantCell("15.5", bobBalance)

	key, _ := scopeKey("shop", "18")
	forged := keyed("ObserveAccount bob", key)
	for _, body := range []map[string]string{
		{"text": forged}, {"sql": "CALL " + forged}, {"sql": "CALL ;" + forged},
	} {
		text, _ := json.Marshal(body)
		if w := s.ask("POST", "/v1/commands", string(text), bearer+"3"); w.Code != 400 {
			t.Errorf("%s: status %d: %s", text, w.Code, w.Body)
		}
	}
	if _, err := sql.ParseWrite("CALL ;"+forged, nil); err == nil {
		t.Error("the PostgreSQL port would sign a key")
	}
	s.keyed("x", `Post ref "`+key.String()+`" debit "alice" 0 USD`, bearer+"3")
	if a := s.keyed("18", payOne, bearer+"1"); a.Status != statusApplied || a.Replayed {
		t.Errorf("a reference took the key: %+v", a)
	}
}

func TestKeyWithReference(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	const post = `Post ref "inv" debit "alice" 1 USD, credit "bob" 1 USD`
	first := s.keyed("a", post)
	s.wantReplay(first, "a", post)
	s.wantReplay(first, "b", post)
	if a := s.keyed("c", strings.ReplaceAll(post, "1", "2")); a.Code != juno.CodeReference {
		t.Errorf("other content under the reference: %+v", a)
	}
	s.wantCell("inv", "SELECT group_concat(reference) FROM journal WHERE reference IS NOT NULL")
	s.wantCell("Post", fmt.Sprint("SELECT kind FROM commands WHERE log_index = ", first.Index))
	s.wantCell("13.5", bobBalance)
}

func TestKeyParametersMakeNoOtherKey(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	first := s.keyed(`"race";v=1`, payOne)
	if first.Code != "" || first.Replayed || first.Index == 0 {
		t.Fatalf("%+v", first)
	}
	for _, header := range []string{
		`"race";v=1`, `"race"`, "race", `"race";v=2`, `"race", race`,
		"race, race",
	} {
		s.wantReplay(first, header, payOne)
	}
	if got := s.keyed(`"race";v=3`, "transfer(alice->bob, 9 USD)"); got.Status != "422" {
		t.Errorf("another text: %+v", got)
	}
	// A gateway of an earlier release submits the whole header, as this one does if it is quoted.
	if got := s.keyed(strconv.Quote(`"race";v=1`), payOne); got.Status != "422" {
		t.Errorf("a retry with the whole header as the key: %+v", got)
	}
	s.wantCell("1", "SELECT count(*) FROM commands WHERE kind = 'transfer' AND body = '"+payOne+"'")
}

// Earlier releases stored a header with parameters, or a list, whole as the key.
func TestKeyThatWasStoredWhole(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	for _, header := range []string{`"a";v=1`, `"a";v=2`, `"b", "b"`, "c, c"} {
		first := s.keyed(strconv.Quote(header), payOne)
		if first.Code != "" || first.Replayed || first.Index == 0 {
			t.Fatalf("%s: %+v", header, first)
		}
		s.wantReplay(first, header, payOne)
		if got := s.keyed(header, "transfer(alice->bob, 9 USD)"); got.Status != "422" {
			t.Errorf("another text for %s: %+v", header, got)
		}
	}
	body, _ := json.Marshal(map[string]string{"text": payOne})
	for _, header := range []string{`"a";v=3`, `"a"`, "a", "b", "c"} {
		w := s.ask("POST", "/v1/commands", string(body), "Idempotency-Key: "+header)
		if w.Code != http.StatusUnprocessableEntity ||
			!strings.Contains(w.Body.String(), "header of the first attempt") {
			t.Errorf("%s: %d %s", header, w.Code, w.Body)
		}
	}
	s.wantCell("4", "SELECT count(*) FROM commands WHERE kind = 'transfer' AND body = '"+payOne+"'")
}

func TestKeyForms(t *testing.T) {
	for header, want := range map[string]string{
		`"a b"`: "a b", `"a\"\\"`: `a"\`, `a"`: `a"`, `""`: "", `"a`: `"a`, `"a"b"`: `"a"b"`,
		`"a";v=1`: "a", `"a"; x="1,\"2";y`: "a", `"a;b"`: "a;b", `"a", "a"`: "a", `"a" b`: `"a" b`,
		"a;v=1": "a;v=1", "a, b": "a, b", "a, a": "a", "a,a,a": "a", "a,b, a,b": "a,b",
		`"a, a"`: "a, a", ",": ",",
		`"a\"`: `"a\"`, `"\n"`: `"\n"`, "\xff##CODE": "\xff##CODE",
		`"` + strings.Repeat(`\"`, 255) + `"`: strings.Repeat(`"`, 255),
	} {
		if got := anonymous(t, header).given; got != want {
			t.Errorf("%s is the key %s, want %s", header, got, want)
		}
	}
	if key, _ := scopeKey("shop", "order-17"); key.String() != "SM6wzOxxvu-w3syiF21sDA" {
		t.Errorf("the stored form of a key is now %s", key)
	}
}

func TestKeyedTextBoundary(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	const overhead = 44
	for size, want := range map[int]string{0: statusApplied, 1: "413"} {
		text := "ObserveAccounts"
		text += strings.Repeat(" ", juno.CommandTextBytesMax-overhead-len(text)+size)
		if a := s.keyed(want, text); a.Status != want {
			t.Errorf("%d bytes: %s, want %s", len(text), a.Status, want)
		}
	}
}

func TestReusedKeyIsLoggedOnce(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	first := s.keyed("k", payOne)
	if got := s.keyed("k", "transfer(alice->bob, 9 USD)"); got.Status != "422" {
		t.Errorf("another text: %+v", got)
	}
	s.wantCell("1", fmt.Sprint("SELECT count(*) FROM commands WHERE log_index > ", first.Index))
}
