package datadir

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/recovery"
	"juno/internal/storage/copymark"
	"juno/internal/storage/folder"
	"juno/internal/storage/held"
	"juno/internal/storage/lineage"
	"juno/internal/storage/walport"
	"juno/internal/sys/inside"
	"juno/vfs"
	"juno/wal"
)

// Backup copies a directory, with its keys, to one that is empty or absent. It may be open in
// another process: everything that was acknowledged before is in the copy, up to the entry that is
// returned; 0 for a directory of clients, which has no log. What can be computed again is left out.
func Backup(from, to string) (*Directory, juno.Index, error) {
	return backupOn(vfs.OS{}, from, to)
}

// InternalBackup is Backup. It tells progress how many bytes it has written.
func InternalBackup(
	_ inside.Key, from, to string, progress func(bytes int64),
) (*Directory, juno.Index, error) {
	return backupCounting(vfs.OS{}, &countingFS{FS: vfs.OS{}, progress: progress}, from, to)
}

func backupOn(fsys vfs.FS, from, to string) (*Directory, juno.Index, error) {
	return backupCounting(fsys, fsys, from, to)
}

// backupCounting copies the large folders through counted, which wraps fsys.
func backupCounting(fsys, counted vfs.FS, from, to string) (*Directory, juno.Index, error) {
	source, err := openOn(fsys, from)
	if err != nil {
		return nil, 0, err
	}
	d, err := beginOn(fsys, to, source.Genesis)
	if err != nil {
		return nil, 0, fmt.Errorf("back up %s to %s: %w", from, to, err)
	}
	last, err := d.fill(source, counted)
	// The backup of a cluster's voter that has never run has forgotten no vote, and may run.
	_, errLog := fsys.Stat(d.LogPath())
	if err == nil && (last > 0 || errLog == nil && recovery.Alone(d.Genesis)) {
		notes := copymark.Read(fsys, from)
		notes.Backup = true
		err = copymark.Write(fsys, d.Path, notes)
	}
	if err == nil {
		err = d.Finish()
	}
	if err != nil {
		return nil, 0, fmt.Errorf("back up %s: %w", from, errors.Join(err, d.Abandon()))
	}
	return d, last, nil
}

// fill copies what is in another directory.
func (d *Directory) fill(source *Directory, counted vfs.FS) (last juno.Index, err error) {
	if err := d.fsys.Remove(filepath.Join(d.Path, settingsName)); err != nil {
		return 0, err
	}
	for _, name := range []string{
		settingsName, nodeFileName, epochsName, lineage.FileName, lineage.KnownName,
		lineage.TimelineName, recovery.SupersededName, copymark.HaltName,
	} {
		err := vfs.Copy(d.fsys, filepath.Join(source.Path, name), filepath.Join(d.Path, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return 0, err
		}
	}
	if err := d.noteArchiveOf(source); err != nil {
		return 0, err
	}
	if err := d.copyAll(d.fsys, source, keysName); err != nil {
		return 0, err
	}
	// Before the log, which a running node has written up to there.
	known := held.Read(d.fsys, source.Path, d.Genesis.ID())
	if _, err := d.fsys.Stat(source.LogPath()); errors.Is(err, fs.ErrNotExist) {
		return 0, checkReaches(0, known)
	}
	err = d.copyAll(d.fsys, source, witnessesName)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}
	source.awaitProof()
	start, tip, err := wal.Copy(counted, source.LogPath(), d.LogPath(), d.Genesis.ID())
	if err == nil {
		err = checkReaches(tip.Index, known)
	}
	if err != nil {
		return 0, err
	}
	if start.Index > 0 {
		// The state cannot be computed from what is left of the log alone.
		if err := d.copyAll(counted, source, snapshotsName); err != nil {
			return 0, err
		}
	}
	return tip.Index, d.copyChangedKeys(source)
}

// noteArchiveOf records the folder that the setting archive names in the source.
func (d *Directory) noteArchiveOf(source *Directory) error {
	settings, _ := source.Settings(os.LookupEnv) // bad ones name no archive
	folder, err := filepath.Abs(settings.Archive)
	if err != nil || settings.Archive == "" || !lineage.MayHold(d.fsys, folder, d.Genesis) {
		return nil
	}
	known, err := lineage.ReadKnown(d.fsys, d.Path)
	if err != nil {
		// The file was damaged in the source. It stays so in the copy, which may be fenced too.
		return nil
	}
	known.Original = folder
	return known.Write(d.fsys, d.Path)
}

// awaitProof gives a running node the time to write its last certificate, unless a restore can
// sign that itself. What is wrong with the log, the copy reports.
func (d *Directory) awaitProof() {
	if _, err := d.NodePublic(); err == nil && recovery.Alone(d.Genesis) {
		return
	}
	if log, err := walport.OpenUnverified(d.fsys, d.LogPath(), d.Genesis); err == nil {
		_, _ = walport.AwaitProof(log, log.Tip())
		_ = log.Close()
	}
}

// checkReaches refuses an older log: its copy would not know that it lacks anything.
func checkReaches(last juno.Index, known juno.Pos) error {
	if last >= known.Index {
		return nil
	}
	return fmt.Errorf("%w: the log ends with entry %d, and the file %s remembers entry %d; "+
		"juno status says how to repair it", wal.ErrDiverged, last, held.Name, known.Index)
}

// copyChangedKeys copies the keys that have changed while the log was copied. Whether the log that
// was copied has such a key or the one before it, opening the copy finds out: both are in it, as
// after a crash in the middle of the change. Only a client whose key changes twice during one
// backup may have to be given a new key there.
func (d *Directory) copyChangedKeys(source *Directory) error {
	files, err := source.fsys.List(filepath.Join(source.Path, keysName))
	if err != nil {
		return fmt.Errorf("list keys: %w", err)
	}
	// A next key is listed before the one whose place it takes, so none is missed between the two.
	for _, file := range files {
		name, isKey := strings.CutSuffix(file, keySuffix)
		from := filepath.Join(source.Path, keysName, file)
		info, err := source.fsys.Stat(from)
		if errors.Is(err, fs.ErrNotExist) || !isKey || info.Bytes > keyfile.BytesMax || info.IsDir {
			continue
		}
		now, err := vfs.ReadFile(source.fsys, from, keyfile.BytesMax)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return fmt.Errorf("read key: %w", err)
		}
		copied := filepath.Join(d.Path, keysName, file)
		before, err := vfs.ReadFile(d.fsys, copied, keyfile.BytesMax)
		if err == nil && bytes.Equal(before, now) {
			continue
		}
		next := strings.TrimSuffix(name, nextSuffix)
		err = vfs.WriteFile(d.fsys, keyPath(d.Path, next, nextSuffix+keySuffix), now)
		if err != nil {
			return err
		}
	}
	return nil
}

// copyAll copies the files in a folder of another directory. One that is removed meanwhile is an
// old snapshot that nobody needs any more.
func (d *Directory) copyAll(fsys vfs.FS, source *Directory, name string) error {
	from, to := filepath.Join(source.Path, name), filepath.Join(d.Path, name)
	return folder.Copy(fsys, from, to, func(from, to string) error {
		info, err := fsys.Stat(from)
		if err == nil && !info.IsDir && filepath.Base(from) != lockName {
			err = vfs.Copy(fsys, from, to)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}
