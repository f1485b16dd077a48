package datadir

import (
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// TestArchived wants a note that anything has happened to, or that another ledger's directory had,
// to say nothing.
func TestArchived(t *testing.T) {
	d := create(t, vfs.NewMem())
	if a, err := d.Archived(); err != nil || a != (Archived{}) {
		t.Fatalf("nothing was noted: %v, %v", a, err)
	}
	note := Archived{After: 3, To: juno.Pos{Index: 4711, Hash: juno.Hash{1, 2, 3}}}
	for range 2 {
		if err := d.SetArchived(note); err != nil {
			t.Fatal(err)
		}
		if a, err := d.Archived(); err != nil || a != note {
			t.Fatalf("got %v, %v, want %v", a, err, note)
		}
	}
	path := "/books/" + archivedName
	whole, err := vfs.ReadFile(d.fsys, path, 1<<10)
	if err != nil {
		t.Fatal(err)
	}
	try := func(what string, b []byte) {
		t.Helper()
		if err := vfs.WriteFile(d.fsys, path, b); err != nil {
			t.Fatal(err)
		}
		if a, err := d.Archived(); err == nil || a != (Archived{}) {
			t.Errorf("%s: %v, %v", what, a, err)
		}
	}
	for bit := range 8 * len(whole) {
		b := append([]byte(nil), whole...)
		b[bit/8] ^= 1 << (bit % 8)
		try("a bit was changed", b)
	}
	for n := range whole {
		try("its end is missing", whole[:n])
	}
	try("it goes on", append(whole[:len(whole):len(whole)], 0))
	other := *d
	genesis := *d.Genesis
	genesis.Created++
	other.Genesis = &genesis
	try("it is of another ledger", other.formatArchived(note))
	if err := d.SetArchived(note); err != nil {
		t.Fatal(err)
	}
	if a, err := d.Archived(); err != nil || a != note {
		t.Errorf("a damaged file was not written again: %v, %v", a, err)
	}
}

// A node and juno archive both write the record, and share no lock.
func TestArchivedHasSeveralWriters(t *testing.T) {
	d := create(t, vfs.NewMem())
	before, _ := d.fsys.List(d.Path)
	var group sync.WaitGroup
	for writer := range juno.Index(4) {
		group.Go(func() {
			for i := range juno.Index(2000) {
				err := d.SetArchived(Archived{After: writer, To: juno.Pos{Index: 10 + i}})
				if err == nil {
					_, err = d.Archived()
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	group.Wait()
	if after, _ := d.fsys.List(d.Path); len(after) != len(before)+1 {
		t.Errorf("the directory had %v, and has %v", before, after)
	}
}
