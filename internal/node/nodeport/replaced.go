package nodeport

import (
	"juno"
	"juno/datadir"
)

// Replaced reports whether the node of a directory was replaced by another machine. That is so if
// an earlier membership has the node's key under its ID, and the newest one has another key under
// that ID, which is not the directory's next key either. former is the node's record in the last
// membership that has its key. If the directory's files cannot be read, Replaced reports false.
func Replaced(dir *datadir.Directory) (former juno.Member, replaced bool) {
	memberships, err := dir.Memberships(juno.ClusterID{})
	if err != nil {
		return former, false
	}
	// During a key rotation the directory also has a next key, which is then renamed to the current
	// one. Reading the next key first ensures that a concurrent rename cannot hide it.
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
	// The earlier memberships are searched from the newest to the oldest that the directory has.
	for epoch := newest.Epoch; epoch > 0 && memberships.Of(epoch-1) != nil; epoch-- {
		if m, _, _ := memberships.Of(epoch - 1).Config().Member(id); m.Public == key {
			return m, true
		}
	}
	return former, false
}
