package gateway

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
)

// outcomeOf returns the outcome that a request is answered with.
func (s *site) outcomeOf(method, path, body string) outcome {
	s.t.Helper()
	w := s.ask(method, path, body)
	o, logged := loggedOutcomeIn(w)
	if !logged {
		s.t.Fatalf("%s: status %d: %s", body, w.Code, w.Body)
	}
	return o
}

func (s *site) send(field, value string) outcome {
	s.t.Helper()
	return s.outcomeOf("POST", "/v1/commands", fmt.Sprintf("{%q:%q}", field, value))
}

func newSigningSite(t *testing.T) *site {
	s := newSite(t, Options{})
	s.Gateway = New(s.ledger, Options{Sign: s.alice, ParseWrite: sql.ParseWrite})
	return s
}

func TestRepeatedReference(t *testing.T) {
	s := newSigningSite(t)
	const post = `Post ref "r" debit "alice" 1 USD, credit "bob" 1 USD`
	first := s.send("text", post)
	if first.Status != statusApplied || first.Replayed {
		t.Fatalf("%+v", first)
	}
	key, err := s.ledger.Directory().ClientKey("alice")
	if err != nil {
		t.Fatal(err)
	}
	signed := juno.Command{Language: juno.LanguageJournal, Text: post, Request: 100}
	signed.Sign(key, s.ledger.Genesis().ID())
	for _, c := range [][2]string{
		{"command", base64.StdEncoding.EncodeToString(signed.Payload())},
		{"text", post},
		{"sql", "CALL " + post},
		{"sql", "INSERT INTO transfers (source, target, amount, currency, reference) " +
			"VALUES ('alice', 'bob', 1, 'USD', 'r')"},
	} {
		got, want := s.send(c[0], c[1]), first
		want.Replayed, want.Request = true, got.Request
		if asked := s.outcomeOf("GET", got.Request, ""); got != want || asked != want {
			t.Errorf("%s: %+v, and when asked again %+v; want %+v", c[1], got, asked, want)
		}
	}
	other := s.send("text", `Post ref "r" debit "alice" 2 USD, credit "bob" 2 USD`)
	if other.Status != statusRefused || other.Code != juno.CodeReference {
		t.Errorf("other content: %+v", other)
	}
	if w := s.ask("POST", "/v1/commands", `{"sql":"CALL Post x"}`); w.Code != 400 {
		t.Errorf("a syntax error: status %d: %s", w.Code, w.Body)
	}
}

func TestFeedCarriesJournalEntries(t *testing.T) {
	s := newSigningSite(t)
	const (
		post = `Post ref "r" date 2026-01-31 memo "m" tag "k" "v" debit "alice" 1.5 USD, ` +
			`credit "bob" 1.5 USD`
		paid = `"postings":[{"account":"alice","side":"debit","amount":"1.5","currency":"USD"},` +
			`{"account":"bob","side":"credit","amount":"1.5","currency":"USD"}]`
	)
	commands := []struct{ text, want string }{
		{post, `[{"date":"2026-01-31","reference":"r","memo":"m","tags":{"k":"v"},` + paid + `}]`},
		{"transfer(alice->bob, 1 USD)", ""},
		{post, ""},
		{`Post debit "alice" 1 USD`, ""},
		{`Open "c"`, ""},
		{
			`Group { Open "d"; Post date 2026-02-01 run (+ 1 1); ` +
				`Post date 2026-02-02 run (transfer! "alice" "bob" "USD" 1.5) }`,
			`[{"date":"2026-02-01","postings":[]},{"date":"2026-02-02",` + paid + `}]`,
		},
		{
			`Reverse "r" date 2026-02-03`, `[{"date":"2026-02-03","reverses":"r",` +
				strings.NewReplacer("debit", "credit", "credit", "debit").Replace(paid) + `}]`,
		},
	}
	for _, c := range commands {
		s.send("text", c.text)
	}
	lines := slices.Collect(strings.Lines(s.ask("GET", "/v1/entries?from=7", "").Body.String()))
	for i, c := range commands {
		var e struct{ Journal json.RawMessage }
		if err := json.Unmarshal([]byte(lines[i]), &e); err != nil || string(e.Journal) != c.want {
			t.Errorf("%s: %v\n got %s\nwant %s", c.text, err, e.Journal, c.want)
		}
		if one := s.ask("GET", fmt.Sprint("/v1/entries/", 7+i), "").Body.String(); one != lines[i] {
			t.Errorf("%s: alone it is %s", c.text, one)
		}
	}
}
