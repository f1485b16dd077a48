package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestReferenceSettings checks that docs/REFERENCE.md has a row for each setting.
func TestReferenceSettings(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "docs", "REFERENCE.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range settingNames {
		if !strings.Contains(string(page), "\n| `"+name+"` |") {
			t.Errorf("docs/REFERENCE.md has no row for the setting %s", name)
		}
	}
}
