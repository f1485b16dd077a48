package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/successor"
	"juno/internal/storage/archivefile"
)

// warnOfArchived names the entries after a head that the archives of the sources' settings have,
// unless those are sources too. It reports whether there are any.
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
		if last, err := s.Archived(ctx); err != nil {
			warnTo(c)(fmt.Sprintf("the archive %s of %s may have later entries: %v", name, s.Source,
				err))
		} else if last > head {
			found = true
			warnTo(c)(fmt.Sprintf("the archive of %s has %s, which this recovery would lose. To "+
				"keep them, adopt no genesis with this head, and begin again with --from %s",
				s.Source, salvage.Entries(head+1, last), name))
		}
	}
	return found
}

// confirmHead asks a person before an approval loses archived entries that no restore has left
// behind on purpose.
func confirmHead(
	ctx context.Context, c cli.Console, p *successor.Plan, all []*successor.Source, paths []string,
) error {
	loses := !p.Head.Mode.Rewound && warnOfArchived(ctx, c, p.Head.Pos.Index, all, paths)
	if loses && !confirm(c, "Approve all the same?") {
		return errors.New("nothing was approved")
	}
	return nil
}
