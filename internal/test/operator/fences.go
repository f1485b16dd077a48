package operator

import (
	"errors"
	"os"

	"juno"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/test/oldtakeover"
)

// whileUnmounted leaves the empty mount point in the place of the archive.
func (l *life) whileUnmounted(f func()) {
	l.Log("unmount")
	share := l.newPath("share")
	l.check(os.Rename(l.vault, share))
	f()
	l.check(os.RemoveAll(l.vault))
	l.check(os.Rename(share, l.vault))
}

// replaceWriter fails over to a new backup, and leaves the original to the caller, unopened.
func (l *life) replaceWriter() {
	c := l.replicaIn(l.behindCopy(0))
	l.archive()
	l.stop(l.nodes[0])
	l.promote(c)
	l.pay()
	l.settle()
	l.must("archive", c.path, "--to", l.vault)
	l.archived = len(l.paid)
}

// writeStray appends an entry that the ledger must never have.
func (l *life) writeStray(path string) {
	ledger, err := node.Open(path, node.Options{})
	l.check(err)
	text, c := payment(l.newName("stray")), *l
	c.nodes = []*instance{{Ledger: ledger}}
	l.check(c.submit(text))
	l.check(ledger.Close())
}

// messengers are the ways in which a directory learns of a takeover.
var messengers = []string{"write", "status", "archive", "scrub", "resume"}

func (l *life) tellByAll() {
	for _, messenger := range messengers {
		l.tell(messenger)
	}
}

// tell lets an original and an old backup learn of a takeover, which no outage may undo.
func (l *life) tell(messenger string) {
	replaced := []string{l.nodes[0].path, l.behindCopy(2)}
	l.replaceWriter()
	for _, path := range replaced {
		switch messenger {
		case "write":
			l.wantFenced(path)
		case "archive":
			// A backup is merely behind the archive, so its round has nothing to add.
			if r := l.run("archive", path, "--to", l.vault); path == replaced[0] {
				r.exits(1).says("has taken over")
			}
		default:
			l.run(messenger, path)
		}
		l.whileUnmounted(func() {
			l.wantFenced(path)
			if path == replaced[0] {
				l.run("archive", path, "--to", l.vault).exits(1)
				l.wantFenced(path)
			}
		})
	}
}

// tellRunning lets only the archiver of a running original learn of a takeover. The original may
// go on beyond the end of the archive before it sees what the archiver has stored.
func (l *life) tellRunning() {
	old, c := l.nodes[0], l.behindCopy(0)
	l.archive()
	l.must("promote", c, "--accept-loss")
	l.run("archive", old.path, "--to", l.vault).exits(1).says("has taken over")
	l.whileUnmounted(func() {
		late := []string{payment(l.newName("late")), payment(l.newName("late"))}
		if err := l.submit(late...); !errors.Is(err, juno.ErrRefused) {
			l.check(err)
		}
		l.stop(old)
		l.wantFenced(old.path)
	})
	l.nodes[0], l.copies = &instance{path: c}, nil
	l.check(l.start(l.nodes[0]))
}

// forkStaleBackup lets an old backup write during an outage, files before a takeover.
func (l *life) forkStaleBackup() {
	backup := l.behindCopy(2)
	l.fill()
	l.replaceWriter()
	l.check(oldtakeover.ByWrite(backup))
	l.whileUnmounted(func() { l.writeStray(backup) })
	l.wantFenced(backup)
	l.whileUnmounted(func() { l.wantFenced(backup) })
}

// drill treats a copy as a tester does, with or without the archive. The copy must refuse, and the
// primary must go on, even after a resume of its own.
func (l *life) drill() {
	path, n := l.makeCopy().path, l.nodes[0]
	try := func(refusal string) {
		l.wantFenced(path)
		l.run("resume", path).exits(1).says(refusal)
	}
	try(refusedCopy)
	l.whileUnmounted(func() { try(copyInOutage) })
	l.whileStopped(n, func() { l.must("resume", n.path) })
	l.pay()
	l.archive()
	try(refusedCopy)
	l.must("status", n.path)
}

// failBackForked follows the remedy of a forked original, while the archive lacks payments.
func (l *life) failBackForked() {
	original := l.nodes[0].path
	l.replaceWriter()
	l.whileUnmounted(func() { l.writeStray(original) })
	l.pay()
	other := l.nodes[0]
	r := l.run("status", original).exits(cli.ExitVerify)
	l.stop(other)
	l.nodes[0] = &instance{path: l.apply(r.remedyWith("juno archive OTHER"), other.path)}
	l.copies = nil
	l.check(l.start(l.nodes[0]))
	l.wantPayments(l.nodes[0].Ledger, l.paid)
	l.archive()
	l.wantFenced(other.path)
}
