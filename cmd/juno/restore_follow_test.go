package main

import (
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/sys/launch"
	"juno/internal/test/awstest"
	"juno/internal/test/testenv"
)

// follow starts a standby that follows the archive in the folder vault.
func (s site) follow(name string, flags ...string) *launch.Process {
	s.t.Helper()
	words := append([]string{"restore", "vault", name, "--update", "--follow"}, flags...)
	p, err := launch.Start(s.command(words...), "")
	s.must(err)
	s.t.Cleanup(p.Kill)
	return p
}

// awaitOutput waits until a process has printed a text, and fails if it ends without doing so.
func (s site) awaitOutput(p *launch.Process, text string) {
	s.t.Helper()
	s.until(text, func() bool { return strings.Contains(p.Tail(), text) || !p.Running() })
	if !strings.Contains(p.Tail(), text) {
		s.t.Fatalf("want %q: %v", text, p.Failure())
	}
}

// archiveAndAwait archives a ledger, and waits until a standby reports the same last entry.
func (s site) archiveAndAwait(name string, standby *launch.Process) {
	s.t.Helper()
	_, last, _ := strings.Cut(s.run("archive", name, "--to", "vault"), "up to entry ")
	s.awaitOutput(standby, "has the whole archive, up to entry "+strings.TrimSpace(last)+",")
}

// TestStandbyFollowsUntilItIsPromoted is a failover with the three commands of the manual. The keys
// were saved before the primary had the setting archive, so only --follow can give it to the
// standby. Without it, juno promote would not append the payments of the final round.
func TestStandbyFollowsUntilItIsPromoted(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.run("backup", "east", "saved")
	east := s.serve("gateway", "east", "--archive", "vault", "--archive-every", "1h")
	s.awaitRound(east)
	standby := s.follow("west", "--keys", "saved", "--every", "1h")
	s.awaitOutput(standby, "has the whole archive")
	acknowledged := s.stopUnderLoad(east, "east")

	s.run("promote", "west")
	s.must(standby.Wait())
	s.wantPayments("west", acknowledged)
	s.must(s.serve("gateway", "west", "--archive", "vault").Stop())

	// A service manager may start the command again on the new primary. On the old one it must
	// fail, also if that was itself promoted once.
	s.must(s.follow("west").Wait())
	wantExitCode(t, s.follow("east").Wait(), 1)
	s.run("promote", "east")
	s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
	wantExitCode(t, s.follow("west").Wait(), 1)
}

// TestStandbySurvivesOutages starts before the archive exists. The archive then disappears, and
// returns in an older state.
func TestStandbySurvivesOutages(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	standby := s.follow("west", "--keys", "east", "--every", "20ms", "--metrics", "127.0.0.1:0")
	s.awaitOutput(standby, "tried again")
	port := served{url: regexp.MustCompile(`http://[0-9.:]+`).FindString(standby.Tail())}
	if port.metric("juno_standby_lag_seconds") == "" {
		t.Error("a standby without any update has no lag")
	}
	s.archiveAndAwait("east", standby)
	if got, want := port.metric("juno_standby_index"), "2"; got != want {
		t.Errorf("juno_standby_index is %q, want %s", got, want)
	}
	s.must(os.CopyFS(s.path("older"), os.DirFS(s.path("vault"))))
	s.run("shell", "east", "-c", `Open "second"`)
	s.archiveAndAwait("east", standby)

	s.must(os.Rename(s.path("vault"), s.path("unmounted")))
	s.awaitOutput(standby, "last had the whole archive")
	s.must(os.Rename(s.path("older"), s.path("vault")))
	s.awaitOutput(standby, "it is older or was cut off")

	s.run("shell", "east", "-c", `Open "third"`)
	s.archiveAndAwait("east", standby)
	s.must(standby.Stop())
	s.run("verify", "west", "--unpinned")
}

// TestStandbyWithAnotherHistoryExits gives a standby an entry that the archive never gets.
func TestStandbyWithAnotherHistoryExits(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.run("backup", "east", "north")
	s.run("shell", "east", "-c", `Open "abandoned"`)
	s.run("restore", "east", "west", "--update")
	s.run("resume", "north", "--accept-loss")
	s.run("shell", "north", "-c", `Open "one"`, "-c", `Open "two"`)
	s.run("archive", "north", "--to", "vault")
	standby := s.follow("west", "--every", "20ms")
	wantExitCode(t, standby.Wait(), 3)
	s.awaitOutput(standby, "nothing was appended to west")
}

// TestStandbySurvivesFailedDownloads follows a bucket that lists its files but does not deliver
// them, first to a new standby and then to an existing one. That is an outage, and no finding about
// the archive's history.
func TestStandbySurvivesFailedDownloads(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	memory := s3mem.New()
	s.must(memory.CreateBucket("vault"))
	bucket := gofakes3.New(memory).Server()
	var refuses atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if refuses.Load() && r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, ".juno") {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		bucket.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s.env = append(append(os.Environ(), awstest.Environment()...), "AWS_ENDPOINT_URL="+server.URL)

	const address = "s3://vault/books"
	s.create("east")
	for _, reference := range []string{"first", "second"} {
		refuses.Store(false)
		east := s.serve("gateway", "east", "--archive", address)
		east.mustPay(t, reference)
		s.must(east.Stop())

		refuses.Store(true)
		standby, err := launch.Start(s.command("restore", address, "west", "--update", "--follow",
			"--every", "20ms", "--keys", "east"), "")
		s.must(err)
		t.Cleanup(standby.Kill)
		s.awaitOutput(standby, "tried again")
		refuses.Store(false)
		s.awaitOutput(standby, "has the whole archive, up to")
		s.must(standby.Stop())
		s.wantPayments("west", []string{reference})
	}
}

// TestPromotionEndsABusyFollower promotes standbys whose updates hardly pause, so that a promotion
// falls into any step of an update.
func TestPromotionEndsABusyFollower(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
	for _, name := range []string{"north", "south", "west"} {
		standby := s.follow(name, "--keys", "east", "--every", "10ms")
		s.awaitOutput(standby, "has the whole archive")
		s.run("promote", name)
		s.must(standby.Wait())
	}
}

// TestFollowerWarnsOfLogKept follows with a setting that only a gateway can honor.
func TestFollowerWarnsOfLogKept(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.run("archive", "east", "--to", "vault")
	west := s
	west.env = append(os.Environ(), "JUNO_LOG_KEPT=archived")
	standby := west.follow("west", "--keys", "east", "--every", "20ms")
	s.awaitOutput(standby, "has the whole archive")
	s.run("shell", "east", "-c", `Open "later"`)
	s.archiveAndAwait("east", standby)
	s.must(standby.Stop())
	if strings.Count(standby.Tail(), "juno gateway west --archive vault --standby") != 1 {
		t.Errorf("want one warning of log_kept, got:\n%s", standby.Tail())
	}
	s.must(west.serve("gateway", "west", "--archive", "vault", "--standby").Stop())
}

func TestFollowerEndsAtAKeyThatCannotSign(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.run("init", "east", "--clients", "bank,alice")
	s.run("shell", "east", "--as", "bank", "-c", `Open "first"`)
	s.run("backup", "east", "saved")
	s.run("archive", "east", "--to", "vault")
	standby := s.follow("west", "--keys", "saved", "--every", "20ms")
	s.awaitOutput(standby, "has the whole archive")
	s.run("key", "rotate", "east", "--as", "alice")
	s.run("archive", "east", "--to", "vault")
	s.awaitOutput(standby, "add --accept-unusable-keys")
	wantExitCode(t, standby.Wait(), 1)

	standby = s.follow("west", "--keys", "saved", "--accept-unusable-keys")
	s.awaitOutput(standby, "has the whole archive")
	s.must(standby.Stop())
	key, err := os.ReadFile(s.path("east/keys/alice.key"))
	s.must(err)
	s.must(os.WriteFile(s.path("saved/keys/alice.key"), key, 0o600))
	s.awaitOutput(s.follow("west", "--keys", "saved"), "has the whole archive")
}
