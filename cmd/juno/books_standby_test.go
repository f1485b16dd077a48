package main

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestBooksSwitchOverAndBack runs two gateways with two books each, and adds a third book later.
func TestBooksSwitchOverAndBack(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	secrets := map[string]string{"north": s.addBook("north"), "south": s.addBook("south")}
	serve := func(root string) served {
		return s.serve("gateway", "--books", root, "--archive", "vault", "--standby",
			"--archive-every", "200ms")
	}
	// pay pays in every book at one gateway, and requires that the other one refuses that.
	paid := map[string][]string{}
	pay := func(reference string, primary, standby served) {
		t.Helper()
		for name, secret := range secrets {
			s.awaitStatus(primary.book(name, secret), "/readyz", http.StatusOK)
			primary.book(name, secret).mustPay(t, reference)
			paid[name] = append(paid[name], reference)
			s.awaitStatus(primary, "/readyz", http.StatusOK)
			if standby.url == "" {
				continue
			}
			if status := standby.book(name, secret).pay("refused"); status/100 == 2 {
				t.Fatalf("both gateways accept payments for %s", name)
			}
			s.awaitStatus(standby.book(name, secret), "/readyz?check=reads", http.StatusOK)
		}
		if standby.url != "" {
			s.awaitStatus(standby, "/readyz", http.StatusServiceUnavailable)
			s.awaitStatus(standby, "/readyz?check=reads", http.StatusOK)
		}
	}
	east := serve("tenants")
	s.run("backup", "--books", "tenants", "monday")
	pay("a", east, served{})
	s.run("restore", "--books", "monday", "west", "--from", "vault")
	west := serve("west")
	pay("b", east, west)
	s.run("promote", "--books", "west")
	pay("c", west, east)
	s.run("promote", "--books", "tenants")
	// The replaced gateway is idle, so it does not know yet that it must take over again.
	s.run("promote", "--books", "west")
	s.run("promote", "--books", "tenants")
	pay("d", east, west)

	// The standby gets a book of juno init only from a backup, because it needs the keys.
	young := s.addBook("young")
	s.awaitStatus(east.book("young", young), "/readyz", http.StatusOK)
	east.book("young", young).mustPay(t, "early")
	said, err := s.command("promote", "--books", "west").CombinedOutput()
	if err == nil || strings.Count(string(said), "the archive also has a ledger") != 1 {
		t.Errorf("a promotion without the new book: %v\n%s", err, said)
	}
	s.run("promote", "--books", "west", "--yes")
	east.book("young", young).mustPay(t, "left")
	paid["young"] = []string{"early", "left"}
	s.run("promote", "--books", "tenants")
	pay("e", east, west)
	s.run("backup", "--books", "tenants", "tuesday")
	secrets["young"] = young
	pay("f", east, served{})
	// The standby polls seldom, so it now lacks entries that a round has archived.
	s.until("a round", func() bool {
		const lastIndex, archivedIndex = 3, 6
		rows := strings.Fields(s.run("status", "--books", "tenants", "--format", "csv"))
		north := strings.Split(rows[1], ",")
		return north[archivedIndex] == north[lastIndex]
	})
	s.run("restore", "--books", "tuesday", "west", "--from", "vault")
	pay("g", east, west)

	east.Kill()
	said, err = s.command("promote", "--books", "west").CombinedOutput()
	if err != nil || strings.Contains(string(said), "warning") {
		t.Errorf("a promotion of all books: %v\n%s", err, said)
	}
	east = serve("tenants")
	pay("h", west, east)
	for name, secret := range secrets {
		_, got := west.book(name, secret).call(http.MethodGet,
			"/v1/query?format=csv&sql=SELECT+reference+FROM+transfers+ORDER+BY+log_index", "")
		want := append([]string{"reference"}, paid[name]...)
		if !slices.Equal(strings.Fields(got), want) {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
	s.must(errors.Join(east.Stop(), west.Stop()))
}

// Books that begin their tails at the same time must not lock each other out of their archive.
func TestBooksBeginTogether(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	secrets := map[string]string{}
	for _, name := range []string{"a", "b", "c", "d"} {
		secrets[name] = s.addBook(name)
	}
	p := s.serve("gateway", "--books", "tenants", "--archive", "vault")
	for name, secret := range secrets {
		s.awaitStatus(p.book(name, secret), "/readyz", http.StatusOK)
	}
	if said := s.output(p); strings.Contains(said, "book_failed") {
		t.Error(said)
	}
}

// TestReplacedBooksAreNotReady promotes the standby of a book that is idle, and so would notice
// that only a minute later. A token was revoked at the primary alone.
func TestReplacedBooksAreNotReady(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	secret := s.addBook("north")
	serve := func(root string) served {
		return s.serve("gateway", "--books", root, "--archive", "vault", "--standby",
			"--archive-every", "200ms")
	}
	east := serve("tenants")
	s.awaitStatus(east.book("north", secret), "/readyz", http.StatusOK)
	s.run("backup", "--books", "tenants", "monday")
	lists := func(n int) func() bool {
		return func() bool {
			found, _ := filepath.Glob(s.path("vault/*/tokens-*"))
			return len(found) == n
		}
	}
	s.until("the list of tokens", lists(1))
	s.run("restore", "--books", "monday", "west", "--from", "vault")
	west := serve("west")
	s.awaitStatus(west.book("north", secret), "/readyz?check=reads", http.StatusOK)
	s.must(os.WriteFile(s.path("tenants/north/tokens"), nil, 0o600))
	s.until("the list without the token", lists(2))
	s.awaitBook(west.book("north", secret), http.StatusUnauthorized)

	s.run("promote", "--books", "west")
	if status, _ := east.call(http.MethodGet, "/readyz", ""); status == http.StatusOK {
		t.Error("the replaced gateway is ready")
	}
	s.awaitStatus(west, "/readyz", http.StatusOK)
	s.awaitStatus(west.book("north", secret), "/readyz", http.StatusUnauthorized)
}
