package coverage

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"juno/internal/archive/archivefile"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// isDamaged reports whether a file fails to decode. The objects of a bucket are written whole, so
// they are never read. A file in a folder is read only if it has entries that the log has dropped,
// and if it is suspect: at least as new as the newest file of the last survey, empty, or damaged in
// that survey.
func (s *survey) isDamaged(ctx context.Context, p archivefile.Part) (bool, error) {
	if s.folder == "" {
		return false, nil
	}
	info, err := os.Stat(filepath.Join(s.folder, p.Name))
	if err != nil {
		return false, err
	}
	modified := info.ModTime().UnixNano()
	s.modified = max(s.modified, modified)
	suspect := modified >= s.last.Modified || info.Size() == 0 ||
		slices.Contains(s.last.Damaged, p.Name)
	if p.From > s.dropped || !suspect {
		return false, nil
	}
	switch err := p.Read(ctx, s.at, relay.Trace(nil), nil); {
	case errors.Is(err, snapshot.ErrCorrupt):
		s.damaged = append(s.damaged, p.Name)
		return true, nil
	case archivefile.IsCold(err):
		return false, nil
	default:
		return false, err
	}
}
