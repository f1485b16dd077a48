package operator

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"juno"
	"juno/internal/archive/storefault"
	"juno/internal/directory/copymark"
	"juno/internal/node"
)

// replica is a directory that can take over, with the number of payments that it has.
type replica struct {
	path string
	has  int
	last juno.Index // it has no later entry
	// moved says that it has the files of a stopped primary, and so may need no --accept-loss.
	moved bool
}

// clone copies a stopped directory as a snapshot of its volume does, which it cannot recognize.
func (l *life) clone(from string) string {
	to := l.copyFiles(from)
	l.check(os.RemoveAll(filepath.Join(to, copymark.IdentityName)))
	l.check(os.RemoveAll(filepath.Join(to, copymark.StartedName)))
	return to
}

// copyFiles copies a stopped directory as cp does.
func (l *life) copyFiles(from string) string {
	to := l.newPath("clone")
	l.check(os.CopyFS(to, os.DirFS(from)))
	for _, key := range glob(to, "keys/*") {
		l.check(os.Chmod(key, 0o600))
	}
	if slices.Contains(l.served, from) {
		l.served = append(l.served, to)
	}
	return to
}

// replicaIn describes a copy that has the primary's present entries.
func (l *life) replicaIn(path string) replica {
	return replica{path: path, has: len(l.paid), last: l.nodes[0].Head().Index}
}

// saveKeys copies the keys and the settings of a directory, without its log.
func (l *life) saveKeys(from string) string {
	to := l.copyFiles(from)
	for _, path := range glob(to, "*") {
		if !slices.Contains([]string{"keys", "genesis", "node", "juno.conf"}, filepath.Base(path)) {
			l.check(os.RemoveAll(path))
		}
	}
	return to
}

func (l *life) makeCopy() replica {
	n := l.nodes[0]
	c := l.replicaIn(l.newPath("copy"))
	switch oneOf(l.Rand, "backup", "standby", "restore", "archive", "cp") {
	case "backup":
		l.must("backup", n.path, c.path)
	case "standby":
		l.must("restore", n.path, c.path, "--update")
	case "restore": // from another disk, where a relative setting names nothing
		backup := filepath.Join(l.newPath("disk"), "backup")
		l.must("backup", n.path, backup)
		l.must("restore", backup, c.path).lacks("set archive|holds no history")
	case "archive":
		l.archive()
		l.persist("restore", l.vault, c.path, "--keys", l.saveKeys(l.behindCopy(0)))
	case "cp":
		l.whileStopped(n, func() { c.path, c.moved = l.copyFiles(n.path), true })
	}
	l.copies = append(l.copies, c)
	return c
}

// takeCopy returns an old or a new copy, which is no, one or many files behind the archive.
func (l *life) takeCopy() replica {
	if len(l.copies) == 0 || l.maybe() {
		l.makeCopy()
	}
	for range oneOf(l.Rand, 0, 1, 3) {
		l.pay()
		l.archive()
	}
	i := l.IntN(len(l.copies))
	c := l.copies[i]
	l.copies = slices.Delete(l.copies, i, i+1)
	return c
}

// switchTo fails over, and brings the original back.
func (l *life) switchTo(c replica) {
	old := l.nodes[0]
	l.stop(old)
	l.promote(c)
	if l.maybe() {
		l.pay()
	}
	l.archive()
	l.wantFenced(old.path)
	if l.maybe() {
		defer storefault.Set(l.vault, func(_, _ string) error { return syscall.EIO })()
		l.wantFenced(old.path)
		l.must("backup", old.path, l.newPath("night")).says("another copy has taken over")
	}
}

func (l *life) wantFenced(path string) {
	l.Helper()
	ledger, err := node.Open(path, node.Options{})
	if err == nil {
		l.check(ledger.Close())
	}
	if !errors.Is(err, juno.ErrReadOnly) {
		l.Fatalf("%s is not fenced: %v", path, err)
	}
}

func (l *life) failOver() {
	c := l.takeCopy()
	if l.maybe() {
		l.pay()
	}
	l.switchTo(c)
}

// failBack returns to the original after a planned failover.
func (l *life) failBack() {
	c, original := l.takeCopy(), replica{path: l.nodes[0].path}
	l.archive()
	l.switchTo(c)
	l.switchTo(original)
}

// behindCopy returns a backup that lacks the newest files of the archive.
func (l *life) behindCopy(files int) string {
	path := l.newPath("backup")
	l.must("backup", l.nodes[0].path, path)
	for range files {
		l.pay()
		l.archive()
	}
	return path
}

func (l *life) failingTakeover() {
	const callsMax = 24
	backup := l.behindCopy(1 + l.IntN(3))
	l.withTail(func() { l.tryTakeover(backup, 1+l.IntN(callsMax), fault(l.IntN(int(faults)))) })
}

func (l *life) everyFailingTakeover() {
	backup, f := l.behindCopy(2), fault(l.IntN(int(faults)))
	l.withTail(func() {
		for n := 1; l.tryTakeover(l.clone(backup), n, f); {
			n++
		}
	})
}

// everyOutageTakeover lets an outage begin at each call of a promotion. The archive's newest file
// begins before the end of the copy's log, so the first listing does not show it.
func (l *life) everyOutageTakeover() {
	l.pay()
	l.pay()
	backup := l.behindCopy(1)
	l.withTail(func() {
		for n := 1; l.tryTakeover(l.clone(backup), n, failsFromThen); {
			n++
		}
	})
}

// tryTakeover promotes a copy while the n-th call to the archive fails, and reports whether there
// was such a call. The copy must get every payment. The archive is put back afterwards, so that the
// stopped primary can go on.
func (l *life) tryTakeover(path string, n int, f fault) (met bool) {
	saved := l.clone(l.vault)
	r, calls := l.runFailing(n, f, "promote", path)
	met = len(calls) == n
	if r.code != 0 {
		l.must("promote", path)
	}
	l.wantCopy(path, l.paid)
	l.check(os.RemoveAll(l.vault))
	l.check(os.Rename(saved, l.vault))
	return met
}

// everyFailingWrite lets each call of a write to a copy fail once. The write must be refused.
func (l *life) everyFailingWrite() {
	backup := l.behindCopy(1)
	for n := 1; ; n++ {
		r, calls := l.runFailing(n, failsOnce, "shell", backup, "--as=bank", "-c", `Open "next"`)
		r.exits(1).says(refusedCopy + "|" + copyInOutage)
		if len(calls) < n {
			return
		}
	}
}

// failingScrub requires that a scrub which succeeds has appended all entries of its source.
func (l *life) failingScrub() {
	const callsMax = 100
	path := l.behindCopy(2)
	l.configure(path, "")
	for n := 1 + l.IntN(4); n < callsMax; n++ {
		if r, _ := l.runFailing(n, failsOnce, "scrub", path, "--from", l.vault); r.code == 0 {
			break
		}
	}
	l.configure(path, l.settings)
	l.wantCopy(path, l.paid)
}

// refusedCopy is in the refusal of a write to a copy that has an archive.
const refusedCopy = `is a copy.* juno promote `

// copyInOutage takes its place while the archive cannot be read.
const copyInOutage = `is a copy.* cannot be read.* Try again`

// firstWrite makes a payment unless the ledger has it, which only the archive shows. A copy must
// refuse that, and so must a primary whose volume was rolled back.
func (l *life) firstWrite() {
	n, rolledBack := l.nodes[0], ""
	l.whileStopped(n, func() { rolledBack = l.clone(n.path) })
	backup := l.behindCopy(1)
	insert := fmt.Sprintf(`INSERT INTO transfers (source, target, amount, currency)
		SELECT 'cash', 'shop', 1, 'USD' WHERE NOT EXISTS
		(SELECT 1 FROM entry_references WHERE reference = '%s')`, l.paid[len(l.paid)-1])
	l.run("shell", backup, "-c", insert).exits(1).says(refusedCopy)
	l.run("shell", rolledBack, "-c", insert).exits(1).says("rolled back")
	l.stop(n)
	l.promote(replica{path: rolledBack})
}

func (l *life) rotateKey() {
	rotate := func() { l.must("key", "rotate", l.target(), "--as=bank") }
	if l.topology == Embedded {
		l.whileStopped(l.nodes[0], rotate)
	} else {
		rotate()
	}
}

// loseRotation restores the ledger from before a client has changed its key.
func (l *life) loseRotation() {
	l.archive()
	l.rotateKey()
	l.stop(l.nodes[0])
	c := replica{path: l.newPath("restored")}
	r := l.must("restore", l.vault, c.path, "--keys", l.saveKeys(l.nodes[0].path))
	l.copies = nil // they lack the new key
	l.must("promote", c.path, "--accept-loss")
	if l.topology == Embedded {
		l.follow(r, `juno key rotate \S+ --as bank`)
	}
	l.nodes[0] = &instance{path: c.path}
	l.check(l.start(l.nodes[0]))
	if l.topology == OneNode {
		l.rotateKey()
	}
}

// importOld tries to make a writable ledger from an export, with the keys of a newer directory.
func (l *life) importOld() {
	n, file := l.nodes[0], l.newPath("export")
	l.settle()
	l.must("snapshot", "export", n.path, file, "--whole")
	first := n.Head().Index + 1
	l.pay()
	l.pay()
	l.run("snapshot", "import", file, l.newPath("imported"), "--keys", n.path).exits(1).
		says(fmt.Sprintf("entries %d to %d", first, n.Head().Index))
}

// retire rehearses going back in time on a backup, and copies the retired directory.
func (l *life) retire() {
	point := fmt.Sprint(l.nodes[0].Head().Index)
	l.pay()
	old, before, next := l.behindCopy(0), l.newPath("before"), l.newPath("next")
	l.must("restore", old, before, "--to", point)
	l.must("recover", "continue", before, next)
	ledger := l.must("genesis", next).find(`[0-9a-f]{64}`)
	l.must("recover", "adopt", old, filepath.Join(next, "genesis"), "--ledger", ledger)
	l.run("shell", old, "-c", payment("retired")).exits(1).says("not written: .* is retired")
	night, again := l.newPath("night"), l.newPath("again")
	l.must("backup", old, night).says("is retired")
	l.must("verify", night, "--hash-only").says("is retired")
	l.must("restore", night, again).says("is retired")
	l.must("backup", again, l.newPath("night")).says("is retired")
}
