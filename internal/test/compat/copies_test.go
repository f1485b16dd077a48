package compat

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Each copy has two overdue pending entries: "rent" would pay 900 USD, and "hotel" would expire.

// copyOf returns a verified directory of the fixture copies.
func (r release) copyOf(t *testing.T, name string, want hashes) string {
	t.Helper()
	dir := filepath.Join(r.unpack(t, "copies"), name)
	verifies(t, dir, want.Ledger, want.State)
	return dir
}

func TestRestoreOfBackup(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		backup := r.copyOf(t, "backup", r.facts(t).Backup)
		dir := filepath.Join(t.TempDir(), "restored")
		current(t).run(t, "restore", backup, dir)
		current(t).run(t, "promote", dir, "--accept-loss")
		hasBalance(t, dir, "shop", "70001")
	})
}

// A release's backup stays passive under maintenance, and takes over when it is promoted. The
// resume ends the hold of its deadlines.
func TestTakeoverOfBackup(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, vault := current(t), t.TempDir()
		backup := r.copyOf(t, "backup", r.facts(t).Backup)
		now.run(t, "scrub", backup)
		now.run(t, "snapshot", "create", backup)
		if status := now.try(t, "status", backup); !strings.Contains(status.stdout, "no writes") {
			t.Errorf("status: %+v", status)
		}
		hasBalance(t, backup, "shop", "70001")
		now.refuses(t, "juno promote", "shell", backup, "-c", `Void "rent"`)
		now.run(t, "promote", backup, "--accept-loss")
		hasBalance(t, backup, "shop", "70001")
		now.run(t, "resume", backup)
		now.run(t, "archive", backup, "--to", vault)
		restored := filepath.Join(t.TempDir(), "restored")
		now.run(t, "restore", vault, restored, "--keys", backup)
		hasBalance(t, restored, "shop", "70901")
	})
}

// The deadlines that a release has held stay held, so overdue entries can be settled by hand.
func TestHeldDeadlines(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, want := current(t), r.facts(t).Held
		verifies(t, r.file("held-whole.juno"), want.Ledger, "")
		dir := r.copyOf(t, "held", want)
		// The restores of the later releases are copies, which must first take over.
		if slices.Contains(withShares, r) {
			now.run(t, "promote", dir, "--accept-loss", "--hold-deadlines")
		}
		now.shell(t, []string{dir},
			`Void "rent"`, `Capture "hotel" ref "checkout"`, `Capture "old" ref "taken"`)
		now.run(t, "resume", dir)
		hasBalance(t, dir, "shop", "70058")
		verifies(t, dir, want.Ledger, "")
	})
}

// A restore to an earlier entry takes no command until it is continued as a new ledger.
func TestRewoundCopy(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, rewound := current(t), r.copyOf(t, "rewound", r.facts(t).Rewound)
		got := now.try(t, "shell", rewound, "-c", `Post debit "cash" 5 USD, credit "shop" 5 USD`)
		if got.code == 0 {
			t.Errorf("the copy took a payment: %s", got.stdout)
		}
		dir := filepath.Join(t.TempDir(), "continued")
		now.run(t, "recover", "continue", rewound, dir, "--hold-deadlines")
		hasBalance(t, dir, "shop", "1")
	})
}

func TestContinuedLedger(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		want := r.facts(t).Continued
		verifies(t, r.file("continued-whole.juno"), want.Ledger, "")
		verifies(t, r.file("continued-receipt.json"), want.Ledger, "")
		dir := r.copyOf(t, "continued", want)
		replays(t, []string{dir}, `Post ref "sale" debit "cash" 1 USD, credit "shop" 1 USD`)
		current(t).run(t, "resume", dir)
		hasBalance(t, dir, "shop", "971")
		verifies(t, dir, want.Ledger, "")
	})
}
