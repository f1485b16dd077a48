package main

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// writeTokens replaces a token file. The secret of each token is its name.
func (s site) writeTokens(file string, names ...string) {
	var text []byte
	for _, name := range names {
		text = fmt.Appendf(text, "%s %x submit\n", name, sha256.Sum256([]byte(name)))
	}
	s.must(os.WriteFile(s.path("next.tokens"), text, 0o600))
	s.must(os.Rename(s.path("next.tokens"), s.path(file)))
}

func (p served) with(token string) served {
	p.token = token
	return p
}

func (s site) wantRevoked(p served, token string) {
	s.t.Helper()
	if status := p.with(token).pay("stolen"); status != http.StatusUnauthorized {
		s.t.Errorf("the revoked token %s gets status %d", token, status)
	}
}

func TestTokenThatThePrimaryHasRevokedStaysRevoked(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	serve := func(dir string) served {
		return s.serve("gateway", dir, "--archive=vault", "--standby", "--tokens", dir+".tokens")
	}
	all := []string{"app", "leaked", "mistake", "last"}
	for _, dir := range []string{"east", "west", "north"} {
		s.writeTokens(dir+".tokens", all...)
	}
	east := serve("east")
	s.run("restore", "vault", "west", "--keys", "east")
	west := serve("west")
	s.awaitStatus(west.with("leaked"), "/v1/head", http.StatusOK)

	// The standby follows a revocation, and its reversal.
	s.writeTokens("east.tokens", "app", "last")
	s.awaitStatus(west.with("mistake"), "/v1/head", http.StatusUnauthorized)
	s.writeTokens("east.tokens", "app", "last", "mistake")
	s.awaitStatus(west.with("mistake"), "/v1/head", http.StatusOK)
	if !strings.Contains(s.output(west), "are refused: leaked. Delete their lines from west") {
		t.Errorf("the standby does not name the token: %s", s.output(west))
	}

	// A stop archives a revocation that no check of the file has seen yet.
	s.writeTokens("east.tokens", "app", "mistake")
	s.must(east.Stop())
	s.run("promote", "west")
	s.awaitStatus(west, "/readyz", http.StatusOK)
	s.wantRevoked(west, "leaked")
	s.wantRevoked(west, "last")
	west.with("mistake").mustPay(t, "a")

	// A restore with an old token file revives none, and neither does the loss of the archive.
	west.Kill()
	s.run("restore", "vault", "north", "--keys", "east")
	s.run("promote", "north")
	north := serve("north")
	s.wantRevoked(north, "leaked")
	s.must(north.Stop())
	s.must(os.RemoveAll(s.path("vault")))
	s.run("promote", "north", "--accept-loss")
	north = s.serve("gateway", "north", "--tokens", "north.tokens")
	s.wantRevoked(north, "leaked")
	north.with("app").mustPay(t, "b")
}

func TestPromotionOfAStandbyWithAnOutdatedKey(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.run("init", "east", "--clients", "bank,alice")
	s.serve("gateway", "east", "--archive=vault")
	s.run("backup", "east", "saved")
	for _, dir := range []string{"west", "north", "south"} {
		s.run("restore", "vault", dir, "--keys", "saved")
	}
	s.serve("gateway", "west", "--archive=vault", "--standby")
	s.run("key", "rotate", "east", "--as", "alice")

	const refusal = `(?s)Copy the valid keys to \S*saved/keys,.*unusable-keys.*alice cannot sign`
	s.fails(1, refusal, "promote", "west")
	s.fails(1, refusal, "promote", "north")
	s.fails(1, refusal, "promote", "north", "--accept-loss")
	s.run("shell", "east", "--as", "bank", "-c", `Open "still-primary"`)
	s.run("promote", "west", "--accept-unusable-keys")
	s.run("promote", "south", "--accept-unusable-keys")

	key, err := os.ReadFile(s.path("east/keys/alice.key"))
	s.must(err)
	s.must(os.WriteFile(s.path("saved/keys/alice.key"), key, 0o600))
	s.run("promote", "north")
	s.run("shell", "north", "--as", "alice", "-c", "SELECT 1")
}
