package operator

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/cli"
	"juno/internal/node"
)

// archiver returns the node with the longest log, since only that may reach back to the archive.
func (l *life) archiver() *instance {
	return slices.MinFunc(l.nodes, func(a, b *instance) int {
		return cmp.Compare(a.Dropped(), b.Dropped())
	})
}

func (l *life) archive() {
	l.Helper()
	l.settle()
	l.persist("archive", l.archiver().path, "--to", l.vault)
	l.archived = len(l.paid)
}

func glob(dir, pattern string) []string {
	names, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
	for i, name := range names {
		names[i] = filepath.Join(dir, name)
	}
	return names
}

// file is a file of the archive, with its entries.
type file struct {
	path        string
	first, last juno.Index
}

// gapMarker is the first entry in the name of the file that makes older releases report a gap.
const gapMarker = 999_999_999_998

// files returns the files of the ledger's history, in all timelines, by their first entries.
func (l *life) files(pattern string) (all []file) {
	pattern += ".juno"
	for _, path := range append(glob(l.vault, "*/"+pattern), glob(l.vault, "*/*/*/"+pattern)...) {
		f := file{path: path}
		_, err := fmt.Sscanf(filepath.Base(path), "%d-%d", &f.first, &f.last)
		l.check(err)
		if f.first != gapMarker {
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b file) int { return cmp.Compare(a.first, b.first) })
	return all
}

func (l *life) archiveEnd() (last juno.Index) {
	for _, f := range l.files("*") {
		last = max(last, f.last)
	}
	return last
}

// rehearse restores the archive alone.
func (l *life) rehearse() {
	l.archive()
	path := l.newPath("rehearsal")
	r := l.persist("restore", l.vault, path)
	if got := r.find("is halted") != ""; got != l.halted {
		l.Fatalf("the restored ledger is halted: %t, want %t", got, l.halted)
	}
	l.wantCopy(path, l.paid)
}

// onlyCopies returns the files whose entries are in no other file, and not in a node's log.
func (l *life) onlyCopies(n *instance) []file {
	all := l.files("*[0-9]")
	candidates := slices.Clone(all)
	// Only the lost file may tell a late upload in its folder from the ledger's history.
	for _, f := range l.files("*.state") { // it has a snapshot in place of the first file at least
		all = append(all, file{f.path, all[0].last + 1, f.last})
	}
	return slices.DeleteFunc(candidates, func(f file) bool {
		return f.last > n.Dropped() || slices.ContainsFunc(all, func(other file) bool {
			return other != f && other.first <= f.last && f.first <= other.last
		})
	})
}

// loseFile takes away the only copy of some entries, for a while.
func (l *life) loseFile() {
	for len(l.onlyCopies(l.archiver())) == 0 {
		l.age()
	}
	l.lose(oneOf(l.Rand, l.onlyCopies(l.archiver())...))
}

// loseFirstFile leaves the archive with a snapshot beside the history that it stands for.
func (l *life) loseFirstFile() {
	l.age()
	l.lose(l.files("*")[0])
}

func (l *life) lose(f file) {
	n, kept := l.archiver(), l.newPath("kept")
	l.Log("lose", f.path)
	l.check(os.Rename(f.path, kept))
	missing := fmt.Sprintf(`entr(ies %d to|y) %d\b`, f.first, f.last)
	for range 1 + l.IntN(2) {
		l.pay()
		l.settle()
		l.run("archive", n.path, "--to", l.vault).exits(1).says(missing)
		if l.archiveEnd() != n.Head().Index {
			l.Fatalf("the archive ends with entry %d, want %d", l.archiveEnd(), n.Head().Index)
		}
	}
	l.wantLoss(n, missing)
	l.run("verify", l.vault, "--hash-only", "--unpinned").exits(cli.ExitVerify).says(missing)
	if l.topology == Embedded {
		l.run("restore", l.vault, l.newPath("partial"), "--partial", "--keys", n.path).
			lacks("add --from|juno scrub")
	}
	switch l.IntN(4) {
	case 0:
		l.run("status", n.path).exits(cli.ExitVerify).says(missing)
	case 1:
		l.whileStopped(n, func() { l.run("scrub", n.path).exits(cli.ExitVerify).says(missing) })
	case 2:
		l.run("verify", n.path, "--hash-only").exits(cli.ExitVerify).says(missing)
	default:
		l.wantNoDrop(n, n.Dropped())
	}
	l.check(os.Rename(kept, f.path))
	l.wantWhole()
}

// loseBeforeDrop takes a file away after the archiver has permitted the node to drop its entries.
func (l *life) loseBeforeDrop() {
	for _, emptied := range []bool{true, false} {
		l.archive()
		n, kept, end := l.nodes[0], l.newPath("kept"), l.archiveEnd()
		for range 4 {
			l.fill()
		}
		l.stop(n)
		l.must("archive", n.path, "--to", l.vault)
		f := l.files(fmt.Sprintf("%012d-*", end+1))[0]
		l.check(os.Rename(f.path, kept))
		if emptied {
			l.check(os.WriteFile(f.path, nil, 0o600))
		}
		l.check(l.start(n))
		l.fill()
		if n.Dropped() > end {
			l.Fatalf("entries %d to %d are nowhere", end+1, n.Dropped())
		}
		l.check(os.Rename(kept, f.path))
		l.wantWhole()
	}
}

// cutFile truncates the only copy of some entries, and then hides the whole archive.
func (l *life) cutFile() {
	n, share := l.nodes[0], l.newPath("share")
	for len(l.onlyCopies(n)) == 0 {
		l.age()
	}
	f := oneOf(l.Rand, l.onlyCopies(n)...)
	whole, err := os.ReadFile(f.path)
	l.check(err)
	l.whileStopped(n, func() {
		missing := fmt.Sprintf("entries %d to %d are in neither", f.first, f.last)
		for _, size := range []int{len(whole) / 2, 0} {
			l.check(os.Truncate(f.path, int64(size)))
			for _, verb := range []string{"verify", "status", "scrub"} {
				l.run(verb, n.path).exits(cli.ExitVerify).says(missing)
			}
			l.run("archive", n.path, "--to", l.vault).exits(1).says(missing)
		}
		l.check(os.WriteFile(f.path, whole, 0o600))
		l.must("scrub", n.path)
		l.check(os.Rename(l.vault, share))
		l.must("verify", n.path, "--earlier=false")
		for _, verb := range []string{"verify", "status", "scrub"} {
			l.run(verb, n.path).exits(cli.ExitVerify).says(`entries 1 to \d+ are in neither`)
		}
		l.check(os.Rename(share, l.vault))
	})
	l.wantWhole()
}

// wantLoss requires a running node to report what its alert is raised by.
func (l *life) wantLoss(n *instance, pattern string) {
	l.Helper()
	report, err := n.Report(l.Context())
	l.check(err)
	if got := report.Storage.Damage; !regexp.MustCompile(pattern).MatchString(got) {
		l.Fatalf("%s reports the damage %q, want %q", n.path, got, pattern)
	}
}

func (l *life) wantNoDrop(n *instance, allowed juno.Index) {
	for range 3 {
		l.fill()
		l.fill()
		l.run("archive", n.path, "--to", l.vault)
	}
	if n.Dropped() > allowed {
		l.Fatalf("%s has dropped entries %d to %d", n.path, allowed+1, n.Dropped())
	}
}

// wantWhole requires a round beside each node to end its alert.
func (l *life) wantWhole() {
	l.archive()
	for _, n := range l.nodes {
		l.must("archive", n.path, "--to", l.vault)
		l.wantLoss(n, "^$")
	}
}

// lacksEntry is in the refusal of a round whose archive lacks the end of the previous round.
const lacksEntry = `lacks entry \d+, which was archived before`

// isEmpty is in the refusal of a round whose archive has lost all files.
const isEmpty = `has none of the files that were archived before`

// acceptPattern is the remedy that accepts an archive as it is.
const acceptPattern = `juno archive \S+ --to \S+ --accept-loss`

// unmount gives the archiver the empty mount point of the archive, for a while. It must write
// nothing there.
func (l *life) unmount() {
	l.archive()
	n, share, end := l.archiver(), l.newPath("share"), l.archiveEnd()
	l.check(os.Rename(l.vault, share))
	r, status := l.run("archive", n.path, "--to", l.vault), l.run("status", n.path)
	if l.isServed(n) {
		r.exits(1).says(lacksEntry)
		status.exits(cli.ExitVerify).says(lacksEntry)
	} else {
		r.exits(1).says(isEmpty)
		status.says("has no file of|absent or empty")
	}
	r.lacks("accept-loss")
	status.lacks("accept-loss")
	l.wantNoDrop(n, end)
	if written := glob(l.vault, "*/*"); len(written) > 0 {
		l.Fatalf("the mount point has %v", written)
	}
	l.check(os.RemoveAll(l.vault))
	l.check(os.Rename(share, l.vault))
	l.wantWhole()
}

// giveUp lets a clone of the ledger go on with an archive that lacks its early entries: a new one,
// and then one whose loss the operator accepts. The log must shrink again.
func (l *life) giveUp() {
	l.age()
	n, c := l.nodes[0], *l
	l.whileStopped(n, func() {
		clone := &instance{path: l.clone(n.path)}
		c.nodes, c.vault = []*instance{clone}, l.newPath("vault")
		defer c.stopAll()
		c.configure(clone.path, "log_kept = archived\narchive = "+c.vault)
		c.check(c.start(clone))
		refusal := c.run("archive", clone.path, "--to", c.vault).exits(1)
		refusal.says(lacksEntry + "|" + isEmpty).lacks("accept-loss")
		c.must("archive", clone.path, "--to", c.vault, "--detach")
		c.follow(c.run("archive", clone.path, "--to", c.vault).exits(1), acceptPattern)
		c.must("archive", clone.path, "--to", c.vault).says("entries 1 to .* in neither")
		c.age()
		files := c.files("*")
		for _, f := range oneOf(c.Rand, files, files[:2]) {
			c.check(os.Remove(f.path))
		}
		r := c.run("archive", clone.path, "--to", c.vault).exits(1)
		c.follow(r, acceptPattern)
		c.wantLoss(clone, "^$")
		c.age()
		c.must("verify", c.vault, "--hash-only", "--unpinned").says("lacks entries 1 to")
		restored := l.newPath("restored")
		c.must("restore", c.vault, restored)
		c.wantCopy(restored, l.paid)
	})
}

// readBesideDrop queries a reader whose log the node has shortened since it was opened.
func (l *life) readBesideDrop() {
	l.fill()
	l.fill()
	l.restart() // so that the reader has no entries to execute, and opens no old segment
	reader, err := node.OpenReader(l.nodes[0].path, node.Options{})
	l.check(err)
	defer reader.Close()
	const hashes = "SELECT payload_hash FROM log ORDER BY log_index"
	l.age()
	// The archive has entries that the reader lacks, but its directory has them too.
	if problem := reader.Internal().Guard().Check(l.Context()).Problem(); problem != "" {
		l.Fatalf("the reader takes its own node for another copy: %s", problem)
	}
	got, want := l.column(reader, hashes), l.column(l.nodes[0].Ledger, hashes)
	if !slices.Equal(got, want[:reader.Head().Index]) {
		l.Fatalf("the reader has %d other entries than its node", len(got))
	}
}

// checkOldReceipt compares the receipt of an archived entry with the shortened directory.
func (l *life) checkOldReceipt() {
	l.age()
	path, receipt := l.nodes[0].path, l.newPath("receipt")
	l.must("receipt", path, "3", "-o", receipt)
	l.must("verify", receipt, "--any-result", "--against", path).says("has this history")
}

// blockNotes makes the files unwritable whose failure is only a warning. No entry may be lost.
func (l *life) blockNotes() {
	n := l.nodes[0]
	names := strings.Fields("anchors archive.agreed archive.round denied scrub.round")
	each := func(do func(path string) error) {
		for _, name := range names {
			l.check(do(filepath.Join(n.path, name)))
		}
	}
	l.whileStopped(n, func() {
		each(os.RemoveAll)
		each(func(path string) error { return os.MkdirAll(filepath.Join(path, "x"), 0o700) })
	})
	l.pay()
	l.age()
	l.whileStopped(n, func() { l.must("scrub", n.path) })
	const all = "SELECT payload_hash FROM log"
	if got := len(l.column(n.Ledger, all)); got != int(n.Head().Index) {
		l.Fatalf("%d of %d entries can be read", got, n.Head().Index)
	}
	each(os.RemoveAll)
}
