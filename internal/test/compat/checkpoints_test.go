package compat

import (
	"fmt"
	"path/filepath"
	"testing"
)

// Exports and archives carry checkpoints, and 0.5.0, which skips them, reads both and a copy.
func TestReleaseReadsCheckpoints(t *testing.T) {
	old, now, top := release("d5df7d8").program(t), current(t), t.TempDir()
	t.Parallel()
	at := func(name string) string { return filepath.Join(top, name) }
	old.run(t, "init", at("books"), "--checkpoint-every", "5")
	for day := range 2 {
		args := []string{"shell", at("books")}
		for i := range 12 {
			args = append(args, "-c", fmt.Sprintf(`Open "a%d-%d"`, day, i))
		}
		now.run(t, args...)
		now.run(t, "archive", at("books"), "--to", at("archive"))
		now.run(t, "restore", at("archive"), at("copy"), "--update")
	}
	now.run(t, "snapshot", "export", at("books"), at("export"), "--whole")
	for _, name := range []string{"export", "archive", "copy"} {
		hasCheckpoints(t, at(name))
		old.run(t, "verify", at(name))
		old.run(t, "restore", at(name), at(name+"-restored"))
	}
	runIn(t, moduleRoot, "python", "python3", "juno_export.py", "verify", at("export"))
	runIn(t, moduleRoot, "typescript", "node", "verify.js", at("export"))
}
