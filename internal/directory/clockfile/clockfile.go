// Package clockfile keeps the control file clock, with which the only voter of a ledger remembers
// the times that queries have asked for. A query AS OF 12:00 is answered only once no entry can get
// that time or an earlier one. The file keeps that true after a restart with a slow clock.
//
// The file is JSON with a checksum (package controlfile). It does not cover the queries of other
// processes that read the directory, because those write nothing there.
package clockfile

import (
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// Name is the name of the file in a ledger's directory.
const Name = "clock"

// bytesMax is far above the size of the file.
const bytesMax = 1 << 10

// stored is the content of the file. For example, after a query for 12:00:00.000 and a clean stop,
// Floor is 12:00:00.001.
type stored struct {
	Floor juno.Millis `json:"floor"`
}

// Read returns the earliest time that a new entry may get. It is 0 if the file is absent or
// damaged.
func Read(fsys vfs.FS, dir string) (floor juno.Millis, _ error) {
	file, err := controlfile.ReadJSON[stored](fsys, filepath.Join(dir, Name), bytesMax)
	return file.Floor, err
}

// Write stores the earliest time that a new entry may get, durably and atomically.
func Write(fsys vfs.FS, dir string, floor juno.Millis) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, Name), stored{floor})
}
