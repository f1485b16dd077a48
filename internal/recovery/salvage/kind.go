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

// Kind is the kind of a source, or of the data at a path. Its value names it in a message.
type Kind string

// These are the kinds. A backup is a Directory. Running is a cluster that is read over the
// network, so KindOf never returns it. A Snapshot is no source by itself.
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

// KindOf determines the kind of a path from its contents. It assumes that every URL is an
// archive.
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
	// A snapshot consists of a state file and a manifest, and is recognized by the manifest.
	if base, isState := strings.CutSuffix(path, ".state"); isState {
		path = base + ".manifest"
	}
	const manifestBytesMax = 9 << 20
	if _, err := snapshot.ParseManifest(beginning(path, manifestBytesMax)); err == nil {
		return Snapshot
	}
	return Unknown
}

// kindOfDirectory is KindOf for a directory of the file system. An archive is recognized by a
// part in a folder that is named after a ledger. path may also be that folder itself.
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

// ErrKind means that a path holds no history.
var ErrKind = errors.New("no ledger directory, backup, export or archive")

// Explain returns the error, with a remedy, that subcommands report for a path that is missing
// or holds no history.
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
