package main

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// addBook creates a book in the root tenants, and returns the secret of its token.
func (s site) addBook(name string) (secret string) {
	s.create("tenants/" + name)
	path := "tenants/" + name + "/tokens"
	file, err := os.Create(s.path(path))
	s.must(err)
	defer file.Close()
	var said strings.Builder
	cmd := s.command("token", "shop", "admin", "--tokens", path)
	cmd.Stdout, cmd.Stderr = file, &said
	s.must(cmd.Run())
	words := strings.Fields(said.String())
	return words[len(words)-1]
}

// book returns the gateway as the holder of a token calls one of its books.
func (p served) book(name, secret string) served {
	p.url, p.token = p.url+"/"+name, secret
	return p
}

func (p served) headStatus() int {
	status, _ := p.call(http.MethodGet, "/v1/head", "")
	return status
}

func (s site) awaitBook(book served, status int) {
	s.t.Helper()
	s.until(fmt.Sprint(book.url, " to answer ", status),
		func() bool { return book.headStatus() == status })
}

// TestBooksReturnToTheirTenants loses the machine of twenty books, and follows
// docs/operate/TENANTS.md. The gateway runs with the command of its systemd unit.
func TestBooksReturnToTheirTenants(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	line := strings.NewReplacer("$JUNO_ARGS", "--archive vault", "/var/lib/juno/%i", "tenants").
		Replace(strings.Join(unitList(t, "juno-books", "ExecStart")[1:], " "))
	words := strings.Fields(line)
	secrets := map[string]string{}
	for n := range 20 {
		name := fmt.Sprint("book", n)
		secrets[name] = s.addBook(name)
	}
	old := s.serve(words[0], words[1:]...)
	s.run("backup", "--books", "tenants", "monday")
	for name, secret := range secrets {
		s.awaitBook(old.book(name, secret), http.StatusOK)
		old.book(name, secret).mustPay(t, "after-backup-"+name)
	}
	s.must(old.Stop())
	s.must(os.RemoveAll(s.path("tenants")))

	s.run("restore", "--books", "monday", "tenants", "--from", "vault")
	s.run("promote", "--books", "tenants", "--archive", "vault")
	restored := s.serve(words[0], words[1:]...)
	for name, secret := range secrets {
		own := restored.book(name, secret)
		s.awaitBook(own, http.StatusOK)
		own.mustPay(t, "after-restore")
		_, got := own.call(http.MethodGet,
			"/v1/query?format=csv&sql=SELECT+reference+FROM+transfers+ORDER+BY+1", "")
		want := []string{"reference", "after-backup-" + name, "after-restore"}
		if !slices.Equal(strings.Fields(got), want) {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
		for other := range secrets {
			status := restored.book(other, secret).headStatus()
			if other != name && status != http.StatusUnauthorized {
				t.Errorf("the token of %s gets status %d from %s", name, status, other)
			}
		}
	}
	s.must(restored.Stop())
}

// TestRestoreRevivesNoRevokedToken kills the gateway long before its next regular round.
func TestRestoreRevivesNoRevokedToken(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	north, south := s.addBook("north"), s.addBook("south")
	flags := []string{"--books", "tenants", "--archive", "vault", "--archive-every", "1h"}
	old := s.serve("gateway", flags...)
	s.awaitBook(old.book("north", north), http.StatusOK)
	s.awaitBook(old.book("south", south), http.StatusOK)
	s.run("backup", "--books", "tenants", "monday")
	s.must(os.WriteFile(s.path("tenants/north/tokens"), nil, 0o600))
	s.until("the revocation to be archived", func() bool {
		lists, _ := filepath.Glob(s.path("vault/*/tokens-000000000002"))
		return len(lists) > 0
	})
	old.Kill()
	s.must(os.RemoveAll(s.path("tenants")))

	s.run("restore", "--books", "monday", "tenants", "--from", "vault")
	s.run("promote", "--books", "tenants", "--archive", "vault")
	restored := s.serve("gateway", flags...)
	s.awaitBook(restored.book("south", south), http.StatusOK)
	if got := restored.book("north", north).headStatus(); got != http.StatusUnauthorized {
		t.Errorf("the revoked token gets status %d", got)
	}
}

// TestTokensOpenOnlyTheirLedger mixes up two books by hand, in a root that has no record of names.
func TestTokensOpenOnlyTheirLedger(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	north, south, east := s.addBook("north"), s.addBook("south"), s.addBook("east")
	s.must(os.Rename(s.path("tenants/south/tokens"), s.path("south.tokens")))
	s.must(os.Rename(s.path("tenants/north/tokens"), s.path("tenants/south/tokens")))
	s.must(os.RemoveAll(s.path("tenants/north")))
	s.must(os.Rename(s.path("tenants/south"), s.path("tenants/north")))
	gateway := s.serve("gateway", "--books", "tenants")
	s.awaitBook(gateway.book("east", east), http.StatusOK)
	s.until("north to be tried", func() bool {
		return strings.Contains(gateway.Tail(), "book=north event=book_")
	})
	if got := gateway.book("north", north).headStatus(); got != http.StatusServiceUnavailable {
		t.Fatalf("north's token gets status %d from south's ledger", got)
	}

	// An open book does not take another book's tokens either.
	wrong, err := os.ReadFile(s.path("south.tokens"))
	s.must(err)
	s.must(os.WriteFile(s.path("tenants/east/tokens"), wrong, 0o600))
	s.until("a reload", func() bool { return strings.Contains(gateway.Tail(), "event=reload") })
	if got := gateway.book("east", south).headStatus(); got != http.StatusUnauthorized {
		t.Errorf("south's token gets status %d from east's ledger", got)
	}
	if got := gateway.book("east", east).headStatus(); got != http.StatusUnauthorized {
		t.Errorf("east's token gets status %d without its line", got)
	}

	// The refusal has not given south's ledger the name north.
	s.must(os.Rename(s.path("tenants/north"), s.path(".south")))
	s.must(os.Rename(s.path("south.tokens"), s.path(".south/tokens")))
	s.must(os.Rename(s.path(".south"), s.path("tenants/south")))
	s.awaitBook(gateway.book("south", south), http.StatusOK)
}

// TestAdviceClosesOneBook runs the commands that a promotion of an open book prints.
func TestAdviceClosesOneBook(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	north, south := s.addBook("north"), s.addBook("south")
	gateway := s.serve("gateway", "--books", "tenants")
	s.awaitBook(gateway.book("north", north), http.StatusOK)
	s.awaitBook(gateway.book("south", south), http.StatusOK)
	said, _ := s.command("promote", "tenants/north", "--accept-loss").CombinedOutput()
	advised := regexp.MustCompile(`: (mv .*)`).FindAllStringSubmatch(string(said), -1)
	if len(advised) != 2 {
		t.Fatalf("want a command that closes the book and one that opens it, got %s", said)
	}
	follow := func(line string) {
		cmd := exec.Command("sh", "-c", line)
		cmd.Dir = s.path(".")
		s.must(cmd.Run())
	}
	follow(advised[0][1])
	s.run("promote", "tenants/north", "--accept-loss")
	gateway.book("south", south).mustPay(t, "meanwhile")
	follow(advised[1][1])
	s.awaitBook(gateway.book("north", north), http.StatusOK)
}

// TestArchiverFollowsAllBooks adds a book and replaces one while juno archive --books follows.
func TestArchiverFollowsAllBooks(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.addBook("north")
	follower, err := launch.Start(s.command("archive", "--books", "tenants", "--to", "vault",
		"--follow", "--every", "100ms"), "")
	s.must(err)
	t.Cleanup(follower.Kill)
	s.awaitOutput(follower, "north: vault has ledger")
	s.addBook("south")
	s.awaitOutput(follower, "south: vault has ledger")

	s.run("backup", "--books", "tenants", "monday")
	s.must(os.Rename(s.path("tenants/north"), s.path("north-damaged")))
	s.run("restore", "--books", "monday", "tenants", "--accept-old-tokens")
	s.fails(1, "tenants/north is a copy", "shell", "tenants/north", "-c", `Open "early"`)
	s.run("promote", "tenants/north", "--archive", "vault", "--accept-loss")
	for _, name := range []string{"north", "south"} {
		s.run("shell", "tenants/"+name, "-c",
			`Post ref "last" debit "cash" 1 USD, credit "shop" 1 USD`)
	}
	s.must(follower.Stop())
	s.run("restore", "--books", "monday", "again", "--from", "vault")
	s.wantPayments("again/north", []string{"last"})
	s.wantPayments("again/south", []string{"last"})
}
