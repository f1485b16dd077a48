package restore

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/datadir"
	"juno/snapshot"
)

// Kind is what a path holds. Its value names it in a message.
type Kind string

// The kinds. Only a Snapshot is no source of a restore.
const (
	Unknown   Kind = ""
	Directory Kind = "a ledger's directory"
	Archive   Kind = "an archive"
	Export    Kind = "an export"
	Snapshot  Kind = "a snapshot file"
)

// exportMagic begins an export of any version.
const exportMagic = "juno carrier "

// KindOf tells by its contents what a path holds. It takes every URL for an archive.
func KindOf(path string) Kind {
	info, err := os.Stat(path)
	switch {
	case strings.Contains(path, "://"):
		return Archive
	case err != nil:
		return Unknown
	case info.IsDir():
		return kindOfDirectory(path)
	case !info.Mode().IsRegular(): // reading a pipe would consume it
		return Unknown
	case bytes.Equal(beginning(path, len(exportMagic)), []byte(exportMagic)):
		return Export
	}
	if base, isState := strings.CutSuffix(path, ".state"); isState {
		path = base + ".manifest"
	}
	const manifestBytesMax = 9 << 20
	if _, err := snapshot.ParseManifest(beginning(path, manifestBytesMax)); err == nil {
		return Snapshot
	}
	return Unknown
}

func kindOfDirectory(path string) Kind {
	if _, err := datadir.Open(path); !errors.Is(err, datadir.ErrNoLedger) {
		return Directory
	}
	parts, _ := fs.Glob(os.DirFS(path), strings.Repeat("[0-9a-f]", 2*juno.HashBytes)+"/*-*.juno")
	if len(parts) > 0 {
		return Archive
	}
	return Unknown
}

// beginning returns the first bytes of a file, as far as they can be read.
func beginning(path string, n int) []byte {
	f, err := os.Open(filepath.Clean(path))
	if err != nil {
		return nil
	}
	defer f.Close()
	b, _ := io.ReadAll(io.LimitReader(f, int64(n)))
	return b
}
