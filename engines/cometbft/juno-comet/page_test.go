package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// TestPage types what docs/operate/ENGINES.md tells operators to do.
func TestPage(t *testing.T) {
	root := filepath.Join("..", "..", "..")
	bin := t.TempDir()
	if err := os.Symlink(testenv.Juno(t), filepath.Join(bin, "juno")); err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprintf("#!/bin/sh\n%s=1 exec '%s' \"$@\"\n", asProgram, self)
	if err := os.WriteFile(filepath.Join(bin, "juno-comet"), []byte(text), 0o700); err != nil {
		t.Fatal(err)
	}
	typist.Session(t, filepath.Join(root, "docs", "operate", "ENGINES.md"), bin)
}
