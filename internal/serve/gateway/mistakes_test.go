package gateway

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// awkward are values that callers get wrong.
var awkward = []string{
	"0", "-1", "3", "99999", "4294967296", "9223372036854775807", "18446744073709551615", "1e999",
	"x", "alice", "'", "\x00", "\xff", "%", "0000-00-00", "9999-12-31T23:59:59Z", "1/ab",
	"ffffffffffffffff", strings.Repeat("é", 40_000),
}

// mistake sends a request, and wants anything but a server error.
func (s *site) mistake(method, path, body string, headers ...string) {
	s.t.Helper()
	ctx := s.t.Context()
	if strings.Contains(path, "follow=") || slices.Contains(headers, typeSSE) { // it may not end
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, 10*time.Millisecond)
		defer cancel()
	}
	r := httptest.NewRequestWithContext(ctx, method, "http://127.0.0.1:7180"+path,
		strings.NewReader(body))
	r.Header.Set("Content-Type", typeJSON)
	for pair := range slices.Chunk(headers, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	w := httptest.NewRecorder()
	defer func() {
		if p := recover(); p != nil && ctx.Err() == nil {
			s.t.Errorf("%s %.100s %.100s: %v", method, path, body, p)
		}
	}()
	s.ServeHTTP(w, r)
	if w.Code >= http.StatusInternalServerError && ctx.Err() == nil {
		s.t.Errorf("%s %.100s %.100s %.40q: %d %.200s", method, path, body, headers, w.Code, w.Body)
	}
}

// TestMistakesInURLsAreNoServerErrors tries every awkward value in every place of every route.
func TestMistakesInURLsAreNoServerErrors(t *testing.T) {
	testenv.Slow(t)
	s := provingSite(t)
	parameters := strings.Fields("after at client currency follow format from lag limit name " +
		"prefix q read reference sql version before to on table")
	wildcard := regexp.MustCompile(`\{[^}]*\}`)
	for _, route := range slices.Concat(s.routes(), s.pages()) {
		method, pattern, found := strings.Cut(strings.TrimSuffix(route.pattern, "{$}"), " ")
		if !found {
			continue
		}
		valid := wildcard.ReplaceAllString(strings.ReplaceAll(pattern, "{name}", "alice"), "3")
		query := "?"
		if valid == "/v1/query" || valid == "/sql" {
			query = "?sql=SELECT+1&q=SELECT+1&"
		}
		// A parameter that changes no answer here is not one of this route.
		used := slices.DeleteFunc(slices.Clone(parameters), func(name string) bool {
			return name != "follow" && s.ignores(method, valid+query, name)
		})
		for _, value := range awkward {
			if wildcard.MatchString(pattern) {
				path := wildcard.ReplaceAllLiteralString(pattern, url.PathEscape(value))
				s.mistake(method, path, "")
			}
			for _, name := range used {
				if name != "follow" || valid == "/v1/entries" {
					s.mistake(method, valid+"?"+name+"="+url.QueryEscape(value)+"&"+query[1:], "")
				}
			}
			if strings.HasPrefix(valid, "/v1/") {
				s.mistake(method, valid, value, "Accept", value, "Last-Event-ID", value)
			}
		}
	}
}

// ignores reports whether a route answers the same with a bad value of a parameter as without it.
func (s *site) ignores(method, path, parameter string) bool {
	answer := func(name string) string {
		target := "http://127.0.0.1:7180" + strings.Replace(path, "?", "?"+name+"=zz&", 1)
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(method, target, nil))
		return w.Body.String()
	}
	return answer(parameter) == answer("unknown")
}

func TestMistakesInBodiesAreNoServerErrors(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, Options{Sign: &node.Client{}, ParseWrite: sql.ParseWrite})
	long := strings.Repeat("x", juno.CommandTextBytesMax)
	for body, want := range map[string]int{
		`{"text":"` + long + `"}`:                    http.StatusUnprocessableEntity,
		`{"text":"` + long + `x"}`:                   http.StatusRequestEntityTooLarge,
		`{"text":"x","request":9223372036854775807}`: http.StatusBadRequest,
		`{"text":"CreateAccount a\u200bb"}`:          http.StatusBadRequest,
	} {
		if w := s.ask("POST", "/v1/commands", body); w.Code != want {
			t.Errorf("%.80s: got %d %.200s, want %d", body, w.Code, w.Body, want)
		}
	}
	values := []string{"null", "true", "[]", "{}", "[[]]", "[{}]", "[1e999]", `{"":1}`, "1.5"}
	for _, value := range append(awkward, long+long) {
		quoted, _ := json.Marshal(value)
		values = append(values, value, string(quoted), "["+string(quoted)+"]")
	}
	const insert = "INSERT INTO accounts (name) VALUES (?)"
	for _, value := range values {
		for _, form := range []string{
			`{"text":%s}`, `{"sql":%s}`, `{"command":%s}`, `{"text":"x","request":%s}`,
			`{"sql":"` + insert + `","args":%s}`,
		} {
			s.mistake("POST", "/v1/commands", fmt.Sprintf(form, value))
		}
		for _, form := range []string{
			`{"sql":%s}`, `{"sql":"SELECT ?","args":%s}`, `{"sql":"SELECT 1","at":%s}`,
			`{"sql":"SELECT * FROM accounts AS OF ?","args":%s}`,
		} {
			s.mistake("POST", "/v1/query", fmt.Sprintf(form, value))
		}
		s.mistake("POST", "/v1/commands", `{"text":"x"}`, "Idempotency-Key", value)
	}
	key, err := s.ledger.Directory().ClientKey("bob")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []juno.Command{
		{Request: 1, Expires: 1},
		{Request: 2, Gas: math.MaxUint64},
		{Request: 3, Language: 200},
		{Request: 100_000},
		{Request: 4},
		{Request: math.MaxInt64},
		{Request: math.MaxUint64},
	} {
		if c.Text = "CreateAccount d"; c.Language == 0 {
			c.Language = juno.DetectLanguage(c.Text)
		}
		c.Sign(key, s.ledger.Genesis().ID())
		s.mistake("POST", "/v1/commands",
			`{"command":"`+base64.StdEncoding.EncodeToString(c.Payload())+`"}`)
	}
}
