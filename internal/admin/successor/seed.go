package successor

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/outage"
	"juno/internal/node"
	"juno/internal/recovery/logswap"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// seedName is the folder of a node's directory in which its history is put together.
const seedName = "seed"

// Seed gives the predecessor's history to a node of the successor. The node's log must be
// empty, and the source must reach the head of the recovery. After an error or a crash the
// node's log is empty or complete. If the source begins with a snapshot, the node's archive must
// have the earlier entries, unless acceptLoss gives them up.
func Seed(ctx context.Context, dir *datadir.Directory, from *Source, acceptLoss bool) (err error) {
	g := dir.Genesis
	r := &g.Recoveries[len(g.Recoveries)-1]
	if from.Pos.Index < r.Change.Head.Index {
		return fmt.Errorf("%s ends at entry %d, and the recovery continues entry %d: start the "+
			"node without a source, and it fetches the history from a node that has it",
			from.Source, from.Pos.Index, r.Change.Head.Index)
	}
	lock, err := dir.Lock()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	scratch := filepath.Join(dir.Path, seedName)
	if err := errors.Join(checkUnused(dir), os.RemoveAll(scratch)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	c := &continuation{genesis: g, recovery: r, key: dir.NodeKey, old: from.history.Dir}
	if c.node, err = dir.NodeID(); err != nil {
		return err
	}
	o := node.ImportOptions{Pinned: g.ID(), Open: node.Options{Warn: from.warn}}
	info, err := c.importInto(ctx, scratch, from, o)
	if err != nil {
		return fmt.Errorf("%s: %w", from.Source, err)
	}
	if lacking, cause := findLacking(ctx, dir, info.State); cause != nil {
		refusal := fmt.Sprintf("%s would lack %s, because the sources begin with a snapshot",
			dir.Path, lacking)
		if err := checkArchives(ctx, dir, from); err != nil {
			return fmt.Errorf("%s, and %w", refusal, err)
		} else if !acceptLoss {
			return fmt.Errorf("%s, and %w. Add an archive or a backup that has them as a further "+
				"source, or add --accept-loss to go without them", refusal, cause)
		}
		from.warn(fmt.Sprintf("%s lacks %s: %v", dir.Path, lacking, cause))
	}
	if err := revocations.Inherit(dir.Path, from.directories()...); err != nil {
		return err
	}
	made, err := datadir.Open(scratch)
	if err != nil {
		return err
	}
	return install(made, dir)
}

// checkArchives fails if an archive of the new node or of its source is out of reach.
func checkArchives(ctx context.Context, dir *datadir.Directory, from *Source) error {
	settings, _ := dir.Settings(os.LookupEnv) // findLacking reports bad ones
	if err := outage.Check(ctx, dir, settings.Archive); err != nil || from.history.Dir == nil {
		return err
	}
	return outage.CheckAll(ctx, from.history.Dir, from.Archive)
}

// findLacking returns the entries up to last that a node cannot read in its archive, and why.
func findLacking(
	ctx context.Context, dir *datadir.Directory, last juno.Index,
) (lacking coverage.Ranges, cause error) {
	if last == 0 {
		return nil, nil
	}
	needed := coverage.Ranges{{First: 1, Last: last}}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return needed, fmt.Errorf("its settings cannot be read: %w", err)
	}
	if settings.Archive == "" {
		return needed, errors.New("it has no setting archive")
	}
	store, err := archivefile.Open(settings.Archive)
	if err == nil {
		lacking, err = coverage.Lacking(ctx, store, dir.Genesis, needed)
	}
	if err != nil {
		return needed, fmt.Errorf("its archive cannot be read: %w", err)
	}
	if len(lacking) > 0 {
		return lacking, fmt.Errorf("its archive %s lacks them", salvage.NameOf(settings.Archive))
	}
	return nil, nil
}

// checkUnused returns an error unless the node's log is intact and has no entries. Seed
// replaces the log, and a node must not forget the votes that it has signed.
func checkUnused(dir *datadir.Directory) error {
	if err := logswap.Finish(vfs.OS{}, dir.LogPath()); err != nil {
		return err
	}
	log, err := salvage.OpenLog(dir)
	if err != nil {
		return fmt.Errorf("%s: %w", dir.Path, err)
	}
	defer log.Close()
	if damage := log.Damage(); len(damage) > 0 {
		return fmt.Errorf("%s: %w: %s", dir.Path, wal.ErrCorrupt, damage[0])
	}
	if n := log.LastIndex(); n > 0 {
		return fmt.Errorf("%s holds entries up to %d already: only a node with an empty log can "+
			"be seeded", dir.Path, n)
	}
	return nil
}

// install moves the snapshots, the log and the state of one directory into another. The swap of the
// log is the atomic step. The snapshots come before it, because the new log may depend on one.
func install(from, to *datadir.Directory) error {
	fsys := vfs.OS{}
	// A start with the empty log, or an interrupted call, may have left a state and snapshots.
	err := errors.Join(os.RemoveAll(to.StatePath()), os.RemoveAll(to.SnapshotsPath()))
	if _, missing := fsys.Stat(from.SnapshotsPath()); err == nil && missing == nil {
		err = os.Rename(from.SnapshotsPath(), to.SnapshotsPath())
	}
	if err == nil {
		err = os.Rename(from.LogPath(), to.LogPath()+logswap.NextSuffix)
	}
	if err == nil {
		err = fsys.SyncDir(to.Path)
	}
	if err == nil {
		err = logswap.Swap(fsys, to.LogPath())
	}
	if err = errors.Join(err, logswap.Finish(fsys, to.LogPath())); err != nil {
		return err
	}
	// The state comes last, because it must never be ahead of the log.
	return os.Rename(from.StatePath(), to.StatePath())
}
