package embedded

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/vfs"
)

// backgroundFailures has a way to break each goroutine of "Background work and its failures" in
// docs/ARCHITECTURE.md, apart from those that have their own tests:
//
//   - the projector: TestBackgroundFailureOfTheStateStopsTheNode;
//   - the writer of sync points: TestFailedSyncPointStopsTheNode;
//   - the builder of column blocks: TestBlocksLeaveTheStoreItsSpace in package db;
//   - the rounds with the witnesses: TestWitnessRoundIsReported.
var backgroundFailures = map[string]struct {
	cause func(*failingNode)
	// stops is true if the node must stop. Otherwise it must go on.
	stops bool
	// says is a part of the error, the warning or the report that tells the operator.
	says string
}{
	"log writer": {stops: true, says: vfs.ErrInjected.Error(), cause: func(n *failingNode) {
		n.failWrites(n.dir.LogPath())
		n.submit(1, 1, juno.Single)
	}},
	"watcher of the log": {stops: true, says: "log", cause: func(n *failingNode) {
		n.check(os.Rename(n.dir.LogPath(), n.dir.LogPath()+".moved"))
	}},
	"writer of snapshots": {says: "automatic snapshot", cause: func(n *failingNode) {
		n.check(os.RemoveAll(n.dir.SnapshotsPath()))
		n.check(os.WriteFile(n.dir.SnapshotsPath(), []byte("a file instead of a folder"), 0o600))
		n.submit(1, checkpointEvery, juno.Single)
	}},
	"comparison of states": {says: "record the quarantine", cause: func(n *failingNode) {
		n.failWrites(filepath.Join(n.dir.Path, "state.rejected"))
		n.alter(watchedNode)
	}},
	"scrubber": {says: "damaged", cause: func(n *failingNode) {
		_, err := n.ledger().Snapshot(n.t.Context(), nil)
		n.check(err)
		spoilFiles(n.t, filepath.Join(n.dir.SnapshotsPath(), "*.state"), "flip")
		n.ledger().scrubber.Request()
	}},
	"comparison with the archive": {says: "vault", cause: func(n *failingNode) {
		n.archive = filepath.Join(n.t.TempDir(), "vault")
		n.check(os.WriteFile(n.archive, []byte("a file instead of a folder"), 0o600))
		n.Stop(watchedNode)
		n.Start(watchedNode)
	}},
}

const watchedNode juno.NodeID = 3

const checkpointEvery = 20

// No client talks to the watched node, so only the node itself can notice that a part has failed.
func TestBackgroundFailuresAreNoticed(t *testing.T) {
	testenv.Slow(t)
	for name, failure := range backgroundFailures {
		testcluster.Subtest(t, name, func(t *testing.T) {
			n := newFailingNode(t)
			if told := n.told(); strings.Contains(told, failure.says) {
				t.Fatalf("before the failure, the node says %q", told)
			}
			failure.cause(n)
			testcluster.Await(t, "the node to say "+failure.says, func() bool {
				return strings.Contains(n.told(), failure.says)
			})
			if !failure.stops {
				n.disk.Before(nil)
				n.submit(watchedNode-1, 1, juno.Single)
				n.Settle()
				return
			}
			_ = n.awaitFailure() // The wait above has checked its text.
		})
	}
}

// This test needs real time, because a store that has lost its path leaves its goroutines running.
func TestFailedSyncPointStopsTheNode(t *testing.T) {
	testenv.Slow(t)
	n := newFailingNode(t)
	n.check(os.Rename(n.dir.StatePath(), n.dir.StatePath()+".moved"))
	n.submit(1, checkpointEvery, juno.Single)
	if err := n.awaitFailure(); !errors.Is(err, db.ErrFailed) {
		t.Errorf("the node has stopped with %v", err)
	}
}

// failingNode is a cluster in which the files of one node can fail.
type failingNode struct {
	*town
	dir     *datadir.Directory
	disk    *vfs.Fault
	archive string // the node's setting, or empty

	mu       sync.Mutex
	warnings []string
}

func newFailingNode(t *testing.T) *failingNode {
	n := &failingNode{
		town: newTown(t, 4, datadir.Options{CheckpointEvery: checkpointEvery}),
		disk: vfs.NewFault(vfs.OS{}),
	}
	n.tune = func(_ juno.NodeID, o *Options) {
		o.FS, o.Warn = n.disk, n.warn
		o.Lookup = func(name string) (string, bool) {
			return n.archive, name == "JUNO_ARCHIVE" && n.archive != ""
		}
	}
	n.Stop(watchedNode)
	n.Start(watchedNode)
	n.dir = n.ledger().dir
	n.submit(1, 3, juno.Single)
	n.Settle()
	return n
}

func (n *failingNode) ledger() *Ledger { return n.Nodes[watchedNode-1] }

// awaitFailure waits as the owner of a ledger does, closes the ledger, and returns its failure.
func (n *failingNode) awaitFailure() error {
	l := n.ledger()
	select {
	case <-l.Failed():
	case <-n.context().Done():
		n.t.Fatal("the owner of the ledger does not learn of the failure")
	}
	n.Nodes[watchedNode-1] = nil
	return l.Close()
}

func (n *failingNode) check(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

func (n *failingNode) warn(text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.warnings = append(n.warnings, text)
}

// told returns what the node has told its operator: its warnings, its failure, and its problems.
func (n *failingNode) told() string {
	var problems string
	if r, err := n.ledger().Report(n.t.Context()); err == nil {
		problems = r.Storage.Damage + r.History.ArchiveProblem
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return fmt.Sprint(n.warnings, n.ledger().Err(), problems)
}

func (n *failingNode) failWrites(pathPrefix string) {
	n.disk.Before(func(op vfs.Op) error {
		if strings.HasPrefix(op.Name, pathPrefix) {
			return vfs.ErrInjected
		}
		return nil
	})
}
