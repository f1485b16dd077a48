package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"juno"
	"juno/internal/recovery/takeover"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestHealth has a node report silent peers, a voting record from an old copy, and an archive with
// entries that all nodes have lost.
func TestHealth(t *testing.T) {
	t.Parallel()
	w, old := newTown(t), t.TempDir()
	vault := filepath.Join(t.TempDir(), "vault")
	w.call(t.Context(), w.client, 1, "CreateAccount sink")
	w.awaitAll()

	w.check(w.Nodes[2].Signal(syscall.SIGSTOP), w.Nodes[3].Signal(syscall.SIGSTOP))
	w.awaitOutput("node1 hears no quorum", "shell", w.path(0), "--read", "local", "-c", "SELECT 1")
	w.awaitOutput("--read local", "shell", w.path(0), "-c", "SELECT 1")
	if log := w.Nodes[0].Tail(); strings.Contains(log, "pong timeout") {
		t.Errorf("only CometBFT's ping has noticed the silence:\n%s", log)
	}
	w.check(w.Nodes[2].Signal(syscall.SIGCONT), w.Nodes[3].Signal(syscall.SIGCONT))

	w.StopAll()
	w.juno("scrub", w.path(0))
	w.check(os.CopyFS(old, os.DirFS(w.dir)))
	putBack := func(i int) {
		from := filepath.Join(old, filepath.Base(w.path(i)))
		w.check(os.RemoveAll(w.path(i)), os.CopyFS(w.path(i), os.DirFS(from)))
	}
	for i := range 3 { // so every block needs the vote of node1
		w.start(i)
	}
	for n := juno.RequestID(2); n < 6; n++ {
		w.call(t.Context(), w.client, n, "transfer(source0->sink, 1%1)")
	}
	w.juno("archive", w.path(0), "--to", vault)
	w.Stop(1)
	putBack(0)
	w.StartAll()
	w.awaitOutput("its voting record lacks", "status", "--connect", w.dir)

	w.StopAll()
	for i := range validators {
		putBack(i)
	}
	w.Configure("engine = cometbft\narchive = " + vault)
	w.StartAll()
	for id := range w.Running() {
		w.awaitOutput("differs from the archive", "shell", w.Paths[id-1], "-c", "SELECT 1")
	}
	w.awaitOutput(takeover.Differs, "status", "--connect", w.dir)
	out, err := w.connect("bank").SubmitEach(t.Context(), []string{"CreateAccount b"},
		juno.Single, nil)
	if err == nil {
		err = out[0].Err
	}
	if !errors.Is(err, juno.ErrRefused) {
		t.Errorf("a command that would fork from the archive: %v, want a refusal", err)
	}
}

func (w *town) juno(words ...string) string {
	w.t.Helper()
	out, err := exec.Command(testenv.Juno(w.t), words...).CombinedOutput()
	if err != nil {
		w.t.Fatalf("juno %s: %v\n%s", words, err, out)
	}
	return string(out)
}

// awaitOutput repeats a subcommand of juno until it prints a text, and returns that output.
func (w *town) awaitOutput(want string, words ...string) (output string) {
	w.t.Helper()
	w.check(testcluster.Poll(w.t.Context(), func() error {
		out, err := exec.Command(testenv.Juno(w.t), words...).CombinedOutput()
		if output = string(out); !strings.Contains(output, want) {
			return fmt.Errorf("juno %s: %v, want %q:\n%s", words, err, want, out)
		}
		return nil
	}))
	return output
}

// TestMissingLink: node2 and node4 reach each other only on Juno's transport. Status names that,
// and with node1 down they still count as a quorum, because node3 relays.
func TestMissingLink(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	for _, l := range w.wires {
		l.set(l.from == 1 && l.to == 3 || l.from == 3 && l.to == 1)
	}
	w.awaitOutput("does not reach node4: no connection to its validator port",
		"status", "--connect", w.dir)
	w.Stop(1)
	w.call(t.Context(), w.client, 1, "CreateAccount sink")
	testcluster.Await(t, "status to report only that a node is down", func() bool {
		status := exec.Command(testenv.Juno(t), "status", "--connect", w.dir)
		return status.Run() != nil && status.ProcessState.ExitCode() == 13
	})
}
