package metamorphic

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
)

// copyOf makes a copy of a running node in a random way. marked is whether Juno can tell that it is
// a copy.
func (w *world) copyOf(n *instance) (path string, marked bool) {
	path = w.newPath("copy")
	if w.isCluster() {
		w.certify() // the directory of one voter does not show that a later entry is committed
	}
	switch oneOf(w.rand, "backup", "cp", "state", "restore", "restore", "restore") {
	case "backup":
		w.juno("backup", n.path, path)
	case "cp":
		w.whileStopped(n, func() { must(w.execute("cp", "-Rp", n.path, path)) })
		// Only a single node with the setting archive can tell that cp has made the directory.
		return path, !w.isCluster() && n.retention == "archived"
	case "state":
		whole := n.retention == "archived"
		w.shortened = w.shortened || !whole
		w.juno("snapshot", "export", n.path, path+".juno", fmt.Sprint("--whole=", whole),
			fmt.Sprint("--with-snapshot=", whole))
		w.juno(append([]string{"snapshot", "import", path + ".juno", path}, w.keysOf(n)...)...)
	default:
		args := w.restoreCommand(n, path)
		w.juno(args...)
		// The copy has exactly what its source has, unless another source has added to it.
		if source := args[1]; source != n.path && !slices.Contains(args, "--from") {
			w.checkSource(source, path)
		}
	}
	return path, true
}

// checkSource reads a backup, an export or an archive, and wants the output of its restored copy.
func (w *world) checkSource(source, restored string) {
	args := oneOf(w.rand,
		[]string{"log"},
		[]string{"export", "--query", balancesQuery, "-"},
		[]string{"shell", "-c", "SELECT *, caller FROM journal ORDER BY log_index, entry"},
		[]string{"shell", "-c", "SELECT log_index, hash, description FROM log ORDER BY log_index"})
	ledger := must(datadir.Open(restored)).Genesis.ID().String()
	read := func(path string) observation {
		out := w.juno(slices.Concat(args[:1], []string{path, "--ledger", ledger}, args[1:])...)
		return observation{fmt.Sprint(args): strings.Split(string(out), "\n")}
	}
	sameSources.compare("the restored copy", read(restored), source, read(source))
}

// keysOf returns the flags that make a copy of an embedded ledger writable.
func (w *world) keysOf(n *instance) []string {
	if w.isCluster() {
		return nil
	}
	return []string{"--keys", n.path}
}

// restoreCommand makes a random kind of source with all the history that a running node can give,
// and returns the arguments that restore it.
func (w *world) restoreCommand(n *instance, to string) []string {
	source, tiered := w.newPath("source"), n.retention == "archived"
	var flags []string
	kind := oneOf(w.rand, "directory", "backup", "export", "archive")
	switch kind {
	case "directory":
		source = n.path
	case "backup":
		w.juno("backup", n.path, source)
		if _, err := os.Stat(w.archivePath()); err != nil && tiered && !w.isCluster() {
			// A backup cannot tell an archive without a round from one that is not mounted.
			w.certify()
			w.juno("archive", n.path, "--to", w.archivePath())
		}
	case "export":
		whole := tiered || n.Dropped() == 0
		w.juno("snapshot", "export", n.path, source, fmt.Sprint("--whole=", whole),
			fmt.Sprint("--with-snapshot=", whole && oneOf(w.rand, true, true, false)))
		flags = w.keysOf(n)
	case "archive":
		w.certify()
		flags = w.keysOf(n)
		if tiered {
			source = w.archivePath()
		}
		// Only the state has the history that a log without an archive has dropped.
		lacks := n.retention == "certified"
		w.juno("archive", n.path, "--to", source, fmt.Sprint("--accept-loss=", lacks))
		w.archived = true
	}
	if tiered && n.Dropped() > 0 && (kind == "directory" || kind == "backup") {
		flags = []string{"--from", w.archivePath()}
	}
	flags = append(flags, fmt.Sprint("--execute-all=", oneOf(w.rand, true, false, false, false)))
	return append([]string{"restore", source, to}, flags...)
}

// checkedCopy returns a copy that was read, and has the rows of its original. marked is as for
// copyOf.
func (w *world) checkedCopy(n *instance) (path string, marked bool) {
	same := w.remember(n)
	path, marked = w.copyOf(n)
	w.read(path, marked)
	reader := must(node.OpenReader(path, node.Options{}))
	defer reader.Close()
	same("its copy", reader)
	return path, marked
}

func checkCopy(w *world, n *instance) {
	shortened := w.shortened
	w.checkedCopy(n)
	w.shortened = shortened // only the copy may have lost history
}

// restoreCopy continues an embedded ledger in a copy.
func restoreCopy(w *world, n *instance) {
	path, marked := w.checkedCopy(n)
	w.whileStopped(n, func() {
		check(os.RemoveAll(n.path))
		n.path, w.home = path, path
		// An unmarked copy accepts writes, but only its promotion lets it archive them.
		if marked {
			w.wantRefusingCopy(path)
		}
		// The subcommand would pass deadlines by the machine's clock, ahead of the model.
		o := node.Options{Clock: w.now, SegmentBytes: segmentBytes}
		check(must(node.OpenFor(takeover.Promote, path, o)).Close())
	})
}

// wantRefusingCopy requires that a copy refuses a write from the shell and from Go.
func (w *world) wantRefusingCopy(path string) {
	before := w.juno("log", path)
	_, err := w.execute(w.program, "shell", path, "--as", operator, "-c", `Open "refused"`)
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != 1 {
		oneWriter.failf("a write to the copy %s: %v", path, err)
	}
	if _, err := node.Open(path, node.Options{}); !errors.Is(err, juno.ErrReadOnly) {
		oneWriter.failf("a start in the copy %s: %v", path, err)
	}
	if after := w.juno("log", path); !bytes.Equal(before, after) {
		oneWriter.failf("the copy %s has changed its log", path)
	}
}

// restoreHeld continues an embedded ledger in a copy that is restored with held deadlines. An
// imminent deadline has passed by then, and its entry must stay pending until the hold ends.
func restoreHeld(w *world, n *instance) {
	if w.rules < juno.RulesHold {
		restoreCopy(w, n)
		return
	}
	w.archiveAll() // a promotion would leave an archive without files
	path := w.newPath("copy")
	args := append(w.restoreCommand(n, path), "--hold-deadlines")
	w.whileStopped(n, func() {
		w.awaitRealDeadline()
		w.juno(args...)
		check(os.RemoveAll(n.path))
		n.path, w.home, w.lost = path, path, nil
		w.wantRefusingCopy(path)
		w.juno("promote", path, "--accept-loss", "--yes")
		w.paused.Store(0)
	})
	w.checkHeld(n)
	w.administer("resume", w.home)
	w.passTime()
}

// checkHeld requires that a ledger holds its deadlines, and has ended no overdue entry.
func (w *world) checkHeld(n *instance) {
	// Without the hold, overdue entries would end before this command.
	check(w.submit(operator, []string{noEffect}, juno.Single))
	w.checkModel()
	if !must(n.Report(w.ctx)).DeadlinesHeld {
		restores.failf("%s does not hold its deadlines", n.path)
	}
}
