package main

import (
	"os"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// promotedElsewhere makes a primary east and a standby west. It promotes west while the folder
// vault is a stale copy of the archive, or empty, and puts the real archive back while the gateway
// of west is running. If eastPays, the real archive has a payment that west has never seen.
func promotedElsewhere(t *testing.T, empty, eastPays bool) (site, served) {
	s := newSite(t)
	s.create("east")
	flags := func(dir string) []string {
		return []string{dir, "--archive", "vault", "--archive-every", "1h"}
	}
	s.must(s.serve("gateway", flags("east")...).Stop())
	s.run("restore", "vault", "west", "--update", "--keys", "east")
	s.must(os.CopyFS(s.path("stale"), os.DirFS(s.path("vault"))))
	if eastPays {
		east := s.serve("gateway", flags("east")...)
		east.mustPay(t, "abandoned")
		s.must(east.Stop())
	}
	s.must(os.Rename(s.path("vault"), s.path("share")))
	if empty {
		s.must(os.Mkdir(s.path("vault"), 0o700))
		s.fails(1, `promote: nothing was promoted: .*Is it mounted.*--force`, "promote", "west")
		s.run("promote", "west", "--force")
		s.fails(1, "NOT fenced", "archive", "west", "--to", "vault")
		s.run("archive", "west", "--to", "vault", "--accept-loss")
	} else {
		s.must(os.Rename(s.path("stale"), s.path("vault")))
		s.run("promote", "west")
	}
	for _, name := range []string{"a", "b", "c", "d"} { // west gets further than east
		s.run("shell", "west", "-c", `Open "`+name+`"`)
	}
	west := s.serve("gateway", flags("west")...)
	west.mustPay(t, "kept")
	s.must(west.Stop())

	s.run("shell", "west", "-c", `Open "stopped"`)
	before := s.reached("west")
	west = s.serve("gateway", flags("west")...)
	s.until("the first round", func() bool { return s.reached("west") > before })
	s.must(os.Rename(s.path("vault"), s.path("wrong")))
	s.must(os.Rename(s.path("share"), s.path("vault")))
	return s, west
}

// wantOnlyWest requires that east is fenced, and that the archive has the history of west.
func (s site) wantOnlyWest() {
	s.t.Helper()
	status := s.fails(3, `(?s).*fenced.*`, "status", "east")
	if strings.Contains(status, "DIR says") {
		s.t.Errorf("juno status advises juno status:\n%s", status)
	}
	s.run("status", "west")
	s.run("restore", "vault", "restored", "--keys", "west")
	s.wantPayments("restored", []string{"kept"})
}

// TestRoundCompletesPromotionInRealArchive requires one round to end the split brain.
func TestRoundCompletesPromotionInRealArchive(t *testing.T) {
	testenv.Slow(t)
	for name, empty := range map[string]bool{"stale": false, "empty": true} {
		t.Run(name, func(t *testing.T) {
			s, west := promotedElsewhere(t, empty, true)
			s.must(west.Stop())
			s.wantOnlyWest()
			s.run(strings.Fields(s.fails(3, `log east --from \d+`, "status", "east"))...)
			s.run("restore", "vault", "first", "--writer", "first")
			s.wantPayments("first", []string{"abandoned"})
		})
	}
}

// TestRefusedRoundStillFences uses a real archive that cannot be told from an older copy.
func TestRefusedRoundStillFences(t *testing.T) {
	testenv.Slow(t)
	s, west := promotedElsewhere(t, false, false)
	s.fails(3, "lacks entry", "status", "west")
	wantExitCode(t, west.Stop(), 1)
	s.fails(3, "fenced", "status", "east")
	s.fails(3, `archive problem +the last round`, "status", "west")
	s.run(strings.Fields(s.fails(3, `promote west`, "status", "west"))...)
	s.wantOnlyWest()
}

// TestOlderCopyWithAbandonedEntriesIsFilled uses a copy of the archive from before a promotion with
// --abandon, which cannot be told from the real archive after a promotion against a stale copy.
func TestOlderCopyWithAbandonedEntriesIsFilled(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	serve := func(dir, payment string) {
		gateway := s.serve("gateway", dir, "--archive", "vault", "--archive-every", "1h")
		gateway.mustPay(t, payment)
		s.must(gateway.Stop())
	}
	s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
	s.run("restore", "vault", "west", "--update", "--keys", "east")
	serve("east", "abandoned")
	s.must(os.CopyFS(s.path("older"), os.DirFS(s.path("vault"))))
	s.run("promote", "west", "--abandon")
	serve("west", "kept")

	s.must(os.Rename(s.path("vault"), s.path("share")))
	s.must(os.Rename(s.path("older"), s.path("vault")))
	s.fails(3, "lacks entry", "status", "west")
	s.run("archive", "west", "--to", "vault")
	s.wantOnlyWest()
	s.run("verify", "vault")
	s.run("restore", "vault", "first", "--writer", "first")
	s.wantPayments("first", []string{"abandoned"})

	// The first archive has now become the older copy, and no round may succeed there unasked.
	serve("west", "later")
	s.must(os.Rename(s.path("vault"), s.path("older")))
	s.must(os.Rename(s.path("share"), s.path("vault")))
	const accept = `archive west --to \S+ --accept-loss`
	s.run(strings.Fields(s.fails(1, accept, "archive", "west", "--to", "vault"))...)
	s.run("restore", "vault", "again")
	s.wantPayments("again", []string{"kept", "later"})
}
