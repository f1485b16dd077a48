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
	"juno/internal/directory/clockfile"
	"juno/internal/directory/copymark"
	"juno/internal/directory/held"
	"juno/internal/directory/lineage"
	"juno/internal/directory/recovery"
	"juno/internal/directory/walport"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/folder"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// Backup copies a directory, with its keys, to a path that is empty or absent. The source may be
// open in another process. The copy has every command that the source's own node had acknowledged
// before the call. Backup returns the index of the copy's last entry, or 0 for a clients'
// directory, which has no log. It leaves out the state, which can be rebuilt from the log. Only
// the state may have the earlier history of a shortened log, so such a log is refused unless
// o.AfterLog is set. With that function, juno backup copies both.
func Backup(from, to string, o BackupOptions) (*Directory, juno.Index, error) {
	return backupOn(vfs.OS{}, from, to, &o)
}

// BackupOptions are the options of Backup. Each function may be nil.
type BackupOptions struct {
	// Progress is called with the number of bytes of the log and the snapshots written so far.
	Progress func(bytes int64)
	// BeforeLog and AfterLog may add files to the unfinished copy, if it has a log. dropped is the
	// last entry that the copied log has dropped, or 0. An error ends the backup. Without AfterLog,
	// a shortened log is refused.
	BeforeLog func(to *Directory)
	AfterLog  func(to *Directory, dropped juno.Index) error
}

func backupOn(fsys vfs.FS, from, to string, o *BackupOptions) (*Directory, juno.Index, error) {
	source, err := openOn(fsys, from)
	if err != nil {
		return nil, 0, err
	}
	d, err := beginOn(fsys, to, source.Genesis)
	if err != nil {
		return nil, 0, fmt.Errorf("back up %s to %s: %w", from, to, err)
	}
	last, err := d.fill(source, o)
	// Mark the copy as a backup, so that it is not started as if it were the original: a voter that
	// runs from a copy has forgotten its later votes. The exceptions are a clients' directory, and
	// a cluster's node whose log is empty. The copy of such a node gets no mark, and may run. The
	// new mark keeps the notes of the source's mark, if the source is a copy too.
	_, errLog := fsys.Stat(d.LogPath())
	singleNode := errLog == nil && recovery.Alone(d.Genesis)
	if err == nil && (last > 0 || singleNode) {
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

// fill copies the files of source into d, and returns the index of the last copied entry.
func (d *Directory) fill(source *Directory, o *BackupOptions) (last juno.Index, err error) {
	// Remove the default settings that beginOn has written, so that the copy has the source's file
	// or none. The other small files say which node this is, how the membership has changed, who
	// has written the ledger, what is known of its archive, whether it is halted or was replaced by
	// a recovery, which times queries have asked for, and which tokens are revoked. Each of them
	// may be missing.
	if err := d.fsys.Remove(filepath.Join(d.Path, settingsName)); err != nil {
		return 0, err
	}
	for _, name := range []string{
		settingsName, nodeFileName, epochsName, lineage.FileName, lineage.KnownName,
		lineage.TimelineName, recovery.SupersededName, copymark.HaltName, clockfile.Name,
		copymark.RevocationsName,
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
	// The file "held" records how far the log has reached. Read it before the log is copied. A
	// running node advances both, so a later reading could be beyond the copy's end.
	known := held.Read(d.fsys, source.Path, d.Genesis.ID())
	// A clients' directory has no log, and is complete now. checkReaches refuses a node's directory
	// that is known to have lost its log.
	if _, err := d.fsys.Stat(source.LogPath()); errors.Is(err, fs.ErrNotExist) {
		return 0, checkReaches(0, known)
	}
	err = d.copyAll(d.fsys, source, witnessesName)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}
	if last, err = d.copyHistory(source, known, o); err != nil {
		return 0, err
	}
	return last, d.copyChangedKeys(source)
}

// copyHistory copies the log, which must reach the position known, and what it lacks of the earlier
// history. It returns the index of the last copied entry.
func (d *Directory) copyHistory(
	source *Directory, known juno.Pos, o *BackupOptions,
) (juno.Index, error) {
	counted := d.fsys
	if o.Progress != nil {
		counted = &countingFS{FS: d.fsys, progress: o.Progress}
	}
	if o.BeforeLog != nil {
		o.BeforeLog(d)
	}
	source.awaitProof()
	start, tip, err := wal.Copy(counted, source.LogPath(), d.LogPath(), d.Genesis.ID())
	if err == nil {
		err = checkReaches(tip.Index, known)
	}
	if err == nil && start.Index > 0 {
		// The log is shortened, so the state can be rebuilt only from a snapshot.
		err = d.copyAll(counted, source, snapshotsName)
	}
	if err == nil {
		err = d.CopyRetained(source)
	}
	if err == nil && o.AfterLog != nil {
		err = o.AfterLog(d, start.Index)
	} else if err == nil && start.Index > 0 {
		err = fmt.Errorf("the copy would lack the history up to entry %d, which the log has "+
			"dropped; run juno backup, which also copies the state", start.Index)
	}
	return tip.Index, err
}

// noteArchiveOf records in the copy the absolute path of the folder that the source's setting
// archive names, if that may hold the ledger's archive. The setting may be a relative path, which
// would name another folder from the copy's location.
func (d *Directory) noteArchiveOf(source *Directory) error {
	// If a setting is invalid, only the ones that were read before the error apply.
	settings, _ := source.Settings(os.LookupEnv)
	folder, err := filepath.Abs(settings.Archive)
	if err != nil || settings.Archive == "" || !lineage.MayHold(d.fsys, folder, d.Genesis) {
		return nil
	}
	known, err := lineage.ReadKnown(d.fsys, d.Path)
	if err != nil {
		// The file was damaged in the source. It stays so in the copy, which may be fenced too,
		// that is, kept from writing because another directory has replaced it.
		return nil
	}
	known.Original = folder
	return known.Write(d.fsys, d.Path)
}

// awaitProof gives a running node the time to write the certificate of its last entry, which is the
// proof that the entry is committed. It does not wait in a single-node ledger that has its node's
// key, because a restore can sign that certificate itself. It ignores errors, because copying the
// log reports them.
func (d *Directory) awaitProof() {
	if _, err := d.NodePublic(); err == nil && recovery.Alone(d.Genesis) {
		return
	}
	if log, err := walport.OpenUnverified(d.fsys, d.LogPath(), d.Genesis); err == nil {
		_, _ = walport.AwaitProof(log, log.Tip())
		_ = log.Close()
	}
}

// checkReaches refuses a log that ends before the position in the file "held". The copy does not
// get that file, so it would not know that it lacks entries.
func checkReaches(last juno.Index, known juno.Pos) error {
	if last >= known.Index {
		return nil
	}
	return fmt.Errorf("%w: the log ends with entry %d, and the file %s remembers entry %d; "+
		"juno status says how to repair it", wal.ErrDiverged, last, held.Name, known.Index)
}

// copyChangedKeys copies the keys of clients and of the node that have changed while the log was
// copied, as next keys. The copy then has both the old and the new key, as after a crash in the
// middle of the change, and opening it finds out which one its log has. Only a client whose key
// changes twice during one backup may need a new key there.
func (d *Directory) copyChangedKeys(source *Directory) error {
	files, err := source.fsys.List(filepath.Join(source.Path, keysName))
	if err != nil {
		return fmt.Errorf("list keys: %w", err)
	}
	// The files are sorted, so NAME-next.key is read before NAME.key. A next key that replaces
	// NAME.key meanwhile is therefore seen under at least one of the two names.
	for _, file := range files {
		name, isKey := strings.CutSuffix(file, keySuffix)
		from := filepath.Join(source.Path, keysName, file)
		info, err := source.fsys.Stat(from)
		// Skip a file that was removed meanwhile, or that cannot be the key of a client or of the
		// node.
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

// copyAll copies the files in one folder of source. It skips a file that is removed meanwhile, such
// as a pruned snapshot, and one that BackupOptions.BeforeLog has added.
func (d *Directory) copyAll(fsys vfs.FS, source *Directory, name string) error {
	from, to := filepath.Join(source.Path, name), filepath.Join(d.Path, name)
	return folder.Copy(fsys, from, to, func(from, to string) error {
		info, err := fsys.Stat(from)
		_, errCopied := fsys.Stat(to)
		if err == nil && errCopied != nil && !info.IsDir && filepath.Base(from) != lockName {
			err = vfs.Copy(fsys, from, to)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}
