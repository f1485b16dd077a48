package store

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// twinStore is numberedStore with another value of the same length under one key. So its tables
// have the same names, sizes and indexes.
func twinStore(t *testing.T, i int) string {
	dir := t.TempDir()
	s := mustOpenStore(t, dir)
	records := numberedRecords(1)
	for _, r := range records {
		if string(r.Key) == string(numberedKey(i)) {
			r.Value[0]++
		}
	}
	if err := errors.Join(s.Write(records), s.Close()); err != nil {
		t.Fatal(err)
	}
	return dir
}

func tableNames(t *testing.T, dir string) (names []string) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*"+tableSuffix))
	for _, path := range paths {
		names = append(names, filepath.Base(path))
	}
	if len(names) < 3 {
		t.Fatalf("the tables are %v, want several", names)
	}
	return names
}

func wantBlamed(t *testing.T, err error, file string) {
	t.Helper()
	if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), file) {
		t.Errorf("got %v, want ErrDamaged for %s", err, file)
	}
}

func wantRefused(t *testing.T, dir, name string) {
	t.Helper()
	for range 2 { // a start that refuses a file must not record it
		s, err := Open(dir, smallTableBytes, nil, nil)
		if wantBlamed(t, err, filepath.Join(dir, name)); err == nil {
			_ = s.Close()
		}
	}
}

func TestTableInThePlaceOfAnother(t *testing.T) {
	sound := numberedStore(t)
	names := tableNames(t, sound)
	for i, name := range names {
		dir, copied := t.TempDir(), filepath.Join(t.TempDir(), "copy")
		copyFiles(t, sound, dir)
		other := readFile(t, filepath.Join(dir, names[(i+1)%len(names)]))
		writeFile(t, filepath.Join(dir, name), other)
		if err := Copy(dir, copied); err != nil {
			t.Fatal(err)
		}
		wantRefused(t, dir, name)
		wantRefused(t, copied, name)
	}
}

func TestOldManifest(t *testing.T) {
	dir := numberedStore(t)
	old := readFile(t, filepath.Join(dir, ManifestName))
	s := mustOpenStore(t, dir)
	if err := errors.Join(s.Write(numberedRecords(2)[:1]), s.Close()); err != nil {
		t.Fatal(err)
	}
	writeFile(t, filepath.Join(dir, ManifestName), old)
	wantRefused(t, dir, ManifestName)
}

// Only the checksum of one block tells these tables apart.
func TestTableWithTheSameIndex(t *testing.T) {
	sound, twin := numberedStore(t), twinStore(t, 1500)
	var name string
	var other []byte
	for _, n := range tableNames(t, sound) {
		b := readFile(t, filepath.Join(twin, n))
		if string(b) != string(readFile(t, filepath.Join(sound, n))) {
			name, other = n, b
		}
	}
	replace := func(dir string) {
		writeFile(t, filepath.Join(dir, "new"), other)
		if err := os.Rename(filepath.Join(dir, "new"), filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	closed := t.TempDir()
	copyFiles(t, sound, closed)
	replace(closed)
	wantRefused(t, closed, name)

	running := mustOpenStore(t, sound)
	replace(sound)
	var err error
	for id := uint64(1); err == nil && id <= LevelZeroTables; id++ {
		_, err = running.ScrubTable(id-1, id, func(int64) error { return nil })
	}
	wantBlamed(t, err, name)
	if err := running.Close(); err != nil {
		t.Error(err)
	}
}

// A start after a kill need not check the whole state, unless a file is newer than the record.
func TestFilesAreRecordedWhileRunning(t *testing.T) {
	dir, killed := t.TempDir(), t.TempDir()
	s := mustOpenStore(t, dir)
	release := s.HoldCompactions()
	writeNumbered(t, s, 1)
	tick := time.Tick(compactionCheckInterval)
	for s.tables.settled.Load() != s.tables.flushes.Load() {
		<-tick
		s.noticeFiles()
	}
	copyFiles(t, dir, killed)
	release()
	again := mustOpenStore(t, killed)
	if unknown := again.recorder.unknown; len(unknown) > 0 {
		t.Errorf("%v have no fingerprints", unknown)
	}
	if err := errors.Join(s.Close(), again.Close()); err != nil {
		t.Error(err)
	}
}

// Badger's mapping shows a file that is overwritten in place.
func TestTableOverwrittenWhileOpen(t *testing.T) {
	sound := numberedStore(t)
	names := tableNames(t, sound)
	for i, name := range names {
		dir := t.TempDir()
		copyFiles(t, sound, dir)
		s := mustOpenStore(t, dir)
		other := readFile(t, filepath.Join(dir, names[(i+1)%len(names)]))
		writeFile(t, filepath.Join(dir, name), other)
		wantBlamed(t, readNumbered(t, s, i%2 == 0, name), name)
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}
