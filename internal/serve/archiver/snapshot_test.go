package archiver

import (
	"context"
	"io/fs"
	"slices"
	"testing"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/directory/interim"
	"juno/internal/test/testenv"
)

// undeletable is a store whose credentials may not delete.
type undeletable struct{ objects.Store }

func (undeletable) Remove(context.Context, string) error { return fs.ErrPermission }

// grow adds n entries, runs a round, and returns the indexes of the archive's snapshots.
func (s *site) grow(n int) (all []juno.Index) {
	client, err := s.ledger.Client("bank")
	s.must(err)
	texts := slices.Repeat([]string{"transfer(a->b, 1%1)"}, n)
	_, err = client.SubmitEach(s.Context(), texts, juno.Batch, nil)
	s.must(err)
	s.snapshots.notBefore = time.Time{}
	s.must(s.RoundWithSnapshot(s.Context()))
	s.snapshots.job.Wait()
	files, err := archivefile.Snapshots(s.Context(), s.store, s.o.ID)
	s.must(err)
	for _, f := range files {
		all = append(all, f.Pos.Index)
	}
	return all
}

func TestAnArchiveHasOneRecentSnapshot(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, "")
	defer s.Stop()
	if got := s.grow(100); got != nil {
		t.Errorf("a short archive has the snapshots %d", got)
	}
	for range 2 {
		// A failover has abandoned the entry of this snapshot.
		abandoned := archivefile.Snapshot{Ledger: s.o.ID, Pos: juno.Pos{Index: s.shown}}
		s.must(archivefile.Put(s.Context(), s.store, abandoned.Name(), nil))
		got := s.grow(interim.EntriesMin)
		if want := []juno.Index{s.shown}; !slices.Equal(got, want) {
			t.Errorf("the archive has the snapshots %d, want %d", got, want)
		}
		if later := s.grow(100); !slices.Equal(later, got) {
			t.Errorf("a few entries later it has %d, want %d", later, got)
		}
	}
}

func TestSnapshotsThatCannotBeDeletedGetRarer(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, "")
	defer s.Stop()
	s.store = undeletable{s.store}
	var all []juno.Index
	for range 6 {
		all = s.grow(interim.EntriesMin)
	}
	if len(all) != 3 || all[2] < 2*all[1] {
		t.Errorf("the archive has the snapshots %d", all)
	}
}
