package enrol

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/sys/vfs"
)

// WritePublic writes a file that is meant for other parties, so that every user may read it
// whatever the umask. In a shared folder it replaces another user's file, and follows no link.
func WritePublic(path string, data []byte) error { return writePublic(path, data, 0o644) }

// WriteForCosigners is WritePublic for a file that other parties add their signatures to. In a
// folder with the sticky bit they cannot replace the file. So it is made writable for all if
// the folder is, or for the group if the folder is writable for its group and has the setgid
// bit. That is safe, because every cosigner checks the contents.
func WriteForCosigners(path string, data []byte) error {
	mode := fs.FileMode(0o644)
	switch folder := folderMode(path); {
	case folder&fs.ModeSticky == 0:
	case folder&0o002 != 0:
		mode = 0o666
	case folder&0o020 != 0 && folder&fs.ModeSetgid != 0: // the file gets the folder's group
		mode = 0o664
	}
	err := writePublic(path, data, mode)
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w; name a file that you may write to with --sign-only", err)
	}
	return err
}

// folderMode returns the mode of the folder that path is in, or 0.
func folderMode(path string) fs.FileMode {
	if info, err := os.Stat(filepath.Dir(path)); err == nil {
		return info.Mode()
	}
	return 0
}

func writePublic(path string, data []byte, mode fs.FileMode) error {
	// Write in place to a pipe, a device or a link. A link in a shared folder is replaced instead,
	// because another party may have made it to have a private key overwritten.
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() &&
		(folderMode(path)&0o022 == 0 || info.Mode()&fs.ModeSymlink == 0) {
		return os.WriteFile(path, data, mode)
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".juno-*")
	if err != nil { // the file may be writable although its folder is not
		return overwrite(path, data, err)
	}
	_, err = f.Write(data)
	_ = f.Chmod(mode) // a file system for removable media has no modes
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	// A folder with the sticky bit may forbid replacing another user's file.
	if err := os.Rename(f.Name(), path); err != nil {
		return errors.Join(os.Remove(f.Name()), overwrite(path, data, err))
	}
	return nil
}

// overwrite writes in place to a regular file that could not be replaced. If there is no such file,
// it returns reason, which is why the replacement failed.
func overwrite(path string, data []byte, reason error) error {
	before, err := os.Lstat(path)
	if err != nil || !before.Mode().IsRegular() {
		return &fs.PathError{Op: "write", Path: path, Err: errors.Unwrap(reason)}
	}
	// With O_CREATE, Linux may refuse another user's file: see fs.protected_regular.
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if opened, err := f.Stat(); err != nil || !os.SameFile(before, opened) {
		return errors.Join(fmt.Errorf("%s has changed meanwhile: try again", path), f.Close())
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Truncate(int64(len(data))), f.Sync(), f.Close())
}

// Ledger is the public description of a ledger: everything that a party needs to make its
// directory, apart from its own keys. Epochs are the proofs of the membership changes since the
// genesis.
type Ledger struct {
	Genesis   *juno.Genesis
	Epochs    []juno.EpochChange
	Transport juno.Transport // empty if unknown
}

// The files of a published Ledger have the names that they have in a data directory.
const (
	genesisName  = "genesis"
	epochsName   = "epochs"
	settingsName = "juno.conf"
)

// GenesisBytesMax bounds a genesis file.
const GenesisBytesMax = 4 << 20

// ReadLedger reads a genesis file, or a directory that has one.
func ReadLedger(path string) (*Ledger, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return readDirectory(path)
	}
	b, err := readFile(path, GenesisBytesMax, "genesis")
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(string(b), "juno ") {
		return nil, fmt.Errorf("%s is a key or a key request, not a genesis", path)
	}
	g, err := juno.ParseGenesis(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return &Ledger{Genesis: g}, nil
}

func readDirectory(path string) (*Ledger, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	epochs, err := dir.Epochs()
	if err != nil {
		return nil, err
	}
	settings, err := dir.Settings(func(string) (string, bool) { return "", false })
	if err != nil {
		return nil, err
	}
	return &Ledger{Genesis: dir.Genesis, Epochs: epochs, Transport: settings.Transport}, nil
}

// Publish writes the ledger's description to a directory that every user may read. The directory
// must be absent, empty, or an earlier publication of the same ledger.
func (l *Ledger) Publish(path string) error {
	names, err := vfs.OS{}.List(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if err = os.MkdirAll(path, 0o755); err == nil {
			_ = os.Chmod(path, 0o755) // as in WritePublic
		}
	case err == nil && len(names) > 0:
		err = l.checkUpdate(path, names)
	}
	if err == nil && l.Transport != "" {
		err = WritePublic(filepath.Join(path, settingsName),
			fmt.Appendf(nil, "transport = %s\n", l.Transport))
	}
	if err == nil && len(l.Epochs) > 0 {
		err = WritePublic(filepath.Join(path, epochsName), juno.AppendEpochChanges(nil, l.Epochs))
	}
	if err != nil {
		return err
	}
	return WritePublic(filepath.Join(path, genesisName), juno.AppendGenesis(nil, l.Genesis))
}

// checkUpdate returns an error unless a directory with these files is an earlier publication of
// this ledger that is not newer.
func (l *Ledger) checkUpdate(path string, names []string) error {
	exists := fmt.Errorf("%s: %w", path, datadir.ErrExists)
	for _, name := range names {
		if name != genesisName && name != epochsName && name != settingsName {
			return exists
		}
	}
	there, err := readDirectory(path)
	for g := l.Genesis.Predecessor(); err == nil && g != nil; g = g.Predecessor() {
		if g.ID() == there.Genesis.ID() {
			return fmt.Errorf("%w: it holds ledger %s, which this one has superseded; publish to "+
				"a new folder, or move that one away first", exists, g.ID())
		}
	}
	switch {
	case err != nil || there.Genesis.ID() != l.Genesis.ID():
		return exists
	case len(there.Epochs) > len(l.Epochs):
		return fmt.Errorf("%s has a newer membership already", path)
	}
	return nil
}
