package lineage

import (
	"bytes"
	"encoding/json"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

const (
	// KnownName is the file of a ledger's directory that holds its Known.
	KnownName = "archive.known"
	// TimelineName is the file that holds the newest promotion record that a directory has seen.
	TimelineName = "timeline"
)

// Known is what a directory remembers of its archive. Above all it stores the fence: a directory is
// fenced, and refuses to write, once its archive is proven to have an entry that its log lacks. For
// example, Fork 5 and Proven 9 say that another directory has archived other entries from 5 to 9.
type Known struct {
	// Original is the archive of the directory that has written the entries. A copy needs it
	// because a relative path in the "archive" setting may lead elsewhere from the copy's
	// directory.
	Original string `json:"original,omitempty"`
	// Source is an archive that no setting names: the one from which a copy was restored, or else
	// the one of the newest round. Copies inherit it, and a promotion gives up no entry that it
	// lists.
	Source string `json:"source,omitempty"`
	// Archives are the destinations of earlier rounds that the "archive" setting does not name,
	// with the newest last. Copies inherit them, and keep them after a takeover.
	Archives []string `json:"archives,omitempty"`
	// Lost are the archives that an operator has given up; see package outage.
	Lost []string `json:"lost,omitempty"`
	// Archive is the location that the other fields are about.
	Archive string `json:"archive,omitempty"`
	// Setting is the text of the "archive" setting, if that is a relative path. Such a setting
	// names another location once the directory is moved, although nobody has edited it. It is
	// filled in only when a fence or Resumed is stored, and stays after the fence ends.
	Setting string `json:"setting,omitempty"`
	// Unconfigured says that the fence was stored while the "archive" setting was empty. Such a
	// directory is still compared with an archive if a command names one, as juno archive --to
	// does. The fence then applies although the setting is empty.
	Unconfigured bool `json:"unconfigured,omitempty"`
	// Successor is the ledger that has superseded this one.
	Successor string `json:"successor,omitempty"`
	// Seen says that the archive has had files of the ledger.
	Seen bool `json:"seen,omitempty"`
	// Resumed has no effect. The files of release 0.9.0 and earlier can have it, and an unknown
	// field would count as damage in those without a checksum.
	Resumed string `json:"resumed,omitempty"`
	// Only the fences of release 0.10.0 and earlier have Fence and Writers. Fence is set if Proven
	// is the first entry of a writer that a signed object has named. Writers has no effect.
	Fence   string `json:"fence,omitempty"`
	Writers string `json:"writers,omitempty"`
	// Fork is the first entry that is proven to differ from the directory's log, or 0. Proven is an
	// entry that the archive has had. A Proven above 0 means that a fence is stored.
	Fork   juno.Index `json:"fork,omitempty"`
	Proven juno.Index `json:"proven,omitempty"`
}

// Others returns the archives that no setting names, beginning with Source, which may be empty.
func (k Known) Others() []string { return append([]string{k.Source}, k.Archives...) }

// Equal reports whether two values would be stored alike.
func (k Known) Equal(other Known) bool {
	own, _ := json.Marshal(k) // a Known can always be encoded
	theirs, _ := json.Marshal(other)
	return bytes.Equal(own, theirs)
}

// ForgetFence clears the fields that fence the directory.
func (k *Known) ForgetFence() { k.Fence, k.Writers, k.Fork, k.Proven = "", "", 0, 0 }

// BindsWithoutSetting reports whether a fence applies although the "archive" setting is empty.
func (k Known) BindsWithoutSetting() bool { return k.Unconfigured && k.Proven > 0 }

// ReadKnown returns what a directory remembers. The error is a damaged file, which may have held a
// fence. A caller must not replace such a file while that fence could be lost.
func ReadKnown(fsys vfs.FS, dir string) (Known, error) {
	const bytesMax = 1 << 20
	return controlfile.ReadJSON[Known](fsys, filepath.Join(dir, KnownName), bytesMax)
}

// Write stores it in a directory, durably.
func (k Known) Write(fsys vfs.FS, dir string) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, KnownName), k)
}

// MayHold reports whether an archive may have a ledger's entries. It does not list the archive's
// files, so it returns true for any bucket, and for a folder with a subfolder for the ledger or for
// one of its predecessors.
func MayHold(fsys vfs.FS, archive string, g *juno.Genesis) bool {
	for ; g != nil && archive != ""; g = g.Predecessor() {
		_, err := fsys.Stat(filepath.Join(archive, g.ID().String()))
		if err == nil || strings.Contains(archive, "://") {
			return true
		}
	}
	return false
}

// HistoryArchive returns the archive from which a directory's early entries are read. That is the
// directory's "archive" setting, unless the setting names a folder without the ledger, and the
// original directory's archive is a folder that may have it.
func HistoryArchive(fsys vfs.FS, dir, setting string, g *juno.Genesis) string {
	known, _ := ReadKnown(fsys, dir) // a damaged file names no other archive
	original := known.Original
	if setting != "" && !MayHold(fsys, setting, g) && filepath.IsAbs(original) &&
		MayHold(fsys, original, g) {
		return original
	}
	return setting
}
