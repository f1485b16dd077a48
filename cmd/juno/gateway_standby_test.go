package main

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/test/testenv"
)

// servePair starts a primary east and its standby west, with the same flags.
func (s site) servePair(flags ...string) (east, west served) {
	flags = append([]string{"--archive", "vault", "--standby"}, flags...)
	east = s.serve("gateway", append(flags, "east")...)
	s.run("restore", "vault", "west", "--keys", "east")
	return east, s.serve("gateway", append(flags, "west")...)
}

func (s site) awaitStatus(p served, path string, want int) {
	s.t.Helper()
	s.until(fmt.Sprint("status ", want, " of ", path), func() bool {
		status, _ := p.call(http.MethodGet, path, "")
		return status == want
	})
}

// TestReplacedPrimaryBecomesAStandby promotes a standby beside an idle primary, and back.
func TestReplacedPrimaryBecomesAStandby(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair()
	east.mustPay(t, "first")
	if got, want := west.pay("refused"), http.StatusServiceUnavailable; got != want {
		t.Errorf("the standby answers a payment with %d, want %d", got, want)
	}
	s.fails(1, "stop it before --accept-loss", "promote", "west", "--accept-loss")
	s.run("promote", "west")
	s.awaitStatus(west, "/readyz", http.StatusOK)
	west.mustPay(t, "second")
	if status, body := east.call(http.MethodGet, "/v1/accounts/shop", ""); status == 200 &&
		!strings.Contains(body, `["shop","USD","2"`) {
		t.Errorf("the replaced primary answers a read with %s", body)
	}
	s.run("promote", "west")
	s.until("the old primary to follow", func() bool {
		return east.metric("juno_standby_unfit") == "0" &&
			east.metric("juno_head_index") == west.metric("juno_head_index")
	})
	s.run("promote", "east")
	s.wantPayments("east", []string{"first", "second"})
	s.must(errors.Join(east.Stop(), west.Stop()))
}

// TestOutageOfTheArchive takes the archive away from a running primary, and from one that starts.
func TestOutageOfTheArchive(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east := s.serve("gateway", "east", "--archive", "vault", "--write-timeout", "1s", "--pg",
		"127.0.0.1:0")
	east.mustPay(t, "before")
	for _, restarts := range []bool{false, true} {
		s.must(os.Rename(s.path("vault"), s.path("share")))
		s.must(os.Mkdir(s.path("vault"), 0o700))
		if restarts {
			east.Kill()
			east = s.serve("gateway", "east", "--pg", "127.0.0.1:0")
		}
		reference := fmt.Sprint("during-", restarts)
		status := east.pay(reference)
		const references = "SELECT reference FROM journal"
		s.fails(1, "may have replaced it; --read local", "shell", "east", "-c", references)
		shown := s.run("shell", "east", "--read", "local", "-c", references)
		if status/100 == 2 || strings.Contains(shown, reference) {
			t.Errorf("a payment without the archive has status %d, or is shown", status)
		}
		s.awaitStatus(east, "/readyz", http.StatusServiceUnavailable)
		s.wantOnlyLocalReads(east)
		s.must(errors.Join(os.Remove(s.path("vault")), os.Rename(s.path("share"), s.path("vault"))))
		s.awaitStatus(east, "/readyz", http.StatusOK)
		east.mustPay(t, reference)
	}
	s.must(east.Stop())
	s.run("verify", "vault", "--unpinned")
}

// TestUnfitStoreIsRefused uses a bucket that ignores the condition of a creation.
func TestUnfitStoreIsRefused(t *testing.T) {
	testenv.Slow(t)
	s, memory := newSite(t), s3mem.New()
	s.must(memory.CreateBucket("vault"))
	bucket := gofakes3.New(memory).Server()
	s = s.withEndpoint(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("If-None-Match")
		bucket.ServeHTTP(w, r)
	}))
	s.create("east")
	s.fails(1, "cannot refuse .* juno archive --follow", "gateway", "east", "--archive",
		"s3://vault/b")
	s.run("archive", "east", "--to", "s3://vault/b")
	s.must(s.serve("gateway", "east", "--archive", "fit").Stop())
}

// TestEmptiedArchiveStopsThePrimary deletes the objects of the tail, but not their folder, so that
// uploads go on succeeding as they would in a bucket.
func TestEmptiedArchiveStopsThePrimary(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east := s.serve("gateway", "east", "--archive", "vault")
	east.mustPay(t, "kept")
	names, _ := filepath.Glob(s.path("vault/tail/*/0*"))
	for _, name := range names {
		s.must(os.Remove(name))
	}
	wantExitCode(t, east.Wait(), 1)
	s.awaitMessage(east, "juno promote east --accept-loss")
	s.fails(1, "emptied or rolled back", "gateway", "east", "--archive", "vault")
	s.run("promote", "east", "--accept-loss")
	s.serve("gateway", "east", "--archive", "new").mustPay(t, "again")
	s.run("restore", "new", "check")
	s.wantPayments("check", []string{"kept", "again"})
}

// TestTailIsTrimmed commits over a thousand objects, and lets an early standby catch up afterwards.
func TestTailIsTrimmed(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east := s.serve("gateway", "east", "--archive", "vault", "--archive-every", "500ms")
	s.run("restore", "vault", "west", "--keys", "east")
	var paid []string
	for n := range 1050 {
		paid = append(paid, fmt.Sprint("p", n))
		east.mustPay(t, paid[n])
	}
	s.until("the deletion", func() bool {
		names, _ := filepath.Glob(s.path("vault/tail/*/0*"))
		return len(names) < 200
	})
	s.run("promote", "west")
	s.wantPayments("west", paid)
	s.run("verify", "vault", "--unpinned")
}

// rotateKey replaces the key of the client bank in east. The function that it returns copies
// the keys to the folder saved.
func (s site) rotateKey() (save func()) {
	s.run("key", "rotate", "east", "--as", "bank")
	return func() { s.must(exec.Command("cp", "-Rf", s.path("east/keys"), s.path("saved")).Run()) }
}

// TestStandbyTakesRotatedKeys replaces the key with which the gateways sign. The standby must not
// replace a working primary without that key, and must take it from the folder of --keys at once.
func TestStandbyTakesRotatedKeys(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.run("backup", "east", "saved")
	flags := []string{"--archive", "vault", "--standby"}
	east := s.serve("gateway", append(flags, "east")...)
	s.run("restore", "vault", "west", "--keys", "saved")
	s.run("restore", "vault", "stopped", "--keys", "saved")
	west := s.serve("gateway", append(flags, "west")...)
	if free := west.metric("juno_disk_free_bytes"); free == "" || free == "-1" {
		t.Errorf("the standby reports %q free bytes", free)
	}
	save := s.rotateKey()
	s.fails(1, `copy the primary's keys to the folder keys of \S*saved`, "promote", "west")
	east.mustPay(t, "primary")
	s.until("the alert", func() bool { return west.metric("juno_standby_unfit") == "1" })

	save()
	s.run("promote", "west")
	s.awaitStatus(west, "/readyz", http.StatusOK)
	west.mustPay(t, "running")
	s.run("promote", "stopped", "--archive", "vault")
	s.serve("gateway", append(flags, "stopped")...).mustPay(t, "stopped")

	// If the key is lost with the primary, a standby without its gateway can still be promoted.
	s.run("key", "rotate", "stopped", "--as", "bank")
	// A promotion that meets the gateway while it changes its role would open the directory itself.
	s.awaitMessage(east, "east is a standby")
	s.fails(1, "stop the gateway of east, and repeat.* --accept-unusable-keys", "promote", "east")
	s.must(east.Stop())
	s.fails(1, "bank cannot sign", "promote", "east")
	s.run("promote", "east", "--accept-unusable-keys")
}

// TestLossyPromotionTakesRotatedKeys catches up with a rotation from an archive without a tail.
func TestLossyPromotionTakesRotatedKeys(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.run("backup", "east", "saved")
	s.run("archive", "east", "--to", "vault")
	s.run("restore", "vault", "west", "--keys", "saved")
	s.rotateKey()()
	s.run("archive", "east", "--to", "vault")
	s.run("promote", "west", "--archive", "vault", "--accept-loss")
	s.serve("gateway", "west").mustPay(t, "signed")
}
