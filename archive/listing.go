package archive

import (
	"cmp"
	"context"
	"slices"
	"time"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/objects"
)

// listedFor is how long a full listing is reused. Until then a round lists only the end of the
// archive: S3 returns 1,000 names per request, and an archive can gain a part every minute.
const listedFor = 24 * time.Hour

// listedParts is how many of the newest parts every round lists again, so that the loss of one is
// noticed at once. They fit one request.
const listedParts = 500

// partsOf returns all parts that a store has of a ledger, by their names.
func partsOf(ctx context.Context, at objects.Store, ledger juno.ClusterID) ([]Part, error) {
	return partsFrom(ctx, at, ledger, 0)
}

// partsFrom returns the parts that begin with an entry or a later one.
func partsFrom(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from juno.Index,
) (all []Part, err error) {
	l, err := archivefile.List(ctx, at, ledger, from)
	for _, p := range l.Parts {
		all = append(all, Part(p))
	}
	return all, err
}

// listing remembers the parts of an archive between rounds.
type listing struct {
	all    []Part
	listed time.Time  // when everything was last listed
	from   juno.Index // first entry of the parts that are listed again; 0: all
	newest int        // tests lower listedParts
}

// follow notes the sound parts that a round has found.
func (l *listing) follow(chain []Part) {
	if len(chain) > 0 {
		l.from = chain[max(0, len(chain)-cmp.Or(l.newest, listedParts))].From
	}
}

// parts returns the parts of a ledger. The slice is the caller's.
func (l *listing) parts(
	ctx context.Context, at objects.Store, ledger juno.ClusterID,
) ([]Part, error) {
	if l.from > 0 && time.Since(l.listed) < listedFor {
		newest, err := partsFrom(ctx, at, ledger, l.from)
		if err != nil {
			return nil, err
		}
		if l.extend(newest) {
			return slices.Clone(l.all), nil
		}
	}
	all, err := partsOf(ctx, at, ledger)
	if err != nil {
		return nil, err
	}
	l.all, l.listed = all, time.Now()
	return slices.Clone(all), nil
}

// extend replaces the end of the listing. It reports false if the rest is out of date too: a part
// has disappeared, or a new one continues an unknown part, which another archiver wrote.
func (l *listing) extend(newest []Part) bool {
	gone, ends := map[string]bool{}, map[juno.Index]bool{1: true}
	var all []Part
	for _, p := range l.all {
		if ends[p.To] = true; p.From < l.from {
			all = append(all, p)
		} else {
			gone[p.Name] = true
		}
	}
	for _, p := range newest {
		if !gone[p.Name] && !ends[p.From] {
			return false
		}
		ends[p.To] = true
		delete(gone, p.Name)
	}
	l.all = append(all, newest...)
	return len(gone) == 0
}
