package backend

import (
	"io"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/embedded"
)

// A session that only reads sees a scheduled payment whose time has come, and keeps no lock.
func TestAReadingSessionSettlesWhatIsDue(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	o := datadir.Options{Clients: []string{"ann"}, Open: true, Created: 1}
	_, err := datadir.Create(path, o)
	if err != nil {
		t.Fatal(err)
	}
	l, err := embedded.Open(path, embedded.Options{Clock: func() juno.Millis { return 1000 }})
	if err != nil {
		t.Fatal(err)
	}
	ann, err := l.Client("ann")
	if err != nil {
		t.Fatal(err)
	}
	_, err = ann.Submit(t.Context(), []string{
		`Post ref "r" pending for 5 seconds then capture debit "a" 1 XXX, credit "b" 1 XXX`,
	}, juno.Single, nil)
	if err != nil {
		t.Fatal(err)
	}
	s, err := OpenSession(Options{Err: io.Discard}, path, "")
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	want := func(transfers int64, head juno.Index) {
		t.Helper()
		rows, err := s.Query(t.Context(), juno.Query{Text: "SELECT count(*) FROM transfers"})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		if row, ok := rows.Next(); !ok || row[0].Integer != transfers || s.Head().Index != head {
			t.Errorf("%v at entry %d, want %d at %d", row, s.Head().Index, transfers, head)
		}
	}
	want(0, 2) // the process that has the lock decides what is due
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	want(1, 3)
	want(1, 3)
	lock, err := l.Directory().Lock()
	if err != nil {
		t.Fatal(err)
	}
	if err := lock.Close(); err != nil {
		t.Fatal(err)
	}
}
