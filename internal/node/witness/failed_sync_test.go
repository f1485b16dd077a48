package witness

import (
	"testing"

	"juno/internal/sys/vfs"
	"juno/verify"
)

// TestOpenMakesHeadsDurable: a restarted witness answers from the heads that it finds, so a power
// failure must not take one back, although its write had failed.
func TestOpenMakesHeadsDurable(t *testing.T) {
	mem := vfs.NewMem()
	if _, err := Create(mem, "/w", "w", verify.NoteByWitness, seedOf("w")); err != nil {
		t.Fatal(err)
	}
	fault := vfs.NewFault(mem)
	fault.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSyncDir {
			return vfs.ErrInjected
		}
		return nil
	})
	head := (&Witness{dir: "/w"}).headPath(originHash("log"))
	if err := vfs.WriteFile(fault, head, []byte("head")); err == nil {
		t.Fatal("the sync has not failed")
	}
	w, err := Open(mem, "/w", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	if _, err := mem.CrashClone(0).Stat(head); err != nil {
		t.Error(err)
	}
}
