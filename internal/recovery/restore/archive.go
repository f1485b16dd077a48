package restore

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"juno"
	"juno/archive"
	"juno/objects"
	"juno/vfs"
)

var errSeveral = errors.New("several ledgers")

// OpenArchive returns a place, and which of the ledgers there is meant.
func OpenArchive(
	ctx context.Context, path string, pinned juno.ClusterID,
) (objects.Store, juno.ClusterID, error) {
	at, err := objects.Open(path, vfs.OS{})
	parent, named, isFolder := SplitLedgerFolder(path)
	if err != nil || pinned != (juno.ClusterID{}) && !isFolder {
		return at, pinned, err
	}
	all, err := archive.Ledgers(ctx, at)
	switch {
	case err != nil:
		return nil, pinned, err
	case len(all) == 0 && isFolder:
		return nil, pinned, fmt.Errorf("%s names one ledger of an archive: name the archive, %s, "+
			"with --ledger %s", path, parent, named)
	case pinned != (juno.ClusterID{}):
		return at, pinned, nil
	case len(all) == 0:
		return nil, pinned, fmt.Errorf("%s: %w", path, archive.ErrNone)
	case len(all) > 1:
		names := make([]string, len(all))
		for i := range all {
			names[i] = all[i].String()
			if g := archivedGenesis(ctx, path, all[i]); g != nil && g.Predecessor() != nil {
				names[i] += fmt.Sprintf(" (continues %s)", g.Predecessor().ID().Short())
			}
		}
		return nil, pinned, fmt.Errorf("%s has %w: name one with --ledger: %s", path, errSeveral,
			strings.Join(names, ", "))
	}
	return at, all[0], nil
}

// SplitLedgerFolder splits a place that ends in the hash of a ledger, as an archive's folders do.
func SplitLedgerFolder(path string) (parent string, ledger juno.ClusterID, ok bool) {
	if abs, err := filepath.Abs(path); err == nil && !strings.Contains(path, "://") {
		path = abs
	}
	parent, name := filepath.Split(strings.TrimRight(path, "/"))
	ledger, err := juno.ParseHash(name)
	return parent, ledger, err == nil
}
