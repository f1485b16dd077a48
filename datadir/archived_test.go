package datadir

import (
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
