package compat

import (
	"path/filepath"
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
	// The later releases have stored sorted files themselves.
	eachOf(t, releases[:len(releases)-len(withConditions)], func(t *testing.T, r release) {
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
			now.run(t, "verify", dir, pinTo(t, dir))
		}
	})
}
