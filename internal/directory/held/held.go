// Package held reads and writes the file "held" of a ledger's directory.
//
// The file remembers a position whose history was verified while the ledger was open. A position is
// the index of an entry and its chain hash. The next start verifies only the later entries, and a
// log that lacks the position is known to be an older copy. The full check is juno verify. A
// position whose hash is all zeros stands for an entry that is known to exist, but that no source
// could supply.
//
// The file has a version (1 byte), the ledger's id (32), the position (40), and a tagged SHA-256 of
// those fields (32). A file in any other form counts as absent.
package held

import (
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

// Name is the name of the file.
const Name = "held"

const (
	version   = 1
	fileBytes = 1 + juno.HashBytes + 8 + juno.HashBytes + juno.HashBytes
	tag       = "juno1/held"
)

// Read returns the position that a directory remembers of a ledger, or zero.
func Read(fsys vfs.FS, dir string, ledger juno.ClusterID) juno.Pos {
	b, err := vfs.ReadFile(fsys, filepath.Join(dir, Name), fileBytes)
	body, ok := juno.CutSum(b, tag)
	if err != nil || !ok {
		return juno.Pos{}
	}
	d := juno.NewDecoder(body)
	d.Version(version, "held position")
	cluster, pos := d.Hash(), d.Pos()
	if d.Done() != nil || cluster != ledger {
		return juno.Pos{}
	}
	return pos
}

// Write replaces the file.
func Write(fsys vfs.FS, dir string, ledger juno.ClusterID, pos juno.Pos) error {
	b := append([]byte{version}, ledger[:]...)
	b = juno.AppendSum(juno.AppendPos(b, pos), tag)
	return vfs.WriteFile(fsys, filepath.Join(dir, Name), b)
}
