package db

import (
	"os"
	"path/filepath"
	"testing"
)

func TestMemTableSize(t *testing.T) {
	for _, c := range []struct{ cache, left, want int64 }{
		{largeMemTablesFrom, 0, largeMemTableBytes},
		{largeMemTablesFrom - 1, 0, smallMemTableBytes},
		{largeMemTablesFrom - 1, 2 * smallMemTableBytes, smallMemTableBytes},
		{largeMemTablesFrom - 1, 2 * largeMemTableBytes, largeMemTableBytes},
		{largeMemTablesFrom - 1, 100, largeMemTableBytes},
	} {
		dir := t.TempDir()
		if name := filepath.Join(dir, "00001"+memTableSuffix); c.left > 0 {
			if err := os.WriteFile(name, nil, 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Truncate(name, c.left); err != nil {
				t.Fatal(err)
			}
		}
		if got := memTableFor(dir, int(c.cache)); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
