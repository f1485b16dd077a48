package testenv

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// programsVariable names the directory in which .ci/test has built the programs.
const programsVariable = "TEST_PROGRAMS"

// Version is the version that the program returned by [Juno] reports.
const Version = "test"

// Juno returns the path of the juno program of the working tree.
func Juno(t testing.TB) string {
	t.Helper()
	return Program(t, "juno/cmd/juno", Version)
}

var programs sync.Map // by name, a function that builds the program once

// Program returns the path of a main package of the module, built with a version. Under make it was
// built before the first test started, so that no compiler competes with its processes. Under plain
// go test it is built once for each package of tests.
func Program(t testing.TB, main, version string) string {
	t.Helper()
	name := path.Base(main) + "-" + version
	if dir := os.Getenv(programsVariable); dir != "" {
		program, err := exec.LookPath(filepath.Join(dir, name))
		if err != nil {
			t.Fatalf("%v; .ci/test should build it", err)
		}
		return program
	}
	first, _ := programs.LoadOrStore(name, sync.OnceValues(func() (string, error) {
		return build(name, main, version)
	}))
	program, err := first.(func() (string, error))()
	if err != nil {
		t.Fatal(err)
	}
	return program
}

// build puts a program into the module's directory bin. It replaces the file in one step, because
// the tests of another package may be starting it.
func build(name, main, version string) (string, error) {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "juno").Output()
	if err != nil {
		return "", fmt.Errorf("find the module: %w", err)
	}
	root := strings.TrimSpace(string(out))
	program := filepath.Join(root, "bin", name)
	partial := fmt.Sprintf("%s.%d", program, os.Getpid())
	out, err = exec.Command("go", "build", "-C", root, "-buildvcs=false", "-o", partial,
		"-ldflags=-s -w -X main.version="+version, main).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("build %s: %w\n%s", main, err, out)
	}
	return program, os.Rename(partial, program)
}
