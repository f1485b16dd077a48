package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/folder"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// A log has no gaps, so a node that takes a state from its peers begins a new log. If log_kept does
// not allow the old log to be deleted, it is retained as history/FIRST-LAST. That is a ledger
// directory without keys, so everything that reads, exports or verifies a ledger works on it.

// retainedFormat names a retained log by its first and last committed entry.
const retainedFormat = "%d-%d"

// retainIfNeeded retains the log unless all its entries may be deleted. It must succeed before the
// whole log is deleted.
func (l *clusterLog) retainIfNeeded() error {
	ctx, cancel := context.WithTimeout(context.Background(), consultEvery)
	defer cancel()
	// Where deletions need a confirmation (log_confirm.go), the archive must deliver the entries
	// once more.
	if !l.mustRetain() && (!l.confirms() || l.archiveHolds(ctx, l.lastProven())) {
		return nil
	}
	// The copy is named after its last certified entry. Other engines write only committed entries,
	// so their copy is named after its last entry.
	last := l.wal().LastIndex()
	if l.ownEngine {
		last = l.lastProven()
	}
	if err := retainLog(l.dir, l.settings.Engine, l.First(), last); err != nil {
		return fmt.Errorf("retain the old log of %s: %w", l.dir.Path, err)
	}
	return nil
}

// retainLog copies the log of a directory into a new, durable ledger directory under history/.
// Nothing may write to the log meanwhile. The log itself is unchanged, so a crash before its
// replacement leaves at most a redundant copy.
func retainLog(from *datadir.Directory, engine string, first, last juno.Index) (err error) {
	to, err := beginRetained(from, first, last)
	if err != nil {
		return err
	}
	// Abandon removes the copy after a failure, and does nothing after Finish.
	defer func() { err = errors.Join(err, to.Abandon()) }()
	if err := to.SetEngine(engine); err != nil {
		return err
	}
	// Mark it as a copy, because the ledger goes on without it.
	if err := copymark.Set(vfs.OS{}, to.Path); err != nil {
		return err
	}
	// These are the file with the node's id, and the file of epochs.
	for _, name := range []string{"node", "epochs"} {
		err := vfs.Copy(vfs.OS{}, filepath.Join(from.Path, name), filepath.Join(to.Path, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := retainSegments(from.LogPath(), to.LogPath()); err != nil {
		return err
	}
	if first > 1 {
		if err := retainSnapshots(from.SnapshotsPath(), to.SnapshotsPath(), last); err != nil {
			return err
		}
	}
	return to.Finish()
}

// beginRetained begins the directory of a retained log. If a finished directory has that name, it
// adds a number instead of replacing it, because either of the two copies may be damaged.
func beginRetained(from *datadir.Directory, first, last juno.Index) (*datadir.Directory, error) {
	parent := from.RetainedPath()
	if err := vfs.MkdirAllSync(vfs.OS{}, parent); err != nil {
		return nil, err
	}
	base := filepath.Join(parent, fmt.Sprintf(retainedFormat, first, last))
	for path, n := base, 2; ; n++ {
		if _, err := datadir.Open(path); err != nil {
			return datadir.Begin(path, from.Genesis)
		}
		path = fmt.Sprintf("%s.%d", base, n)
	}
}

// retainSegments hard-links the sealed segments where it can, so that a large log needs no more
// space. It copies the last segment and the side files, because the node writes to them again if it
// crashes before the log is replaced.
func retainSegments(from, to string) error {
	segments, _ := fs.Glob(os.DirFS(from), "*.wal") // the pattern is valid
	sealed := segments[:max(0, len(segments)-1)]
	return folder.Copy(vfs.OS{}, from, to, func(from, to string) error {
		switch name, extension := filepath.Base(from), filepath.Ext(from); {
		case slices.Contains(sealed, name):
			return linkOrCopy(vfs.OS{}, from, to)
		// The log's side files, TIP and DURABLE, have no extension.
		case extension == ".wal", extension == "" && name != "LOCK":
			return vfs.Copy(vfs.OS{}, from, to)
		}
		// The lock and the temporary files of a repair are left out.
		return nil
	})
}

// retainSnapshots links or copies the snapshots up to the entry last, because a shortened log is
// executed from one of them.
func retainSnapshots(from, to string, last juno.Index) error {
	fsys := vfs.OS{}
	all, err := snapshot.List(from, nil)
	if err != nil {
		return err
	}
	if err := vfs.MkdirAllSync(fsys, to); err != nil {
		return err
	}
	for _, s := range all {
		if s.Err != nil || s.Index > last {
			continue
		}
		for _, path := range []string{s.Path, manifestPathOf(&s)} {
			err := linkOrCopy(fsys, path, filepath.Join(to, filepath.Base(path)))
			// A snapshot may be pruned meanwhile, but pruning spares the one that the log needs.
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return fsys.SyncDir(to)
}

func linkOrCopy(fsys vfs.FS, from, to string) error {
	if os.Link(from, to) == nil {
		return nil
	}
	return vfs.Copy(fsys, from, to)
}

// retainedLog is a directory that retainLog has made.
type retainedLog struct {
	path        string
	first, last juno.Index
}

// retainedLogs lists the retained logs, oldest first.
func (l *Ledger) retainedLogs() (all []retainedLog) {
	parent := l.dir.RetainedPath()
	names, _ := vfs.OS{}.List(parent) // most nodes have no such folder
	for _, name := range names {
		r := retainedLog{path: filepath.Join(parent, name)}
		_, err := fmt.Sscanf(name, retainedFormat, &r.first, &r.last)
		// Reset names a log 0-0 if it cannot read it. The entries of such a log are unknown.
		if err == nil && r.first > 0 {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b retainedLog) int { return cmp.Compare(a.first, b.first) })
	return all
}

// historyGap returns a warning that names the entries between the retained logs and the history
// that the node serves. It returns "" if no entries are missing there, as after a rebuild from the
// archive.
func (l *Ledger) historyGap() string {
	// served is the first entry that the node has in its log or in the history of its state.
	served := min(l.FirstEntry(), l.Dropped()+1)
	if served == 1 {
		return ""
	}
	var gaps, paths []string
	// next is the first entry that the retained logs so far lack, and resumes is the entry with
	// which the following retained log, or else the node, goes on. For example, with history/1-900
	// and a node that serves from 1501 on, the entries 901 to 1500 are missing.
	all, next := l.retainedLogs(), juno.Index(0)
	for i, r := range all {
		next = max(next, r.last+1)
		resumes := served
		if i+1 < len(all) {
			resumes = min(served, all[i+1].first)
		}
		if next < resumes {
			gaps = append(gaps, salvage.Entries(next, resumes-1))
		}
		paths = append(paths, r.path)
	}
	if len(gaps) == 0 {
		return ""
	}
	return fmt.Sprintf("gap in the history: this node lacks %s, and serves entries from %d on; "+
		"read, export or verify the earlier ones in %s", strings.Join(gaps, " and "), served,
		strings.Join(paths, " and "))
}
