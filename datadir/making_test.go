package datadir

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// clusters are the ways to lay out the directories of a cluster.
var clusters = map[string]struct {
	home   string
	places []Place
}{
	"one directory": {"", []Place{{Path: "/books"}}},
	"nodes inside of the home": {"/books", []Place{
		{Path: "/books/node1", Address: "a:1"}, {Path: "/books/node2", Address: "b:1"},
	}},
	"each on its own": {"/home", []Place{
		{Path: "/node1", Address: "a:1"}, {Path: "/node2", Address: "b:1"},
	}},
}

// The making of a cluster is interrupted at every step, by a kill or a power failure: the same call
// makes it again, and then every directory is of one ledger.
func TestInterruptedCreateConverges(t *testing.T) {
	testenv.Slow(t)
	for name, c := range clusters {
		stride := 2*len(c.places) - 1 // a cluster has the same steps for each node
		for n := 1; ; n += stride {
			mem := vfs.NewMem()
			disk := vfs.NewFault(mem)
			stopped := errors.New("stopped")
			disk.Before(func(op vfs.Op) error {
				if op.N >= n {
					return stopped // from here on nothing happens any more
				}
				return nil
			})
			o := testOptions()
			o.Home = c.home
			_, err := createOn(disk, c.places, o)
			if err == nil {
				if n < 20 {
					t.Fatalf("%s: made in %d operations", name, n-1)
				}
				break
			}
			left := mem.Clone()
			if n/stride%2 == 0 {
				left = mem.CrashClone(uint64(n))
			}
			at := fmt.Sprintf("%s, stopped at operation %d", name, n)
			checkCluster(t, left, c.home, c.places, at)
		}
	}
}

// checkCluster makes a cluster again, and wants all of its directories to be complete.
func checkCluster(t *testing.T, fsys vfs.FS, home string, places []Place, at string) {
	t.Helper()
	o := testOptions()
	o.Home = home
	all, err := createOn(fsys, places, o)
	if errors.Is(err, ErrExists) { // it was stopped right after the last step
		all, err = nil, nil
		for _, p := range places {
			d, errOpen := openOn(fsys, p.Path)
			all, err = append(all, d), errors.Join(err, errOpen)
		}
	}
	if err != nil {
		t.Fatalf("%s: %v", at, err)
	}
	for i, d := range all {
		d, err := openOn(fsys, d.Path)
		if err != nil || d.Genesis.ID() != all[0].Genesis.ID() {
			t.Fatalf("%s: node%d: %v, or of another ledger", at, i+1, err)
		}
		key, err := d.NodePublic()
		if err != nil || key != d.Genesis.Config.Voters[i].Public {
			t.Errorf("%s: key of node%d: %v, or another one than in the genesis", at, i+1, err)
		}
		if id, err := d.NodeID(); err != nil || int(id) != i+1 {
			t.Errorf("%s: node%d is %s, %v", at, i+1, id, err)
		}
	}
	if home == "" {
		home = places[0].Path
	}
	d, err := openOn(fsys, home)
	if err != nil {
		t.Fatalf("%s: %v", at, err)
	}
	if _, err := d.AdminKey("admin"); err != nil {
		t.Errorf("%s: %v", at, err)
	}
	if _, err := createOn(fsys, places, o); !errors.Is(err, ErrExists) {
		t.Errorf("%s: made over a ledger: got %v, want %v", at, err, ErrExists)
	}
}

// Many make a ledger in one directory at the same time: one of them does, and it is theirs.
func TestOneMakesTheDirectory(t *testing.T) {
	for range 20 {
		path := filepath.Join(t.TempDir(), "books")
		var (
			group sync.WaitGroup
			mu    sync.Mutex
			made  []*Directory
		)
		for range 6 {
			group.Go(func() {
				d, err := Create(path, Options{Clients: []string{"bank"}})
				if err != nil && !errors.Is(err, ErrExists) && !errors.Is(err, ErrLocked) {
					t.Error(err)
				}
				if err == nil {
					mu.Lock()
					made = append(made, d)
					mu.Unlock()
				}
			})
		}
		group.Wait()
		if len(made) != 1 {
			t.Fatalf("%d of them say that they made it", len(made))
		}
		d, err := Open(path)
		if err != nil || d.Genesis.ID() != made[0].Genesis.ID() {
			t.Fatalf("%v, or of another ledger than the one that was made", err)
		}
		key, err := d.ClientKey("bank")
		if err != nil || key.Public() != d.Genesis.Clients[0].Public {
			t.Errorf("%v, or the key of another ledger", err)
		}
	}
}

// What a person keeps in a directory is never cleared away, however it is asked for.
func TestOnlyOursIsCleared(t *testing.T) {
	mem := vfs.NewMem()
	genesis := create(t, mem).Genesis
	for _, name := range []string{"keys", "notes.txt", "genesis.tmp"} {
		path := "/of-" + name
		if err := vfs.MkdirAllSync(mem, path); err != nil {
			t.Fatal(err)
		}
		if err := vfs.WriteFile(mem, filepath.Join(path, name), []byte("mine")); err != nil {
			t.Fatal(err)
		}
		_, errCreate := createOn(mem, []Place{{Path: path}}, testOptions())
		_, errBegin := beginOn(mem, path, genesis)
		_, errPrepare := prepareOn(mem, path, genesis, 2)
		for _, err := range []error{errCreate, errBegin, errPrepare} {
			if !errors.Is(err, ErrExists) {
				t.Errorf("%s: got %v, want %v", name, err, ErrExists)
			}
		}
		b, err := vfs.ReadFile(mem, filepath.Join(path, name), 100)
		if err != nil || string(b) != "mine" {
			t.Errorf("%s: %q, %v", name, b, err)
		}
	}
	if err := vfs.MkdirAllSync(mem, "/empty"); err != nil {
		t.Fatal(err)
	}
	for path, stays := range map[string]bool{"/empty": true, "/absent": false} {
		d, err := beginOn(mem, path, genesis)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := openOn(mem, path); !errors.Is(err, ErrNoLedger) {
			t.Errorf("%s counts before it is finished: %v", path, err)
		}
		if err := d.Abandon(); err != nil {
			t.Fatal(err)
		}
		names, err := mem.List(path)
		if (err == nil) != stays || len(names) > 0 {
			t.Errorf("%s: left %q, %v", path, names, err)
		}
	}
}

// Two calls draw the next key of a node: it is one key, or one of them fails.
func TestOneKeyIsDrawn(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	if _, err := Create(path, Options{}); err != nil {
		t.Fatal(err)
	}
	var (
		group sync.WaitGroup
		mu    sync.Mutex
		drawn []juno.PublicKey
	)
	for range 8 {
		group.Go(func() {
			d, err := Open(path)
			if err != nil {
				t.Error(err)
				return
			}
			key, err := d.DrawNodeKey()
			if errors.Is(err, ErrLocked) {
				return
			}
			if err != nil {
				t.Error(err)
			}
			mu.Lock()
			drawn = append(drawn, key)
			mu.Unlock()
		})
	}
	group.Wait()
	if len(drawn) == 0 || len(slices.Compact(drawn)) != 1 {
		t.Errorf("drawn: %v, want one key", drawn)
	}
}

func TestTheKeyIdentifiesANodeWithADamagedFile(t *testing.T) {
	mem := vfs.NewMem()
	all, err := createOn(mem, clusters["each on its own"].places, testOptions())
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range all {
		want, _ := d.NodeID()
		for _, text := range []string{"", "juno no", "juno node 1\nid !\n", "\xff\x00"} {
			if err := vfs.WriteFile(mem, filepath.Join(d.Path, "node"), []byte(text)); err != nil {
				t.Fatal(err)
			}
			if got, err := d.NodeID(); err != nil || got != want {
				t.Errorf("%q: got %s, %v, want %s", text, got, err, want)
			}
		}
	}
}

// A copy without the file "node" is not taken for the first one.
func TestNobodyGuessesWhichNodeItIs(t *testing.T) {
	mem := vfs.NewMem()
	o := testOptions()
	all, err := createOn(mem, clusters["each on its own"].places, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range all {
		if err := mem.Remove(filepath.Join(d.Path, nodeFileName)); err != nil {
			t.Fatal(err)
		}
		if id, err := d.NodeID(); !errors.Is(err, errNoNodeFile) {
			t.Errorf("%s is taken for %s, %v", d.Path, id, err)
		}
	}
	alone := create(t, mem)
	if err := mem.Remove("/books/node"); err != nil {
		t.Fatal(err)
	}
	if id, err := alone.NodeID(); err != nil || id != 1 {
		t.Errorf("the only node there is: %s, %v", id, err)
	}
}

// TestLostAndFoundIsLeftAlone makes a directory in the root of a new file system.
func TestLostAndFoundIsLeftAlone(t *testing.T) {
	mem := vfs.NewMem()
	source := create(t, mem)
	const found = "/disk/lost+found/#12"
	if err := mem.MkdirAll(found); err != nil {
		t.Fatal(err)
	}
	d, err := beginOn(mem, "/disk", source.Genesis)
	if err == nil {
		err = d.Abandon()
	}
	if err == nil {
		_, _, err = backupOn(mem, source.Path, "/disk", &BackupOptions{})
	}
	if err == nil {
		_, err = mem.Stat(found)
	}
	if err != nil {
		t.Error(err)
	}
}
