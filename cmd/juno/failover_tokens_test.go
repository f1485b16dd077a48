package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno/datadir"
	"juno/internal/sys/launch"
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

// storeRevocation runs juno token NAME revoke until the archive has the revocation. It spares a
// test the wait for gateways that cannot read the archive.
func (s site) storeRevocation(words ...string) {
	s.t.Helper()
	p, err := launch.Start(s.command(words...), "")
	s.must(err)
	defer p.Kill()
	s.awaitOutput(p, "note: waiting for")
}

// A gateway on the archive itself, and one on a copy without keys, are no standbys. They get the
// token file of a machine that had another secret for the revoked name.
func TestReadersOfAnArchiveRefuseRevokedTokens(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.writeTokens("east.tokens", "app", "leaked", "later")
	s.serve("gateway", "east", "--archive", "vault", "--tokens", "east.tokens")
	old, err := os.ReadFile(s.path("east.tokens"))
	old = fmt.Appendf(old, "leaked %x submit\n", sha256.Sum256([]byte("second")))
	s.must(errors.Join(err, os.WriteFile(s.path("old.tokens"), old, 0o600)))
	s.storeRevocation("token", "leaked", "revoke", "--tokens", "east.tokens", "--dir", "east")
	s.run("restore", "vault", "keyless")
	var readers []served
	for _, source := range []string{"keyless", "vault"} {
		p := s.serve("gateway", source, "--tokens", "old.tokens", "--sign-as", "")
		readers = append(readers, p)
		for token, want := range map[string]int{"app": 200, "leaked": 401, "second": 401} {
			got, body := p.with(token).call(http.MethodGet, "/v1/accounts/shop", "")
			if got != want || got == http.StatusOK && !strings.Contains(body, "may be stale") {
				t.Errorf("%s gives the token %s status %d, want %d: %s", source, token, got, want,
					body)
			}
		}
	}
	s.storeRevocation("token", "later", "revoke", "--tokens", "east.tokens", "--dir", "east")
	for _, p := range readers {
		s.awaitStatus(p.with("later"), "/v1/accounts/shop", http.StatusUnauthorized)
	}
}

// TestRevokedTokenWorksNowhere cuts off a primary, which is then replaced, and a standby.
func TestRevokedTokenWorksNowhere(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	s.must(errors.Join(os.Mkdir(s.path("vault"), 0o700), os.Symlink("vault", s.path("mount"))))
	serve := func(dir, archive string, flags ...string) served {
		if dir != "east" {
			s.run("restore", archive, dir, "--keys", "east")
			s.setArchive(dir, archive)
		}
		s.writeTokens(dir+".tokens", "app", "leaked")
		return s.serve("gateway", append(flags, dir, "--archive", archive, "--standby", "--tokens",
			dir+".tokens")...)
	}
	east, north, west := serve("east", "mount"), serve("north", "mount"), serve("west", "vault")
	lenient := serve("south", "mount", "--accept-old-tokens")
	const local = "/v1/accounts/shop?read=local"
	want := func(p served, token string, want int) {
		t.Helper()
		if got, body := p.with(token).call(http.MethodGet, local, ""); got != want {
			t.Errorf("the token %s gets status %d, want %d: %s", token, got, want, body)
		}
	}
	// A round that is under way when the volume goes creates the ledger's folder in the empty mount
	// point. That folder has no new list of tokens, which proves nothing.
	ledger, err := datadir.Open(s.path("east"))
	s.must(errors.Join(err, os.Remove(s.path("mount"))))
	s.must(os.MkdirAll(s.path("mount/"+ledger.Genesis.ID().String()), 0o700))
	want(east, "app", http.StatusOK)
	s.run("promote", "west")
	s.run("token", "leaked", "revoke", "--tokens", "west.tokens", "--dir", "west")
	want(west, "leaked", http.StatusUnauthorized)
	want(west, "app", http.StatusOK)
	want(east, "leaked", http.StatusServiceUnavailable)
	want(north, "leaked", http.StatusServiceUnavailable)
	want(lenient, "app", http.StatusOK)

	s.must(errors.Join(os.RemoveAll(s.path("mount")), os.Symlink("vault", s.path("mount"))))
	for _, p := range []served{east, north} {
		s.awaitStatus(p.with("app"), "/v1/accounts/shop", http.StatusOK)
		want(p, "leaked", http.StatusUnauthorized)
	}
}

// TestTokenRevokedByACallWorksNowhere cuts off the standby of some books. Each has lost its token
// by another call. The first call of the last book is lost with its gateway, and is repeated.
func TestTokenRevokedByACallWorksNowhere(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.must(errors.Join(os.Mkdir(s.path("vault"), 0o700), os.Symlink("vault", s.path("mount"))))
	east := s.serveManaged("east", "--standby")
	west := s.serveManaged("west", "--standby", "--archive", "mount")
	const fresh = `{"role":"read","secret":"a-secret-that-has-not-leaked"}`
	calls := map[string]struct {
		method, body string
		want         int
	}{
		"deleted":  {http.MethodDelete, "", http.StatusOK},
		"replaced": {http.MethodPut, fresh, http.StatusOK},
		"repeated": {http.MethodDelete, "", http.StatusNotFound},
	}
	const local = "/v1/accounts/shop?read=local"
	for book := range calls {
		s.signUp(east, book)
		s.awaitBook(west.as(book, "web"), http.StatusOK)
	}
	s.must(os.Remove(s.path("mount")))
	s.storeDeletion(east, "repeated/tokens/web")
	s.must(east.Stop())
	east = s.serveManaged("east", "--standby")
	var calling sync.WaitGroup
	for book, c := range calls {
		s.awaitStatus(west.as(book, "web"), local, http.StatusOK)
		calling.Go(func() {
			got, text := east.call(c.method, "/-/books/"+book+"/tokens/web", c.body)
			if got != c.want {
				t.Errorf("%s: status %d, want %d: %s", book, got, c.want, text)
			}
			for _, p := range []served{east, west} {
				if got, _ := p.as(book, "web").call(http.MethodGet, local, ""); got/100 == 2 {
					t.Errorf("%s admits the revoked token of %s", p.url, book)
				}
			}
		})
	}
	calling.Wait()
	// The time has passed, so these calls do not wait again.
	waits := strings.Count(s.output(east), "waiting until")
	s.manage(east, http.StatusNotFound, "DELETE deleted/tokens/web", "")
	s.manage(east, http.StatusOK, "PUT replaced/tokens/web", fresh)
	if strings.Count(s.output(east), "waiting until") != waits {
		t.Errorf("a call has waited for nothing: %s", s.output(east))
	}
}

// setArchive gives a stopped directory another way to its archive.
func (s site) setArchive(name, archive string) {
	dir, err := datadir.Open(s.path(name))
	s.must(err)
	s.must(dir.SetArchive(s.path(archive)))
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
	s.run("archive", "north", "--to", "vault", "--detach")
	s.run("promote", "north", "--accept-loss")
	north = s.serve("gateway", "north", "--tokens", "north.tokens")
	s.wantRevoked(north, "leaked")
	north.with("app").mustPay(t, "b")
}

func TestStandbyWithoutItsArchiveAdmitsNobody(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	serve := func(dir string, flags ...string) served {
		return s.serve("gateway", append(flags, dir, "--archive=vault", "--standby", "--tokens",
			dir+".tokens")...)
	}
	for _, dir := range []string{"east", "west", "north"} {
		s.writeTokens(dir+".tokens", "app", "leaked", "late")
	}
	east := serve("east")
	s.run("restore", "vault", "west", "--keys", "east")
	s.run("restore", "vault", "north", "--keys", "east")
	revoke := func(name, file, dir string) []string {
		return []string{"token", name, "revoke", "--tokens", file, "--dir", dir}
	}
	s.writeTokens("other.tokens", "stranger")
	s.fails(1, "check both paths", revoke("stranger", "other.tokens", "east")...)
	s.fails(1, "on the primary", revoke("leaked", "west.tokens", "west")...)
	s.fails(1, "no token of leked", revoke("leked", "east.tokens", "east")...)

	s.must(os.Rename(s.path("vault"), s.path("away")))
	s.fails(1, "a standby may admit them: cannot commit .* Is it mounted",
		revoke("leaked", "east.tokens", "east")...)
	s.awaitStatus(east.with("leaked"), "/v1/head", http.StatusUnauthorized)
	west := serve("west")
	s.awaitStatus(west.with("leaked"), "/v1/head", http.StatusServiceUnavailable)
	s.awaitStatus(serve("north", "--accept-old-tokens").with("app"), "/v1/head?read=local",
		http.StatusOK)

	s.must(os.Rename(s.path("away"), s.path("vault")))
	s.storeRevocation(revoke("leaked", "east.tokens", "east")...)
	s.awaitStatus(west.with("app"), "/v1/head", http.StatusOK)

	// The command needs no gateway, so its success does not depend on the machine's survival.
	east.Kill()
	s.storeRevocation(revoke("late", "east.tokens", "east")...)
	s.run("promote", "west")
	s.awaitStatus(west, "/readyz", http.StatusOK)
	s.wantRevoked(west, "leaked")
	s.wantRevoked(west, "late")
}

func TestCopiesInheritRevocations(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.writeTokens("old.tokens", "app", "leaked", "deleted")
	s.writeTokens("tokens", "app", "leaked", "deleted")
	east := s.serve("gateway", "east", "--archive=vault", "--tokens", "tokens")
	s.run("backup", "east", "early")
	s.run("restore", "early", "updated")
	s.run("restore", "vault", "beside", "--keys", "east")
	s.writeTokens("tokens", "app", "leaked")
	s.storeRevocation("token", "leaked", "revoke", "--tokens", "tokens", "--dir", "east")
	s.must(east.Stop())
	s.run("backup", "east", "backup")
	s.run("restore", "vault", "archived", "--keys", "early")
	s.run("restore", "early", "rewound", "--to", "2")
	lists, err := filepath.Glob(s.path("vault/*/tokens-*"))
	s.must(err)
	s.must(os.WriteFile(slices.Max(lists), []byte("damaged"), 0o600))
	s.fails(1, "may have revocations", "restore", "early", "blind", "--sandbox", "--accept-loss")
	s.fails(1, "a revoked token might work again", "promote", "early", "--accept-loss")
	s.must(os.RemoveAll(s.path("vault")))
	for _, flag := range []string{"--sandbox", "--to=2"} {
		s.fails(1, "a revoked token might work again.* Is it mounted", "restore", "early", "blind",
			flag, "--accept-loss")
	}

	s.run("restore", "backup", "restored")
	s.run("restore", "early", "keyed", "--keys", "backup")
	s.run("restore", "backup", "updated", "--update")
	s.run("archive", "backup", "--to", "vault", "--detach")
	s.run("restore", "backup", "sandbox", "--sandbox")
	s.run("recover", "continue", "rewound", "continued")
	s.must(os.Remove(s.path("continued/juno.conf"))) // it names the lost archive
	copies := []string{"restored", "keyed", "updated", "archived", "beside", "backup"}
	for _, dir := range copies {
		s.run("archive", dir, "--to", "vault", "--detach")
		out, err := s.command("promote", dir, "--accept-loss").CombinedOutput()
		if err != nil || !strings.Contains(string(out), "revocations of tokens since") {
			t.Errorf("the promotion of %s: %v\n%s", dir, err, out)
		}
	}
	for _, dir := range append(copies, "sandbox", "continued") {
		t.Log(dir)
		p := s.serve("gateway", dir, "--tokens", "old.tokens", "--archive", dir+".vault")
		s.wantRevoked(p, "leaked")
		s.wantRevoked(p, "deleted")
		s.awaitStatus(p.with("app"), "/v1/head", http.StatusOK)
		p.Kill()
	}
}

func TestRevokeCorrectsTheFileAndCanBeRepeated(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.writeTokens("tokens", "app", "leaked", "deleted")
	s.must(os.Chmod(s.path("tokens"), 0o640))
	s.must(s.serve("gateway", "east", "--archive=vault", "--tokens", "tokens").Stop())
	revoke := func(name string) []string {
		return []string{"token", name, "revoke", "--tokens", "tokens", "--dir", "east"}
	}
	s.storeRevocation(revoke("leaked")...)
	valid, err := readLogins(s.path("tokens"))
	s.must(err)
	if info, _ := os.Stat(s.path("tokens")); len(valid) != 2 || info.Mode().Perm() != 0o640 {
		t.Errorf("the file has the mode %v, and admits %v", info.Mode(), valid)
	}
	s.writeTokens("tokens", "app")
	for _, name := range []string{"leaked", "deleted", "app", "app"} {
		s.storeRevocation(revoke(name)...)
	}
	s.fails(1, "no token of leked", revoke("leked")...)
}

func TestRevocationInTheShellOfABook(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	p := s.serveManaged("tenants")
	s.signUp(p, "acme")
	p.Kill()
	for range 2 {
		s.storeRevocation("token", "web", "revoke", "--tokens", "tenants/acme/tokens")
	}
	s.run("restore", "--books", "vault", "new", "--master-key", "saved.key")
	for _, root := range []string{"tenants", "new"} {
		if valid, err := readLogins(s.path(root + "/acme/tokens")); err != nil || len(valid) > 0 {
			t.Errorf("the book in %s admits %v, %v", root, valid, err)
		}
	}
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

// Only a primary knows that its archive has had no round yet. A backup from that time cannot tell
// an archive that is still empty from one that is not mounted.
func TestSandboxBeforeTheFirstRound(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.must(os.WriteFile(s.path("east/juno.conf"), []byte("archive = "+s.path("vault")), 0o600))
	s.run("backup", "east", "early")
	s.run("restore", "east", "rewound", "--to=2")
	s.run("restore", "rewound", "first", "--sandbox")

	s.writeTokens("old.tokens", "app", "leaked")
	s.writeTokens("tokens", "app", "leaked")
	east := s.serve("gateway", "east", "--archive=vault", "--tokens", "tokens")
	s.storeRevocation("token", "leaked", "revoke", "--tokens", "tokens", "--dir", "east")
	s.must(east.Stop())
	s.must(os.Rename(s.path("vault"), s.path("unmounted")))
	s.fails(1, "a revoked token might work again.* Is it mounted", "restore", "early", "second",
		"--sandbox")
	s.must(os.Rename(s.path("unmounted"), s.path("vault")))
	s.run("restore", "early", "second", "--sandbox")
	s.wantRevoked(s.serve("gateway", "second", "--tokens", "old.tokens"), "leaked")
}
