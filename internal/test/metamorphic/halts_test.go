package metamorphic

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/test/testenv"
)

func TestHalts(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	CheckHalts(t, testenv.Juno(t), nil)
}

// TestHaltedCopies copies the halted only voter in every way, and again after its resume.
func TestHaltedCopies(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := reference(testenv.Juno(t), juno.RulesVersion())
	if failed := inWorld(t.Context(), c, (*world).copyWhileHalted); failed != nil {
		t.Fatal(failed)
	}
}

func (w *world) copyWhileHalted() {
	w.home = w.newPath("books")
	n, archive := &instance{path: w.home, retention: "archived"}, w.archivePath()
	w.nodes = []*instance{n}
	must(datadir.CreateCluster([]datadir.Place{{Path: w.home}},
		datadir.Options{Clients: clients, Admins: []string{"admin"}}))
	w.start(n)
	w.writeAndArchive()
	made := func(name string, args ...string) string {
		path := w.newPath(name)
		w.juno(append(args, path)...)
		return path
	}
	older, standby := made("older", "backup", w.home), made("standby", "backup", w.home)
	order := w.signHalt("copies are made")
	check(n.Halt(order))
	restart(w, n) // the log goes on during a halt
	halted := made("backup", "backup", w.home)
	restart(w, n)

	for _, want := range []bool{true, false} {
		w.archiveAll()
		if out := w.juno("status", w.home); strings.Contains(string(out), "halted") != want {
			haltLasts.failf("juno status, want halted: %t\n%s", want, out)
		}
		export := made("export", "snapshot", "export", "--whole", w.home)
		w.juno("restore", w.home, standby, "--update")
		updated := made("updated", "backup", halted)
		w.juno("restore", export, updated, "--update")
		behind := &instance{
			path: made("behind-its-archive", "backup", older), retention: "archived",
		}
		w.configure(behind)
		rewound := made("rewound", "restore", archive, "--keys", older, "--to", "2")
		for _, path := range []string{
			made("backup", "backup", w.home), made("standby", "backup", standby),
			updated, behind.path,
			made("restored", "restore", w.home),
			made("held", "restore", w.home, "--hold-deadlines"),
			made("combined", "restore", older, "--from", w.home),
			made("from-archive", "restore", archive, "--keys", older),
			made("from-export", "restore", export, "--keys", halted),
		} {
			if path == behind.path {
				l := must(node.OpenFor(takeover.Follow, path, node.Options{}))
				check(errors.Join(must(l.Internal().Standby()).CatchUp(w.ctx), l.Close()))
			}
			// This start archives nothing, so the original goes on.
			check(must(node.OpenFor(takeover.Promote, path, node.Options{})).Close())
			w.wantHalted(path, want, order)
			w.juno("resume", path)
			w.wantHalted(path, false, order)
			if log := w.juno("log", path); strings.Count(string(log), order.Reason) != 1 {
				haltLogged.failf("%s has the log\n%s", filepath.Base(path), log)
			}
		}
		w.wantHalted(made("continued", "recover", "continue", rewound), want, order)
		w.wantHalted(made("sandbox", "restore", w.home, "--sandbox"), false, order)
		w.administer("resume", w.home)
	}
}

// wantHalted starts a directory twice, since the first start could lose its halt. If it is to be
// writable, it first gets an old order again.
func (w *world) wantHalted(path string, want bool, old *juno.ModeChange) {
	for range 2 {
		l := must(node.Open(path, node.Options{}))
		if !want {
			_ = l.Halt(old) // the command shows whether it was obeyed
		}
		all, err := must(l.Client(operator)).SubmitEach(w.ctx, []string{noEffect}, juno.Single, nil)
		check(errors.Join(err, l.Close()))
		if err := all[0].Err; errors.Is(err, juno.ErrHalted) != want || !want && err != nil {
			haltLasts.failf("a command to %s: %v; want halted: %t", filepath.Base(path), err, want)
		}
	}
}
