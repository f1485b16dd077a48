package operator

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"juno"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/storage/storefault"
	"juno/internal/test/oldtakeover"
)

// promote makes a copy the ledger with juno promote, whose calls to the archive may fail at first.
// The payments that only the stopped primary has are lost.
func (l *life) promote(c replica) {
	l.loseAfter(max(c.has, l.archived), max(c.last, l.archiveEnd()))
	args := []string{"promote", c.path}
	if l.maybe() {
		args = append(args, "--archive", l.vault)
	}
	holds := l.topology == Embedded && l.maybe()
	if holds {
		args = append(args, "--hold-deadlines")
	}
	l.persist(args...).says("promoted").lacks("repaired")
	if holds {
		l.must("resume", c.path)
	}
	l.continueIn(c.path)
}

// loseAfter forgets all but the first payments, and the copies that have entries after the last.
func (l *life) loseAfter(payments int, last juno.Index) {
	l.paid = l.paid[:payments]
	l.archived = min(l.archived, payments)
	l.copies = slices.DeleteFunc(l.copies, func(c replica) bool { return c.last > last })
}

// continueIn starts a promoted directory, which must be healthy and have the model's payments.
func (l *life) continueIn(path string) {
	l.Helper()
	l.nodes[0] = &node{path: path}
	l.check(l.start(l.nodes[0]))
	l.wantPayments(l.nodes[0].Ledger, l.paid)
	l.archive()
	l.wantLoss(l.nodes[0], "^$")
}

// wantOnlyPrimary checks the outcome of any promotion: the others are fenced, the primary pays and
// is healthy, and the archive restores to its history.
func (l *life) wantOnlyPrimary(others ...string) {
	l.Helper()
	for _, path := range others {
		if path != l.nodes[0].path {
			l.wantFenced(path)
		}
	}
	l.pay()
	l.rehearse()
	l.must("status", l.nodes[0].path)
}

func (l *life) promoteCopy() {
	c, old := l.takeCopy(), l.nodes[0]
	if l.maybe() {
		l.pay()
	}
	l.run("promote", old.path).exits(1) // it is running
	l.stop(old)
	l.promote(c)
	l.wantOnlyPrimary(old.path)
}

// promoteBack switches over as planned, and back. That needs no new copy.
func (l *life) promoteBack() {
	c, original := l.takeCopy(), l.nodes[0].path
	for _, to := range []replica{c, {path: original}} {
		old := l.nodes[0]
		l.archive()
		l.stop(old)
		l.promote(to)
		l.wantOnlyPrimary(old.path)
	}
}

// promoteUnnamed promotes a standby whose settings name no archive.
func (l *life) promoteUnnamed() {
	c, old := l.behindCopy(1), l.nodes[0]
	l.stop(old)
	l.configure(c, "log_kept = archived\n")
	l.run("promote", c).exits(1).says("--archive")
	l.must("promote", c, "--archive", l.vault)
	l.configure(c, l.settings)
	l.continueIn(c)
	l.wantOnlyPrimary(old.path)
}

// archiveDoomed pays and archives, and returns the new files, which a promotion is to abandon.
func (l *life) archiveDoomed() []file {
	before := l.files("*")
	l.pay()
	l.archive()
	return l.filesSince(before)
}

func (l *life) filesSince(before []file) []file {
	return slices.DeleteFunc(l.files("*"), func(f file) bool { return slices.Contains(before, f) })
}

// abandon records that the files no longer belong to the ledger's history.
func (l *life) abandon(files []file) { l.abandoned = append(l.abandoned, files...) }

// wantListed runs every command with which juno status offers to read abandoned entries. One of
// them must give a history.
func (l *life) wantListed(history []string) {
	l.Helper()
	found := false
	for _, r := range l.must("status", l.nodes[0].path).says("abandoned").remedies() {
		path := l.newPath("abandoned")
		l.apply(r.in(path), "")
		l.must("log", path)
		l.run("shell", path, "-c", payment("abandoned")).exits(1)
		reader, err := embedded.OpenReader(path, embedded.Options{})
		l.check(err)
		found = found || slices.Equal(l.payments(reader), history)
		l.check(reader.Close())
	}
	if !found {
		l.Fatalf("no abandoned history has %v", history)
	}
}

// uploadLate lets the last round of the old primary arrive after the takeover, either before or
// after the first round of the new primary.
func (l *life) uploadLate() {
	l.archive()
	c, old := l.behindCopy(0), l.nodes[0]
	kept, end := len(l.paid), l.archiveEnd()
	late := l.archiveDoomed()
	history, transit := slices.Clone(l.paid), l.newPath("transit")
	l.stop(old)
	l.check(os.Mkdir(transit, 0o700))
	for _, f := range late {
		l.check(os.Rename(f.path, filepath.Join(transit, filepath.Base(f.path))))
	}
	l.loseAfter(kept, end)
	if l.maybe() {
		l.must("promote", c)
	} else {
		l.check(oldtakeover.ByResume(c))
	}
	l.nodes[0] = &node{path: c}
	l.check(l.start(l.nodes[0]))
	l.pay()
	if l.maybe() {
		l.archive()
	}
	for _, f := range late {
		// The archive refuses a name that a resumed primary has taken meanwhile.
		err := os.Link(filepath.Join(transit, filepath.Base(f.path)), f.path)
		if os.IsExist(err) {
			l.wantOnlyPrimary(old.path)
			return
		}
		l.check(err)
		l.abandon([]file{f})
	}
	l.archive()
	l.wantOnlyPrimary(old.path)
	l.wantListed(history)
}

// promoteInOutage forces the promotion of a standby that is behind, while the archive is down.
func (l *life) promoteInOutage() {
	l.archive()
	c, old := l.behindCopy(0), l.nodes[0]
	kept, end := len(l.paid), l.archiveEnd()
	l.abandon(l.archiveDoomed())
	history := slices.Clone(l.paid)
	l.stop(old)
	l.loseAfter(kept, end)
	endOutage := storefault.Set(l.vault, func(_, _ string) error { return syscall.EIO })
	r := l.run("promote", c).exits(1)
	l.follow(r, `juno promote \S+ --force`)
	l.nodes[0] = &node{path: c}
	l.check(l.start(l.nodes[0]))
	l.pay()
	endOutage()
	l.archive()
	<-time.After(beyondRound) // a node with a shortened log tries again to rebuild its history
	l.must("status", c).lacks("damage")
	l.wantOnlyPrimary(old.path)
	l.wantListed(history)
}

// promoteTwo promotes two standbys, of which neither sees the record of the other.
func (l *life) promoteTwo() {
	l.archive()
	old, both := l.nodes[0], []string{l.behindCopy(0), l.behindCopy(0)}
	l.stop(old)
	before, unchanged, first := l.files("*"), l.clone(l.vault), l.newPath("first")
	l.must("promote", both[0])
	uploads := map[string][]file{both[0]: l.filesSince(before)}
	l.check(os.Rename(l.vault, first))
	l.check(os.Rename(unchanged, l.vault))
	l.must("promote", both[1])
	uploads[both[1]] = l.filesSince(before)
	l.deliver(first)
	winners := slices.DeleteFunc(slices.Clone(both), func(path string) bool {
		return l.run("archive", path, "--to", l.vault).code != 0
	})
	if len(winners) != 1 {
		l.Fatalf("the primaries are %v", winners)
	}
	for _, path := range both {
		if path != winners[0] {
			l.abandon(uploads[path])
		}
	}
	l.continueIn(winners[0])
	l.wantOnlyPrimary(old.path, both[0], both[1])
}

// deliver adds the files of another folder to the archive, which refuses the names that it has.
func (l *life) deliver(from string) {
	l.check(fs.WalkDir(os.DirFS(from), ".", func(name string, d fs.DirEntry, err error) error {
		switch to := filepath.Join(l.vault, name); {
		case err != nil:
		case d.IsDir():
			err = os.Mkdir(to, 0o700)
		default:
			err = os.Link(filepath.Join(from, name), to)
		}
		if os.IsExist(err) {
			return nil
		}
		return err
	}))
}

// returnFenced brings a replaced primary back, and tries each remedy that it prints. The old
// primary may have unarchived payments, and so may the new one.
func (l *life) returnFenced() {
	l.archive()
	c, old := replica{l.behindCopy(0), len(l.paid), l.nodes[0].Head().Index}, l.nodes[0]
	if l.maybe() {
		l.pay()
	}
	own, before := slices.Clone(l.paid), l.files("*")
	l.stop(old)
	l.promote(c)
	for range l.IntN(3) {
		l.pay()
		if l.maybe() {
			l.archive()
		}
	}
	l.stop(l.nodes[0])
	l.copies = nil
	r := l.run("status", old.path).exits(cli.ExitVerify)
	l.tryEach(r, []string{old.path, c.path}, func(each remedy) {
		l.continueIn(l.resolve(each, c.path, own, before))
		l.wantOnlyPrimary(old.path, c.path)
	})
}

// resolve applies a remedy for two histories. With --abandon, the history own wins, of which the
// archive has the files kept. Otherwise the history of the model stays.
func (l *life) resolve(r remedy, other string, own []string, kept []file) (primary string) {
	if r.has("--abandon") {
		l.abandon(l.filesSince(kept))
		l.paid, l.archived = slices.Clone(own), 0
	}
	return l.apply(r, other)
}

// archiveStray lets a test copy take a write and archive it, without a promotion. A standby must
// not be promoted onto that entry unless the operator chooses a history.
func (l *life) archiveStray() {
	l.archive()
	old, test, standby := l.nodes[0], l.behindCopy(0), l.behindCopy(0)
	l.stop(old)
	before, own := l.files("*"), slices.Clone(l.paid)
	l.paid = append(l.paid, l.newName("p"))
	l.check(oldtakeover.ByWrite(test))
	l.must("shell", test, "--as=bank", "-c", payment(l.paid[len(l.paid)-1]))
	l.must("archive", test, "--to", l.vault)
	l.copies = nil
	r := l.run("promote", standby).exits(1)
	l.tryEach(r, []string{old.path, test, standby}, func(each remedy) {
		l.continueIn(l.resolve(each, test, own, before))
		l.wantOnlyPrimary(old.path, test)
	})
}

// forgedRecord is the name of a promotion record that outranks all real ones.
const forgedRecord = "promotion-999-9-0123456789abcdef-resumed"

// forgeRecord stores a promotion record that nobody has signed. It must stop no primary.
func (l *life) forgeRecord() {
	l.archive()
	standby := l.behindCopy(0)
	path := filepath.Join(filepath.Dir(l.files("*")[0].path), forgedRecord)
	l.check(os.WriteFile(path, []byte("forged"), 0o600))
	l.restart()
	l.pay()
	l.run("verify", l.vault, "--hash-only").exits(cli.ExitVerify).says(forgedRecord)
	l.run("restore", l.vault, l.newPath("refused")).exits(cli.ExitVerify).says("--partial")
	l.must("restore", l.vault, l.newPath("partial"), "--partial")
	l.run("promote", standby).exits(1).says("--force")
	l.check(os.Remove(path))
}
