package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/sys/launch"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// TestRestoreUnderARunningLedger puts a backup in the place of an open ledger. That one must stop
// by itself, and leave the backup as it is.
func TestRestoreUnderARunningLedger(t *testing.T) {
	t.Parallel()
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	backup := filepath.Join(t.TempDir(), "monday")
	if _, _, err := datadir.Backup(path, backup, datadir.BackupOptions{}); err != nil {
		t.Fatal(err)
	}
	resumeCopy(t, backup) // now it has a state, too
	must(t, l, "operator", "CreateAccount b")
	if err := l.node.Flush(context.Background()); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.RemoveAll(path), os.Rename(backup, path)); err != nil {
		t.Fatal(err)
	}
	before := treeOf(t, path)
	select {
	case <-l.Failed():
	case <-time.After(launch.Timeout):
		t.Error("an idle ledger does not notice")
	}
	if err := l.Close(); err == nil {
		t.Error("Close reports no failure")
	}
	if after := treeOf(t, path); after != before {
		t.Errorf("the backup was changed: got\n%s\nwant\n%s", after, before)
	}
	got := query(t, open(t, path), "SELECT count(*) FROM accounts WHERE name = 'b'")
	if got != "0\n" {
		t.Errorf("got %s accounts that the backup does not have", got)
	}
}

func TestNothingIsAcknowledgedWithoutLog(t *testing.T) {
	l := open(t, newLedger(t, true))
	c, err := l.Client("operator")
	if err = errors.Join(err, os.RemoveAll(l.dir.LogPath())); err != nil {
		t.Fatal(err)
	}
	outcomes, err := c.SubmitEach(context.Background(), []string{"CreateAccount a"},
		juno.Single, nil)
	if err == nil {
		err = outcomes[0].Err
	}
	if !errors.Is(err, wal.ErrFailed) {
		t.Errorf("got %v, want that the log has failed", err)
	}
}

// TestNamesAreDurableBeforeUse: a process that failed or was killed may have left names that were
// never synced, such as that of a replaced log. The next one syncs them before it builds on them.
func TestNamesAreDurableBeforeUse(t *testing.T) {
	path := newLedger(t, true)
	if err := os.Mkdir(filepath.Join(path, "log.old"), 0o700); err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	var synced []string
	fault := vfs.NewFault(vfs.OS{})
	fault.Before(func(op vfs.Op) error {
		mu.Lock()
		defer mu.Unlock()
		switch {
		case op.Kind == vfs.OpSyncDir:
			synced = append(synced, op.Name)
		case !slices.Contains(synced, path):
			t.Errorf("%s %s before the directory was synced", op.Kind, op.Name)
		}
		return nil
	})
	l, err := Open(path, Options{FS: fault})
	if err == nil {
		err = l.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
}
