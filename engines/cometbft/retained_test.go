package cometbft

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/node"
	"juno/verify"
	"juno/verify/files"
)

func TestResetObeysRetention(t *testing.T) {
	for _, c := range []struct {
		kept              string
		damaged, retained bool
	}{
		{kept: "all", retained: true},
		{kept: "all", damaged: true, retained: true},
		{kept: "archived", retained: true},
		{kept: "certified"},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			t.Setenv("JUNO_LOG_KEPT", c.kept)
			_, d := newMarked(t)
			old := filepath.Join(d.path, "history", fmt.Sprint("1-", d.Head().Index))
			if err := d.Close(); err != nil {
				t.Fatal(err)
			}
			if c.damaged {
				d.flipMarked()
			}
			if err := node.Reset(d.path); err != nil {
				t.Fatal(err)
			}
			_, err := os.Stat(filepath.Join(old, "log", "00000001.wal"))
			if retained := !errors.Is(err, fs.ErrNotExist); retained != c.retained {
				t.Fatalf("the log is retained: %v, want %v", retained, c.retained)
			}
			if !c.retained || c.damaged {
				return
			}
			v, err := files.Directory(t.Context(), old, files.Options{Pinned: verify.Unpinned})
			if err != nil || !v.Verified() || v.Unproven() > 0 {
				t.Errorf("verify %s: %v, %+v", old, err, v)
			}
		})
	}
}
