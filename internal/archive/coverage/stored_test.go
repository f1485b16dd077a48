package coverage_test

import (
	"slices"
	"testing"

	"juno/datadir"
	"juno/internal/archive/coverage"
	"juno/internal/sys/vfs"
)

// A node drops the entries that its archive has had. After a change of the setting archive, it must
// not take the entries of the former archive for entries of the new one.
func TestStoredCoverageDescribesOneArchive(t *testing.T) {
	dir := &datadir.Directory{Path: t.TempDir()}
	restart := func(archive string) *coverage.Tracker {
		return &coverage.Tracker{
			FS: vfs.OS{}, Dir: dir, Archive: archive, LogKept: datadir.KeepUnarchived,
			Stores: func() bool { return true },
		}
	}
	wantHad := func(archive string, want ...coverage.Range) {
		t.Helper()
		if got := restart(archive).Last().Had; !slices.Equal(got, want) {
			t.Errorf("with archive = %q, the archive has had %v, want %v", archive, got, want)
		}
	}
	former, later := t.TempDir(), t.TempDir()
	early, late := coverage.Range{First: 1, Last: 40}, coverage.Range{First: 41, Last: 50}

	if err := restart(former).Add(early); err != nil {
		t.Fatal(err)
	}
	wantHad(former, early)
	wantHad(former+"/", early)
	wantHad("", early) // Without the setting, the archive that was recorded last counts.
	wantHad(later)

	if err := restart(later).Add(late); err != nil {
		t.Fatal(err)
	}
	wantHad(later, late)
	wantHad("", late)
}
