package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/admin/successor"
	"juno/internal/archive/archivefile"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
)

// warnOfArchived warns of entries after head that a recovery would lose. It looks for them in each
// source's archive (see lineage.HistoryArchive), unless that archive is itself among paths. It
// reports whether it has found any, or cannot tell.
func warnOfArchived(
	ctx context.Context, c cli.Console, head juno.Index, all []*successor.Source, paths []string,
) (found bool) {
	seen := slices.Clone(paths)
	for _, s := range all {
		same := func(path string) bool { return archivefile.Same(path, s.Archive) }
		if s.Archive == "" || slices.ContainsFunc(seen, same) {
			continue
		}
		seen = append(seen, s.Archive)
		name := salvage.NameOf(s.Archive)
		last, err := s.Archived(ctx)
		if err == nil && last == 0 {
			err = errors.New("it has no file of this ledger")
		}
		if err != nil {
			found = true
			warnTo(c)(fmt.Sprintf("the archive %s of %s may have later entries: %v. Is it mounted "+
				"and reachable?", name, s.Source, err))
		} else if last > head {
			found = true
			warnTo(c)(fmt.Sprintf("the archive of %s has %s, which this recovery would lose. To "+
				"keep them, adopt no genesis with this head, and begin again with --from %s",
				s.Source, salvage.Entries(head+1, last), name))
		}
	}
	return found
}
