package halt

import (
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// note is the file copymark.HaltName: the newest halt that a directory has heard of. It stays after
// the resume, whose number is higher.
type note struct {
	Number uint64 `json:"number"`
	// Order is the administrators' signed juno.ModeChange, if the node has received it.
	Order []byte `json:"order,omitempty"`
}

// readNote returns the note of a directory, or none if that is damaged. The hard state in the log
// has the halt too, once a node has obeyed it. CheckNote reports the damage.
func readNote(fsys vfs.FS, dir string) note {
	n, _ := loadNote(fsys, dir)
	return n
}

// CheckNote returns an error if a directory's note of its newest halt is damaged.
func CheckNote(fsys vfs.FS, dir string) error {
	_, err := loadNote(fsys, dir)
	return err
}

func loadNote(fsys vfs.FS, dir string) (note, error) {
	return controlfile.ReadJSON[note](fsys, filepath.Join(dir, copymark.HaltName), 2*orderBytesMax)
}

// Note durably records a halt in a directory. Nothing is written if the directory has a newer halt.
// If it has the same halt, Note only adds a signed order that was missing.
func Note(fsys vfs.FS, dir string, s State) error {
	old := readNote(fsys, dir)
	if s.Number < old.Number || s.Number == old.Number && (old.Order != nil || s.Order == "") {
		return nil
	}
	path := filepath.Join(dir, copymark.HaltName)
	return controlfile.WriteJSON(fsys, path, note{s.Number, []byte(s.Order)})
}

// Order returns the signed order of a directory's newest halt, or nil if the directory lacks it.
// The halt may have ended. Its number is the Nonce of the order.
func Order(fsys vfs.FS, dir string) *juno.ModeChange {
	m, err := juno.ParseModeChange(readNote(fsys, dir).Order)
	if err != nil {
		return nil
	}
	return m
}
