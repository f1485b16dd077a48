package restore

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/db/state"
	"juno/internal/node"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify/files"
)

// The verdict is that of juno verify, which executes by other code.
func TestANewStandbyExecutesInPlace(t *testing.T) {
	b := newBooks(t)
	b.post(1)
	must(b.Snapshot(t.Context(), nil))
	for _, export := range []string{withState(b, 2, nil), b.export(true), b.export(false)} {
		want := must(files.Export(t.Context(), export, anyLedger))
		o, path, temporary := from(export, 0), t.TempDir(), t.TempDir()
		t.Setenv("TMPDIR", temporary)
		used := 0
		o.Import.Update = true
		o.Import.Progress = func(uint64) { used += len(must(os.ReadDir(temporary))) }
		got := must(Run(t.Context(), path, o)).Verdict
		if !slices.Equal(got.Findings, want.Findings) || got.Summary() != want.Summary() ||
			!slices.Equal(got.Skipped, want.Skipped) {
			t.Errorf("the verdict is\n%+v, want\n%+v", got, want)
		}
		if used > 0 {
			t.Error("it has used TMPDIR")
		}
	}
}

func TestANewStandbyRefusesWhatVerifyRefuses(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	b.post(1)
	must(b.Snapshot(t.Context(), nil))
	noState := func(all []snapshot.Element) []snapshot.Element {
		return append(all, snapshot.Element{Key: []byte("z"), Value: []byte("z")})
	}
	noAmounts := func(all []snapshot.Element) []snapshot.Element {
		for i := range all {
			if state.KindOf(all[i].Key) == state.KindBalance {
				all[i].Value = []byte{0xff}
			}
		}
		return all
	}
	refuses := func(check, export, path string) {
		t.Helper()
		want := must(files.Export(t.Context(), export, anyLedger)).Problem()
		o := from(export, 0)
		o.Import.Update = true
		o.Import.Resumable = true
		_, err := Run(t.Context(), path, o)
		if !strings.HasPrefix(want, check+":") || !errors.Is(err, node.ErrNotProven) ||
			err.Error() != "import: not proven: "+want {
			t.Errorf("%s: got %v, want %s", check, err, want)
		}
		if _, err := os.Stat(filepath.Join(path, "state")); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("%s: the state is left: %v", check, err)
		}
	}
	refuses("checkpoint", wrongCheckpoint(b), t.TempDir())
	interrupted := t.TempDir()
	interruptAtTheEnd(t, interrupted, from(b.path, 0))
	refuses("checkpoint", wrongCheckpoint(b), interrupted)
	refuses("snapshot", withState(b, 0, noState), t.TempDir())
	refuses("state", withState(b, 1, noAmounts), t.TempDir())
}
