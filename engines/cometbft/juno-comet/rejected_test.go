package main

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"

	"juno/internal/cli"
	"juno/internal/directory/rejection"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// A supervisor must not restart a node whose state was rejected, and its remedy has to work.
func TestRejectedStateNeedsAReset(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	w.call(t.Context(), w.client, 1, "CreateAccount sink")
	w.awaitAll()
	w.Stop(3)
	w.check(rejection.Write(vfs.OS{}, w.path(2), rejection.Record{}))

	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	start := exec.CommandContext(ctx, os.Args[0], "start", w.path(2))
	start.Env = append(os.Environ(), asProgram+"="+asValidator)
	for command, want := range map[*exec.Cmd]string{
		start: "`juno-comet reset " + w.path(2) + "`",
		exec.Command(testenv.Juno(t), "status", w.path(2)): rejection.FileName,
	} {
		out, err := command.CombinedOutput()
		code := cli.ExitCode(command.ProcessState.ExitCode())
		if code != cli.ExitVerify || !strings.Contains(string(out), want) {
			t.Fatalf("%s: %v, want exit code 3 and %q:\n%s", command, err, want, out)
		}
	}
	w.reset(2)
	w.awaitOutput("sink", "shell", w.path(2), "-c", "SELECT name FROM accounts")
}
