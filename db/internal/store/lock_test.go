package store

import (
	"errors"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// Earlier releases leave the lock to badger. They and an open store exclude each other.
func TestLockExcludesBadger(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, SmallMemTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	guarded := s.options().WithBypassLockGuard(false).WithLogger(nil)
	if _, err := badger.OpenManaged(guarded); err == nil {
		t.Fatal("badger opened a store that is open")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	earlier, err := badger.OpenManaged(guarded)
	if err != nil {
		t.Fatal(err)
	}
	defer earlier.Close()
	if _, err := Open(dir, SmallMemTableBytes, nil, nil); !errors.Is(err, ErrLocked) {
		t.Errorf("opened beside badger: %v, want ErrLocked", err)
	}
}
