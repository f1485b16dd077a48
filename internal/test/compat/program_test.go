package compat

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// patience ends a wait that would otherwise last for ever.
const patience = launch.Timeout

// program is the path of a juno binary: current(t), or release.program(t).
type program string

// result is how a command ended. err is nil for exit code 0, and otherwise has the output.
type result struct {
	stdout, stderr string
	code           int
	err            error
}

func capture(cmd *exec.Cmd) result {
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%.4000s%.4000s", cmd, err, &stdout, &stderr)
	}
	return result{stdout.String(), stderr.String(), cmd.ProcessState.ExitCode(), err}
}

// try runs the program to its end.
func (p program) try(t *testing.T, args ...string) result { return p.tryIn(t, "", args...) }

// tryIn is try with a working directory.
func (p program) tryIn(t *testing.T, dir string, args ...string) result {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, string(p), args...)
	cmd.Dir = dir
	// A release would warn of the unknown setting with which these tests trust the clock.
	if p != program(testenv.Juno(t)) {
		cmd.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool {
			return strings.HasPrefix(variable, "JUNO_CLOCK_TRUSTED_UNTIL=")
		})
	}
	return capture(cmd)
}

// run runs the program, requires exit code 0, and returns the standard output.
func (p program) run(t *testing.T, args ...string) string {
	t.Helper()
	r := p.try(t, args...)
	check(t, r.err)
	return r.stdout
}

// refuses requires that a command fails, and says why.
func (p program) refuses(t *testing.T, why string, args ...string) {
	t.Helper()
	if r := p.try(t, args...); r.code == 0 || !strings.Contains(r.stdout+r.stderr, why) {
		t.Errorf("%s %q: want a failure with %q, got exit code %d\n%s%s", filepath.Base(string(p)),
			args, why, r.code, r.stdout, r.stderr)
	}
}

// shell runs commands or queries in one juno shell, and returns the rows of each. at names the
// ledger, as in {dir} or {"--connect", dir, "--as", "alice"}.
func (p program) shell(t *testing.T, at []string, texts ...string) [][]row {
	t.Helper()
	args := append([]string{"shell", "--format", "json"}, at...)
	for _, text := range texts {
		args = append(args, "-c", text)
	}
	results := decodeAll[[]row](t, p.run(t, args...))
	if len(results) != len(texts) {
		t.Fatalf("%d results for %q", len(results), texts)
	}
	return results
}

// decodeAll decodes a sequence of JSON values. Numbers stay exact.
func decodeAll[T any](t *testing.T, text string) (all []T) {
	t.Helper()
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	for d.More() {
		var value T
		if err := d.Decode(&value); err != nil {
			t.Fatalf("%v in %.500s", err, text)
		}
		all = append(all, value)
	}
	return all
}

// process is a running server.
type process = launch.Process

// serve starts a server and waits until it listens at address. The server ends with the test; if
// that has failed, its output is logged.
func (p program) serve(t *testing.T, address string, args ...string) *process {
	t.Helper()
	cmd := exec.Command(string(p), append(args, "--listen", address)...)
	cmd.Env = ports.Share(4)
	return testcluster.Serve(t, cmd, "")
}
