package embedded

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/datadir"
	"juno/vfs"
)

// internal/test/compat runs whole programs of release 5d3b088. These are the cases that they
// cannot.

func TestDeprecatedCreateRefusesOtherFileSystems(t *testing.T) {
	path := filepath.Join(t.TempDir(), "ledger")
	if _, err := Create(struct{ vfs.FS }{vfs.OS{}}, path, CreateOptions{}); err == nil {
		t.Error("the file system was ignored")
	}
	if _, err := os.Stat(path); !os.IsNotExist(err) {
		t.Errorf("something was written: %v", err)
	}
}

func TestDeprecatedReadSettings(t *testing.T) {
	path := filepath.Join(t.TempDir(), "ledger")
	if _, err := Create(vfs.OS{}, path, CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	environment := map[string]string{"JUNO_LOG_KEPT": "certified", "JUNO_SNAPSHOTS_KEPT": "7"}
	got, err := ReadSettings(nil, path, func(name string) (string, bool) {
		value, ok := environment[name]
		return value, ok
	})
	want := DefaultSettings()
	want.LogDropped, want.SnapshotsKept = true, 7
	want.CacheBytes = datadir.DefaultSettings().CacheBytes
	if err != nil || got != want {
		t.Errorf("got %+v, %v; want %+v", got, err, want)
	}
}

func TestDeprecatedVerdictOfUnprovenStateIsNotOK(t *testing.T) {
	const export = "../internal/test/compat/testdata/5d3b088/cluster-tail.juno"
	v, err := VerifyCarrier(t.Context(), export, VerifyOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if v.OK() || !strings.Contains(v.Findings[len(v.Findings)-1].Detail, "node1") {
		t.Errorf("a state that only node1 signed: %+v", v)
	}
}
