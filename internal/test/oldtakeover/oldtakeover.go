// Package oldtakeover gives a directory the files that a takeover left under release 0.9.0, where
// any write made a copy a writer, and juno resume fenced the other directories. The present release
// makes no such takeover, but must go on from those that were made.
//
// A test calls [ByWrite] or [ByResume] on a stopped directory, and then starts it as usual. The
// scripts of cmd/juno have the command oldtakeover for that.
package oldtakeover

import (
	"errors"

	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// ByWrite makes a copy a writer that replaces nobody. Its next start logs its first entry.
func ByWrite(path string) error { return takeOver(path, false) }

// ByResume makes a copy a writer whose archived entries fence the others. Its next start
// logs its first entry.
func ByResume(path string) error { return takeOver(path, true) }

func takeOver(path string, resumed bool) error {
	reader, err := node.OpenReader(path, node.Options{})
	if err != nil {
		return err
	}
	first, fsys := reader.Status().Last.Index+1, vfs.OS{}
	before, w := lineage.Read(fsys, path).UpTo(first-1), lineage.Draw(first, resumed)
	return errors.Join(reader.Close(), append(before, w).Write(fsys, path),
		copymark.Clear(fsys, path))
}
