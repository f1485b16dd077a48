package salvage

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"juno"
	"juno/datadir"
	"juno/snapshot"
	"juno/verify/files"
)

// Kind is what a path holds. Its value names it in a message.
type Kind string

// The kinds. A Snapshot is no source by itself.
const (
	Unknown   Kind = ""
	Directory Kind = "a ledger's directory"
	Archive   Kind = "an archive"
	Export    Kind = "an export"
	Running   Kind = "a cluster"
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
	if _, _, ok := splitLedgerFolder(path); ok && len(parts) == 0 {
		parts, _ = fs.Glob(os.DirFS(path), "[0-9]*-[0-9]*.juno")
	}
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

// ErrKind is a path that holds no history.
var ErrKind = errors.New("no ledger directory, backup, export or archive")

// Explain returns the error of every subcommand for a path that is missing, or holds no history.
func Explain(path string) error {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%s: %w: check the path", path, syscall.ENOENT)
	case err != nil:
		return err
	case info.IsDir():
		if _, err := datadir.Open(path); errors.As(err, new(interface{ Unfinished() })) {
			return fmt.Errorf("%w: %s", ErrKind, err.Error())
		}
		return fmt.Errorf("%s is %w: name the directory that has the file genesis, or the one "+
			"that juno archive has written to", path, ErrKind)
	case KindOf(path) == Snapshot:
		return fmt.Errorf("%s is %w, but %s: name its ledger's directory", path, ErrKind, Snapshot)
	}
	f, _, err := files.OpenExport(path)
	if err != nil {
		return err
	}
	_ = f.Close()
	return fmt.Errorf("%s is %w, or its beginning is damaged: juno snapshot export writes an "+
		"export", path, ErrKind)
}
