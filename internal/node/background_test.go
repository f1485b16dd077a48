package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/wal"
)

// backgroundFailures has a way to break each goroutine of "Background work and its failures" in
// docs/internals/ARCHITECTURE.md, apart from those that have their own tests:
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
	// realTime is true if the failed store leaves goroutines running, which virtual time forbids.
	realTime bool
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
		n.spoilArchive()
	}},
	"rebuild of the history": {says: "history cannot be rebuilt", cause: func(n *failingNode) {
		n.shortenLog()
		n.Stop(watchedNode)
		n.check(errors.Join(os.RemoveAll(n.dir.StatePath()), os.RemoveAll(n.archive)))
		n.Start(watchedNode)
	}},
	"repair of the log by peers": {says: "X2: repair the log", cause: (*failingNode).damageLog},
	"repair from the archive": {says: "nothing after entry 0", cause: func(n *failingNode) {
		n.spoilArchive()
		n.damageLog()
	}},
	"isolation of damage in the log": {
		stops: true, says: wal.ErrFailed.Error(), cause: (*failingNode).damageNewestSegment,
	},
	"merge of references": {
		stops: true, says: "merge references", realTime: true, cause: (*failingNode).failMerge,
	},
	"compaction": {stops: true, says: db.ErrFull.Error(), cause: (*failingNode).failCompaction},
}

const watchedNode juno.NodeID = 3

const checkpointEvery = 20

// No client talks to the watched node, so only the node itself can notice that a part has failed.
func TestBackgroundFailuresAreNoticed(t *testing.T) {
	testenv.Slow(t)
	for name, failure := range backgroundFailures {
		test := func(t *testing.T) {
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
			told := time.Now()
			_ = n.awaitFailure() // The wait above has checked its text.
			// A later write would stop the node too, but an idle node may have none.
			if took := time.Since(told); !failure.realTime && took > 2*pathCheckEvery {
				t.Errorf("the node has run on for %s", took)
			}
		}
		if failure.realTime {
			t.Run(name, test)
		} else {
			testcluster.Subtest(t, name, test)
		}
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
	dir   *datadir.Directory
	disk  *vfs.Fault
	space *shrinkingDisk // under disk
	// archive and logKept are the node's settings, or empty.
	archive, logKept string

	mu       sync.Mutex
	warnings []string
}

func newFailingNode(t *testing.T) *failingNode {
	n := &failingNode{
		town:  newTown(t, 4, datadir.Options{CheckpointEvery: checkpointEvery}),
		space: &shrinkingDisk{},
	}
	n.disk = vfs.NewFault(n.space)
	n.tune = func(_ juno.NodeID, o *Options) {
		o.FS, o.Warn, o.SegmentBytes = n.disk, n.warn, 16<<10
		settings := map[string]string{"JUNO_ARCHIVE": n.archive, "JUNO_LOG_KEPT": n.logKept}
		o.Lookup = func(name string) (string, bool) { return settings[name], settings[name] != "" }
	}
	n.restart()
	n.dir = n.ledger().dir
	n.submit(1, 3, juno.Single)
	n.Settle()
	return n
}

func (n *failingNode) ledger() *Ledger { return n.Nodes[watchedNode-1] }

func (n *failingNode) restart() {
	n.Stop(watchedNode)
	n.Start(watchedNode)
}

// awaitFailure waits as the owner of a ledger does, closes the ledger, and returns its failure.
func (n *failingNode) awaitFailure() error {
	l := n.ledger()
	select {
	case <-l.Failed():
	case <-n.context().Done():
		n.t.Fatal("the owner of the ledger does not learn of the failure")
	}
	n.Nodes[watchedNode-1] = nil
	n.space.full.Store(false) // A store closes only once it has space.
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

// told returns what the node has told its operator: its warnings, failure, problems and alarms.
func (n *failingNode) told() string {
	var problems string
	if r, err := n.ledger().Report(n.t.Context()); err == nil {
		problems = r.Storage.Damage + r.History.ArchiveProblem
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return fmt.Sprint(n.warnings, n.ledger().Err(), problems, n.ledger().Status().Alarms)
}

func (n *failingNode) failWrites(pathPrefix string) {
	n.disk.Before(func(op vfs.Op) error {
		if strings.HasPrefix(op.Name, pathPrefix) {
			return vfs.ErrInjected
		}
		return nil
	})
}

func (n *failingNode) spoilArchive() {
	n.archive = filepath.Join(n.t.TempDir(), "vault")
	n.check(os.WriteFile(n.archive, []byte("a file instead of a folder"), 0o600))
	n.restart()
}

// shortenLog makes the node drop entries that its archive has.
func (n *failingNode) shortenLog() {
	n.archive, n.logKept = filepath.Join(n.t.TempDir(), "vault"), "archived"
	n.restart()
	testcluster.Await(n.t, "the log to shrink", func() bool {
		n.submit(1, 100, juno.Batch)
		n.Settle()
		archiveTo(n.t, n.ledger(), n.archive)
		return n.ledger().Dropped() > 0
	})
}

// damageLog lets the node find a damaged entry in a sealed segment, and fails the writes that would
// repair it.
func (n *failingNode) damageLog() {
	must(n.t, n.Nodes[0], "client1", "CreateAccount "+markName(1))
	n.Settle()
	for marked := len(segmentsOf(n.t, n.dir.Path)); len(segmentsOf(n.t, n.dir.Path)) < marked+2; {
		n.submit(1, 100, juno.Batch)
		n.Settle()
	}
	// Only the files of that segment fail, because the scrub may sync the newest one.
	segment := strings.TrimSuffix(flipMark(n.t, n.dir.Path, 1), ".wal")
	n.failWrites(filepath.Join(n.dir.LogPath(), segment))
	n.scrubLog(watchedNode)
}

// damageNewestSegment lets a reader find damage in the segment that is being written. The log must
// then seal that segment, and fails for good because it cannot. Only the reader gets the error.
func (n *failingNode) damageNewestSegment() {
	must(n.t, n.Nodes[0], "client1", "CreateAccount "+markName(1))
	n.Settle()
	n.failWrites(n.dir.LogPath())
	flipMark(n.t, n.dir.Path, 1)
	if _, err := n.ledger().log.wal().Scrub(0, nil); !errors.Is(err, wal.ErrFailed) {
		n.t.Fatalf("the scrub ends with %v", err)
	}
}

// failMerge writes references until their files are due for a merge. Folders have taken every name
// that the merged file could get, because the state's files do not go through n.disk.
func (n *failingNode) failMerge() {
	const entriesMax = 10 * checkpointEvery
	must(n.t, n.Nodes[0], "client1", `Open "x" floor none`, `Open "y"`)
	for i := range entriesMax {
		if i == 2*checkpointEvery { // By now, the first file has been written.
			n.Settle()
			for last := range entriesMax + checkpointEvery {
				name := fmt.Sprintf("%020d-%020d.ref.tmp", 1, last)
				n.check(os.MkdirAll(filepath.Join(n.dir.StatePath(), name, "taken"), 0o700))
			}
		}
		must(n.t, n.Nodes[0], "client1",
			fmt.Sprintf(`Post ref "r%d" debit "x" 1 XXX, credit "y" 1 XXX`, i))
	}
}

// failCompaction restarts the node until its store is due for a compaction, because each stop adds
// a table. After each start the disk is full for a while, in which the node executes nothing.
func (n *failingNode) failCompaction() {
	testcluster.Await(n.t, "a compaction to fail", func() bool {
		n.space.full.Store(false)
		n.submit(1, 1, juno.Single)
		n.Settle()
		n.restart()
		n.space.full.Store(true)
		<-time.After(5 * time.Second)
		return n.ledger().Err() != nil
	})
}
