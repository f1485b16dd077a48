package tidy

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"testing"
)

// TestInstalledManual follows every link of the manual as make install and the packages copy it.
// A link that works in the checkout may lead to a file that is not installed.
func TestInstalledManual(t *testing.T) {
	dir := t.TempDir()
	out, err := exec.Command(filepath.Join(root, "deploy", "manual"), dir).CombinedOutput()
	if err != nil {
		t.Fatalf("deploy/manual: %v\n%s", err, out)
	}
	_, texts, err := ReadModule(dir)
	if err != nil {
		t.Fatal(err)
	}
	pages := NewPages(texts, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, filepath.FromSlash(name)))
		return err == nil && filepath.IsLocal(name)
	})
	if pages.find("OPERATIONS.md") == nil {
		t.Fatal("the manual is not in the copy")
	}
	for _, file := range texts {
		if path.Ext(file.Path) != ".md" {
			continue
		}
		for _, fault := range pages.Links(file) {
			fault.Fix = "have deploy/manual copy the file, or name it without a link"
			t.Error(fault)
		}
	}
}
