package operator

import (
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/cli"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// promote makes a copy the ledger with juno promote. The archive is only a backup, so the payments
// that only the stopped primary has are lost.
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
	// The status of a replaced primary has no row copy.
	if copymark.IsSet(vfs.OS{}, c.path) && !holds && l.maybe() {
		l.continueIn(l.apply(l.advice(c.path), ""))
		return
	}
	r := l.run(args...)
	if r.code != 0 || !c.moved {
		r.exits(1).says("--accept-loss")
		r = l.must(append(args, "--accept-loss")...)
	}
	r.says("promoted").lacks("repaired|has left")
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
	l.nodes[0] = &instance{path: path}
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
	l.must("promote", c, "--archive", l.vault, "--accept-loss")
	l.configure(c, l.settings)
	l.continueIn(c)
	l.wantOnlyPrimary(old.path)
}

// returnFenced brings a replaced primary back, and follows the remedy that keeps the archive's
// history. The old primary may have unarchived payments, and so may the new one.
func (l *life) returnFenced() {
	l.archive()
	c, old := l.replicaIn(l.behindCopy(0)), l.nodes[0]
	if l.maybe() {
		l.pay()
	}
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
	l.continueIn(l.apply(r.remedyWith("juno archive OTHER"), c.path))
	l.wantOnlyPrimary(old.path, c.path)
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
	l.run("verify", l.vault, "--hash-only", "--unpinned").exits(cli.ExitVerify).says(forgedRecord)
	l.run("restore", l.vault, l.newPath("refused")).exits(cli.ExitVerify).says("--partial")
	l.must("restore", l.vault, l.newPath("partial"), "--partial")
	l.run("promote", standby).exits(1).says("--accept-loss")
	l.check(os.Remove(path))
}
