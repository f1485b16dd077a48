package compat

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// hasBooksFiles reports whether the store of a ledger has its daily sums in sorted files.
func hasBooksFiles(dir string) bool {
	files, _ := filepath.Glob(filepath.Join(dir, "state", "*.day"))
	return len(files) > 0
}

// A reader leaves the store of a release as it is, and a writer migrates it in place. The rows stay
// the same, and the migrated store agrees with the log. TestRows has the rows of the reader.
func TestMigratedRows(t *testing.T) {
	testenv.Slow(t)
	eachRelease(t, func(t *testing.T, r release) {
		for _, f := range rowFiles {
			dated := f.fixture == "books" || f.fixture == "quarters" || f.fixture == "units"
			// The other files list the whole log, to which a writer adds an entry.
			if !r.has(f.name) || !dated && f.name != "expected.json" && f.fixture != "tiered" {
				continue
			}
			now, dir := current(t), filepath.Join(r.unpack(t, f.fixture), f.inside)
			now.shell(t, []string{dir}, "SELECT count(*) FROM accounts")
			if hasBooksFiles(dir) {
				t.Errorf("a reader has migrated %s", f.fixture)
			}
			now.run(t, "snapshot", "create", dir)
			if dated && !hasBooksFiles(dir) {
				t.Errorf("a writer has not migrated %s", f.fixture)
			}
			sameRows(t, []string{dir}, r.expected(t, f.name))
			now.run(t, "verify", dir)
		}
	})
}

// 0.8.0 refuses a store with daily sums in sorted files. It continues the ledger from its own
// earlier store, or from the log alone, and reaches the same state.
func TestGoingBackFromSortedDailySums(t *testing.T) {
	old, now, top := release("dc40885").program(t), current(t), t.TempDir()
	t.Parallel()
	dir, kept := filepath.Join(top, "books"), filepath.Join(top, "kept")
	state := filepath.Join(dir, "state")
	const post = `Post date 2020-01-31 tag "k" "v" debit "cash" 1 USD, credit "shop" 1 USD`
	old.run(t, "init", dir)
	old.shell(t, []string{dir}, "CreateCurrency USD 2", `Open "cash" kind asset floor none`,
		`Open "shop"`, post)
	check(t, os.CopyFS(kept, os.DirFS(state)))
	now.run(t, "shell", dir, "-c", "batch test:600 "+post)
	hash := regexp.MustCompile(`state hash at the end is \w+`).FindString(now.run(t, "verify", dir))
	if hash == "" {
		t.Fatal("juno verify names no state hash")
	}
	now.run(t, "snapshot", "export", dir, filepath.Join(top, "export"), "--whole")
	if got := old.run(t, "verify", filepath.Join(top, "export")); !strings.Contains(got, hash) {
		t.Errorf("the release does not say that the %s:\n%s", hash, got)
	}
	const assert = `Assert "cash" 601 USD on 2020-01-31`
	for _, putBack := range []bool{true, false} {
		old.refuses(t, "has version 9, this program knows 1 to 8", "shell", dir, "-c", assert)
		check(t, os.RemoveAll(state))
		if putBack {
			check(t, os.CopyFS(state, os.DirFS(kept)))
		}
		old.run(t, "shell", dir, "-c", assert)
		old.run(t, "verify", dir)
		now.run(t, "shell", dir, "-c", assert)
		now.run(t, "verify", dir)
	}
}
