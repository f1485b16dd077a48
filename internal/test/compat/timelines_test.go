package compat

import (
	"os"
	"path/filepath"
	"testing"
)

// withoutTimelines are the releases that compare a log with its archive, and know no promotion.
var withoutTimelines = releases[7:8]

// The first timeline of a branched archive is a valid history, whose end is abandoned. A release
// that sees only that folder must not take it for the ledger.
func TestReleaseRefusesTimelines(t *testing.T) {
	eachOf(t, withoutTimelines, func(t *testing.T, r release) {
		old, now, top := r.program(t), current(t), t.TempDir()
		at := func(name string) string { return filepath.Join(top, name) }
		east, west, vault := at("east"), at("west"), at("vault")
		old.run(t, "init", east, "--clients", "bank")
		settings := []byte("archive = " + vault + "\n")
		check(t, os.WriteFile(filepath.Join(east, "juno.conf"), settings, 0o600))
		old.shell(t, []string{east}, `Open "a"`)
		old.run(t, "archive", east, "--to", vault)
		for _, standby := range []string{west, at("north")} {
			old.run(t, "restore", east, standby, "--update")
		}
		old.shell(t, []string{east}, `Open "abandoned"`)
		old.run(t, "archive", east, "--to", vault)
		now.run(t, "promote", west, "--abandon")

		old.refuses(t, "gap", "verify", vault)
		old.refuses(t, "gap", "restore", vault, at("again"), "--keys", east)
		old.refuses(t, "gap", "restore", vault, at("north"), "--update")
		old.refuses(t, "taken over", "resume", at("north"))
		old.refuses(t, "taken over", "shell", east, "-c", `Open "x"`)
		now.run(t, "verify", vault)
	})
}
