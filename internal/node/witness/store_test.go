package witness

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"juno/internal/sys/vfs"
	"juno/verify"
)

func logKeyNamed(t *testing.T, name string) *verify.NoteKey {
	t.Helper()
	public := keyOf("node").Public()
	key, err := verify.NewNoteKey(name, verify.NoteByLog, public)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func newWitnessDisk(t *testing.T) *vfs.Mem {
	t.Helper()
	disk := vfs.NewMem()
	if _, err := Create(disk, "w", "w.example", verify.NoteByWitness, seedOf("w")); err != nil {
		t.Fatal(err)
	}
	return disk
}

// The list of logs is full by its number of keys if their names are short, and by its size if they
// are as long as a ledger's.
func TestAddLogToFullList(t *testing.T) {
	for _, nameBytes := range []int{1, 69} {
		key := func(letter string) *verify.NoteKey {
			return logKeyNamed(t, strings.Repeat(letter, nameBytes))
		}
		disk, line := newWitnessDisk(t), fmt.Sprintln(key("a"))
		full := min(originsMax, fileMax/len(line))
		if err := vfs.WriteFile(disk, "w/logs", []byte(strings.Repeat(line, full-1))); err != nil {
			t.Fatal(err)
		}
		for _, step := range []string{"the last key", "the last key again"} {
			if err := AddLog(disk, "w", key("b")); err != nil {
				t.Errorf("names of %d bytes, %s: %v", nameBytes, step, err)
			}
		}
		if err := AddLog(disk, "w", key("c")); err == nil {
			t.Errorf("names of %d bytes: a key too many was added", nameBytes)
		}
		if all, err := ReadLogs(disk, "w"); err != nil || len(all) != full {
			t.Errorf("names of %d bytes: %d keys, %v; want %d", nameBytes, len(all), err, full)
		}
	}
}

// pausedRename is a file system whose Rename waits until resume is closed.
type pausedRename struct {
	vfs.FS
	resume chan struct{}
}

func (p pausedRename) Rename(from, to string) error {
	<-p.resume
	return p.FS.Rename(from, to)
}

func TestConcurrentAddLogKeepsBothKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk, errs := newWitnessDisk(t), make(chan error, 2)
		paused := pausedRename{disk, make(chan struct{})}
		first, second := logKeyNamed(t, "first"), logKeyNamed(t, "second")
		go func() { errs <- AddLog(paused, "w", first) }()
		synctest.Wait()
		go func() { errs <- AddLog(disk, "w", second) }()
		synctest.Wait()
		close(paused.resume)
		for range 2 {
			if err := <-errs; err != nil {
				t.Error(err)
			}
		}
		if all, err := ReadLogs(disk, "w"); err != nil || len(all) != 2 {
			t.Errorf("the witness knows %v, %v; want both keys", all, err)
		}
	})
}
