package node

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
)

// The state executes entries first, and writes them to its store in the background. If that write
// finds the disk full, no later command need reach the node, because the query before it fails.
func TestBackgroundFailureOfTheStateStopsTheNode(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		path, disk := newLedger(t, true), &shrinkingDisk{}
		l := openOn(t, path, disk)
		must(t, l, "operator", "CreateAccount a")
		<-time.After(time.Minute)
		disk.full.Store(true)
		c, err := l.Client("operator")
		if err != nil {
			t.Fatal(err)
		}
		// The outcome does not matter: the entry is in the log either way.
		_, _ = c.SubmitEach(t.Context(), []string{"CreateAccount b"}, juno.Single, nil)
		testcluster.Await(t, "the failure of the state", func() bool { return l.db().Err() != nil })
		if err := l.Internal().Verdict().Reads; !errors.Is(err, unfit.ErrStopped) {
			t.Errorf("reads are refused with %v", err)
		}
		select {
		case <-l.Failed():
		case <-time.After(time.Minute):
			t.Error("the owner of the ledger does not learn of the failure")
		}
		if err := l.Err(); !errors.Is(err, db.ErrFull) {
			t.Errorf("the ledger has stopped with %v", err)
		}

		disk.full.Store(false)
		_ = l.Close() // It returns the failure.
		<-time.After(time.Minute)
		l = openOn(t, path, vfs.OS{})
		must(t, l, "operator", "AdjustAccount b 1%1")
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
}

// shrinkingDisk reports that it has no free space while full is set. The log can still be written.
type shrinkingDisk struct {
	vfs.OS
	full atomic.Bool
}

// FreeBytes implements vfs.FS.
func (d *shrinkingDisk) FreeBytes(string) (int64, error) {
	if d.full.Load() {
		return 100 << 20, nil
	}
	return 2 << 30, nil // With much more, a store would not ask again at once.
}
