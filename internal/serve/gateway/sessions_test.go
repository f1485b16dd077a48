package gateway

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/access/caller"
)

// signInSite is the sign-in of a gateway whose only token, "secret", may submit.
type signInSite struct {
	*testing.T
	*Gateway
}

func payerTokens(t *testing.T) *Tokens {
	tokens, err := ReadTokens(strings.NewReader(
		fmt.Sprintf("payer %x submit", sha256.Sum256([]byte("secret")))))
	if err != nil {
		t.Fatal(err)
	}
	return tokens
}

func newSignInSite(t *testing.T) signInSite {
	return signInSite{t, NewBook("north", nil, Options{Tokens: payerTokens(t)})}
}

func (s signInSite) request(path, form, cookie string) *http.Request {
	r := httptest.NewRequest(http.MethodPost, path, strings.NewReader(form))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.AddCookie(&http.Cookie{Name: s.cookieName(), Value: cookie})
	return r
}

// post sends a form, and returns the value of the cookie that the response sets.
func (s signInSite) post(path, form, cookie string) string {
	w := httptest.NewRecorder()
	s.ServeHTTP(w, s.request(path, form, cookie))
	if w.Code != http.StatusSeeOther {
		s.Fatalf("%s: status %d: %s", path, w.Code, w.Body)
	}
	return w.Result().Cookies()[0].Value
}

func (s signInSite) reads(cookie string) bool { return s.mayRead(s.request("/", "", cookie)) }

func TestSessionOnlyReads(t *testing.T) {
	s := newSignInSite(t)
	cookie := s.post("/token", "token=secret", "")
	if !s.reads(cookie) || s.admit(s.request("/", "", cookie), RoleSubmit) == nil {
		t.Error("the session cannot read, or can submit")
	}
	bearer := s.request("/", "", "")
	bearer.Header.Set("Authorization", "Bearer "+cookie)
	if s.mayRead(bearer) || s.reads("secret") {
		t.Error("the cookie serves as a token, or the token as a cookie")
	}
}

func TestSessionEnds(t *testing.T) {
	for name, end := range map[string]func(s signInSite, cookie string){
		"at sign-out":         func(s signInSite, c string) { s.post("/sign-out", "", c) },
		"at the next sign-in": func(s signInSite, c string) { s.post("/token", "token=secret", c) },
		"after its time":      func(signInSite, string) { synctest.Sleep(time.Second) },
		"with its token, even if that returns": func(s signInSite, _ string) {
			s.options.Tokens.Replace(&Tokens{})
			s.options.Tokens.Replace(payerTokens(s.T))
		},
		"beyond the limit": func(s signInSite, _ string) { s.post("/token", "token=secret", "") },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newSignInSite(t)
				cookie := s.post("/token", "token=secret", "")
				synctest.Sleep(sessionLasts - time.Second)
				for range sessionsMax - 1 {
					s.post("/token", "token=secret", "")
				}
				s.options.Tokens.Replace(payerTokens(t))
				stream, done, err := s.identify(s.request("/", "", cookie), RoleRead)
				if err != nil {
					t.Fatalf("the session has ended early: %v", err)
				}
				defer done()
				end(s, cookie)
				synctest.Wait()
				cause := context.Cause(stream.Context())
				if s.reads(cookie) || !errors.Is(cause, caller.ErrRevoked) {
					t.Errorf("it reads: %t; its stream ended with %v", s.reads(cookie), cause)
				}
			})
		})
	}
}
