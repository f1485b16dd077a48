package main

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/cli"
)

func TestRefusalsChangeNothing(t *testing.T) {
	w, _ := createTown(t, validators, "bank")
	w.run("init", w.path(3))
	before := w.files()
	for want, words := range map[string][]string{
		"engine is cometbft": {"init", w.dir},
		"with a port below":  {"init", w.path(0), "--apart", "70000"},
		"missing port":       {"join", w.path(0), "--listen", "nowhere"},
		"config.toml":        {"join", w.path(0), "--from", w.path(1)},
		"already":            {"join", w.path(3)},
		"has not ended":      {"move", w.path(0), w.path(1)},
	} {
		var out bytes.Buffer
		code := program().Run(t.Context(), cli.Console{Out: &out, Err: &out}, words)
		if code == 0 || !strings.Contains(out.String(), want) {
			t.Errorf("%s: exit code %d: %s; want %q", words, code, &out, want)
		}
		if !maps.Equal(w.files(), before) {
			t.Fatalf("%s has changed the directories", words)
		}
	}
}

// files returns the contents of all files and folders, apart from locks.
func (w *town) files() map[string]string {
	all := make(map[string]string)
	w.check(filepath.WalkDir(w.dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Name() != "LOCK" {
			text, _ := os.ReadFile(path) // a folder has none
			all[path] = string(text)
		}
		return err
	}))
	return all
}

func (w *town) check(errs ...error) {
	w.t.Helper()
	if err := errors.Join(errs...); err != nil {
		w.t.Fatal(err)
	}
}
