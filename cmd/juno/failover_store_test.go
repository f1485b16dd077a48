//go:build unix

package main

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/test/awstest"
	"juno/internal/test/testenv"
)

// This file has gateways on stores that are unfit, or whose answers are not their own.

const vaultBucket = "s3://vault/books"

// memoryBucket returns the address of a store in memory with the bucket vault.
func memoryBucket(t *testing.T) *url.URL {
	memory := s3mem.New()
	if err := memory.CreateBucket("vault"); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(gofakes3.New(memory).Server())
	t.Cleanup(server.Close)
	return &url.URL{Scheme: "http", Host: server.Listener.Addr().String()}
}

// at returns the site with processes whose S3 requests go straight to a store.
func (s site) at(store *url.URL) site {
	s = s.withEndpoint(nil)
	s.env = append(s.env, "AWS_ENDPOINT_URL="+store.String())
	return s
}

// TestFailoversOnSeaweedFS switches over on a version that is fit. On the other one, a gateway
// refuses to begin, and so do the primary and the standby of a pair that has been set up elsewhere.
func TestFailoversOnSeaweedFS(t *testing.T) {
	if !*servicesFlag {
		t.Skip("only with -services: make test-services")
	}
	s := newSite(t)
	start := func(version string) site {
		store, stop, err := awstest.StartSeaweedFS(version, "vault")
		s.must(err)
		t.Cleanup(stop)
		return s.at(store)
	}
	fit, unfit := start("4.18"), start("4.09")
	flags := []string{"--archive", vaultBucket, "--standby"}
	wantRefused := func(dir string) {
		t.Helper()
		unfit.fails(1, "overlapping uploads of one name. Choose a store",
			append([]string{"gateway", dir, "--listen", "127.0.0.1:0"}, flags...)...)
	}
	s.create("east")
	wantRefused("east")
	east := fit.serve("gateway", append(flags, "east")...)
	east.mustPay(t, "first")
	fit.run("restore", vaultBucket, "west", "--keys", "east")
	west := fit.serve("gateway", append(flags, "west")...)
	fit.run("promote", "west")
	fit.awaitStatus(west, "/readyz", http.StatusOK)
	west.mustPay(t, "second")
	east.Kill()
	west.Kill()
	fit.run("restore", vaultBucket, "check")
	fit.wantPayments("check", []string{"first", "second"})
	wantRefused("east")
	wantRefused("west")
}

// TestReplacedObjectStopsEverybody does to a folder what an unfit store does: a late upload of the
// old primary replaces the claim of the new one. It then follows the remedy of the manual.
func TestReplacedObjectStopsEverybody(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--archive-every", "1h")
	s.must(east.Signal(syscall.SIGSTOP))
	s.must(exec.Command("cp", "-a", s.path("vault"), s.path("before")).Run())
	s.run("promote", "west")
	s.awaitStatus(west, "/readyz", http.StatusOK)
	west.mustPay(t, "new-primary")
	west.mustPay(t, "later")
	west.Kill()
	s.must(errors.Join(os.Rename(s.path("vault"), s.path("after")),
		os.Rename(s.path("before"), s.path("vault"))))
	known, _ := filepath.Glob(s.path("vault/tail/*/0*"))
	s.must(east.Signal(syscall.SIGCONT))
	east.mustPay(t, "old-primary")
	east.Kill()
	late, _ := filepath.Glob(s.path("vault/tail/*/0*"))
	// A beat may have come before the payment.
	for _, name := range late[len(known):] {
		s.must(os.Rename(name, strings.Replace(name, s.path("vault"), s.path("after"), 1)))
	}
	s.must(errors.Join(os.RemoveAll(s.path("vault")), os.Rename(s.path("after"), s.path("vault"))))

	const replaced = "tail was replaced.*FAILOVER.md#if-an-object-was-replaced"
	s.fails(3, replaced, "restore", "vault", "check")
	s.run("restore", "vault", "part", "--partial")
	s.fails(1, replaced, "gateway", "west", "--listen", "127.0.0.1:0")
	s.fails(1, replaced, "promote", "east")
	last := s.run("shell", "east", "--read", "local", "-c",
		"SELECT * FROM journal ORDER BY log_index DESC LIMIT 100")
	if !strings.Contains(last, "old-primary") {
		t.Errorf("the old primary has lost its payment: %s", last)
	}
	s.run("promote", "west", "--accept-loss")
	s.serve("gateway", "west", "--archive", "fit").mustPay(t, "old-primary")
	s.run("restore", "fit", "check")
	s.wantPayments("check", []string{"new-primary", "old-primary"})
}

// TestLateClaimReplacesTheLastEntry lets the claim of a promotion arrive after a payment that has
// the same number. The archive then has no trace of the payment, so the old primary must tell.
func TestLateClaimReplacesTheLastEntry(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east := s.serve("gateway", "east", "--archive", "vault", "--archive-every", "1h")
	east.mustPay(t, "first")
	s.run("restore", "vault", "west", "--keys", "east")
	s.must(east.Stop())
	east = s.serve("gateway", "east")
	s.must(east.Signal(syscall.SIGSTOP))
	s.must(exec.Command("cp", "-a", s.path("vault"), s.path("before")).Run())
	s.must(east.Signal(syscall.SIGCONT))
	east.mustPay(t, "replaced")
	east.Kill()
	s.must(errors.Join(os.RemoveAll(s.path("vault")), os.Rename(s.path("before"), s.path("vault"))))
	s.run("promote", "west")
	s.serve("gateway", "west").mustPay(t, "new-primary")

	const replaced = "tail was replaced.*FAILOVER.md#if-an-object-was-replaced"
	s.fails(1, replaced, "gateway", "east", "--standby", "--archive", "vault", "--listen",
		"127.0.0.1:0")
	s.fails(1, replaced, "promote", "east")
	s.fails(3, "differ", "restore", "vault", "check", "--from", "east")
	if !s.references("east")["replaced"] {
		t.Error("the old primary has lost its payment")
	}
}

// TestAnswersOfAProxyAreAnOutage lets a proxy answer for longer than a primary takes to look for
// its earlier objects. Then only the old primary's way to the store fails.
func TestAnswersOfAProxyAreAnOutage(t *testing.T) {
	testenv.Long(t)
	s, store := newSite(t), memoryBucket(t)
	way := newLink(store)
	direct, proxied := s.at(store), s.withEndpoint(way)
	s.create("east")
	east := proxied.serve("gateway", "east", "--archive", vaultBucket, "--write-timeout", "1s")
	east.mustPay(t, "first")
	audited := make(chan struct{}, 1)
	way.disturb(func(r *http.Request) linkFault {
		if strings.HasSuffix(r.URL.Path, "/0000000000000001") && len(audited) == 0 {
			audited <- struct{}{}
		}
		return noRoute
	})
	<-audited
	s.awaitMessage(east, "not from an S3 store")
	way.heal()
	s.awaitStatus(east, "/readyz", http.StatusOK)
	east.mustPay(t, "second")
	if said := s.output(east); strings.Contains(said, "--accept-loss") {
		t.Errorf("an outage offers to give up entries: %s", said)
	}

	direct.run("restore", vaultBucket, "west", "--keys", "east")
	way.disturb(func(*http.Request) linkFault { return noRoute })
	direct.run("promote", "west")
	direct.serve("gateway", "west").mustPay(t, "third")
	status, body := east.call(http.MethodGet, "/v1/accounts/shop?read=quorum", "")
	if status == http.StatusOK {
		t.Errorf("the replaced primary answers a quorum read with %s", body)
	}
}
