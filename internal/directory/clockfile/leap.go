package clockfile

import (
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// LeapName is the control file that records the leap of the clock at which a node has stopped.
const LeapName = "clock.leap"

// Leap is a jump of the clock. For example, if the clock shows Friday one second after it has shown
// Monday noon, From is one second after Monday noon, and To is Friday.
type Leap struct {
	From juno.Millis `json:"from"`
	To   juno.Millis `json:"to"`
}

// ReadLeap returns the leap that a directory records, or the zero Leap.
func ReadLeap(fsys vfs.FS, dir string) (Leap, error) {
	return controlfile.ReadJSON[Leap](fsys, filepath.Join(dir, LeapName), bytesMax)
}

// WriteLeap records a leap, durably and atomically.
func WriteLeap(fsys vfs.FS, dir string, leap Leap) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, LeapName), leap)
}

// ForgetLeap durably removes the record of a leap.
func ForgetLeap(fsys vfs.FS, dir string) error {
	if err := fsys.Remove(filepath.Join(dir, LeapName)); err != nil {
		return err
	}
	return fsys.SyncDir(dir)
}
