package restore

import (
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/admin/inventory"
	"juno/internal/admin/successor"
	"juno/internal/node"
)

// checkKeys refuses a new copy that was meant to get a key which cannot sign in it. An existing
// copy keeps its new entries, so finishKeys reports its problems.
func (r *run) checkKeys(l *node.Ledger) error {
	prefix, err := l.Internal().Prefix()
	if err != nil {
		return err
	}
	valid, from := inventory.Of(prefix), r.keys
	if r.copy != nil {
		// A copy that was made without keys is only for reading.
		if r.copy.HasKeys() {
			r.keyProblems = valid.Compare(r.copy, r.copy)
		}
		return nil
	}
	// A single node supplies its own keys, unless it has lost its node key.
	if from == nil && r.result.Voters == 1 {
		from = r.dir
	}
	if from == nil {
		return nil
	}
	problems := valid.Compare(from, l.Directory())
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

// finishKeys runs once the directory is complete. It fails if an updated copy has a key that cannot
// sign. If the source has lost its node key, it copies the other keys and the settings.
func (r *run) finishKeys(restored *datadir.Directory) error {
	keys := r.path
	if r.keys != nil {
		keys = r.keys.Path
	}
	if err := r.keyProblems.Refusal(keys); err != nil && !r.AcceptUnusableKeys {
		return fmt.Errorf("%s has the entries up to %d, but %w", r.path, r.result.Tip.Index, err)
	}
	for _, p := range r.keyProblems {
		r.Warn(p.Text)
	}
	if !r.lacksNodeKey {
		return nil
	}
	_, err := restored.CopyKeys(r.dir)
	err = errors.Join(err, restored.CopySettings(r.dir), successor.CopyAdminKeys(restored, r.dir))
	if err != nil {
		r.Warn(fmt.Sprintf("not all keys and settings were restored: %v", err))
	}
	return nil
}
