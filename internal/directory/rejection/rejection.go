// Package rejection records in a node's directory that the other voters have contradicted the
// node's state (docs/internals/SPECIFICATION.md, H4). The node is then in quarantine: it does not
// serve that state, and writes the details into a folder for its operator. Every checksum of such a
// state is valid, so without the record the next process would serve it.
//
// The record is the control file state.rejected; see docs/internals/FORMATS.md. It exists from the
// beginning of a quarantine until the voters confirm the state, or the state is deleted with the
// log. A second file keeps the [Outcomes] of the rejected state.
package rejection

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/cluster/statecheck"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// FileName is the name of the record in a directory.
const FileName = "state.rejected"

// fileBytesMax leaves space for the fields of later releases.
const fileBytesMax = 4 << 10

// Record says which state hash the voters have agreed on after the entry Index. It is zero if that
// is not known. That is so if the file is damaged, or if a consensus engine such as CometBFT has
// found the difference by itself.
type Record struct {
	Index  juno.Index
	Agreed juno.Hash
}

// stored is a Record as JSON.
type stored struct {
	Index  uint64 `json:"index"`
	Agreed string `json:"agreed"`
}

// Read returns the record of a directory, and whether it has one. A damaged file counts as a
// record, because it exists only for a rejected state.
func Read(fsys vfs.FS, dir string) (_ Record, rejected bool) {
	s, err := controlfile.ReadJSON[*stored](fsys, filepath.Join(dir, FileName), fileBytesMax)
	if s == nil {
		return Record{}, err != nil
	}
	agreed, err := hex.DecodeString(s.Agreed)
	if err != nil || len(agreed) != len(juno.Hash{}) {
		return Record{}, true
	}
	return Record{juno.Index(s.Index), juno.Hash(agreed)}, true
}

// Write replaces the record of a directory, durably and atomically.
func Write(fsys vfs.FS, dir string, r Record) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, FileName),
		stored{uint64(r.Index), r.Agreed.String()})
}

// Clear removes the record of a directory durably, if there is one.
func Clear(fsys vfs.FS, dir string) error { return remove(fsys, dir, FileName) }

func remove(fsys vfs.FS, dir, name string) error {
	err := fsys.Remove(filepath.Join(dir, name))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return fsys.SyncDir(dir)
}

// Err returns the statecheck.ErrDiffers of a directory that has a record.
func Err(dir string) error {
	return fmt.Errorf("%w, as %s records", statecheck.ErrDiffers, filepath.Join(dir, FileName))
}
