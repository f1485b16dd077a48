package metamorphic

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/health"
	"juno/internal/test/oldtakeover"
	"juno/internal/test/testenv"
)

// TestPromotions fails over in several ways, with a log that keeps only unarchived entries.
func TestPromotions(t *testing.T) {
	testenv.Slow(t)
	for name, f := range map[string]func(*world){
		"switch over and back": (*world).switchOverAndBack,
		"late upload":          (*world).promoteBeforeUpload,
		"outage":               (*world).promoteInOutage,
		"resume":               (*world).resumeBeforeRound,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := reference(testenv.Juno(t), juno.RulesVersion())
			c.retention = []string{"archived"}
			if failed := inWorld(t.Context(), c, func(w *world) {
				w.create()
				w.openAccount("fees") // the commands that fill the log name it
				w.shortenLog()
				f(w)
			}); failed != nil {
				t.Fatal(failed)
			}
		})
	}
}

// shortenLog writes and archives entries until the primary has dropped all that it had before.
func (w *world) shortenLog() {
	n := w.nodes[0]
	for head := n.Head().Index; n.Dropped() <= head; {
		fillLog(w, n)
		w.archiveAll()
		w.whileStopped(n, func() {})
	}
}

func (w *world) openAccount(name string) {
	check(w.submit(operator, []string{fmt.Sprintf("Open %q", name)}, juno.Single))
	w.certify()
}

func (w *world) newStandby() string {
	path := w.newPath("standby")
	w.juno("restore", w.archivePath(), path, "--update", "--keys", w.nodes[0].path)
	return path
}

// serveFrom makes a directory the ledger of the world, whose node is stopped.
func (w *world) serveFrom(path string) {
	w.home, w.nodes[0] = path, &node{path: path, retention: "archived"}
	w.start(w.nodes[0])
}

func (w *world) switchOverAndBack() {
	east, west := w.nodes[0].path, w.newStandby()
	for i, pair := range [][2]string{{east, west}, {west, east}} {
		w.openAccount(fmt.Sprint("kept", i))
		w.archiveAll()
		w.stop(w.nodes[0])
		w.juno("promote", pair[1])
		w.serveFrom(pair[1])
		w.shortenLog()
		w.wantOnePrimary(pair[0], "")
		if !w.hasAccount(pair[1], fmt.Sprint("kept", i)) {
			onePrimary.failf("a switch-over has lost an account")
		}
	}
}

func (w *world) promoteBeforeUpload() {
	old, standby, wire := w.nodes[0].path, w.newStandby(), w.newPath("wire")
	w.openAccount("late")
	w.stop(w.nodes[0])
	check(os.CopyFS(wire, os.DirFS(w.archivePath())))
	w.juno("archive", old, "--to", wire)
	w.juno("promote", standby)
	w.serveFrom(standby)
	for _, file := range must(filepath.Glob(filepath.Join(wire, "*", "*.juno"))) {
		target := filepath.Join(w.archivePath(), must(filepath.Rel(wire, file)))
		check(os.WriteFile(target, must(os.ReadFile(file)), 0o600))
	}
	w.wantOnePrimary(old, "late")
}

// promoteInOutage lets the old primary archive and drop entries that the promotion abandons.
func (w *world) promoteInOutage() {
	old, standby, away := w.nodes[0].path, w.newStandby(), w.newPath("away")
	check(os.Rename(w.archivePath(), away))
	w.juno("promote", standby, "--force")
	check(os.Rename(away, w.archivePath()))
	w.openAccount("late")
	w.shortenLog()
	w.archiveAll()
	lastOfOld := w.nodes[0].Head().Index
	w.stop(w.nodes[0])
	w.serveFrom(standby)
	w.wantOnePrimary(old, "late")
	w.shortenLog()
	w.stop(w.nodes[0])

	// The old primary, and a recovery of it, read the dropped entries from their own timeline.
	continued, copied := w.newPath("continued"), w.newPath("copy")
	w.wantWholeLog(old)
	w.juno("restore", old, copied, "--to", fmt.Sprint(lastOfOld))
	w.juno("recover", "continue", copied, continued)
	w.wantWholeLog(continued)

	// It also branches from that timeline when the promotion is undone.
	w.juno("promote", old, "--abandon")
	w.serveFrom(old)
	w.wantOnePrimary(standby, "")
}

// wantWholeLog requires that a directory, and a restore of it, have the entries that it has
// dropped.
func (w *world) wantWholeLog(path string) {
	restored := w.newPath("whole")
	w.juno("restore", path, restored)
	check(os.RemoveAll(filepath.Join(path, "state")))
	// The scrub rebuilds the state from the archive. It fails for a fenced directory all the same.
	_, _ = w.execute(w.program, "scrub", path)
	onePrimary.compare("the directory", w.logOf(path), "its restore", w.logOf(restored))
}

func (w *world) logOf(path string) observation {
	rows := w.juno("shell", path, "--format", "csv", "-c", "SELECT log_index, hash FROM log")
	if !strings.Contains(string(rows), "\n1,") {
		onePrimary.failf("the log of %s lacks entry 1", path)
	}
	return observation{"log": strings.Split(string(rows), "\n")}
}

func (w *world) resumeBeforeRound() {
	old, standby := w.nodes[0].path, w.newStandby()
	check(oldtakeover.ByResume(standby))
	w.juno("resume", standby, "--hold-deadlines")
	w.openAccount("late")
	w.archiveAll()
	w.stop(w.nodes[0])
	w.serveFrom(standby)
	w.wantOnePrimary(old, "late")
}

func (w *world) hasAccount(path, name string) bool {
	query := fmt.Sprintf("SELECT name FROM accounts WHERE name = '%s'", name)
	return strings.Contains(string(w.juno("shell", path, "--format", "csv", "-c", query)), name)
}

// wantOnePrimary makes one round, and checks the property onePrimary. Unless it is empty, abandoned
// is an account that only the replaced directory has opened.
func (w *world) wantOnePrimary(replaced, abandoned string) {
	n, restored := w.nodes[0], w.newPath("restored")
	w.openAccount(filepath.Base(restored))
	w.archiveAll()
	await("the health of the primary", func() bool { return health.Works(must(n.Report(w.ctx))) })
	w.juno("status", n.path)
	w.juno("verify", w.archivePath())
	w.juno("restore", w.archivePath(), restored)
	onePrimary.compare("the primary", w.logOf(n.path), "the restored archive", w.logOf(restored))
	_, err := w.execute(w.program, "shell", replaced, "--as", operator, "-c", `Open "x"`)
	if err == nil || !strings.Contains(err.Error(), "another copy has taken over") {
		onePrimary.failf("a write to the replaced directory: %v", err)
	}
	if abandoned == "" {
		return
	}
	lost := w.newPath("lost")
	w.juno("restore", w.archivePath(), lost, "--writer", "first")
	if !w.hasAccount(lost, abandoned) || w.hasAccount(restored, abandoned) {
		onePrimary.failf("the account %s is not among the abandoned entries alone", abandoned)
	}
}
