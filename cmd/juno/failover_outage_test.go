//go:build unix

package main

import (
	"errors"
	"net/http"
	"os"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestOutageOffersNoLoss runs the commands of an operator who has not noticed an outage. None may
// offer --accept-loss, no gateway may exit, and the pair must work afterwards without a command.
func TestOutageOffersNoLoss(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, fault := range map[string]linkFault{"status 404": noRoute, "status 403": forbid} {
		t.Run(name, func(t *testing.T) {
			way := newLink(memoryBucket(t))
			newSite(t).withEndpoint(way).outlastOutage(vaultBucket, func() (end func()) {
				way.disturb(func(*http.Request) linkFault { return fault })
				return way.heal
			})
		})
	}
	for name, mountPoint := range map[string]bool{"missing": false, "not mounted": true} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			vault, away := s.path("vault"), s.path("away")
			s.outlastOutage("vault", func() (end func()) {
				s.must(os.Rename(vault, away))
				if mountPoint {
					s.must(os.Mkdir(vault, 0o700))
				}
				return func() { s.must(errors.Join(os.RemoveAll(vault), os.Rename(away, vault))) }
			})
		})
	}
}

func (s site) outlastOutage(archive string, begin func() (end func())) {
	s.create("east")
	s.run("backup", "east", "early") // It has no setting archive.
	s.writeTokens("tokens", "app")
	serve := func(dir string) served {
		return s.serve("gateway", dir, "--archive", archive, "--standby", "--tokens",
			"tokens").with("app")
	}
	east := serve("east")
	east.mustPay(s.t, "before")
	for _, dir := range []string{"west", "idle", "late"} {
		s.run("restore", archive, dir, "--keys", "east")
	}
	west := serve("west")
	s.run("backup", "east", "backup")
	books := s.serveManaged("tenants", "--archive", archive)
	s.signUp(books, "acme")
	s.run("backup", "--books", "tenants", "monday")
	s.run("restore", "--books", "monday", "copies", "--from", archive, "--yes")

	end := begin()
	late := serve("late") // It has never read the tail.
	for _, line := range []string{
		"promote east", "promote west", "promote idle", "promote late", "promote backup",
		"promote idle --accept-loss", "promote backup --accept-loss",
		"promote early --archive ARCHIVE", "promote --books copies",
		"status east", "status west", "status idle", "status late", "status --books tenants",
		"status --books copies", "shell idle -c Open\tx", "shell west -c Open\tx",
		"restore ARCHIVE new --keys east", "restore ARCHIVE idle", "restore backup keyed",
		"restore backup test --sandbox --from ARCHIVE", "restore backup back --to 2 --from ARCHIVE",
		"restore --books monday root --from ARCHIVE", "archive east --to ARCHIVE",
		"archive idle --to ARCHIVE", "backup east again", "scrub idle", "verify idle",
	} {
		words := strings.Split(strings.Replace(line, "ARCHIVE", archive, 1), " ")
		said, err := s.command(words...).CombinedOutput()
		if strings.Contains(string(said), "--accept-loss") || err == nil && words[0] == "promote" &&
			words[1] != "east" {
			s.t.Errorf("juno %s: %v: %s", line, err, said)
		}
	}
	end()

	s.awaitStatus(east, "/readyz", http.StatusOK)
	east.mustPay(s.t, "after")
	s.wantSecondPayment(books.as("acme", "web"))
	for _, p := range []served{west, late} {
		s.awaitStatus(p, "/v1/accounts/shop", http.StatusOK)
	}
	for _, p := range []served{east, west, late, books} {
		if said := s.output(p); strings.Contains(said, "--accept-loss") {
			s.t.Errorf("a gateway offers to give up entries: %s", said)
		}
	}
}
