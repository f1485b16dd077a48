package operator

import (
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// whileHalted calls f during a halt, which must outlast it.
func (l *life) whileHalted(f func()) {
	l.settle()
	l.must("freeze", l.home)
	l.halted = true
	<-time.After(time.Second) // a quorum has confirmed it, and the other nodes follow
	l.archive()
	f()
	l.wantHalted()
	l.must("resume", l.home)
	l.halted = false
	l.archive()
}

func (l *life) wantHalted() {
	l.Helper()
	for _, n := range l.nodes {
		if !n.Status().Halted {
			l.Fatalf("the halt has ended in %s", n.path)
		}
	}
}

// forge puts an empty marker into the archive, as anybody can who may write there.
func (l *life) forge(kind string) (path string) {
	<-time.After(time.Millisecond)
	path = fmt.Sprint(filepath.Dir(l.files("*")[0].path), "/", kind, "-", time.Now().UnixMilli())
	l.check(os.WriteFile(path, nil, 0o600))
	<-time.After(time.Millisecond)
	return path
}

func (l *life) halt() {
	l.settle()
	before := l.behindCopy(0)
	l.whileHalted(func() {
		if l.maybe() {
			l.forge("resume")
		}
		l.rehearse()
		if l.topology == FourNodes {
			l.wantHaltedRecovery(oneOf(l.Rand, before, l.anyNode().path))
			return
		}
		l.makeCopy()
		l.archive()
		l.stop(l.nodes[0])
		l.must("promote", before, "--accept-loss") // only the archive can tell it of the halt
		l.nodes[0] = &instance{path: before}
		l.check(l.start(l.nodes[0]))
	})
}

func (l *life) wantHaltedRecovery(source string) {
	key := l.newPath("key")
	l.must("key", "generate", key, "--name=new", "--role=node", "--address=127.0.0.1:1")
	l.must("recover", "approve", l.home, l.newPath("genesis"), "--from", source, "--member",
		key+".pub").says("begins frozen")
}

// loseLog rebuilds the log of a halted node from a named source, without the setting archive.
func (l *life) loseLog() {
	n := l.nodes[0]
	l.whileHalted(func() {
		l.whileStopped(n, func() {
			for _, name := range []string{"log", "state", "halt"} {
				l.check(os.RemoveAll(filepath.Join(n.path, name)))
			}
			l.configure(n.path, "")
			l.persist("scrub", n.path, "--from", l.vault)
		})
		l.wantHalted()
		l.whileStopped(n, func() { l.configure(n.path, l.settings) })
	})
}

// forgeHalt requires that an unsigned halt stops no node, and that a restore names it.
func (l *life) forgeHalt() {
	path := l.forge("halt")
	for _, n := range l.nodes[len(l.nodes)/2:] {
		l.whileStopped(n, func() {})
	}
	l.pay()
	l.must("restore", l.vault, l.newPath("restored")).says("is halted").says(filepath.Base(path))
	l.check(os.Remove(path))
}
