package metamorphic

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/copymark"
	"juno/internal/sys/launch"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
)

// event happens to a node between commands, and changes no result.
type event struct {
	name   string
	weight int
	// subcommands are the subcommands that it runs.
	subcommands string
	// embedded and cluster are the event in each topology.
	embedded, cluster func(*world, *instance)
}

// The names of the events that some configurations cannot have.
const (
	heldRestore  = "restore with held deadlines"
	pointRestore = "restore to a point"
)

var events = []event{
	{"restart; in a cluster the leader resigns", 2, "node", restart, restartAndResign},
	{"loss of state/", 2, "", loseState, loseState},
	{"scrub", 2, "scrub", scrub, scrub},
	{"rotation of a key", 1, "key", rotateKey, rotateKey},
	{"reading a stopped node", 4, "", readStopped, readStopped},
	{"copy and restore", 6, "backup snapshot archive restore", restoreCopy, checkCopy},
	{heldRestore, 2, "restore resume", restoreHeld, checkCopy},
	{pointRestore, 5, "restore recover", restoreToPoint, restoreToPoint},
	{"many entries; in a cluster a node is away", 4, "", fillLog, stayAway},
	{"snapshot; in a cluster freeze and resume", 1, "freeze resume", takeSnapshot, freeze},
	{"promotion; in a cluster a node is replaced", 1, "node promote", promote, replace},
}

// happen lets an event happen to a random node, and requires that nothing has changed.
func (w *world) happen(e *event) {
	// Otherwise a process that ends overdue entries would do so only on a slow machine.
	w.awaitRealDeadline()
	n := oneOf(w.rand, w.nodes...)
	same := w.remember(n)
	if w.isCluster() {
		e.cluster(w, n)
	} else {
		e.embedded(w, n)
	}
	w.checkModel()
	same("the node after the event", n)
	w.checkUndamaged()
	w.updateAuditCopy(n, same)
}

func (w *world) checkUndamaged() {
	for _, n := range w.nodes {
		if s := must(n.Report(w.ctx)).Storage; s.Damage != "" || s.Found > 0 && !n.lostState {
			noDamage.failf("%s reports %+v", n.path, s)
		}
	}
}

func restart(w *world, n *instance) { w.whileStopped(n, func() {}) }

// promote makes the node a new writer, which all later copies and rounds must know. A node
// without an archive only restarts.
func promote(w *world, n *instance) {
	w.passTime()
	w.archiveAll()
	w.whileStopped(n, func() {
		if n.retention == "archived" {
			check(copymark.Set(vfs.OS{}, n.path)) // a primary's promotion would change nothing
			w.juno("promote", n.path, "--accept-loss")
		}
	})
}

func loseState(w *world, n *instance) {
	w.whileStopped(n, func() {
		check(os.RemoveAll(filepath.Join(n.path, "state")))
		// The operator gives up the history that only this state had.
		check(statecopy.SetNeeded(vfs.OS{}, n.path, false))
	})
	n.lostState = true
}

func scrub(w *world, _ *instance) {
	args := []string{"scrub", w.target()}
	if w.isCluster() {
		args = append(args, "--as", operator)
	}
	if failed := catch(func() { w.administer(args...) }); failed != nil {
		noDamage.failf("%s", failed.detail)
	}
}

// takeSnapshot lets imminent deadlines pass first, like every event in which another process
// writes, because that process has the real clock.
func takeSnapshot(w *world, n *instance) {
	w.passTime()
	w.administer("snapshot", "create", n.path)
}

func rotateKey(w *world, _ *instance) {
	w.passTime()
	w.lost = nil // the key would have to be rotated again
	check(w.disconnect())
	w.administer("key", "rotate", w.target(), "--as", oneOf(w.rand, clients...))
}

// noEffect is a command that always applies for the operator.
const noEffect = "ObserveAccount fees"

// fillLog appends commands without an effect, until every node that may drop entries has dropped
// the newest entry of now. It gives up after some rounds, because a node keeps its entries for a
// while after a peer has fetched its state.
func fillLog(w *world, _ *instance) {
	const roundsMax = 8
	head, filler := w.catchUp(), slices.Repeat([]string{noEffect}, checkpointEvery)
	retains := func(n *instance) bool { return n.retention != "all" && n.Dropped() <= head }
	for round := range roundsMax {
		check(w.submit(operator, filler, juno.Batch))
		w.certify()
		if round%3 == 2 {
			w.archiveAll()
		}
		if !slices.ContainsFunc(w.running(), retains) {
			return
		}
	}
}

// archiveAll runs the archivers. Nodes with a longer log come first, because only they may be able
// to continue the archive.
func (w *world) archiveAll() {
	w.certify()
	byStart := func(a, b *instance) int { return cmp.Compare(a.Dropped(), b.Dropped()) }
	for _, n := range slices.SortedFunc(slices.Values(w.running()), byStart) {
		if n.retention == "archived" {
			w.juno("archive", n.path, "--to", w.archivePath())
		}
	}
}

// certify waits until the log of every node proves all acknowledged entries, and compares their
// states.
func (w *world) certify() {
	w.catchUp() // which reports a node that has failed
	must(testcluster.Settle(w.ctx, w.running(), testcluster.ProgressOf))
}

// stayAway stops a node while the others go on, and may drop the entries that it lacks.
func stayAway(w *world, n *instance) {
	w.certify()
	dropped, last := n.Dropped(), n.Head().Index
	w.whileStopped(n, func() {
		fillLog(w, n)
		for _, peer := range w.running() {
			if peer.Dropped() > last { // its send queue and its cache may still have the entries
				restart(w, peer)
			}
		}
	})
	w.catchUp()
	if n.retention == "archived" {
		w.archiveAll()
	}
	if n.retention != "all" || n.Dropped() == dropped {
		return
	}
	retained := must(fs.Glob(os.DirFS(n.path), fmt.Sprint("history/", dropped+1, "-*")))
	if len(retained) == 0 {
		sameResults.failf("%s has log_kept = all, and has deleted entries %d to %d", n.path,
			dropped+1, last)
	}
	w.juno("verify", filepath.Join(n.path, retained[0]), "--unpinned")
	if slices.ContainsFunc(w.nodes, func(peer *instance) bool { return peer.Dropped() < last }) {
		sameResults.failf("%s has a gap after entry %d, which a peer could fill", n.path, last)
	}
}

func freeze(w *world, n *instance) {
	reason := fmt.Sprint("a drill after entry ", w.catchUp())
	if w.rand.IntN(2) == 0 {
		w.juno("freeze", w.home, "--reason", reason)
		restart(w, n)
	} else {
		w.whileStopped(n, func() { w.juno("freeze", w.home, "--reason", reason) })
	}
	w.awaitHalted(true)
	w.resume()
	w.wantHaltLogged(reason)
}

// replace gives a voter a new key and an empty directory.
func replace(w *world, n *instance) {
	id := n.NodeID()
	w.whileStopped(n, func() {
		check(os.RemoveAll(n.path))
		w.juno("node", "recover", w.home, n.path, fmt.Sprint(uint32(id)))
		if w.engine != nil {
			check(w.engine.Join(n.path, n.spare))
		}
		w.configure(n)
	})
}

// sendAndKill sends commands while a real process runs one node, and then kills that process.
func (w *world) sendAndKill(st step, verdicts []bool) {
	w.schema() // which needs the node
	n, f := oneOf(w.rand, w.nodes...), w.front
	cmd := exec.Command(w.program, "server", n.path, "--listen", n.address)
	if w.engine != nil {
		cmd = w.engine.Command(n.path, n.address)
	} else if !w.isCluster() {
		cmd = exec.Command(w.program, "gateway", n.path, "--listen", "127.0.0.1:0")
		f = &programFront
	}
	w.whileStopped(n, func() {
		p := must(launch.Start(cmd, ""))
		defer p.Kill()
		check(p.Ready())
		w.send(f, st, verdicts)
	})
	w.checkUndamaged()
}
