package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSettingsAreReadOrRefused(t *testing.T) {
	d, err := Create(t.TempDir(), Options{Clients: []string{"alice"}})
	if err != nil {
		t.Fatal(err)
	}
	read := func(text string) (Settings, error) {
		file := filepath.Join(d.Path, settingsName)
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return d.Settings(func(string) (string, bool) { return "", false })
	}
	for _, text := range []string{"# a\rsnapshots_kept = 7\r", "\ufeffsnapshots_kept = 7\r\n"} {
		if s, err := read(text); err != nil || s.SnapshotsKept != 7 {
			t.Errorf("%q: %d, %v", text, s.SnapshotsKept, err)
		}
	}
	if _, err := read("#\x00 \x00"); err == nil || !strings.Contains(err.Error(), "UTF-16") {
		t.Errorf("UTF-16: %v", err)
	}
}
