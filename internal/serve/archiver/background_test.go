package archiver

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"sync/atomic"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// busyStore is a folder whose lock another process holds during the next few attempts to write.
type busyStore struct {
	objects.Store
	refusals atomic.Int32
}

func (s *busyStore) CreateNew(ctx context.Context, name string) (objects.Writer, error) {
	if s.refusals.Add(-1) >= 0 {
		return nil, vfs.ErrLocked
	}
	return s.Store.CreateNew(ctx, name)
}

// TestWriteAfterTheFinalRoundIsArchived commits an entry between the final round and the close, as
// a client of a node's own port can. Another node is then writing to the archive. Only a cluster's
// node has such a round, so the single node of this test has no tail.
func TestWriteAfterTheFinalRoundIsArchived(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path, vault := filepath.Join(t.TempDir(), "books"), filepath.Join(t.TempDir(), "vault")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}, Open: true})
	must(err)
	folder, err := objects.Open(vault, vfs.OS{})
	must(err)
	busy, o := &busyStore{Store: folder}, backend.Options{Err: io.Discard}
	ledger, err := backend.OpenLedger(o, path)
	must(err)
	client, err := ledger.Client("bank")
	must(err)

	var acknowledged juno.Index
	closeLedger := func() error {
		outcomes, err := client.SubmitEach(t.Context(), []string{"CreateAccount a"},
			juno.Single, nil)
		if err == nil {
			acknowledged, err = outcomes[0].Index, outcomes[0].Err
		}
		busy.refusals.Store(3)
		return errors.Join(err, ledger.Close())
	}
	a, err := New(ledger, Options{
		Address: vault, Store: busy, Repeats: true, inService: true,
		Output: Output{io.Discard, io.Discard, func(string) {}, func(string) {}},
	})
	must(err)
	must(a.finish(closeLedger, o))

	store, err := archivefile.Open(vault)
	must(err)
	listing, err := archivefile.List(t.Context(), store, ledger.Directory().Genesis.ID(), 0)
	must(err)
	if got, want := listing.Last(), acknowledged; got != want || want == 0 {
		t.Errorf("the archive ends with entry %d, want %d", got, want)
	}
}
