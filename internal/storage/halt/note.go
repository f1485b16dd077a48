package halt

import (
	"encoding/json"
	"path/filepath"

	"juno"
	"juno/internal/storage/copymark"
	"juno/vfs"
)

// note is the file copymark.HaltName: the newest halt that a directory has heard of. It stays after
// the resume, whose number is higher.
type note struct {
	Number uint64 `json:"number"`
	// Order is the administrators' signed juno.ModeChange, if the node has received it.
	Order []byte `json:"order,omitempty"`
}

func readNote(fsys vfs.FS, dir string) (n note) {
	b, _ := vfs.ReadFile(fsys, filepath.Join(dir, copymark.HaltName), 2*orderBytesMax)
	_ = json.Unmarshal(b, &n) // most ledgers were never halted
	return n
}

// Note records a halt in a directory, durably, unless that knows as much. order may be nil.
func Note(fsys vfs.FS, dir string, number uint64, order []byte) error {
	old := readNote(fsys, dir)
	if number < old.Number || number == old.Number && (old.Order != nil || order == nil) {
		return nil
	}
	b, err := json.Marshal(note{number, order})
	if err != nil {
		return err
	}
	return vfs.WriteFile(fsys, filepath.Join(dir, copymark.HaltName), b)
}

// Order returns the signed order of a halt, if a directory has it, and otherwise nil.
func Order(fsys vfs.FS, dir string, number uint64) *juno.ModeChange {
	m, err := juno.ParseModeChange(readNote(fsys, dir).Order)
	if err != nil || m.Nonce != number {
		return nil
	}
	return m
}
