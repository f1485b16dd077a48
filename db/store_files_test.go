package db

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/db/internal/store"
	"juno/internal/test/testenv"
)

// storeCopies returns copies of the store of some payments, each later than the one before: as a
// killed process leaves it, and closed.
func storeCopies(t *testing.T, p *payments, step int) (dirs []string) {
	o := p.options(t.TempDir())
	keep := func() {
		dirs = append(dirs, t.TempDir())
		copyDir(t, o.Dir, dirs[len(dirs)-1])
	}
	for round := 1; round <= 2; round++ {
		l := mustOpen(t, o)
		if err := p.payUntil(t, l, round*step); err != nil {
			t.Fatal(err)
		}
		if _, err := l.Checkpoint(t.Context()); err != nil {
			t.Fatal(err)
		}
		keep()
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		keep()
	}
	return dirs
}

func baseNames(dir, pattern string) (names []string) {
	paths, _ := filepath.Glob(filepath.Join(dir, pattern))
	for _, path := range paths {
		names = append(names, filepath.Base(path))
	}
	return names
}

// openMixed opens a copy of a store with some files of another. It returns the damage, and fails
// the test if the store opens and has forgotten a payment.
func openMixed(t *testing.T, p *payments, dir, from string, names ...string) error {
	t.Helper()
	o := p.options(t.TempDir())
	copyFiles(t, dir, o.Dir)
	for _, name := range names {
		writeFile(t, filepath.Join(o.Dir, name), readFile(t, filepath.Join(from, name)))
	}
	l, err := Open(o)
	if errors.Is(err, ErrDamaged) {
		return err
	}
	if err != nil {
		t.Fatalf("with %v: %v", names, err)
	}
	i, err := p.forgotten(l, l.Applied())
	// A manifest from before the first table leaves an empty store, which executes the log again.
	emptied := l.Applied() == 0 && !slices.Contains(names, store.ManifestName)
	if err := errors.Join(err, l.Close()); err != nil || i >= 0 || emptied {
		t.Errorf("with %v: at entry %d, payment %d is forgotten: %v", names, l.Applied(), i, err)
	}
	return nil
}

func TestFilesOfOtherStores(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newPayments()
	own, rebuilt := storeCopies(t, p, 3), storeCopies(t, p, 1)
	for _, dir := range own {
		if err := openMixed(t, p, dir, ""); err != nil {
			t.Errorf("a whole copy: %v", err)
		}
	}
	groups := [][]string{
		{"000002.sst"},
		{"*.mem"},
		{referenceFiles},
		{"*.vlog", store.AuditName},
		{store.ManifestName},
		{store.FingerprintsName},
		{store.ManifestName, store.AuditName, store.FingerprintsName},
		{"000002.sst", store.FingerprintsName},
		{"*"},
	}
	for _, pair := range [][2]string{
		{own[2], own[0]}, {own[3], own[0]}, {own[1], own[2]}, {own[2], rebuilt[1]},
	} {
		for _, patterns := range groups {
			var names []string
			for _, pattern := range patterns {
				names = slices.Concat(names, baseNames(pair[1], pattern))
			}
			_ = openMixed(t, p, pair[0], pair[1], names...) // damage is as good as the right state
		}
	}
	// The memtable has a sync point, and the tables before it are missing.
	later := baseNames(own[2], "*.mem")
	if err := openMixed(t, p, own[1], own[2], later...); err == nil ||
		!strings.Contains(err.Error(), later[0]) {
		t.Errorf("a later memtable: got %v, want ErrDamaged for %s", err, later[0])
	}
}

// An earlier release records no fingerprints.
func TestStoreWithoutFingerprints(t *testing.T) {
	t.Parallel()
	p := newPayments()
	dir, other := storeCopies(t, p, 2)[3], t.TempDir()
	recorded := filepath.Join(dir, store.FingerprintsName)
	if err := os.Remove(recorded); err != nil {
		t.Fatal(err)
	}
	const name = "000002.sst"
	writeFile(t, filepath.Join(other, name), readFile(t, filepath.Join(dir, "000001.sst")))
	if err := openMixed(t, p, dir, other, name); err == nil {
		t.Error("a table in the place of another was accepted")
	}
	if err := mustOpen(t, p.options(dir)).Close(); err != nil {
		t.Fatal(err)
	}
	if err := openMixed(t, p, dir, other, name); err == nil ||
		!strings.Contains(err.Error(), name+": it is not the table") {
		t.Errorf("after the first opening: got %v, want ErrDamaged for %s", err, name)
	}
}
