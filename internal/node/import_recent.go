package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"sync"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/db/state"
	"juno/internal/directory/interim"
	"juno/internal/directory/walport"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// An import that gets the only voter's key makes ImportOptions.Recent its interim state, and
// executes only the entries after that snapshot. The backfill builds the history later, from the
// imported log (backfill_restored.go).

// historySpaceFactor estimates the size of a state with its history, as a multiple of the sizes of
// the log and the interim state.
const historySpaceFactor = 2

// recentLoad stores a snapshot as the interim state, while the import verifies and writes the log.
type recentLoad struct {
	// source is nil if the import has no snapshot to begin with, or has begun to load it.
	source *salvage.Recent
	// bytesMax is ImportOptions.StateBytesMax.
	bytesMax int64
	// name is the source's name. cancel is nil until the load has begun.
	name   string
	cancel context.CancelFunc
	done   sync.WaitGroup
	// manifest and err may be read after done. The manifest is not proven yet.
	manifest *snapshot.Manifest
	err      error
}

// Entries implements snapshot.Receiver.
func (i *importer) Entries(all []juno.Entry) error {
	i.beginRecent()
	return i.Writer.Entries(all)
}

// beginRecent begins the load, unless it has been decided before. The backfill needs the log from
// entry 1 on. The state of an interrupted import is continued instead, because it is further along
// than a new history.
func (i *importer) beginRecent() {
	r := &i.recent
	source := r.source
	r.source = nil
	if source == nil || !i.info.CanWrite || i.base != nil {
		return
	}
	if _, err := os.Lstat(i.Dir.StatePath()); !errors.Is(err, fs.ErrNotExist) {
		return
	}
	var ctx context.Context
	ctx, r.cancel = context.WithCancel(i.ctx)
	r.name = source.Name
	r.done.Go(func() { r.err = i.loadRecent(ctx, source) })
}

func (i *importer) interimPath() string { return filepath.Join(i.path, interim.StateName) }

// loadRecent stores a snapshot. The store checks the elements against the state hash of the
// manifest.
func (i *importer) loadRecent(ctx context.Context, source *salvage.Recent) error {
	s, err := source.Open(ctx)
	if s == nil {
		return cmp.Or(err, errors.New("the export has been replaced"))
	}
	defer s.Close()
	space, err := intake.NewSpaceLimit(i.fsys, i.path)
	if err != nil {
		return err
	}
	i.recent.manifest = s.Manifest
	base := &db.Base{
		Pos: s.Manifest.Pos, StateHash: s.Manifest.StateHash,
		Elements: limitElements(ctx, s.Elements, space, i.recent.bytesMax),
	}
	settings, _ := i.keyDir.Settings(os.LookupEnv) // opening the ledger reports invalid ones
	err = db.Create(db.Options{
		Dir: i.interimPath(), Genesis: i.Dir.Genesis, FreeBytes: i.fsys.FreeBytes,
		CacheBytes: int(settings.CacheBytes),
	}, base)
	if err != nil {
		// The log may need the space.
		return errors.Join(err, os.RemoveAll(i.interimPath()))
	}
	return nil
}

// limitElements ends the elements of an unproven snapshot with an error if they would fill the
// disk, or have more than bytesMax bytes, unless that is 0.
func limitElements(
	ctx context.Context, all iter.Seq2[snapshot.Element, error], space *intake.SpaceLimit,
	bytesMax int64,
) iter.Seq2[state.Element, error] {
	return func(yield func(state.Element, error) bool) {
		total := int64(0)
		for e, err := range all {
			size := len(e.Key) + len(e.Value)
			if total += int64(size); err == nil && 0 < bytesMax && bytesMax < total {
				err = fmt.Errorf("%w: %d MiB", audit.ErrMemory, bytesMax>>20)
			}
			if err == nil {
				err = errors.Join(ctx.Err(), space.Take(1, size))
			}
			if !yield(state.Element(e), err) || err != nil {
				return
			}
		}
	}
}

// stop ends the load, if there is one.
func (r *recentLoad) stop() {
	if r.cancel != nil {
		r.cancel()
		r.done.Wait()
	}
}

// adoptRecent lets the interim state serve, if the verified log proves its snapshot. A snapshot
// that cannot be used is only a warning, because the entries give the same state.
func (i *importer) adoptRecent(warn func(string)) error {
	r := &i.recent
	if r.cancel == nil {
		return nil
	}
	members, err := salvage.Members(i.Dir, i.Log)
	if err != nil {
		return err
	}
	// The copy of a cluster's node never starts, so nothing would build its history.
	if len(members.Newest().Config().Voters) > 1 {
		r.stop()
		return os.RemoveAll(i.interimPath())
	}
	r.done.Wait()
	if r.err == nil {
		r.err = cmp.Or(i.proveRecent(members, r.manifest), i.checkHistorySpace())
	}
	if r.err == nil {
		i.info.Unexecuted = r.manifest.Pos.Index
		return vfs.WriteFile(i.fsys, filepath.Join(i.path, interim.MarkerName), nil)
	}
	if warn != nil && i.ctx.Err() == nil {
		warn(fmt.Sprintf("every entry is executed, because the snapshot in %s cannot be used: %s",
			r.name, juno.Clean(r.err.Error())))
	}
	return os.RemoveAll(i.interimPath())
}

// proveRecent returns nil if a snapshot is of an entry of the imported log, and the only voter has
// signed its state with the present key.
func (i *importer) proveRecent(members *verify.Memberships, m *snapshot.Manifest) error {
	if err := salvage.Continues(i.Log, m.Pos); err != nil {
		return err
	}
	if !salvage.HasPresentKey(members, m.Pos.Index) {
		return errors.New("the node's key has changed since")
	}
	signed := walport.Checkpoints(i.Log, m.Pos.Index, m.Pos.Index+1)
	_, err := files.StatesOf(members, signed).Prove(m)
	return err
}

// checkHistorySpace returns an error if the backfill might fill the disk, and so stop a ledger that
// already takes payments.
func (i *importer) checkHistorySpace() error {
	needed := historySpaceFactor *
		(filesBytes(i.fsys, i.Dir.LogPath()) + filesBytes(i.fsys, i.interimPath()))
	free, err := i.fsys.FreeBytes(i.path)
	if err == nil && free < needed {
		err = fmt.Errorf("a second state with the history needs about %d MiB, and %d MiB are free",
			needed>>20, free>>20)
	}
	return err
}
