//go:build unix

package launch

import (
	"errors"
	"os/exec"
	"strings"
	"testing"
)

func start(t *testing.T, script string) *Process {
	t.Helper()
	p, err := Start(exec.Command("sh", "-c", script), "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Kill)
	return p
}

func TestReadyReportsAnEarlyEnd(t *testing.T) {
	err := start(t, "echo another process listens on $((79 + 1)) >&2; exit 3").Ready()
	exit, ok := errors.AsType[*exec.ExitError](err)
	if !ok || exit.ExitCode() != 3 || !strings.Contains(err.Error(), "listens on 80") {
		t.Errorf("got %v, want exit code 3 and the output", err)
	}
}

func TestStopWantsExitCodeZero(t *testing.T) {
	for code, clean := range map[string]bool{"0": true, "1": false} {
		p := start(t, "trap 'exit "+code+"' TERM; echo node1 listens on 80; while :; do :; done")
		if err := p.Ready(); err != nil {
			t.Fatal(err)
		}
		if err := p.Stop(); (err == nil) != clean || p.Running() {
			t.Errorf("exit code %s: %v, running: %t", code, err, p.Running())
		}
	}
}
