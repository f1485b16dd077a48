package serve

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
)

func until(t time.Time) string { return "until=" + t.UTC().Format(time.RFC3339Nano) }

func TestExpiryActsAsARevocation(t *testing.T) {
	last := time.Now().Add(2 * time.Hour)
	long := "long " + until(last) + " monitor read"
	w := newWorld(t, false, "brief "+until(last.Add(-time.Hour))+" submit", long)
	before := w.ledger.Head().Index
	session, feed := w.session("brief"), w.request("brief", "/v1/entries?follow=1", nil)
	w.wantSQL(session, "BEGIN; "+createA, "")
	wantMetric := func(next time.Time) {
		atMost := time.Until(next).Seconds()
		metrics, _ := io.ReadAll(w.request("long", "/metrics", nil).Body)
		_, value, _ := strings.Cut(string(metrics), "\njuno_token_expiry_seconds ")
		var got float64
		_, err := fmt.Sscan(value, &got)
		if err != nil || got < time.Until(next).Seconds()-1 || got > atMost+1 {
			t.Errorf("the next expiry is in %v seconds, want %v: %v", got, atMost, err)
		}
	}
	wantMetric(last.Add(-time.Hour))

	end := time.Now().Add(pollEvery)
	w.reload("tokens", tokenLines(t, "brief "+until(end)+" submit", long), "reloaded")
	if _, err := io.ReadAll(feed.Body); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("the feed ends with %v", err)
	}
	if early := time.Until(end); early > 0 {
		t.Errorf("the feed ends %v before the expiry", early)
	}
	if _, err := session.ReceiveMessage(t.Context()); stateOf(err) != "57P01" {
		t.Errorf("the session ends with %v", err)
	}
	refusal := w.request("brief", "/v1/head", nil)
	if body, _ := io.ReadAll(refusal.Body); refusal.StatusCode != http.StatusUnauthorized ||
		!strings.Contains(string(body), "expired at") {
		t.Errorf("an expired token gets %s: %s", refusal.Status, body)
	}
	if _, err := w.login("brief", ""); stateOf(err) != "28P01" {
		t.Errorf("an expired token logs in: %v", err)
	}
	w.wantSQL(w.session("long"), "SELECT 1", "")
	wantMetric(last)
	if got := w.ledger.Head().Index; got != before {
		t.Errorf("the log grew from %d to %d", before, got)
	}
}

// A program that hands Logins to its own PostgreSQL port knows nothing of expiry.
func TestReleasedLoginsOmitExpiringTokens(t *testing.T) {
	soon := until(time.Now().Add(time.Hour))
	tokens, err := gateway.ReadTokens(strings.NewReader(
		tokenLines(t, "a "+soon+" read", "b "+soon+" accounts=b read", "c read")))
	if err != nil {
		t.Fatal(err)
	}
	if all := append(tokens.Logins(), tokens.LimitedLogins()...); len(all) != 1 {
		t.Errorf("the logins are %v", all)
	}
	for _, bad := range []string{
		"until=2031-03-31 read", "until= read", soon + " " + soon + " read", "read " + soon,
	} {
		line := fmt.Sprintf("a %x %s", sha256.Sum256(nil), bad)
		if _, err := gateway.ReadTokens(strings.NewReader(line)); err == nil {
			t.Errorf("%s is accepted", bad)
		}
	}
}

// TestKeyThatReturnsIsLogged: the check of an ended key returns no key.
func TestKeyThatReturnsIsLogged(t *testing.T) {
	w := newWorld(t, false)
	key, err := w.keyCheck()
	w.must(err)
	b, checks := newBook("", nil, w.options), 0
	b.keyCheck = func() (juno.PrivateKey, error) {
		if checks++; checks == 1 {
			return juno.PrivateKey{}, juno.ErrSigner
		}
		return key, b.close()
	}
	b.logKeyChanges()
	w.event("", "reload_failed")
	w.event("", "reloaded")
}

func TestTwoSecretsForOneName(t *testing.T) {
	w := newWorld(t, true, "shop submit")
	old := w.session("shop")
	first := tokenLines(t, "shop submit")
	second := func(verifier string, err error) string {
		w.must(err)
		return fmt.Sprintf("shop %x submit %s\n", sha256.Sum256([]byte(secret("next"))), verifier)
	}
	login := func(name, parameters string) (*pgconn.PgConn, error) {
		return w.login("shop", parameters+"&password="+secret(name))
	}
	w.reload("tokens", first+second(postgres.Verifier(secret("next"))), "reloaded")
	w.wantHTTP("next", "", http.StatusOK)
	w.wantSQL(w.session("shop"), "SELECT 1", "") // the other salt locks nobody out
	stored, _ := verifiers.Load("shop")
	beside := second(postgres.VerifierBeside(stored.(string),
		secret("next")))
	for _, next := range []string{second("", nil), beside} {
		w.reload("tokens", first+next, "reloaded")
		for name, want := range map[string]string{"shop": "", "next": "", "other": "28P01"} {
			if _, err := login(name, "sslmode=require"); stateOf(err) != want {
				t.Errorf("the secret of %s beside %q: %v", name, next, err)
			}
		}
		w.wantSQL(old, "SELECT 1", "")
	}
	current, err := login("next", "sslmode=require&channel_binding=require")
	w.must(err)
	w.reload("tokens", beside, "reloaded")
	w.wantSQL(old, "SELECT 1", "57P01")
	w.wantSQL(current, createA, "")
	w.wantHTTP("shop", "", http.StatusUnauthorized)
	w.wantHTTP("next", "", http.StatusOK)
}
