package restore

import (
	"context"
	"fmt"
	"os"
	"slices"

	"juno"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
)

// dropped is the archive of a directory's settings, as the source of what its log has dropped.
type dropped struct {
	place string // empty if there is none
	tried bool
}

// fromSources restores a splice of the sources. Nobody has asked for the archive of the settings,
// so whatever is wrong with it only costs the history that it would have added.
func (r *run) fromSources(ctx context.Context) error {
	attempt := func(early *dropped) error {
		return r.importFrom(ctx, func(to snapshot.Receiver) error {
			return r.splice(ctx, early, to)
		})
	}
	var early dropped
	if r.dir != nil {
		settings, _ := r.dir.Settings(os.LookupEnv) // bad ones name no archive
		if !slices.Contains(r.Sources, settings.Archive) {
			early.place = settings.Archive
		}
	}
	failure := attempt(&early)
	if failure == nil || !early.tried || ctx.Err() != nil {
		return failure
	}
	err := attempt(&dropped{})
	if err == nil || err.Error() != failure.Error() {
		r.Warn(fmt.Sprintf("the earlier history was not taken from the archive %s: %v",
			salvage.NameOf(early.place), failure))
	}
	return err
}

// openDropped opens the archive for the entries up to last.
func (r *run) openDropped(
	ctx context.Context, early *dropped, last juno.Index,
) (*salvage.Source, error) {
	ctx, cancel := context.WithTimeout(ctx, searchWithin)
	defer cancel()
	early.tried = true
	s, err := salvage.Open(ctx, early.place, r.ledger, r.Warn)
	if err == nil {
		s.EndAt(last)
	}
	return s, err
}
