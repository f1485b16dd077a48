package restore

import (
	"context"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/keys/inventory"
	"juno/internal/recovery/successor"
)

// checkKeys warns of each key that a restored ledger was meant to get, and that cannot sign in it.
// If the source is a single node that has lost its node key, checkKeys also copies its other keys
// and its settings, so that only the node key is missing.
func (r *run) checkKeys(ctx context.Context, restored *datadir.Directory) {
	// from is the directory whose key files are compared. keyless says that the ledger has one
	// voter and that a new copy got no keys, as happens if the source is an archive or lacks its
	// node key.
	from := r.keys
	if r.copy != nil && r.result.CanWrite {
		from = r.copy
	}
	keyless := from == nil && r.copy == nil && r.result.Voters == 1
	if keyless {
		from = r.dir
	}
	if from == nil {
		return
	}
	problems := inventory.Compare(ctx, from, restored, r.result.Kept)
	for _, text := range problems {
		r.Warn(text)
	}
	if !keyless || len(problems) == 0 {
		return
	}
	_, err := restored.CopyKeys(from)
	err = errors.Join(err, restored.CopySettings(from), successor.CopyAdminKeys(restored, from))
	if err != nil {
		r.Warn(fmt.Sprintf("not all keys and settings were restored: %v", err))
	}
}
