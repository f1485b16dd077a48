package salvage

import (
	"context"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/interim"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// Recent is the newest snapshot that accompanies the entries of a source. A restore can begin with
// it, and execute the earlier entries later. Nothing about it is proven.
type Recent struct {
	// Name is the snapshot's file, or the export that it is attached to.
	Name  string
	Index juno.Index
	// Open may be called while the source is read.
	Open func(ctx context.Context) (*snapshot.Stream, error)
}

// HasPresentKey reports whether the only voter at an entry has the key of the only voter after the
// last change of the membership. A restore begins with no other snapshot, because an earlier key
// may have been replaced after a theft.
func HasPresentKey(members *verify.Memberships, index juno.Index) bool {
	then, now := members.At(index).Config().Voters, members.Newest().Config().Voters
	return len(then) == 1 && len(now) == 1 && then[0].Public == now[0].Public
}

// Recent returns the newest of the snapshots of the sources, or nil.
func (h *History) Recent(ctx context.Context) (newest *Recent) {
	for _, s := range append([]*Source{h.Source}, h.Others...) {
		if s.Ledger != h.Ledger {
			continue
		}
		if r := s.Recent(ctx); r != nil && (newest == nil || r.Index > newest.Index) {
			newest = r
		}
	}
	return newest
}

// Recent returns the source's newest snapshot, or nil. The entries give the same state, so a
// failure to find it is only a warning.
func (s *Source) Recent(ctx context.Context) (r *Recent) {
	var err error
	switch s.Kind {
	case Directory:
		r, err = s.recentInDirectory()
	case Archive:
		r, err = s.recentInArchive(ctx)
	case Export:
		r, err = s.recentInExport(ctx)
	}
	if err != nil && ctx.Err() == nil {
		s.warnf("its snapshot is not used: %v", err)
	}
	return r
}

func (s *Source) recentInDirectory() (*Recent, error) {
	all, err := snapshot.List(s.Dir.SnapshotsPath(), nil)
	for _, l := range slices.Backward(all) {
		if l.Err != nil || l.Index < interim.EntriesMin {
			continue
		}
		return &Recent{l.Path, l.Index, func(ctx context.Context) (*snapshot.Stream, error) {
			opened, err := snapshot.Open(ctx, l, nil)
			if err != nil {
				return nil, err
			}
			return opened.Stream(), nil
		}}, nil
	}
	return nil, err
}

// recentInArchive passes over a snapshot whose entry the next round has yet to archive.
func (s *Source) recentInArchive(ctx context.Context) (*Recent, error) {
	all, err := archivefile.Snapshots(ctx, s.Store, s.Ledger)
	if len(all) == 0 {
		return nil, err
	}
	l, err := s.list(ctx, 0)
	if err != nil {
		return nil, err
	}
	last, store := l.Last(), s.Store
	if all[len(all)-1].Pos.Index > last {
		end, _ := l.Timeline.TailEnd(ctx, store) // the reader of the entries reports a failure
		last = max(last, end)
	}
	for _, file := range slices.Backward(all) {
		if file.Pos.Index <= last {
			open := func(ctx context.Context) (*snapshot.Stream, error) {
				return file.Open(ctx, store)
			}
			return &Recent{s.Name + "/" + file.Name(), file.Pos.Index, open}, nil
		}
	}
	return nil, nil
}

func (s *Source) recentInExport(ctx context.Context) (*Recent, error) {
	open := func(ctx context.Context) (*snapshot.Stream, error) {
		return files.OpenAttachment(ctx, s.Name)
	}
	attached, err := open(ctx)
	if attached == nil {
		return nil, err
	}
	return &Recent{s.Name, attached.Manifest.Pos.Index, open}, attached.Close()
}
