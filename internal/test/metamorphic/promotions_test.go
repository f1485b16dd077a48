package metamorphic

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/node/health"
	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// TestPromotions fails over in several ways, with a log that keeps only unarchived entries.
func TestPromotions(t *testing.T) {
	testenv.Slow(t)
	for name, f := range map[string]func(*world){
		"switch over and back": (*world).switchOverAndBack,
		"tail":                 (*world).switchOverThroughTail,
		"gateways":             (*world).switchOverGateways,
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
	w.home, w.nodes[0] = path, &instance{path: path, retention: "archived"}
	w.start(w.nodes[0])
}

func (w *world) switchOverAndBack() {
	east, west := w.nodes[0].path, w.newStandby()
	for i, pair := range [][2]string{{east, west}, {west, east}} {
		w.openAccount(fmt.Sprint("kept", i))
		w.archiveAll()
		w.stop(w.nodes[0])
		w.juno("promote", pair[1], "--accept-loss")
		w.serveFrom(pair[1])
		w.shortenLog()
		w.wantOnePrimary(pair[0])
		if !w.hasAccount(pair[1], fmt.Sprint("kept", i)) {
			onePrimary.failf("a switch-over has lost an account")
		}
	}
}

// switchOverThroughTail promotes a standby that lacks entries which the primary has dropped, and
// others which only the tail has.
func (w *world) switchOverThroughTail() {
	east, west, n := w.nodes[0].path, w.newStandby(), w.nodes[0]
	n.Internal().RequireTail()
	w.archiveAll()
	check(n.Internal().BeginTail(w.ctx, n.Head().Index))
	for i, pair := range [][2]string{{east, west}, {west, east}} {
		w.shortenLog()
		w.openAccount(fmt.Sprint("kept", i))
		w.stop(w.nodes[0])
		w.juno("promote", pair[1])
		w.serveFrom(pair[1])
		w.wantOnePrimary(pair[0])
		if !w.hasAccount(pair[1], fmt.Sprint("kept", i)) {
			onePrimary.failf("a promotion has lost an account")
		}
	}
	w.stop(w.nodes[0])
	w.wantWholeLog(west)
}

// switchOverGateways hands the ledger to two gateways, and promotes the standby while both run.
func (w *world) switchOverGateways() {
	serve := func(path string) *launch.Process {
		p := must(launch.Start(exec.Command(w.program, "gateway", path, "--listen", "127.0.0.1:0",
			"--archive", w.archivePath(), "--standby"), ""))
		if err := p.Ready(); err != nil {
			p.Kill()
			check(err)
		}
		return p
	}
	east, west := w.nodes[0].path, w.newStandby()
	w.stop(w.nodes[0])
	primary := serve(east)
	defer primary.Kill()
	standby := serve(west)
	defer standby.Kill()
	w.juno("shell", east, "--as", operator, "-c", `Open "before"`)
	w.juno("promote", west)
	w.juno("shell", west, "--as", operator, "-c", `Open "after"`)
	primary.Kill()
	standby.Kill()
	w.serveFrom(west)
	w.wantOnePrimary(east)
	if !w.hasAccount(west, "before") || !w.hasAccount(west, "after") {
		onePrimary.failf("a promotion of a gateway has lost an account")
	}
}

// wantWholeLog requires that a directory, and a restore of it, have the entries that it has
// dropped.
func (w *world) wantWholeLog(path string) {
	restored := w.newPath("whole")
	w.juno("restore", path, restored)
	check(os.RemoveAll(filepath.Join(path, "state")))
	// The scrub rebuilds the state from the archive.
	w.juno("scrub", path)
	onePrimary.compare("the directory", w.logOf(path), "its restore", w.logOf(restored))
}

func (w *world) logOf(path string) observation {
	rows := w.juno("shell", path, "--format", "csv", "-c", "SELECT log_index, hash FROM log")
	if !strings.Contains(string(rows), "\n1,") {
		onePrimary.failf("the log of %s lacks entry 1", path)
	}
	return observation{"log": strings.Split(string(rows), "\n")}
}

func (w *world) hasAccount(path, name string) bool {
	query := fmt.Sprintf("SELECT name FROM accounts WHERE name = '%s'", name)
	return strings.Contains(string(w.juno("shell", path, "--format", "csv", "-c", query)), name)
}

// wantOnePrimary makes one round, and checks the property onePrimary.
func (w *world) wantOnePrimary(replaced string) {
	n, restored := w.nodes[0], w.newPath("restored")
	w.openAccount(filepath.Base(restored))
	w.archiveAll()
	await("the health of the primary", func() bool { return health.Works(must(n.Report(w.ctx))) })
	w.juno("status", n.path)
	w.juno("verify", w.archivePath(), "--unpinned")
	w.juno("restore", w.archivePath(), restored)
	onePrimary.compare("the primary", w.logOf(n.path), "the restored archive", w.logOf(restored))
	_, err := w.execute(w.program, "shell", replaced, "--as", operator, "-c", `Open "x"`)
	// A gateway that has noticed its replacement has made the directory a standby already.
	refusal := regexp.MustCompile("another copy has taken over|is a copy, and accepts no writes")
	if err == nil || !refusal.MatchString(err.Error()) {
		onePrimary.failf("a write to the replaced directory: %v", err)
	}
}
