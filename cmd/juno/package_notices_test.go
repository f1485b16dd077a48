package main

import (
	"debug/buildinfo"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// checkNotices requires the notices in a directory to cover every module of a program.
func checkNotices(t *testing.T, program, dir string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "THIRD_PARTY_NOTICES"))
	if err != nil {
		t.Fatal(err)
	}
	info, err := buildinfo.ReadFile(program)
	if err != nil || len(info.Deps) == 0 {
		t.Fatalf("%s lists no modules: %v", program, err)
	}
	wanted := []string{
		"The Go runtime", "uPlot", "fzstd",
		"Amazon.com, Inc.",                 // from a NOTICE file
		"zstd/internal/xxhash/LICENSE.txt", // of code that a module has copied
	}
	for _, m := range info.Deps {
		if m.Path != "juno" {
			wanted = append(wanted, "= "+m.Path+" "+m.Version+": ")
		}
	}
	for _, want := range wanted {
		if !strings.Contains(string(text), want) {
			t.Errorf("the notices of %s lack %q", program, want)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "LICENSE")); err != nil {
		t.Error(err)
	}
}
