package restore

import (
	"os"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/test/testenv"
)

func restoreWarning(t *testing.T, path string, sources ...string) (r Result, warnings string) {
	o := from("", 0)
	o.Sources, o.Warn = sources, func(text string) { warnings += text + "\n" }
	r, err := Run(t.Context(), path, o)
	if (err != nil) != strings.Contains(warnings, "cannot sign") {
		t.Errorf("the restore gives the error %v after the warnings %q", err, warnings)
	}
	if err != nil {
		o.AcceptUnusableKeys = true
		r = must(Run(t.Context(), path, o))
	}
	return r, warnings
}

func (b *books) backup() *datadir.Directory {
	dir, _, err := datadir.Backup(b.path, b.t.TempDir(), datadir.BackupOptions{})
	return must(dir, err)
}

func TestKeysThatCannotSign(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	before := b.backup()
	must(must(b.Client("operator")).Rotate(t.Context()))
	if _, said := restoreWarning(t, t.TempDir(), b.backup().Path); said != "" {
		t.Errorf("with the right keys: %s", said)
	}
	_, said := restoreWarning(t, t.TempDir(), before.Path, b.path)
	if !strings.Contains(said, "operator cannot sign") {
		t.Errorf("with a key from before a rotation: %q", said)
	}
	for _, lose := range []func(string) error{
		func(path string) error { return os.Truncate(path, 0) }, os.Remove,
	} {
		must(0, lose(b.Directory().NodeKeyPath()))
		path := t.TempDir()
		r, said := restoreWarning(t, path, b.backup().Path)
		if r.CanWrite || !strings.Contains(said, "the node cannot sign") {
			t.Errorf("without the node's key: %q", said)
		}
		must(must(datadir.Open(path)).ClientKey("operator"))
	}
}
