package archive

import (
	"context"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
)

// explainCold adds advice to the error of a cold part. A reader of the whole archive needs the
// other cold parts too, and restoring them one at a time would take hours for each.
func explainCold(err error) error {
	if !archivefile.IsCold(err) {
		return err
	}
	return fmt.Errorf("%w; to read the whole archive, restore all of its cold files", err)
}

// directoryLedger is a Ledger that has a directory. The directory stores a result of Held that some
// process has saved, the ledger's writers, and the signed order of a halt.
type directoryLedger interface {
	Directory() *datadir.Directory
}

// readBack returns the entry up to which an earlier call of Held has compared the archive with this
// ledger, or 0. It considers the last result with these Options, and the result that is stored in
// the directory. A result counts only if the ledger still has the position at which it ends, and if
// the compared range began no later than the log does now.
func (o *Options) readBack() (last juno.Index) {
	results := []datadir.Archived{o.lastHeld}
	if l, ok := o.Ledger.(directoryLedger); ok {
		noted, _ := l.Directory().Archived() // a damaged note confirms nothing
		results = append(results, noted)
	}
	for _, r := range results {
		here, err := o.Ledger.Position(r.To.Index)
		if err == nil && here == r.To && r.After <= o.Ledger.Dropped() {
			last = max(last, here.Index)
		}
	}
	return last
}

// replaceCold archives the entries after the given one again, because a part became cold before
// Held had read it back. In three cases it returns the error of the cold part instead:
//
//   - This process is no archiver.
//   - The log has dropped some of those entries.
//   - The newest part cannot be read either. The new copy would then probably be cold too, and
//     every round would repeat the upload in vain.
func (h *holding) replaceCold(ctx context.Context, after juno.Index) (err error) {
	listed := chain(h.listing.all)
	if !h.archiver || after < h.Ledger.Dropped() || h.reader.check(&listed[len(listed)-1]) != nil {
		return h.cold
	}
	err = h.writeAll(ctx, after, h.end)
	h.listing.from = 0 // the new parts may begin before those that a round lists
	return err
}
