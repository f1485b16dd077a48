package objects

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestSpoolNeedsNoTemporaryDirectory(t *testing.T) {
	usable := t.TempDir()
	want := bytes.Repeat([]byte("0123456"), spoolMemoryBytes/5)
	for _, dir := range []string{usable, filepath.Join(usable, "missing"), os.DevNull} {
		t.Setenv("TMPDIR", dir)
		var s spool
		for part := range slices.Chunk(want, 1<<20) {
			if _, err := s.Write(part); err != nil {
				t.Fatal(err)
			}
		}
		got, err := io.ReadAll(io.NewSectionReader(&s, 0, 1<<30))
		if err != nil || !bytes.Equal(got, want) || (s.file != nil) != (dir == usable) {
			t.Errorf("%s: %d of %d bytes, file %v: %v", dir, len(got), len(want), s.file, err)
		}
		s.size = spoolMemoryMax
		if _, err := s.Write([]byte{1}); (err == nil) != (dir == usable) {
			t.Errorf("%s: a byte beyond the limit: %v", dir, err)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}
