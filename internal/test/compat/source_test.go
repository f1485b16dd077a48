package compat

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// The Go programs that were written for a release compile unchanged, and print what they printed
// with it. With -releases they are also built with the release, which checks the expected output.
func TestGoPrograms(t *testing.T) {
	testenv.Long(t)
	listTree(t)
	eachRelease(t, func(t *testing.T, r release) {
		fixtures, err := filepath.Abs(r.file("."))
		check(t, err)
		dirs, _ := filepath.Glob(filepath.Join(fixtures, "programs", "*"))
		if len(dirs) == 0 {
			t.Skip("the release has no programs")
		}
		for _, dir := range dirs {
			name := filepath.Base(dir)
			t.Run(name+"/current", func(t *testing.T) { runGo(t, moduleRoot, dir, fixtures) })
			t.Run(name+"/released", func(t *testing.T) { runGo(t, r.source(t), dir, fixtures) })
		}
	})
}

// runGo builds the program in dir with the packages of a module, and compares its output.
func runGo(t *testing.T, module, dir, fixtures string) {
	t.Helper()
	binary := filepath.Join(t.TempDir(), "program")
	check(t, goBuild(module, binary, filepath.Join(dir, "main.go")))
	var args []string
	for range 4 {
		args = append(args, testcluster.Address(t, 1))
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, binary, append(args, fixtures)...)
	cmd.Dir = t.TempDir()
	got := capture(cmd)
	check(t, got.err)
	want, err := os.ReadFile(filepath.Join(dir, "output.txt"))
	check(t, err)
	if got.stdout != string(want) {
		t.Errorf("output:\n%s\nwant:\n%s", got.stdout, want)
	}
}
