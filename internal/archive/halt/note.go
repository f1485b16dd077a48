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

// Note durably records the halt with the given number in a directory. order is the signed
// juno.ModeChange, or nil. Nothing is written if the directory has a newer halt. If it has the same
// halt, Note only adds a signed order that was missing.
func Note(fsys vfs.FS, dir string, number uint64, order []byte) error {
	old := readNote(fsys, dir)
	if number < old.Number || number == old.Number && (old.Order != nil || order == nil) {
		return nil
	}
	return controlfile.WriteJSON(fsys, filepath.Join(dir, copymark.HaltName), note{number, order})
}

// Order returns the signed order of a halt, if a directory has it, and otherwise nil. The number of
// a halt is the Nonce of its order.
func Order(fsys vfs.FS, dir string, number uint64) *juno.ModeChange {
	m, err := juno.ParseModeChange(readNote(fsys, dir).Order)
	if err != nil || m.Nonce != number {
		return nil
	}
	return m
}
