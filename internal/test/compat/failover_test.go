package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// withTimelines is the only release that began a timeline at a promotion. It has the fixture
// failover.
var withTimelines = []release{"7b9665f"}

// In the fixture failover, "west" has replaced "east", whose payment of 70,000 USD is abandoned,
// and "north" has replaced "west". Only "east" has stored its fence. "standby" follows "north", and
// lacks its last payment. All of them use the archive "vault".

// isFenced requires that a directory refuses a payment because another one has replaced it.
func isFenced(t *testing.T, dir string) {
	t.Helper()
	current(t).refuses(t, "taken over", "shell", dir, "-c", sitePayment)
}

// A restore follows the promotion records to the newest timeline, unless it is told another.
func TestStoredTimelines(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		now, at, want := current(t), r.inPlace(t, "failover"), r.facts(t).Failover
		for name, balance := range map[string]string{
			"east": "70001", "west": "7", "north": "31", "standby": "15",
		} {
			hasBalance(t, at(name), "shop", balance)
		}
		// The fence is reported only if all other checks have passed.
		for _, replaced := range []string{"east", "west"} {
			now.refuses(t, "taken over", "verify", at(replaced), "--ledger", want.Ledger)
		}
		verifies(t, at("standby"), want.Ledger, "")
		verifies(t, at("north"), want.Ledger, want.State)
		verifies(t, at("vault"), want.Ledger, want.State)
		now.run(t, "restore", at("vault"), at("restored"))
		sameRows(t, []string{at("restored")}, r.expected(t, "failover-expected.json"))

		status := now.try(t, "status", at("north"))
		if status.err != nil || !strings.Contains(status.stdout+status.stderr, "abandoned") {
			t.Errorf("the status does not name the abandoned entries: %+v", status)
		}
		now.run(t, "restore", at("vault"), at("abandoned"), "--writer", "first")
		hasBalance(t, at("abandoned"), "shop", "70001")
	})
}

func TestPromotedDirectoryGoesOn(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		now, at := current(t), r.inPlace(t, "failover")
		now.shell(t, []string{at("north")}, sitePayment)
		now.run(t, "archive", at("north"), "--to", at("vault"))
		now.run(t, "restore", at("vault"), at("later"))
		hasBalance(t, at("later"), "shop", "47")
	})
}

// The standby fetches the payment that it lacks, and fences the primary.
func TestStoredStandbyIsPromoted(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		now, at := current(t), r.inPlace(t, "failover")
		now.refuses(t, "--accept-loss", "promote", at("standby"))
		now.run(t, "promote", at("standby"), "--accept-loss")
		now.shell(t, []string{at("standby")}, sitePayment)
		now.run(t, "archive", at("standby"), "--to", at("vault"))
		now.run(t, "restore", at("vault"), at("later"))
		hasBalance(t, at("later"), "shop", "47")
		isFenced(t, at("north"))
	})
}

// Without the fence files, only the promotion record tells "west" that it was replaced. Once "east"
// is moved, its relative setting no longer leads to the archive, so only its stored fence tells.
func TestPromotionsFence(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		at := r.inPlace(t, "failover")
		for _, pattern := range []string{"vault/*/fence-*", "vault/timelines/*/*/fence-*"} {
			files, _ := filepath.Glob(at(pattern))
			for _, file := range files {
				check(t, os.Remove(file))
			}
		}
		isFenced(t, at("west"))

		moved := filepath.Join(t.TempDir(), "east")
		check(t, os.Rename(at("east"), moved))
		check(t, os.RemoveAll(at("vault")))
		isFenced(t, moved)
	})
}

// Without any record or fence file, only the gap marker shows that "west" may have been replaced.
func TestLostRecordsStopAnOldPrimary(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		at := r.inPlace(t, "failover")
		for _, pattern := range []string{
			"vault/*/fence-*", "vault/*/promotion-*", "vault/timelines", "east/archive.known",
			"east/timeline",
		} {
			files, _ := filepath.Glob(at(pattern))
			for _, file := range files {
				check(t, os.RemoveAll(file))
			}
		}
		current(t).refuses(t, "lost its promotion record", "shell", at("east"), "-c", sitePayment)
	})
}

// archive.coverage has an entry that every round must find, so that an archive whose volume is not
// mounted is not begun again.
func TestStoredReachOfArchive(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		at := r.inPlace(t, "failover")
		check(t, os.Rename(at("vault"), at("unmounted")))
		check(t, os.Mkdir(at("vault"), 0o700))
		round := current(t).try(t, "archive", at("north"), "--to", at("vault"))
		if files, _ := filepath.Glob(at("vault/*/*.juno")); round.code != 1 || len(files) > 0 {
			t.Errorf("the round has written %q: %+v", files, round)
		}
	})
}

func TestStoredChecksumOfControlFile(t *testing.T) {
	eachOf(t, withTimelines, func(t *testing.T, r release) {
		at := r.inPlace(t, "failover")
		text, err := os.ReadFile(at("north/timeline"))
		check(t, err)
		damaged := strings.Replace(string(text), "-resumed", "0-resumed", 1)
		check(t, os.WriteFile(at("north/timeline"), []byte(damaged), 0o600))
		got := current(t).try(t, "status", at("north"))
		if !strings.Contains(got.stdout+got.stderr, "damaged") {
			t.Errorf("the damage is not reported: %+v", got)
		}
	})
}
