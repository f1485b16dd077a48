package rejection

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

func TestRecordSurvivesUntilItIsCleared(t *testing.T) {
	dir, want := t.TempDir(), Record{Index: 7, Agreed: juno.Hash{0xab}}
	path := filepath.Join(dir, FileName)
	if err := Write(vfs.OS{}, dir, want); err != nil {
		t.Fatal(err)
	}
	written, err := os.ReadFile(path)
	golden := `{"index":7,"agreed":"ab` + strings.Repeat("0", 62) + `","crc32c":"c64f6345"}`
	if err != nil || string(written) != golden {
		t.Errorf("the file has %s (%v), want %s", written, err, golden)
	}
	if got, rejected := Read(vfs.OS{}, dir); got != want || !rejected {
		t.Errorf("got %+v, %t, want %+v", got, rejected, want)
	}

	// No damage makes the state usable, or gives another hash.
	for i := range written {
		flipped := []byte(string(written))
		flipped[i] ^= 1
		for _, damaged := range [][]byte{flipped, written[:i]} {
			if err := os.WriteFile(path, damaged, 0o600); err != nil {
				t.Fatal(err)
			}
			if got, rejected := Read(vfs.OS{}, dir); got != (Record{}) || !rejected {
				t.Errorf("%s: got %+v, %t", damaged, got, rejected)
			}
		}
	}
	for range 2 {
		if err := Clear(vfs.OS{}, dir); err != nil {
			t.Fatal(err)
		}
		if _, rejected := Read(vfs.OS{}, dir); rejected {
			t.Error("the record is still there")
		}
	}
}
