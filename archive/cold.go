package archive

import (
	"context"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/storage/archivefile"
)

// explainCold adds to the error of a cold part that a reader of the whole archive needs the others
// too: to restore them one at a time would take hours for each.
func explainCold(err error) error {
	if !archivefile.IsCold(err) {
		return err
	}
	return fmt.Errorf("%w; to read the whole archive, restore all of its cold files", err)
}

// directoryLedger is a Ledger whose directory has the last result of Held, from any process.
type directoryLedger interface {
	Directory() *datadir.Directory
}

// readBack returns the entry up to which an earlier Held has compared the archive with this ledger.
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

// replaceCold archives the entries after one again, because a part became cold before it was read
// back. Where new parts could not be read back either, every round would repeat that in vain.
func (h *holding) replaceCold(ctx context.Context, after juno.Index) (err error) {
	listed := chain(h.listing.all)
	if !h.archiver || after < h.Ledger.Dropped() || h.reader.check(&listed[len(listed)-1]) != nil {
		return h.cold
	}
	err = h.writeAll(ctx, after, h.end)
	h.listing.from = 0 // the new parts may begin before those that a round lists
	return err
}
