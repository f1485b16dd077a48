package restore

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"juno"
	"juno/archive"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/successor"
	"juno/objects"
	"juno/snapshot"
	"juno/verify"
	"juno/vfs"
)

// searchWithin bounds how long an archive that does not answer delays the search for a successor.
const searchWithin = 10 * time.Second

// checkSuperseded looks for a successor of the ledger in the archives among the sources, and in
// that of its settings. A backup from before a recovery would bring back the abandoned history, so
// it is not restored for writing unless the caller has pinned its ledger.
func (r *run) checkSuperseded(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, searchWithin)
	defer cancel()
	places := slices.Clone(r.Sources)
	if r.keys != nil {
		settings, _ := r.keys.Settings(os.LookupEnv) // the import reports bad ones
		places = append(places, settings.Archive)
	}
	for _, place := range places {
		g := successorIn(ctx, place, r.ledger)
		if g == nil {
			continue
		}
		found := fmt.Sprintf("ledger %s was superseded after entry %d, and %s has its successor %s",
			r.ledger.Short(), successor.Ends(g, r.ledger).Change.Head.Index, salvage.NameOf(place),
			g.ID())
		if r.keys != nil && !r.result.Rewound && r.Import.Pinned != r.ledger {
			return fmt.Errorf("%s: restore that archive with --keys of the successor, or read the "+
				"old ledger with --to", found)
		}
		r.Warn(found)
		break
	}
	return nil
}

// successorIn returns the genesis of a ledger in an archive that continues another; nil if there is
// none, or the place is no archive that can be read.
func successorIn(ctx context.Context, place string, of juno.ClusterID) *juno.Genesis {
	if KindOf(place) != Archive {
		return nil
	}
	store, err := objects.Open(place, vfs.OS{})
	if err != nil {
		return nil
	}
	all, _ := archive.Ledgers(ctx, store)
	all = slices.DeleteFunc(all, func(id juno.ClusterID) bool { return id == of })
	for _, ledger := range all {
		if g := archivedGenesis(ctx, place, ledger); g != nil && successor.Ends(g, of) != nil {
			return g
		}
	}
	return nil
}

// archivedGenesis returns the verified genesis of a ledger in an archive, or nil. It reads the
// newest file, which is the least likely to be cold.
func archivedGenesis(ctx context.Context, place string, ledger juno.ClusterID) *juno.Genesis {
	s, err := salvage.Open(ctx, place, ledger, func(string) {})
	if err != nil {
		return nil
	}
	defer s.Close()
	g, err := genesisOf(func(to snapshot.Receiver) error {
		return s.Read(ctx, func(_, last juno.Index) bool { return last >= s.Claims() }, to)
	})
	if err == nil {
		_, err = verify.FromGenesis(g, ledger)
	}
	if err != nil {
		return nil
	}
	return g
}
