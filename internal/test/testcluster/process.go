package testcluster

import (
	"os/exec"
	"testing"

	"juno/internal/sys/launch"
)

// Spawn runs a process at most until the test ends, and shows the end of its output if the test has
// failed. All output is appended to the file log, unless that is empty.
func Spawn(t testing.TB, cmd *exec.Cmd, log string) (*launch.Process, error) {
	p, err := launch.Start(cmd, log)
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() {
		p.Kill()
		if t.Failed() {
			t.Log(p.Failure())
		}
	})
	return p, nil
}

// Serve is like Spawn, for a node or a gateway. It returns once the process listens, or else fails
// the test.
func Serve(t testing.TB, cmd *exec.Cmd, log string) *launch.Process {
	t.Helper()
	p, err := Spawn(t, cmd, log)
	if err == nil {
		err = p.Ready()
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}
