package snapshot

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// manifestBytesMax bounds a manifest file.
const manifestBytesMax = 2*certificateBytesMax + 1024

// Listed is one snapshot in a directory. If Err is set, it says why the snapshot cannot be used.
type Listed struct {
	Index    juno.Index
	Path     string // the path of the state file
	Manifest *Manifest
	Err      error
}

// List returns the snapshots in dir, oldest first. It checks the signed manifests and the sizes of
// the state files, but does not read those files: a Listed without an Err may still turn out to be
// damaged when it is opened. A missing directory holds no snapshots. If ring is nil, the signatures
// are not checked, and the caller must do that.
func List(dir string, ring *juno.Keyring) ([]Listed, error) {
	names, err := vfs.OS{}.List(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list snapshots: %w", err)
	}
	var all []Listed
	for _, name := range names {
		index, suffix, ok := parseName(name)
		if !ok || suffix != manifestSuffix {
			continue
		}
		l := Listed{Index: index, Path: statePath(dir, index)}
		l.Manifest, l.Err = readManifest(filepath.Join(dir, name), index, ring)
		if l.Err == nil {
			l.Err = checkLength(l.Path, l.Manifest)
		}
		all = append(all, l)
	}
	return all, nil
}

// parseName takes apart the name of a file of a snapshot.
func parseName(name string) (index juno.Index, suffix string, ok bool) {
	digits, suffix, _ := strings.Cut(name, ".")
	n, err := strconv.ParseUint(digits, 10, 64)
	return juno.Index(n), "." + suffix, err == nil && digits == baseName(juno.Index(n))
}

func readManifest(path string, index juno.Index, ring *juno.Keyring) (*Manifest, error) {
	b, err := vfs.ReadFile(vfs.OS{}, path, manifestBytesMax)
	if err != nil {
		return nil, err
	}
	m, err := ParseManifest(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if m.Pos.Index != index {
		return nil, fmt.Errorf("%w: %s is the manifest of index %d", ErrCorrupt, path, m.Pos.Index)
	}
	if ring == nil {
		return m, nil
	}
	if err := m.Check(ring); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return m, nil
}

// checkLength detects a missing or truncated state file without reading it.
func checkLength(path string, m *Manifest) error {
	info, err := vfs.OS{}.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %s is missing, the manifest says %d bytes", ErrCorrupt, path,
			m.FileBytes)
	}
	if err == nil && uint64(info.Bytes) != m.FileBytes {
		return fmt.Errorf("%w: %s: %d bytes, the manifest says %d", ErrCorrupt, path, info.Bytes,
			m.FileBytes)
	}
	return err
}

// History is the log that snapshots belong to.
type History interface {
	// Start returns the position after which the log begins.
	Start() juno.Pos
	// HashAt returns the chain hash at an index, or false if the log does not include that index.
	HashAt(index juno.Index) (juno.Hash, bool)
}

// Prune removes all but the newest keep snapshots; keep must be at least 1. These snapshots are
// exceptions:
//   - If the log begins after entry 1, Prune also keeps the oldest snapshot whose entry is in the
//     log, and the oldest such snapshot with a checkpoint certificate.
//   - A snapshot whose entry is not in the log, although it is not older than the log's start, is
//     kept and does not count toward keep.
//   - A damaged snapshot does not count either. It is removed once keep newer ones count.
//
// A snapshot that is open stays readable.
func Prune(dir string, keep int, ring *juno.Keyring, log History) error {
	if keep < 1 {
		return fmt.Errorf("prune snapshots: keep %d, at least 1: the log before the newest one "+
			"may be gone", keep)
	}
	all, err := List(dir, ring)
	if err != nil {
		return err
	}
	abandoned, needed := classify(all, log)
	for i := len(all) - 1; i >= 0; i-- {
		switch {
		case abandoned[i]:
			continue
		case all[i].Err == nil:
			if keep--; keep >= 0 || needed[i] {
				continue
			}
		case keep > 0:
			continue // keep a damaged one for inspection until enough newer ones exist
		}
		if err := remove(vfs.OS{}, dir, all[i].Index); err != nil {
			return fmt.Errorf("prune snapshots: %w", err)
		}
	}
	return nil
}

// Forget removes the snapshots of an abandoned history: those at whose index the log has another
// entry. A snapshot outside the log's range stays, because it may be the log that is wrong.
func Forget(dir string, ring *juno.Keyring, log History) error {
	all, err := List(dir, ring)
	if err != nil {
		return err
	}
	for _, l := range all {
		if l.Err != nil {
			continue
		}
		hash, held := log.HashAt(l.Index)
		if !held || hash == l.Manifest.Pos.Hash {
			continue
		}
		if err := remove(vfs.OS{}, dir, l.Index); err != nil {
			return fmt.Errorf("remove snapshot %d of another history: %w", l.Index, err)
		}
	}
	return nil
}

// classify compares snapshots with the log, and returns two flags for each.
//
// A snapshot is abandoned if its entry is not in the log, although it is not older than the log's
// start. It may belong to another history, or the log may have lost entries.
//
// A log that begins after entry 1 is useless without a state to continue from. Of the snapshots
// whose entries are in such a log, up to two are needed. The oldest lets the most history be
// replayed. The oldest with a checkpoint certificate proves its state to others.
func classify(all []Listed, log History) (abandoned, needed []bool) {
	abandoned, needed = make([]bool, len(all)), make([]bool, len(all))
	start := log.Start().Index
	oldest, certified := start == 0, start == 0 // found already, or not needed
	for i := range all {
		if all[i].Err != nil || all[i].Index < start {
			continue
		}
		m := all[i].Manifest
		if hash, held := log.HashAt(all[i].Index); !held || hash != m.Pos.Hash {
			abandoned[i] = true
			continue
		}
		// The snapshot is on the log. It is needed if it is the first such snapshot, or the first
		// with a checkpoint certificate, unless the log begins with entry 1.
		proves := !certified && len(m.Checkpoint) > 0
		needed[i] = !oldest || proves
		oldest, certified = true, certified || proves
	}
	return abandoned, needed
}

// remove removes a snapshot, the manifest first, so that no crash leaves a manifest without its
// state. A state without a manifest is removed by the next Create.
func remove(fsys vfs.FS, dir string, index juno.Index) error {
	// Sync first. The newer snapshot that makes this one unnecessary can be listed without being
	// durable, if its last sync failed.
	if err := fsys.SyncDir(dir); err != nil {
		return err
	}
	if err := fsys.Remove(manifestPath(dir, index)); err != nil {
		return err
	}
	if err := fsys.SyncDir(dir); err != nil {
		return err
	}
	return ignoreMissing(fsys.Remove(statePath(dir, index)))
}

// removeParts removes the files that an interrupted Create or Prune has left. It removes nothing
// else, because an operator may keep other files in the directory.
func removeParts(fsys vfs.FS, dir string) error {
	names, err := fsys.List(dir)
	if err != nil {
		return fmt.Errorf("list snapshots: %w", err)
	}
	have := make(map[string]bool, len(names))
	for _, n := range names {
		have[n] = true
	}
	for _, n := range names {
		index, suffix, ours := parseName(n)
		switch suffix {
		case stateSuffix:
			ours = ours && !have[baseName(index)+manifestSuffix]
		case stateSuffix + partSuffix, stateSuffix + partSuffix + otherSuffix,
			manifestSuffix + temporarySuffix:
			// These temporary files are always removed.
		default:
			continue
		}
		if !ours {
			continue
		}
		if err := fsys.Remove(filepath.Join(dir, n)); err != nil {
			return fmt.Errorf("remove an unfinished snapshot: %w", err)
		}
	}
	return nil
}
