package operator

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/cli"
)

// These events end a fault of the archive with subcommands alone, and touch none of its files.

// switchArchive names another archive in the settings of the stopped nodes, and starts them. That
// archive must then be intact, and have the whole history.
func (l *life) switchArchive(vault string) {
	l.vault, l.copies = vault, nil
	l.settings = fmt.Sprintf("log_kept = archived\narchive = %s\n", vault)
	for _, n := range l.nodes {
		l.configure(n.path, l.settings)
	}
	l.startAll()
	l.pay()
	l.wantWhole()
	l.must("verify", l.vault, "--hash-only", "--unpinned").lacks("lacks")
	l.rehearse()
}

// leaveArchive follows "Move to a new archive" in the manual, after the archive has got a forged
// record or a damaged file.
func (l *life) leaveArchive() {
	if l.maybe() {
		l.age()
	}
	l.archive()
	n, whole, vault := l.nodes[0], l.newPath("whole"), l.newPath("vault")
	first := l.files("*")[0]
	junk := oneOf(l.Rand, forgedRecord, fmt.Sprintf("%012d-%012d.juno", 2, first.last))
	l.check(os.WriteFile(filepath.Join(filepath.Dir(first.path), junk), []byte("junk"), 0o600))
	l.run("verify", l.vault, "--hash-only", "--unpinned").exits(cli.ExitVerify).says(junk)
	l.must("restore", n.path, whole)
	l.must("archive", whole, "--to", vault)
	l.pay()
	l.stop(n)
	l.must("archive", n.path, "--to", vault)
	l.switchArchive(vault)
	l.must("status", n.path)
}

// forkCluster rolls the volumes of all nodes back, so that they lack archived payments. They go on
// while the archive is unmounted. The remedy that keeps their history must work as printed.
func (l *life) forkCluster() {
	if l.maybe() {
		l.age()
	}
	l.archive()
	l.stopAll()
	kept, volumes := len(l.paid), map[*instance]string{}
	for _, n := range l.nodes {
		volumes[n] = l.clone(n.path)
	}
	l.startAll()
	l.pay()
	l.archive()
	l.stopAll()
	for n, volume := range volumes {
		l.check(os.RemoveAll(n.path))
		l.check(os.Rename(volume, n.path))
	}
	l.paid = l.paid[:kept]
	l.whileUnmounted(func() {
		l.startAll()
		l.pay()
		l.settle()
		l.stopAll()
	})
	vault := l.newPath("vault")
	for _, r := range l.run("status", l.anyNode().path).exits(cli.ExitVerify).remedies() {
		l.apply(remedy(strings.ReplaceAll(string(r), "NEWARCHIVE", vault)), "")
	}
	l.switchArchive(vault)
}

// refillFromBackup loses the only copy of some entries in the archive, and archives them again from
// a backup, as the error of a query advises.
func (l *life) refillFromBackup() {
	n, before := l.nodes[0], l.files("*")
	l.pay()
	l.archive()
	lost, backup := l.filesSince(before), l.behindCopy(0)
	for n.Dropped() < lost[len(lost)-1].last {
		l.age()
	}
	for _, f := range lost {
		l.check(os.Remove(f.path))
	}
	l.run("verify", l.vault, "--hash-only", "--unpinned").exits(cli.ExitVerify)
	l.must("archive", backup, "--to", l.vault)
	l.wantWhole()
	l.rehearse()
}

func (l *life) filesSince(before []file) []file {
	return slices.DeleteFunc(l.files("*"), func(f file) bool { return slices.Contains(before, f) })
}
