package datadir

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// TestBackup copies a node's directory while its log is open and written to. In the copy is all
// that was there before, and nothing is left where copying fails.
func TestBackup(t *testing.T) {
	fsys := vfs.NewMem()
	d := create(t, fsys)
	log, err := wal.Open(wal.Options{Dir: d.LogPath(), Cluster: d.Genesis.ID(), FS: fsys})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	for i := range juno.Index(3) {
		if err := log.AppendSync(&wal.Batch{Entries: []juno.Entry{{
			Index: i + 1, Time: 1, Type: juno.EntryNoop,
		}}}); err != nil {
			t.Fatal(err)
		}
		to := filepath.Join("/", string(rune('a'+i)))
		copied, last, err := backupOn(fsys, "/books", to, &BackupOptions{})
		if err != nil || last != i+1 {
			t.Fatalf("copied up to %d, %v, want %d", last, err, i+1)
		}
		again, err := openOn(fsys, copied.Path)
		if err != nil {
			t.Fatal(err)
		}
		id, err := again.NodeID()
		if key, errKey := again.NodeKey(); err != nil || errKey != nil || id != 1 ||
			key.Public() != d.Genesis.Config.Voters[0].Public {
			t.Errorf("the copy is %s with another key, %v, %v", id, err, errKey)
		}
	}
	if _, _, err := backupOn(fsys, "/books", "/a", &BackupOptions{}); !errors.Is(err, ErrExists) {
		t.Errorf("copied over a directory: %v", err)
	}
	for n := 1; ; n++ {
		fault := vfs.NewFault(fsys)
		fault.FailAt(n)
		if _, _, err := backupOn(fault, "/books", "/failing", &BackupOptions{}); err == nil {
			break
		}
		if _, err := openOn(fsys, "/failing"); !errors.Is(err, ErrNoLedger) {
			t.Errorf("operation %d fails, and a part of the copy counts: %v", n, err)
		}
	}
}

// TestBackupDuringKeyChanges changes a client's key, and makes a new client, while the log is being
// copied. The copy has the keys from before and those from after: its log may end before either
// change, or after it.
func TestBackupDuringKeyChanges(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	old, err := d.ClientKey("alice")
	if err != nil {
		t.Fatal(err)
	}
	changed := map[string]juno.PublicKey{}
	fault := vfs.NewFault(mem)
	fault.Before(func(op vfs.Op) error {
		if len(changed) > 0 || !strings.HasPrefix(op.Name, "/copy/log/") {
			return nil
		}
		for _, name := range []string{"alice", "new"} {
			key, _, err := d.DrawKey(name, name)
			if err := errors.Join(err, d.AdoptKey(name)); err != nil {
				return err
			}
			changed[name] = key.Public()
		}
		return nil
	})
	c, _, err := backupOn(fault, "/books", "/copy", &BackupOptions{})
	if err != nil {
		t.Fatal(err)
	}
	names, err := c.PendingNames()
	if err != nil || !slices.Equal(names, []string{"alice", "new"}) {
		t.Fatalf("next keys of %q, %v; want alice and new", names, err)
	}
	for name, want := range changed {
		wantKey(t, "the next key of "+name, want, func() (juno.PrivateKey, error) {
			return c.NextKey(name)
		})
	}
	wantKey(t, "the key of alice", old.Public(), func() (juno.PrivateKey, error) {
		return c.ClientKey("alice")
	})
}

// TestCopyKeysTakesNextKeys copies the keys of a directory whose process was killed between the
// change of a key and its end: the next key may be the only valid one.
func TestCopyKeysTakesNextKeys(t *testing.T) {
	mem := vfs.NewMem()
	from := create(t, mem)
	var want []juno.PublicKey
	for _, name := range []string{"alice", "new"} {
		key, _, err := from.DrawKey(name, name)
		if err != nil {
			t.Fatal(err)
		}
		want = append(want, key.Public())
	}
	node, err := from.DrawNodeKey()
	if err != nil {
		t.Fatal(err)
	}
	to, err := beginOn(mem, "/imported", from.Genesis)
	if err != nil {
		t.Fatal(err)
	}
	if withNode, err := to.CopyKeys(from); err != nil || !withNode {
		t.Fatalf("with the node's key: %v, %v", withNode, err)
	}
	for i, name := range []string{"alice", "new"} {
		wantKey(t, "the next key of "+name, want[i], func() (juno.PrivateKey, error) {
			return to.NextKey(name)
		})
	}
	wantKey(t, "the node's next key", node, to.NextNodeKey)
}

// wantKey wants a key to be in a directory.
func wantKey(
	t *testing.T, what string, want juno.PublicKey, read func() (juno.PrivateKey, error),
) {
	t.Helper()
	if key, err := read(); err != nil {
		t.Errorf("%s: %v", what, err)
	} else if key.Public() != want {
		t.Errorf("%s is %s, want %s", what, key.Public(), want)
	}
}
