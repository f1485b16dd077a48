package node

import (
	"bytes"
	"context"
	"encoding/binary"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/verify/files"
)

// TestFilesOfANewerVersion shows each file with the version after ours to this program: what
// docs/internals/FORMATS.md says of it.
func TestFilesOfANewerVersion(t *testing.T) {
	ctx := context.Background()
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	snapshot, err := l.Snapshot(ctx, nil)
	if err != nil {
		t.Fatal(err)
	}
	manifest := strings.TrimSuffix(snapshot.Path, ".state") + ".manifest"
	carrier := filepath.Join(t.TempDir(), "carrier")
	if _, err := l.Export(ctx, carrier, true); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	settings := filepath.Join(path, settingsName)
	opens := func() error {
		l, err := Open(path, Options{})
		if err != nil {
			return err
		}
		return l.Close()
	}
	for _, row := range []struct {
		file     string
		old, new string // the first of old becomes new
		try      func() error
		want     string // empty: it opens
	}{
		{
			filepath.Join(path, genesisName), "\x02", "\x04", opens,
			"version 4, this program knows 1 to 3",
		},
		{settings, "# snapshots_kept = 3", "snapshots_shared = 3", opens, "no setting"},
		{keyPath(path, "node"), "juno key 1", "juno key 2", func() error {
			l, err := Open(path, Options{}) // it can be read
			if err != nil {
				t.Fatal(err)
			}
			defer l.Close()
			_, err = l.Client("operator")
			return err
		}, `want "juno key 1"`},
		{
			filepath.Join(path, logName, "00000001.wal"), "JUNOWAL\x02", "JUNOWAL\x04", opens,
			"written by a newer version of Juno: format 4, this program knows 3",
		},
		{filepath.Join(path, logName, "DURABLE"), "JUNODUR\x01", "JUNODUR\x02", opens, ""},
		{filepath.Join(path, heldName), "\x01", "\x02", opens, ""},
		{manifest, "\x01", "\x02", func() error {
			all, err := Snapshots(l.Directory())
			if err != nil || len(all) != 1 {
				t.Fatal(all, err)
			}
			return all[0].Err
		}, "version 2, this program knows 1"},
		{carrier, "juno carrier 3", "juno carrier 4", func() error {
			_, err := files.Export(ctx, carrier, anyLedger)
			return err
		}, "newer than this program"},
	} {
		whole, err := os.ReadFile(row.file)
		if err != nil {
			t.Fatal(err)
		}
		newer := bytes.Replace(whole, []byte(row.old), []byte(row.new), 1)
		if bytes.Equal(whole, newer) {
			t.Fatalf("%s holds no %q", row.file, row.old)
		}
		if filepath.Ext(row.file) == ".wal" { // with the old checksum it would be a flipped bit
			sum := crc32.Checksum(newer[:104], crc32.MakeTable(crc32.Castagnoli))
			binary.BigEndian.PutUint32(newer[104:], sum)
		}
		if err := os.WriteFile(row.file, newer, 0o600); err != nil {
			t.Fatal(err)
		}
		err = row.try()
		if (err == nil) != (row.want == "") ||
			err != nil && !strings.Contains(err.Error(), row.want) {
			t.Errorf("%s: %v, want %q", filepath.Base(row.file), err, row.want)
		}
		if row.want == "" {
			continue // it was written again
		}
		if err := os.WriteFile(row.file, whole, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
