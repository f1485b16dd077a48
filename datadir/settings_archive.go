package datadir

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"juno/internal/directory/lineage"
)

// trailingComment matches " # nightly" after a value.
var trailingComment = regexp.MustCompile(`\s+#.*`)

// RelativeArchive returns the text of the setting archive if that is a relative path, and
// otherwise "". Unlike Settings.Archive, it stays the same when the directory is moved.
func (d *Directory) RelativeArchive(lookup func(string) (string, bool)) string {
	s, err := d.writtenSettings(lookup)
	if err != nil || filepath.IsAbs(s.Archive) || strings.Contains(s.Archive, "://") {
		return ""
	}
	return s.Archive
}

// archiveFolder returns the folder that a value of the setting archive names. That is normally the
// literal path, relative to the directory. But users write the value as they would for a shell, so
// it also tries the value without quotes and a trailing comment, with ~ for the home directory, and
// relative to the target if the directory is a symbolic link. It returns the first of these folders
// that may hold the ledger's archive.
func (d *Directory) archiveFolder(value string) string {
	from := func(dir, path string) string {
		if filepath.IsAbs(path) {
			return path
		}
		return filepath.Join(dir, path)
	}
	plain := strings.Trim(trailingComment.ReplaceAllString(value, ""), `"'`)
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(plain, "~/") {
		plain = filepath.Join(home, plain[1:])
	}
	folders := []string{from(d.Path, value), from(d.Path, plain)}
	dir, _ := filepath.Abs(d.Path) // without a working directory there is no link to follow
	if target, err := filepath.EvalSymlinks(dir); err == nil && target != dir {
		folders = append(folders, from(target, plain))
	}
	folders = slices.Compact(folders)
	if len(folders) == 1 {
		return folders[0]
	}
	// Choose the first folder that may hold the archive. If there is none, the archive may just not
	// be mounted. Then prefer the folder that the directory has used before, known.Archive. The
	// directory records under that name whether it is fenced, which means that another directory
	// has replaced it as the writer. Under another name, it could forget that.
	//
	// The error is ignored, because a damaged record is treated alike under any name.
	known, _ := lineage.ReadKnown(d.fsys, d.Path)
	chosen := folders[0]
	for _, folder := range folders {
		full, _ := filepath.Abs(folder)
		if lineage.MayHold(d.fsys, full, d.Genesis) {
			return folder
		} else if full == known.Archive {
			chosen = folder
		}
	}
	return chosen
}
