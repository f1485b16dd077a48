package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"juno/datadir"
	"juno/internal/archive/storefault"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// failoverSite has a primary east, its standby west and their archive. It runs the subcommands in
// the test's process, where the archive's calls can be made to fail.
type failoverSite struct {
	*testing.T
	east, west, vault string
}

// newFailoverSite gives the archive a tail, which alone has the account named archived.
func newFailoverSite(t *testing.T) failoverSite {
	top := t.TempDir()
	s := failoverSite{
		t, filepath.Join(top, "east"), filepath.Join(top, "west"), filepath.Join(top, "vault"),
	}
	s.must("init", s.east, "--clients", "bank")
	s.must("shell", s.east, "-c", `Open "first"`)
	machine := site{t: t, dir: top}
	machine.must(machine.serve("gateway", "east", "--archive", s.vault).Stop())
	s.must("restore", s.east, s.west, "--update")
	s.must("shell", s.east, "-c", `Open "archived"`)
	return s
}

// watchedOutput collects the output of a subcommand, and tells a function of each piece.
type watchedOutput struct {
	mu    sync.Mutex
	text  strings.Builder
	watch func(string)
}

func (w *watchedOutput) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.watch(string(b))
	return w.text.Write(b)
}

func (s failoverSite) run(watch func(string), args ...string) (cli.ExitCode, string) {
	out := &watchedOutput{watch: watch}
	console := cli.Console{In: strings.NewReader(""), Out: out, Err: out}
	code := program().Run(s.Context(), console, args)
	return code, out.text.String()
}

func (s failoverSite) try(args ...string) (cli.ExitCode, string) {
	return s.run(func(string) {}, args...)
}

func (s failoverSite) must(args ...string) string {
	s.Helper()
	code, text := s.try(args...)
	if code != 0 {
		s.Fatalf("juno %v: exit code %d\n%s", args, code, text)
	}
	return text
}

func (s failoverSite) wantEastFenced() {
	s.Helper()
	_, text := s.try("shell", s.east, "-c", `Open "x"`)
	if !strings.Contains(text, "has taken over") {
		s.Fatalf("the old primary is not fenced: %s", text)
	}
}

// TestInterruptedPromotion lets the archive fail at some of a promotion's calls, once or for good.
func TestInterruptedPromotion(t *testing.T) {
	testenv.Long(t)
	const stride = 2 // a promotion makes some dozens of calls
	unknown := 0
	for _, lasts := range []bool{false, true} {
		for n, reached := int64(1), true; reached; n += stride {
			reached = false // a subtest that fails or is not selected ends the loop
			t.Run(fmt.Sprint(lasts, n), func(t *testing.T) {
				var code cli.ExitCode
				code, reached = newFailoverSite(t).promoteFailingAt(n, lasts)
				if code == cli.ExitUnknown {
					unknown++
				}
			})
		}
	}
	if unknown == 0 {
		t.Error("no promotion has ended with an unknown outcome")
	}
}

// promoteFailingAt promotes west while a call fails, and completes the failover as the exit code
// says. reached is false if the promotion has made fewer calls.
func (s failoverSite) promoteFailingAt(n int64, lasts bool) (_ cli.ExitCode, reached bool) {
	var calls atomic.Int64
	remove := storefault.Set(s.vault, func(_, _ string) error {
		if call := calls.Add(1); call == n || (call > n && lasts) {
			return syscall.EIO
		}
		return nil
	})
	code, text := s.try("promote", s.west)
	remove()
	s.Log(text)
	if code != 0 {
		s.must("promote", s.west)
	}
	s.wantEastFenced()
	s.must("shell", s.west, "-c", `Open "new"`)
	s.must("archive", s.west, "--to", s.vault)
	restored := filepath.Join(s.TempDir(), "restored")
	s.must("restore", s.vault, restored)
	names := s.must("shell", restored, "-c", "SELECT name FROM accounts")
	if !strings.Contains(names, "archived") || !strings.Contains(names, "new") {
		s.Errorf("the archive has the accounts %s", names)
	}
	return code, calls.Load() >= n
}

// TestPromotionWaitsForUpdate holds the lock of a standby, as an update does.
func TestPromotionWaitsForUpdate(t *testing.T) {
	testenv.Slow(t)
	s := newFailoverSite(t)
	lock := func(path string) (unlock func()) {
		dir, err := datadir.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		held, err := dir.Lock()
		if err != nil {
			t.Fatal(err)
		}
		return func() { _ = held.Close() }
	}
	unlock := lock(s.west)
	code, text := s.run(func(text string) {
		if strings.Contains(text, "waiting for the process") {
			unlock()
		}
	}, "promote", s.west)
	if code != 0 {
		t.Fatalf("exit code %d\n%s", code, text)
	}
	s.wantEastFenced()
}

// A primary without the setting archive never compares by itself, so its archiver must stop it.
func TestRoundFencesRunningPrimaryWithoutSetting(t *testing.T) {
	testenv.Slow(t)
	top := t.TempDir()
	s := failoverSite{
		t, filepath.Join(top, "east"), filepath.Join(top, "west"), filepath.Join(top, "vault"),
	}
	s.must("init", s.east, "--clients", "bank")
	s.must("shell", s.east, "-c", `Open "first"`)
	s.must("archive", s.east, "--to", s.vault)
	s.must("restore", s.east, s.west, "--update")
	east, err := node.Open(s.east, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer east.Close()
	s.must("promote", s.west, "--archive", s.vault, "--accept-loss")
	if code, text := s.try("archive", s.east, "--to", s.vault); code != 1 {
		t.Fatalf("the old primary's round: exit code %d\n%s", code, text)
	}
	testcluster.Await(t, "the fence", func() bool {
		return east.Internal().Guard().CheckWrite() != nil
	})
}
