package metamorphic

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/node/health"
	"juno/internal/node/server"
	"juno/internal/test/testenv"
)

// TestOneWriter lets copies meet their original through its archive.
func TestOneWriter(t *testing.T) {
	testenv.Slow(t)
	run := func(name string, nodes int, f func(*world)) {
		t.Run(name, func(t *testing.T) {
			c := reference(testenv.Juno(t), juno.RulesVersion())
			c.retention = slices.Repeat([]string{"archived"}, nodes)
			if failed := inWorld(t.Context(), c, func(w *world) {
				w.create()
				w.writeAndArchive()
				f(w)
			}); failed != nil {
				t.Fatal(failed)
			}
		})
	}
	for _, how := range []string{"backup", "restore", "restore --update"} {
		run(how, 1, func(w *world) { w.writeToCopy(strings.Fields(how)) })
	}
	run("cluster", 4, (*world).rollBackAll)
}

func (w *world) writeAndArchive() {
	check(w.submit(operator, []string{"ObserveAccounts"}, juno.Single))
	w.certify()
	w.juno("archive", w.nodes[0].path, "--to", w.archivePath())
}

// writeToCopy promotes a copy beside its stopped original, which the archive then fences.
func (w *world) writeToCopy(command []string) {
	n, staging := w.nodes[0], w.newPath("staging")
	w.stop(n)
	entries := func() observation {
		return observation{"log": strings.Split(string(w.juno("log", n.path)), "\n")}
	}
	log := entries()
	w.juno(append(command, n.path, staging)...)
	w.wantRefusingCopy(staging)
	w.juno("promote", staging, "--accept-loss")
	w.juno("shell", staging, "--as", operator, "-c", `Open "test"`)
	w.juno("archive", staging, "--to", w.archivePath())
	w.juno("status", staging)
	w.wantUnhealthy("another copy has taken over", n.path)
	if _, err := node.Open(n.path, node.Options{}); !errors.Is(err, juno.ErrReadOnly) {
		oneWriter.failf("a start of the replaced original: %v", err)
	}
	oneWriter.compare("the log before", log, "the log after", entries())
}

func (w *world) wantUnhealthy(reason, path string) {
	for _, verb := range []string{"status", "scrub"} {
		out, err := w.execute(w.program, verb, path)
		if err == nil || !strings.Contains(string(out), reason) {
			oneWriter.failf("juno %s: want a failure with %q: %v\n%s", verb, reason, err, out)
		}
	}
}

// rollBackAll puts all nodes back to images of their disks that lack an archived entry.
func (w *world) rollBackAll() {
	whileAllStopped := func(f func(path string)) {
		check(w.disconnect())
		for _, n := range w.nodes {
			w.stop(n)
			f(n.path)
		}
		for _, n := range w.nodes {
			w.start(n)
		}
	}
	backup := w.newPath("backup")
	w.juno("backup", w.nodes[0].path, backup)
	_, err := server.Open(backup, server.Options{Listen: w.nodes[0].spare})
	if !errors.Is(err, juno.ErrReadOnly) {
		oneWriter.failf("serving a voter's backup: %v", err)
	}
	whileAllStopped(func(path string) { must(w.execute("cp", "-Rp", path, path+".image")) })
	w.writeAndArchive()
	whileAllStopped(func(path string) {
		check(os.RemoveAll(path))
		check(os.Rename(path+".image", path))
	})
	for _, n := range w.nodes {
		await("the report of the loss", func() bool {
			r := must(n.Report(w.ctx))
			return strings.Contains(r.Storage.Damage, "juno recover") && !health.Works(r)
		})
	}
	_, err = w.execute(w.program, "shell", "--connect", w.home, "--as", operator, "-c", `Open "x"`)
	if err == nil || !strings.Contains(err.Error(), "differs from the archive") {
		oneWriter.failf("a command after the loss: %v", err)
	}
}
