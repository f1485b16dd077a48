package operator

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/cli"
	"juno/internal/directory/copymark"
)

// These events check what --accept-loss consents to. No command that succeeds may lack a payment
// which one of its sources lists, or have a payment of another history.

// move copies the stopped primary to another disk, where it goes on without a consent to a loss.
func (l *life) move() {
	old := l.nodes[0]
	l.pay()
	l.stop(old)
	path := l.copyFiles(old.path)
	l.check(os.RemoveAll(old.path))
	l.must("promote", path).says("promoted").lacks("held|warning")
	l.continueIn(path)
}

// promoteBesideDamage promotes a backup while a later file of the archive cannot be used. That must
// be refused until the file is back, or the operator names the point at which to end.
func (l *life) promoteBesideDamage() {
	const files = 3
	l.archive()
	c, before := l.replicaIn(l.behindCopy(0)), l.files("*")
	// kept has the number of payments before each new file.
	var kept []int
	for range files {
		kept = append(kept, len(l.paid))
		l.pay()
		l.archive()
	}
	l.stop(l.nodes[0])
	n := l.IntN(files)
	f := l.filesSince(before)[n]
	whole, err := os.ReadFile(f.path)
	l.check(err)
	l.spoil(f.path, whole, n < files-1)

	r := l.run("promote", c.path, "--accept-loss").exits(1)
	r.says(fmt.Sprintf(`nothing was promoted: .* lacks entr(y|ies \d+ to) %d `, l.archiveEnd()))
	l.wantFenced(c.path)
	l.wantCopy(c.path, l.paid[:c.has])
	l.wantCopy(l.apply(r.remedyWith("juno recover continue"), ""), l.paid[:kept[n]])

	l.check(os.RemoveAll(f.path))
	l.check(os.WriteFile(f.path, whole, 0o600))
	l.promote(c)
}

// spoil damages a file in some way. It removes the file only if a later one shows that.
func (l *life) spoil(path string, whole []byte, removable bool) {
	kinds := []string{"empty", "cut", "flip"}
	if removable {
		kinds = append(kinds, "remove")
	}
	kind, content := oneOf(l.Rand, kinds...), slices.Clone(whole)
	l.Log(kind, path)
	l.check(os.Remove(path))
	switch kind {
	case "remove":
		return
	case "empty":
		content = nil
	case "cut":
		content = content[:len(content)/2]
	case "flip":
		content[len(content)/2] ^= 1
	}
	l.check(os.WriteFile(path, content, 0o600))
}

// promoteBehindKeys promotes a copy whose keys come from a primary with unarchived payments.
func (l *life) promoteBehindKeys() {
	old, path := l.nodes[0], l.newPath("restored")
	l.archive()
	l.must("restore", l.vault, path, "--keys", old.path)
	l.pay()
	l.stop(old)
	l.apply(l.run("promote", path, "--accept-loss").exits(1).remedyWith("juno scrub"), "")
	l.must("promote", path, "--accept-loss")
	l.continueIn(path)
	l.wantOnlyPrimary(old.path)
}

// giveUpArchive tells a copy that an absent archive is lost. Until then, nothing may offer a loss,
// or accept one.
func (l *life) giveUpArchive(path, archive string) {
	l.Helper()
	l.run("status", path).says(filepath.Base(archive)).lacks("accept-loss|juno promote")
	l.run("promote", path).exits(1).says(filepath.Base(archive)).lacks("accept-loss")
	l.run("promote", path, "--accept-loss").exits(1).says(filepath.Base(archive) + ".* Try again")
	l.must("archive", path, "--to", archive, "--detach")
}

// advice returns the command that makes a copy the primary, as its status prints it.
func (l *life) advice(path string) remedy {
	l.Helper()
	const pattern = `no writes until juno .*`
	text := l.run("status", path).says(pattern).find(pattern)
	return remedy(strings.NewReplacer("no writes until ", "", "DIR", path).Replace(text))
}

// alternate lets the rounds of a primary without the setting archive go to two archives in turn.
// Its backup must not take over without the entries of either.
func (l *life) alternate() {
	n, both := l.nodes[0], []string{l.vault, l.newPath("vault")}
	l.archive()
	whole := l.newPath("whole") // the log may be shortened
	l.must("restore", l.vault, whole)
	l.must("archive", whole, "--to", both[1])
	l.whileStopped(n, func() { l.configure(n.path, "") })
	round := func() {
		l.pay()
		l.settle()
		l.must("archive", n.path, "--to", both[0])
		slices.Reverse(both)
	}
	round()
	round()
	backup := l.behindCopy(0)
	for range l.IntN(3) {
		round()
	}
	l.stop(n)
	absent, share := oneOf(l.Rand, both...), l.newPath("share")
	l.check(os.Rename(absent, share))
	l.run("archive", n.path, "--to", absent).exits(1).says(isEmpty).lacks("accept-loss")
	l.run("promote", backup, "--accept-loss").exits(1).says(filepath.Base(absent) + " cannot be")
	l.check(os.Rename(share, absent))

	l.apply(l.run("promote", backup).exits(1).remedyWith("juno promote"), "")
	if r := l.run("archive", backup, "--to", l.vault); r.code != 0 {
		l.apply(r.remedyWith("juno promote"), "")
	}
	l.configure(backup, l.settings)
	l.copies = nil
	l.continueIn(backup)
}

// archiveTestCopy lets a tester promote a backup away from the archive, and then gives it the jobs
// of production.
func (l *life) archiveTestCopy() {
	l.archive()
	test := l.behindCopy(0)
	l.whileUnmounted(func() {
		l.giveUpArchive(test, l.vault)
		l.apply(l.advice(test), "")
	})
	l.writeStray(test)
	if l.maybe() {
		l.pay()
	}
	l.run("archive", test, "--to", l.vault).exits(1).says("without the archive")
	l.rehearse()
	l.must("status", l.nodes[0].path)
}

// archiveDuplicate lets a tester copy the files of a primary that has no setting archive, and then
// gives them the jobs of production. The result is then either dropped, or replaces the primary.
func (l *life) archiveDuplicate() {
	l.archive()
	n := l.nodes[0]
	l.stop(n)
	// This makes the primary a directory that has never had the setting.
	l.configure(n.path, "")
	l.check(os.Remove(filepath.Join(n.path, copymark.IdentityName)))
	l.check(l.start(n))
	l.archive()
	l.stop(n)
	test, moved := l.copyFiles(n.path), l.copyFiles(n.path)
	l.configure(test, oneOf(l.Rand, "", l.settings))
	l.writeStray(test)
	l.run("archive", test, "--to", oneOf(l.Rand, l.vault, l.newPath("vault"))).exits(1).
		says("adds to no archive")

	l.nodes[0], l.copies = &instance{path: moved}, nil
	l.check(l.start(l.nodes[0]))
	l.pay()
	l.settle()
	remedy := l.run("archive", moved, "--to", l.vault).exits(1).remedyWith("juno promote")
	l.whileStopped(l.nodes[0], func() {
		l.apply(remedy, "")
		l.configure(moved, l.settings)
	})
	l.rehearse()
	l.run("archive", test, "--to", l.vault).exits(1).says("forked")
}

// promoteWithOldKey promotes a backup from before a client has changed its key. The refusal must
// leave the backup at its point in time.
func (l *life) promoteWithOldKey() {
	l.archive()
	c := l.replicaIn(l.behindCopy(0))
	l.rotateKey()
	l.pay()
	l.archive()
	l.stop(l.nodes[0])
	l.copies = nil // they lack the new key
	l.run("promote", c.path, "--accept-loss").exits(1).says("bank cannot sign")
	l.wantCopy(c.path, l.paid[:c.has])
	key, err := os.ReadFile(filepath.Join(l.nodes[0].path, "keys", "bank.key"))
	l.check(err)
	l.check(os.WriteFile(filepath.Join(c.path, "keys", "bank.key"), key, 0o600))
	l.promote(c)
}

// promoteBehindSource promotes a copy without the setting archive, after the archive from which it
// was restored has gone on.
func (l *life) promoteBehindSource() {
	l.archive()
	old, path := l.nodes[0], l.newPath("restored")
	keys := l.saveKeys(l.behindCopy(0))
	l.configure(keys, "")
	l.must("restore", l.vault, path, "--keys", keys)
	l.pay()
	l.archive()
	l.stop(old)
	l.apply(l.run("promote", path, "--accept-loss").exits(1).remedyWith("juno promote"), "")
	l.configure(path, l.settings)
	l.continueIn(path)
	l.wantOnlyPrimary(old.path)
}

// keepForked lets a snapshot of the primary's volume archive a payment of its own. Neither a
// restore nor a promotion may choose a history, and the remedy that keeps the primary's must work.
func (l *life) keepForked() {
	l.archive()
	n := l.nodes[0]
	l.stop(n)
	test := l.clone(n.path)
	l.check(l.start(n))
	l.pay()
	l.stop(n)
	l.writeStray(test)
	l.must("archive", test, "--to", l.vault)
	l.wantFenced(n.path)
	l.run("restore", l.vault, l.newPath("refused"), "--keys", n.path, "--accept-loss").exits(1).
		says("another history")
	l.run("promote", n.path, "--accept-loss").exits(1).says("forked")
	vault := l.newPath("vault")
	r := l.run("status", n.path).exits(cli.ExitVerify).remedyWith("NEWARCHIVE")
	l.apply(remedy(strings.ReplaceAll(string(r), "NEWARCHIVE", vault)), "")
	l.switchArchive(vault)
}
