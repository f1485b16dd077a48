package compat

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// withHalts are the releases that have the fixtures halts, memories and joins.
var withHalts = releases[6:]

func isHalted(t *testing.T, dir string) bool {
	t.Helper()
	status := current(t).run(t, "status", dir, "--format", "json")
	return decodeAll[[]row](t, status)[0][0]["halted"] == "yes"
}

// A halt lasts in every copy. The archive "earlier" ends with a resume.
func TestStoredHalts(t *testing.T) {
	eachOf(t, withHalts, func(t *testing.T, r release) {
		top, want := r.unpack(t, "halts"), r.facts(t).Halts
		for _, name := range []string{"town/node1", "backup", "restored"} {
			verifies(t, filepath.Join(top, name), want.Ledger, want.State)
			if !isHalted(t, filepath.Join(top, name)) {
				t.Errorf("the halt of %s has ended", name)
			}
		}
		for _, name := range []string{"vault", "backup", "restored", "earlier"} {
			dir := filepath.Join(t.TempDir(), "copy")
			current(t).run(t, "restore", filepath.Join(top, name), dir)
			if got, want := isHalted(t, dir), name != "earlier"; got != want {
				t.Errorf("a restore of %s: halted is %t, want %t", name, got, want)
			}
		}
	})
}

// The rent of 900 fell due during the halt, and is paid only after the resume.
func TestHaltedCluster(t *testing.T) {
	testenv.Long(t)
	eachOf(t, withHalts, func(t *testing.T, r release) {
		now, c := current(t), clusterIn(t, filepath.Join(r.unpack(t, "halts"), "town"))
		c.move(t, 4, 1, 2, 3, 4)
		c.start(t, now, 1, 2, 3, 4)
		halted := r.expected(t, "halts-expected.json")[:2]
		sameRows(t, append(c.as("bank"), "--read", "local"), halted)
		now.run(t, "resume", c.dir)
		shop := now.shell(t, c.as("bank"), sitePayment,
			"SELECT balance FROM accounts WHERE name = 'shop' AND currency = 'USD'")[1][0]
		if shop["balance"] != "917" {
			t.Errorf("the shop has %v, want 917", shop)
		}
	})
}

// The archives of these directories are deleted, so only archive.known can tell.
func TestRememberedArchives(t *testing.T) {
	eachOf(t, withHalts, func(t *testing.T, r release) {
		now, top := current(t), r.unpack(t, "memories")
		now.refuses(t, "taken over", "shell", filepath.Join(top, "fenced"), "-c", sitePayment)
		hasBalance(t, filepath.Join(top, "fenced"), "shop", "1")
		for name, field := range map[string]string{"former": "successor", "spare": "original"} {
			text, err := os.ReadFile(filepath.Join(top, name, "archive.known"))
			check(t, err)
			var known row
			check(t, json.Unmarshal(text, &known))
			status := now.try(t, "status", filepath.Join(top, name))
			if !strings.Contains(status.stdout+status.stderr, known[field].(string)) {
				t.Errorf("the status of %s does not name its %s: %v", name, field, status)
			}
		}
	})
}
