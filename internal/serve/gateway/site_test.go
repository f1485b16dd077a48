package gateway

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"juno"
)

// TestOtherSites asks as browsers do for pages of other sites: these must not learn anything, not
// even whether a statement has failed.
func TestOtherSites(t *testing.T) {
	s := newSite(t, Options{})
	for _, c := range []struct {
		path, site, mode, dest, purpose string
		status                          int
	}{
		{"/v1/query?sql=SELECT+1", "cross-site", "no-cors", "empty", "prefetch", 403},
		{"/v1/query?sql=SELECT+1/0", "cross-site", "no-cors", "empty", "prefetch", 403},
		{"/v1/query?sql=SELECT+1", "same-site", "no-cors", "script", "", 403},
		{"/v1/query?sql=SELECT+1", "cross-site", "navigate", "document", "", 403},
		{"/v1/query?sql=SELECT+1", "same-origin", "cors", "empty", "", 200},
		{"/v1/query?sql=SELECT+1", "none", "navigate", "document", "", 200},
		{"/v1/query?sql=SELECT+1", "", "", "", "", 200},
		{"/v1/accounts/alice", "cross-site", "no-cors", "image", "", 403},
		{"/sql?sql=SELECT+1", "cross-site", "navigate", "document", "", 403},
		{"/sql?sql=SELECT+1", "same-origin", "navigate", "document", "", 200},
		{"/accounts", "cross-site", "navigate", "document", "", 200},
		{"/accounts", "cross-site", "navigate", "iframe", "", 403},
		{"/accounts", "cross-site", "navigate", "document", "prefetch;prerender", 403},
		{"/accounts", "same-site", "no-cors", "image", "", 403},
		{"/metrics", "cross-site", "navigate", "document", "", 200},
		{"/livez", "cross-site", "no-cors", "image", "", 200},
	} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			r := httptest.NewRequest(method, "http://127.0.0.1:7180"+c.path, nil)
			r.Header.Set("Sec-Fetch-Site", c.site)
			r.Header.Set("Sec-Fetch-Mode", c.mode)
			r.Header.Set("Sec-Fetch-Dest", c.dest)
			r.Header.Set("Sec-Purpose", c.purpose)
			w := httptest.NewRecorder()
			s.ServeHTTP(w, r)
			if w.Code != c.status {
				t.Errorf("%s %+v: status %d", method, c, w.Code)
			}
		}
	}
}

// several is a cluster that counts how often it is read in order, which writes to the log.
type several struct {
	books
	ordered *int
}

func (s several) KnownHead() juno.Head { return s.Head() }

func (s several) Reading(how Reading) Ledger {
	if how == ReadOrdered {
		*s.ordered++
	}
	return s
}

// TestOrderedReading: it takes what a command takes.
func TestOrderedReading(t *testing.T) {
	tokens, err := ReadTokens(strings.NewReader(tokensFile))
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, Options{})
	ordered := 0
	s.Gateway = New(several{s.ledger, &ordered}, Options{Tokens: tokens})
	for _, c := range []struct {
		method, path, token string
		status, ordered     int
	}{
		{"GET", "/v1/query?sql=SELECT+1&read=ordered", "testpassword", 405, 0},
		{"GET", "/v1/accounts?read=ordered", "testpassword", 405, 0},
		{"GET", "/accounts?read=ordered", "testpassword", 405, 0},
		{"POST", "/v1/query?read=ordered", "secret", 403, 0},
		{"POST", "/v1/query?read=quorum", "secret", 200, 0},
		{"POST", "/v1/query?read=ordered", "testpassword", 200, 1},
	} {
		body := ""
		if c.method == http.MethodPost {
			body = `{"sql":"SELECT 1"}`
		}
		w := s.ask(c.method, c.path, body, "Authorization: Bearer "+c.token)
		if w.Code != c.status || ordered != c.ordered {
			t.Errorf("%+v: status %d, ordered %d: %s", c, w.Code, ordered, w.Body)
		}
	}
}
