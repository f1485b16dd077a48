package gateway

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"juno/internal/access/caller"
	"juno/internal/access/scope"
)

var hashOfSecret = fmt.Sprintf("%x", sha256.Sum256([]byte("secret")))

type guardedBooks struct{ books }

func (guardedBooks) Guards(scope.Scope) {}

func TestEveryRouteIsDecidedForLimitedTokens(t *testing.T) {
	tokens, err := ReadTokens(strings.NewReader(
		"shop " + hashOfSecret + " accounts=alice client=alice submit"))
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, Options{})
	status := func(ledger Ledger, path string) int {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", path, nil)
		r.Header.Set("Authorization", "Bearer secret")
		New(ledger, Options{Tokens: tokens}).ServeHTTP(w, r)
		return w.Code
	}
	refused, unused := []string{"GET /v1/status", "GET /metrics"}, maps.Clone(forLimited)
	for _, r := range slices.Concat(s.routes(), s.pages()) {
		if r.role != RoleNone && forLimited[r.pattern] == slices.Contains(refused, r.pattern) {
			t.Errorf("%s: add it to forLimited, or to the refused routes here", r.pattern)
		}
		delete(unused, r.pattern)
	}
	if len(unused) > 0 {
		t.Errorf("there are no routes %v", unused)
	}
	for _, pattern := range refused {
		_, path, _ := strings.Cut(pattern, " ")
		if got := status(guardedBooks{s.ledger}, path); got != http.StatusForbidden {
			t.Errorf("%s: status %d", pattern, got)
		}
	}
	// The ledger of another program would submit anybody's commands.
	guarded, foreign := status(guardedBooks{s.ledger}, "/v1/head"), status(s.ledger, "/v1/head")
	if guarded != http.StatusOK || foreign != http.StatusForbidden {
		t.Errorf("status %d with a guarded ledger, %d with another", guarded, foreign)
	}
}

func TestLimitsInTokenFiles(t *testing.T) {
	limit, err := scope.New([]string{
		"Café Müller:a,b", "100%", "no\u00a0break\u2028", "a+b #1", "read",
	})
	if err != nil {
		t.Fatal(err)
	}
	limit = limit.For("the shop")
	line := "shop " + hashOfSecret + " " + caller.FormatLimit(limit) + " submit VERIFIER"
	tokens, err := ReadTokens(strings.NewReader("\ufeff" + line + " \r\n"))
	if err != nil || tokens.all[0].accounts != limit || tokens.all[0].verifier != "VERIFIER" {
		t.Fatalf("%s: %+v, %v", line, tokens, err)
	}
	if len(tokens.Logins()) != 0 || tokens.LimitedLogins()[0].Limit != caller.FormatLimit(limit) {
		t.Errorf("a program that knows no limits gets %v", tokens.Logins())
	}
	if slices.Contains(roleNames, strings.Fields(line)[2]) {
		t.Errorf("an earlier release may accept %s", line)
	}
	for n := 1; n < len(line); n++ {
		if cut, err := ReadTokens(strings.NewReader(line[:n])); err == nil &&
			cut.all[0].accounts != limit {
			t.Errorf("%q has the scope %s", line[:n], cut.all[0].accounts)
		}
	}
	for _, words := range []string{
		"accounts= read", "accounts=a, read", "accounts=a b read", "accounts=a, b read",
		"accounts=a: read", "accounts=100% read", "accounts=%ff read", "accounts=a accounts=b read",
		"account=a read", "client=a read", "accounts=a client= read", "accounts=a admin",
		"client=a accounts=a read", "accounts=a client=a b read", "read accounts=a",
		"read Account=a", "read --accounts=a", "accounts=a read client=a",
		"read VERIFIER accounts=a", "accounts=a read\nshop " + hashOfSecret + " read",
	} {
		text := "shop " + hashOfSecret + " " + words
		if _, err := ReadTokens(strings.NewReader(text)); err == nil {
			t.Errorf("%q is accepted", words)
		}
	}
}
