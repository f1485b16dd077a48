package feed

import (
	"testing"

	"juno/vfs"
)

// TestCursorAfterFailedWrite: the cursor that a feed resumes from survives a power failure, or the
// same entries would go out again as another message.
func TestCursorAfterFailedWrite(t *testing.T) {
	for n, failed := 1, true; failed; n++ {
		mem := vfs.NewMem()
		fault := vfs.NewFault(mem)
		fault.FailAt(n)
		failed = (&cursor{Ledger: "l", Next: 5, Until: 9}).write(fault, "/cursor") != nil
		resumed, err := readCursor(mem, "/cursor", 1)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := readCursor(mem.CrashClone(0), "/cursor", 1); err != nil || *got != *resumed {
			t.Errorf("operation %d failed: got %+v, %v, want %+v", n, got, err, resumed)
		}
	}
}
