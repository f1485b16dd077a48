package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/sys/vfs"
)

func TestArchiveSettings(t *testing.T) {
	d := &Directory{Path: t.TempDir(), fsys: vfs.OS{}}
	for _, c := range []struct{ archive, cache, want, refusal string }{
		{"", "", "", ""},
		{"s3://books/2026", "16777216", "s3://books/2026", ""},
		{d.Path, "1099511627776", d.Path, ""},
		{"../vault", "", filepath.Join(filepath.Dir(d.Path), "vault"), ""},
		{"https://books", "", "", "want a directory or s3://"},
		{"s3:///2026", "", "", "want a directory or s3://"},
		{"s3://key:secret@books", "", "", "want a directory or s3://"},
		{"", "16777215", "", "from 16777216"},
		{"", "1099511627777", "", "to 1099511627776"},
	} {
		given := map[string]string{"JUNO_ARCHIVE": c.archive, "JUNO_ARCHIVE_CACHE_BYTES": c.cache}
		s, err := d.Settings(func(name string) (string, bool) {
			return given[name], given[name] != ""
		})
		if c.refusal == "" && (err != nil || s.Archive != c.want) || c.refusal != "" &&
			(err == nil || !strings.Contains(err.Error(), c.refusal) ||
				strings.Contains(err.Error(), "secret")) {
			t.Errorf("%+v: got %q, %v", c, s.Archive, err)
		}
	}
}

func TestArchiveIsFoundWhereAShellWouldLook(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	d, err := Create(filepath.Join(home, "srv", "books"), Options{})
	if err != nil {
		t.Fatal(err)
	}
	vault, link := filepath.Join(home, "srv", "vault"), filepath.Join(home, "current")
	literal := filepath.Join(home, "srv", "vault #2")
	err = errors.Join(os.MkdirAll(filepath.Join(vault, d.Genesis.ID().String()), 0o700),
		os.CopyFS(literal, os.DirFS(vault)), os.Symlink(d.Path, link))
	if got := d.archiveFolder("../vault #2"); err != nil || got != literal {
		t.Fatalf("got %s, want %s: %v", got, literal, err)
	}
	for _, d.Path = range []string{d.Path, link} {
		for _, value := range []string{"../vault", `"../vault"`, "../vault # x", "~/srv/vault"} {
			if got := d.archiveFolder(value); !strings.HasSuffix(got, vault) {
				t.Errorf("%s in %s: got %s, want %s", value, d.Path, got, vault)
			}
		}
	}
}
