package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/typist"
)

// Operators have copied the drills of a release's manual into their runbooks.
func TestRecoveryDrills(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		docs, bin := filepath.Join(r.source(t), "docs"), t.TempDir()
		check(t, os.Symlink(string(current(t)), filepath.Join(bin, "juno")))
		pages := []string{"RECOVERY.md"}
		if r.opens("52fd91d") {
			pages = append(pages, "ARCHIVES.md", "OPERATIONS.md", "KEYS.md")
		}
		if _, err := os.Stat(filepath.Join(docs, "FAILOVER.md")); err == nil {
			pages = append(pages, "BACKUP.md", "FAILOVER.md")
		}
		for _, page := range pages {
			t.Run(page, func(t *testing.T) { typist.Session(t, filepath.Join(docs, page), bin) })
		}
	})
}

// A release's backup is passive, and the release reads and continues the archive of its takeover.
func TestTakeoverOfBackup(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		old, now := r.program(t), current(t)
		backup, vault := r.copyOf(t, "backup", r.facts(t).Backup), t.TempDir()
		now.run(t, "scrub", backup)
		now.run(t, "snapshot", "create", backup)
		if status := now.run(t, "status", backup); !strings.Contains(status, "passive") {
			t.Errorf("status:\n%s", status)
		}
		hasBalance(t, backup, "shop", "70001")
		now.run(t, "resume", backup)
		now.run(t, "archive", backup, "--to", vault)
		restored := filepath.Join(t.TempDir(), "restored")
		old.run(t, "restore", vault, restored, "--keys", backup)
		old.shell(t, []string{restored}, `Open "later"`)
		old.run(t, "archive", restored, "--to", vault)
		old.run(t, "verify", vault)
		hasBalance(t, restored, "shop", "70901")
	})
}
