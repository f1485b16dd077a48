package takeover_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/internal/directory/lineage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// The process that sees a takeover may be the last one that can read the archive. It may also be a
// reader without the directory's lock, such as juno status.
func TestATakeoverOutlastsTheArchiveThatShowedIt(t *testing.T) {
	for name, locked := range map[string]bool{"seen by the node": true, "seen by a reader": false} {
		t.Run(name, func(t *testing.T) {
			dir, archive := t.TempDir(), t.TempDir()
			ledger, key := juno.ClusterID{1}, juno.NewPrivateKey([juno.SeedBytes]byte{2})
			// start compares the log with the archive, as a new process does.
			start := func(locked bool) *takeover.Guard {
				g := &takeover.Guard{
					FS: vfs.OS{}, Dir: dir, Archive: archive, Ledger: ledger,
					Genesis:   &juno.Genesis{},
					NodeKey:   func() (juno.PublicKey, error) { return key.Public(), nil },
					Committed: func() (start, tip juno.Index) { return 0, 2 },
					Alone:     func() bool { return true },
					Locked:    func() bool { return locked },
				}
				g.Check(t.Context())
				return g
			}
			if err := start(true).CheckWrite(); err != nil {
				t.Fatalf("before the takeover: %v", err)
			}

			writeFenceFile(t, archive, ledger, key, lineage.Draw(3, true))
			if err := start(locked).CheckWrite(); !errors.Is(err, juno.ErrRefused) {
				t.Fatalf("beside the fence file: got %v, want a refusal", err)
			}

			if err := os.RemoveAll(archive); err != nil {
				t.Fatal(err)
			}
			if err := start(true).CheckWrite(); !errors.Is(err, juno.ErrRefused) {
				t.Errorf("without the archive: got %v, want a refusal", err)
			}
		})
	}
}

// writeFenceFile stores the signed file by which a writer fences all other copies of the ledger.
func writeFenceFile(
	t *testing.T, archive string, ledger juno.ClusterID, key juno.PrivateKey, w lineage.Writer,
) {
	t.Helper()
	name := ledger.String() + "/fence-" + w.String()
	signature := key.Sign([]byte("juno fence 1\n" + name))
	path := filepath.Join(archive, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, signature[:], 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestACopyKeepsItsArchivesWhenItInheritsAFence(t *testing.T) {
	fenced, earlier := t.TempDir(), t.TempDir()
	g := &takeover.Guard{FS: vfs.OS{}, Dir: t.TempDir(), Archive: t.TempDir()}
	err := errors.Join(g.NoteSources(earlier),
		lineage.Known{Archive: g.Archive, Fork: 3, Proven: 3}.Write(g.FS, fenced))
	if err = errors.Join(err, g.InheritMarks(fenced, false)); err != nil {
		t.Fatal(err)
	}
	k, err := lineage.ReadKnown(g.FS, g.Dir)
	if err != nil || k.Proven != 3 || !slices.Contains(k.Others(), earlier) {
		t.Errorf("the copy remembers %+v, %v; want the fence and %s", k, err, earlier)
	}
}
