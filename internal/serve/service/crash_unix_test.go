//go:build unix

package service

import (
	"context"
	"flag"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"

	"juno/internal/cli"
)

// TestCrashingProcess is the process of TestACrashHasNoExitCode. It does nothing without arguments.
func TestCrashingProcess(*testing.T) {
	if flag.NArg() == 0 {
		return
	}
	verb := func(name string, crash func()) cli.Verb {
		action := func(context.Context, cli.Console, []string) error {
			go crash()
			select {}
		}
		return cli.Verb{Name: name, Setup: cli.NoFlags(action)}
	}
	os.Args = append(os.Args[:1], flag.Args()...)
	Main(&cli.Program{Name: "crash", Verbs: []cli.Verb{
		verb("panic", func() { panic("a broken invariant") }),
		verb("fatal", new(sync.Mutex).Unlock),
	}})
}

// The shell allows core dumps, which must not be written because they would have private keys.
func TestACrashHasNoExitCode(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"panic", "fatal"} {
		cmd := exec.Command("sh", "-c", `ulimit -c "$(ulimit -H -c)"; exec "$@"`, "sh", program,
			"-test.run=^TestCrashingProcess$", kind)
		cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "GOTRACEBACK=")
		out, err := cmd.CombinedOutput()
		status := cmd.ProcessState.Sys().(syscall.WaitStatus)
		if status.Signal() != syscall.SIGABRT || status.CoreDump() ||
			!strings.HasPrefix(string(out), kind) {
			t.Errorf("%s: %v, want SIGABRT without a core dump; output: %.200s", kind, err, out)
		}
	}
}
