package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/admin/inventory"
	"juno/internal/archive/tail"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// A promotion that is refused must not have appended entries, because the directory may be a backup
// that is kept for its point in time. But those entries decide which keys are valid. So this file
// reads them once without appending them, and makes the checks that depend on them.

// preview refuses a promotion that would be refused after the directory has caught up. It returns
// the position that the log would reach. That is zero if there is nothing to append, or if the
// archive cannot supply it, which the promotion itself then reports.
func (p *promotion) preview(ctx context.Context, l *node.Ledger) (end juno.Pos, _ error) {
	guard := l.Internal().Guard()
	found := guard.Last()
	if guard.Archive == "" || !found.HasFiles() || !found.HasTail() && found.Claimed <= found.Tip {
		return juno.Pos{}, nil
	}
	prefix, err := l.Internal().Prefix()
	if err != nil {
		return juno.Pos{}, err
	}
	valid := inventory.Of(prefix)
	end, err = l.Internal().PreviewArchive(ctx, valid.Apply)
	if err != nil || end.Index <= found.Tip {
		return juno.Pos{}, ctx.Err()
	}
	// A claim would follow a tail to its last object before it finds that the tail has ended.
	if !p.acceptLoss && found.HasTail() && guard.IsOnlyBackup(ctx) {
		return end, withoutOffer(ctx, guard, p.refuseWithoutTail(tail.ErrEnded, p.addedArchive))
	}
	return end, p.checkKeysAhead(l, valid)
}

// checkKeysAhead fails unless the directory has the valid keys, or can take them from the directory
// of juno restore --keys.
func (p *promotion) checkKeysAhead(l *node.Ledger, valid *inventory.Valid) error {
	own := l.Directory()
	from := cmp.Or(tail.ReadState(vfs.OS{}, p.path).Keys, p.path)
	holders := []*datadir.Directory{own}
	if keys, err := datadir.Open(from); err == nil && keys.Genesis.ID() == own.Genesis.ID() {
		holders = append(holders, keys)
	}
	voter, _ := valid.Members.Voter(l.NodeID())
	if !slices.ContainsFunc(holders, func(dir *datadir.Directory) bool {
		present, _ := dir.NodePublic() // a file that cannot be read has no valid key
		next, _ := dir.NextNodePublic()
		return present == voter.Public || next == voter.Public
	}) {
		return fmt.Errorf("%w. Copy the primary's keys to the folder keys of %s", tail.ErrNoKey,
			from)
	}
	if p.acceptKeys || valid.Compare(holders[len(holders)-1], own).Refusal(from) == nil {
		return nil
	}
	return valid.Compare(own, own).Refusal(from)
}
