package archive

import "testing"

// The boundaries themselves are tested with lower values.
func TestDocumentedFileSizes(t *testing.T) {
	if partBytesCut != 1<<30 || partBytesMax != 128<<30 {
		t.Errorf("cut at %d bytes, at most %d", int64(partBytesCut), int64(partBytesMax))
	}
}
