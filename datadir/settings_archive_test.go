package datadir

import (
	"path/filepath"
	"strings"
	"testing"

	"juno/vfs"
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
