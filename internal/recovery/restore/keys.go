package restore

import (
	"context"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/keys/inventory"
	"juno/internal/recovery/successor"
)

// checkKeys refuses a new copy that was meant to get a key which cannot sign in it.
func (r *run) checkKeys(ctx context.Context, restored *datadir.Directory) error {
	from := r.keys
	// A single node supplies its own keys, unless it has lost its node key.
	if from == nil && r.result.Voters == 1 {
		from = r.dir
	}
	if from == nil || r.copy != nil {
		return nil
	}
	problems := inventory.Compare(ctx, from, restored, 0)
	r.lacksNodeKey = r.keys == nil && len(problems) > 0
	for _, p := range problems {
		r.Warn(p.Text)
	}
	// A rewound copy is for reading, and the recovery that continues it checks the keys itself.
	if r.AcceptUnusableKeys || r.result.Rewound || !problems.Lasting() {
		return nil
	}
	return errors.New("nothing was restored, because a key cannot sign. Name a directory with " +
		"the valid keys in --keys. To restore without them, add --accept-unusable-keys")
}

// finishKeys runs once the directory is complete. It warns of the keys that an update has outdated.
// If the source has lost its node key, it copies the other keys and the settings.
func (r *run) finishKeys(ctx context.Context, restored *datadir.Directory) {
	from := r.keys
	if r.result.CanWrite {
		from = r.copy
	}
	if r.copy != nil && from != nil {
		for _, p := range inventory.Compare(ctx, from, restored, r.result.Kept) {
			r.Warn(p.Text)
		}
	}
	if !r.lacksNodeKey {
		return
	}
	_, err := restored.CopyKeys(r.dir)
	err = errors.Join(err, restored.CopySettings(r.dir), successor.CopyAdminKeys(restored, r.dir))
	if err != nil {
		r.Warn(fmt.Sprintf("not all keys and settings were restored: %v", err))
	}
}
