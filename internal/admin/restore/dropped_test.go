package restore

import (
	"os"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/testenv"
)

func TestTheArchiveSuppliesWhatABackupHasDropped(t *testing.T) {
	testenv.Slow(t)
	b, vault, shortened := newBooks(t), t.TempDir(), t.TempDir()
	o := from(b.export(false), 0)
	o.Import.Keys = b.path
	b.archive(vault)
	must(Run(t.Context(), shortened, o))
	must(0, openBooks(t, shortened).Close())
	must(0, os.WriteFile(shortened+"/juno.conf", []byte("archive = "+vault+"\n"), 0o600))
	b = openBooks(t, shortened)
	b.pay(2)
	// The backup has no state, like those of earlier releases.
	backup, _, err := datadir.Backup(b.path, t.TempDir(), datadir.BackupOptions{
		AfterLog: func(*datadir.Directory, juno.Index) error { return nil },
	})
	end := must(b.Head().Pos, err)
	b.pay(2)
	b.archive(vault)
	must(0, b.Close())
	if r, said := restoreWarning(t, t.TempDir(), backup.Path); r.State != 0 || r.Tip != end {
		t.Errorf("entries after %d up to %s, want all up to %s; %s", r.State, r.Tip, end, said)
	}
	must(0, os.RemoveAll(vault))
	r, said := restoreWarning(t, t.TempDir(), backup.Path)
	if r.State == 0 || r.Tip != end || !strings.Contains(said, "not taken from the archive") {
		t.Errorf("without the archive: entries after %d up to %s; %s", r.State, r.Tip, said)
	}
}
