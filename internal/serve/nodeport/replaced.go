package nodeport

import (
	"juno"
	"juno/datadir"
)

// Replaced reports whether a directory's node was replaced: an earlier membership names its key,
// and the newest one has a member with its number and another key. It also returns the node as the
// last membership with its key has it. A directory whose files cannot be read is not replaced.
func Replaced(dir *datadir.Directory) (former juno.Member, replaced bool) {
	memberships, err := dir.Memberships(juno.ClusterID{})
	if err != nil {
		return former, false
	}
	// A rotation renames the next key to the current one, so this order misses neither.
	next, _ := dir.NextNodePublic()
	key, err := dir.NodePublic()
	if err != nil {
		return former, false
	}
	id, err := dir.NodeID()
	newest := memberships.Newest().Config()
	now, _, member := newest.Member(id)
	if err != nil || !member || now.Public == key || now.Public == next {
		return former, false
	}
	for epoch := newest.Epoch; epoch > 0 && memberships.Of(epoch-1) != nil; epoch-- {
		if m, _, _ := memberships.Of(epoch - 1).Config().Member(id); m.Public == key {
			return m, true
		}
	}
	return former, false
}
