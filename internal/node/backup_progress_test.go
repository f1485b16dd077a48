package node

import (
	"path/filepath"
	"strings"
	"testing"

	"juno/datadir"
)

func TestABackupReportsItsProgress(t *testing.T) {
	path, memo := newLedger(t, true), strings.Repeat("m", 200)
	l := open(t, path)
	must(t, l, "operator", `Group { Open "a" floor none; Open "b" }`,
		`Post memo "`+memo+`" debit "a" 1 XXX, credit "b" 1 XXX`)
	var copied int64
	d, last, err := datadir.Backup(path, filepath.Join(t.TempDir(), "copy"),
		datadir.BackupOptions{Progress: func(bytes int64) { copied = bytes }})
	if err != nil || last != l.Head().Index {
		t.Fatalf("copied up to entry %d, %v", last, err)
	}
	if size := filesBytes(l.fsys, d.LogPath()); copied < int64(len(memo)) || copied > size {
		t.Errorf("reported %d bytes of a log of %d", copied, size)
	}
}
