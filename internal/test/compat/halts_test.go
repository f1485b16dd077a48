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

// From dc40885 on, an archive has a signed order for each halt or resume. Up to 7b9665f it also has
// an unsigned marker, which the test deletes.
func TestSignedHalts(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now, top := current(t), r.unpack(t, "halts")
		at := func(name string) string { return filepath.Join(top, name) }
		archived := filepath.Dir(onlyFile(t, top, "vault/*/order-halt-3-*"))
		for _, marker := range []string{"halt-1", "resume-2", "halt-3"} {
			check(t, os.RemoveAll(filepath.Join(archived, marker)))
		}
		check(t, os.WriteFile(filepath.Join(archived, "resume-4"), []byte("4\n"), 0o600))
		restore := now.try(t, "restore", at("vault"), at("halted"))
		check(t, restore.err)
		if !isHalted(t, at("halted")) || strings.Contains(restore.stderr, "signature of") {
			t.Errorf("the signed halt does not outlast an unsigned resume: %s", restore.stderr)
		}

		earlier := filepath.Dir(onlyFile(t, top, "earlier/*/order-resume-2-*"))
		check(t, os.RemoveAll(filepath.Join(earlier, "resume-2")))
		now.run(t, "restore", at("earlier"), at("resumed"))
		if isHalted(t, at("resumed")) {
			t.Error("the signed resume does not end the halt")
		}

		// Only the node's file halt has the signatures from which a new archive gets the order.
		now.run(t, "archive", at("town/node2"), "--to", at("other"))
		onlyFile(t, top, "other/*/order-halt-3-*")
	})
}
