package restore

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/archive"
	"juno/internal/recovery"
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
	if len(all) > 1 {
		all = withoutSandboxes(ctx, path, all)
	}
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

// withoutSandboxes leaves out the sandboxes of an archive, unless it has nothing else. One that was
// archived beside its original must not get in the way of a restore.
func withoutSandboxes(ctx context.Context, path string, all []juno.ClusterID) []juno.ClusterID {
	originals := slices.DeleteFunc(slices.Clone(all), func(id juno.ClusterID) bool {
		g := archivedGenesis(ctx, path, id)
		return g != nil && recovery.IsSandbox(g)
	})
	if len(originals) == 0 {
		return all
	}
	return originals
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
